/** Garbage collection: deletes what nothing references, and nothing else. */
import { subscribe, unsubscribe } from 'node:diagnostics_channel';
import { ClorthoError, idAtTime, systemClock } from '@clortho/base';
import { objectKey } from '@clortho/manifest';
import type { ObjectStore } from '@clortho/object-store';
import { virtualClock } from '@clortho/testkit';
import { describe, expect, it, onTestFinished } from 'vitest';
import { type OpenOptions, open, type Store } from '../src/index.ts';
import { codeOf, rowsOf, text } from './support/answers.ts';
import {
  type Gate,
  hookedObjects,
  hookedRegisters,
  newBackends,
  newGate,
  objectKeys,
} from './support/backends.ts';
import { withTime } from './support/with-time.ts';

const quiet: OpenOptions = { compaction: 'manual', tuning: { threads: 0, blockBytes: 64, fileBytes: 300 } };

async function liveObjects(store: Store): Promise<string[]> {
  const { shards } = await store.stats();
  return shards.flatMap(({ families }) => families.flatMap(({ entries }) => entries.map(({ id }) => id)));
}

describe('gc', () => {
  it('deletes what is written after a clock that was ahead has been set right', async () => {
    const [clock, dayUs] = [virtualClock(), 86_400_000_000];
    await using store = await open('memory:', { ...quiet, ...newBackends(), clock });
    clock.shiftNow(dayUs);
    await store.put('key', 'ahead');
    clock.shiftNow(-dayUs);
    for (let index = 0; index < 10; index += 1) await store.put('key', `${index}`);
    await store.compact();
    const collect = () => clock.advance(1000).then(() => store.gc());
    await collect();
    expect((await collect()).objectsWaiting).toBe(1);
    expect(text(await store.get('key'))).toBe('9');
  });

  it('deletes much garbage in parts, while it lists it', async () => {
    const [clock, backends, parts] = [virtualClock(), newBackends(), [] as number[]];
    const objects: ObjectStore = {
      ...hookedObjects(backends.objects, () => undefined),
      delete: (keys) => backends.objects.delete(keys).then(() => void parts.push(keys.length)),
    };
    await using store = await open('memory:', { ...quiet, ...backends, objects, clock });
    for (let ms = 1; ms <= 9000; ms += 1) await objects.put(objectKey(idAtTime(ms)), Uint8Array.of(1, 2));
    expect(await store.gc()).toMatchObject({ objectsDeleted: 9000, bytesDeleted: 18_000 });
    expect(parts).toEqual([8000, 1000]);
    expect(await objectKeys(objects, 'sst/')).toEqual([]);
  });

  it('deletes what compaction replaced, after one pass of grace, and keeps what is live', async () => {
    const clock = virtualClock();
    const backends = newBackends();
    const store = await open('memory:', { ...quiet, ...backends, clock, shards: 2 });
    for (let index = 0; index < 70; index += 1) await store.put(Uint8Array.of(index * 3), `${index}`);
    const before = await objectKeys(backends.objects, 'sst/');
    await store.compact();
    await clock.advance(1000);
    const first = await store.gc();
    expect(first.objectsDeleted).toBe(0);
    expect(first.objectsWaiting).toBeGreaterThanOrEqual(before.length);
    await clock.advance(1000);
    const second = await store.gc();
    expect(second.objectsDeleted).toBeGreaterThanOrEqual(before.length);
    expect(second.bytesDeleted).toBeGreaterThan(0);
    const kept = (await objectKeys(backends.objects, 'sst/')).map((key) => key.slice(4, 30)).sort();
    expect(kept).toEqual((await liveObjects(store)).sort());
    expect((await rowsOf(store.scan())).length).toBe(70);
    await store.close();
    const again = await open('memory:', { ...quiet, ...backends, clock });
    expect((await rowsOf(again.scan())).length).toBe(70);
    expect(await codeOf(() => again.gc())).toBe('none');
    await again.close();
  });

  it('empties a full disk of what a snapshot held, however often the floor was raised meanwhile', async () => {
    const clock = virtualClock();
    const backends = newBackends();
    let isFull = false;
    const objects = hookedObjects(backends.objects, (call, key) => {
      if (call === 'delete' && key.startsWith('sst/')) isFull = false;
      if (call === 'put' && isFull) throw new ClorthoError('CLORTHO_UNAVAILABLE', 'the disk is full');
    });
    const store = await open('memory:', {
      ...quiet,
      ...backends,
      objects: { ...objects, isLocal: true },
      clock,
    });
    const collect = () => clock.advance(2).then(() => store.gc());
    for (const key of ['a', 'b']) await store.put(key, 'v');
    const snapshot = await store.snapshot();
    await store.compact();
    await collect();
    await collect();
    isFull = true;
    let code = 'none';
    for (let pass = 0; pass < 2000 && code === 'none'; pass += 1) code = await codeOf(collect);
    expect(code).toBe('CLORTHO_UNAVAILABLE');
    await snapshot.close();
    expect((await collect()).objectsDeleted).toBeGreaterThanOrEqual(2);
    expect(await rowsOf(store.scan())).toEqual(['a=v', 'b=v']);
    await store.close();
  });

  it('takes nothing from a writer in flight: it uploads again and commits', async () => {
    for (const collectorIsWriter of [true, false]) {
      const clock = virtualClock();
      const backends = newBackends();
      const stalled: { gate: Gate | undefined } = { gate: undefined };
      const lazy = { ...quiet, ...backends, clock, refreshMs: 1e9 };
      const objects = hookedObjects(backends.objects, (call) =>
        call === 'put' ? stalled.gate?.wait() : undefined,
      );
      const writer = await open('memory:', { ...lazy, objects });
      const collector = collectorIsWriter ? writer : await open('memory:', lazy);
      await writer.put('before', '1');
      const gate = newGate();
      stalled.gate = gate;
      const writing = writer.put('stalled', 'v');
      await gate.reached;
      for (let pass = 0; pass < 4; pass += 1) {
        await clock.advance(86_400_000);
        await collector.gc();
      }
      stalled.gate = undefined;
      gate.open();
      await withTime(clock, writing);
      for (let pass = 0; pass < 4; pass += 1) {
        await clock.advance(1000);
        await collector.gc();
      }
      const reader = await open('memory:', lazy);
      expect(await rowsOf(reader.scan())).toEqual(['before=1', 'stalled=v']);
      await reader.close();
      await collector.close();
      await writer.close();
    }
  });

  it('takes nothing from a writer whose object was deleted between its upload and its commit', async () => {
    const clock = virtualClock();
    const backends = newBackends();
    const gate = newGate();
    let isStalling = false;
    const hooked = hookedObjects(backends.objects, () => undefined);
    const objects = {
      ...hooked,
      counters: hooked.counters,
      put: async (key: string, bytes: Uint8Array) => {
        await backends.objects.put(key, bytes);
        if (isStalling && key.startsWith('sst/')) {
          isStalling = false;
          await gate.wait();
        }
      },
    };
    const writer = await open('memory:', { ...quiet, ...backends, objects, clock });
    const collector = await open('memory:', { ...quiet, ...backends, clock });
    isStalling = true;
    const writing = writer.put('k', 'v');
    await gate.reached;
    const [orphan] = await objectKeys(backends.objects, 'sst/');
    for (let pass = 0; pass < 3; pass += 1) {
      await clock.advance(1000);
      await collector.gc();
    }
    expect(await objectKeys(backends.objects, 'sst/')).toEqual([]);
    gate.open();
    await withTime(clock, writing);
    const now = await objectKeys(backends.objects, 'sst/');
    expect(now).toHaveLength(1);
    expect(now[0]).not.toBe(orphan);
    expect(text(await collector.get('k', { atLeast: 'latest' }))).toBe('v');
    await Promise.all([writer.close(), collector.close()]);
  });

  it('of two handles at once, with writers and compaction beside them, loses nothing', async () => {
    const clock = virtualClock();
    const backends = newBackends();
    const options = { ...quiet, ...backends, clock, shards: 2 };
    const stores = await Promise.all([1, 2].map(() => open('memory:', options)));
    for (let round = 0; round < 8; round += 1) {
      await Promise.all(
        stores.flatMap((store, index) => [
          store.put(Uint8Array.of(round, index), `${round}`),
          store.put(Uint8Array.of(200 + round, index), `${round}`),
        ]),
      );
      await clock.advance(500);
      const compacting = Promise.allSettled(stores.map((store) => store.compact()));
      const collecting = Promise.all(stores.map((store) => store.gc()));
      await clock.advance(500);
      await Promise.all([compacting, collecting]);
    }
    for (const store of stores) expect(await rowsOf(store.scan({ atLeast: 'latest' }))).toHaveLength(32);
    await Promise.all(stores.map((store) => store.close()));
  });

  it('goes on without a snapshot that was closed, and collected by another, while it looked at it', async () => {
    const clock = virtualClock();
    const backends = newBackends();
    const gate = newGate();
    let isStalling = false;
    const objects = hookedObjects(backends.objects, (call, key) =>
      isStalling && call === 'get' && key.startsWith('pin/') ? gate.wait() : undefined,
    );
    const writer = await open('memory:', { ...quiet, ...backends, clock });
    const collector = await open('memory:', { ...quiet, ...backends, objects, clock });
    await writer.put('k', 'v');
    const snapshot = await writer.snapshot();
    isStalling = true;
    const collecting = collector.gc();
    await gate.reached;
    await snapshot.close();
    for (let pass = 0; pass < 3; pass += 1) {
      await clock.advance(1000);
      await writer.gc();
    }
    expect(await objectKeys(backends.objects, 'pin/')).toEqual([]);
    gate.open();
    expect((await collecting).objectsDeleted).toBe(0);
    expect(text(await collector.get('k', { atLeast: 'latest' }))).toBe('v');
    await Promise.all([writer.close(), collector.close()]);
  });

  it('lets a merge commit that takes longer than many passes, of this process or of another', async () => {
    for (const isOwn of [true, false]) {
      const clock = virtualClock();
      const backends = newBackends();
      let isSlow = false;
      const objects = hookedObjects(backends.objects, async (call, key) => {
        if (isSlow && call === 'put' && key.startsWith('sst/')) await clock.sleep(100);
      });
      const tuning = { ...quiet.tuning, fileBytes: 1500 };
      const merging = await open('memory:', { ...quiet, ...backends, objects, clock, tuning, refreshMs: 50 });
      const other = await open('memory:', { ...quiet, ...backends, clock, refreshMs: 50 });
      const rows = Array.from({ length: 100 }, (_, index) => `k${String(index).padStart(3, '0')}`);
      for (let round = 0; round < 3; round += 1) {
        await withTime(
          clock,
          merging.write(rows.map((key) => ({ type: 'put', key, value: `${round}${'v'.repeat(40)}` }))),
        );
      }
      // A collector that has just begun shows nobody what it will take; one at work raises the floor with every pass.
      for (let pass = 0; pass < 2; pass += 1) {
        await clock.advance(1000);
        await (isOwn ? merging : other).gc();
      }
      isSlow = true;
      let isOver = false;
      let passes = 0;
      const collecting = (async (): Promise<void> => {
        for (; !isOver; passes += 1) {
          await clock.sleep(isOwn ? 150 : 1000);
          await (isOwn ? merging : other).gc();
        }
      })();
      const merged = await withTime(clock, merging.compact(), 10);
      isOver = true;
      await withTime(clock, collecting, 10);
      expect(merged.jobs).toBe(1);
      expect(passes).toBeGreaterThanOrEqual(isOwn ? 10 : 2);
      isSlow = false;
      for (let pass = 0; pass < 3; pass += 1) {
        await clock.advance(1000);
        await other.gc();
      }
      const kept = (await objectKeys(backends.objects, 'sst/')).map((key) => key.slice(4, 30)).sort();
      expect(kept).toEqual((await liveObjects(merging)).sort());
      expect(await rowsOf(other.scan({ atLeast: 'latest' }))).toHaveLength(100);
      await Promise.all([merging.close(), other.close()]);
    }
  });

  it('lets a merge commit that reads for many passes of another process after it wrote a file', async () => {
    const clock = virtualClock();
    const backends = newBackends();
    let inputs: readonly string[] = [];
    const objects = hookedObjects(backends.objects, async (call, key) => {
      if (call === 'get' && inputs.includes(key)) await clock.sleep(4000);
    });
    const tuning = { threads: 0, blockBytes: 4096, fileBytes: 300 };
    const options = { ...quiet, ...backends, clock, tuning, refreshMs: 50 };
    const filling = await open('memory:', options);
    const keys = Array.from({ length: 60_000 }, (_, index) => `k${String(index).padStart(6, '0')}`);
    const fills = keys.map((key, index) => ({ type: 'put', key, value: `${Math.sin(index)}` }) as const);
    await withTime(clock, filling.write(fills), 10);
    await withTime(clock, filling.write([{ type: 'put', key: keys[1] as string, value: 'w' }]), 10);
    // Of all that is read, only the first rows are written.
    await withTime(clock, filling.write(keys.slice(15).map((key) => ({ type: 'del', key }))), 10);
    await withTime(clock, filling.close(), 10);
    const merging = await withTime(clock, open('memory:', { ...options, objects, cacheBytes: 1 }), 10);
    const other = await withTime(clock, open('memory:', options), 10);
    for (let pass = 0; pass < 2; pass += 1) {
      await clock.advance(1000);
      await withTime(clock, other.gc(), 10);
    }
    await withTime(clock, merging.truncateHistory(clock.now()), 10);
    inputs = await objectKeys(backends.objects, 'sst/');
    let isOver = false;
    let passes = 0;
    const collecting = (async (): Promise<void> => {
      for (; !isOver; passes += 1) {
        await clock.sleep(1000);
        await other.gc();
      }
    })();
    const merged = await withTime(clock, merging.compact(), 10);
    isOver = true;
    await withTime(clock, collecting, 10);
    expect(merged.jobs).toBe(1);
    expect(passes).toBeGreaterThan(3);
    expect(await rowsOf(other.scan({ atLeast: 'latest' }))).toHaveLength(15);
    await withTime(clock, Promise.all([merging.close(), other.close()]), 10);
  });

  it.each([
    ['begins again', 1, 'none', 2],
    ['gives up in the end', 9, 'CLORTHO_CONFLICT', 4],
  ])('compact() that two passes of another process overtake %s', async (_, times, code, merges) => {
    const [clock, backends] = [virtualClock(), newBackends()];
    const options = { ...quiet, ...backends, clock };
    const collect = async (): Promise<void> => {
      await clock.sleep(5);
      await using other = await open('memory:', options);
      await other.gc();
      await clock.sleep(5);
      await other.gc();
    };
    const ended: unknown[] = [];
    const onJob = (message: unknown): void => void ended.push(message);
    subscribe('clortho:compaction', onJob);
    onTestFinished(() => void unsubscribe('clortho:compaction', onJob));
    let collected = 0;
    let isMerging = false;
    const registers = hookedRegisters(backends.registers, (call, _keys, when) => {
      const isFirstSwap = isMerging && call === 'swap' && when === 'before' && collected === ended.length;
      return isFirstSwap && ++collected <= times && collect();
    });
    await using store = await open('memory:', { ...options, registers });
    for (const value of ['old', 'new'])
      await store.write(Array.from({ length: 100 }, (_, row) => ({ type: 'put', key: `${row}`, value })));
    isMerging = true;
    expect([await codeOf(() => withTime(clock, store.compact(), 5)), ended.length]).toEqual([code, merges]);
    expect(await rowsOf(store.scan())).toHaveLength(100);
  });

  it('deletes nothing while everything is held', async () => {
    const clock = virtualClock();
    const backends = newBackends();
    const gate = newGate();
    let isStalling = false;
    const objects = hookedObjects(backends.objects, (call, key) =>
      isStalling && call === 'put' && key.startsWith('pin/') ? gate.wait() : undefined,
    );
    const reader = await open('memory:', { ...quiet, ...backends, objects, clock });
    const writer = await open('memory:', { ...quiet, ...backends, clock });
    for (let index = 0; index < 5; index += 1) await writer.put(`k${index}`, `${index}`);
    isStalling = true;
    const taking = reader.snapshot();
    await gate.reached;
    await writer.compact(); // Nothing names the files that it is about to pin.
    const before = await objectKeys(backends.objects);
    for (let pass = 0; pass < 3; pass += 1) {
      await clock.advance(1000);
      expect((await withTime(clock, writer.gc(), 50)).objectsDeleted).toBe(0);
    }
    expect(await objectKeys(backends.objects)).toEqual(before);
    // A pass waits for a hold that ends soon.
    await backends.objects.put(objectKey(idAtTime(Math.floor(clock.now() / 1000) + 1)), Uint8Array.of(1));
    const collecting = writer.gc();
    await clock.advance(500);
    gate.open();
    expect((await withTime(clock, collecting, 50)).sessions).toBe(1);
    expect((await collecting).objectsWaiting).toBeGreaterThan(0);
    const snapshot = await taking;
    expect(await rowsOf(snapshot.scan())).toHaveLength(5);
    await snapshot.close();
    await Promise.all([reader.close(), writer.close()]);
  });

  it('lets a reader whose files vanished start over, and a scan go on at its own time', async () => {
    const clock = virtualClock();
    const backends = newBackends();
    const lazy = { ...quiet, ...backends, clock, refreshMs: 1e9, cacheBytes: 0, tableBytes: 0 };
    const writer = await open('memory:', { ...quiet, ...backends, clock });
    for (let index = 0; index < 40; index += 1)
      await writer.put(`k${String(index).padStart(2, '0')}`, `${index}`);
    const reader = await open('memory:', lazy);
    const scan = reader.scan();
    const first = await scan.next();
    for (let index = 0; index < 40; index += 1) await writer.put(`k${String(index).padStart(2, '0')}`, 'new');
    await writer.compact();
    for (let pass = 0; pass < 3; pass += 1) {
      await clock.advance(1);
      await writer.gc();
    }
    expect(text(first.value?.value)).toBe('0');
    const rest = await rowsOf(scan);
    expect(rest).toEqual(
      Array.from({ length: 39 }, (_, index) => `k${String(index + 1).padStart(2, '0')}=${index + 1}`),
    );
    expect(text(await reader.get('k07'))).toBe('new');
    await Promise.all([reader.close(), writer.close()]);
  });

  it('lets a refresh whose checkpoint vanished read the heads again', async () => {
    const clock = virtualClock();
    const backends = newBackends();
    const writer = await open('memory:', { ...quiet, ...backends, clock });
    let gate: Gate | undefined;
    const objects = hookedObjects(backends.objects, (call, key) =>
      call === 'get' && key.startsWith('checkpoint/') ? gate?.wait() : undefined,
    );
    const reader = await open('memory:', { ...quiet, ...backends, objects, clock, refreshMs: 1e9 });
    for (let index = 0; index < 40; index += 1) await writer.put(`k${index}`, 'v');
    gate = newGate();
    const reached = gate;
    const reading = reader.get('k39', { atLeast: 'latest' });
    await reached.reached;
    const stale = await objectKeys(backends.objects, 'checkpoint/');
    for (let index = 0; index < 300; index += 1) await writer.put(`k${index}`, 'w');
    await writer.compact();
    for (let pass = 0; pass < 3; pass += 1) {
      await clock.advance(1000);
      await writer.gc();
    }
    const present = new Set(await objectKeys(backends.objects, 'checkpoint/'));
    expect(stale.some((key) => !present.has(key))).toBe(true);
    gate = undefined;
    reached.open();
    expect(text(await reading)).toBe('w');
    await Promise.all([reader.close(), writer.close()]);
  });
});

