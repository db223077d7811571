/**
 * The stretches that a cursor has asked for before it comes to them, in its order.
 *
 * Invariants:
 * - One that has arrived is shared with other cursors until it is taken or dropped.
 * - One that has failed is forgotten: who comes to its blocks asks again, and is told what is wrong with them.
 */
import { abortable, isClorthoError } from '@clortho/base';
import type { BlockReader } from './block-reader.ts';
import type { HeldStretch } from './held-stretches.ts';

/** The blocks `[first, end)`, on their way or there. */
export class EarlyStretch {
  readonly first: number;
  readonly end: number;
  readonly reading: Promise<HeldStretch>;
  /** What has arrived; other blocks than were asked for, if a read of another cursor was joined. */
  stretch: HeldStretch | undefined;

  /** See the fields. */
  constructor(first: number, end: number, reading: Promise<HeldStretch>) {
    this.first = first;
    this.end = end;
    this.reading = reading;
  }

  /** Waits for it. `undefined`: it has not the block after all, or was given up by the signal that it was asked for with. */
  async with(ordinal: number, signal: AbortSignal | undefined): Promise<HeldStretch | undefined> {
    try {
      const stretch = await abortable(this.reading, signal);
      return has(stretch, ordinal) ? stretch : undefined;
    } catch (error) {
      if (signal?.aborted === true || !isClorthoError(error, 'CLORTHO_ABORTED')) throw error;
      return undefined;
    }
  }
}

/** See the module. */
export class EarlyStretches {
  readonly #blocks: BlockReader;
  #asked: EarlyStretch[] = [];

  /** There are none yet. */
  constructor(blocks: BlockReader) {
    this.#blocks = blocks;
  }

  /** How many there are. */
  get length(): number {
    return this.#asked.length;
  }

  /** Tells whether one of them is to have a block. */
  has(ordinal: number): boolean {
    return this.#asked.some((early) => has(early, ordinal));
  }

  /** Returns what they take together. */
  bytesBy(bytesWithin: (first: number, end: number) => number): number {
    return this.#asked.reduce((sum, { first, end }) => sum + bytesWithin(first, end), 0);
  }

  /** Asks for the blocks `[first, end)`, of which the cursor comes to `wanted` first. */
  ask(wanted: number, first: number, end: number, signal: AbortSignal | undefined): void {
    const early = new EarlyStretch(first, end, this.#blocks.readStretch(wanted, first, end, signal));
    this.#asked.push(early);
    this.#share(early).catch(() => {
      this.#asked = this.#asked.filter((other) => other !== early);
    });
  }

  /** Takes out the one that has a block, and drops those before it; all, if none has. */
  take(ordinal: number): EarlyStretch | undefined {
    for (let early = this.#asked.shift(); early !== undefined; early = this.#asked.shift()) {
      if (early.stretch !== undefined) this.#blocks.held.release(early.stretch);
      if (has(early, ordinal)) return early;
    }
    return undefined;
  }

  /** Drops all; reads that are under way end by themselves. */
  clear(): void {
    this.take(-1);
  }

  async #share(early: EarlyStretch): Promise<void> {
    const stretch = await early.reading;
    if (!this.#asked.includes(early)) return;
    early.stretch = stretch;
    this.#blocks.held.hold(stretch);
  }
}

function has({ first, end }: Pick<HeldStretch, 'first' | 'end'>, ordinal: number): boolean {
  return first <= ordinal && ordinal < end;
}
