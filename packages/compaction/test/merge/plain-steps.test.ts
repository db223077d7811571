import { compareBytes, concatBytes, freeMemory, keySuccessor, systemClock } from '@clortho/base';
import {
  BlockMerge,
  DELETE,
  encodeSst,
  MERGE,
  NEVER,
  PUT,
  type RangeDelete,
  type Row,
  Sst,
} from '@clortho/sst';
import * as fc from 'fast-check';
import { expect, it, onTestFinished, vi } from 'vitest';
import {
  type CompactionFile,
  type ExecuteOptions,
  executeMerge,
  type MergeIo,
  type MergeJob,
  type MergeOutput,
  type MergePlan,
} from '../../src/index.ts';
import { windowOf } from '../../src/strategy/history-window.ts';
import { rowsOf } from '../file-store.ts';

/** The default; but a job that names a filter is merged row by row. */
const FILTER = { family: 'split-block-bloom' } as const;

interface Case {
  readonly runs: readonly (readonly Row[])[];
  readonly rangeDeletes: readonly RangeDelete[];
  readonly blockBytes: number;
  readonly codec: 'none' | 'lz4';
  readonly inputCodec: 'none' | 'lz4' | 'deflate';
  readonly output: MergePlan['output'];
  readonly plan: Pick<MergePlan, 'fences' | 'forgetUpTo' | 'archivedUpTo' | 'upper' | 'windowMicros'>;
  readonly job: Omit<MergeJob, 'plan'>;
  readonly versions: number;
  readonly horizon: number;
  readonly pins: readonly number[];
  readonly bounds: readonly [Uint8Array, Uint8Array];
  readonly isClipped: boolean;
  readonly isUniform: boolean;
  readonly targetFileBytes: number;
}

/** Keys that begin alike, repeat, are short, empty, or long. */
const keys = fc.oneof(
  { weight: 6, arbitrary: fc.nat(60).map((number) => new TextEncoder().encode(`user/${number * 37}`)) },
  { weight: 2, arbitrary: fc.uint8Array({ maxLength: 4 }) },
  { weight: 1, arbitrary: fc.nat(3).map((number) => new Uint8Array(300 + number).fill(number)) },
);
const values = fc.oneof(
  { weight: 8, arbitrary: fc.uint8Array({ maxLength: 40 }) },
  {
    weight: 1,
    arbitrary: fc.integer({ min: 0, max: 90_000 }).map((length) => new Uint8Array(length).fill(7)),
  },
);
/** Where versions begin and end, or right beside. */
const times = fc.tuple(fc.integer({ min: 1, max: 7 }), fc.nat(10)).map(([run, time]) => 1000 * run + time);
const sometimes = <T>(arbitrary: fc.Arbitrary<T>): fc.Arbitrary<T | undefined> =>
  fc.option(arbitrary, { nil: undefined, freq: 2 });
/** A run later than another has later timestamps: a thousand for each. */
const run = (number: number): fc.Arbitrary<Row[]> =>
  fc
    .array(
      fc.record({
        key: keys,
        timestamp: fc.integer({ min: 1, max: 9 }).map((time) => 1000 * (number + 1) + time),
        kind: fc.constantFrom(PUT, PUT, PUT, DELETE),
        value: values,
      }),
      { minLength: 1, maxLength: 60, size: 'max' },
    )
    .map(distinct);

