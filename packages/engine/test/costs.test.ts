/** What commits and idling cost, in requests: every PUT and every register request is money and time in a cloud. */
import { randomBytes } from 'node:crypto';
import { systemClock } from '@clortho/base';
import { createBucket, type ObjectCounters } from '@clortho/object-store';
import { createTable, type RegisterCounters } from '@clortho/registers';
import { startDynamoDbServer, startS3Server, virtualClock } from '@clortho/testkit';
import { describe, expect, it } from 'vitest';
import { type OpenOptions, open, type Store } from '../src/index.ts';
import { hookedObjects, hookedRegisters, newBackends, newGate } from './support/backends.ts';
import { withTime } from './support/with-time.ts';

const quiet: OpenOptions = { compaction: 'manual', refreshMs: 1e9, tuning: { threads: 0 } };
/** No time passes, so there is no look for changes that starve: `starving.test.ts` counts those. */
const timeless: OpenOptions = { ...quiet, clock: { ...systemClock, monotonic: () => 0 } };
const EDITS_PER_CHECKPOINT = 16;

/** Counters by name, as the difference between two moments. */
type Spent = Readonly<Omit<ObjectCounters & RegisterCounters, 'lists'>> & { readonly lists: number };

/** Returns what `work` spends on requests. */
async function spentBy(store: Store, work: () => Promise<unknown>): Promise<Spent> {
  const before = await store.stats();
  await work();
  const after = await store.stats();
  const spent: Record<string, number> = { lists: after.registers.lists - before.registers.lists };
  for (const part of ['objects', 'registers'] as const) {
    for (const [name, count] of Object.entries(after[part])) {
      const earlier = (before[part] as unknown as Record<string, number>)[name] ?? 0;
      if (name !== 'lists') spent[name] = count - earlier;
    }
  }
  return {
    ...(spent as unknown as Spent),
    lists: (spent['lists'] ?? 0) + after.objects.lists - before.objects.lists,
  };
}

/** Returns one put into each of the first `count` of 16 even shards. */
function acrossShards(count: number, value: string): Parameters<Store['write']>[0] {
  return Array.from({ length: count }, (_, shard) => ({
    type: 'put' as const,
    key: Uint8Array.of(shard * 16, 1),
    value,
  }));
}

describe('a batch', () => {
  it('on one shard costs 1 PUT, 1 register write and 1/16 of a checkpoint, however many came before', async () => {
    const store = await open('memory:', timeless);
    const COMMITS = 320;
    for (let round = 0; round < 4; round += 1) {
      const spent = await spentBy(store, async () => {
        for (let index = 0; index < COMMITS; index += 1) await store.put(`key/${round}/${index}`, 'value');
        await systemClock.sleep(0); // The last commit does not wait for the checkpoint that it has begun.
      });
      expect(spent).toMatchObject({
        puts: COMMITS + COMMITS / EDITS_PER_CHECKPOINT,
        swaps: COMMITS,
        registersWritten: COMMITS,
        reads: 0,
        heads: 0,
        deletes: 0,
        lists: 0,
      });
      // Merging segments reads them back: about one for each that is written.
      expect(spent.gets).toBeLessThanOrEqual((1.5 * COMMITS) / EDITS_PER_CHECKPOINT);
      expect(spent.bytesWritten / COMMITS).toBeLessThan(4096);
    }
    await store.close();
  });

  it('over 10 shards costs 10 PUTs and 1 transaction of 10 registers', async () => {
    const backends = newBackends();
    const swaps: number[] = [];
    const registers = hookedRegisters(backends.registers, (call, keys, when) => {
      if (call === 'swap' && when === 'before') swaps.push(keys.length);
    });
    const store = await open('memory:', { ...timeless, ...backends, registers, shards: 16 });
    swaps.length = 0;
    const first = await spentBy(store, () => store.write(acrossShards(10, 'v')));
    expect(first).toMatchObject({ puts: 10, swaps: 1, registersWritten: 10, reads: 0, gets: 0, lists: 0 });
    expect(swaps).toEqual([10]);
    const COMMITS = 64;
    const spent = await spentBy(store, async () => {
      for (let index = 0; index < COMMITS; index += 1) await store.write(acrossShards(10, `${index}`));
    });
    const checkpoints = (10 * COMMITS) / EDITS_PER_CHECKPOINT;
    expect(spent).toMatchObject({ puts: 10 * COMMITS + checkpoints, swaps: COMMITS, reads: 0 });
    await store.close();
  });

  it('of 64 writers at once shares its commit: no more than one per round trip', async () => {
    const UPLOAD_MS = 40;
    const SWAP_MS = 10;
    const WRITERS = 64;
    const ROWS = 10;
    const clock = virtualClock();
    const backends = newBackends();
    const objects = hookedObjects(backends.objects, (call) =>
      call === 'put' ? clock.sleep(UPLOAD_MS) : undefined,
    );
    let underWay = 0;
    let underWayMost = 0;
    const registers = hookedRegisters(backends.registers, async (call, _, when) => {
      if (call !== 'swap') return;
      underWay += when === 'before' ? 1 : -1;
      underWayMost = Math.max(underWayMost, underWay);
      await clock.sleep(SWAP_MS / 2);
    });
    const options = { ...quiet, objects, registers, clock };
    const store = await withTime(clock, open('memory:', options));
    const began = clock.monotonic();
    const writers = Array.from({ length: WRITERS }, async (_, writer) => {
      for (let row = 0; row < ROWS; row += 1) await store.put(`${writer}/${row}`, 'v');
    });
    const spent = await spentBy(store, () => withTime(clock, Promise.all(writers)));
    const elapsedMs = clock.monotonic() - began;
    const roundTrips = elapsedMs / UPLOAD_MS;
    expect(spent.swaps).toBeLessThanOrEqual(roundTrips);
    expect(underWayMost).toBe(1);
    // Every writer waits for one upload and one swap, and for the one before to end.
    expect(elapsedMs).toBeLessThanOrEqual(ROWS * (UPLOAD_MS + SWAP_MS) + UPLOAD_MS);
    expect(spent.swaps).toBeLessThanOrEqual(ROWS + 1);
    await withTime(clock, store.close());
  });
});

