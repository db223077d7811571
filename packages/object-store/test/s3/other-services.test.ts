/** What services do that the server of the test kit does not. */
import { once } from 'node:events';
import { createServer, type RequestListener } from 'node:http';
import type { AddressInfo } from 'node:net';
import { expect, onTestFinished, test } from 'vitest';
import { type ObjectStore, s3ObjectStore } from '../../src/index.ts';
import { bytesOf, failure, keysOf } from '../fixture.ts';

/** Returns a store with one connection, on which neither side gives up. */
async function storeOf(answer: RequestListener): Promise<ObjectStore> {
  const server = createServer({ keepAliveTimeout: 0 }, answer).listen(0, '127.0.0.1');
  await once(server, 'listening');
  const store = s3ObjectStore({
    bucket: 'other',
    endpoint: `http://127.0.0.1:${(server.address() as AddressInfo).port}`,
    credentials: { accessKeyId: 'any', secretAccessKey: 'any' },
    concurrency: 1,
    requestTimeoutMs: 600_000,
  });
  onTestFinished(async () => {
    await store.close();
    server.close().closeAllConnections();
  });
  return store;
}

test('a listing names no position before its prefix, from which Garage finds nothing', async () => {
  const positions: (string | null)[] = [];
  const store = await storeOf(({ url = '' }, response) => {
    positions.push(new URL(url, 'http://host').searchParams.get('start-after'));
    response.end('<ListBucketResult><IsTruncated>false</IsTruncated></ListBucketResult>');
  });
  await keysOf(store);
  for (const after of ['', 'a', 'b', 'b/1']) await keysOf(store, 'b', after);
  expect(positions).toEqual([null, null, null, 'b', 'b/1']);
});

test('a put that is refused before its body is through does not keep its connection', async () => {
  const store = await storeOf((request, response) => {
    request.resume();
    if (request.method === 'GET') response.end('there');
    else response.writeHead(412).end('<Error><Code>PreconditionFailed</Code></Error>');
  });
  await failure(store.put('k', new Uint8Array(16_000_000), { ifAbsent: true }), 'CLORTHO_CONFLICT');
  expect(await store.get('k')).toEqual(bytesOf('there'));
});
