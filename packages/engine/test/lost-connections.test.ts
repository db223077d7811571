/** Something between a store and its services forgets all connections without a word, and new ones work. */
import { once } from 'node:events';
import { type AddressInfo, connect, createServer, type Socket } from 'node:net';
import { systemClock } from '@clortho/base';
import { createBucket, s3ObjectStore } from '@clortho/object-store';
import { createTable, dynamoDbRegisterStore } from '@clortho/registers';
import { startDynamoDbServer, startS3Server } from '@clortho/testkit';
import { describe, expect, it, onTestFinished } from 'vitest';
import { codeOf } from './support/answers.ts';

const IDLE = 20;

/** Asks for something that is not there. */
type Ask = (signal?: AbortSignal) => Promise<unknown>;

/** Returns a line to an endpoint. What it has forgotten is reset at its next byte, or swallows it. */
async function lineTo(endpoint: string) {
  const open = new Set<Socket>();
  const state = { made: 0, met: 0, delayMs: 0 };
  const server = createServer((near) => {
    const far = connect(Number(new URL(endpoint).port), '127.0.0.1');
    state.made += 1;
    open.add(near);
    near.on('error', () => far.destroy());
    near.on('close', () => open.delete(near) && far.destroy());
    near.on('data', (bytes) => far.write(bytes));
    far.on('data', (bytes) => setTimeout(() => near.write(bytes), state.delayMs));
  });
  await once(server.listen(0, '127.0.0.1'), 'listening');
  onTestFinished(() => void server.close());
  const forget = (how: 'reset' | 'swallow'): void => {
    for (const near of open)
      near.removeAllListeners('data').on('data', () => {
        state.met += 1;
        if (how === 'reset') near.resetAndDestroy();
      });
  };
  return { endpoint: `http://127.0.0.1:${(server.address() as AddressInfo).port}`, open, state, forget };
}

const SERVICES = {
  async S3() {
    const server = await startS3Server();
    const line = await lineTo(server.endpoint);
    const { accessKeyId, secretAccessKey } = server;
    const options = {
      bucket: 'lost',
      endpoint: line.endpoint,
      credentials: { accessKeyId, secretAccessKey },
    };
    await createBucket({ ...options, endpoint: server.endpoint });
    const objects = s3ObjectStore(options);
    onTestFinished(() => objects.close().then(() => server.close()));
    const ask: Ask = (signal) => objects.head('absent', { signal });
    return { line, ask };
  },
  async DynamoDB() {
    const server = await startDynamoDbServer();
    const line = await lineTo(server.endpoint);
    const { accessKeyId, secretAccessKey, region } = server;
    const options = { table: 'lost', region, credentials: { accessKeyId, secretAccessKey } };
    await createTable({ ...options, endpoint: server.endpoint });
    const registers = dynamoDbRegisterStore({ ...options, endpoint: line.endpoint });
    onTestFinished(() => registers.close().then(() => server.close()));
    const ask: Ask = (signal) => registers.read(['absent'], { signal }).then(([one]) => one);
    return { line, ask };
  },
};

describe.each(['S3', 'DynamoDB'] as const)('with many idle connections to %s', (service) => {
  async function withIdle() {
    const { line, ask } = await SERVICES[service]();
    line.state.delayMs = 300;
    await expect
      .poll(() => Promise.all(Array.from({ length: IDLE }, () => ask())).then(() => line.open.size), {
        timeout: 20_000,
      })
      .toBe(IDLE);
    line.state.delayMs = 0;
    return { line, ask };
  }

  it('one that is reset is the only one that a request meets', async () => {
    const { line, ask } = await withIdle();
    line.forget('reset');
    expect(await ask()).toBeUndefined();
    expect(line.state.met).toBe(1);
  });

  it('a request beside one that hangs takes a new one', async () => {
    const { line, ask } = await withIdle();
    line.forget('swallow');
    const stop = new AbortController();
    const hanging = codeOf(() => ask(stop.signal));
    await expect.poll(() => line.open.size, { timeout: 4000 }).toBe(1);
    expect(await ask()).toBeUndefined();
    expect(line.state.met).toBe(1);
    stop.abort();
    expect(await hanging).toBe('CLORTHO_ABORTED');
  });

  it('so does one after a caller has given up', async () => {
    const { line, ask } = await withIdle();
    line.forget('swallow');
    expect(await codeOf(() => ask(AbortSignal.timeout(700)))).toBe('CLORTHO_ABORTED');
    expect(await ask()).toBeUndefined();
    expect(line.state.met).toBe(1);
  });

  it('those that have answered since a late request was sent stay', async () => {
    const { line, ask } = await withIdle();
    line.state.delayMs = 2000;
    const late = ask();
    await systemClock.sleep(100);
    line.state.delayMs = 0;
    await ask();
    await late;
    expect(line.open.size).toBe(2);
    expect(line.state.made).toBe(IDLE);
  });
});
