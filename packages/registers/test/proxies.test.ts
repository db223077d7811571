/** What proxies do to answers, as nginx and HAProxy were seen to. */
import { once } from 'node:events';
import { createServer, type RequestListener } from 'node:http';
import type { AddressInfo } from 'node:net';
import { describe, expect, it, onTestFinished } from 'vitest';
import { dynamoDbRegisterStore, type RegisterStore, s3RegisterStore } from '../src/index.ts';
import { PROBE_KEY } from '../src/s3/condition-probe.ts';

const change = { key: 'a', expect: 0, value: Uint8Array.of(1) };

async function storeOf(
  backend: string,
  answer: RequestListener,
  requestTimeoutMs = 60_000,
): Promise<RegisterStore> {
  const server = createServer({ keepAliveTimeout: 0 }, (request, response) => {
    if (request.url?.includes(PROBE_KEY) === true) response.writeHead(412).end();
    else answer(request, response);
  }).listen(0, '127.0.0.1');
  await once(server, 'listening');
  const options = {
    endpoint: `http://127.0.0.1:${(server.address() as AddressInfo).port}`,
    region: 'us-east-1',
    credentials: { accessKeyId: 'any', secretAccessKey: 'any' },
    retry: { attemptsMax: 5, delayMs: 1, delayMsMax: 1, elapsedMsMax: 60_000 },
    requestTimeoutMs,
  };
  const store =
    backend === 'S3'
      ? s3RegisterStore({ ...options, bucket: 'registers' })
      : dynamoDbRegisterStore({ ...options, table: 'registers' });
  onTestFinished(async () => {
    await store.close();
    server.close().closeAllConnections();
  });
  return store;
}

describe.each(['S3', 'DynamoDB'])('before %s', (backend) => {
  it.each([
    ['<html>Back soon</html>', { 'content-type': 'text/html', etag: '"of-the-page"' }],
    ['{"message":"Back soon"}', { 'content-type': 'application/json' }],
  ])('a 200 that says %s acknowledges no swap', async (page, headers) => {
    const store = await storeOf(backend, (_, response) => response.writeHead(200, headers).end(page));
    await expect(store.compareAndSwap([change])).rejects.toMatchObject({ code: 'CLORTHO_OUTCOME_UNKNOWN' });
  });
});

it('a page is no corrupt register', async () => {
  const store = await storeOf('S3', (_, response) =>
    response.writeHead(200, { 'content-type': 'text/html' }).end('<html>'),
  );
  await expect(store.read(['a'])).rejects.toMatchObject({ code: 'CLORTHO_UNAVAILABLE' });
});

it('a refusal that cannot be looked into may be for a copy of the swap', async () => {
  const statuses = [200, 412];
  const store = await storeOf('S3', (_, response) =>
    response.writeHead(statuses.shift() ?? 502, { etag: '"1"' }).end(),
  );
  await store.compareAndSwap([change]);
  await expect(store.compareAndSwap([{ ...change, expect: 1 }])).rejects.toMatchObject({
    code: 'CLORTHO_OUTCOME_UNKNOWN',
  });
});

it('a register may not be cached, and its ETag is sent as it was before it was made weak', async () => {
  const sent: unknown[] = [];
  const store = await storeOf('S3', ({ headers }, response) => {
    sent.push(headers);
    response.writeHead(200, { etag: 'W/"1"' }).end();
  });
  for (const version of [0, 1]) await store.compareAndSwap([{ ...change, expect: version }]);
  expect(sent[1]).toMatchObject({ 'cache-control': 'no-store', 'if-match': '"1"' });
});

it('an idle connection is closed', async () => {
  let closed: Promise<unknown> | undefined;
  const answer: RequestListener = ({ socket }, response) => {
    closed = once(socket, 'close');
    response.writeHead(200, { etag: '"1"' }).end();
  };
  await (await storeOf('S3', answer, 500)).compareAndSwap([change]);
  await expect(closed).resolves.toBeDefined();
});
