/** Ranges that are there at once: checked and counted like any other, and never from a disk that is in trouble. */
import { mkdtemp, rm } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect, it, onTestFinished, vi } from 'vitest';
import { openDiskCache } from '../../src/index.ts';
import { budgetOf, bytesOf, expectBytes, objectOf, opened, PAGE } from './fixture.ts';

const OBJECT = objectOf('sst/1', 3 * PAGE);
/** Across two pages. */
const RANGE = [PAGE - 5000, 9000] as const;

async function filled() {
  const scene = await opened(8);
  await scene.cache.put(OBJECT, 0, bytesOf(OBJECT, 0, 2 * PAGE));
  return scene;
}

it('returns a range, and counts its pages as hits; what it lacks is no miss', async () => {
  const { cache } = await filled();
  expectBytes(cache.peek(OBJECT, ...RANGE), bytesOf(OBJECT, ...RANGE));
  expect(cache.peek(OBJECT, 2 * PAGE - 1, 2)).toBeUndefined();
  expect(cache.stats()).toMatchObject({ hits: 2, misses: 0 });
});

it('leaves damage to a read that can remove it', async () => {
  const { cache, files } = await filled();
  const { content } = files;
  for (let at = 8192 + 100; at < content.length; at += 4096) content[at] = (content[at] as number) ^ 1;
  expect(cache.peek(OBJECT, ...RANGE)).toBeUndefined();
  expect(await cache.get(OBJECT, ...RANGE)).toBeUndefined();
  expect(cache.stats().damaged).toBe(2);
});

it('returns nothing of an object that was deleted', async () => {
  const { cache } = await filled();
  await cache.delete(OBJECT);
  expect(cache.peek(OBJECT, ...RANGE)).toBeUndefined();
});

it('does not touch a disk that has not answered', async () => {
  const { cache, files, clock } = await filled();
  files.gate = () => new Promise(() => undefined);
  const hanging = cache.get(OBJECT, 0, 10);
  await clock.pass(3000);
  expect(await hanging).toBeUndefined();
  expect(cache.peek(OBJECT, PAGE, 10)).toBeUndefined();
});

it('refuses what every call does', async () => {
  const { cache } = await filled();
  expect(() => cache.peek(OBJECT, 3 * PAGE, 1)).toThrow('a range lies within its object');
  await cache.close();
  expect(() => cache.peek(OBJECT, ...RANGE)).toThrow('the disk cache is closed');
});

it('has of a real file what was read of it, and nothing else', async () => {
  const directory = await mkdtemp(join(tmpdir(), 'clortho-disk-cache-'));
  const cache = await openDiskCache({ directory, bytesMax: budgetOf(8), pageBytes: PAGE });
  onTestFinished(() => cache.close().then(() => rm(directory, { recursive: true })));
  await cache.put(OBJECT, 0, bytesOf(OBJECT, 0, OBJECT.bytes));
  expect(cache.peek(OBJECT, ...RANGE)).toBeUndefined();
  await cache.get(OBJECT, ...RANGE);
  // A machine that has held up two reads makes the next ones pause.
  await vi.waitFor(() => expectBytes(cache.peek(OBJECT, ...RANGE), bytesOf(OBJECT, ...RANGE)), {
    timeout: 10_000,
  });
  expect(cache.peek(OBJECT, 2 * PAGE, 10)).toBeUndefined();
});
