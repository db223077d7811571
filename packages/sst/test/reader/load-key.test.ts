/** The versions of one key, out of a block that is not decoded: those that a decoded one has. */
import { compareBytes, encodeUtf8, isClorthoError } from '@clortho/base';
import * as fc from 'fast-check';
import { expect, it } from 'vitest';
import { BlockBuilder } from '../../src/block/block-builder.ts';
import { decodeBlock } from '../../src/block/decode-block.ts';
import { pickVersions } from '../../src/block/pick-versions.ts';
import {
  BLOCKED,
  encodeSst,
  MERGE,
  NEVER,
  PUT,
  ROW,
  type Row,
  Sst,
  type SstSource,
} from '../../src/index.ts';
import { showsKey } from '../../src/reader/visible.ts';
import { ByteSink } from '../../src/sink.ts';
import { keyArbitrary, rowAt, rowsArbitrary, textOf, timestampArbitrary } from '../support/rows.ts';
import { sectionOf } from '../support/section.ts';
import { mapCache, sourceOf } from '../support/sources.ts';

function wantedOf(rows: readonly Row[], key: Uint8Array, asOf: number): string[] {
  const versions = rows.filter((row) => compareBytes(row.key, key) === 0 && row.timestamp <= asOf);
  const last = versions.findIndex(({ kind }) => kind !== MERGE);
  return (last < 0 ? versions : versions.slice(0, last + 1)).map(textOf);
}

/** Opens a file with a cache that admits nothing, unless the test says so. */
async function opened(
  bytes: Uint8Array,
  near: (read: SstSource['read']) => Required<SstSource>['readNear'] = (read) => read,
) {
  const { read, reads } = sourceOf(bytes);
  const scene = { admits: false, distrusted: 0, reads, cache: mapCache() };
  const source = { read, readNear: near(read), distrust: () => (scene.distrusted += 1) };
  const cache = { ...scene.cache, admits: () => scene.admits };
  const sst = await Sst.open(source, { size: bytes.length, cache: { cache, file: 0 } });
  reads.length = 0;
  return Object.assign(scene, { sst });
}

async function versionsIn(sst: Sst, key: Uint8Array, asOf: number): Promise<string[]> {
  const cursor = sst.cursor();
  const found: string[] = [];
  for (let step = cursor.seek(key, asOf); ; step = cursor.next()) {
    while (step === BLOCKED) step = await cursor.loadKey();
    if (step !== ROW || !showsKey(cursor, key)) break;
    found.push(textOf(rowAt(cursor)));
    if (cursor.kind !== MERGE) break;
  }
  cursor.release();
  return found;
}

/** Many versions of few keys, most of them operands: they go on over bundles and blocks. */
const longHistories = fc.array(fc.nat(40), { minLength: 1, maxLength: 6 }).map((counts) =>
  counts.flatMap((count, key) =>
    Array.from({ length: count }, (_, age): Row => {
      const kind = age % 29 === 28 ? PUT : MERGE;
      const value = new Uint8Array(age % 3).fill(age);
      return { key: new Uint8Array(key).fill(97), timestamp: count - age, endTimestamp: NEVER, kind, value };
    }),
  ),
);

it('finds the versions of a key wherever bundles and blocks end', async () => {
  const file = fc.record({
    rows: fc.oneof(rowsArbitrary(), longHistories),
    blockBytes: fc.constantFrom(64, 300, 32_768),
    codec: fc.constantFrom('none', 'lz4', 'deflate'),
  });
  const times = fc.oneof(timestampArbitrary, fc.constant(NEVER));
  await fc.assert(
    fc.property(file, fc.array(keyArbitrary), times, async ({ rows, ...options }, others, asOf) => {
      const { sst, cache } = await opened(encodeSst(rows, options).bytes);
      for (const key of [...rows.map((row) => row.key), ...others]) {
        cache.blocks.clear();
        expect(await versionsIn(sst, key, asOf)).toEqual(wantedOf(rows, key, asOf));
      }
    }),
    { numRuns: 150 },
  );
});

