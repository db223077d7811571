/** The conformance suite over a real S3 server; `scripts/real-servers test` starts one and sets S3_*. */
import { beforeAll, describe, expect, it, onTestFinished } from 'vitest';
import { objectStoreConformance } from '../src/conformance.ts';
import { createBucket, s3ObjectStore } from '../src/index.ts';

function fromEnvironment(name: string): string {
  const value = process.env[name];
  if (value === undefined) throw new Error(`${name} is not set: run scripts/real-servers test`);
  return value;
}

const account = {
  endpoint: fromEnvironment('S3_ENDPOINT'),
  region: fromEnvironment('S3_REGION'),
  credentials: {
    accessKeyId: fromEnvironment('S3_ACCESS_KEY'),
    secretAccessKey: fromEnvironment('S3_SECRET_KEY'),
  },
  bucket: `objects-${process.pid}-${Date.now()}`,
};

let opened = 0;

beforeAll(() => createBucket(account));

objectStoreConformance(
  { describe, it },
  {
    name: 'real S3',
    // A prefix of its own makes the store of every test empty; the bucket goes with the server.
    open: async () => {
      opened += 1;
      const store = s3ObjectStore({ ...account, prefix: `test/${opened}` });
      return { store, close: () => store.close() };
    },
  },
);

it('ranges that share a signature are not refused', async () => {
  const store = s3ObjectStore({ ...account, prefix: 'signed once' });
  onTestFinished(() => store.close());
  const blob = Uint8Array.from({ length: 20 }, (_, at) => at);
  await store.put('a+b/ü', blob);
  for (let offset = 1; offset < blob.length; offset += 1)
    expect(await store.get('a+b/ü', { offset, length: 3 })).toEqual(blob.subarray(offset, offset + 3));
  expect(store.counters.gets).toBe(blob.length - 1);
});
