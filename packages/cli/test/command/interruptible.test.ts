import { type ChildProcess, spawn } from 'node:child_process';
import { once } from 'node:events';
import { readdir, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { text } from 'node:stream/consumers';
import { setTimeout as sleep } from 'node:timers/promises';
import { open } from '@clortho/engine';
import { expect, test, vi } from 'vitest';
import { exportSsts } from '../../src/transfer/export-store.ts';
import { BIN, clortho, withDirectory } from '../cli.ts';
import { type CallResult, call } from '../in-process.ts';

/** Runs a command that gets SIGTERM as soon as it listens for it. */
async function interrupted(parameters: readonly string[]): Promise<CallResult> {
  const onListener = (name: string | symbol): void => {
    if (name === 'SIGTERM') queueMicrotask(() => process.emit('SIGTERM', 'SIGTERM'));
  };
  process.on('newListener', onListener);
  try {
    return await call(parameters);
  } finally {
    process.off('newListener', onListener);
  }
}

async function endOf(child: ChildProcess): Promise<unknown> {
  const [code, signal] = await once(child, 'exit');
  return code ?? signal;
}

test('commands that take long end by a signal with its code, and leave nothing half done', () =>
  withDirectory(async (directory) => {
    const url = `file:${directory}/store`;
    await call(['create', '--url', url]);
    await call(['put', 'a', '1', '--url', url]);
    await call(['export', join(directory, 'whole'), '--url', url]);
    await writeFile(join(directory, 'rows.csv'), 'id\nb\n');
    const before = await readdir(directory);
    for (const parameters of [
      ['export', join(directory, 'out')],
      ['load', join(directory, 'rows.csv'), '--key', 'id'],
      ['import', join(directory, 'whole')],
      ['verify'],
      ['compact'],
      ['gc'],
      ['truncate', '1'],
      ['bench', '--yes', '--json'],
    ]) {
      const listeners = process.listenerCount('SIGTERM');
      const ended = await interrupted([...parameters, '--url', url]);
      expect([parameters[0], ended]).toEqual([parameters[0], { code: 143, out: '', error: '' }]);
      expect(process.listenerCount('SIGTERM')).toBe(listeners);
    }
    expect(await readdir(directory)).toEqual(before);
    expect((await call(['scan', '--url', url])).out).toBe('a\t1\n');
  }));

test('an export that is aborted between its files removes them', () =>
  withDirectory(async (directory) => {
    const store = await open('memory:', { time: 'external', families: { side: {} } });
    await store.write([{ type: 'put', key: 'a', value: '1' }], { timestamp: 1 });
    const interrupt = new AbortController();
    const scan = store.scan.bind(store);
    vi.spyOn(store, 'scan').mockImplementation((options) => {
      if (options?.family === 'side') interrupt.abort();
      return scan(options);
    });
    const exported = exportSsts(store, directory, { asOf: 1, signal: interrupt.signal });
    await expect(exported).rejects.toMatchObject({ code: 'CLORTHO_ABORTED' });
    expect(await readdir(directory)).toEqual([]);
    await store.close();
  }));

test('a load that waits for its input ends by a signal, and says what it has committed', () =>
  withDirectory(async (directory) => {
    const url = `file:${directory}`;
    await call(['create', '--url', url]);
    const parameters = ['load', '-', '--key', 'id', '--format', 'ndjson', '--batch', '1', '--url', url];
    const child = spawn(process.execPath, [BIN, ...parameters], { stdio: ['pipe', 'ignore', 'pipe'] });
    const said = text(child.stderr);
    child.stdin.write('{"id":"a"}\n{"id":"b"}\n');
    await expect.poll(async () => (await call(['get', 'b', '--url', url])).code, { timeout: 60_000 }).toBe(0);
    child.kill('SIGINT');
    expect(await endOf(child)).toBe(130);
    expect(await said).toBe('clortho: the call was aborted loaded=2 (CLORTHO_ABORTED)\n');
  }));

test('an export that nobody reads ends by a signal', () =>
  withDirectory(async (directory) => {
    const url = `file:${directory}`;
    await call(['create', '--url', url]);
    await clortho(['put', 'long', '-', '--url', url], { input: 'x'.repeat(1_000_000) });
    const child = spawn(process.execPath, [BIN, 'export', '-', '--url', url], {
      stdio: ['ignore', 'pipe', 'inherit'],
    });
    await once(child.stdout, 'readable');
    child.kill('SIGTERM');
    expect(await endOf(child)).toBe(143);
  }));

test('a second signal ends the process at once, but not one that is an echo of the first', async () => {
  const module = new URL('../../dist/command/interruptible.js', import.meta.url);
  const script = `
    import { interruptible } from ${JSON.stringify(module.href)};
    setInterval(() => undefined, 1000);
    await interruptible((signal) => {
      signal.addEventListener('abort', () => console.log('aborted'));
      console.log('ready');
      return new Promise(() => undefined);
    });`;
  const child = spawn(process.execPath, ['--input-type=module', '--eval', script]);
  for (const heard of ['ready\n', 'aborted\n']) {
    const [chunk] = await once(child.stdout, 'data');
    expect(String(chunk)).toBe(heard);
    child.kill('SIGINT');
  }
  await sleep(600);
  expect(child.signalCode).toBe(null);
  child.kill('SIGINT');
  expect(await endOf(child)).toBe('SIGINT');
});
