/**
 * Blocks that are asked for at the same moment, and lie next to each other, are one read.
 *
 *     asked for   7  2  3  9  4        read   | 2  3  4 |  | 7 |  | 9 |
 *
 * Invariants:
 * - No block is read that nobody asked for, and nobody waits for more than a microtask before the read begins.
 * - A read ends when all who asked for its blocks have given up, and no sooner.
 * - A read is bulk only if it is for all of them.
 * - Damage to one block is no error for who wants another.
 */
import { abortedError, Flight, isClorthoError } from '@clortho/base';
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
type Read = (
  first: number,
  end: number,
  signal: AbortSignal | undefined,
  isBulk: boolean,
) => Promise<Uint8Array>;

/** Who wants a block. */
interface Asker {
  readonly ordinal: number;
  readonly signal: AbortSignal | undefined;
  readonly isBulk: boolean;
  /** Once the moment is over, unless the asker had given up by then. */
  reading?: Reading;
}

/** Whoever wants the first block waits for the last: so much takes a fifth as long as a request to S3 does without any bytes. */
const JOINED_BYTES_MAX = 256 * 1024;

/** See the module. */
export class JoinedReads {
  readonly #index: BlockIndex;
  readonly #bytesMax: number;
  readonly #read: Read;
  /** Those of this moment, and when their reads have begun. */
  #moment: { readonly askers: Asker[]; readonly begun: Promise<void> } | undefined;

  /** Joins calls of `read`, as far as they stay within `bytesMax`. */
  constructor(index: BlockIndex, bytesMax: number, read: Read) {
    this.#index = index;
    this.#bytesMax = Math.min(bytesMax, JOINED_BYTES_MAX);
    this.#read = read;
  }

  /** Returns a stretch that has the block. */
  async stretchWith(ordinal: number, signal: AbortSignal | undefined, isBulk: boolean): Promise<Stretch> {
    // A damaged part of the index throws here, for whoever needs it alone.
    this.#index.partitionOf(ordinal);
    if (this.#moment === undefined) {
      const askers: Asker[] = [];
      this.#moment = { askers, begun: Promise.resolve(askers).then((all) => this.#begin(all)) };
    }
    const asker: Asker = { ordinal, signal, isBulk };
    this.#moment.askers.push(asker);
    await this.#moment.begun;
    if (asker.reading === undefined) throw abortedError(signal);
    const { first, end, bytes } = asker.reading;
    try {
      return { first, end, bytes: await bytes };
    } catch (error) {
      if (end === first + 1 || !isClorthoError(error, 'CLORTHO_CORRUPT')) throw error;
      // A file that is too short may be whole where it matters; one that is gone is not.
      if (isClorthoError(error.cause, 'CLORTHO_NOT_FOUND')) throw error;
      return {
        first: ordinal,
        end: ordinal + 1,
        bytes: await this.#read(ordinal, ordinal + 1, signal, isBulk),
      };
    }
  }

  #begin(all: readonly Asker[]): void {
    this.#moment = undefined;
    const askers = all
      .filter(({ signal }) => signal?.aborted !== true)
      .sort((left, right) => left.ordinal - right.ordinal);
    for (let at = 0; at < askers.length;) {
      const { ordinal: first, signal } = askers[at] as Asker;
      const stop = this.#index.offsetAt(first) + this.#bytesMax;
      const from = at;
      let end = first + 1;
      for (; at < askers.length; at += 1) {
        const { ordinal } = askers[at] as Asker;
        if (ordinal > end || (ordinal === end && this.#index.endAt(end) > stop)) break;
        end = ordinal + 1;
      }
      const joined = askers.slice(from, at);
      const isBulk = joined.every((asker) => asker.isBulk);
      const flight = new Flight(signal !== undefined, (wanted) => this.#read(first, end, wanted, isBulk));
      for (const asker of joined) asker.reading = { first, end, bytes: flight.join(asker.signal) };
    }
  }
}
