/** Reads as of now close their times, hundreds a second: writers go on beside them. On a virtual clock, 8 ms to the registers and back. */
import { seededRandom } from '@clortho/base';
import { virtualClock } from '@clortho/testkit';
import { expect, it } from 'vitest';
import { open, type Store } from '../src/index.ts';
import { hookedRegisters, newBackends } from './support/backends.ts';
import { withTime } from './support/with-time.ts';

const KEYS = 'abcdefgh'.split('');

/** Returns how long each of some writes takes beside a read of some shard every millisecond, by the writer or by another handle. */
async function timesBeside(
  reads: 'own' | 'foreign',
  shards: number,
  write: (store: Store, count: number) => Promise<unknown>,
  seed = 1,
): Promise<number[]> {
  const clock = virtualClock();
  const backends = newBackends();
  const random = seededRandom(seed);
  const registers = hookedRegisters(backends.registers, () => clock.sleep(3 + (random.uint32() % 3)));
  const splits = KEYS.slice(1, shards);
  const options = { ...backends, registers, clock, random, shards: splits, compaction: 'manual' } as const;
  const measure = async (): Promise<number[]> => {
    await using writer = await open('memory:', options);
    await using other = await open('memory:', options);
    const reader = reads === 'own' ? writer : other;
    const gets: Promise<unknown>[] = [];
    const tookMs: number[] = [];
    let isOver = false;
    const writeAll = async (): Promise<void> => {
      for (let count = 0; count < 8; count += 1) {
        await clock.sleep(100);
        const beganMs = clock.monotonic();
        await write(writer, count);
        tookMs.push(clock.monotonic() - beganMs);
      }
    };
    const writing = writeAll().finally(() => (isOver = true));
    for (let ms = 0; !isOver && ms < 5000; ms += 1) {
      gets.push(reader.get(KEYS[random.uint32() % shards] as string, { asOf: clock.now() }));
      await clock.sleep(1);
    }
    await Promise.all([writing, ...gets]);
    return tookMs;
  };
  return withTime(clock, measure());
}

it('a write with a condition is not overtaken for ever by reads of its own handle', async () => {
  const write = (store: Store, count: number) => store.put(`a${count}`, 'v', { ifAbsent: true });
  expect(Math.max(...(await timesBeside('own', 1, write)))).toBeLessThan(100);
});

it('a batch over all shards finds a gap between the reads of another handle, or asks for one', async () => {
  const write = (store: Store) => store.write(KEYS.map((key) => ({ type: 'put', key, value: 'v' })));
  const tookMs: number[] = [];
  for (const seed of [1, 2, 3, 4]) tookMs.push(...(await timesBeside('foreign', KEYS.length, write, seed)));
  // Only until the reader has lost a race are its gaps far apart.
  expect(tookMs.filter((ms) => ms > 200).length).toBeLessThanOrEqual(4);
  expect(Math.max(...tookMs)).toBeLessThan(1200);
});

/** Returns how many reads each of two callers makes in a second, one after the other, of a shard of its own. */
async function readsOfTwo(hasRival: boolean): Promise<number[]> {
  const clock = virtualClock();
  const backends = newBackends();
  const registers = hookedRegisters(backends.registers, (_, __, when) => when === 'before' && clock.sleep(4));
  const options = {
    ...backends,
    registers,
    clock,
    shards: ['b'],
    compaction: 'manual',
    refreshMs: 1e9,
  } as const;
  const measure = async (): Promise<number[]> => {
    await using store = await open('memory:', options);
    await using rival = await open('memory:', options);
    if (hasRival) await rival.put('a', 'v');
    const endMs = clock.monotonic() + 1000;
    const read = async (key: string): Promise<number> => {
      let reads = 0;
      for (; clock.monotonic() < endMs; reads += 1)
        await clock.sleep(1).then(() => store.get(key, { asOf: clock.now() }));
      return reads;
    };
    return await Promise.all([read('a'), read('b')]);
  };
  return withTime(clock, measure());
}

it('gaps cost little where no other process writes, and leave no reader out where one does', async () => {
  expect(Math.min(...(await readsOfTwo(false)))).toBeGreaterThan(150);
  const withRival = await readsOfTwo(true);
  expect(Math.min(...withRival)).toBeGreaterThan(40);
  expect(Math.max(...withRival)).toBeLessThan(100);
});
