/** Reads that are given up while a file is on its way: the caller hears of it at once. */
import { isDeepStrictEqual } from 'node:util';
import { abortable, systemClock } from '@clortho/base';
import { describe, expect, it } from 'vitest';
import { open, type Store, type Transaction } from '../src/index.ts';
import { codeOf, rowsOf, text } from './support/answers.ts';
import {
  contentsOf,
  hookedObjects,
  hookedRegisters,
  newBackends,
  newGate,
  objectKeys,
} from './support/backends.ts';

it('a read is aborted while its file is being opened', async () => {
  const backends = newBackends();
  const options = { ...backends, compaction: 'manual', tuning: { threads: 0 } } as const;
  const writer = await open('memory:', options);
  await writer.put('k', 'v');
  await writer.close();
  const gate = newGate();
  let isStalling = false;
  const objects = hookedObjects(backends.objects, (call, key) =>
    isStalling && call === 'get' && key.startsWith('sst/') ? gate.wait() : undefined,
  );
  const store = await open('memory:', { ...options, objects });
  isStalling = true;
  const reads = [
    (signal: AbortSignal) => store.get('k', { signal }),
    (signal: AbortSignal) => store.getMany(['k', 'l'], { signal }),
    (signal: AbortSignal) => rowsOf(store.scan({ signal })),
    (signal: AbortSignal) => store.transact((tx) => tx.get('k', { signal })),
    (signal: AbortSignal) => store.transact((tx) => tx.get('k'), { signal }),
    (signal: AbortSignal) => store.transact((tx) => tx.getMany(['k']), { signal }),
    (signal: AbortSignal) => store.transact((tx) => rowsOf(tx.scan()), { signal }),
    (signal: AbortSignal) => store.warm({ signal }),
    (signal: AbortSignal) => store.history('k', { signal }).next(),
    (signal: AbortSignal) => store.put('k', 'w', { ifAbsent: true, signal }),
  ];
  for (const read of reads) {
    const stop = new AbortController();
    const code = codeOf(() => read(stop.signal));
    await gate.reached;
    await systemClock.sleep(5);
    stop.abort();
    expect([read.toString(), await code]).toEqual([read.toString(), 'CLORTHO_ABORTED']);
  }
  gate.open();
  expect(text(await store.get('k'))).toBe('v');
  await store.close();
});

it('a history is given up between two versions, and ends with its store or snapshot', async () => {
  const store = await open('memory:', { compaction: 'manual' });
  for (const value of ['1', '2', '3']) await store.put('k', value);
  const snapshot = await store.snapshot();
  const stop = new AbortController();
  const { signal } = stop;
  const begun = [
    store.history('k', { signal }),
    snapshot.history('k', { signal }),
    snapshot.history('k'),
    store.history('k'),
  ];
  for (const history of begun) expect(text((await history.next()).value?.value)).toBe('3');
  stop.abort();
  await snapshot.close();
  const codes = [];
  for (const history of begun.slice(0, 3)) codes.push(await codeOf(() => history.next()));
  await store.close();
  codes.push(await codeOf(() => begun[3]?.next()));
  expect(codes).toEqual(['CLORTHO_ABORTED', 'CLORTHO_ABORTED', 'CLORTHO_CLOSED', 'CLORTHO_CLOSED']);
});

it('a read is aborted while it waits for the newest commits', async () => {
  const backends = newBackends();
  const gate = newGate();
  let isStalling = false;
  const registers = hookedRegisters(backends.registers, (call) =>
    isStalling && call === 'read' ? gate.wait() : undefined,
  );
  const store = await open('memory:', {
    ...backends,
    registers,
    compaction: 'manual',
    tuning: { threads: 0 },
  });
  await store.put('k', 'v');
  isStalling = true;
  const atLeast = 'latest';
  const reads = [
    (signal: AbortSignal) => store.get('k', { atLeast, signal }),
    (signal: AbortSignal) => store.getMany(['k'], { atLeast, signal }),
    (signal: AbortSignal) => rowsOf(store.scan({ atLeast, signal })),
    (signal: AbortSignal) => store.history('k', { atLeast, signal }).next(),
  ];
  for (const read of reads) {
    const stop = new AbortController();
    const code = codeOf(() => read(stop.signal));
    await gate.reached;
    stop.abort();
    expect([read.toString(), await code]).toEqual([read.toString(), 'CLORTHO_ABORTED']);
  }
  gate.open();
  await store.close();
});

