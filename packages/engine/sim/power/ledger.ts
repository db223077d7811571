/**
 * What is written: ledgers, each a family with one writer. A batch overwrites some rows and counts itself, so the count says what all rows must be.
 *
 *     "count"    ->  n                  batches so far
 *     row u16    ->  n "/" noise        of the last batch that wrote it; the low byte first, so that batches span shards
 */
import { seededRandom } from '@clortho/base';
import type { Operation, Store } from '@clortho/engine';

/** The families. */
export const LEDGERS: readonly string[] = ['a', 'b', 'c', 'd'];

const COUNT = 'count';
const ROWS = 20_000;
/** A value takes 100 bytes, compressed or not: merges write files of megabytes. */
const NOISE_WORDS = 16;
/** Some travel in the head, some are files, and those are merged on threads. */
const BATCH_ROWS = [1, 3, 4000, 20, 1000, 1, 300];

/** Returns batch number `count`, which is 1 for the first. */
export function batchOf(family: string, count: number): Operation[] {
  const puts = rowsOf(count).map(
    ([row, value]): Operation => ({ type: 'put', family, key: Uint8Array.of(row, row >> 8), value }),
  );
  return [...puts, { type: 'put', family, key: COUNT, value: String(count) }];
}

/** Returns how many batches a ledger has now. */
export async function readCount(store: Store, family: string): Promise<number> {
  return Number(Buffer.from((await store.get(COUNT, { family, atLeast: 'latest' })) ?? []).toString());
}

/** Throws unless a ledger has the rows of its first `count` batches, and no others. */
export async function checkRows(store: Store, family: string, count: number): Promise<void> {
  const expected = new Map(Array.from({ length: count }, (_, before) => rowsOf(before + 1)).flat());
  for await (const { key, value } of store.scan({ family })) {
    if (key.length === COUNT.length) continue;
    const row = Buffer.from(key).readUint16LE();
    if (Buffer.from(value).toString() !== expected.get(row))
      throw new Error(`a row is wrong: ledger=${family} count=${count} row=${row}`);
    expected.delete(row);
  }
  if (expected.size > 0)
    throw new Error(`rows are lost: ledger=${family} count=${count} rows=${expected.size}`);
}

function rowsOf(count: number): [row: number, value: string][] {
  const random = seededRandom(count);
  const first = random.uint32();
  return Array.from({ length: BATCH_ROWS[count % BATCH_ROWS.length] as number }, (_, index) => [
    (first + 7 * index) % ROWS,
    `${count}/${Array.from({ length: NOISE_WORDS }, () => random.uint32().toString(36)).join('')}`,
  ]);
}
