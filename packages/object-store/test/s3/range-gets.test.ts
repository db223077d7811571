/** Ranges of one object share a signature, and nobody notices but the processor. */
import type { Readable } from 'node:stream';
import { buffer } from 'node:stream/consumers';
import { GetObjectCommand, S3Client } from '@aws-sdk/client-s3';
import { systemClock } from '@clortho/base';
import { type S3Fault, type S3Server, startS3Server } from '@clortho/testkit';
import { expect, onTestFinished, test } from 'vitest';
import { createBucket, type S3Credentials, s3ObjectStore } from '../../src/index.ts';
import { RangeGets, SIGNATURE_MS } from '../../src/s3/range-gets.ts';
import { bytesOf, failure } from '../fixture.ts';
import { failFirst, testBucket } from './bucket.ts';

const BLOB = bytesOf('0123456789');
const PART = { offset: 3, length: 4 };
const FOUND = bytesOf('3456');

/** Returns the ids that the SDK gave the GETs that arrive from now on, one for each that it has made. */
function madeBySdk(server: S3Server): Set<unknown> {
  const ids = new Set<unknown>();
  server.faults.onRequest = ({ operation, headers }) =>
    void (operation === 'GetObject' && ids.add(headers['amz-sdk-invocation-id']));
  return ids;
}

async function filledBucket(...given: Parameters<typeof testBucket>) {
  const bucket = await testBucket(...given);
  await bucket.store.put('a b/ü', BLOB);
  await bucket.store.put('other', BLOB.toReversed());
  return { ...bucket, get: () => bucket.store.get('a b/ü', PART) };
}

test('an object is signed for once, and again after some minutes', async () => {
  const { server, store, clock, get } = await filledBucket();
  const made = madeBySdk(server);
  await get();
  const offsets = [1, 2, 3, 4, 5, 6, 7, 8, 9];
  expect(await Promise.all(offsets.map((offset) => store.get('a b/ü', { offset })))).toEqual(
    offsets.map((offset) => BLOB.subarray(offset)),
  );
  await clock.sleep(SIGNATURE_MS - 1);
  expect([await get(), made.size]).toEqual([FOUND, 1]);
  expect([await store.get('other', PART), made.size]).toEqual([bytesOf('6543'), 2]);
  await clock.sleep(1);
  expect([await get(), made.size]).toEqual([FOUND, 3]);
  expect(store.counters.gets).toBe(server.counters.operations.GetObject);
});

test('the oldest signatures go where there are too many', async () => {
  const { server, store, options, clock } = await testBucket();
  const { endpoint, region } = server;
  const client = new S3Client({ endpoint, region, credentials: { ...server }, forcePathStyle: true });
  onTestFinished(() => client.destroy());
  const ranges = new RangeGets(
    client,
    (Key) => new GetObjectCommand({ Bucket: options.bucket, Key }),
    clock,
    2,
  );
  const made = madeBySdk(server);
  const counts: number[] = [];
  for (const key of 'abacba') {
    await store.put(key, BLOB);
    await buffer((await ranges.send(key, 'bytes=1-2', {}, () => undefined)).Body as Readable);
    counts.push(made.size);
  }
  expect(counts).toEqual([1, 2, 2, 3, 3, 4]);
});

test('a range from the first byte is left to the SDK, which knows checksums', async () => {
  const { server, store } = await filledBucket();
  const made = madeBySdk(server);
  for (const length of [10, 20]) expect(await store.get('a b/ü', { length })).toEqual(BLOB);
  expect(made.size).toBe(2);
});

test('a range that is given up ends its request', async () => {
  const { server, store, get } = await filledBucket();
  await get();
  const stop = new AbortController();
  server.faults.onRequest = () => new Promise(() => stop.abort());
  await failure(store.get('a b/ü', { ...PART, signal: stop.signal }), 'CLORTHO_ABORTED');
  await expect.poll(() => server.counters.abandoned).toBe(1);
});

