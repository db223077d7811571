/** Large bodies are digested in turns, and the server, which checks both digests, sees no difference. */
import { systemClock } from '@clortho/base';
import { expect, onTestFinished, test, vi } from 'vitest';
import { DIGESTED_BYTES_MAX } from '../../src/s3/digests-in-turns.ts';
import { MULTIPART_ABOVE_BYTES } from '../../src/s3/s3-multipart.ts';
import { failure } from '../fixture.ts';
import { testBucket } from './bucket.ts';

const blobOf = (bytes: number): Uint8Array => Buffer.alloc(bytes, 'a pattern of 21 bytes');

test.each([
  { calculation: 'WHEN_SUPPORTED', hasChecksum: true },
  { calculation: 'WHEN_REQUIRED', hasChecksum: false },
])('puts and parts have the headers of a small put: $calculation', async ({ calculation, hasChecksum }) => {
  vi.stubEnv('AWS_REQUEST_CHECKSUM_CALCULATION', calculation);
  onTestFinished(() => void vi.unstubAllEnvs());
  const { server, store } = await testBucket();
  const names: string[][] = [];
  server.faults.onRequest = ({ operation, headers }) => {
    if (operation === 'PutObject' || operation === 'UploadPart') names.push(Object.keys(headers).sort());
    return undefined;
  };
  for (const bytes of [DIGESTED_BYTES_MAX, DIGESTED_BYTES_MAX + 1, MULTIPART_ABOVE_BYTES + 1]) {
    await store.put('k', blobOf(bytes));
    expect(Buffer.compare(await store.get('k'), blobOf(bytes))).toBe(0);
  }
  expect(names).toEqual(Array.from({ length: 5 }, () => names[0]));
  expect(names[0]?.includes('x-amz-checksum-crc32')).toBe(hasChecksum);
});

test('a store that is closed in one of those turns sends nothing', async () => {
  const { server, store } = await testBucket();
  await store.put('small', blobOf(1));
  const put = failure(store.put('k', blobOf(MULTIPART_ABOVE_BYTES), { ifAbsent: true }), 'CLORTHO_CLOSED');
  for (let turn = 0; turn < 5; turn += 1) await systemClock.sleep(0);
  expect(store.counters.puts).toBe(2);
  await store.close();
  await put;
  expect(server.counters.operations.PutObject).toBe(1);
});