describe('an idle store', () => {
  it.each(['auto', 'manual'] as const)(
    'reads its heads once per refresh interval and asks for no object (compaction %s)',
    async (compaction) => {
      const clock = virtualClock();
      const store = await open('memory:', { clock, compaction, shards: 8, tuning: { threads: 0 } });
      for (let index = 0; index < 40; index += 1) await store.put(Uint8Array.of(index * 6), 'v');
      // What is worth doing while nobody writes is done by then.
      await clock.advance(60_000);
      const spent = await spentBy(store, () => clock.advance(60_000));
      expect(spent).toMatchObject({
        reads: 60,
        registersRead: 480,
        swaps: 0,
        lists: 0,
        puts: 0,
        gets: 0,
        heads: 0,
      });
      await store.close();
    },
  );

  it('with a snapshot adds one register write per quarter of its lease', async () => {
    const clock = virtualClock();
    const store = await open('memory:', { ...quiet, refreshMs: 1000, clock });
    const snapshot = await store.snapshot();
    const spent = await spentBy(store, () => clock.advance(600_000));
    expect(spent).toMatchObject({ reads: 600, swaps: 40, lists: 0, puts: 0, gets: 0 });
    await snapshot.close();
    await store.close();
  });
});

describe('on S3 and DynamoDB', () => {
  it('requests on the wire are those that the counters tell', async () => {
    const credentials = { accessKeyId: 'AKIDTEST', secretAccessKey: 'secretsecret' };
    const [s3, dynamoDb] = await Promise.all([startS3Server(credentials), startDynamoDbServer(credentials)]);
    const { region } = s3;
    await createBucket({ bucket: 'bucket', region, endpoint: s3.endpoint, credentials });
    await createTable({ table: 'table', region, endpoint: dynamoDb.endpoint, credentials });
    const aws = { region, s3Endpoint: s3.endpoint, dynamoDbEndpoint: dynamoDb.endpoint, credentials };
    const url = 's3://bucket/p?registers=dynamodb://table';
    const store = await open(url, {
      ...timeless,
      aws,
      shards: 16,
      tuning: { ...quiet.tuning, headFileBytes: 0 },
    });
    const wire = (): Record<string, number> => ({
      ...dynamoDb.counters.operations,
      ...s3.counters.operations,
    });
    const requestsOf = async (work: () => Promise<unknown>): Promise<Record<string, number>> => {
      const before = wire();
      const requests = dynamoDb.counters.requests + s3.counters.requests;
      await work();
      const spent: Record<string, number> = {};
      for (const [name, count] of Object.entries(wire())) {
        const made = count - (before[name] ?? 0);
        if (made > 0) spent[name] = made;
      }
      const made = dynamoDb.counters.requests + s3.counters.requests - requests;
      expect(Object.values(spent).reduce((sum, count) => sum + count, 0)).toBe(made);
      return spent;
    };
    expect(await requestsOf(() => store.put('k', 'v'))).toEqual({ PutObject: 1, UpdateItem: 1 });
    expect(await requestsOf(() => store.write(acrossShards(10, 'v')))).toEqual({
      PutObject: 10,
      TransactWriteItems: 1,
    });
    const many = await requestsOf(async () => {
      for (let index = 0; index < 32; index += 1) await store.put('k', `${index}`);
    });
    expect(many).toMatchObject({ PutObject: 34, UpdateItem: 32 });
    expect(await requestsOf(() => store.get('k', { atLeast: 'latest' }))).toEqual({ TransactGetItems: 1 });
    expect(await requestsOf(() => store.get('k'))).toEqual({});
    await store.close();

    const small = await open(url, { ...timeless, aws });
    expect(await requestsOf(() => small.put('k', 'v'))).toEqual({ UpdateItem: 1 });
    expect(await requestsOf(() => small.write(acrossShards(10, 'v')))).toEqual({ TransactWriteItems: 1 });
    const few = await requestsOf(async () => {
      for (let index = 0; index < 6; index += 1) await small.put('k', `${index}`);
    });
    expect(few).toEqual({ UpdateItem: 6 });
    expect(await requestsOf(() => small.put('k', randomBytes(4000)))).toEqual({
      PutObject: 1,
      UpdateItem: 1,
    });
    await small.close();
    await Promise.all([s3.close(), dynamoDb.close()]);
  });
});

