/** A queue of small rows between large ones, whose deletes free nothing of base. */
import { setImmediate } from 'node:timers/promises';
import { virtualClock } from '@clortho/testkit';
import { expect, it } from 'vitest';
import { type Operation, open } from '../../src/index.ts';
import type { Place } from '../../src/maintenance/place.ts';
import { VainDeletes } from '../../src/maintenance/vain-deletes.ts';
import { noise } from '../support/noise.ts';

const [LARGE_ROWS, LARGE_BYTES] = [100, 20_000];
const BASE_BYTES = LARGE_ROWS * LARGE_BYTES;

const largeKey = (row: number): string => `${row % 2 === 0 ? 'a' : 'z'}${row}`;

it('has them written again once, and deletes that do free space are trusted again after a merge', async () => {
  const clock = virtualClock();
  await using store = await open('memory:', {
    clock,
    time: 'external',
    families: { default: { retention: { keepMs: 1 } } },
    tuning: { threads: 0, deltaRuns: 2, headFileBytes: 0, baseBytes: 100_000 },
  });
  await clock.advance(100);
  let timestamp = 0;
  const commit = async (operations: Operation[]): Promise<void> => {
    timestamp += 10_000;
    await store.write(operations, { timestamp });
    do await setImmediate();
    while ((await store.stats()).compaction.running.length > 0);
  };
  const currentBytes = async () => (await store.stats()).shards[0]?.families[0]?.current.bytes;
  const rows = Array.from({ length: LARGE_ROWS }, (_, row) => row);
  await commit(rows.map((row) => ({ type: 'put', key: largeKey(row), value: noise(row, LARGE_BYTES) })));
  await store.compact();
  const before = (await store.stats()).compaction.bytesWritten;

  for (let job = 0; job < 400; job += 1)
    await commit([
      { type: 'put', key: `m${job + 1}`, value: 'v' },
      { type: 'del', key: `m${job}` },
    ]);
  const written = (await store.stats()).compaction.bytesWritten - before;
  expect(Math.floor(written / BASE_BYTES)).toBe(1);

  for (const row of rows.slice(0, 40)) await commit([{ type: 'del', key: largeKey(row) }]);
  await store.compact();
  for (const row of rows.slice(40)) await commit([{ type: 'del', key: largeKey(row) }]);
  expect(await currentBytes()).toBeLessThan(0.4 * BASE_BYTES);
});

it('is trusted again after a while, which doubles with every merge in vain, up to 32 times', async () => {
  const clock = virtualClock();
  const vain = new VainDeletes(clock);
  const place = { shard: 0, family: { record: { number: 0 } } } as Place;
  const secondsAfter = async (wereDeletesInVain: boolean | undefined): Promise<number> => {
    vain.note(place, { wereDeletesInVain, bytesRead: 0.999 * 2 ** 20 });
    let seconds = 0;
    for (; vain.has(place); seconds += 1) await clock.advance(1000);
    return seconds;
  };
  const seconds: number[] = [];
  for (const said of [true, true, undefined, true, true, true, true, true, false, true])
    seconds.push(await secondsAfter(said));
  expect(seconds).toEqual([1, 2, 0, 4, 8, 16, 32, 32, 0, 1]);
});
