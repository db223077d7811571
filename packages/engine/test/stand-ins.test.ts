/** Between the commit of a merge and the decoding of its outputs, its inputs answer: what the outputs would, and at nobody's expense. */
import { setImmediate } from 'node:timers/promises';
import { ClorthoError, systemClock } from '@clortho/base';
import type { FileEntry } from '@clortho/manifest';
import { Block } from '@clortho/sst';
import * as fc from 'fast-check';
import { describe, expect, it, onTestFinished, vi } from 'vitest';
import { RetiredMemory } from '../src/cache/retired-memory.ts';
import type { TablesContext } from '../src/cache/table-parts.ts';
import { Tables } from '../src/cache/tables.ts';
import { NOT_RESIDENT, type OpenOptions, type Operation, open, type Store } from '../src/index.ts';
import { Turns } from '../src/read/turns.ts';
import { text } from './support/answers.ts';
import { hookedObjects, hookedRegisters, newBackends, newGate } from './support/backends.ts';

const ROWS = 750;
const ALL = Array.from({ length: ROWS }, (_, row) => row);
/** Too large for known rows, which would answer first. */
const VALUE_BYTES = 4200;
const FILE_BYTES = 256 * 1024;

/** A store with all its rows in Current and in memory, and their model. */
async function newScene({
  prefix = '',
  cacheBytes = 64 * FILE_BYTES,
  tuning = {},
  onSwap = (): void => undefined,
} = {}) {
  const keyOf = (row: number): string => `${prefix}${String(row).padStart(4, '0')}`;
  const model = new Map<number, string>();
  const backends = newBackends();
  const written = new Set<string>();
  let look: (() => unknown) | undefined;
  const objects = hookedObjects(backends.objects, (call, key) => {
    if (call === 'put') written.add(key);
    return call === 'get' && written.has(key) ? look?.() : undefined;
  });
  const registers = hookedRegisters(backends.registers, (call) => call === 'swap' && onSwap());
  const options: OpenOptions = {
    compaction: 'manual',
    cacheBytes,
    tableBytes: 4 * FILE_BYTES,
    families: { default: { codec: 'none', merge: 'max' } },
    tuning: { threads: 0, blockBytes: 8192, fileBytes: FILE_BYTES, ...tuning },
  };
  const store = await open('memory:', { ...options, registers, objects: { ...objects, isLocal: true } });
  let commits = 0;
  const write = async (type: Operation['type'], rows: readonly number[]): Promise<void> => {
    const mark = commits++;
    const operationOf = (row: number): Operation => {
      const [key, value] = [keyOf(row), `${mark} ${row}`.padEnd(VALUE_BYTES)];
      model.delete(row);
      if (type === 'del') return { type, key };
      if (type === 'deleteRange') return { type, start: key, end: keyOf(row + 1) };
      model.set(row, value);
      return { type, key, value };
    };
    await store.write(rows.map(operationOf));
  };
  await write('put', ALL);
  await write('put', [1]); // One file alone would be moved as it is.
  await store.compact();
  await store.warm();
  return {
    store,
    write,
    /** Merges, and calls `during` before each output is read again. */
    async compact(during: () => unknown): Promise<void> {
      written.clear();
      look = during;
      await store.compact();
      look = undefined;
    },
    /** Returns how many rows memory has no answer for, and how many a wrong one. */
    peekAll() {
      const found = ALL.map((row) => store.peek(keyOf(row)));
      const wrong = found.filter((value, row) => value !== NOT_RESIDENT && text(value) !== model.get(row));
      return { cold: found.filter((value) => value === NOT_RESIDENT).length, wrong: wrong.length };
    },
    values: () => ALL.map((row) => model.get(row)),
    [Symbol.asyncDispose]: () => store.close(),
  };
}

const every = (step: number): number[] => ALL.filter((row) => row % step === 0);
const bytesOf = async (store: Store): Promise<number> => (await store.stats()).blockCache.bytes;

it('memory answers for every row at every step, and holds little more than before', async () => {
  await using scene = await newScene();
  await scene.write('put', every(50));
  await scene.write('del', every(70));
  const before = await bytesOf(scene.store);
  const looks: unknown[] = [];
  await scene.compact(async () =>
    looks.push({ ...scene.peekAll(), isWithin: (await bytesOf(scene.store)) < before + 2.5 * FILE_BYTES }),
  );
  expect(looks.length).toBeGreaterThan(10);
  expect(looks).toEqual(looks.map(() => ({ cold: 0, wrong: 0, isWithin: true })));
  expect(await bytesOf(scene.store)).toBeLessThan(before);
});

it.each([
  ['goes once the blocks of its keys are there', 200, 1],
  ['stays until then', 80, 7],
])('amid an output an input %s', async (_, deleted, moreFiles) => {
  await using scene = await newScene({ tuning: { fileBytes: 6 * FILE_BYTES } });
  await scene.write('del', [...ALL.slice(0, deleted), ROWS - 1]);
  const before = await bytesOf(scene.store);
  const looks: unknown[] = [];
  await scene.compact(async () =>
    looks.push({
      ...scene.peekAll(),
      isWithin: (await bytesOf(scene.store)) < before + moreFiles * FILE_BYTES,
    }),
  );
  expect(looks.length).toBeGreaterThan(2);
  expect(looks).toEqual(looks.map(() => ({ cold: 0, wrong: 0, isWithin: true })));
});

