/**
 * Some of the stretches that the cursors of one file hold: who comes to a block of one before its cursor did finds it there.
 *
 * Invariants:
 * - No stretch is kept alive from here: a cursor may be dropped without a word, and no budget counts what it had.
 */
import type { Stretch } from './joined-reads.ts';

/** How many are shared. */
const STRETCHES_MAX = 4;

interface Held {
  readonly stretch: WeakRef<Stretch>;
  holders: number;
}

/** See the module. */
export class HeldStretches {
  /** The oldest first. */
  #held: Held[] = [];

  /** Returns one that has a block. */
  with(ordinal: number): Stretch | undefined {
    for (const held of this.#held) {
      const stretch = held.stretch.deref();
      if (stretch !== undefined && stretch.first <= ordinal && ordinal < stretch.end) return stretch;
    }
    return undefined;
  }

  /** Shares a stretch, until its holders {@link release} it or newer ones are held. */
  hold(stretch: Stretch): void {
    const held = this.#find(stretch);
    if (held !== undefined) held.holders += 1;
    else if (this.#held.push({ stretch: new WeakRef(stretch), holders: 1 }) > STRETCHES_MAX)
      this.#held.shift();
  }

  /** A holder is done with a stretch. */
  release(stretch: Stretch): void {
    const held = this.#find(stretch);
    if (held === undefined) return;
    held.holders -= 1;
    if (held.holders === 0) this.#held.splice(this.#held.indexOf(held), 1);
  }

  /** Shares none of them any more. */
  clear(): void {
    this.#held = [];
  }

  #find(stretch: Stretch): Held | undefined {
    return this.#held.find((held) => held.stretch.deref() === stretch);
  }
}