it('finds them as well where the source has blocks at hand, in memory that it uses again', async () => {
  const file = fc.record({
    rows: fc.oneof(rowsArbitrary(), longHistories),
    blockBytes: fc.constantFrom(64, 300, 32_768),
    codec: fc.constantFrom('none', 'lz4', 'deflate'),
  });
  const coin = fc.iterator(fc.boolean(), { minLength: Number.POSITIVE_INFINITY });
  await fc.assert(
    fc.property(file, coin, async ({ rows, ...options }, coins) => {
      const { bytes } = encodeSst(rows, options);
      const toss = (): boolean => coins.next().value === true;
      const source: SstSource = {
        read: sourceOf(bytes).read,
        peek: (offset, length) => (toss() ? bytes.slice(offset, offset + length) : undefined),
        done: (used) => void used.fill(0xff),
      };
      const cache = { ...mapCache(), admits: toss };
      const sst = await Sst.open(source, { size: bytes.length, cache: { cache, file: 0 } });
      for (const { key } of [...rows, ...rows])
        expect(await versionsIn(sst, key, NEVER)).toEqual(wantedOf(rows, key, NEVER));
    }),
    { numRuns: 150 },
  );
});

it('of a damaged block, refuses it or has what decoding has', async () => {
  const damage = fc.array(fc.tuple(fc.nat(), fc.nat(255)), { minLength: 1, maxLength: 3 });
  const some = rowsArbitrary(40).filter((rows) => rows.length > 0);
  await fc.assert(
    fc.property(some, damage, fc.nat(), fc.nat(1), (rows, changes, chosen, cut) => {
      const [builder, sink] = [new BlockBuilder(), new ByteSink()];
      for (const { key, timestamp, endTimestamp = NEVER, kind, value } of rows)
        builder.push(key, 0, key.length, timestamp, endTimestamp, kind, value, 0, value.length);
      builder.encode(sink);
      const bytes = sink.view().slice(0, sink.view().length - cut);
      for (const [at, byte] of changes) bytes[at % bytes.length] = byte;
      const { key } = rows[chosen % rows.length] as Row;
      const expected = { rows: rows.length, timestamp: undefined };
      const picked = unlessCorrupt(() => pickVersions(sectionOf(bytes), expected, key, NEVER));
      const block = unlessCorrupt(() => decodeBlock(sectionOf(bytes), undefined));
      if (block?.rows !== rows.length) return;
      const decoded = rows.map((_, row) => ({
        key: block.keyBytes.subarray(block.keyStartAt(row), block.keyStartAt(row + 1)),
        timestamp: block.timestampAt(row),
        endTimestamp: block.endAt(row),
        kind: block.kindAt(row),
        value: block.valueBytes.subarray(block.valueStartAt(row), block.valueStartAt(row + 1)),
      }));
      expect(picked?.map(textOf)).toEqual(wantedOf(decoded, key, NEVER));
    }),
    { numRuns: 2000 },
  );
});

function unlessCorrupt<T>(work: () => T): T | undefined {
  try {
    return work();
  } catch (error) {
    if (!isClorthoError(error, 'CLORTHO_CORRUPT')) throw error;
    return undefined;
  }
}

const KEY = encodeUtf8('key-050');
const plainRows = Array.from(
  { length: 100 },
  (_, row): Row => ({
    key: encodeUtf8(`key-${String(row).padStart(3, '0')}`),
    timestamp: 1,
    kind: PUT,
    value: Uint8Array.of(row),
  }),
);
const plainFile = (): Uint8Array => encodeSst(plainRows, { codec: 'none' }).bytes;

it.each([
  ['is shorter than its values', false],
  ['has other rows than the index says', true],
])('refuses a block that %s', (_, isCount) => {
  const [builder, sink] = [new BlockBuilder(), new ByteSink()];
  builder.push(KEY, 0, KEY.length, 1, NEVER, PUT, KEY, 0, KEY.length);
  builder.encode(sink);
  const bytes = sink.view().slice(0, isCount ? undefined : -1);
  const expected = { rows: isCount ? 2 : 1, timestamp: undefined };
  expect(unlessCorrupt(() => pickVersions(sectionOf(bytes), expected, KEY, NEVER))).toBeUndefined();
});

it('keeps a block only if the cache admits it', async () => {
  const scene = await opened(plainFile());
  const costs = async () => {
    expect((await scene.sst.get(KEY))?.value).toEqual(Uint8Array.of(50));
    return [scene.reads.length, scene.cache.blocks.size];
  };
  expect(await costs()).toEqual([1, 0]);
  expect(await costs()).toEqual([2, 0]);
  scene.admits = true;
  expect(await costs()).toEqual([3, 1]);
  expect(await costs()).toEqual([3, 1]);
});