it('inputs go before a block would be pushed out', async () => {
  await using scene = await newScene({ cacheBytes: 19 * FILE_BYTES, tuning: { fileBytes: 4 * FILE_BYTES } });
  await scene.write('put', every(500));
  expect(scene.peekAll().cold).toBe(0);
  const { evictions } = (await scene.store.stats()).blockCache;
  await scene.compact(() => undefined);
  expect((await scene.store.stats()).blockCache.evictions).toBe(evictions);
  expect(scene.peekAll()).toEqual({ cold: 0, wrong: 0 });
});

it('inputs go where the outputs cannot be read', async () => {
  await using scene = await newScene();
  await scene.write('put', [0, ROWS - 1]);
  await scene.compact(() => Promise.reject(new Error('bad sector')));
  expect(await bytesOf(scene.store)).toBe(0);
});

it('a merge that could not be committed does not hold its inputs beyond the next one', async () => {
  let isRefusing = false;
  const onSwap = (): void => {
    if (isRefusing) throw new ClorthoError('CLORTHO_UNAVAILABLE', 'refused');
  };
  await using scene = await newScene({ onSwap });
  await scene.write('put', every(50));
  const before = await bytesOf(scene.store);
  isRefusing = true;
  await expect(scene.store.compact()).rejects.toThrow('refused');
  isRefusing = false;
  await scene.store.compact();
  expect(await bytesOf(scene.store)).toBeLessThan(before + FILE_BYTES);
});

describe('a scan that has its first rows while inputs stand in', () => {
  /** Merges under a scan that `begin` is asked for before, and that goes on afterwards. Returns how many retired blocks have waited for it. */
  async function heldBy(begin: (store: Store) => Promise<() => AsyncIterator<{ value: Uint8Array }>>) {
    await using scene = await newScene();
    await scene.write('put', every(50));
    const add = vi.spyOn(RetiredMemory.prototype, 'add');
    onTestFinished(() => add.mockRestore());
    const held = async (): Promise<number> => {
      await setImmediate();
      const pieces = add.mock.calls.flatMap(([some]) => some);
      return pieces.filter((piece) => piece instanceof Block && piece.keyBytes.length > 0).length;
    };
    const start = await begin(scene.store);
    const values: unknown[] = [];
    let rows: AsyncIterator<{ value: Uint8Array }> | undefined;
    const step = async (): Promise<boolean> => {
      const { done, value } = await (rows ??= start()).next();
      if (done !== true) values.push(text(value.value));
      return done !== true;
    };
    await scene.compact(() => rows === undefined && step());
    const count = await held();
    while (await step());
    expect(values).toEqual(scene.values());
    expect(await held()).toBe(0);
    return count;
  }

  it('holds none of them if its view has the outputs', async () => {
    expect(await heldBy(async (store) => () => store.scan()[Symbol.asyncIterator]())).toBe(0);
  });

  it('holds them if it has waited for its turn since before the commit', async () => {
    const count = await heldBy(async (store) => {
      const gate = newGate();
      const spies = [
        vi.spyOn(Turns.prototype, 'goOn').mockReturnValue(Promise.resolve()),
        vi.spyOn(Turns.prototype, 'queueScan').mockImplementationOnce(() => gate.wait()),
      ];
      const rows = store.scan()[Symbol.asyncIterator]();
      const first = [rows.next()];
      await gate.reached.finally(() => spies.forEach((spy) => void spy.mockRestore()));
      return () => {
        gate.open();
        return { next: () => first.pop() ?? rows.next() };
      };
    });
    expect(count).toBeGreaterThan(ROWS / 4);
  });

  it('holds them if it reads a snapshot of before', async () => {
    const count = await heldBy(async (store) => {
      const snapshot = await store.snapshot();
      return () => snapshot.scan()[Symbol.asyncIterator]();
    });
    expect(count).toBeGreaterThan(ROWS / 4);
  });
});

it('a stand-in that is only forgotten, as the old end of a log is, may still be listed', () => {
  const context = { clock: systemClock, cacheBytes: 0, tableBytes: 0, files: { forget: () => undefined } };
  const tables = new Tables(context as unknown as TablesContext);
  const file = { id: 'input', tier: 'delta' } as FileEntry;
  tables.standIns.begin([file], ['output']);
  tables.forget([file]);
  expect(tables.standIns.holdOf(file.id)?.listed).toBeUndefined();
  tables.drop([file]);
  expect(tables.standIns.holdOf(file.id)?.listed).toBe(0);
});

it('no answer is wrong, whatever was merged, in parts or under bounds that are all alike', async () => {
  const commit = fc.tuple(
    fc.constantFrom('put', 'put', 'put', 'del', 'del', 'merge', 'deleteRange'),
    fc.integer({ min: 7, max: 90 }),
    fc.nat(ROWS - 100),
  );
  await fc.assert(
    fc.property(
      fc.array(commit, { minLength: 1, maxLength: 6 }),
      fc.constantFrom('', 'p'.repeat(70)),
      fc.constantFrom({}, { partBytes: 4 * FILE_BYTES }),
      async (commits, prefix, tuning) => {
        await using scene = await newScene({ prefix, tuning });
        for (const [type, step, from] of commits)
          await scene.write(
            type,
            every(step).filter((row) => row >= from),
          );
        let wrong = 0;
        await scene.compact(() => (wrong += scene.peekAll().wrong));
        expect(wrong + scene.peekAll().wrong).toBe(0);
      },
    ),
    { numRuns: 12 },
  );
});
