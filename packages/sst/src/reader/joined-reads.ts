/**
 * Blocks that are asked for at the same moment, and lie next to each other, are one read.
 *
 *     asked for   7  2  3  9  4        read   | 2  3  4 |  | 7 |  | 9 |
 *
 * Invariants:
 * - No block is read that nobody asked for, and nobody waits for more than a microtask before the read begins.
 * - Damage to one block is no error for who wants another.
 */
import { isClorthoError } from '@clortho/base';
import type { BlockIndex } from '../block-index/block-index.ts';

/** The blocks `[first, end)` as they are stored. */
export interface Stretch {
  readonly first: number;
  readonly end: number;
  readonly bytes: Uint8Array;
}

/** A stretch that was asked for. */
export interface Reading {
  readonly first: number;
  readonly end: number;
  readonly bytes: Promise<Uint8Array>;
}

/** Whoever wants the first block waits for the last: so much takes a fifth as long as a request to S3 does without any bytes. */
const JOINED_BYTES_MAX = 256 * 1024;

/** See the module. */
export class JoinedReads {
  readonly #index: BlockIndex;
  readonly #bytesMax: number;
  readonly #read: (first: number, end: number) => Promise<Uint8Array>;
  /** The blocks of this moment, and their reads once it is over. */
  #moment: { readonly asked: Set<number>; readonly reads: Promise<Map<number, Reading>> } | undefined;

  /** Joins calls of `read`, as far as they stay within `bytesMax`. */
  constructor(
    index: BlockIndex,
    bytesMax: number,
    read: (first: number, end: number) => Promise<Uint8Array>,
  ) {
    this.#index = index;
    this.#bytesMax = Math.min(bytesMax, JOINED_BYTES_MAX);
    this.#read = read;
  }

  /** Returns a stretch that has the block. */
  async stretchWith(ordinal: number): Promise<Stretch> {
    // A damaged part of the index throws here, for whoever needs it alone.
    this.#index.partitionOf(ordinal);
    if (this.#moment === undefined) {
      const asked = new Set<number>();
      this.#moment = { asked, reads: Promise.resolve(asked).then((all) => this.#begin(all)) };
    }
    const { asked, reads } = this.#moment;
    asked.add(ordinal);
    const { first, end, bytes } = (await reads).get(ordinal) as Reading;
    try {
      return { first, end, bytes: await bytes };
    } catch (error) {
      if (end === first + 1 || !isClorthoError(error, 'CLORTHO_CORRUPT')) throw error;
      // A file that is too short may be whole where it matters; one that is gone is not.
      if (isClorthoError(error.cause, 'CLORTHO_NOT_FOUND')) throw error;
      return { first: ordinal, end: ordinal + 1, bytes: await this.#read(ordinal, ordinal + 1) };
    }
  }

  #begin(asked: ReadonlySet<number>): Map<number, Reading> {
    this.#moment = undefined;
    const reads = new Map<number, Reading>();
    for (const first of Uint32Array.from(asked).sort()) {
      if (reads.has(first)) continue;
      const stop = this.#index.offsetAt(first) + this.#bytesMax;
      let end = first + 1;
      while (asked.has(end) && this.#index.endAt(end) <= stop) end += 1;
      const read = { first, end, bytes: this.#read(first, end) };
      for (let ordinal = first; ordinal < end; ordinal += 1) reads.set(ordinal, read);
    }
    return reads;
  }
}
