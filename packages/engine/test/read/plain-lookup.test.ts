/** The lookup of newest rows, over runs whose files have wider bounds than rows, as long keys and splits leave them. */
import { EMPTY_BYTES, encodeUtf8, hashBytes } from '@clortho/base';
import { blockCache } from '@clortho/block-cache';
import type { FamilyFiles, FileEntry } from '@clortho/manifest';
import {
  BLOCKED,
  DELETE,
  END,
  encodeSst,
  MERGE,
  NEVER,
  PUT,
  type RangeDelete,
  RangeDeleteIndex,
  ROW,
  type Row,
  type RowKind,
  Sst,
} from '@clortho/sst';
import * as fc from 'fast-check';
import { expect, it, vi } from 'vitest';
import { HashIndex } from '../../src/cache/hash-index.ts';
import { StandIns } from '../../src/cache/stand-ins.ts';
import type { Tables } from '../../src/cache/tables.ts';
import { fileEntryOf } from '../../src/commit/file-entry-of.ts';
import { open } from '../../src/index.ts';
import { holdsKey } from '../../src/read/file-bounds.ts';
import { INDEXED, PlainLookup } from '../../src/read/plain-lookup.ts';
import { Candidates, type SlotRead } from '../../src/read/prefetched-rows.ts';
import { NO_FLOOR } from '../../src/read/read-time.ts';
import { WaveKeys } from '../../src/read/wave-keys.ts';
import { newBackends } from '../support/backends.ts';

const KEYS = 24;
const keyOf = (number: number): Uint8Array => encodeUtf8(`k${String(number).padStart(2, '0')}`);

/** Of each key its kind of row, in two files that meet at `cut`; only keys from `shownFrom` on count. One key may be deleted by a range. */
interface Run {
  readonly kinds: readonly (RowKind | undefined)[];
  readonly cut: number;
  readonly shownFrom: number;
  readonly rangeAt: number | undefined;
}

function runArbitrary(kinds: readonly RowKind[], hasRanges: boolean): fc.Arbitrary<Run> {
  return fc.record({
    kinds: fc.array(fc.option(fc.constantFrom(...kinds), { nil: undefined, freq: 3 }), {
      minLength: KEYS,
      maxLength: KEYS,
    }),
    cut: fc.nat(KEYS),
    shownFrom: fc.nat(KEYS / 2),
    rangeAt: hasRanges ? fc.option(fc.nat(KEYS - 1), { nil: undefined, freq: 2 }) : fc.constant(undefined),
  });
}

/** Of every key its number. */
const PUTS = Array.from({ length: KEYS }, (_, number): Row => {
  return { key: keyOf(number), timestamp: 1, kind: PUT, value: Uint8Array.of(number) };
});

function newIndex(bytesMax = 2 ** 20): HashIndex {
  return new HashIndex(blockCache({ bytesMax, weigh: ({ weight }) => weight }));
}

function isIndexed(lookup: PlainLookup, files: Omit<FamilyFiles, 'history'>, number: number): boolean {
  const [key, hash] = [keyOf(number), { low: 0, high: 0 }];
  hashBytes(key, 0, key.length, hash);
  return lookup.isIndexed(files, key, hash.low | 0, hash.high | 0, 0);
}

/** Asks for a key of a wave in the slot that is prefetched for that of a number. */
function isIndexedAt(
  lookup: PlainLookup,
  index: HashIndex,
  files: FamilyFiles,
  number: number,
  key = keyOf(number),
): boolean {
  const [keys, candidates] = [new WaveKeys(), new Candidates()];
  keys.add(keyOf(number));
  index.places.prefetchMany(keys.hash().halves, 1, candidates.slots);
  candidates.places[0] = keys.add(key);
  const read = { files, keys, candidates, from: 0, to: candidates.slots[0] === -1 ? 0 : 1 } as SlotRead;
  return lookup.findMany(read, { keepUnwritten: ({ to }) => to }, []) === 1;
}

function lookupIn(ssts: ReadonlyMap<string, Sst>, standIns: StandIns): PlainLookup {
  const index = newIndex(0);
  return new PlainLookup({
    blocks: { index },
    standIns,
    get: ({ id }: FileEntry) => ssts.get(id),
  } as unknown as Tables);
}

