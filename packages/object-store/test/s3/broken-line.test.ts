/** What a line does to answers that the server has given. */

import type { AddressInfo } from 'node:net';
import { connect, createServer, type Socket } from 'node:net';
import { Readable } from 'node:stream';
import { systemClock } from '@clortho/base';
import { expect, onTestFinished, test } from 'vitest';
import { type S3ObjectStoreOptions, s3ObjectStore } from '../../src/index.ts';
import { isUnreachable, mayHaveLanded } from '../../src/s3/s3-failure.ts';
import { MULTIPART_ABOVE_BYTES } from '../../src/s3/s3-multipart.ts';
import { allowSlowUploads } from '../../src/s3/slow-uploads.ts';
import { bytesOf, failure } from '../fixture.ts';
import { failFirst, testBucket } from './bucket.ts';

/** Returns a store whose requests pass unchanged, while it gets what `carry` makes of the answers. */
async function storeBehind(
  options: S3ObjectStoreOptions,
  carry: (answer: Buffer, client: Socket) => Promise<Buffer | string>,
): Promise<ReturnType<typeof s3ObjectStore>> {
  const port = Number(new URL(options.endpoint ?? '').port);
  const line = createServer((client) => {
    const server = connect(port, '127.0.0.1');
    client.on('error', () => server.destroy());
    client.on('close', () => server.destroy());
    server.on('data', (answer: Buffer) => {
      carry(answer, client).then(
        (carried) => client.write(carried),
        () => client.destroy(),
      );
    });
    client.pipe(server);
  });
  await new Promise<void>((resolve) => line.listen(0, '127.0.0.1', resolve));
  const store = s3ObjectStore({
    ...options,
    endpoint: `http://127.0.0.1:${(line.address() as AddressInfo).port}`,
  });
  onTestFinished(async () => {
    await store.close();
    line.close();
  });
  return store;
}

test('a put whose answer arrives as garbage knows its own object', async () => {
  const { server, options } = await testBucket();
  let garbled = 1;
  const store = await storeBehind(options, async (answer) => {
    garbled -= 1;
    return garbled < 0 ? answer : 'no answer of HTTP\r\n\r\n';
  });
  await store.put('k', bytesOf('mine'), { ifAbsent: true });
  expect(server.counters.operations.PutObject).toBe(2);
});

test('a listing that arrives without its body is asked for again', async () => {
  const { options } = await testBucket();
  let emptied = 0;
  const store = await storeBehind(options, async (answer) => {
    emptied -= 1;
    return emptied < 0 ? answer : 'HTTP/1.1 200 OK\r\nContent-Length: 0\r\nConnection: close\r\n\r\n';
  });
  await store.put('k', bytesOf('mine'));
  emptied = 1;
  const keys: string[] = [];
  for await (const { key } of store.list('')) keys.push(key);
  expect(keys).toEqual(['k']);
});

test('only what failed before it was sent did certainly not land', () => {
  const failed = (code: string): Error => Object.assign(new Error('failed'), { code });
  for (const code of [
    'ERR_SSL_DECRYPTION_FAILED_OR_BAD_RECORD_MAC',
    'EPROTO',
    'HPE_INVALID_CONSTANT',
    'ENETDOWN',
  ])
    expect(mayHaveLanded(failed(code)), code).toBe(true);
  for (const code of ['ECONNREFUSED', 'ENOTFOUND', 'CERT_HAS_EXPIRED']) {
    expect(isUnreachable(failed(code)), code).toBe(true);
    expect(mayHaveLanded(failed(code)), code).toBe(false);
  }
  const invalid = Object.assign(new TypeError('Invalid URL'), { code: 'ERR_INVALID_URL' });
  expect(mayHaveLanded(invalid)).toBe(false);
  expect(mayHaveLanded(Object.assign(failed('ENOENT'), { path: '/token' }))).toBe(false);
});

test('a large upload may take longer than the time-out, as long as something moves', async () => {
  const { store: direct, options } = await testBucket();
  const store = await storeBehind({ ...options, requestTimeoutMs: 500 }, async (answer, client) => {
    for (let ms = 0; ms < 1000; ms += 50) {
      client.write('HTTP/1.1 102 Processing\r\n\r\n');
      await systemClock.sleep(50);
    }
    return answer;
  });
  await store.put('k', new Uint8Array(300_000));
  expect((await direct.head('k'))?.bytes).toBe(300_000);
});

test('a download may take longer than the time-out, as long as it moves', async () => {
  const { store: direct, options } = await testBucket();
  await direct.put('k', new Uint8Array(20_000));
  const store = await storeBehind({ ...options, requestTimeoutMs: 500 }, async (answer, client) => {
    for (let at = 0; at < answer.length; at += 500) {
      client.write(answer.subarray(at, at + 500));
      await systemClock.sleep(40);
    }
    return '';
  });
  expect(await store.get('k', { offset: 1, length: 19_999 })).toHaveLength(19_999);
  expect(store.counters.gets).toBe(1);
});

