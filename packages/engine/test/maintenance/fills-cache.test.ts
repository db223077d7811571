/** Delta goes into base sooner where both are in a cache that has no room for more, and only there. */
import { setImmediate } from 'node:timers/promises';
import { virtualClock } from '@clortho/testkit';
import { expect, it } from 'vitest';
import { type OpenOptions, type Operation, open, type Store } from '../../src/index.ts';
import { newBackends } from '../support/backends.ts';
import { noise } from '../support/noise.ts';
import { keyOf } from '../support/numbered-rows.ts';

const [ROWS, VALUE_BYTES] = [3000, 500];
/** The `cacheBytes` whose share for blocks has all of base and delta. */
const ALL_BYTES = 3_260_000;

function rows(step: number): Operation[] {
  return Array.from({ length: ROWS / step }, (_, index) => ({
    type: 'put',
    key: keyOf(index * step),
    value: noise(step * ROWS + index, VALUE_BYTES),
  }));
}

/** Reads those of the rows that it `wants`, each block several times. */
function reading(wants: (row: number) => boolean): (store: Store) => Promise<void> {
  return async (store) => {
    for (let row = 0; row < ROWS; row += 1) if (wants(row)) await store.get(keyOf(row));
  };
}

function newOptions(): OpenOptions {
  const tuning = { threads: 0, blockBytes: 4096, fileBytes: 256 * 1024, baseBytes: 1, headFileBytes: 0 };
  return { ...newBackends(), clock: virtualClock(), time: 'external', tuning };
}

async function goesIntoBase(store: Store): Promise<boolean> {
  await store.put(keyOf(0), 'has compaction look', { timestamp: 3 });
  do await setImmediate();
  while ((await store.stats()).compaction.running.length > 0);
  return (await store.stats()).totals.delta.rows < ROWS / 3;
}

const isOfDelta = (row: number): boolean => row % 3 === 0;

it.each([
  ['goes into base where readers have nearly filled the cache with both', 1.06, reading(() => true), true],
  ['stays where the cache has room', 1.2, reading(() => true), false],
  ['stays where the cache holds a part of each', 0.5, reading(() => true), false],
  ['stays where nobody reads it', 0.7, reading((row) => !isOfDelta(row)), false],
  ['stays where nobody reads base', 0.22, reading(isOfDelta), false],
])('delta of a third of base %s', async (_, cacheShare, read, isMerged) => {
  const options = newOptions();
  await using writer = await open('memory:', { ...options, compaction: 'manual' });
  await writer.write(rows(1), { timestamp: 1 });
  await writer.compact();
  await writer.write(rows(3), { timestamp: 2 });
  await using store = await open('memory:', { ...options, cacheBytes: Math.round(cacheShare * ALL_BYTES) });
  await read(store);

  expect(await goesIntoBase(store)).toBe(isMerged);
});

it('delta of a third of base stays where commits have filled the cache, and nobody reads', async () => {
  // No file is small enough to be kept whole, so each is decoded.
  const budgets = { cacheBytes: Math.round(1.06 * ALL_BYTES), tableBytes: 512 * 1024 };
  await using store = await open('memory:', { ...newOptions(), ...budgets });
  await store.write(rows(1), { timestamp: 1 });
  await store.compact();
  await store.write(rows(3), { timestamp: 2 });
  expect(await goesIntoBase(store)).toBe(false);
  const { bytes, bytesMax } = (await store.stats()).blockCache;
  expect(bytesMax - bytes).toBeLessThan(budgets.cacheBytes / 16);
});