function find(
  lookup: PlainLookup,
  files: Omit<FamilyFiles, 'history'>,
  number: number,
  writtenUpTo: number,
): number {
  const [key, hash] = [keyOf(number), { low: 0, high: 0 }];
  hashBytes(key, 0, key.length, hash);
  return lookup.find(files, key, hash, writtenUpTo, NO_FLOOR);
}

/** Returns what the lookup says of every key: the age of the run with its value, `none` or `undecided`. The last run is current. */
function lookUp(runs: readonly Run[], writtenUpTo = NEVER): (number | string)[] {
  const ssts = new Map<string, Sst>();
  const entries = runs.map(({ kinds, cut, shownFrom, rangeAt }, age) => {
    const run = 100 - 2 * age;
    const fileOf = (rows: readonly Row[], rangeDeletes: readonly RangeDelete[]): FileEntry[] => {
      if (rows.length + rangeDeletes.length === 0) return [];
      const { bytes, summary } = encodeSst(rows, { blockBytes: 30, rangeDeletes });
      const id = `file${ssts.size}`;
      ssts.set(id, Sst.openBytes(bytes));
      const entry = fileEntryOf(summary, { id, family: 0, tier: 'delta', level: 1, run, uniform: false });
      return [
        rows.length === 0
          ? { ...entry, lower: EMPTY_BYTES, upper: undefined }
          : { ...entry, lower: keyOf(shownFrom) },
      ];
    };
    const value = (kind: RowKind): Uint8Array => (kind === DELETE ? EMPTY_BYTES : Uint8Array.of(age));
    const rows = kinds.flatMap((kind, number) =>
      kind === undefined ? [] : [{ key: keyOf(number), timestamp: run - 1, kind, value: value(kind) }],
    );
    const ranges =
      rangeAt === undefined ? [] : [{ start: keyOf(rangeAt), end: keyOf(rangeAt + 1), timestamp: run }];
    const below = fileOf(rows.slice(0, cut), []).map((file) => ({ ...file, upper: keyOf(KEYS) }));
    const above = fileOf(rows.slice(cut), []).map((file) => ({ ...file, upper: undefined }));
    return [...below, ...above, ...fileOf([], ranges)];
  });
  const files: FamilyFiles = {
    delta: entries.slice(0, -1).flat(),
    current: entries.at(-1) ?? [],
    history: [],
  };
  const lookup = lookupIn(ssts, new StandIns());
  return Array.from({ length: KEYS }, (_, number) => {
    const step = find(lookup, files, number, writtenUpTo);
    if (step === BLOCKED) return 'undecided';
    return step === END ? 'none' : lookup.found.valueWords.getUint8(lookup.found.valueStart);
  });
}

function expected(runs: readonly Run[], number: number): number | string {
  for (const [age, { kinds, shownFrom, rangeAt }] of runs.entries()) {
    const kind = number >= shownFrom ? kinds[number] : undefined;
    if (rangeAt === number || kind === DELETE) return 'none';
    if (kind !== undefined) return kind === PUT ? age : 'undecided';
  }
  return 'none';
}

function runsArbitrary(delta: fc.Arbitrary<Run>): fc.Arbitrary<Run[]> {
  return fc
    .tuple(fc.array(delta, { maxLength: 3 }), runArbitrary([PUT], false))
    .map(([runs, current]) => [...runs, current]);
}

it('decides every key among puts, deletes and range deletes', async () => {
  await fc.assert(
    fc.property(runsArbitrary(runArbitrary([PUT, DELETE], true)), (runs) => {
      expect(lookUp(runs)).toEqual(Array.from({ length: KEYS }, (_, number) => expected(runs, number)));
    }),
  );
});

it('is right or undecided among operands and range deletes', async () => {
  const delta = fc.oneof(runArbitrary([PUT, DELETE], true), runArbitrary([PUT, MERGE], true));
  await fc.assert(
    fc.property(runsArbitrary(delta), (runs) => {
      for (const [number, answer] of lookUp(runs).entries())
        expect([expected(runs, number), 'undecided']).toContain(answer);
    }),
  );
});

