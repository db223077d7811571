/**
 * Batches: what users write, checked and copied. Which shards it goes to is decided when it commits (see `reduce.ts`).
 *
 * Invariants:
 * - A parsed batch shares no bytes with its input. Operations on one family keep their order; those on different ones have
 *   nothing to do with each other.
 * - What a small batch is made of until it is committed comes from constructors, not from literals. V8 begins to make the arrays and
 *   objects of a literal in old space once most of them outlive a collection; what they refer to stays with them until the next full
 *   one, and every small collection copies it: with 30,000 puts a second 25 MB/s, and pauses of 7 ms in place of 2.
 */
import {
  type Blank,
  blankOf,
  ClorthoError,
  compareBytes,
  copyBytes,
  EMPTY_BYTES,
  encodeUtf8,
} from '@clortho/base';
import type { MergeOperator } from '@clortho/compaction';
import { DELETE, MERGE, PUT, type RowKind } from '@clortho/sst';
import type { Bytes, Operation, PutCondition } from '../api.ts';
import type { Family } from '../catalog/family.ts';
import type { BatchMemory } from './batch-memory.ts';
import { keyBytes, valueBytes } from './bytes.ts';
import { type FamilyOperations, OperationsBuilder } from './family-operations.ts';
import { checkNames } from './known-options.ts';
import { timestampOf } from './time.ts';

/** The version that a key must have before the batch: its timestamp, `undefined` for none. */
export interface Expectation {
  readonly family: Family;
  readonly key: Uint8Array;
  readonly version: number | undefined;
}

/** A parsed batch. */
export interface ParsedBatch {
  /** One element per family. */
  readonly families: readonly FamilyOperations[];
  /** For how many calls it stands, which callers count as batches: one, unless it is shared. */
  readonly calls: number;
  /** How many operations it has. */
  readonly operations: number;
  /** What must hold on top of the view that the batch commits to. */
  readonly expectations: readonly Expectation[];
  /** Bytes of keys and values. */
  readonly bytes: number;
  /** Tells that nobody will look at its keys and values again: other batches may take their place. Need not be called. */
  done(): void;
}

/**
 * Returns the batch, its bytes copied to `memory`.
 *
 * @throws {ClorthoError} `CLORTHO_INVALID` if it is empty or an operation is malformed, too large, names an
 *   unknown family, or merges in a family whose operator is absent; what the operator throws of a value. Nothing of it was taken then.
 */
export function parseBatch(
  operations: readonly Operation[],
  familyOf: (name: string | undefined) => Family,
  memory: BatchMemory,
): ParsedBatch {
  if (!Array.isArray(operations))
    throw new ClorthoError('CLORTHO_INVALID', 'a batch is an array of operations');
  if (operations.length === 0)
    throw new ClorthoError('CLORTHO_INVALID', 'a batch has at least one operation');
  const parser = new BatchParser(operations.length, familyOf, memory);
  try {
    for (let at = 0; at < operations.length; at += 1) {
      parser.add(operations[at] as Operation);
      if (parser.expectsPlainPuts && at + 1 < operations.length)
        at += parser.addPlainPuts(operations, at + 1);
    }
  } finally {
    parser.families.at(-1)?.trim(memory);
  }
  return parser;
}

/** Places in a batch are 32-bit numbers, and so are those in the file that it becomes. */
const BATCH_BYTES_MAX = 2 ** 31;

const NONE: readonly never[] = [];

class BatchParser implements ParsedBatch {
  static #blank: Blank;
  families: readonly OperationsBuilder[] = NONE;
  readonly operations: number;
  bytes = 0;
  /** Whether the last operation was a put of bytes, to a family that does not check its values. */
  expectsPlainPuts = false;
  readonly #familyOf: (name: string | undefined) => Family;
  readonly #memory: BatchMemory;
  /** The operations on the family of the last one, and its name as it was given. */
  #last: OperationsBuilder | undefined;
  #lastName: string | undefined;
  #expectations: Expectation[] | undefined;
  /** The names that its operations had, beside the usual ones. */
  #names: Set<string> | undefined;

