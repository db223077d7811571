/** Batches whose first condition is on one key share a commit, which has one of them. */
import { ClorthoError, systemClock } from '@clortho/base';
import { describe, expect, it, onTestFinished } from 'vitest';
import type { WriteResult } from '../../src/index.ts';
import { codeOf, messageOf, rowsOf } from '../support/answers.ts';
import { newGate } from '../support/backends.ts';
import { newScene, take } from '../support/condition-scene.ts';

const CONFLICT = 'CLORTHO_CONFLICT';

describe('rivals', () => {
  it('cost no object and no swap of their own, also if their other keys differ', async () => {
    const { store, far } = await newScene();
    const deliver = (_: unknown, at: number): Promise<string> =>
      codeOf(() =>
        store.write([
          { type: 'put', key: `event/${at >> 1}`, value: '', ifAbsent: true },
          { type: 'put', key: `log/${at}`, value: '' },
        ]),
      );
    const codes = await Promise.all(Array.from({ length: 6 }, deliver));
    expect(codes).toEqual(['none', CONFLICT, 'none', CONFLICT, 'none', CONFLICT]);
    expect(far).toMatchObject({ puts: 1, swaps: 1 });
    expect(await rowsOf(store.scan({ prefix: 'log/' }))).toEqual(['log/0=', 'log/2=', 'log/4=']);
  });

  it('leave a key to the one that puts it, also if another only merges into it', async () => {
    const { store } = await newScene({ families: { list: { merge: 'append' } } });
    const write = (type: 'put' | 'merge'): Promise<WriteResult> =>
      store.write([
        { type: 'put', key: 'k', value: '', ifAbsent: true },
        { type, key: 'n', value: type, family: 'list' },
      ]);
    const [first, , plain] = await Promise.all([
      write('put'),
      codeOf(() => write('merge')),
      store.put('n', '', { family: 'list' }),
    ]);
    expect(plain.timestamp).toBeGreaterThan(first.timestamp);
  });

  it('are told the version of the one that was committed, once it can be read', async () => {
    const { store } = await newScene();
    const first = store.put('k', 'first', { ifAbsent: true });
    const message = await messageOf(() => store.put('k', 'second', { ifAbsent: true }));
    expect(await rowsOf(store.scan({ lt: 't' }))).toEqual(['k=first']);
    expect(message).toContain(`found=${(await first).timestamp} expected=absent`);
  });

  it('are told so in several turns of the event loop, if they are many', async () => {
    const { store } = await newScene();
    let told = 0;
    const writes = Array.from({ length: 2000 }, () => take(store, 'k').then(() => (told += 1)));
    await writes[1];
    await systemClock.sleep(0);
    expect(told).toBeLessThan(1000);
    await Promise.all(writes);
  });

  it('all fail at once where another handle comes first during the upload', async () => {
    const { store, other, far } = await newScene();
    far.onPut = () => far.puts === 1 && other.put('k', 'theirs');
    const codes = await Promise.all(['k', 'k', 'k', 'own'].map((key) => take(store, key)));
    expect(codes).toEqual([CONFLICT, CONFLICT, CONFLICT, 'none']);
    expect(far.puts).toBe(2);
  });

  it('take the place of one that is given up, however shortly before its swap', async () => {
    const outcomes = new Set<string>();
    for (let microtasks = 0; !outcomes.has(`none ${CONFLICT}`) && microtasks < 500; microtasks += 1) {
      const { store, far } = await newScene();
      const stop = new AbortController();
      const abortLater = async (): Promise<void> => {
        for (let left = microtasks; left > 0; left -= 1) await Promise.resolve();
        stop.abort();
      };
      const aborts: Promise<void>[] = [];
      far.onPut = () => aborts.push(abortLater());
      outcomes.add((await Promise.all([take(store, 'k', stop.signal), take(store, 'k')])).join(' '));
      await Promise.all(aborts);
    }
    expect([...outcomes]).toEqual(['CLORTHO_ABORTED none', `none ${CONFLICT}`]);
  });

  it('take the place of one whose other condition cannot be read', async () => {
    const { store, other, far } = await newScene({ families: { more: {} } });
    far.onPut = () => far.puts === 1 && other.put('m', 'theirs', { family: 'more' });
    far.onGet = () => Promise.reject(new ClorthoError('CLORTHO_UNAVAILABLE', 'refused'));
    const first = store.write([
      { type: 'put', key: 'k', value: '', ifAbsent: true },
      { type: 'put', key: 'm', value: '', ifAbsent: true, family: 'more' },
    ]);
    expect(await Promise.all([codeOf(() => first), take(store, 'k')])).toEqual([
      'CLORTHO_UNAVAILABLE',
      'none',
    ]);
  });

  it('fail with the upload of the first, and make none of their own', async () => {
    const { store, far } = await newScene();
    far.onPut = () => Promise.reject(new ClorthoError('CLORTHO_INVALID', 'refused'));
    const codes = await Promise.all(Array.from({ length: 100 }, () => take(store, 'k')));
    expect(new Set(codes)).toEqual(new Set(['CLORTHO_INVALID']));
    expect(far.puts).toBe(1);
  });

  it('are known not to be committed where nobody knows that of the first', async () => {
    const { store, far } = await newScene();
    far.onSwap = () => Promise.reject(new ClorthoError('CLORTHO_OUTCOME_UNKNOWN', 'no reply'));
    expect(await Promise.all([take(store, 'k'), take(store, 'k')])).toEqual([
      'CLORTHO_OUTCOME_UNKNOWN',
      'CLORTHO_UNAVAILABLE',
    ]);
  });

  it.each(['onPut', 'onSwap'] as const)(
    'can be given up %s without a cost for the others',
    async (moment) => {
      const { store, far } = await newScene();
      const stop = new AbortController();
      far[moment] = () => stop.abort();
      expect(await Promise.all([take(store, 'k'), take(store, 'k', stop.signal)])).toEqual([
        'none',
        'CLORTHO_ABORTED',
      ]);
      expect(far.puts).toBe(1);
    },
  );

  it('are known not to be committed if the store is closed during the swap', async () => {
    const { store, far } = await newScene({ closeMsMax: 10 });
    const gate = newGate();
    onTestFinished(() => gate.open());
    far.onSwap = () => gate.wait();
    const writes = [take(store, 'k'), take(store, 'k')];
    await gate.reached;
    expect(await messageOf(() => store.close())).toContain('batches=2');
    expect(await Promise.all(writes)).toEqual(['CLORTHO_OUTCOME_UNKNOWN', 'CLORTHO_UNAVAILABLE']);
  });

  it('of the commit under way are not uploaded with the next group', async () => {
    const { store, far } = await newScene();
    const [upload, swap] = [newGate(), newGate()];
    far.onPut = () => upload.wait();
    far.onSwap = () => swap.wait();
    const first = take(store, 'k');
    await upload.reached;
    const writes = [first, codeOf(() => store.put('large', new Uint8Array(100_000))), take(store, 'k')];
    upload.open();
    await systemClock.sleep(50);
    swap.open();
    expect(await Promise.all(writes)).toEqual(['none', 'none', CONFLICT]);
    expect(far.puts).toBe(2);
  });
});

it('batches are no rivals where the first deletes its key again', async () => {
  const { store } = await newScene();
  const first = store.write([
    { type: 'put', key: 'k', value: '', ifAbsent: true },
    { type: 'del', key: 'k' },
  ]);
  expect(await Promise.all([codeOf(() => first), take(store, 'k')])).toEqual(['none', 'none']);
});

it('batches are no rivals where a filter may take the row of the first away', async () => {
  const module = new URL('../support/short-lived.js', import.meta.url).href;
  const filter = { module, export: 'shortLived', name: 'short-lived', version: 1 };
  const { store } = await newScene({ families: { f: { filter } } });
  const put = (value: string): Promise<string> =>
    codeOf(() => store.put('k', value, { family: 'f', ifAbsent: true }));
  expect(await Promise.all(['never', 'stays', 'late'].map(put))).toEqual(['none', 'none', CONFLICT]);
});
