/** What services do that the server of the test kit does not. */
import { once } from 'node:events';
import { createServer, type RequestListener } from 'node:http';
import type { AddressInfo } from 'node:net';
import { expect, onTestFinished, test } from 'vitest';
import { type ObjectStore, s3ObjectStore } from '../../src/index.ts';
import { bytesOf, failure, keysOf } from '../fixture.ts';

/** Returns a store with one connection, on which neither side gives up. */
async function storeOf(answer: RequestListener, requestTimeoutMs = 600_000): Promise<ObjectStore> {
  const server = createServer({ keepAliveTimeout: 0 }, answer).listen(0, '127.0.0.1');
  await once(server, 'listening');
  const store = s3ObjectStore({
    bucket: 'other',
    endpoint: `http://127.0.0.1:${(server.address() as AddressInfo).port}`,
    credentials: { accessKeyId: 'any', secretAccessKey: 'any' },
    concurrency: 1,
    requestTimeoutMs,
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

const PAGE = { 'content-type': 'text/html', etag: '"of-the-page"' };

test.each([PAGE, {}])('a put is sent again after a 200 of a proxy: %o', async (headers) => {
  let puts = 0;
  const store = await storeOf((_, response) => {
    puts += 1;
    if (puts === 1) response.writeHead(200, headers).end('<html>Back soon</html>');
    else response.writeHead(200, { ...PAGE, 'content-length': 0 }).end();
  });
  await store.put('k', bytesOf('v'));
  expect(puts).toBe(2);
});

test.each([
  [413, 'a proxy takes no body of this size'],
  [400, 'a web page came'],
  [301, 'a web page came'],
])('the page of a %i is not blamed on the service', async (status, words) => {
  const store = await storeOf((_, response) => response.writeHead(status, PAGE).end('<html><hr></html>'));
  expect((await failure(store.put('k', bytesOf('v')), 'CLORTHO_UNAVAILABLE')).message).toContain(words);
});

test('a put that a proxy has sent twice is not in conflict with itself', async () => {
  const name = 'x-amz-meta-clortho-write';
  let token: string | string[] | undefined;
  const store = await storeOf(({ method, headers }, response) => {
    token ??= headers[name];
    response.writeHead(method === 'PUT' ? 412 : 200, { [name]: token, 'content-length': 0 }).end();
  });
  await store.put('k', bytesOf(''), { ifAbsent: true });
  await failure(store.put('k', bytesOf(''), { ifAbsent: true }), 'CLORTHO_CONFLICT');
});

test('an idle connection is closed', async () => {
  let closed: Promise<unknown> | undefined;
  const store = await storeOf(({ socket }, response) => {
    closed = once(socket, 'close');
    response.end('there');
  }, 500);
  await store.get('k');
  await expect(closed).resolves.toBeDefined();
});