  constructor(operations: number, familyOf: (name: string | undefined) => Family, memory: BatchMemory) {
    if (!BatchParser.#blank) BatchParser.#blank = blankOf(BatchParser, this);
    this.operations = operations;
    this.#familyOf = familyOf;
    this.#memory = memory;
  }

  get calls(): number {
    return 1;
  }

  get expectations(): readonly Expectation[] {
    return this.#expectations ?? NONE;
  }

  done(): void {
    for (const operations of this.families) operations.done(this.#memory);
  }

  /** What is seldom, errors too, is left to other functions: V8 makes one piece of code of this and what it calls only while they are short. */
  add(operation: Operation): void {
    if (typeof operation !== 'object' || operation === null) refuse('an object', operation);
    if (this.#last === undefined || this.#hasNewName(operation)) checkNames(operation, 'operation');
    // Before the value: a getter may write, too, and the bytes of a text last only until then.
    const { type, family: name } = operation;
    if (type === 'deleteRange') {
      this.expectsPlainPuts = false;
      this.#addRange(operation, name);
      return;
    }
    const kind = kindOf(type);
    const givenKey = operation.key;
    const key = keyBytes(givenKey);
    const given = type === 'del' ? undefined : operation.value;
    const value = kind === DELETE ? EMPTY_BYTES : valueBytes(given as Bytes);
    const target = this.#target(name, key.length + value.length);
    target.push(kind, key, value);
    const { family } = target;
    const operator = kind === MERGE ? requireOperator(family) : family.operator;
    if (operator !== undefined && given !== undefined) checkValue(operator, given);
    this.expectsPlainPuts = key === givenKey && value === given && value.length > 0 && operator === undefined;
    if (!hasCondition(operation)) return;
    if (type !== 'put') refuseCondition();
    this.#expect(family, key, operation);
  }

  /** Adds the plain puts from a place on that go where the last operation did. Returns how many there were. */
  addPlainPuts(operations: readonly Operation[], from: number): number {
    const target = this.#last as OperationsBuilder;
    const { end, count } = target;
    target.pushPlainPuts(operations, from, this.#lastName, BATCH_BYTES_MAX - this.bytes);
    this.bytes += target.end - end;
    return target.count - count;
  }

  #addRange(operation: Extract<Operation, { type: 'deleteRange' }>, name: string | undefined): void {
    const start = keyBytes(operation.start, 'start');
    const end = keyBytes(operation.end, 'end');
    const order = compareBytes(start, end);
    if (order > 0) throw new ClorthoError('CLORTHO_INVALID', 'the range is inverted: start > end');
    const target = this.#target(name, start.length + end.length);
    if (order < 0) target.pushRange(start, end);
    if (hasCondition(operation)) refuseCondition();
  }

  /** Returns where an operation of so many bytes goes. */
  #target(name: string | undefined, bytes: number): OperationsBuilder {
    this.bytes += bytes;
    const last = this.#last;
    const goesOn = last !== undefined && this.#lastName === name && this.bytes <= BATCH_BYTES_MAX;
    return goesOn ? last : this.#nextTarget(name, bytes);
  }

  #nextTarget(name: string | undefined, bytes: number): OperationsBuilder {
    if (this.bytes > BATCH_BYTES_MAX)
      throw new ClorthoError(
        'CLORTHO_INVALID',
        `a batch has up to ${BATCH_BYTES_MAX} bytes of keys and values`,
      );
    const family = this.#familyOf(name);
    let target = this.families.find((one) => one.family === family);
    if (target === undefined) {
      // Most batches are of one family, and of rows of about one size.
      this.families.at(-1)?.trim(this.#memory);
      const count = this.families.length === 0 ? this.operations : 1;
      target = new OperationsBuilder(family, count, count * bytes, this.#memory);
      this.families = listOf(...this.families, target);
    }
    this.#last = target;
    this.#lastName = name;
    return target;
  }

  /** Tells whether an operation has a name that may be misspelt, and that none before it had. To look all up would take longer than the rest. */
  #hasNewName(operation: Operation): boolean {
    for (const name in operation) {
      if (name === 'type' || name === 'key' || name === 'value' || name === 'family') continue;
      this.#names ??= new Set();
      if (this.#names.has(name)) continue;
      this.#names.add(name);
      return true;
    }
    return false;
  }

  #expect(family: Family, key: Uint8Array, { ifAbsent, ifVersion }: PutCondition): void {
    if (ifAbsent !== undefined && typeof ifAbsent !== 'boolean')
      throw new ClorthoError('CLORTHO_INVALID', `ifAbsent is true or false: ifAbsent=${String(ifAbsent)}`);
    if (ifVersion === undefined && ifAbsent !== true) return;
    if (ifVersion !== undefined && ifAbsent === true)
      throw new ClorthoError('CLORTHO_INVALID', 'ifAbsent and ifVersion exclude each other');
    const version = ifVersion === undefined ? undefined : timestampOf(ifVersion, 'ifVersion');
    this.#expectations ??= [];
    this.#expectations.push({ family, key: copyBytes(key), version });
  }
}

/** Returns an array that no literal has made, for less than `concat` takes. */
function listOf<T>(...items: T[]): T[] {
  return items;
}

function kindOf(type: string): RowKind {
  if (type === 'put') return PUT;
  if (type === 'del') return DELETE;
  return type === 'merge' ? MERGE : refuse('put, del, merge or deleteRange', type);
}

function refuse(wanted: string, found: unknown): never {
  throw new ClorthoError('CLORTHO_INVALID', `an operation is ${wanted}: found=${String(found)}`);
}

function hasCondition(operation: Operation): boolean {
  const { ifAbsent, ifVersion } = operation as PutCondition;
  return ifAbsent !== undefined || ifVersion !== undefined;
}

/** The operation would happen in any case. */
function refuseCondition(): never {
  throw new ClorthoError('CLORTHO_INVALID', 'only a put has a condition: write a transaction instead');
}

/** Throws what the operator does of a value; a promise would tell that when the value is written. A check may write, too: it comes after the copy, and has text in bytes of its own. */
function checkValue(operator: MergeOperator, value: Bytes): void {
  if ((operator.check?.(typeof value === 'string' ? encodeUtf8(value) : value) as unknown) instanceof Promise)
    throw new ClorthoError(
      'CLORTHO_INVALID',
      `a check throws at once, not by a promise: operator=${operator.name}`,
    );
}

function requireOperator(family: Family): MergeOperator {
  if (family.operator !== undefined) return family.operator;
  const { name, merge } = family.record;
  const reason =
    merge === undefined
      ? 'has no merge operator'
      : `needs its merge operator ${merge.name} v${merge.version}`;
  throw new ClorthoError('CLORTHO_INVALID', `the family ${reason}: family=${name}`);
}
