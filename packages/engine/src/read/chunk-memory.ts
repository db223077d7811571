/**
 * The memory of the chunks of one scan: new for each one, or the same again and again.
 *
 * V8 collects its young generation when the heap has filled it; array buffers hardly count. Chunks are next to nothing on the heap, so
 * tens of megabytes of dead ones would pile up, which is beyond the limit of a small heap and begins a full collection: twenty a second,
 * with stretches of 11–21 ms. New memory therefore comes with ballast, about as much garbage on the heap as its rows would be one by one,
 * and dies young. See docs/decisions/0045-chunks-die-young-or-are-reused.md.
 */
import { type Blank, blankOf } from '@clortho/base';

/** For every so many bytes of new memory … */
const STEP_BYTES = 8 * 1024;
/** … there are so many copies of the ballast: three times as much. */
const COPIES = 6;
/** The ballast of a chunk with a huge row must not be a long stretch itself. */
const STEPS_MAX = 128;
/** Memory that is reused has so much more: chunks differ a little in size. */
const SPARE_SHARE = 1 / 8;

/**
 * 4 KiB, which stay in the processor's cache. A new array that nothing refers to, the compiler would not make, and one that is stored while V8 marks
 * the heap outlives that collection; a copy is made, and need not be stored.
 */
const BALLAST: readonly number[] = new Array<number>(512).fill(0.5);

/** See the module. */
export class ChunkMemory {
  static #blank: Blank;
  readonly #reuse: boolean;
  /** Held also where it is not reused: when all are dead, `malloc` gives their pages back, and to get them again halves the speed. */
  #newest: ArrayBuffer | undefined;

  /** Creates it without any memory. */
  constructor(reuse: boolean) {
    if (!ChunkMemory.#blank) ChunkMemory.#blank = blankOf(ChunkMemory, this);
    this.#reuse = reuse;
  }

  /** Returns memory of at least so many bytes, one or more, which may hold anything. */
  take(bytes: number): ArrayBuffer {
    // What was transferred has no bytes.
    if (this.#reuse && this.#newest !== undefined && this.#newest.byteLength >= bytes) return this.#newest;
    this.#newest = new ArrayBuffer(this.#reuse ? bytes + Math.ceil(SPARE_SHARE * bytes) : bytes);
    const steps = Math.min(Math.floor(bytes / STEP_BYTES), STEPS_MAX);
    for (let copy = 0; copy < COPIES * steps; copy += 1) BALLAST.slice();
    return this.#newest;
  }
}
