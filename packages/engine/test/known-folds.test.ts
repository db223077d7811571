/** Reads of keys with many operands: they go on from what an earlier read has folded, and come to what folding all would. */
import { setTimeout } from 'node:timers/promises';
import { concatBytes } from '@clortho/base';
import type { MergeOperator } from '@clortho/compaction';
import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { type FamilyOptions, type OpenOptions, open, type Store } from '../src/index.ts';
import { rowsOf, text } from './support/answers.ts';
import { newBackends } from './support/backends.ts';

const quiet: OpenOptions = {
  compaction: 'manual',
  time: 'external',
  refreshMs: 1e9,
  tuning: { threads: 0, blockBytes: 64 },
};

/** Returns a store to write to, another handle that reads it, and how often operands were folded. */
async function handles(family: FamilyOptions = {}, writing: OpenOptions = {}) {
  const calls = { folds: 0 };
  const merge: MergeOperator = {
    name: 'counted',
    version: 1,
    merge: (older, newer) => {
      calls.folds += 1;
      return concatBytes([older, newer]);
    },
  };
  const families = { default: { merge, ...family }, other: { merge } };
  const options = { ...quiet, ...newBackends(), families };
  const writer = await open('memory:', { ...options, ...writing });
  const reader = await open('memory:', options);
  const close = () => Promise.all([writer.close(), reader.close()]);
  return { writer, reader, calls, close };
}

async function add(store: Store, value: string, timestamp: number, family = 'default'): Promise<void> {
  await store.write([{ type: 'merge', key: 'k', value, family }], { timestamp });
}

describe('a key with many operands', () => {
  it('is folded as a whole by a scan although its operator scans another store', async () => {
    const other = await open('memory:', { ...quiet, families: { default: { merge: 'append' } } });
    const inner: Promise<unknown>[] = [];
    let isScanning = false;
    const merge = (older: Uint8Array, newer: Uint8Array): Uint8Array => {
      if (isScanning) inner.push(other.scan().next());
      return concatBytes([older, newer]);
    };
    const store = await open('memory:', {
      ...quiet,
      families: { default: { merge: { name: 'scanning', version: 1, merge } } },
    });
    for (const one of [store, other]) {
      for (let time = 1; time <= 15; time += 1) {
        await add(one, time <= 10 ? 'a' : 'b', time);
        if (time === 10) await one.get('k');
      }
    }
    await setTimeout(5); // Scans begin at once in a turn in which nobody has read.
    isScanning = true;
    expect(await rowsOf(store.scan())).toEqual(['k=aaaaaaaaaabbbbb']);
    await Promise.all(inner);
    await Promise.all([store.close(), other.close()]);
  });

  it.each([{}, { ttlMs: 1000 }])('costs a read those that came since the last one: %o', async (family) => {
    const { writer, reader, calls, close } = await handles(family);
    for (let time = 1; time <= 100; time += 1) {
      await add(writer, 'x', time);
      calls.folds = 0;
      for (const store of [writer, reader])
        expect(text(await store.get('k', { atLeast: 'latest' }))).toBe('x'.repeat(time));
      if (time > 8) expect(calls.folds).toBe(2);
    }
    await close();
  });

  it.each([false, true])('costs a scan as little: reverse=%s', async (reverse) => {
    const { writer, calls, close } = await handles();
    await writer.write(
      ['j', 'k', 'l'].map((key) => ({ type: 'put', key, value: '' })),
      { timestamp: 1 },
    );
    for (let time = 2; time <= 100; time += 1) {
      await add(writer, 'x', time);
      calls.folds = 0;
      const rows = await rowsOf(writer.scan({ reverse }));
      expect(rows.sort()).toEqual(['j=', `k=${'x'.repeat(time - 1)}`, 'l=']);
      if (time > 32) expect(calls.folds).toBe(1);
    }
    await close();
  });

  it('lends its fold to no other key of the same commits', async () => {
    const { writer, close } = await handles();
    const operations = ['j', 'k'].map((key) => ({ type: 'merge', key, value: key }) as const);
    for (let timestamp = 1; timestamp <= 10; timestamp += 1) await writer.write(operations, { timestamp });
    await writer.get('j');
    await writer.write(operations, { timestamp: 11 });
    await writer.get('j');
    expect(text(await writer.get('k'))).toBe('k'.repeat(11));
    await close();
  });

  it('is folded as a whole by a scan where its lookup would have to wait half way', async () => {
    const { writer, close } = await handles({}, { tableBytes: 1e6 });
    for (let timestamp = 1; timestamp <= 60; timestamp += 1) {
      // This one file is too large to stay open.
      const keys = ['k', ...Array.from({ length: timestamp === 50 ? 10_000 : 0 }, (_, row) => `l${row}`)];
      const operandOf = (key: string) => ({ type: 'merge', key, value: 'x'.repeat(64) }) as const;
      await writer.write(keys.map(operandOf), { timestamp });
      if (timestamp === 40) await writer.get('k');
    }
    expect(await rowsOf(writer.scan({ lt: 'l' }))).toEqual([`k=${'x'.repeat(60 * 64)}`]);
    await close();
  });

  it('is not remembered by a scan that has skipped what it rests on', async () => {
    const statistics = [{ type: 'minMax', name: 'first', column: { type: 'uint8', offset: 0 } }] as const;
    const { writer, close } = await handles({ statistics });
    await writer.put('k', 'a', { timestamp: 1 });
    await writer.compact();
    for (let time = 2; time <= 41; time += 1) await add(writer, 'x', time);
    const prune = { mayMatch: () => false, where: () => false };
    expect(await rowsOf(writer.scan({ prune }))).toEqual([]);
    expect(text(await writer.get('k'))).toBe(`a${'x'.repeat(40)}`);
    await close();
  });

  it('is read as of the past without what is known of the present being lost, or changed by who has read it', async () => {
    const { writer, calls, close } = await handles();
    for (let time = 1; time <= 20; time += 1) await add(writer, 'x', time);
    (await writer.get('k'))?.fill(0);
    expect(text(await writer.get('k', { asOf: 15 }))).toBe('x'.repeat(15));
    await add(writer, 'y', 21);
    calls.folds = 0;
    expect(text(await writer.get('k'))).toBe(`${'x'.repeat(20)}y`);
    expect(calls.folds).toBe(1);
    await close();
  });

  it('counts only those that a log still keeps, and in a snapshot those that it kept then', async () => {
    const { writer, close } = await handles({ kind: 'log', log: { retainMs: 1 } });
    for (let time = 1; time <= 10; time += 1) await add(writer, 'o', time);
    for (let time = 1001; time <= 1010; time += 1) await add(writer, 'n', time);
    await add(writer, 'n', 1500);
    const snapshot = await writer.snapshot();
    const all = text(await snapshot.get('k'));
    await writer.compact();
    expect(text(await writer.get('k'))).toBe('n'.repeat(11));
    expect([all, text(await snapshot.get('k'))]).toEqual(Array(2).fill('o'.repeat(10) + 'n'.repeat(11)));
    await snapshot.close();
    await close();
  });

  it('is another one in another family', async () => {
    const { writer, close } = await handles();
    for (let timestamp = 1; timestamp <= 10; timestamp += 1) {
      const row = { type: 'merge', key: 'k' } as const;
      await writer.write(
        [
          { ...row, value: 'x' },
          { ...row, value: 'y', family: 'other' },
        ],
        { timestamp },
      );
    }
    expect(text(await writer.get('k'))).toBe('x'.repeat(10));
    expect(text(await writer.get('k', { family: 'other' }))).toBe('y'.repeat(10));
    await close();
  });
});

