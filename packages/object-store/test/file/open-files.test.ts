/** Files that stay open between reads: never in place of what has become of their blobs, and never for long. */
import {
  existsSync,
  linkSync,
  readdirSync,
  readlinkSync,
  realpathSync,
  truncateSync,
  unlinkSync,
} from 'node:fs';
import { join } from 'node:path';
import { virtualClock } from '@clortho/testkit';
import { describe, expect, onTestFinished, test, vi } from 'vitest';
import { KEPT_FILES_MAX, KEPT_MS } from '../../src/file/open-files.ts';
import { fileObjectStore } from '../../src/index.ts';
import { bytesOf, failure, temporaryDirectory } from '../fixture.ts';

const DESCRIPTORS = '/proc/self/fd';
const PART = { offset: 2, length: 3 };

/** A store with one blob, of which a part was read. */
async function newScene() {
  const directory = realpathSync(await temporaryDirectory());
  const clock = virtualClock();
  const store = fileObjectStore(directory, { clock });
  onTestFinished(() => store.close());
  await store.put('k', bytesOf('0123456789'));
  expect(await store.get('k', PART)).toEqual(bytesOf('234'));
  const targetOf = (name: string): string => {
    try {
      return readlinkSync(join(DESCRIPTORS, name));
    } catch {
      return ''; // Closed meanwhile.
    }
  };
  const open = (): number =>
    readdirSync(DESCRIPTORS)
      .map(targetOf)
      .filter((path) => path.startsWith(directory) && path.includes('.blob')).length;
  const comesTo = (count: number): Promise<void> => vi.waitFor(() => expect(open()).toBe(count));
  return { store, clock, directory, path: join(directory, 'k.blob'), open, comesTo };
}

describe('what others do to a blob shows at once', () => {
  test.each([false, true])('it is deleted; a backup has another name for it: %s', async (isLinked) => {
    const { store, path } = await newScene();
    if (isLinked) {
      linkSync(path, `${path}.backup`);
      await store.get('k', PART);
    }
    unlinkSync(path);
    await failure(store.get('k', PART), 'CLORTHO_NOT_FOUND');
  });

  test('it is replaced', async () => {
    const { store, directory } = await newScene();
    const other = fileObjectStore(directory);
    onTestFinished(() => other.close());
    await other.put('k', bytesOf('abcdefghij'));
    expect(await store.get('k', PART)).toEqual(bytesOf('cde'));
  });

  test('it is cut short', async () => {
    const { store, path } = await newScene();
    truncateSync(path, 4);
    expect(await store.get('k', PART)).toEqual(bytesOf('23'));
  });
});

describe.runIf(existsSync(DESCRIPTORS))('files are open', () => {
  test('for a second after a part was read, each time, and leave no timer', async () => {
    const { store, clock, open, comesTo } = await newScene();
    for (let round = 0; round < 2; round += 1) {
      await Promise.all([store.get('k', PART), store.get('k', PART)]);
      await comesTo(1);
      await clock.advance(KEPT_MS - 1);
      expect(open()).toBe(1);
      await clock.advance(1);
      await comesTo(0);
      expect(clock.pending).toBe(0);
    }
    await store.get('k');
    await comesTo(0);
  });

  test('so many at most, and none once the store is closed', async () => {
    const { store, clock, open, comesTo } = await newScene();
    const keys = Array.from({ length: KEPT_FILES_MAX + 20 }, (_, key) => `many/${key}`);
    await Promise.all(keys.map((key) => store.put(key, bytesOf(key))));
    const parts = await Promise.all(keys.map((key) => store.get(key, { offset: 5, length: 9 })));
    expect(parts).toEqual(keys.map((key) => bytesOf(key.slice(5))));
    await comesTo(KEPT_FILES_MAX);
    await store.close();
    expect([open(), clock.pending]).toEqual([0, 0]);
  });

  test('until reads end that were begun before the store was closed', async () => {
    const { store, clock, comesTo } = await newScene();
    const reads = Array.from({ length: 200 }, () => store.get('k', PART));
    await new Promise(process.nextTick);
    await store.close();
    expect(await Promise.all(reads)).toEqual(reads.map(() => bytesOf('234')));
    await comesTo(0);
    expect(clock.pending).toBe(0);
  });
});
