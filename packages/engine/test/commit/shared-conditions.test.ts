/** Batches with conditions share commits with others. */
import { ClorthoError, systemClock } from '@clortho/base';
import { virtualClock } from '@clortho/testkit';
import { describe, expect, it, onTestFinished } from 'vitest';
import type { Store } from '../../src/index.ts';
import { codeOf, rowsOf } from '../support/answers.ts';
import { newGate } from '../support/backends.ts';
import { newScene, take } from '../support/condition-scene.ts';

const CONFLICT = 'CLORTHO_CONFLICT';

describe('conditions on different keys', () => {
  it('share one object and one swap with plain writes, whether or not some fail', async () => {
    const { store, far } = await newScene();
    const writes = Array.from({ length: 100 }, (_, at) =>
      at % 2 === 0 ? take(store, at === 50 ? 'taken' : `${at}`) : codeOf(() => store.put('plain', `${at}`)),
    );
    expect((await Promise.all(writes)).filter((code) => code !== 'none')).toEqual([CONFLICT]);
    expect(far).toMatchObject({ puts: 1, swaps: 1 });
  });

  it('share them also where they merge into one key, in their order', async () => {
    const { store, far } = await newScene({ families: { list: { merge: 'append' } } });
    const note = (event: string): Promise<string> =>
      codeOf(() =>
        store.write([
          { type: 'put', key: event, value: '', ifAbsent: true },
          { type: 'merge', key: 'events', value: event, family: 'list' },
        ]),
      );
    await Promise.all(['b', 'a', 'taken', 'b', 'c'].map(note));
    expect(far).toMatchObject({ puts: 2, swaps: 1 });
    expect(await rowsOf(store.scan({ family: 'list' }))).toEqual(['events=bac']);
  });

  it('upload nothing if they fail, and are read once if they hold', async () => {
    const { store, far } = await newScene({ cacheBytes: 0, tableBytes: 0 });
    expect(await take(store, 'taken')).toBe(CONFLICT);
    expect(far.puts).toBe(0);
    let before = far.gets;
    const { value: row } = await store.scan({ limit: 1 }).next();
    const getsOfRead = far.gets - before;
    before = far.gets;
    await store.put('taken', 'mine', { ifVersion: row?.timestamp });
    expect(far.gets - before).toBeLessThanOrEqual(getsOfRead);
  });

  it('see the commit before them, which is still being uploaded', async () => {
    const { store, far } = await newScene();
    const gate = newGate();
    far.onPut = () => gate.wait();
    const deleting = store.write([
      { type: 'deleteRange', start: 't', end: 'u' },
      { type: 'put', key: 'alone', value: '', ifAbsent: true },
    ]);
    const taking = codeOf(() => store.put('taken', new Uint8Array(100_000), { ifAbsent: true }));
    await systemClock.sleep(50);
    gate.open();
    await deleting;
    expect(await taking).toBe('none');
  });

  it('do not fail by a look at the heads that began before their call', async () => {
    const { store, other, far } = await newScene();
    const gate = newGate();
    far.onReply = () => gate.wait();
    const looking = store.get('', { atLeast: 'latest' });
    await gate.reached;
    await other.del('taken');
    const taking = take(store, 'taken');
    await systemClock.sleep(50);
    gate.open();
    await looking;
    expect(await taking).toBe('none');
  });

  it('fail alone where another handle comes first during the upload', async () => {
    const { store, other, far } = await newScene();
    const gate = newGate();
    far.onPut = () => gate.wait();
    const writes = [take(store, 'a'), take(store, 'b'), codeOf(() => store.put('c', 'plain'))];
    await gate.reached;
    await other.put('b', 'theirs');
    gate.open();
    expect(await Promise.all(writes)).toEqual(['none', CONFLICT, 'none']);
    expect(await rowsOf(store.scan())).toEqual(['a=mine', 'b=theirs', 'c=plain', 'taken=before']);
  });

  it('fail alone where their row has expired during the upload', async () => {
    let aheadMicros = 0;
    const clock = { ...systemClock, now: () => systemClock.now() + aheadMicros };
    const { store, far } = await newScene({ clock, families: { short: { ttlMs: 60_000 } } });
    const { timestamp } = await store.put('k', 'v', { family: 'short', ifAbsent: true });
    far.onPut = () => void (aheadMicros = 61e6);
    const renewal = codeOf(() => store.put('k', 'w', { family: 'short', ifVersion: timestamp }));
    expect(await Promise.all([renewal, take(store, 'a')])).toEqual([CONFLICT, 'none']);
  });

  it('fail where their key is absent only after the time of their commit: the clock was set back', async () => {
    let aheadMicros = 0;
    const clock = { ...systemClock, now: () => systemClock.now() + aheadMicros };
    const { store, far } = await newScene({ clock, families: { short: { ttlMs: 60_000 } } });
    await store.put('k', 'v', { family: 'short' });
    aheadMicros = 61e6;
    far.onPut = () => void (aheadMicros = 0);
    expect(await codeOf(() => store.put('k', 'w', { family: 'short', ifAbsent: true }))).toBe(CONFLICT);
  });

  it('fail alone where their key cannot be read, or they are given up meanwhile', async () => {
    const { store, far } = await newScene();
    far.onGet = () => Promise.reject(new ClorthoError('CLORTHO_UNAVAILABLE', 'refused'));
    expect(await Promise.all([take(store, 'taken'), take(store, 'a')])).toEqual([
      'CLORTHO_UNAVAILABLE',
      'none',
    ]);
    const [gate, stop] = [newGate(), new AbortController()];
    onTestFinished(() => gate.open());
    far.onGet = () => gate.wait();
    const writes = [take(store, 'taken', stop.signal), take(store, 'b')];
    await gate.reached;
    stop.abort();
    expect(await Promise.all(writes)).toEqual(['CLORTHO_ABORTED', 'none']);
  });

  it('are abandoned by closing while they are read, and those that had failed do not count', async () => {
    const clock = virtualClock();
    const { store, far } = await newScene({ clock, closeMsMax: 1000 });
    await store.put('own', 'v');
    const gate = newGate();
    onTestFinished(() => gate.open());
    far.onGet = () => gate.wait();
    const writes = [take(store, 'own'), take(store, 'taken'), take(store, 'a')];
    await writes[0];
    const closing = store.close().catch((error: Error) => error.message);
    await clock.advance(2000);
    expect(await closing).toContain('batches=2');
    expect(await Promise.all(writes)).toEqual([CONFLICT, 'CLORTHO_UNAVAILABLE', 'CLORTHO_UNAVAILABLE']);
  });
});