it.each([
  ['has nothing near', () => () => undefined],
  ['has not this block near', () => async () => undefined],
])('keeps a block whatever the cache says, if the source %s', async (_, near) => {
  const { sst, reads, cache } = await opened(plainFile(), near);
  expect((await sst.get(KEY))?.value).toEqual(Uint8Array.of(50));
  expect([reads.length, cache.blocks.size]).toEqual([1, 1]);
});

it('takes a block that is at hand at once, and keeps it only if the cache admits it', async () => {
  const bytes = plainFile();
  const scene = { isAtHand: false, admits: false };
  const source: SstSource = {
    read: sourceOf(bytes).read,
    peek: (offset, length) => (scene.isAtHand ? bytes.slice(offset, offset + length) : undefined),
  };
  const cache = { ...mapCache(), admits: () => scene.admits };
  const sst = await Sst.open(source, { size: bytes.length, cache: { cache, file: 0 } });
  const outcome = (change: Partial<typeof scene>) => {
    Object.assign(scene, change);
    const cursor = sst.cursor();
    return [cursor.seek(KEY), cursor.peekKey(), cursor.valueBytes[cursor.valueStart], cache.blocks.size];
  };
  expect(outcome({})).toEqual([BLOCKED, undefined, undefined, 0]);
  expect(outcome({ isAtHand: true })).toEqual([BLOCKED, ROW, 50, 0]);
  expect(outcome({ admits: true })).toEqual([BLOCKED, ROW, 50, 1]);
  expect(outcome({})).toEqual([ROW, undefined, 50, 1]);
});

it('checks the checksum, and tells the source of damage', async () => {
  const bytes = plainFile();
  const scene = await opened(bytes);
  bytes[3] = (bytes[3] as number) ^ 1;
  await expect(scene.sst.get(KEY)).rejects.toMatchObject({ code: 'CLORTHO_CORRUPT' });
  expect(scene.distrusted).toBe(1);
});

it('hears an abort while the source does not answer', async () => {
  const { sst } = await opened(plainFile(), () => () => new Promise(() => undefined));
  const controller = new AbortController();
  const row = sst.get(KEY, { signal: controller.signal });
  controller.abort();
  await expect(row).rejects.toMatchObject({ code: 'CLORTHO_ABORTED' });
});

it('reads nothing for a call that was given up before, also without a cache', async () => {
  const bytes = plainFile();
  const sst = await Sst.open(sourceOf(bytes), { size: bytes.length });
  await expect(sst.get(KEY, { signal: AbortSignal.abort() })).rejects.toMatchObject({
    code: 'CLORTHO_ABORTED',
  });
});

it('shows copies, with the timestamp that was given for a file that stores none', async () => {
  const rows = plainRows.map((row) => ({ ...row, value: new Uint8Array(100).fill(row.value[0] as number) }));
  const { bytes } = encodeSst(rows, { timestamps: 'absent', blockBytes: 1024 });
  const sst = await Sst.open(sourceOf(bytes), { size: bytes.length, timestamp: 7 });
  const cursor = sst.cursor();
  expect([cursor.seek(KEY), await cursor.loadKey()]).toEqual([BLOCKED, ROW]);
  await sst.get(encodeUtf8('key-075'));
  expect(rowAt(cursor)).toMatchObject({ timestamp: 7, value: rows[50]?.value });
});

it('leaves nothing of the versions in a cursor that is used again', async () => {
  const operands = [2, 1].map((timestamp): Row => ({ key: KEY, timestamp, kind: MERGE, value: KEY }));
  const { sst } = await opened(encodeSst([plainRows[0] as Row, ...operands]).bytes);
  expect((await sst.get(KEY))?.timestamp).toBe(2);
  expect(sst.cursor().next()).toBe(BLOCKED);
});

it('a get does not go on into a block whose keys are all above its own', async () => {
  const rows = ['a', 'b'].flatMap((name): Row[] => [
    { key: encodeUtf8(`${name}/about`), timestamp: 100, kind: PUT, value: new Uint8Array(50) },
    { key: encodeUtf8(`${name}/body`), timestamp: 10, kind: PUT, value: new Uint8Array(1 << 20) },
  ]);
  const { bytes } = encodeSst(rows, {});
  const source = sourceOf(bytes);
  const sst = await Sst.open(source, { size: bytes.length, cache: { cache: mapCache(), file: 0 } });
  source.reads.length = 0;
  expect(await sst.get(encodeUtf8('b/about'), { asOf: 50 })).toBeUndefined();
  expect(sst.peek(encodeUtf8('b/about'), 50)).toBeUndefined();
  expect(source.reads).toHaveLength(1);
});
