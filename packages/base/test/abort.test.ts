import { getEventListeners } from 'node:events';
import { setFlagsFromString } from 'node:v8';
import { runInNewContext } from 'node:vm';
import { expect, test } from 'vitest';
import {
  abortable,
  abortedError,
  addAbortListener,
  removeAbortListener,
  systemClock,
  throwIfAborted,
  withEither,
} from '../src/index.ts';

test('no signal and a quiet signal let the call go on', () => {
  expect(() => throwIfAborted()).not.toThrow();
  expect(() => throwIfAborted(new AbortController().signal)).not.toThrow();
});

test('an aborted signal throws, with its reason as the cause', () => {
  const reason = new Error('the user left');
  expect(() => throwIfAborted(AbortSignal.abort(reason))).toThrow(
    expect.objectContaining({ code: 'CLORTHO_ABORTED', cause: reason }),
  );
});

test('the error can be made without a signal', () => {
  expect(abortedError()).toMatchObject({ code: 'CLORTHO_ABORTED', cause: undefined });
});

test.each([0, 1])(
  'one signal of two aborts with either, with its reason, and leaves no listener: %i',
  async (which) => {
    const both = [new AbortController(), new AbortController()] as const;
    const reason = await withEither(both[0].signal, both[1].signal, async (either) => {
      expect(either.aborted).toBe(false);
      both[which]?.abort('why');
      return either.reason as unknown;
    });
    expect(reason).toBe('why');
    expect(both.flatMap(({ signal }) => getEventListeners(signal, 'abort'))).toEqual([]);
  },
);

test('listeners that share a signal are one of it, called in order unless they were removed', () => {
  const stop = new AbortController();
  const called: number[] = [];
  const listeners = [0, 1, 2, 3].map((number) => () => {
    called.push(number);
    if (number === 0) removeAbortListener(stop.signal, listeners[2]!);
  });
  for (const listener of listeners) addAbortListener(stop.signal, listener);
  expect(getEventListeners(stop.signal, 'abort')).toHaveLength(1);
  removeAbortListener(stop.signal, listeners[1]!);
  stop.abort();
  addAbortListener(stop.signal, listeners[1]!);
  expect([called, getEventListeners(stop.signal, 'abort')]).toEqual([[0, 3], []]);
});

test('work that goes on does not keep the signal of a caller who has given up', async () => {
  const work = new Promise<never>(() => undefined);
  const giveUp = async (): Promise<WeakRef<AbortSignal>> => {
    const abort = new AbortController();
    const waiting = abortable(work, abort.signal).catch(() => undefined);
    abort.abort('enough');
    await waiting;
    return new WeakRef(abort.signal);
  };
  const signal = await giveUp();
  await systemClock.sleep(0);
  setFlagsFromString('--expose-gc');
  (runInNewContext('gc') as () => void)();
  expect([signal.deref(), work]).toEqual([undefined, work]);
});
