/** What back-pressure looks at while writes wait: what is new in the queue and in the view, and nothing twice. */
import { encodeUtf8, systemClock } from '@clortho/base';
import { type FamilyFiles, type FileEntry, newShardMap, type ShardState } from '@clortho/manifest';
import { virtualClock } from '@clortho/testkit';
import { expect, it } from 'vitest';
import type { Family } from '../../src/catalog/family.ts';
import type { FamilyRecord } from '../../src/catalog/record.ts';
import { BackPressure } from '../../src/commit/back-pressure.ts';
import type { ParsedBatch } from '../../src/input/batch.ts';
import type { FamilyOperations } from '../../src/input/family-operations.ts';
import type { StoreView } from '../../src/view/store-view.ts';

const FAMILIES = 100;
const ROWS = 1000;

function recordOf(number: number): FamilyRecord {
  return { number, name: `f${number}`, kind: 'kv', windowMs: 0 } as FamilyRecord;
}

function filesOf(runs: number): FamilyFiles {
  const delta = Array.from({ length: runs }, (_, run) => ({ run, level: 0, bytes: 1 }) as FileEntry);
  return { delta, current: [], history: [] };
}

function stateOf(shard: number, runs: number): ShardState {
  const files = new Map(
    Array.from({ length: FAMILIES }, (_, number) => [number, filesOf(number === 0 ? runs : 1)]),
  );
  return { head: { shard }, files } as unknown as ShardState;
}

it('looks at a row once while writes wait, and at the families of a shard once it has changed', async () => {
  const clock = virtualClock();
  const [map, tuning] = [newShardMap([encodeUtf8('m')]), { deltaRuns: 1, runsSoft: 2, runsHard: 4 }];
  let view: StoreView = { map, shards: [stateOf(0, 1), stateOf(1, 9)] };
  let [rows, families] = [0, 0];
  const pressure = new BackPressure({
    clock,
    tuning,
    view: () => view,
    family: (number) => {
      families += 1;
      return recordOf(number);
    },
    isFailing: () => false,
    lastError: () => undefined,
  });
  const writeTo = (key: string, number = 0): { readonly batch: ParsedBatch } => {
    const bytes = encodeUtf8(key);
    const operations = {
      family: { record: recordOf(number) } as Family,
      bytes: {
        subarray: () => {
          rows += 1;
          return bytes;
        },
      },
      offsets: [],
      count: ROWS,
      ranges: [],
    };
    return { batch: { families: [operations as unknown as FamilyOperations] } as unknown as ParsedBatch };
  };
  const queue = [writeTo('a'), writeTo('z', 1)];
  expect(pressure.loadOf(queue)).toBe(0);
  expect([rows, families]).toEqual([2 * ROWS, 2 * FAMILIES]);

  queue.push(writeTo('z'));
  let isDone = false;
  const waiting = pressure.wait(() => queue).then(() => (isDone = true));
  await clock.advance(100);
  queue.push(writeTo('z'));
  await clock.advance(100);
  expect([rows, families, isDone]).toEqual([4 * ROWS, 2 * FAMILIES, false]);
  view = { map, shards: [view.shards[0] as ShardState, stateOf(1, 1)] };
  await clock.advance(10);
  await systemClock.sleep(0);
  expect([rows, families, isDone]).toEqual([4 * ROWS, 3 * FAMILIES, true]);
  await waiting;

  // Where compaction is behind nowhere, no row is looked at.
  expect(pressure.loadOf([writeTo('z')])).toBe(0);
  expect(rows).toBe(4 * ROWS);
});