const cases: fc.Arbitrary<Case> = fc.record({
  runs: fc
    .integer({ min: 1, max: 6 })
    .chain((count) => fc.tuple(...Array.from({ length: count }, (_, at) => run(at)))),
  rangeDeletes: fc.oneof(
    fc.constant([]),
    fc.array(fc.record({ start: keys, end: keys, timestamp: times }), { maxLength: 24, size: 'max' }),
  ),
  blockBytes: fc.constantFrom(1, 100, 700, 32 * 1024),
  codec: fc.constantFrom('none', 'lz4'),
  inputCodec: fc.constantFrom('none', 'lz4', 'lz4', 'deflate'),
  output: fc.constantFrom('delta', 'base', 'base', 'history'),
  plan: fc.record({
    fences: fc.array(keys, { maxLength: 5 }).map((fences) => fences.toSorted(compareBytes)),
    forgetUpTo: sometimes(times),
    archivedUpTo: sometimes(times),
    upper: fc.constantFrom(6010, 10_000),
    windowMicros: fc.constantFrom(3, 1001),
  }),
  job: fc.record({
    ttlMicros: sometimes(fc.constantFrom(1, 4, 1000, 2003, 2 ** 60)),
    takesOperands: fc.boolean(),
  }),
  versions: fc.constantFrom(0, 0, 0, 1, 2, 3),
  horizon: fc.oneof(fc.constantFrom(Number.NEGATIVE_INFINITY, NEVER - 1), times),
  pins: fc.oneof(fc.array(times, { maxLength: 3 }), fc.array(times, { minLength: 9, maxLength: 12 })),
  bounds: fc.tuple(keys, keys).map((pair) => pair.toSorted(compareBytes) as [Uint8Array, Uint8Array]),
  isClipped: fc.boolean(),
  isUniform: fc.boolean(),
  targetFileBytes: fc.constantFrom(1, 2000, 100_000, 32 * 1024 * 1024),
});

const KEY = Uint8Array.of(1);
/** For cases that are written by hand: what does not matter is drawn. */
const ONE_RUN: Case = {
  ...((await fc.sample(cases, { seed: 1, numRuns: 1 }))[0] as Case),
  rangeDeletes: [],
  job: {},
  versions: 0,
  pins: [],
  isClipped: false,
};

function distinct(rows: readonly Row[]): Row[] {
  const sorted = rows
    .map((row) => (row.kind === DELETE ? { ...row, value: new Uint8Array(0) } : row))
    .toSorted((left, right) => compareBytes(left.key, right.key) || right.timestamp - left.timestamp);
  return sorted.filter((row, index) => {
    const before = sorted[index - 1];
    return (
      before === undefined || compareBytes(before.key, row.key) !== 0 || before.timestamp !== row.timestamp
    );
  });
}

/** Returns a row as History has it. */
function ended(row: Row): Row {
  return { ...row, kind: PUT, endTimestamp: row.timestamp + 1 + (row.value.length % 3) };
}

function inputsOf({
  runs,
  rangeDeletes,
  output,
  inputCodec,
  isUniform,
  isClipped,
  bounds,
}: Case): [CompactionFile[], Map<string, Uint8Array>] {
  const bytes = new Map<string, Uint8Array>();
  const files = runs.map((rows, number): CompactionFile => {
    const isLone =
      isUniform &&
      output !== 'history' &&
      new Set(rows.map(({ key }) => Buffer.from(key).toString('hex'))).size === rows.length;
    const timestamp = 1000 * (number + 1) + 9;
    const deleted = rangeDeletes.filter(
      (range) =>
        Math.floor(range.timestamp / 1000) === number + 1 && compareBytes(range.start, range.end) < 0,
    );
    const file = encodeSst(output === 'history' ? rows.map(ended) : deleted.length === 2 ? [] : rows, {
      rangeDeletes: output === 'history' ? [] : deleted,
      codec: inputCodec,
      blockBytes: 50 + 400 * number,
      timestamps: isLone ? 'absent' : 'stored',
    });
    const { minKey, maxKey, statistics: _, ...facts } = file.summary;
    const id = `file-${number}`;
    bytes.set(id, file.bytes);
    return {
      ...facts,
      id,
      tier: output === 'history' ? output : 'delta',
      level: isLone ? 0 : 1,
      run: timestamp,
      lower: isClipped ? bounds[0] : minKey,
      upper: isClipped ? bounds[1] : keySuccessor(maxKey),
      uniform: isLone,
      ...(isLone ? { minTimestamp: timestamp, maxTimestamp: timestamp } : {}),
    };
  });
  return [files.filter(({ lower, upper }) => compareBytes(lower, upper as Uint8Array) < 0), bytes];
}