it('passes over runs that came after the last write of a key, but not over their range deletes', () => {
  const run: Run = { kinds: [PUT, PUT], cut: 0, shownFrom: 0, rangeAt: undefined };
  expect(lookUp([run, run], 98).slice(0, 2)).toEqual([1, 1]);
  expect(lookUp([run, run], 99).slice(0, 2)).toEqual([0, 0]);
  expect(lookUp([{ ...run, rangeAt: 1 }, run], 98).slice(0, 2)).toEqual([1, 'none']);
});

it.each([false, true])(
  'asks the index for all of current, and is shown no row that bounds hide, or another run has; by slots: %s',
  async (atSlots) => {
    const { bytes, summary } = encodeSst(PUTS);
    const tree = { id: 'file', family: 0, tier: 'current', level: 0, run: 0, uniform: false } as const;
    const whole = fileEntryOf(summary, tree);
    const cut = fc.tuple(fc.nat(KEYS), fc.nat(KEYS)).map(([one, other]) => {
      return [{ ...whole, lower: keyOf(Math.min(one, other)), upper: keyOf(Math.max(one, other)) }];
    });
    const run = fc.oneof(cut, fc.constant([whole]), fc.constant<FileEntry[]>([]));
    const read = fc.tuple(fc.nat(2), fc.nat(KEYS));
    let direct = 0;
    await fc.assert(
      fc.property(
        fc.tuple(run, run, run),
        fc.array(read, { minLength: 50, maxLength: 50 }),
        (runs, reads) => {
          const sst = Sst.openBytes(bytes);
          const index = newIndex();
          const tables = { blocks: { index }, standIns: new StandIns(), get: () => sst } as unknown as Tables;
          const lookup = new PlainLookup(tables);
          const states = runs.map((current): FamilyFiles => ({ delta: [], current, history: [] }));
          while (index.stats.rows === 0) find(lookup, { delta: [], current: [whole] }, 0, 0);
          for (const [state, number] of reads) {
            const files = states[state] as FamilyFiles;
            const isShown = number < KEYS && files.current.some((file) => holdsKey(file, keyOf(number)));
            // The slot of a key has no other, whatever begins or ends alike.
            for (const other of [
              keyOf(number + 1),
              keyOf(number).subarray(0, -1),
              Uint8Array.of(...keyOf(number), ...keyOf(number + 1)),
            ])
              expect(isIndexedAt(lookup, index, files, number, other)).toBe(false);
            const isDirect = atSlots
              ? isIndexedAt(lookup, index, files, number)
              : isIndexed(lookup, files, number);
            if (isDirect) expect(index.places.valueWords.getUint8(index.places.valueStart)).toBe(number);
            expect(isDirect || find(lookup, files, number, 0) !== END).toBe(isShown);
            direct += Number(isDirect);
          }
        },
      ),
    );
    expect(direct).toBeGreaterThan(100);
  },
);

it('makes no index of range deletes for a key without a row', async () => {
  await using store = await open('memory:', { compaction: 'manual' });
  await store.write([{ type: 'deleteRange', start: 'a', end: 'z' }]);
  using indexed = vi.spyOn(RangeDeleteIndex, 'inSteps');
  expect(store.peek('k')).toBeUndefined();
  expect(indexed).not.toHaveBeenCalled();
});

it('takes no row for deleted because the range deletes around it have not been read', async () => {
  const options = { ...newBackends(), compaction: 'manual' } as const;
  await using store = await open('memory:', options);
  await using other = await open('memory:', options);
  await store.put('k', 'v');
  const { token } = await other.write([
    { type: 'deleteRange', start: 'b', end: 'c' },
    { type: 'deleteRange', start: 'x', end: 'y' },
  ]);
  await store.get('a', { atLeast: token });
  expect(await store.get('k')).toEqual(encodeUtf8('v'));
});

