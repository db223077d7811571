/**
 * What the writes of a transaction make of the keys of one family.
 *
 *     keys       b     d           m         each with its effect
 *     deleted       [c ──── g)  [k ── p)     disjoint; the keys within were written later
 */
import { type Blank, blankOf, type KeyInterval } from '@clortho/base';
import { keyOf, LAST_TEXT, textOf } from './key-text.ts';
import { type Entry, Ordered } from './ordered.ts';

/** What the writes so far make of a key. */
export type Effect = { readonly kind: 'untouched' } | { readonly kind: 'absent' } | Written;

/** A value, or an operand that is to be merged into what the store has. */
export interface Written {
  readonly kind: 'value' | 'operand';
  readonly value: Uint8Array;
  /** What `value` has yet to be merged into: much longer than it. */
  readonly onto?: Written | undefined;
}

/** No write concerns the key. */
export const UNTOUCHED: Effect = { kind: 'untouched' };
/** The key was deleted. */
export const ABSENT: Effect = { kind: 'absent' };

/** A key that was put, merged or deleted by itself, and what the writes made of it. */
export interface WrittenKey extends Entry {
  readonly key: Uint8Array;
  readonly effect: Effect;
}

/** The keys from `text` to before `end`. */
interface Range extends Entry {
  readonly end: string;
}

/** See the module. */
export class FamilyWrites {
  static #blank: Blank;
  #keys = new Ordered<WrittenKey>();
  #deleted = new Ordered<Range>();
  #writes = 0;

  /** Nothing is written yet. */
  constructor() {
    if (!FamilyWrites.#blank) FamilyWrites.#blank = blankOf(FamilyWrites, this);
  }

  /** Whether no key was written, and no range deleted. */
  get isEmpty(): boolean {
    return this.#keys.isEmpty && this.#deleted.isEmpty;
  }

  /** Returns what was written to an interval so far: later writes do not change that. */
  within(interval: KeyInterval): FamilyWrites {
    const [low, high] = textsOf(interval);
    const copy = new FamilyWrites();
    copy.#keys = this.#keys.copy(low, high);
    copy.#deleted = this.#deleted.copy(this.#deleted.floor(low)?.text ?? low, high);
    copy.#writes = this.#writes;
    return copy;
  }

  /** Notes the effect on a key, which must not change any more. */
  set(key: Uint8Array, effect: Effect): void {
    this.#writes += 1;
    this.#keys.set({ text: textOf(key), key, effect });
  }

  /** Notes that an interval was deleted. */
  deleteRange(interval: KeyInterval): void {
    this.#writes += 1;
    const [low, high] = textsOf(interval);
    if (low >= high) return;
    this.#keys.delete(low, high);
    const [first, last] = [this.#deleted.floor(low), this.#deleted.floor(high)];
    const joined = { text: covers(first, low) ? first.text : low, end: covers(last, high) ? last.end : high };
    this.#deleted.delete(joined.text, joined.end);
    this.#deleted.set(joined);
  }

  /**
   * Notes that a scan over `seen`, a copy, has found no row in an interval, which is as good as deleted then: the next one need not go through
   * its deleted keys again. What the store has there must be among the reads of the transaction.
   */
  noteEmpty(interval: KeyInterval, seen: FamilyWrites): void {
    if (seen.#writes === this.#writes) this.deleteRange(interval);
  }

  /** Returns what the writes make of a key. */
  effectOn(key: Uint8Array): Effect {
    if (this.#writes === 0) return UNTOUCHED;
    const text = textOf(key);
    const written = this.#keys.floor(text);
    if (written?.text === text) return written.effect;
    return covers(this.#deleted.floor(text), text) ? ABSENT : UNTOUCHED;
  }

  /** Tells whether a key is in a range that was deleted. */
  covers(key: Uint8Array): boolean {
    if (this.#writes === 0) return false;
    const text = textOf(key);
    return covers(this.#deleted.floor(text), text);
  }

  /** Yields the keys that were written by themselves; nothing may be written meanwhile. */
  keys(reverse: boolean): Generator<WrittenKey, undefined> {
    return this.#keys.entries(reverse);
  }

  /** Returns an interval without what was deleted where a scan of it begins; `undefined` if that is all of it. */
  undeleted(interval: KeyInterval, reverse: boolean): KeyInterval | undefined {
    const [low, high] = textsOf(interval);
    const range = reverse ? this.#deleted.below(high) : this.#deleted.floor(low);
    if (range === undefined || (reverse ? range.end < high : range.end <= low)) return interval;
    if (range.text <= low && range.end >= high) return undefined;
    return reverse
      ? { start: interval.start, end: keyOf(range.text) }
      : { start: keyOf(range.end), end: interval.end };
  }
}

/** Tells whether a range that does not begin above a text has it. */
function covers(range: Range | undefined, text: string): range is Range {
  return range !== undefined && text < range.end;
}

function textsOf({ start, end }: KeyInterval): [low: string, high: string] {
  return [textOf(start), end === undefined ? LAST_TEXT : textOf(end)];
}
