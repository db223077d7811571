/**
 * What the writes of a transaction make of the keys of one family.
 *
 *     keys       b     d           m         each with its effect; put in order only when an interval is asked for
 *     deleted       [c ──── g)  [k ── p)     disjoint; the keys within were written later
 *
 * Invariants:
 * - Keys are compared as text of one character per byte, which has their order.
 * - No call goes through all that was written before it, but for copies of memory.
 */
import type { KeyInterval } from '@clortho/base';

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
export interface WrittenKey {
  readonly key: Uint8Array;
  readonly text: string;
  readonly effect: Effect;
}

/** The writes so far to an interval: later ones do not change it. */
export interface WritesWithin {
  /** In ascending order. */
  readonly keys: readonly WrittenKey[];
  /** Tells whether a range that was deleted covers a key that is not among them. */
  covers(key: Uint8Array): boolean;
}

/** So many keys are put in their places one by one; for more, all are sorted. */
const INSERTS_MAX = 1024;

/** See the module. */
export class FamilyWrites {
  readonly #byText = new Map<string, WrittenKey>();
  #ordered: WrittenKey[] = [];
  /** What was written since, the oldest first. */
  #unordered: WrittenKey[] = [];
  /** Where deleted ranges begin and end, in turns, ascending. */
  readonly #bounds: string[] = [];

  /** Notes the effect on a key, which must not change any more. */
  set(key: Uint8Array, effect: Effect): void {
    const written = { key, text: textOf(key), effect };
    this.#byText.set(written.text, written);
    this.#unordered.push(written);
  }

  /** Notes that `[start, end)` was deleted. */
  deleteRange(start: Uint8Array, end: Uint8Array): void {
    const [low, high] = [textOf(start), textOf(end)];
    if (low >= high) return;
    this.#order();
    const first = this.#keysBelow(low);
    for (const { text } of this.#ordered.splice(first, this.#keysBelow(high) - first))
      this.#byText.delete(text);
    const bounds = this.#bounds;
    const from = countWhile(bounds, (bound) => bound < low);
    const to = countWhile(bounds, (bound) => bound <= high);
    // An end that lies in a range, or touches one, gives way to that of the range.
    bounds.splice(from, to - from, ...(from % 2 === 0 ? [low] : []), ...(to % 2 === 0 ? [high] : []));
  }

  /** Returns what the writes make of a key. */
  effectOn(key: Uint8Array): Effect {
    const text = textOf(key);
    return this.#byText.get(text)?.effect ?? (isCovered(this.#bounds, text) ? ABSENT : UNTOUCHED);
  }

  /** Returns what was written to an interval so far. */
  within({ start, end }: KeyInterval): WritesWithin {
    this.#order();
    const [low, high] = [textOf(start), end && textOf(end)];
    const keys = this.#ordered.slice(
      this.#keysBelow(low),
      high === undefined ? undefined : this.#keysBelow(high),
    );
    const from = countWhile(this.#bounds, (bound) => bound <= low);
    const to = countWhile(this.#bounds, (bound) => high === undefined || bound < high);
    const bounds = this.#bounds.slice(from - (from % 2), to);
    return { keys, covers: (key) => bounds.length > 0 && isCovered(bounds, textOf(key)) };
  }

  #order(): void {
    if (this.#unordered.length > INSERTS_MAX)
      this.#ordered = [...this.#byText.values()].sort((left, right) => (left.text < right.text ? -1 : 1));
    else
      for (const written of this.#unordered) {
        const at = this.#keysBelow(written.text);
        this.#ordered.splice(at, this.#ordered[at]?.text === written.text ? 1 : 0, written);
      }
    this.#unordered = [];
  }

  #keysBelow(bound: string): number {
    return countWhile(this.#ordered, ({ text }) => text < bound);
  }
}

function isCovered(bounds: readonly string[], text: string): boolean {
  return countWhile(bounds, (bound) => bound <= text) % 2 === 1;
}

/** Returns for how many of the first items something holds that holds for no later one. */
function countWhile<T>(items: readonly T[], holds: (item: T) => boolean): number {
  let [low, high] = [0, items.length];
  while (low < high) {
    const middle = (low + high) >>> 1;
    if (holds(items[middle] as T)) low = middle + 1;
    else high = middle;
  }
  return low;
}

function textOf(key: Uint8Array): string {
  return Buffer.from(key.buffer, key.byteOffset, key.length).toString('latin1');
}
