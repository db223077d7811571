/**
 * Gathers the rows of a chunk: by reference while the scan goes on, copied once when the chunk is taken.
 *
 *     pieces   [block 7: rows 3–90] [a row] [a row] [block 8: rows 0–41]
 *
 * Rows that follow each other in a block are one piece: their keys, and their values, are copied at once.
 */
import { writeBytes } from '@clortho/base';
import type { Resolved, VersionGroup } from '@clortho/compaction';
import { Block, type ChosenRows } from '@clortho/sst';
import type { ScanRow } from '../api.ts';
import { ScanChunk, type ScanUnit } from './scan-chunk.ts';

type KeySlice = Pick<VersionGroup, 'keyBytes' | 'keyStart' | 'keyEnd'>;

/** A row that was resolved from the versions of its key. */
type ResolvedRow = KeySlice & Resolved;

/** The rows `[from, to)` of a block, or one that was resolved. */
class Piece {
  source: Block | ResolvedRow | undefined;
  from = 0;
  to = 0;
  next: Piece | undefined;
}

/** See the module. Ready for the next chunk after each {@link ChunkBuilder.take}. */
export class ChunkBuilder {
  /** How many rows were gathered. */
  rows = 0;
  /** The bytes of their keys and values. */
  bytes = 0;
  /** The pieces, a list that is used again from chunk to chunk: it may go on behind the last one. */
  readonly #first = new Piece();
  #last: Piece | undefined;
  #keyBytes = 0;

  /** Adds rows `[from, to)` of a block, of which there is at least one. */
  addRows(block: Block, from: number, to: number): void {
    const keys = block.keyStartAt(to) - block.keyStartAt(from);
    this.rows += to - from;
    this.bytes += keys + block.valueStartAt(to) - block.valueStartAt(from);
    this.#keyBytes += keys;
    const last = this.#last;
    if (last?.source === block && last.to === from) last.to = to;
    else this.#add(block, from, to);
  }

  /** Adds rows that a merge chose. */
  addChosen({ blocks, rows, length }: ChosenRows): void {
    for (let index = 0; index < length; index += 1) {
      const row = rows[index] as number;
      this.addRows(blocks[index] as Block, row, row + 1);
    }
  }

  /** Adds what the versions of a key came to. */
  addResolved({ keyBytes, keyStart, keyEnd }: KeySlice, resolved: Resolved): void {
    const { timestamp, valueBytes, valueStart, valueEnd, owned } = resolved;
    this.#add({ keyBytes, keyStart, keyEnd, timestamp, valueBytes, valueStart, valueEnd, owned }, 0, 1);
    this.rows += 1;
    this.bytes += keyEnd - keyStart + valueEnd - valueStart;
    this.#keyBytes += keyEnd - keyStart;
  }

  /** Adds a row that was handed out before. */
  addRow({ key, value, timestamp }: ScanRow): void {
    this.addResolved(
      { keyBytes: key, keyStart: 0, keyEnd: key.length },
      { timestamp, valueBytes: value, valueStart: 0, valueEnd: value.length, owned: false },
    );
  }

  /** Returns the rows as a chunk to be read by `unit`, and lets go of them; `undefined` if there are none. */
  take(unit: ScanUnit): ScanChunk | undefined {
    if (this.rows === 0) return undefined;
    const chunk = new ScanChunk(this.rows, this.#keyBytes, this.bytes - this.#keyBytes, unit);
    for (let piece = this.#first, row = 0; row < this.rows; piece = piece.next as Piece) {
      const { source, from, to } = piece;
      if (source instanceof Block) source.copyRows(from, to, chunk, row);
      else copyResolved(chunk, row, source as ResolvedRow);
      row += to - from;
      piece.source = undefined;
    }
    this.#last = undefined;
    this.rows = 0;
    this.bytes = 0;
    this.#keyBytes = 0;
    return chunk;
  }

  #add(source: Block | ResolvedRow, from: number, to: number): void {
    const last = this.#last;
    if (last !== undefined) last.next ??= new Piece();
    const piece = last?.next ?? this.#first;
    piece.source = source;
    piece.from = from;
    piece.to = to;
    this.#last = piece;
  }
}

function copyResolved(chunk: ScanChunk, row: number, resolved: ResolvedRow): void {
  const { keyStarts, valueStarts, timestamps } = chunk;
  const { keyBytes, keyStart, keyEnd, valueBytes, valueStart, valueEnd } = resolved;
  const keyAt = keyStarts[row] as number;
  const valueAt = valueStarts[row] as number;
  keyStarts[row + 1] = keyAt + keyEnd - keyStart;
  valueStarts[row + 1] = valueAt + valueEnd - valueStart;
  timestamps[row] = resolved.timestamp;
  writeBytes(chunk.keyBytes, keyAt, keyBytes, keyStart, keyEnd);
  writeBytes(chunk.valueBytes, valueAt, valueBytes, valueStart, valueEnd);
}
