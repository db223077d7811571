/** What callers do with what they passed and what they got: nobody else notices. */
import { execFile } from 'node:child_process';
import { promisify } from 'node:util';
import { MessageChannel } from 'node:worker_threads';
import { virtualClock } from '@clortho/testkit';
import { describe, expect, it, onTestFinished, vi } from 'vitest';
import { type OpenOptions, open } from '../src/index.ts';
import { codeOf, text } from './support/answers.ts';
import { hookedObjects, newBackends, objectKeys } from './support/backends.ts';

const quiet: OpenOptions = { compaction: 'manual', tuning: { threads: 0 } };

describe('a `Date` that is changed after a call', () => {
  it('is for reads, history and truncation what it was', async () => {
    const clock = virtualClock();
    const store = await open('memory:', { ...quiet, clock });
    for (const value of ['1', '2', '3']) {
      await store.put('k', value);
      await clock.advance(1000);
    }
    const second = new Date(clock.now() / 1000 - 1500);
    const changing = <T>(call: (moment: Date) => T): T => {
      const moment = new Date(second);
      const result = call(moment);
      moment.setFullYear(1970);
      return result;
    };
    expect(text(await changing((asOf) => store.get('k', { asOf, atLeast: 'latest' })))).toBe('2');
    expect(text((await changing((asOf) => store.getMany(['k'], { asOf, atLeast: 'latest' })))[0])).toBe('2');
    for await (const row of changing((asOf) => store.scan({ asOf }))) expect(text(row.value)).toBe('2');
    const values: unknown[] = [];
    for await (const { value } of changing((from) => store.history('k', { from }))) values.push(text(value));
    expect(values).toEqual(['3', '2']);
    await changing((moment) => store.truncateHistory(moment));
    expect(text(await store.get('k', { asOf: second }))).toBe('2');
    expect(await codeOf(() => store.get('k', { asOf: new Date(+second - 1000) }))).toBe(
      'CLORTHO_HISTORY_TRUNCATED',
    );
    await store.close();
  });
});

describe('results', () => {
  it('of writes that share a commit cannot be changed', async () => {
    const store = await open('memory:', quiet);
    const [one, two] = await Promise.all([store.put('a', '1'), store.put('b', '2')]);
    expect(() => Object.assign(one, { mine: true })).toThrow(TypeError);
    expect(() => Object.assign(two.token, { 0: 99 })).toThrow(TypeError);
    await store.close();
  });

  it('of a scan stay whole when one of them is sent to another thread', async () => {
    const store = await open('memory:', quiet);
    for (const key of ['a', 'b', 'c']) await store.put(key, key);
    const { port1: port } = new MessageChannel();
    const seen: unknown[] = [];
    for await (const { value } of store.scan()) {
      try {
        port.postMessage(value, [value.buffer]);
      } catch {
        // Newer versions of Node say so, older ones copy.
      }
      seen.push(text(value));
    }
    port.close();
    expect(seen).toEqual(['a', 'b', 'c']);
    await store.close();
  });
});

it('a store and its families are made as their options were at the call', async () => {
  const split = Buffer.from('g');
  const family = { kind: 'log' as const, ttlMs: 1000, log: { retainMs: 1000 } };
  const opening = open('memory:', { ...quiet, shards: [split], families: { first: family } });
  split.fill('a');
  family.log.retainMs = 2000;
  const store = await opening;
  const creating = store.createFamily('second', family);
  family.ttlMs = 3000;
  family.log.retainMs = 3000;
  await creating;
  const { shards, families } = await store.stats();
  expect(text(shards[1]?.lower)).toBe('g');
  expect(families.slice(1)).toMatchObject([
    { ttlMs: 1000, retainMs: 1000 },
    { ttlMs: 1000, retainMs: 2000 },
  ]);
  await store.close();
});

it('the bounds of shards that `stats` tells are copies', async () => {
  const store = await open('memory:', { ...quiet, shards: ['g'] });
  await store.put('h', 'there');
  for (const { lower, upper } of (await store.stats()).shards)
    for (const key of [lower, upper]) key?.fill(0x7a);
  expect(text(await store.get('h'))).toBe('there');
  await store.close();
});

it('a signal may serve any number of reads that wait', async () => {
  const warned = vi.spyOn(process, 'emitWarning').mockReturnValue();
  const backends = newBackends();
  const writer = await open('memory:', { ...quiet, ...backends, tuning: { threads: 0, blockBytes: 64 } });
  const keys = Array.from({ length: 200 }, (_, index) => `key ${1000 + index}`);
  await writer.write(keys.map((key) => ({ type: 'put', key, value: key })));
  await writer.close();
  const objects = hookedObjects(backends.objects, () => new Promise((resolve) => setImmediate(resolve)));
  const store = await open('memory:', { ...quiet, ...backends, objects });
  await store.get('key 1000');
  const { signal } = new AbortController();
  expect((await store.getMany(keys, { signal })).map(text)).toEqual(keys);
  expect(warned.mock.calls).toEqual([]);
  warned.mockRestore();
  await store.close();
});

it('a listener that throws is not heard where it was told, and its error is not lost', async () => {
  const caught: unknown[] = [];
  process.setUncaughtExceptionCaptureCallback((error) => caught.push(error));
  onTestFinished(() => process.setUncaughtExceptionCaptureCallback(null));
  const backends = newBackends();
  const writer = await open('memory:', { ...quiet, ...backends });
  await writer.put('k', 'v');
  await writer.close();
  await backends.objects.delete(await objectKeys(backends.objects, 'sst/'));
  const mine = new Error('a fault of the listener');
  const onEvent = (): never => {
    throw mine;
  };
  const store = await open('memory:', { ...quiet, ...backends, onEvent });
  expect(await codeOf(() => store.get('k'))).toBe('CLORTHO_CORRUPT');
  await store.close();
  await new Promise(setImmediate);
  expect(caught).toEqual([mine]);
});

it('a process ends although its store was not closed', async () => {
  const program = `
    const { open } = await import(${JSON.stringify(import.meta.resolve('@clortho/engine'))});
    const store = await open('memory:');
    await store.put('k', 'v');
    await store.snapshot();
    console.log(new TextDecoder().decode(await store.get('k')));
  `;
  const run = promisify(execFile);
  const { stdout } = await run(process.execPath, ['--input-type=module', '-e', program], { timeout: 20_000 });
  expect(stdout).toBe('v\n');
});
