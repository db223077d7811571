import { spawnSync } from 'node:child_process';
import { mkdtemp, readdir, readFile, rm, stat, writeFile } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { dirname, join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { expect, onTestFinished, test, vi } from 'vitest';
import { checkMarker, closeDatabase, type Database, openDatabase } from '../../src/lmdb/database.ts';
import { createLockFile } from '../../src/lmdb/lock-file.ts';
import { readPage, readRegisters, swapGroup } from '../../src/lmdb/transactions.ts';

const MIB = 1024 * 1024;

async function newDatabase(): Promise<{ database: Database; path: string }> {
  const directory = await mkdtemp(join(tmpdir(), 'clortho-registers-'));
  const path = join(directory, 'registers.mdb');
  const database = await openDatabase(path);
  onTestFinished(async () => {
    await closeDatabase(database);
    await rm(directory, { recursive: true });
  });
  return { database, path };
}

function overwrite(database: Database, version: number): void {
  const outcomes = swapGroup(
    database,
    [[{ key: 'k', expect: version, value: new Uint8Array(MIB / 8) }]],
    () => true,
  );
  expect(outcomes).toEqual([{ result: { applied: true } }]);
}

test('a file is marked once its name is durable, and flushes no directory after that', async () => {
  const { database, path } = await newDatabase();
  const directory = dirname(path);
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

test('swaps leave no copies of their registers to the garbage collector', async () => {
  const { database } = await newDatabase();
  const value = new Uint8Array(MIB / 8);
  let most = 0;
  for (let version = 0; version < 40; version += 1) {
    const before = process.memoryUsage().arrayBuffers;
    swapGroup(database, [[{ key: 'k', expect: version, value }]], () => true);
    // The binding makes its buffer for the first that it lends.
    if (version > 1) most = Math.max(most, process.memoryUsage().arrayBuffers - before);
  }
  expect(most).toBeLessThan(value.length / 2);
  expect(readRegisters(database, ['k'])[0]?.version).toBe(40);
});

test('a reader that was killed does not let the file grow with every commit', async () => {
  const { database, path } = await newDatabase();
  overwrite(database, 0);
  const script = fileURLToPath(new URL('dies-reading.mjs', import.meta.url));
  expect(spawnSync(process.execPath, [script, path]).signal).toBe('SIGKILL');
  for (let version = 1; version < 40; version += 1) overwrite(database, version);
  expect((await stat(path)).size).toBeLessThan(2 * MIB);
});

test('nobody is taken for dead while the file does not grow', async () => {
  const { database } = await newDatabase();
  const check = vi.spyOn(database.data, 'readerCheck');
  for (let version = 0; version < 40; version += 1) overwrite(database, version);
  expect(check).not.toHaveBeenCalled();
});

test('a process that was taken for dead is told so, and is given no empty list', async () => {
  const { database, path } = await newDatabase();
  overwrite(database, 0);
  expect(readPage(database, '', undefined)).toHaveLength(1);
  await readFile(`${path}-lock`);
  // Whoever opens the file finds that nobody else has it.
  spawnSync(process.execPath, [fileURLToPath(new URL('dies-reading.mjs', import.meta.url)), path]);
  expect(() => readPage(database, '', undefined)).toThrow('MDB_BAD_RSLOT');
});

test('no read keeps its snapshot: a process that is stopped after it would let the file grow', async () => {
  const { database, path } = await newDatabase();
  const snapshots = (): string[] => database.data.readerList().match(/ \d+$/gm) ?? [];
  await checkMarker(database, path, true);
  overwrite(database, 0);
  for (const read of [
    () => checkMarker(database, path, false),
    () => readRegisters(database, ['k']),
    () => readPage(database, '', undefined),
  ]) {
    await read();
    expect(snapshots()).toEqual([]);
  }
  database.data.get(new Uint8Array(1));
  expect(snapshots()).toHaveLength(1);
});