it('opening is given up while a backend does not answer, and creates nothing when it does', async () => {
  const backends = newBackends();
  const gate = newGate();
  const registers = hookedRegisters(backends.registers, () => gate.wait());
  const stop = new AbortController();
  const code = codeOf(() => open('memory:', { ...backends, registers, signal: stop.signal }));
  await gate.reached;
  stop.abort();
  expect(await code).toBe('CLORTHO_ABORTED');
  gate.open();
  await systemClock.sleep(20);
  expect(await codeOf(() => open('memory:', { ...backends, signal: stop.signal }))).toBe('CLORTHO_ABORTED');
  expect(await contentsOf(backends)).toEqual({});
});

it.each([
  [false, 'sst/'],
  [true, 'checkpoint/'],
])('every read of an opening hears of its abort; the store is there: %s', async (isThere, read) => {
  const options = { compaction: 'manual', tuning: { threads: 0, tailEdits: 0 } } as const;
  const heard: [key: string, isAborted: boolean | undefined][] = [];
  for (let nth = 0; heard.length === nth; nth += 1) {
    const backends = newBackends();
    if (isThere) {
      await using writer = await open('memory:', { ...options, ...backends });
      await writer.put('k', 'v');
    }
    const stop = new AbortController();
    let before = nth;
    const abortAt = (key: string, signal: AbortSignal | undefined): void => {
      if (before-- !== 0) return;
      stop.abort();
      heard.push([key, signal?.aborted]);
    };
    const objects = hookedObjects(backends.objects, (_, key, signal) => abortAt(key, signal));
    const registers = hookedRegisters(backends.registers, (call, keys, when, signal) => {
      if (call === 'read' && when === 'before') abortAt(keys.join(), signal);
    });
    const code = await codeOf(async () => {
      const store = await open('memory:', { ...options, objects, registers, signal: stop.signal });
      before = -1;
      stop.abort();
      await store.put('k', 'v');
      await store.close();
    });
    expect(code).toBe(heard.length > nth ? 'CLORTHO_ABORTED' : 'none');
  }
  expect(heard.map(([key]) => key).join(' ')).toContain(read);
  expect(heard.filter(([, isAborted]) => isAborted !== true)).toEqual([]);
});

it('the signal of opening means nothing to a store that is open', async () => {
  const stop = new AbortController();
  const store = await open('memory:', { signal: stop.signal });
  stop.abort();
  await store.put('k', 'v');
  expect(text(await store.get('k', { atLeast: 'latest' }))).toBe('v');
  await store.close();
});

it('garbage collection is given up while it lists, and deletes nothing afterwards', async () => {
  const backends = newBackends();
  const gate = newGate();
  let isStalling = false;
  const objects = hookedObjects(backends.objects, (call) =>
    isStalling && call === 'list' ? gate.wait() : undefined,
  );
  const tuning = { threads: 0, headFileBytes: 0 };
  const store = await open('memory:', { ...backends, objects, compaction: 'manual', tuning });
  for (const value of ['1', '2', '3']) await store.put('k', value);
  await store.compact();
  await systemClock.sleep(2);
  await store.gc();
  const before = await objectKeys(backends.objects);
  isStalling = true;
  const stop = new AbortController();
  const code = codeOf(() => store.gc({ signal: stop.signal }));
  await gate.reached;
  stop.abort();
  expect(await code).toBe('CLORTHO_ABORTED');
  gate.open();
  await systemClock.sleep(20);
  expect(await objectKeys(backends.objects)).toEqual(before);
  expect((await store.gc()).objectsDeleted).toBeGreaterThan(0);
  await store.close();
});

describe.each([
  ['a split', (store: Store, signal: AbortSignal) => store.splitShard(0, 'm', { signal })],
  [
    'a truncation at a time that is not closed yet',
    (store: Store, signal: AbortSignal, last: number) => store.truncateHistory(last + 1, { signal }),
  ],
  [
    'a truncation',
    async (store: Store, signal: AbortSignal, last: number) => store.truncateHistory(last, { signal }),
  ],
])('%s', (_, change) => {
  /** Aborts the change at its n-th call of the registers. Returns whether it had so many, its code, and whether it happened. */
  async function abortedAt(n: number): Promise<{ call?: string; code: unknown; isDone: boolean }> {
    const backends = newBackends();
    const stop = new AbortController();
    const met: string[] = [];
    let left = Number.POSITIVE_INFINITY;
    const registers = hookedRegisters(backends.registers, async (call, _keys, when) => {
      if (when !== 'before' || left-- !== 0) return;
      met.push(call);
      stop.abort();
      await systemClock.sleep(5);
    });
    const store = await open('memory:', { ...backends, registers, compaction: 'manual' });
    await store.put('k', '1');
    const { timestamp } = await store.put('k', '2');
    const before = await contentsOf(backends);
    await systemClock.sleep(3);
    left = n;
    const code = await change(store, stop.signal, timestamp).then(
      () => undefined,
      (error: { code: unknown }) => error.code,
    );
    left = Number.POSITIVE_INFINITY;
    await systemClock.sleep(20);
    const isDone = !isDeepStrictEqual(await contentsOf(backends), before);
    await store.close();
    return { ...(met[0] && { call: met[0] }), code, isDone };
  }

  it('is aborted and does not happen, or happens and says so, at whichever request the signal comes', async () => {
    const outcomes = [await abortedAt(0)];
    while (outcomes.at(-1)?.call !== undefined) outcomes.push(await abortedAt(outcomes.length));
    const sent = outcomes.findIndex(({ call }) => call === 'swap');
    expect(sent).toBeGreaterThan(0);
    expect(outcomes.map(({ code, isDone }) => [code, isDone])).toEqual(
      outcomes.map((_, n) => (n < sent ? ['CLORTHO_ABORTED', false] : [undefined, true])),
    );
  });
});

