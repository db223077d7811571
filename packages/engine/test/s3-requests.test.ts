/** Who waits for whom among the requests of a store that is opened by its URL. */
import { createBucket } from '@clortho/object-store';
import { startS3Server } from '@clortho/testkit';
import { expect, it, onTestFinished } from 'vitest';
import { type AwsOptions, type OpenOptions, open, type Store } from '../src/index.ts';
import { text } from './support/answers.ts';

const credentials = { accessKeyId: 'SOMEKEY', secretAccessKey: 'some-secret' };
const UNCACHED: OpenOptions = { cacheBytes: 0, refreshMs: 1e9, compaction: 'manual' };

async function startBucket(): Promise<{ s3: Awaited<ReturnType<typeof startS3Server>>; aws: AwsOptions }> {
  const s3 = await startS3Server(credentials);
  onTestFinished(() => s3.close());
  const account = { region: s3.region, credentials };
  await createBucket({ ...account, bucket: 'bucket', endpoint: s3.endpoint });
  return { s3, aws: { ...account, s3Endpoint: s3.endpoint } };
}

it('a GET that hangs is sent again', async () => {
  const { s3, aws } = await startBucket();
  const store = await open('s3://bucket/a', {
    ...UNCACHED,
    aws: { ...aws, hedge: { delayMsMin: 100 } },
    tableBytes: 0,
  });
  await store.put('key', 'value');
  for (let read = 0; read < 20; read += 1) await store.get('key');
  const { hedgesWon = 0 } = (await store.stats()).objects;
  let hangs = 1;
  s3.faults.onRequest = ({ operation }) =>
    operation === 'GetObject' && hangs-- > 0 ? { kind: 'delay', delayMs: 20_000 } : undefined;
  expect(text(await store.get('key'))).toBe('value');
  expect((await store.stats()).objects.hedgesWon).toBeGreaterThan(hedgesWon);
  await store.close();
});

it.each<[string, (store: Store) => Promise<unknown>]>([
  ['a refresh', (store) => store.get('absent', { atLeast: 'latest', family: 'empty' })],
  ['a merge', async (store) => expect((await store.compact()).bytesRead).toBeGreaterThan(0)],
])('%s does not wait behind readers', async (_, work) => {
  const { s3, aws } = await startBucket();
  const families = { empty: {}, read: {}, merged: {} };
  const options = { ...UNCACHED, families, tuning: { blockBytes: 64, threads: 0 } };
  const writer = await open('s3://bucket/a', { ...options, aws });
  const keys = Array.from({ length: 2000 }, (_, row) => `key${row}`);
  await writer.write(keys.map((key) => ({ type: 'put', key, value: key.repeat(20), family: 'read' })));
  await writer.compact();
  const store = await open('s3://bucket/a', { ...options, aws: { ...aws, concurrency: 2 } });
  await store.get('key0', { family: 'read' });
  // So many that some are folded into a segment.
  for (let commit = 0; commit < 40; commit += 1) await writer.put('key', keys.join(), { family: 'merged' });
  await writer.close();

  s3.faults.onRequest = () => ({ kind: 'delay', delayMs: 5 });
  const stop = new AbortController();
  let answered = 0;
  const reads = keys.map((key) =>
    store.get(key, { family: 'read', signal: stop.signal }).then(() => (answered += 1)),
  );
  const ended = Promise.allSettled(reads);
  await Promise.all(reads.slice(0, 20));
  await work(store);
  expect(answered).toBeLessThan(keys.length / 2);
  stop.abort();
  await ended;
  await store.close();
});