it('a store that merges while it commits loses no swap to itself, and reads no small file that it wrote', async () => {
  const { objects, registers } = newBackends();
  let gets = 0;
  const store = await open('memory:', {
    objects: hookedObjects(objects, (call, key) => {
      if (call === 'get' && key.endsWith('.sst')) gets += 1;
    }),
    // A swap takes a while, so that others come meanwhile.
    registers: hookedRegisters(registers, () => systemClock.sleep(0)),
    refreshMs: 1e9,
    tuning: { threads: 0, deltaRuns: 2 },
  });
  const writer = async (name: number): Promise<void> => {
    for (let index = 0; index < 100; index += 1) await store.put(`${name}/${index}`, 'value');
  };
  const spent = await spentBy(store, () => Promise.all([1, 2, 3].map(writer)));
  const { compaction } = await store.stats();
  expect(compaction.jobs).toBeGreaterThan(20);
  expect(spent.swaps).toBe(spent.registersWritten);
  expect(gets).toBe(0);
  await store.close();
});

it('a merge that writes a checkpoint for one shard holds up no commit to another', async () => {
  const backends = newBackends();
  const gate = newGate();
  let isMerging = false;
  const objects = hookedObjects(backends.objects, (call, key) =>
    isMerging && call === 'put' && key.startsWith('checkpoint/') ? gate.wait() : undefined,
  );
  // Every change waits for a checkpoint of its own.
  const tuning = { ...quiet.tuning, tailEdits: 0 };
  const store = await open('memory:', { ...backends, ...quiet, objects, tuning, shards: ['m'] });
  await store.put('z', 'v');
  await store.put('z', 'w');
  isMerging = true;
  const merging = store.compact();
  await gate.reached;
  isMerging = false;
  await store.put('a', 'b');
  gate.open();
  await merging;
  await store.close();
});

it('outputs of a merge stay in memory, also if garbage is collected just before they are committed', async () => {
  const backends = newBackends();
  const [uploaded, collected] = [newGate(), newGate()];
  let phase: 'fill' | 'merge' | 'collect' | 'commit' | 'read' = 'fill';
  let gets = 0;
  const objects = hookedObjects(backends.objects, (call, key) => {
    if (call === 'get' && phase === 'read' && key.startsWith('sst/')) gets += 1;
    return call === 'put' && phase === 'merge' && key.startsWith('sst/') ? uploaded.wait() : undefined;
  });
  const registers = hookedRegisters(backends.registers, async (call, [key], when) => {
    if (call !== 'swap' || key?.endsWith('/head') !== true) return;
    if (phase === 'commit' && when === 'before') await systemClock.sleep(20);
    if (phase !== 'collect' || when !== 'after') return;
    // The floor has risen, and the store hears of it when the merge waits for its turn.
    phase = 'commit';
    await collected.wait();
  });
  const store = await open('memory:', { ...backends, ...quiet, objects, registers });
  for (let index = 0; index < 6; index += 1) await store.put(`k${index}`, 'v');
  await systemClock.sleep(3);
  await store.gc();
  await systemClock.sleep(3);
  phase = 'merge';
  const merging = store.compact();
  await uploaded.reached;
  phase = 'collect';
  const collecting = store.gc();
  await collected.reached;
  uploaded.open();
  await systemClock.sleep(20);
  collected.open();
  await Promise.all([merging, collecting]);
  phase = 'read';
  expect(await store.get('k1')).toBeDefined();
  expect(gets).toBe(0);
  await store.close();
});
