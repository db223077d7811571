/**
 * Some of the stretches that the cursors of one file hold: who comes to a block of one before its cursor did finds it there.
 *
 * Invariants:
 * - No stretch is kept alive from here: a cursor may be dropped without a word, and no budget counts what it had.
 */
import type { Stretch } from './joined-reads.ts';

/** How many are shared. */
const STRETCHES_MAX = 4;

/** A stretch that was read for a cursor. */
export interface HeldStretch extends Stretch {
  /** Whether nobody else can be looking at its bytes: no other load has got it, and no block is a view of it. */
  isOwn: boolean;
}

/** What is referred to weakly lives until the event loop turns, which may be after the whole file: so that is this, and it is emptied. */
interface Held {
  stretch: HeldStretch | undefined;
  holders: number;
}

/** See the module. */
export class HeldStretches {
  readonly #byStretch = new WeakMap<Stretch, Held>();
  /** The oldest first. */
  #held: WeakRef<Held>[] = [];

  /** Tells whether one has a block. */
  has(ordinal: number): boolean {
    return this.#with(ordinal) !== undefined;
  }

  /** Returns one that has a block, and is nobody's own from now on. */
  take(ordinal: number): HeldStretch | undefined {
    const stretch = this.#with(ordinal);
    if (stretch !== undefined) stretch.isOwn = false;
    return stretch;
  }

  /** Shares a stretch, until its holders {@link release} it or newer ones are held. */
  hold(stretch: HeldStretch): void {
    const known = this.#byStretch.get(stretch);
    if (known?.stretch !== undefined) {
      known.holders += 1;
      return;
    }
    const held = { stretch, holders: 1 };
    this.#byStretch.set(stretch, held);
    if (this.#held.push(new WeakRef(held)) > STRETCHES_MAX) empty(this.#held.shift()?.deref());
  }

  /** A holder is done with a stretch. */
  release(stretch: Stretch): void {
    const held = this.#byStretch.get(stretch);
    if (held?.stretch === undefined) return;
    held.holders -= 1;
    if (held.holders > 0) return;
    empty(held);
    this.#held = this.#held.filter((other) => other.deref() !== held);
  }

  /** Shares none of them any more. */
  clear(): void {
    for (const held of this.#held.splice(0)) empty(held.deref());
  }

  #with(ordinal: number): HeldStretch | undefined {
    for (const held of this.#held) {
      const stretch = held.deref()?.stretch;
      if (stretch !== undefined && stretch.first <= ordinal && ordinal < stretch.end) return stretch;
    }
    return undefined;
  }
}

function empty(held: Held | undefined): void {
  if (held !== undefined) held.stretch = undefined;
}