describe('conditions of batches that have a key in common', () => {
  const noteEvent = (store: Store, event: string): Promise<string> =>
    codeOf(() =>
      store.write([
        { type: 'put', key: event, value: '', ifAbsent: true },
        { type: 'put', key: 'cursor', value: event },
      ]),
    );

  it('are uploaded side by side, and committed in their order', async () => {
    const { store, far } = await newScene();
    const gate = newGate();
    onTestFinished(() => gate.open());
    far.onPut = () => gate.wait();
    const writes = ['a', 'b', 'a', 'd', 'e'].map((event) => noteEvent(store, event));
    await expect.poll(() => far.puts).toBe(4);
    gate.open();
    expect(await Promise.all(writes)).toEqual(['none', 'none', CONFLICT, 'none', 'none']);
    expect(await rowsOf(store.scan({ lt: 't' }))).toEqual(['a=', 'b=', 'cursor=e', 'd=', 'e=']);
  });

  it('are uploaded side by side also where only two wait', async () => {
    const { store, far } = await newScene();
    const gate = newGate();
    onTestFinished(() => gate.open());
    far.onPut = () => gate.wait();
    const writes = ['a', 'b'].map((event) => noteEvent(store, event));
    await expect.poll(() => far.puts).toBe(2);
    gate.open();
    expect(await Promise.all(writes)).toEqual(['none', 'none']);
  });

  it('upload nothing where they fail without the commits under way', async () => {
    const { store, far } = await newScene();
    const writes = ['a', 'taken', 'taken', 'b'].map((event) => noteEvent(store, event));
    expect(await Promise.all(writes)).toEqual(['none', CONFLICT, CONFLICT, 'none']);
    expect(far.puts).toBe(2);
  });
});

it('the conditions of a large batch are read by the block, and the last one counts', async () => {
  const { store, other, far } = await newScene({ families: { more: {} } });
  const puts = Array.from({ length: 10_000 }, (_, at) => ({
    type: 'put' as const,
    key: `key/${100_000 + at}`,
    value: 'x'.repeat(200),
    family: at < 9000 ? undefined : 'more',
  }));
  const { timestamp } = await other.write(puts);
  await other.compact();
  await store.get('', { atLeast: 'latest' });
  const again = puts.map((put) => ({ ...put, ifVersion: timestamp }));
  const before = far.gets;
  const wrong = again.map((put) => (put === again.at(-1) ? { ...put, ifVersion: timestamp + 1 } : put));
  expect(await codeOf(() => store.write(wrong))).toBe(CONFLICT);
  expect(far.gets - before).toBeLessThan(30);
  await store.write(again);
});
