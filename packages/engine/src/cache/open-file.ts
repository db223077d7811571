/**
 * A file that is open: its tail, or all its bytes where it is small and was written here.
 *
 * Invariants:
 * - The memory of a whole file is freed only if nobody can have a view of it: it is the file's alone, is only lent to its reader, and is not being copied.
 */
import { copyInTurns, freeMemory, type Pace } from '@clortho/base';
import { OPEN_FILE_BYTES, type Sst, type SstSummary } from '@clortho/sst';

/** What a byte of a tail takes once it is decoded, roughly, … */
const TAIL_WEIGHT = 4;
/** … and what the index does for a block beside that: most of it, where blocks have few rows. */
const BLOCK_ENTRY_BYTES = 100;
/** Less is not worth freeing. */
const FREED_BYTES_MIN = 32 * 1024;

type TailSize = Pick<SstSummary, 'tailBytes' | 'blocks'>;
type Open = (isLent: boolean) => Sst;

/** Returns about how much memory a file will take once it is open, besides its blocks. */
export function tailWeightOf({ tailBytes, blocks }: TailSize): number {
  return OPEN_FILE_BYTES + TAIL_WEIGHT * tailBytes + BLOCK_ENTRY_BYTES * blocks;
}

/** See the module. */
export class OpenFile {
  readonly weight: number;
  /** Uses earn it no place: whole files of a log that were read when they were new would keep out all that are newer. */
  isPassing = false;
  readonly #open: Open;
  readonly #whole: Uint8Array | undefined;
  #sst: Sst | undefined;
  #isOwn = false;
  #copies = 0;

  private constructor(open: Open, whole: Uint8Array | undefined, weight: number) {
    this.#open = open;
    this.#whole = whole;
    this.weight = weight;
  }

  /** Returns a file whose tail was read, and whose source holds `heldBytes`. */
  static ofTail(sst: Sst, heldBytes = 0): OpenFile {
    const file = new OpenFile(() => sst, undefined, sst.tailWeight + heldBytes);
    file.#sst = sst;
    return file;
  }

  /**
   * Returns a file that is decoded when it is first read: most are merged before anybody has looked into them. `isOwn` tells that
   * nobody else looks at the memory behind `whole` any more.
   */
  static ofWhole(whole: Uint8Array, size: TailSize, isOwn: boolean, open: Open): OpenFile {
    // A merge hands over memory of which up to a half is not used. What is smaller shares its memory with others.
    const held = Math.min(whole.buffer.byteLength, 2 * whole.length);
    const file = new OpenFile(open, whole, held + tailWeightOf(size));
    file.#isOwn = isOwn && whole.length >= FREED_BYTES_MIN;
    return file;
  }

  /** Whether {@link sst} was asked for. */
  get isRead(): boolean {
    return this.#sst !== undefined;
  }

  /** Whether all its bytes are here. */
  get isWhole(): boolean {
    return this.#whole !== undefined;
  }

  /** Returns the reader. */
  sst(): Sst {
    this.#sst ??= this.#open(this.#isOwn);
    return this.#sst;
  }

  /** Returns a copy of a range, if all bytes are here. */
  copy(offset: number, length: number, pace: Pace): Promise<Uint8Array> | undefined {
    if (this.#whole === undefined) return undefined;
    this.#copies += 1;
    return copyInTurns([this.#whole.subarray(offset, offset + length)], pace).finally(() => {
      this.#copies -= 1;
    });
  }

  /** Hears that nobody will find it any more. Returns whether it is to be freed later: reads may be under way that would have to fetch it. */
  forget(): boolean {
    if (!this.isRead) this.free();
    return this.isRead && this.#isOwn;
  }

  /** Frees its bytes, if it may; who still has its reader reads what is stored. */
  free(): void {
    if (this.#whole === undefined || !this.#isOwn || this.#copies > 0) return;
    this.#sst?.endLoan();
    freeMemory(this.#whole);
  }
}
