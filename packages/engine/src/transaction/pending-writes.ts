/**
 * What a transaction has written and not committed: its operations in order, and what they make of each key.
 *
 *     untouched ── put v ──► value v          absent  ── merge m ──► value m
 *         │  ─── del, range ─► absent         value v ── merge m ──► value v·m
 *         └───── merge m ────► operand m      operand o ─ merge m ─► operand o·m
 *
 * Invariants:
 * - Operations are kept as they were given, copied: the commit parses them again, against the shards of that moment.
 */
import { type Blank, blankOf, ClorthoError, compareBytes } from '@clortho/base';
import { mergeValues } from '@clortho/compaction';
import type { Operation, OwnBytes } from '../api.ts';
import type { Family } from '../catalog/family.ts';
import { ownedKeyBytes, valueBytes } from '../input/bytes.ts';
import { ABSENT, type Effect, FamilyWrites, UNTOUCHED, type Written } from './family-writes.ts';

/** Operands are merged into a longer value only once they are half as long: else one that grows would be copied with each of them. */
const SHORT_BYTES = 1024;

/** The write set of one attempt. */
export class PendingWrites {
  static #blank: Blank;
  readonly #families = new Map<number, FamilyWrites>();
  readonly #operations: Operation[] = [];
  readonly #familyOf: (name: string | undefined) => Family;

  /** Creates an empty set; `familyOf` looks families up. */
  constructor(familyOf: (name: string | undefined) => Family) {
    if (!PendingWrites.#blank) PendingWrites.#blank = blankOf(PendingWrites, this);
    this.#familyOf = familyOf;
  }

  /** All operations in order. */
  get operations(): readonly Operation[] {
    return this.#operations;
  }

  /**
   * Adds an operation, copying its bytes.
   *
   * @throws {ClorthoError} `CLORTHO_INVALID` if it is malformed, or merges in a family without its operator.
   */
  add(operation: Operation): void {
    const family = this.#familyOf(operation.family);
    const writes = this.of(family);
    switch (operation.type) {
      case 'put':
        return this.#set(writes, operation, {
          kind: 'value',
          value: new Uint8Array(valueBytes(operation.value)),
        });
      case 'del':
        return this.#set(writes, operation, ABSENT);
      case 'merge': {
        const key = ownedKeyBytes(operation.key);
        const value = new Uint8Array(valueBytes(operation.value));
        const effect = mergeInto(family, this.effectOn(family, key), value);
        writes.set(key, effect);
        this.#operations.push({ ...operation, key, value });
        return;
      }
      case 'deleteRange': {
        const start = ownedKeyBytes(operation.start, 'start');
        const end = ownedKeyBytes(operation.end, 'end');
        if (compareBytes(start, end) > 0)
          throw new ClorthoError('CLORTHO_INVALID', 'a range ends before it begins');
        writes.deleteRange({ start, end });
        this.#operations.push({ ...operation, start, end });
        return;
      }
    }
  }

  /** Returns what the writes make of a key. */
  effectOn(family: Family, key: Uint8Array): Effect {
    return this.#families.get(family.record.number)?.effectOn(key) ?? UNTOUCHED;
  }

  #set(writes: FamilyWrites, operation: Operation & { readonly type: 'put' | 'del' }, effect: Effect): void {
    const key = ownedKeyBytes(operation.key);
    writes.set(key, effect);
    if (effect.kind === 'value')
      this.#operations.push({ ...operation, type: 'put', key, value: effect.value });
    else this.#operations.push({ type: 'del', key, family: operation.family });
  }

  /** Returns what was written to a family. */
  of(family: Family): FamilyWrites {
    const { number } = family.record;
    let writes = this.#families.get(number);
    if (writes === undefined) {
      writes = new FamilyWrites();
      this.#families.set(number, writes);
    }
    return writes;
  }
}

/** Returns the value of a key whose store has `base`; `undefined` if it has none. */
export function valueAfter(family: Family, effect: Effect, base: OwnBytes | undefined): OwnBytes | undefined {
  switch (effect.kind) {
    case 'untouched':
      return base;
    case 'absent':
      return undefined;
    case 'value':
    case 'operand': {
      let { value } = effect;
      for (let { onto } = effect; onto !== undefined; onto = onto.onto)
        value = merged(family, onto.value, value);
      if (effect.kind === 'operand' && base !== undefined) value = merged(family, base, value);
      return value === effect.value ? new Uint8Array(value) : (value as OwnBytes);
    }
  }
}

function mergeInto(family: Family, effect: Effect, operand: Uint8Array): Effect {
  switch (effect.kind) {
    case 'untouched':
      return { kind: 'operand', value: operand };
    case 'absent':
      return { kind: 'value', value: operand };
    case 'value':
    case 'operand': {
      let value = operand;
      let onto: Written | undefined = effect;
      for (
        ;
        onto !== undefined && onto.value.length <= Math.max(SHORT_BYTES, 2 * value.length);
        onto = onto.onto
      )
        value = merged(family, onto.value, value);
      return { kind: effect.kind, value, onto };
    }
  }
}

function merged({ operator, record }: Family, older: Uint8Array, newer: Uint8Array): Uint8Array {
  if (operator !== undefined) return mergeValues(operator, older, newer);
  throw new ClorthoError('CLORTHO_INVALID', `the family has no merge operator here: family=${record.name}`);
}
