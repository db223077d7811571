/** Files that stay open between reads: never in place of what has become of their blobs, and never for long. */

import { execFileSync } from 'node:child_process';
import {
  existsSync,
  linkSync,
  mkdirSync,
  readdirSync,
  readlinkSync,
  realpathSync,
  renameSync,
  truncateSync,
  unlinkSync,
} from 'node:fs';
import { join } from 'node:path';
import type { ClorthoError } from '@clortho/base';
import { virtualClock } from '@clortho/testkit';
import { describe, expect, onTestFinished, test, vi } from 'vitest';
import { KEPT_FILES_MAX, KEPT_MS } from '../../src/file/open-files.ts';
import { fileObjectStore, type ObjectStore } from '../../src/index.ts';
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

test.each(['put', 'delete'])(
  'its own %s shows at once, also where the directory was moved away',
  async (call) => {
    const { store, directory } = await newScene();
    renameSync(directory, join(await temporaryDirectory(), 'moved'));
    mkdirSync(directory);
    if (call === 'put') await store.put('k', bytesOf('abcdefghij'));
    else await store.delete(['k']);
    const answer = await store.get('k', PART).catch(({ code }: ClorthoError) => code);
    expect(answer).toEqual(call === 'put' ? bytesOf('cde') : 'CLORTHO_NOT_FOUND');
  },
);

test('a process that may have few files open reads more, one after the other', async () => {
  const { store, directory } = await newScene();
  await Promise.all(Array.from({ length: 100 }, (_, key) => store.put(`${key}`, bytesOf('x'))));
  const program = `
    import { fileObjectStore } from '@clortho/object-store';
    const store = fileObjectStore(process.argv[1]);
    for (let key = 0; key < 100; key += 1) process.stdout.write(await store.get(String(key), { length: 1 }));`;
  const command = 'ulimit -n 80 && exec "$0" --input-type=module -e "$1" "$2"';
  const options = { cwd: import.meta.dirname, encoding: 'utf8' } as const;
  expect(execFileSync('sh', ['-c', command, process.execPath, program, directory], options)).toBe(
    'x'.repeat(100),
  );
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

describe('a range is there at once', () => {
  // A machine that has held up two reads makes the next ones pause.
  const peeked = (store: ObjectStore): Promise<void> =>
    vi.waitFor(() => expect(store.peek?.('k', 2, 3)).toEqual(bytesOf('234')), { timeout: 10_000 });

  test('if it was read before, and counts as a get', async () => {
    const { store } = await newScene();
    await peeked(store);
    expect(store.counters).toMatchObject({ gets: 2, bytesGot: 6 });
  });

  test('not if only others of its blob were: they may lie on the disk alone', async () => {
    const { store } = await newScene();
    await store.put('large', new Uint8Array(100_000));
    await store.get('large', PART);
    expect(store.peek?.('large', 50_000, 3)).toBeUndefined();
  });

  test('again as soon as its file is', async () => {
    const { store, clock, comesTo } = await newScene();
    await store.put('k', bytesOf('0123456789'.repeat(1000)));
    await store.get('k', PART);
    await clock.advance(KEPT_MS);
    await comesTo(0);
    expect(store.peek?.('k', 2, 3)).toBeUndefined();
    await store.get('k', { offset: 9000, length: 3 });
    await peeked(store);
  });

  test('not if its file was cut, nor once the store is closed', async () => {
    const { store, path } = await newScene();
    truncateSync(path, 4);
    expect(store.peek?.('k', 2, 3)).toBeUndefined();
    await store.close();
    expect(store.peek?.('k', 2, 1)).toBeUndefined();
  });
});