describe('a key that another process writes, merges and truncates', () => {
  const TTL_MICROS = 1000;
  const WRITES = {
    put: { type: 'put', key: 'k', value: 'p' },
    del: { type: 'del', key: 'k' },
    deleteRange: { type: 'deleteRange', start: 'a', end: 'z' },
    wait: { type: 'put', key: '~', value: '' },
  } as const;
  const step = fc.oneof(
    { weight: 3, arbitrary: fc.record({ merges: fc.integer({ min: 1, max: 9 }) }) },
    {
      weight: 3,
      arbitrary: fc.record({ readBack: fc.nat(3), by: fc.constantFrom('get', 'scan', 'reverse') }),
    },
    { weight: 2, arbitrary: fc.constantFrom('put', 'del', 'deleteRange', 'wait', 'truncate', 'compact') },
  );

  /** The value of the key after every commit. */
  class Past {
    readonly values: [timestamp: number, value: string | undefined][] = [];
    now = 0;
    #written = 0;
    readonly #ttlMicros: number;

    constructor(ttlMicros: number) {
      this.#ttlMicros = ttlMicros;
    }

    /** Takes in the next commit and returns its timestamp. */
    next(type: keyof typeof WRITES | 'merge', operand = ''): number {
      this.now += type === 'wait' ? 0.6 * TTL_MICROS : 1;
      const old = this.now - this.#written < this.#ttlMicros ? this.values.at(-1)?.[1] : undefined;
      const after = {
        put: 'p',
        del: undefined,
        deleteRange: undefined,
        wait: old,
        merge: (old ?? '') + operand,
      };
      this.values.push([this.now, after[type]]);
      if (type !== 'wait') this.#written = this.now;
      return this.now;
    }
  }

  it.each([0, TTL_MICROS])('has the value of all its operands: ttl=%i', async (ttlMicros) => {
    const property = fc.property(fc.array(step, { minLength: 15, maxLength: 40 }), async (steps) => {
      const merging = { compaction: 'auto', tuning: { threads: 0, deltaRuns: 2 } } as const;
      const { writer, reader, close } = await handles({ ttlMs: ttlMicros / 1000 }, merging);
      const past = new Past(ttlMicros || Number.POSITIVE_INFINITY);
      let horizon = 0;
      for (const next of ['put' as const, ...steps]) {
        if (next === 'compact') await writer.compact();
        else if (next === 'truncate') {
          horizon = past.now;
          await writer.truncateHistory(horizon);
        } else if (typeof next === 'string')
          await writer.write([WRITES[next]], { timestamp: past.next(next) });
        else if ('merges' in next)
          for (let count = 0; count < next.merges; count += 1)
            await add(writer, `${count},`, past.next('merge', `${count},`));
        else {
          const [asOf, value] = past.values.at(-1 - next.readBack) ?? [-1];
          if (asOf < horizon) continue;
          const at = { asOf, atLeast: 'latest' } as const;
          if (next.by === 'get') expect(text(await reader.get('k', at))).toBe(value);
          else {
            const rows = await rowsOf(reader.scan({ ...at, lt: 'l', reverse: next.by === 'reverse' }));
            expect(rows).toEqual(value === undefined ? [] : [`k=${value}`]);
          }
        }
      }
      await close();
    });
    await fc.assert(property, { numRuns: 40 });
  });
});
