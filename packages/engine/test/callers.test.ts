/** What callers do with what they passed and what they got: nobody else notices. */
import { execFile } from 'node:child_process';
import { promisify } from 'node:util';
import { MessageChannel } from 'node:worker_threads';
import { virtualClock } from '@clortho/testkit';
import { describe, expect, it, onTestFinished, vi } from 'vitest';
import { type OpenOptions, open, type Prune, type Scan, type ScanRow, type Store } from '../src/index.ts';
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
      expect(() => port.postMessage(value, [value.buffer])).toThrow(DOMException);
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

it('a retention begins at the `Date` that it had at the call', async () => {
  const store = await open('memory:', { ...quiet, time: 'external' });
  const since = new Date(1);
  const creating = store.createFamily('f', { retention: { since } });
  since.setTime(9);
  const family = await creating;
  for (const timestamp of [5000, 20_000]) await family.put('k', `${timestamp}`, { timestamp });
  await store.compact();
  expect(text(await family.get('k', { asOf: 6000 }))).toBe('5000');
  await store.close();
});

it('merges compute a statistic as it was declared, whatever becomes of the declaration', async () => {
  const column = { type: 'uint8' as const, offset: 0 };
  const statistics = [{ type: 'minMax' as const, name: 'first', column }];
  const store = await open('memory:', { ...quiet, families: { default: { statistics } } });
  column.offset = 1;
  for (const key of ['a', 'b']) await store.put(key, Uint8Array.of(7, 200));
  await store.compact();
  const prune: Prune = { mayMatch: ({ first }) => (first as { min: number }).min <= 7, where: () => true };
  const keys: unknown[] = [];
  for await (const { key } of store.scan({ prune })) keys.push(text(key));
  expect(keys).toEqual(['a', 'b']);
  await store.close();
});

