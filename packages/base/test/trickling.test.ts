/** Answers that keep moving are left alone, and watched no longer than they last. */
import type { IncomingMessage } from 'node:http';
import { PassThrough } from 'node:stream';
import { expect, test } from 'vitest';
import { endTricklingAnswers, systemClock } from '../src/index.ts';

const EVERY_MS = 10;

/** Returns a body that is watched, whose socket has read so much each time that it is asked, and how often that was. */
async function watched(bytesRead: readonly number[]) {
  const socket = {
    looks: 0,
    get bytesRead(): number | undefined {
      return bytesRead[Math.min(this.looks++, bytesRead.length - 1)];
    },
  };
  const body = Object.assign(new PassThrough(), { socket }) as unknown as IncomingMessage;
  const handler = { handle: async (_: object) => ({ response: { body } }) };
  endTricklingAnswers(handler, EVERY_MS);
  await handler.handle({});
  return { body, socket };
}

test('a body fails in the first while in which it has brought too little', async () => {
  const { body, socket } = await watched([100, 105, 110, 114]);
  const error = await new Promise((resolve) => body.once('error', resolve));
  expect(error).toMatchObject({ name: 'TimeoutError', message: 'the answer trickles: bytes=4 ms=10' });
  expect(socket.looks).toBe(4);
});

test('a body that is closed is not looked at again', async () => {
  const { body, socket } = await watched([0]);
  body.destroy();
  await systemClock.sleep(3 * EVERY_MS);
  expect(socket.looks).toBe(1);
});