it('commits go on beside a checkpoint whose reply is late, and do not name it once it was collected', async () => {
  const [clock, backends, gate] = [virtualClock(), newBackends(), newGate()];
  let late: string | undefined;
  const put: ObjectStore['put'] = async (key, bytes) => {
    await backends.objects.put(key, bytes);
    if (!key.startsWith('checkpoint/') || late !== undefined) return;
    late = key;
    await gate.wait();
  };
  const objects = { ...hookedObjects(backends.objects, () => undefined), put };
  await using store = await open('memory:', { ...quiet, ...backends, objects, clock });
  for (let index = 0; index < 20; index += 1) await store.put(`k${index}`, 'v');
  await gate.reached;
  for (let pass = 0; pass < 2; pass += 1) await clock.advance(100).then(() => store.gc());
  expect(await objectKeys(backends.objects, 'checkpoint/')).toEqual([]);
  gate.open();
  await systemClock.sleep(0);
  await store.put('last', 'v');
  expect(await objectKeys(backends.objects, 'checkpoint/')).toHaveLength(1);
  await using other = await open('memory:', { ...quiet, ...backends, clock });
  expect(await rowsOf(other.scan())).toHaveLength(21);
});

it('a collector that cannot read what a snapshot holds deletes nothing of it', async () => {
  const clock = virtualClock();
  const backends = newBackends();
  const objects = hookedObjects(backends.objects, (call, key) => {
    if (call === 'get' && key.startsWith('pin/'))
      throw new ClorthoError('CLORTHO_CORRUPT', 'damaged on the way');
  });
  const options = { ...quiet, ...backends, clock, cacheBytes: 0, tableBytes: 0 };
  const writer = await open('memory:', options);
  const collector = await open('memory:', { ...options, objects });
  await writer.put('k', 'old');
  const snapshot = await writer.snapshot();
  await writer.put('k', 'new');
  await writer.compact();
  for (let pass = 0; pass < 4; pass += 1) {
    await clock.advance(1000);
    expect(await codeOf(() => collector.gc())).toBe('CLORTHO_CORRUPT');
  }
  expect(text(await snapshot.get('k'))).toBe('old');
  await withTime(clock, Promise.all([writer.close(), collector.close()]));
});