it.each(['minMax', 'bloom'])('a %s without a column is refused', async (type) => {
  const statistics = [{ type, name: 'none', column: null }] as never;
  expect(await codeOf(() => open('memory:', { families: { default: { statistics } } }))).toBe(
    'CLORTHO_INVALID',
  );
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

describe('options that are inherited, as from the getters of a class', () => {
  const inherited = <T extends object>(options: T): T => {
    const getters = Object.entries(options).map(([name, value]) => [name, { get: () => value }]);
    return Object.create(Object.defineProperties({}, Object.fromEntries(getters)));
  };

  it('count for a family as they do for the store', async () => {
    const store = await open('memory:', { ...quiet, families: { other: {} } });
    const other = store.family('other');
    const { timestamp: asOf } = await other.put('a', 'old');
    await other.put('a', 'new');
    await other.put('b', 'new');
    expect(await codeOf(() => other.put('a', 'lost', inherited({ ifAbsent: true })))).toBe(
      'CLORTHO_CONFLICT',
    );
    expect(text(await other.get('a', inherited({ asOf })))).toBe('old');
    expect((await other.getMany(['a', 'b'], inherited({ asOf }))).map(text)).toEqual(['old', undefined]);
    expect(text((await other.scan(inherited({ prefix: 'b' })).next()).value?.key)).toBe('b');
    expect(text((await other.history('a', inherited({ to: asOf + 1 })).next()).value?.value)).toBe('old');
    expect((await store.history('a', inherited({ family: 'other' })).next()).done).toBe(false);
    const aborted = inherited({ signal: AbortSignal.abort() });
    for (const call of [
      () => other.del('a', aborted),
      () => other.warm(aborted),
      () => store.transact(() => 1, aborted),
    ])
      expect(await codeOf(call)).toBe('CLORTHO_ABORTED');
    await store.close();
  });

  it('count when a store or a family is made, and are checked', async () => {
    const backends = newBackends();
    const families = {
      visits: inherited({ merge: 'append', retention: inherited({ versions: 3 }) } as const),
      events: inherited({ kind: 'log', log: inherited({ retainMs: 5000 }) } as const),
    };
    const store = await open('memory:', inherited({ ...backends, ...quiet, families }));
    const reader = await open('memory:', inherited({ ...backends, readOnly: true }));
    expect(await codeOf(() => reader.put('k', 'v'))).not.toBe('none');
    await store.family('visits').merge('k', 'v');
    for (const [name, options] of [
      ['visits', { merge: 'append', retention: { versions: 3 } }],
      ['events', { kind: 'log', log: { retainMs: 5000 } }],
    ] as const)
      expect(await codeOf(() => store.createFamily(name, options))).toBe('none');
    for (const options of [inherited({ cacheBytes: -1 }), { tuning: inherited({ jobs: -1 }) }])
      expect(await codeOf(() => open('memory:', options))).toBe('CLORTHO_INVALID');
    await Promise.all([store.close(), reader.close()]);
  });
});

it.each([null, new AbortController()])('%s is no signal, although memory could answer', async (given) => {
  const store = await open('memory:', quiet);
  await store.put('k', 'v');
  const options = { signal: given as never };
  expect(await codeOf(() => store.get('k', options))).toBe('CLORTHO_INVALID');
  expect(await codeOf(() => store.getMany(['k'], options))).toBe('CLORTHO_INVALID');
  await store.close();
});

describe('the predicate of a scan', () => {
  const ROWS = 3000;
  const filled = async (): Promise<Store> => {
    const statistics = [{ type: 'minMax', name: 'n', column: { offset: 0, type: 'uint8' } }] as const;
    const store = await open('memory:', { ...quiet, families: { default: { statistics } } });
    await store.write(
      Array.from({ length: ROWS }, (_, at) => ({
        type: 'put',
        key: String(at),
        value: Uint8Array.of(at % 100),
      })),
    );
    onTestFinished(() => store.close());
    return store;
  };
  const countOf = async (scan: AsyncIterable<unknown>): Promise<number> => {
    let count = 0;
    for await (const _ of scan) count += 1;
    return count;
  };

  class AtLeast implements Prune {
    ended = 0;
    readonly #least = 50;
    mayMatch({ n }: Parameters<Prune['mayMatch']>[0]): boolean {
      return (n as { max: number }).max >= this.#least;
    }
    where({ value }: ScanRow): boolean {
      return (value[0] as number) >= this.#least;
    }
    onEnd(): void {
      this.ended += 1;
    }
  }

  it('may have a state of its own', async () => {
    const prune = new AtLeast();
    expect(await countOf((await filled()).scan({ prune }))).toBe(ROWS / 2);
    expect(prune.ended).toBe(1);
  });

  it('has the functions that it had at the call, and must have them', async () => {
    const store = await filled();
    const prune = { mayMatch: () => true, where: () => true };
    const scan = store.scan({ prune });
    prune.where = () => false;
    expect(await countOf(scan)).toBe(ROWS);
    for (const wrong of [{ where: undefined }, { mayMatch: undefined }, { onEnd: 1 }])
      expect(await codeOf(async () => store.scan({ prune: { ...prune, ...wrong } as never }))).toBe(
        'CLORTHO_INVALID',
      );
  });

  it.each([1, 3, 10, 2000])(
    'may end the scan, or take a row of it, when it is asked for the %ith time',
    async (time) => {
      const store = await filled();
      const calling = async (call: (scan: Scan) => Promise<IteratorResult<ScanRow>>): Promise<number> => {
        // A read that has to wait for its turn is in a queue anyway.
        await new Promise((resolve) => setTimeout(resolve, 2));
        let asked = 0;
        let answer: ReturnType<typeof call> | undefined;
        const where = (): boolean => {
          if (++asked === time) answer = call(scan);
          return true;
        };
        const scan = store.scan({ prune: { mayMatch: () => true, where } });
        return (await countOf(scan)) + ((await answer)?.done === false ? 1 : 0);
      };
      expect(await calling((scan) => scan.next())).toBe(ROWS);
      expect(await calling((scan) => scan.return())).toBeLessThanOrEqual(time);
    },
  );
});
