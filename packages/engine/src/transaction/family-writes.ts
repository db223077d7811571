/**
 * What the writes of a transaction make of the keys of one family.
 *
 *     keys       b     d           m         each with its effect
 *     deleted       [c ──── g)  [k ── p)     disjoint; the keys within were written later
 *
 * Keys are compared as text of one character per byte, which has their order.
 */
import type { KeyInterval } from '@clortho/base';
import { type Entry, floorOf, Ordered } from './ordered.ts';

/** What the writes so far make of a key. */
export type Effect =
  | { readonly kind: 'untouched' }
  | { readonly kind: 'absent' }
  | { readonly kind: 'value'; readonly value: Uint8Array }
  /** To be merged into what the store has. */
  | { readonly kind: 'operand'; readonly value: Uint8Array };

/** No write concerns the key. */
export const UNTOUCHED: Effect = { kind: 'untouched' };
/** The key was deleted. */
export const ABSENT: Effect = { kind: 'absent' };

/** A key that was put, merged or deleted by itself, and what the writes made of it. */
export interface WrittenKey extends Entry {
  readonly key: Uint8Array;
  readonly effect: Effect;
}

/** The writes so far to an interval: later ones do not change it. */
export interface WritesWithin {
  /** In ascending order. */
  readonly keys: readonly WrittenKey[];
  /** Tells whether a range that was deleted covers a key that is not among them. */
  covers(key: Uint8Array): boolean;
}

/** The keys from `text` to before `end`. */
interface Range extends Entry {
  readonly end: string;
}

/** See the module. */
export class FamilyWrites {
  readonly #keys = new Ordered<WrittenKey>();
  readonly #deleted = new Ordered<Range>();

  /** Notes the effect on a key, which must not change any more. */
  set(key: Uint8Array, effect: Effect): void {
    this.#keys.set({ text: textOf(key), key, effect });
  }

  /** Notes that `[start, end)` was deleted. */
  deleteRange(start: Uint8Array, end: Uint8Array): void {
    const [low, high] = [textOf(start), textOf(end)];
    if (low >= high) return;
    this.#keys.delete(low, high);
    const [first, last] = [this.#deleted.floor(low), this.#deleted.floor(high)];
    const joined = { text: covers(first, low) ? first.text : low, end: covers(last, high) ? last.end : high };
    this.#deleted.delete(joined.text, joined.end);
    this.#deleted.set(joined);
  }

  /** Returns what the writes make of a key. */
  effectOn(key: Uint8Array): Effect {
    const text = textOf(key);
    const written = this.#keys.floor(text);
    if (written?.text === text) return written.effect;
    return covers(this.#deleted.floor(text), text) ? ABSENT : UNTOUCHED;
  }

  /** Returns what was written to an interval so far. */
  within({ start, end }: KeyInterval): WritesWithin {
    const [low, high] = [textOf(start), end && textOf(end)];
    const deleted = this.#deleted.within(this.#deleted.floor(low)?.text ?? low, high);
    const isDeleted = (text: string): boolean => covers(floorOf(deleted, text), text);
    return {
      keys: this.#keys.within(low, high),
      covers: (key) => deleted.length > 0 && isDeleted(textOf(key)),
    };
  }
}

/** Tells whether a range that does not begin above a text has it. */
function covers(range: Range | undefined, text: string): range is Range {
  return range !== undefined && text < range.end;
}

function textOf(key: Uint8Array): string {
  return Buffer.from(key.buffer, key.byteOffset, key.length).toString('latin1');
}
