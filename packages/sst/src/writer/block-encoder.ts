/**
 * Encodes the rows of a batch in WebAssembly: all its bytes go in at once, stored blocks come out, and nothing is done per row in between.
 *
 *     bytes    [ key value | key value | … ] ─┐
 *     order    2 0 1 …                       ─┴──▶ blocks() ──▶ SstWriter.appendBlock
 *
 * For files without timestamps and collectors. What comes out are the bytes that {@link SstWriter.append} makes of the same rows.
 */
import { type Blank, blankOf, ClorthoError } from '@clortho/base';
import { BlockWorkshop, ENCODED_BLOCK_BYTES_MAX, type EncodedBlock } from '../assembly/block-workshop.ts';
import type { CodecName } from '../codec/codec.ts';

/** Slice i has the key `bytes[keyStarts[i], keyEnds[i])` and the value `bytes[keyEnds[i], valueEnds[i])`. */
export interface RowSlices {
  readonly bytes: Uint8Array;
  readonly keyStarts: Uint32Array;
  readonly keyEnds: Uint32Array;
  readonly valueEnds: Uint32Array;
}

/** Those of the writer that the blocks are for. */
export interface BlockEncoderOptions {
  readonly blockBytes: number;
  readonly codec: CodecName;
}

/** The most that is taken in: it is copied in one go, to memory that is kept. */
const BYTES_MAX = 8 * 1024 * 1024;
/** Three offsets, a place in the order, a kind. */
const BYTES_PER_SLICE = 17;

/** See the module. */
export class BlockEncoder {
  static #blank: Blank;
  #workshop: BlockWorkshop | undefined;
  readonly #count: number;
  /** Where the order goes, and its kinds behind it. */
  readonly #orderAt: number;

  private constructor(workshop: BlockWorkshop, slices: RowSlices, options: BlockEncoderOptions) {
    if (!BlockEncoder.#blank) BlockEncoder.#blank = blankOf(BlockEncoder, this);
    const { bytes, keyStarts, keyEnds, valueEnds } = slices;
    const count = keyStarts.length;
    const at = workshop.functions.beginSlices(
      count,
      bytes.length,
      options.blockBytes,
      options.codec === 'lz4',
    );
    workshop.look();
    const offsets = new Uint32Array(workshop.bytes.buffer, at, 3 * count);
    offsets.set(keyStarts);
    offsets.set(keyEnds, count);
    offsets.set(valueEnds, 2 * count);
    workshop.bytes.set(bytes, at + BYTES_PER_SLICE * count);
    this.#workshop = workshop;
    this.#count = count;
    this.#orderAt = at + offsets.byteLength;
  }

  /**
   * Takes a copy of the slices. Returns `undefined` where they have to be appended one by one: for more than 8 MiB, blocks or values above 1 MiB,
   * other codecs than LZ4 and none, and on a runtime without WebAssembly.
   *
   * @throws {ClorthoError} `CLORTHO_INVALID` if the arrays of offsets differ in length.
   */
  static begin(slices: RowSlices, options: BlockEncoderOptions): BlockEncoder | undefined {
    const { blockBytes, codec } = options;
    const count = slices.keyStarts.length;
    if (slices.keyEnds.length !== count || slices.valueEnds.length !== count)
      throw new ClorthoError('CLORTHO_INVALID', `every slice has three offsets: slices=${count}`);
    if (codec !== 'lz4' && codec !== 'none') return undefined;
    if (!(blockBytes >= 1 && blockBytes <= ENCODED_BLOCK_BYTES_MAX)) return undefined;
    if (slices.bytes.length + BYTES_PER_SLICE * count > BYTES_MAX) return undefined;
    if (hasLargeRow(slices)) return undefined;
    const workshop = BlockWorkshop.take();
    return workshop && new BlockEncoder(workshop, slices, options);
  }

  /**
   * Yields the blocks of one file, each valid until the next: row i is slice `order[i]`, of the kind `kinds[i]`. One file at a time.
   *
   * @throws {ClorthoError} `CLORTHO_INVALID` for a row that is no slice of the bytes, is of no kind, or whose key is too long or does not
   *   sort after the one before, which releases the encoder; `CLORTHO_CLOSED` once it is released.
   */
  *blocks(order: Uint32Array, kinds: Uint8Array): Generator<EncodedBlock, void> {
    if (order.length > this.#count || kinds.length !== order.length) this.#refuse(0);
    const { bytes } = this.#open();
    new Uint32Array(bytes.buffer, this.#orderAt, order.length).set(order);
    bytes.set(kinds, this.#orderAt + Uint32Array.BYTES_PER_ELEMENT * this.#count);
    for (let row = 0; row < order.length;) {
      const workshop = this.#open();
      row = workshop.functions.encodeSlices(row, order.length);
      if (row < 0) this.#refuse(~row);
      workshop.look();
      yield workshop.block;
    }
  }

  /** Gives up the memory. */
  release(): void {
    this.#workshop?.release();
    this.#workshop = undefined;
  }

  #open(): BlockWorkshop {
    if (this.#workshop === undefined) throw new ClorthoError('CLORTHO_CLOSED', 'the encoder was released');
    return this.#workshop;
  }

  #refuse(row: number): never {
    this.release();
    throw new ClorthoError('CLORTHO_INVALID', `row is malformed or out of order: row=${row}`);
  }
}

/** The block of such a row would be one long step. */
function hasLargeRow({ bytes, keyEnds, valueEnds }: RowSlices): boolean {
  if (bytes.length <= ENCODED_BLOCK_BYTES_MAX) return false;
  for (let slice = 0; slice < keyEnds.length; slice += 1)
    if ((valueEnds[slice] as number) - (keyEnds[slice] as number) > ENCODED_BLOCK_BYTES_MAX) return true;
  return false;
}