async function merged(given: Case, isPlain: boolean, options?: ExecuteOptions): Promise<MergeOutput[]> {
  const [inputs, bytes] = inputsOf(given);
  const plan: MergePlan = {
    kind: 'merge',
    inputs,
    output: given.output,
    level: 1,
    run: 1000 * given.runs.length + 9,
    readable: { horizon: given.horizon, pins: given.pins, versions: given.versions },
    reason: 'a test',
    ...given.plan,
    fences: given.output === 'base' ? given.plan.fences : undefined,
  };
  const outputs: MergeOutput[] = [];
  const io: MergeIo = {
    open: ({ id }) => ({
      read: async (offset, length) =>
        new Uint8Array((bytes.get(id) as Uint8Array).subarray(offset, offset + length)),
      // As in a worker: whoever looks at them afterwards finds nothing.
      done: freeMemory,
    }),
    emit: async (output) => void outputs.push(output),
  };
  const { blockBytes, codec, targetFileBytes } = given;
  const writer = { blockBytes, codec, filter: isPlain ? undefined : FILTER };
  await executeMerge({ plan, targetFileBytes, writer, readAheadBytes: 500, ...given.job }, io, options);
  return outputs;
}

function rowsIn(outputs: readonly MergeOutput[]): unknown {
  const rows = outputs.flatMap(({ file, chunks }) =>
    rowsOf(Sst.openBytes(concatBytes(chunks)).cursor()).map((row) => ({ tier: file.tier, ...row })),
  );
  return rows
    .toSorted((left, right) => compareBytes(left.key, right.key) || right.timestamp - left.timestamp)
    .map(({ key, value, ...facts }) => ({
      ...facts,
      key: Buffer.from(key).toString('hex'),
      value: Buffer.from(value).toString('hex'),
    }));
}

/** A file of History lies in one window, one of Current crosses no fence; those of a stream ascend. */
function expectInPlace(outputs: readonly MergeOutput[], { plan }: Case): void {
  const uppers = new Map<number | undefined, Uint8Array>();
  for (const { file, summary } of outputs) {
    const { minKey, maxKey } = summary;
    const window = file.tier === 'history' ? windowOf(file.minEndTimestamp, plan) : undefined;
    const isCrossed = (fence: Uint8Array): boolean =>
      compareBytes(minKey, fence) < 0 && compareBytes(fence, maxKey) <= 0;
    if (file.tier === 'current') expect(plan.fences?.filter(isCrossed)).toEqual([]);
    if (window !== undefined) expect(windowOf(file.maxEndTimestamp, plan)).toEqual(window);
    expect(compareBytes(uppers.get(window?.start) ?? minKey, minKey)).toBeLessThanOrEqual(0);
    uppers.set(window?.start, file.upper as Uint8Array);
  }
}

/** Returns the facts of the files, sizes among them, whichever was begun first and so has which salt. */
function factsOf(outputs: readonly MergeOutput[]): string[] {
  return outputs.map(({ summary }) => JSON.stringify(summary)).toSorted();
}

it('a merge of blocks gives the rows that a merge of rows gives, in files that verify', async () => {
  const begin = vi.spyOn(BlockMerge, 'begin');
  onTestFinished(() => begin.mockRestore());
  await fc.assert(
    fc.property(cases, async (given) => {
      begin.mockClear();
      const [plain, others] = await Promise.all([merged(given, true), merged(given, false)]);
      expect(rowsIn(plain)).toEqual(rowsIn(others));
      if (plain.length > 0) expect(begin).toHaveBeenCalledOnce();
      expectInPlace(plain, given);
      for (const { chunks, file } of plain) {
        const sst = Sst.openBytes(concatBytes(chunks));
        await sst.verify();
        expect(file.bytes).toBe(concatBytes(chunks).length);
      }
      // Where no file is full, files and blocks end alike.
      if (given.targetFileBytes < 2 ** 20) return;
      expect(factsOf(plain)).toEqual(factsOf(others));
      if (given.output !== 'delta') return;
      expect(plain.map(({ chunks }) => Buffer.from(concatBytes(chunks)).toString('hex'))).toEqual(
        others.map(({ chunks }) => Buffer.from(concatBytes(chunks)).toString('hex')),
      );
    }),
    { numRuns: 600 },
  );
}, 120_000);

