/** Services that ignore conditions, as Garage 2.2 does, or compare ETags with their quotes, as Ceph 16 does. */
import { once } from 'node:events';
import { createServer } from 'node:http';
import type { AddressInfo, Socket } from 'node:net';
import { CreateBucketCommand, S3Client } from '@aws-sdk/client-s3';
import { type S3Server, startS3Server } from '@clortho/testkit';
import { describe, expect, it, onTestFinished } from 'vitest';
import { type RegisterStore, s3RegisterStore } from '../../src/index.ts';
import { PROBE_KEY } from '../../src/s3/condition-probe.ts';
import type { S3RegisterOptions } from '../../src/s3/options.ts';

const REFUSAL = { kind: 'error', status: 412, code: 'PreconditionFailed' } as const;
const value = Uint8Array.of(1);

async function service(): Promise<{
  server: S3Server;
  open: (more?: Partial<S3RegisterOptions>) => RegisterStore;
}> {
  const server = await startS3Server();
  onTestFinished(() => server.close());
  const { endpoint, region, accessKeyId, secretAccessKey } = server;
  const account = { endpoint, region, credentials: { accessKeyId, secretAccessKey } };
  const client = new S3Client({ ...account, forcePathStyle: true });
  await client.send(new CreateBucketCommand({ Bucket: 'registers' })).finally(() => client.destroy());
  const retry = { attemptsMax: 2, delayMs: 1, delayMsMax: 1, elapsedMsMax: 60_000 };
  const open = (more: Partial<S3RegisterOptions> = {}): RegisterStore => {
    const store = s3RegisterStore({ ...account, bucket: 'registers', retry, ...more });
    onTestFinished(() => store.close());
    return store;
  };
  return { server, open };
}

async function wins(
  store: RegisterStore,
  version: number,
  key = 'a',
  signal?: AbortSignal,
): Promise<boolean> {
  return (await store.compareAndSwap([{ key, expect: version, value }], { signal })).applied;
}

async function requestsOf({ counters }: S3Server, work: () => Promise<unknown>): Promise<number> {
  const before = counters.requests;
  await work();
  return counters.requests - before;
}

describe('the probe', () => {
  it.each(['If-Match', 'If-None-Match'])(
    'keeps all writes from a service that ignores %s',
    async (header) => {
      const { server, open } = await service();
      await wins(open(), 0);
      server.faults.onRequest = ({ headers }) => void (headers[header.toLowerCase()] = undefined);
      const store = open();
      const refused = { code: 'CLORTHO_UNSUPPORTED', message: expect.stringContaining(header) };
      await expect(wins(store, 1)).rejects.toMatchObject(refused);
      await expect(wins(store, 0, 'b')).rejects.toMatchObject(refused);
      expect(await store.read(['a'])).toEqual([{ key: 'a', version: 1, value }]);
      expect(await store.read(['b'])).toEqual([undefined]);
    },
  );

  it('costs a store that writes two requests, the first of all three, and a reader none', async () => {
    const { server, open } = await service();
    expect(await requestsOf(server, () => wins(open(), 0))).toBe(3 + 1);
    const store = open();
    expect(await requestsOf(server, () => store.read(['a']))).toBe(1);
    expect(await requestsOf(server, () => Promise.all([wins(store, 1), wins(store, 0, 'b')]))).toBe(2 + 2);
    expect(await requestsOf(server, () => wins(store, 2))).toBe(1);
  });

  it('leaves no doubt about a swap when it fails, and is sent again for the next', async () => {
    const { server, open } = await service();
    const store = open();
    server.faults.onRequest = () => ({ kind: 'dropAfterEffect' });
    await expect(wins(store, 0)).rejects.toMatchObject({ code: 'CLORTHO_UNAVAILABLE' });
    server.faults.onRequest = undefined;
    expect(await wins(store, 0)).toBe(true);
  });

  it('goes on for others when its first caller gives up', async () => {
    const { server, open } = await service();
    const store = open();
    const stop = new AbortController();
    server.faults.onRequest = () => {
      stop.abort();
      return undefined;
    };
    const swaps = await Promise.allSettled([wins(store, 0, 'a', stop.signal), wins(store, 0)]);
    expect(swaps).toMatchObject([{ reason: { code: 'CLORTHO_ABORTED' } }, { value: true }]);
  });

  it('is not begun anew for callers who each give up', async () => {
    const { server, open } = await service();
    const store = open();
    const stop = new AbortController();
    server.faults.onRequest = ({ headers }) => void (headers['if-match'] && stop.abort());
    await expect(wins(store, 0, 'a', stop.signal)).rejects.toMatchObject({ code: 'CLORTHO_ABORTED' });
    expect(await requestsOf(server, () => wins(store, 0))).toBe(1);
  });

  it('ends with its store', async () => {
    const { server, open } = await service();
    const store = open();
    server.faults.onRequest = () => store.close().then(() => undefined);
    await expect(wins(store, 0)).rejects.toMatchObject({ code: 'CLORTHO_CLOSED' });
    expect(server.counters.operations.PutObject).toBe(1);
  });

  it('is no register', async () => {
    const { open } = await service();
    const store = open();
    await wins(store, 0);
    const keys: string[] = [];
    for await (const { key } of store.list('')) keys.push(key);
    expect(keys).toEqual(['a']);
    await expect(wins(store, 0, PROBE_KEY)).rejects.toMatchObject({ code: 'CLORTHO_INVALID' });
  });
});

