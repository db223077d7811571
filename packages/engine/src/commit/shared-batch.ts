/**
 * Puts and deletes that come one after the other and ask for nothing else, as one batch: a batch of its own costs each several times as much as its row.
 *
 *     put a   put b   del c   write […]   put d
 *     [ a       b       c ]   [ … ]       [ d ]
 *
 * Invariants:
 * - Each call has a promise of its own, and comes to what it would as a batch of its own: nothing is here that could keep a file from being made, and
 *   where only some shards refuse writes, the batch is taken {@link SharedBatch.apart}.
 * - It has room for {@link GROWTH} times the calls of the one before at most, so that callers who share with nobody leave little unused.
 */
import { type Blank, blankOf } from '@clortho/base';
import type { RowKind } from '@clortho/sst';
import type { WriteResult } from '../api.ts';
import type { Family } from '../catalog/family.ts';
import type { Expectation, ParsedBatch } from '../input/batch.ts';
import type { BatchMemory } from '../input/batch-memory.ts';
import { OperationsBuilder } from '../input/family-operations.ts';
import { Pending } from './pending.ts';

const CALLS_MAX = 64;
const GROWTH = 4;
/** It has no more room than this, unless its first row takes more. */
const BYTES_MAX = 16 * 1024;
const NO_EXPECTATIONS: readonly Expectation[] = [];

/** Tells whether calls on a family may share a batch: an operator or a collector may refuse a row. */
export function maySharePuts({ operator, collectors }: Family): boolean {
  return operator === undefined && collectors.length === 0;
}

/** See the module. */
export class SharedBatch implements ParsedBatch {
  static #blank: Blank;
  readonly families: readonly OperationsBuilder[];
  readonly expectations: readonly Expectation[] = NO_EXPECTATIONS;
  calls = 0;
  bytes = 0;
  readonly #rows: OperationsBuilder;
  readonly #memory: BatchMemory;
  /** By row. No literal: see `batch.ts`. */
  readonly #callers = Array.of<PromiseWithResolvers<WriteResult>>();

  /** Has room for a row of so many `bytes`, and for more like it, by how many calls the batch before had. */
  constructor(family: Family, bytes: number, callsBefore: number, memory: BatchMemory) {
    if (!SharedBatch.#blank) SharedBatch.#blank = blankOf(SharedBatch, this);
    const fitting = Math.floor(BYTES_MAX / Math.max(1, bytes));
    const count = Math.max(1, Math.min(CALLS_MAX, GROWTH * callsBefore, fitting));
    this.#rows = new OperationsBuilder(family, count, count * bytes, memory);
    this.#memory = memory;
    this.families = Array.of(this.#rows);
  }

  get operations(): number {
    return this.calls;
  }

  /** Tells whether a row of a family with so many bytes can be added. */
  takes(family: Family, bytes: number): boolean {
    return family === this.#rows.family && this.#rows.hasRoomFor(bytes);
  }

  /** Adds a copy of a row, and returns its outcome. */
  add(kind: RowKind, key: Uint8Array, value: Uint8Array): Promise<WriteResult> {
    this.#rows.push(kind, key, value);
    this.calls += 1;
    this.bytes += key.length + value.length;
    const caller = Promise.withResolvers<WriteResult>();
    this.#callers.push(caller);
    return caller.promise;
  }

  /** Gives back the room that is left: nothing more is added. */
  close(): void {
    this.#rows.trim(this.#memory);
  }

  done(): void {
    this.#rows.done(this.#memory);
  }

  /** Returns what waits for the commit in place of all callers. */
  together(): Pending {
    return new Pending(
      { batch: this },
      (result) => {
        for (const { resolve } of this.#callers) resolve(result);
      },
      (error) => {
        for (const { reject } of this.#callers) reject(error);
      },
    );
  }

  /** Returns the same for each caller, with a view of its row. */
  apart(): Pending[] {
    const { family, bytes, offsets, kinds, ranges } = this.#rows;
    return this.#callers.map(({ resolve, reject }, row) => {
      const own = { offsets: offsets.slice(2 * row, 2 * row + 3), kinds: kinds.slice(row, row + 1) };
      const batch: ParsedBatch = {
        families: [{ family, bytes, ...own, count: 1, ranges }],
        calls: 1,
        operations: 1,
        expectations: NO_EXPECTATIONS,
        bytes: (offsets[2 * row + 2] as number) - (offsets[2 * row] as number),
        done: () => undefined,
      };
      return new Pending({ batch }, resolve, reject);
    });
  }
}
