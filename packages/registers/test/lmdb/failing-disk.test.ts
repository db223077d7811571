/** One call of the system that fails, or a file that a loss of power has left damaged, is over when it is over. */
import { execFile } from 'node:child_process';
import fs from 'node:fs';
import { mkdir, mkdtemp, rm, writeFile } from 'node:fs/promises';
import { syncBuiltinESMExports } from 'node:module';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { promisify } from 'node:util';
import { expect, onTestFinished, test, vi } from 'vitest';
import { lmdbRegisterStore } from '../../src/index.ts';
import { openDatabase } from '../../src/lmdb/database.ts';
import { MARKER_KEY } from '../../src/lmdb/database-keys.ts';
import { RegisterFile } from '../../src/lmdb/register-file.ts';

const isLinux = process.platform === 'linux';

async function newDirectory(): Promise<string> {
  const directory = await mkdtemp(join(tmpdir(), 'clortho-registers-'));
  onTestFinished(() => rm(directory, { recursive: true }));
  return directory;
}

async function swapOnce(directory: string, version: number): Promise<void> {
  const store = await lmdbRegisterStore(directory, { create: true });
  const swapped = await store.compareAndSwap([{ key: 'k', expect: version, value: new Uint8Array(3) }]);
  await store.close();
  expect(swapped).toEqual({ applied: true });
}

test.runIf(isLinux).each([
  ['meta', 'true CLORTHO_OUTCOME_UNKNOWN 1 true 2'],
  ['close', 'true 1'],
])('the registers go on after a descriptor has failed: %s', async (how, told) => {
  const script = fileURLToPath(new URL('loses-descriptor.mjs', import.meta.url));
  const { stdout } = await promisify(execFile)(process.execPath, [script, await newDirectory(), how], {
    timeout: 25_000,
  });
  expect(stdout).toBe(told);
});

test.each([
  ['zeros', () => new Uint8Array(8192)],
  ['its first page', (whole: Uint8Array) => whole.subarray(0, whole.length / 2)],
])('a damaged gate is made again: %s', async (_, damaged) => {
  const directory = await newDirectory();
  await swapOnce(directory, 0);
  const gate = join(directory, 'registers.gate');
  await writeFile(gate, damaged(fs.readFileSync(gate)));
  await swapOnce(directory, 1);
});

test.runIf(isLinux)('an opening that fails leaves nothing open', async () => {
  const directory = await newDirectory();
  await mkdir(join(directory, 'registers.commit'));
  await expect(openDatabase(join(directory, 'registers.mdb'))).rejects.toMatchObject({ code: 'EISDIR' });
  const links = fs.readdirSync('/proc/self/fd').map((number) => `/proc/self/fd/${number}`);
  const paths = links.filter((link) => fs.existsSync(link)).map((link) => fs.readlinkSync(link));
  expect(paths.filter((path) => path.includes(directory))).toEqual([]);
});

test('what was read from the file counts although it could not be closed', async () => {
  const directory = await newDirectory();
  await swapOnce(directory, 0);
  const { closeSync, fstatSync, statSync } = fs;
  const path = join(directory, 'registers.mdb');
  const failing = vi.spyOn(fs, 'closeSync').mockImplementation((descriptor) => {
    const isData = fstatSync(descriptor).ino === statSync(path).ino;
    closeSync(descriptor);
    if (isData) throw new Error('EIO');
  });
  syncBuiltinESMExports();
  onTestFinished(() => {
    failing.mockRestore();
    syncBuiltinESMExports();
  });
  expect(await new RegisterFile(path).read([MARKER_KEY])).toHaveLength(1);
  expect(failing.mock.results.some(({ type }) => type === 'throw')).toBe(true);
});