test('what is put in the place of an object, or deleted, shows at once', async () => {
  const { store, get } = await filledBucket();
  await get();
  await store.put('a b/ü', bytesOf('abcde'));
  expect(await get()).toEqual(bytesOf('de'));
  await store.put('a b/ü', bytesOf('ab'));
  await failure(get(), 'CLORTHO_INVALID');
  await store.delete(['a b/ü']);
  await failure(get(), 'CLORTHO_NOT_FOUND');
});

test.each<S3Fault>([
  { kind: 'error', status: 503, code: 'SlowDown' },
  { kind: 'error', status: 500, code: 'InternalError' },
  { kind: 'error', status: 429, code: 'TooManyRequests' },
  { kind: 'dropBeforeEffect' },
  { kind: 'truncateBody' },
])('a failure is one request, and a wait: %j', async (fault) => {
  // An answer that is not read would keep the only connection.
  const { server, store, clock, get } = await filledBucket({ concurrency: 1 });
  await get();
  failFirst(server, 'GetObject', [fault, fault]);
  expect(await get()).toEqual(FOUND);
  expect([store.counters.gets, server.counters.operations.GetObject, clock.sleptMs.length]).toEqual([
    4, 4, 2,
  ]);
});

test.each<S3Fault>([
  { kind: 'error', status: 400, code: 'ExpiredToken' },
  { kind: 'error', status: 403, code: 'AccessDenied' },
])('a signature that is refused is made anew, once: %j', async (fault) => {
  const { server, store, clock, get } = await filledBucket();
  await get();
  failFirst(server, 'GetObject', [fault]);
  expect([await get(), store.counters.gets]).toEqual([FOUND, 3]);
  server.faults.onRequest = () => fault;
  await failure(get(), 'CLORTHO_UNAVAILABLE');
  expect(store.counters.gets).toBe(5);
  await failure(get(), 'CLORTHO_UNAVAILABLE');
  expect([store.counters.gets, server.counters.operations.GetObject, clock.sleptMs]).toEqual([6, 6, []]);
});

test('keys that end within minutes are renewed before anybody is refused', async () => {
  const { server, options } = await filledBucket();
  let keys: S3Credentials = { accessKeyId: server.accessKeyId, secretAccessKey: server.secretAccessKey };
  const credentials = async () => ({ ...keys, expiration: new Date(Date.now() + 60_000) });
  const store = s3ObjectStore({ ...options, credentials });
  onTestFinished(() => store.close());
  await store.get('a b/ü', PART);
  keys = { accessKeyId: 'second-key', secretAccessKey: 'second-secret' };
  server.replaceKey(keys);
  const all = Array.from({ length: 20 }, () => store.get('a b/ü', PART));
  expect(await Promise.all(all)).toEqual(all.map(() => FOUND));
});

test('throttling of shared signatures takes nothing from the budget, and an outage still ends', async () => {
  const retry = { attemptsMax: 2, delayMs: 1, delayMsMax: 1, elapsedMsMax: 1000, throttledMsMax: 1000 };
  const { server, store, get } = await filledBucket({ retry });
  await get();
  server.faults.onRequest = () => ({ kind: 'error', status: 503, code: 'ServiceUnavailable' });
  expect((await failure(get(), 'CLORTHO_UNAVAILABLE')).message).toContain(
    'status=503 reason=ServiceUnavailable',
  );
  expect(store.counters.gets).toBe(1 + 1 + 2);
});

test('a clock that is far off, from the start or from some time on, is learned from a range', async () => {
  let aheadMicros = 0;
  const server = await startS3Server({
    clock: { ...systemClock, now: () => systemClock.now() + aheadMicros },
  });
  const options = { bucket: 'late', endpoint: server.endpoint, credentials: server };
  await createBucket(options);
  const store = s3ObjectStore(options);
  onTestFinished(() => store.close().then(() => server.close()));
  await store.put('a', BLOB);
  for (const minutes of [40, 80, 0]) {
    aheadMicros = minutes * 60e6;
    expect(await store.get('a', PART)).toEqual(FOUND);
  }
});
