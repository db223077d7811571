/** Replies that arrive whole by HTTP, and are not what was sent: a listing that misses a register would let a collector delete what that one pins. */
import { createServer, request } from 'node:http';
import type { AddressInfo } from 'node:net';
import { CreateBucketCommand, S3Client } from '@aws-sdk/client-s3';
import { encodeUtf8 } from '@clortho/base';
import { startDynamoDbServer, startS3Server } from '@clortho/testkit';
import { describe, expect, it, onTestFinished } from 'vitest';
import { createTable, dynamoDbRegisterStore, type RegisterStore, s3RegisterStore } from '../src/index.ts';

type Damage = (body: string) => string;

const value = encodeUtf8('value');

/** Returns a store that has the register `pins/a`, and the damages that its next replies will get. */
async function storeWithDamages(backend: 'DynamoDB' | 'S3'): Promise<[RegisterStore, Damage[]]> {
  const server = await (backend === 'S3' ? startS3Server() : startDynamoDbServer());
  const damages: Damage[] = [];
  const proxy = createServer((incoming, outgoing) => {
    const { method, headers, url } = incoming;
    const onward = request(`${server.endpoint}${url}`, { method, headers }, (reply) => {
      const pass = (parts: Buffer[]): void => {
        const sent = Buffer.concat(parts).toString('latin1');
        const body = damages.shift()?.(sent) ?? sent;
        const { 'transfer-encoding': _, ...kept } = reply.headers;
        // What makes up an empty reply knows of no checksum.
        outgoing.writeHead(reply.statusCode ?? 0, {
          ...(body === '' && sent !== '' ? {} : kept),
          'content-length': body.length,
        });
        outgoing.end(body, 'latin1');
      };
      reply.toArray().then(pass, () => outgoing.destroy());
    });
    incoming.pipe(onward);
  });
  await new Promise<void>((resolve) => proxy.listen(0, '127.0.0.1', resolve));
  const { region, accessKeyId, secretAccessKey } = server;
  const endpoint = `http://127.0.0.1:${(proxy.address() as AddressInfo).port}`;
  const account = { endpoint, region, credentials: { accessKeyId, secretAccessKey } };
  const options = { ...account, retry: { attemptsMax: 3, delayMs: 1, delayMsMax: 1, elapsedMsMax: 60_000 } };
  if (backend === 'S3') {
    const client = new S3Client({ ...account, forcePathStyle: true });
    await client.send(new CreateBucketCommand({ Bucket: 'registers' }));
    client.destroy();
  } else await createTable({ ...account, table: 'registers' });
  const store =
    backend === 'S3'
      ? s3RegisterStore({ ...options, bucket: 'registers' })
      : dynamoDbRegisterStore({ ...options, table: 'registers' });
  onTestFinished(async () => {
    await store.close();
    proxy.close();
    await server.close();
  });
  await store.compareAndSwap([{ key: 'pins/a', expect: 0, value }]);
  return [store, damages];
}

async function keysOf(store: RegisterStore): Promise<string[]> {
  const keys: string[] = [];
  for await (const { key } of store.list('pins/')) keys.push(key);
  return keys;
}

it.each(['DynamoDB', 'S3'] as const)(
  'a listing of %s that comes empty is asked for again',
  async (backend) => {
    const [store, damages] = await storeWithDamages(backend);
    damages.push(() => '');
    expect(await keysOf(store)).toEqual(['pins/a']);
  },
);

it('a listing of S3 in which a name was changed fails', async () => {
  const [store, damages] = await storeWithDamages('S3');
  damages.push((body) => body.replace('a</Key>', 'c</Key>'));
  await expect(keysOf(store)).rejects.toMatchObject({ code: 'CLORTHO_UNAVAILABLE' });
  expect(await keysOf(store)).toEqual(['pins/a']);
});

describe('a reply of DynamoDB that is not what was sent', () => {
  const renamed: Damage = (body) => body.replace('"Item', '"Iuem');

  it('is no empty listing, and no register that was never written', async () => {
    const [store, damages] = await storeWithDamages('DynamoDB');
    damages.push(renamed);
    expect(await keysOf(store)).toEqual(['pins/a']);
    damages.push(renamed, () => '');
    expect((await store.read(['pins/a']))[0]?.version).toBe(1);
  });

  it('leaves the outcome of a swap unknown', async () => {
    const [store, damages] = await storeWithDamages('DynamoDB');
    damages.push((body) => `${body} `);
    const swap = store.compareAndSwap([{ key: 'pins/a', expect: 1, value }]);
    await expect(swap).rejects.toMatchObject({ code: 'CLORTHO_OUTCOME_UNKNOWN' });
  });
});