it.each([null, new AbortController()])(
  'what is no signal is refused before anything is changed: %s',
  async (given) => {
    const backends = newBackends();
    const store = await open('memory:', { ...backends, compaction: 'manual' });
    const { timestamp } = await store.put('k', 'v');
    const before = await contentsOf(backends);
    const options = { signal: given as unknown as AbortSignal };
    for (const call of [
      () => store.put('k', 'w', options),
      () => store.splitShard(0, 'm', options),
      () => store.truncateHistory(timestamp, options),
      () => store.compact(options),
    ])
      expect(await codeOf(call)).toBe('CLORTHO_INVALID');
    await store.close();
    expect(await contentsOf(backends)).toEqual(before);
  },
);

it('a compaction is aborted while it waits for another', async () => {
  const backends = newBackends();
  const gate = newGate();
  let isStalling = false;
  const objects = hookedObjects(backends.objects, () => (isStalling ? gate.wait() : undefined));
  const tuning = { threads: 0, headFileBytes: 0 };
  const store = await open('memory:', { ...backends, objects, compaction: 'manual', tuning });
  for (const value of ['1', '2']) await store.put('k', value);
  isStalling = true;
  const first = store.compact();
  await gate.reached;
  expect(await codeOf(() => store.compact({ signal: AbortSignal.timeout(20) }))).toBe('CLORTHO_ABORTED');
  gate.open();
  expect((await first).jobs).toBe(1);
  await store.close();
});

it('compact is given up while it waits for a merge of the background', async () => {
  const backends = newBackends();
  const gate = newGate();
  const options = { ...backends, refreshMs: 1e9, tuning: { threads: 0 } };
  await using writer = await open('memory:', { ...options, compaction: 'manual' });
  for (let key = 0; key < 10; key += 1) await writer.put(`${key}`, 'value');
  const objects = hookedObjects(backends.objects, (call, key) =>
    call === 'get' && key.startsWith('sst/') ? gate.wait() : undefined,
  );
  await using store = await open('memory:', { ...options, objects });
  await gate.reached;
  const code = codeOf(() => store.compact({ signal: AbortSignal.timeout(50) }));
  const first = await Promise.race([code, systemClock.sleep(2000)]);
  gate.open();
  expect(first).toBe('CLORTHO_ABORTED');
});

