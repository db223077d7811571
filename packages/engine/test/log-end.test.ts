/** Which files of a log make room. */
import type { FileEntry } from '@clortho/manifest';
import { expect, it } from 'vitest';
import { LogEnd } from '../src/cache/log-end.ts';
import type { Part } from '../src/cache/warm-destinations.ts';

/** Files of these times and with so many bytes in the cache, newest first. */
const FILES = [
  [50, 10],
  [40, 10],
  [30, 10],
  [20, 10],
  [20, 10],
  [10, 0],
].map(([maxTimestamp, bytes]) => ({ maxTimestamp, bytes }) as FileEntry);

it.each([
  ['the oldest that are there, and all of one time', { timestamp: 60, bytes: 1 }, 0, [10, 20, 20]],
  ['as many as are needed', { timestamp: 60, bytes: 21 }, 0, [10, 20, 20, 30]],
  ['a step of a large cache at least', { timestamp: 60, bytes: 1 }, 32 * 31, [10, 20, 20, 30, 40]],
  ['none that is as new as what lacks room', { timestamp: 30, bytes: 100 }, 0, [10, 20, 20]],
  ['in vain, if they hold nothing', { timestamp: 20, bytes: 1 }, 0, [10]],
])('%s', async (_, lack, room, expected) => {
  const forgotten: FileEntry[] = [];
  const end = new LogEnd({ forget: (files) => void forgotten.push(...files) });
  const parts = FILES.map((file) => ({ file }) as Part);
  const destination = { room: () => room, held: async ({ bytes }: FileEntry) => bytes };
  expect(await end.makeRoom(lack, parts, destination)).toBe(expected.length > 1);
  expect(forgotten.map(({ maxTimestamp }) => maxTimestamp)).toEqual(expected);
  expect(FILES.filter((file) => !end.keeps(file))).toHaveLength(expected.length);
});