it('judges rows that the hash index shows by their range deletes, too', async () => {
  await using store = await open('memory:', { compaction: 'manual', tuning: { threads: 0 } });
  const keys = Array.from({ length: 6000 }, (_, row) => `k${1000 + row}`);
  const some = (rest: number): string[] => keys.filter((_, row) => row % 3 === rest);
  await store.write(keys.map((key) => ({ type: 'put', key, value: 'v' })));
  await store.compact();
  for (const key of [...some(0), ...some(1)]) await store.get(key);
  await store.write([
    { type: 'deleteRange', start: 'k2000', end: 'k3000' },
    { type: 'put', key: 'l', value: '' },
  ]);
  const before = (await store.stats()).hashIndex.hits;
  for (const key of some(2)) expect((await store.get(key)) === undefined).toBe(key.startsWith('k2'));
  expect((await store.stats()).hashIndex.hits - before).toBeGreaterThan(0.9 * some(2).length);
});

it('loads no block for a key that the filter rules out, however many were found before it', async () => {
  const options = {
    ...newBackends(),
    compaction: 'manual',
    tuning: { threads: 0, blockBytes: 1024 },
  } as const;
  const writer = await open('memory:', options);
  await writer.write(
    Array.from({ length: 2000 }, (_, row) => ({ type: 'put', key: `k${1000 + row}`, value: 'v' })),
  );
  await writer.compact();
  const reader = await open('memory:', options);
  for (let row = 0; row < 30; row += 1) await reader.get(`k${1000 + row}`);
  expect(reader.peek('k2900x')).toBeUndefined();
  await Promise.all([writer.close(), reader.close()]);
});

it('asks stand-ins only between the first and the last row of their output', async () => {
  const fileOf = (id: string, numbers: readonly number[]) => {
    const { bytes, summary } = encodeSst(
      numbers.map((number) => ({ key: keyOf(number), timestamp: 1, kind: PUT, value: EMPTY_BYTES })),
    );
    const entry = fileEntryOf(summary, { id, family: 0, tier: 'current', level: 0, run: 0, uniform: false });
    return { bytes, entry: { ...entry, lower: EMPTY_BYTES, upper: undefined } };
  };
  // What was beside the range of the merge may have changed since.
  const [input, output] = [fileOf('input', [0, 1, 2, 3]), fileOf('output', [1, 2])];
  const read = async (offset: number, length: number) => output.bytes.subarray(offset, offset + length);
  const cold = await Sst.open({ read }, { size: output.bytes.length, tailBytes: output.entry.tailBytes });
  cold.mayContain = () => true;
  const standIns = new StandIns();
  standIns.begin([input.entry], ['output']);
  const lookup = lookupIn(
    new Map([
      ['input', Sst.openBytes(input.bytes)],
      ['output', cold],
    ]),
    standIns,
  );
  const steps = [0, 1, 2, 3].map((number) =>
    find(lookup, { delta: [], current: [output.entry] }, number, NEVER),
  );
  expect(steps).toEqual([BLOCKED, ROW, ROW, BLOCKED]);
  // Nor where a range delete of theirs has left with the merge.
  standIns.begin([{ ...input.entry, tier: 'delta', rangeDeletes: 1 }], ['output']);
  expect(find(lookup, { delta: [], current: [output.entry] }, 1, NEVER)).toBe(BLOCKED);
});

it('takes no stand-in for a file of the run that it has answered for', async () => {
  const { bytes, summary } = encodeSst(PUTS);
  const tree = { family: 0, tier: 'current', level: 0, run: 0, uniform: false } as const;
  const input = fileEntryOf(summary, { id: 'input', ...tree });
  const output = fileEntryOf(summary, { id: 'output', ...tree });
  const read = async (offset: number, length: number) => bytes.subarray(offset, offset + length);
  const cold = await Sst.open({ read }, { size: bytes.length, tailBytes: output.tailBytes });
  const warm = Sst.openBytes(bytes);
  const [index, standIns] = [newIndex(), new StandIns()];
  const get = ({ id }: FileEntry): Sst => (id === 'input' ? warm : cold);
  const lookup = new PlainLookup({ blocks: { index }, standIns, get } as unknown as Tables);
  while (index.stats.rows === 0) find(lookup, { delta: [], current: [input] }, 0, 0);
  standIns.begin([input], ['output']);
  const merged = { delta: [], current: [output] };
  expect(find(lookup, merged, 1, 0)).toBe(INDEXED);
  expect(isIndexed(lookup, merged, 2)).toBe(false);
});
