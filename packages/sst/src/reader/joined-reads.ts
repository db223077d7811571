/**
 * Blocks that are asked for at the same moment, and lie next to each other, are one read.
 *
 *     asked for   7  2  3  9  4        read   | 2  3  4 |  | 7 |  | 9 |
 *
 * Invariants:
 * - No block is read that nobody asked for, and nobody waits for more than a microtask before the read begins.
 * - A read ends when all who asked for its blocks have given up, and no sooner.
 * - Damage to one block is no error for who wants another.
 */
import { Flight, isClorthoError } from '@clortho/base';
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

/** Reads the blocks `[first, end)`. */
type Read = (first: number, end: number, signal: AbortSignal | undefined) => Promise<Uint8Array>;

/** The read of the blocks `[first, end)`. */
interface Joined {
  readonly first: number;
  readonly end: number;
  readonly flight: Flight<Uint8Array>;
}

/** The blocks of one moment, with whether whoever asked for each may give up; and their reads, once it is over. */
interface Moment {
  readonly asked: Map<number, boolean>;
  readonly reads: Promise<Map<number, Joined>>;
}

/** Whoever wants the first block waits for the last: so much takes a fifth as long as a request to S3 does without any bytes. */
const JOINED_BYTES_MAX = 256 * 1024;

/** See the module. */
export class JoinedReads {
  readonly #index: BlockIndex;
  readonly #bytesMax: number;
  readonly #read: Read;
  #moment: Moment | undefined;

  /** Joins calls of `read`, as far as they stay within `bytesMax`. */
  constructor(index: BlockIndex, bytesMax: number, read: Read) {
    this.#index = index;
    this.#bytesMax = Math.min(bytesMax, JOINED_BYTES_MAX);
    this.#read = read;
  }

  /** Returns a stretch that has the block. */
  async stretchWith(ordinal: number, signal: AbortSignal | undefined): Promise<Stretch> {
    // A damaged part of the index throws here, for whoever needs it alone.
    this.#index.partitionOf(ordinal);
    if (this.#moment === undefined) {
      const asked = new Map<number, boolean>();
      this.#moment = { asked, reads: Promise.resolve(asked).then((all) => this.#begin(all)) };
    }
    const { asked, reads } = this.#moment;
    asked.set(ordinal, signal !== undefined);
    // All of a moment join one right after the other: none of them can give up in between.
    const { first, end, flight } = (await reads).get(ordinal) as Joined;
    try {
      return { first, end, bytes: await flight.join(signal) };
    } catch (error) {
      if (end === first + 1 || !isClorthoError(error, 'CLORTHO_CORRUPT')) throw error;
      // A file that is too short may be whole where it matters; one that is gone is not.
      if (isClorthoError(error.cause, 'CLORTHO_NOT_FOUND')) throw error;
      return { first: ordinal, end: ordinal + 1, bytes: await this.#read(ordinal, ordinal + 1, signal) };
    }
  }

  #begin(asked: ReadonlyMap<number, boolean>): Map<number, Joined> {
    this.#moment = undefined;
    const reads = new Map<number, Joined>();
    for (const first of Uint32Array.from(asked.keys()).sort()) {
      if (reads.has(first)) continue;
      const stop = this.#index.offsetAt(first) + this.#bytesMax;
      let end = first + 1;
      while (asked.has(end) && this.#index.endAt(end) <= stop) end += 1;
      const flight = new Flight(asked.get(first) === true, (signal) => this.#read(first, end, signal));
      const read = { first, end, flight };
      for (let ordinal = first; ordinal < end; ordinal += 1) reads.set(ordinal, read);
    }
    return reads;
  }
}
