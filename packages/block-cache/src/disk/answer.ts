/**
 * The bytes of a range of an object, gathered from its pages as they come.
 *
 * Invariants:
 * - It takes no memory before the first of them: thousands may wait for the disk.
 */
import { unfilledMemory } from '@clortho/base';
import type { PageKey, PageRange } from './page-key.ts';

const allocateOwn = (bytes: number): Uint8Array => new Uint8Array(unfilledMemory(bytes));

/** See the module. */
export class Answer {
  readonly #offset: number;
  readonly #length: number;
  readonly #pageBytes: number;
  readonly #allocate: (bytes: number) => Uint8Array;
  #bytes: Uint8Array | undefined;

  /** Has nothing yet of `[offset, offset + length)`. */
  constructor(
    offset: number,
    length: number,
    pageBytes: number,
    allocate: (bytes: number) => Uint8Array = allocateOwn,
  ) {
    this.#offset = offset;
    this.#length = length;
    this.#pageBytes = pageBytes;
    this.#allocate = allocate;
  }

  /** For nobody's eyes until every page was taken. */
  get bytes(): Uint8Array {
    this.#bytes ??= this.#allocate(this.#length);
    return this.#bytes;
  }

  /** Returns what is wanted of a page. */
  rangeOf({ page, length }: PageKey): PageRange {
    const start = this.#offset - page * this.#pageBytes;
    return [Math.max(0, start), Math.min(length, start + this.#length)];
  }

  /** Copies what is wanted of a page. */
  take({ page }: PageKey, wanted: Uint8Array): void {
    this.bytes.set(wanted, Math.max(0, page * this.#pageBytes - this.#offset));
  }

  /** The same, out of all of it. */
  takeFrom(key: PageKey, payload: Uint8Array): void {
    this.take(key, payload.subarray(...this.rangeOf(key)));
  }
}