test('an upload is completed for as long as the server sends a space now and then', async () => {
  const { server, options } = await testBucket();
  const store = await storeBehind({ ...options, requestTimeoutMs: 1000 }, async (answer, client) => {
    const at = answer.indexOf('</CompleteMultipartUploadResult>');
    for (let sent = 0; at >= 0 && sent < 25; sent += 1) {
      client.write(answer.subarray(sent === 0 ? 0 : at + sent, at + sent + 1));
      await systemClock.sleep(100);
    }
    return at < 0 ? answer : answer.subarray(at + 25);
  });
  await store.put('k', new Uint8Array(MULTIPART_ABOVE_BYTES + 1));
  expect(server.counters.operations.CompleteMultipartUpload).toBe(1);
  expect(store.counters.heads).toBe(0);
});

test('a part has the time that it takes on 2 Mbit/s beside three others, and moves in pieces', async () => {
  const body = Uint8Array.from({ length: 8 * 2 ** 20 }, (_, at) => at % 251);
  const pieces: Uint8Array[] = [];
  let timeoutMs = 0;
  const handler: Parameters<typeof allowSlowUploads>[0] = {
    handle: async (request, options: { readonly requestTimeout?: number } = {}) => {
      timeoutMs = options.requestTimeout ?? 0;
      for await (const piece of request.body) pieces.push(piece);
      return { response: { body: Readable.from([]) } };
    },
  };
  allowSlowUploads(handler, 30_000);
  await handler.handle({ body });
  expect(timeoutMs).toBeGreaterThan((4 * body.length * 8) / 2000);
  expect(Math.max(...pieces.map(({ length }) => length))).toBeLessThanOrEqual(256 * 1024);
  expect(Buffer.compare(Buffer.concat(pieces), body)).toBe(0);
});

/** Returns an answer of HTTP. */
function http(status: string, body: string, ...headers: string[]): string {
  return [`HTTP/1.1 ${status}`, `content-length: ${body.length}`, ...headers, '', body].join('\r\n');
}

test.each(['', '<Error><Code>InternalError</Code></Error>\n', '<Complete'])(
  'an upload is not taken for complete by the status 200 and %j',
  async (body) => {
    const { server, options } = await testBucket();
    failFirst(server, 'CompleteMultipartUpload', [{ kind: 'error', status: 500, code: 'InternalError' }]);
    const store = await storeBehind(options, async (answer) => {
      if (answer.includes('HTTP/1.1 500')) return http('200 OK', body);
      return answer.includes('InternalError') ? '' : answer;
    });
    await store.put('k', new Uint8Array(17 * 2 ** 20));
    expect((await store.head('k'))?.bytes).toBe(17 * 2 ** 20);
  },
);

test.each([
  ['a part of it', http('206 Partial Content', '23', 'content-range: bytes 2-3/10')],
  ['408', http('408 Request Timeout', '')],
  ['a throttled key', http('400 Bad Request', '<Error><Code>KMS.ThrottlingException</Code></Error>')],
])('a range that is answered with %s is asked for again', async (_, first) => {
  const { store: direct, options } = await testBucket();
  await direct.put('k', bytesOf('0123456789'));
  const answers = [first, http('206 Partial Content', '2345', 'content-range: bytes 2-5/10')];
  const store = await storeBehind(options, async (answer) =>
    answer.includes('HTTP/1.1') ? (answers.shift() ?? '') : '',
  );
  expect(await store.get('k', { offset: 2, length: 4 })).toEqual(bytesOf('2345'));
});

test('an answer that is refused gives up its connection', async () => {
  const { options } = await testBucket();
  let closed: Promise<unknown> | undefined;
  const store = await storeBehind(options, async (answer, client) => {
    closed ??= new Promise((resolve) => client.on('close', resolve));
    return answer.includes('HTTP/1.1') ? http('200 OK', 'x'.repeat(1_000_000)) : '';
  });
  await failure(store.get('k', { offset: 2, length: 4 }), 'CLORTHO_UNSUPPORTED');
  expect(await Promise.race([closed?.then(() => true), systemClock.sleep(3000)])).toBe(true);
});

test('a write may have landed if the route was lost after the connection was made', () => {
  const lost = (syscall: string): Error =>
    Object.assign(new Error('failed'), { code: 'EHOSTUNREACH', syscall });
  expect([mayHaveLanded(lost('connect')), mayHaveLanded(lost('read'))]).toEqual([false, true]);
});
