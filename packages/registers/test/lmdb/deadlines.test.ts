import { MessageChannel } from 'node:worker_threads';
import { systemClock } from '@clortho/base';
import { virtualClock } from '@clortho/testkit';
import { expect, test } from 'vitest';
import { deadlines, REST_MS } from '../../src/lmdb/deadlines.ts';

const turn = (): Promise<void> => new Promise((resolve) => setImmediate(() => setImmediate(resolve)));

test('deadlines pass in their order, unless they are cleared, behind one timer', async () => {
  const clock = virtualClock();
  const limits = deadlines(clock, 100);
  const passed: string[] = [];
  const set = (name: string): (() => void) => limits.set(() => passed.push(name));
  const clearA = set('a');
  set('b');
  await clock.advance(50);
  const clearC = set('c');
  set('d');
  expect(clock.pending).toBe(1);
  clearA();
  await clock.advance(49);
  expect(passed).toEqual([]);
  await clock.advance(1);
  await turn();
  expect(passed).toEqual(['b']);
  clearC();
  await clock.advance(50);
  await turn();
  expect(passed).toEqual(['b', 'd']);
  await turn();
  expect(clock.pending).toBe(0);
});

test('no timer stays long when the last deadline is cleared, and it starts again for the next', async () => {
  const clock = virtualClock();
  const limits = deadlines(clock, 100);
  limits.set(() => undefined)();
  limits.set(() => undefined)();
  await clock.advance(REST_MS);
  await turn();
  expect(clock.pending).toBe(0);
  limits.set(() => undefined)();
  limits.rest();
  await clock.advance(500);
  expect(clock.pending).toBe(0);
  let passed = 0;
  limits.set(() => {
    passed += 1;
  });
  await clock.advance(99);
  expect(passed).toBe(0);
  await clock.advance(1);
  await turn();
  expect(passed).toBe(1);
});

test('a call gets its time again where the process was stopped, and an answer that has come is heard first', async () => {
  const clock = systemClock;
  const limits = deadlines(clock, 50);
  const passed: string[] = [];
  const block = (ms: number): void => {
    for (const until = clock.monotonic() + ms; clock.monotonic() < until;);
  };
  const { port1, port2 } = new MessageChannel();
  const clear = limits.set(() => passed.push('answered'));
  port1.on('message', clear);
  port2.postMessage('answer');
  block(60);
  await clock.sleep(20);
  limits.set(() => passed.push('late'));
  block(1100);
  await clock.sleep(20);
  expect(passed).toEqual([]);
  await clock.sleep(60);
  expect(passed).toEqual(['late']);
  port1.close();
});
