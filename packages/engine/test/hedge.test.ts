/** Hedged reads, as a store that is opened by its URL has them. */
import { createBucket } from '@clortho/object-store';
import { startS3Server } from '@clortho/testkit';
import { expect, it, onTestFinished } from 'vitest';
import { open } from '../src/index.ts';
import { text } from './support/answers.ts';

const credentials = { accessKeyId: 'SOMEKEY', secretAccessKey: 'some-secret' };

it('a GET that hangs is sent again', async () => {
  const s3 = await startS3Server(credentials);
  onTestFinished(() => s3.close());
  const account = { region: s3.region, credentials };
  await createBucket({ ...account, bucket: 'bucket', endpoint: s3.endpoint });
  const store = await open('s3://bucket/a', {
    aws: { ...account, s3Endpoint: s3.endpoint, hedge: { delayMsMin: 100 } },
    cacheBytes: 0,
    tableBytes: 0,
    refreshMs: 1e9,
    compaction: 'manual',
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
