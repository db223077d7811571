/** The keys or the values of the block in progress, back to back, in memory of their own or of a merge. */
import { WORDS_BYTES_MAX, writeBytes, writeWords } from '@clortho/base';
import type { Slices } from './chosen-rows.ts';
import type { WorkMemory } from './work-memory.ts';

/** Up to this, words are copied faster than `copyWithin` begins. */
const WORDS_BYTES_MAX_WITHIN = 96;

/** `bytes[start, end)` is what was gathered; growing replaces `bytes` and moves it. */
export class GatheredBytes {
  bytes: Uint8Array;
  /** The same memory as `bytes`, for reading and writing words. */
  words: DataView;
  start = 0;
  end = 0;
  #limit: number;
  /** Where the last bytes came from: most come from there again. */
  #source: Uint8Array | undefined;
  #sourceWords: DataView | undefined;

  /** Creates room for `capacity` bytes. */
  constructor(capacity: number) {
    this.bytes = new Uint8Array(capacity);
    this.words = new DataView(this.bytes.buffer);
    this.#limit = capacity;
  }

  /** How many bytes were gathered. */
  get length(): number {
    return this.end - this.start;
  }

  /** Returns a view of what was gathered, valid until the next change. */
  view(): Uint8Array {
    return this.bytes.subarray(this.start, this.end);
  }

  /** Appends a copy of `source[from, to)`. */
  append(source: Uint8Array, from: number, to: number): void {
    const at = this.end;
    const end = at + to - from;
    if (end > this.#limit) {
      this.#grow(end - this.start);
      this.append(source, from, to);
      return;
    }
    const words = to - from <= WORDS_BYTES_MAX ? this.#wordsOf(source, to - from) : undefined;
    if (words === undefined) writeBytes(this.bytes, at, source, from, to);
    else writeWords(this.words, at, words, from, to);
    this.end = end;
  }

  /** Appends copies of the slices `[from, to)`; those that are neighbours in memory are copied at once. */
  appendSlices({ sources, starts, ends }: Slices, from: number, to: number): void {
    for (let index = from; index < to;) {
      const source = sources[index] as Uint8Array;
      const start = starts[index] as number;
      let end = ends[index] as number;
      for (index += 1; index < to && starts[index] === end && sources[index] === source; index += 1)
        end = ends[index] as number;
      this.append(source, start, end);
    }
  }

  /** Returns the same memory as `source` for reading `length` bytes of it as words, if that is faster. */
  #wordsOf(source: Uint8Array, length: number): DataView | undefined {
    if (source === this.bytes) return length <= WORDS_BYTES_MAX_WITHIN ? this.words : undefined;
    if (source === this.#source) {
      this.#sourceWords ??= new DataView(source.buffer, source.byteOffset, source.length);
      return this.#sourceWords;
    }
    this.#source = source;
    this.#sourceWords = undefined;
    return undefined;
  }

  /** Forgets what was gathered. Memory of its own above `capacityMax` bytes is given back; `memory` is used where given. */
  reset(capacityMax: number, memory: WorkMemory | undefined): void {
    const capacity = Math.min(this.#limit - this.start, capacityMax);
    if (memory !== undefined && memory.bytes !== this.bytes) {
      this.start = memory.reserve(capacity);
      this.bytes = memory.bytes;
      this.words = memory.words;
      this.#limit = this.start + capacity;
    } else if (memory === undefined && this.bytes.length > capacityMax) {
      this.bytes = new Uint8Array(capacityMax);
      this.words = new DataView(this.bytes.buffer);
      this.start = 0;
      this.#limit = capacityMax;
    }
    this.end = this.start;
    this.#source = undefined;
    this.#sourceWords = undefined;
  }

  /** Moves to memory of its own that holds `needed` bytes. */
  #grow(needed: number): void {
    const capacity = Math.max(needed, 2 * (this.#limit - this.start));
    const larger = new Uint8Array(capacity);
    larger.set(this.bytes.subarray(this.start, this.end));
    this.bytes = larger;
    this.words = new DataView(larger.buffer);
    this.end -= this.start;
    this.start = 0;
    this.#limit = capacity;
  }
}
