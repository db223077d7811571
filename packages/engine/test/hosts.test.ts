/** What the program around a store may do: test runners have realms of their own and fake the timers, servers change their directory. */
import { execFile } from 'node:child_process';
import { mkdir, mkdtemp, readdir, rm } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { promisify } from 'node:util';
import { runInNewContext } from 'node:vm';
import { afterEach, beforeEach, expect, it, vi } from 'vitest';
import { open } from '../src/index.ts';
import { rowsOf, text } from './support/answers.ts';

let directory: string;
const home = process.cwd();

beforeEach(async () => {
  directory = await mkdtemp(join(tmpdir(), 'clortho-hosts-'));
});

afterEach(async () => {
  vi.useRealTimers();
  process.chdir(home);
  await rm(directory, { recursive: true });
});

it('takes the bytes and dates of another realm, and keeps copies of them', async () => {
  const bytes = (content: string): Uint8Array =>
    runInNewContext('Uint8Array.from(codes)', { codes: [...Buffer.from(content)] });
  const store = await open('memory:', { shards: [bytes('b')] });
  await store.write(['a', 'b', 'c'].map((key) => ({ type: 'put', key: bytes(key), value: bytes(key) })));
  const asOf: Date = runInNewContext('new Date(ms)', { ms: Date.now() });
  expect(text(await store.get(bytes('a'), { asOf }))).toBe('a');
  const gte = bytes('b');
  const scan = store.scan({ gte });
  gte.fill(0);
  expect(await rowsOf(scan)).toEqual(['b=b', 'c=c']);
  await store.close();
});

it('works in a folder, with a cache on disk, where the errors of Node are no instances of Error', async () => {
  const engine = fileURLToPath(new URL('../dist/linked/index.js', import.meta.url));
  const script = `
    globalThis.Error = require('node:vm').runInNewContext('Error');
    import(process.argv[1]).then(async ({ open }) => {
      const store = await open('file:store', { diskCache: { directory: 'cache' } });
      await store.put('k', 'v');
      console.log((await store.stats()).diskCache.state);
      await store.close();
    });`;
  const { stdout } = await promisify(execFile)(process.execPath, ['-e', script, engine], { cwd: directory });
  expect(stdout).toBe('on\n');
});

it('goes on while the timers are faked, and afterwards', async () => {
  vi.useFakeTimers();
  const store = await open('memory:');
  await Promise.all([store.put('a', '1'), store.put('b', '2')]);
  await store.put('a', '3');
  await store.get('a');
  vi.useRealTimers();
  for (let read = 0; read < 10_000; read += 1) await store.get('a');
  expect(await rowsOf(store.scan())).toEqual(['a=3', 'b=2']);
  await store.close();
});

it('stays in the directory where it was asked for', async () => {
  const [here, there] = [join(directory, 'here'), join(directory, 'there')];
  await Promise.all([mkdir(here), mkdir(there)]);
  process.chdir(here);
  const opening = open('file:store', { diskCache: { directory: 'cache' } });
  process.chdir(there);
  await (await opening).close();
  expect([(await readdir(here)).sort(), await readdir(there)]).toEqual([['cache', 'store'], []]);
});

it('takes a share of its memory that is no whole number', async () => {
  const store = await open('memory:', { cacheBytes: 1e7 / 3, tableBytes: 1e7 / 3 });
  await store.put('k', 'v');
  expect(text(await store.get('k'))).toBe('v');
  await store.close();
});
