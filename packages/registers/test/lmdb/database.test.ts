import { mkdtemp, readdir, readFile, rm, stat, writeFile } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { dirname, join } from 'node:path';
import { expect, onTestFinished, test } from 'vitest';
import { checkMarker, closeDatabase, openDatabase } from '../../src/lmdb/database.ts';
import { createLockFile } from '../../src/lmdb/lock-file.ts';

test('a file is marked once its name is durable, and flushes no directory after that', async () => {
  const directory = await mkdtemp(join(tmpdir(), 'clortho-registers-'));
  const path = join(directory, 'registers.mdb');
  const database = await openDatabase(path);
  onTestFinished(async () => {
    await closeDatabase(database);
    await rm(directory, { recursive: true });
  });
  const flushed: string[] = [];
  const open = (failing?: string, code?: string): Promise<void> =>
    checkMarker(database, path, true, async (flushing) => {
      if (flushing === failing) throw Object.assign(new Error('not flushed'), { code });
      flushed.push(flushing);
    });
  await expect(open(directory, 'EIO')).rejects.toThrow('not flushed');
  await expect(open(dirname(directory), 'EIO')).rejects.toThrow('not flushed');
  flushed.length = 0;
  await open('/', 'EACCES'); // Of somebody else.
  expect(flushed.slice(0, 2)).toEqual([directory, dirname(directory)]);
  await open(directory, 'EIO');
});

test('the lock file has no hole, in which a reader would die on a full disk', async () => {
  const directory = await mkdtemp(join(tmpdir(), 'clortho-registers-'));
  onTestFinished(() => rm(directory, { recursive: true }));
  await closeDatabase(await openDatabase(join(directory, 'registers.mdb')));
  const { size, blocks } = await stat(join(directory, 'registers.mdb-lock'));
  // Some file systems make holes of zeros by themselves.
  await writeFile(join(directory, 'zeros'), new Uint8Array(size));
  expect(blocks).toBeGreaterThanOrEqual((await stat(join(directory, 'zeros'))).blocks);
});

test('a lock file that somebody else made meanwhile stays, and nothing is left beside it', async () => {
  const directory = await mkdtemp(join(tmpdir(), 'clortho-registers-'));
  onTestFinished(() => rm(directory, { recursive: true }));
  await writeFile(join(directory, 'lock'), 'in use');
  await createLockFile(join(directory, 'lock'), 10);
  expect(await readFile(join(directory, 'lock'), 'utf8')).toBe('in use');
  expect(await readdir(directory)).toEqual(['lock']);
});