it.each([
  [1001, [3], [2], [1]],
  [1002, [3], [1, 2]],
])('operands are copied unless a horizon of %i may fold them', async (horizon, ...values) => {
  const begin = vi.spyOn(BlockMerge, 'begin');
  onTestFinished(() => begin.mockRestore());
  const rows = [3, 2, 1].map(
    (at): Row => ({ key: KEY, timestamp: 1000 + at, kind: MERGE, value: Uint8Array.of(at) }),
  );
  const [output] = await merged(
    { ...ONE_RUN, runs: [rows], output: 'delta', job: { operator: 'append' }, horizon },
    true,
  );
  const sst = Sst.openBytes(concatBytes(output?.chunks ?? []));
  expect(rowsOf(sst.cursor()).map(({ value }) => [...value])).toEqual(values);
  expect(output?.file.merges).toBe(values.length);
  expect(begin).toHaveBeenCalledTimes(values.length === rows.length ? 1 : 0);
});

it.each<Partial<Case>>([
  { job: { ttlMicros: 1 } },
  { rangeDeletes: [{ start: KEY, end: keySuccessor(KEY), timestamp: 1002 }] },
])('an operand above what has ended becomes a put, at which reads stop: %#', async (ending) => {
  const rows = [1003, 1001].map((timestamp): Row => ({ key: KEY, timestamp, kind: MERGE, value: KEY }));
  const outputs = await merged({ ...ONE_RUN, ...ending, runs: [rows], output: 'delta', horizon: 0 }, true);
  expect(rowsIn(outputs)).toMatchObject([{ kind: PUT }, { kind: MERGE }]);
});

it('the thread may be released after every large block, be it read or written', async () => {
  const value = new Uint8Array(2 ** 19);
  const rows = Array.from(
    { length: 8 },
    (_, at): Row => ({ key: KEY, timestamp: 1009 - at, kind: PUT, value }),
  );
  const [sleep, targetFileBytes] = [vi.fn(async () => undefined), 2 ** 30];
  const given: Case = {
    ...ONE_RUN,
    runs: [rows],
    output: 'delta',
    inputCodec: 'lz4',
    horizon: 0,
    targetFileBytes,
    job: { readAheadBytes: 2 ** 20 },
  };
  await merged(given, true, { clock: { ...systemClock, sleep }, sliceMs: 0 });
  expect(sleep.mock.calls.length).toBeGreaterThanOrEqual(2 * rows.length);
});

it.each([64, 65])('versions that end in %i windows go to as many files', async (windows) => {
  const rows = Array.from(
    { length: windows },
    (_, at): Row => ({ key: KEY, timestamp: 100 - at, kind: PUT, value: KEY }),
  );
  const given: Case = {
    ...ONE_RUN,
    runs: [rows],
    output: 'history',
    plan: { upper: 0, windowMicros: 1 },
    horizon: 0,
  };
  expect((await merged(given, true)).map(({ file }) => file.rows)).toEqual(rows.map(() => 1));
});

it('a version that has ended goes to History, also out of a file that is not from there', async () => {
  const { summary, bytes } = encodeSst([
    { key: Uint8Array.of(1), timestamp: 10, endTimestamp: 50, kind: PUT, value: Uint8Array.of(2) },
  ]);
  const { minKey, maxKey: _, statistics: __, ...facts } = summary;
  const place = { id: 'f', tier: 'delta', level: 1, run: 10, uniform: false } as const;
  const plan: MergePlan = {
    kind: 'merge',
    inputs: [{ ...facts, ...place, lower: minKey, upper: undefined }],
    output: 'base',
    level: 0,
    run: 10,
    readable: { horizon: 0, pins: [] },
    upper: 100,
    windowMicros: 1000,
    reason: 'a test',
  };
  const io: MergeIo = {
    open: () => ({ read: async (offset, length) => bytes.subarray(offset, offset + length) }),
    emit: async () => undefined,
  };
  const { outputs } = await executeMerge({ plan }, io);
  expect(outputs.map(({ file }) => [file.tier, file.minEndTimestamp])).toEqual([['history', 50]]);
});
