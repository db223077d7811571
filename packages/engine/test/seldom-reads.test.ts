/** Ways of reads, and of the work beside them, that take several things to come together. */
import { SHARD_MAP_KEY } from '@clortho/manifest';
import { virtualClock } from '@clortho/testkit';
import { describe, expect, it } from 'vitest';
import { type OpenOptions, open } from '../src/index.ts';
import { rowsOf, text } from './support/answers.ts';
import { hookedObjects, hookedRegisters, newBackends, newGate } from './support/backends.ts';
import { withTime } from './support/with-time.ts';

const tuning = { threads: 0, blockBytes: 64, headFileBytes: 0 };
const quiet: OpenOptions = { compaction: 'manual', refreshMs: 3_600_000, tuning };

describe('a key that is known to have no row', () => {
  it('stays so when the runs of others were passed, and no longer once one has it', async () => {
    const options = { ...quiet, ...newBackends() };
    const writer = await open('memory:', options);
    const around = () => writer.write(['a', 'z'].map((key) => ({ type: 'put', key, value: 'v' })));
    await around();
    await writer.compact();
    const reader = await open('memory:', { ...options, tableBytes: 0 });
    for (let read = 0; read < 3; read += 1) expect(await reader.get('k')).toBeUndefined();
    await around();
    expect(await reader.get('k', { atLeast: 'latest' })).toBeUndefined();
    await writer.put('k', 'new');
    await around();
    expect(text(await reader.get('k', { atLeast: 'latest' }))).toBe('new');
    await Promise.all([writer.close(), reader.close()]);
  });
});

describe('garbage collection', () => {
  it('beside a split and an upload loses no row', async () => {
    const clock = virtualClock();
    const backends = newBackends();
    const gate = newGate();
    let isStalling = false;
    const stalling = hookedRegisters(backends.registers, (call, _, when) =>
      isStalling && call === 'swap' && when === 'before' ? gate.wait() : undefined,
    );
    const options = { ...quiet, ...backends, clock };
    const other = await open('memory:', options);
    const writer = await open('memory:', { ...options, registers: stalling });
    let looks = Number.NEGATIVE_INFINITY;
    const registers = hookedRegisters(backends.registers, async (call, keys, when) => {
      if (call === 'read' && when === 'after' && keys.join() === SHARD_MAP_KEY && ++looks === 1)
        await other.splitShard(0, 'm');
    });
    const collector = await open('memory:', { ...options, registers });
    isStalling = true;
    const written = writer.write(['a', 'z'].map((key) => ({ type: 'put', key, value: 'v' })));
    await gate.reached;
    await clock.advance(10);
    await collector.gc();
    await clock.advance(10);
    looks = 0;
    expect((await collector.gc()).objectsDeleted).toBe(1);
    gate.open();
    await withTime(clock, written);
    expect(await rowsOf(other.scan({ atLeast: 'latest' }))).toEqual(['a=v', 'z=v']);
    expect((await other.verify()).findings).toEqual([]);
    await Promise.all([other, writer, collector].map((store) => store.close()));
  });
});

describe('truncating', () => {
  it('drops nothing while a snapshot is being taken', async () => {
    const backends = newBackends();
    const options = {
      ...quiet,
      ...backends,
      time: 'external',
      tuning: { ...tuning, historyBucketMs: 1 },
    } as const;
    const store = await open('memory:', options);
    for (const timestamp of [1000, 2000, 3000]) await store.put('k', `${timestamp}`, { timestamp });
    await store.compact();
    const gate = newGate();
    const objects = hookedObjects(backends.objects, (call, key) =>
      call === 'put' && key.startsWith('pin/') ? gate.wait() : undefined,
    );
    const other = await open('memory:', { ...options, objects });
    const taken = other.snapshot();
    await gate.reached;
    expect(await store.truncateHistory(3000)).toMatchObject({ filesDropped: 0, objectsDeleted: 0 });
    gate.open();
    expect(text(await (await taken).get('k', { asOf: 1000 }))).toBe('1000');
    await other.close();
    expect((await store.truncateHistory(3000)).filesDropped).toBeGreaterThan(0);
    await store.close();
  });
});

describe('opening', () => {
  it('finds the store that another process has created and written to meanwhile', async () => {
    const backends = newBackends();
    let isFirst = true;
    const objects = hookedObjects(backends.objects, async (call) => {
      if (call !== 'list' || !isFirst) return;
      isFirst = false;
      const other = await open('memory:', { ...quiet, ...backends });
      await other.put('k', 'v');
      await other.close();
    });
    const store = await open('memory:', { ...quiet, ...backends, objects });
    expect(await rowsOf(store.scan())).toEqual(['k=v']);
    await store.close();
  });
});