it('a lost race is known as one on MinIO, which serves no connection after a refusal', async () => {
  const spent = new Set<Socket>();
  const minio = createServer(({ socket }, response) => {
    if (spent.has(socket)) socket.destroy();
    else response.writeHead(412, { server: 'MinIO' }).end('<Error><Code>PreconditionFailed</Code></Error>');
    spent.add(socket);
  }).listen(0, '127.0.0.1');
  onTestFinished(() => void minio.close());
  await once(minio, 'listening');
  const store = (await service()).open({
    endpoint: `http://127.0.0.1:${(minio.address() as AddressInfo).port}`,
  });
  expect([await wins(store, 0), await wins(store, 0)]).toEqual([false, false]);
});

describe('the quotes of an ETag', () => {
  it('are left out once the service has refused a right one for them', async () => {
    const { server, open } = await service();
    server.faults.onRequest = ({ headers }) => (headers['if-match']?.includes('"') ? REFUSAL : undefined);
    const [store, other] = [open(), open()];
    await wins(other, 0);
    expect(await wins(open({ unquotedEtags: false }), 1)).toBe(false);
    expect(await wins(store, 1)).toBe(true);
    expect(await wins(other, 1)).toBe(false);
    expect(await requestsOf(server, () => wins(store, 2))).toBe(1);
    expect(await wins(other, 3)).toBe(true);
    expect(await wins(store, 3)).toBe(false);
  });

  it('are left out for all swaps that were refused meanwhile', async () => {
    const { server, open } = await service();
    const store = open();
    await Promise.all([wins(store, 0), wins(store, 0, 'b')]);
    server.faults.onRequest = async ({ headers, key }) => {
      if (!headers['if-match']?.includes('"')) return undefined;
      if (key === 'b') await wins(store, 1);
      return REFUSAL;
    };
    expect(await wins(store, 1, 'b')).toBe(true);
  });

  it('stay after a race that was lost, which takes one request once they have won', async () => {
    const { server, open } = await service();
    const sent: string[] = [];
    server.faults.onRequest = ({ headers }) => void sent.push(headers['if-match'] ?? '"');
    const [store, other] = [open(), open()];
    await wins(store, 0);
    await wins(other, 1);
    expect(await wins(store, 1)).toBe(false);
    expect(await wins(store, 2)).toBe(true);
    expect(await requestsOf(server, () => wins(other, 2))).toBe(1);
    expect(sent.filter((etag) => !etag.startsWith('"'))).toEqual([]);
  });

  it('are not left out where the condition would be ignored then', async () => {
    const { server, open } = await service();
    server.faults.onRequest = ({ headers }) =>
      headers['if-match']?.includes('"') ? REFUSAL : void (headers['if-match'] = undefined);
    const store = open();
    await wins(store, 0);
    await expect(wins(store, 1)).rejects.toMatchObject({ code: 'CLORTHO_UNSUPPORTED' });
    expect((await store.read(['a']))[0]?.version).toBe(1);
  });
});