describe('a call that is given up', () => {
  const quiet = { compaction: 'manual', refreshMs: 1e9, tuning: { threads: 0 } } as const;

  it.each(
    Object.entries<(store: Store, signal: AbortSignal) => Promise<unknown>>({
      get: (store, signal) => store.get('k', { signal }),
      scan: (store, signal) => rowsOf(store.scan({ signal })),
      history: (store, signal) => store.history('k', { signal }).next(),
      warm: (store, signal) => store.warm({ signal }),
    }),
  )('does not leave a tail that never comes for the next one to wait for: %s', async (_, read) => {
    const backends = newBackends();
    await using writer = await open('memory:', { ...quiet, ...backends });
    await writer.put('k', 'v');
    const gate = newGate();
    let stalls = 1;
    const objects = hookedObjects(backends.objects, (_call, key, signal) =>
      key.startsWith('sst/') && stalls-- > 0 ? abortable(gate.wait(), signal) : undefined,
    );
    await using store = await open('memory:', { ...quiet, ...backends, objects });
    const stop = new AbortController();
    const code = codeOf(() => read(store, stop.signal));
    await gate.reached;
    stop.abort();
    expect(await code).toBe('CLORTHO_ABORTED');
    expect(text(await store.get('k'))).toBe('v');
  });

  it('again and again gets a tail in the end that takes longer than it waits', async () => {
    const backends = newBackends();
    await using writer = await open('memory:', { ...quiet, ...backends });
    await writer.put('k', 'v');
    const gate = newGate();
    const signals: (AbortSignal | undefined)[] = [];
    const objects = hookedObjects(backends.objects, (_call, key, signal) =>
      key.startsWith('sst/') && signals.push(signal) ? abortable(gate.wait(), signal) : undefined,
    );
    await using store = await open('memory:', { ...quiet, ...backends, objects });
    for (let tries = 0; tries < 3; tries += 1)
      expect(await codeOf(() => store.get('k', { signal: AbortSignal.timeout(50) }))).toBe('CLORTHO_ABORTED');
    expect(signals.map((signal) => signal?.aborted === true)).toEqual([true, false]);
    gate.open();
    expect(text(await store.get('k'))).toBe('v');
  });

  it.each(['CLORTHO_ABORTED', 'CLORTHO_CLOSED'])('closes no time for a snapshot: %s', async (expected) => {
    const backends = newBackends();
    const options = { ...quiet, ...backends, time: 'external', shards: ['m'] } as const;
    await using writer = await open('memory:', options);
    await writer.put('a', 'v', { timestamp: 1000 });
    const gate = newGate();
    const registers = hookedRegisters(backends.registers, (call, [key], when) =>
      call === 'swap' && when === 'before' && key?.startsWith('pins/') === true ? gate.wait() : undefined,
    );
    const store = await open('memory:', { ...options, registers });
    const stop = new AbortController();
    const code = codeOf(() => store.snapshot({ signal: stop.signal }));
    await gate.reached;
    const leaving = expected === 'CLORTHO_ABORTED' ? stop.abort() : store.close();
    expect(await code).toBe(expected);
    gate.open();
    await Promise.all([leaving, systemClock.sleep(20)]);
    await store.close();
    expect(await codeOf(() => writer.put('z', 'v', { timestamp: 20 }))).toBe('none');
    expect(await objectKeys(backends.objects, 'pin/')).toEqual([]);
  });

  it('does not wait for the swap of a compaction', async () => {
    const backends = newBackends();
    const gate = newGate();
    let isStalling = false;
    const registers = hookedRegisters(backends.registers, (call) =>
      isStalling && call === 'swap' ? gate.wait() : undefined,
    );
    await using store = await open('memory:', { ...quiet, ...backends, registers });
    for (const value of ['1', '2']) await store.put('k', value);
    isStalling = true;
    const stop = new AbortController();
    const code = codeOf(() => store.compact({ signal: stop.signal }));
    await gate.reached;
    stop.abort();
    expect(await code).toBe('CLORTHO_ABORTED');
    gate.open();
    await store.compact();
    expect(text(await store.get('k'))).toBe('2');
  });

  it('does not wait for the work of a transaction, which commits nothing afterwards', async () => {
    await using store = await open('memory:', quiet);
    const [gate, stop] = [newGate(), new AbortController()];
    const work = async (transaction: Transaction): Promise<void> => {
      transaction.put('k', 'v');
      await gate.wait();
    };
    const code = codeOf(() => store.transact(work, { signal: stop.signal }));
    await gate.reached;
    stop.abort();
    expect(await code).toBe('CLORTHO_ABORTED');
    gate.open();
    await store.put('other', 'v');
    expect(await store.get('k')).toBeUndefined();
  });

  it('by closing the store ends the requests of a garbage collection', async () => {
    const backends = newBackends();
    const gate = newGate();
    const signals: (AbortSignal | undefined)[] = [];
    const objects = hookedObjects(backends.objects, (call, key, signal) =>
      call === 'list' && key === 'sst/' && signals.push(signal) ? abortable(gate.wait(), signal) : undefined,
    );
    await (await open('memory:', { ...quiet, ...backends })).close();
    const store = await open('memory:', { ...quiet, ...backends, objects });
    const code = codeOf(() => store.gc());
    await gate.reached;
    await store.close();
    expect(signals.map((signal) => signal?.aborted)).toEqual([true]);
    expect(await code).toBe('CLORTHO_CLOSED');
  });

  it('by closing the store reads nothing more in a transaction', async () => {
    const store = await open('memory:', quiet);
    await store.put('k', 'v');
    const work = (transaction: Transaction) => store.close().then(() => transaction.get('k'));
    expect(await codeOf(() => store.transact(work))).toBe('CLORTHO_CLOSED');
  });
});