it.each([
  ['a', 'shard/000000/head'],
  ['z', 'shard/000001/head'],
])('spares the upload of %s where a pass has raised the floor of the other shard only', async (key, head) => {
  const clock = virtualClock();
  const backends = newBackends();
  const options = { ...quiet, ...backends, clock, shards: ['m'] };
  const other = await open('memory:', options);
  const gate = newGate();
  const stalling = hookedRegisters(backends.registers, (call) => call === 'swap' && gate.wait());
  const writer = await open('memory:', { ...options, registers: stalling });
  // Whoever loses races for all heads goes on one by one.
  const failing = hookedRegisters(backends.registers, async (call, keys, when) => {
    if (call !== 'swap' || when !== 'before') return;
    if (keys.length > 1) await other.put('other', '');
    else if (keys[0] === head) throw new ClorthoError('CLORTHO_CLOSED', 'no connection');
  });
  const collector = await open('memory:', { ...options, registers: failing });
  const writing = writer.put(key, 'v');
  await gate.reached;
  await clock.advance(1000);
  await collector.gc();
  await clock.advance(1000);
  expect(await codeOf(() => withTime(clock, collector.gc()))).toBe('CLORTHO_CLOSED');
  await other.gc();
  gate.open();
  await withTime(clock, writing);
  expect(text(await other.get(key, { atLeast: 'latest' }))).toBe('v');
  await Promise.all([other, writer, collector].map((store) => store.close()));
});
