/** The pool starts the built worker, so this test uses the package as its users do. */
import { mkdirSync, readdirSync, readFileSync, writeFileSync } from 'node:fs';
import { ClorthoError, concatBytes, encodeUtf8 } from '@clortho/base';
import type * as Compaction from '@clortho/compaction';
import {
  appendOperator,
  type CompactionPool,
  compactionPool,
  type MergeIo,
  type MergeJob,
  type MergeOutput,
  type MergeProgress,
  manualStrategy,
} from '@clortho/compaction';
import { MERGE, PUT, type RowKind, Sst } from '@clortho/sst';
import { afterAll, describe, expect, it, vi } from 'vitest';
import { FileStore, rowsOf } from '../file-store.ts';

/** Threads are slow to start: the tests share them. */
const shared = compactionPool({ threads: 2 });
afterAll(() => shared.close());

function filled(): { store: FileStore; job: MergeJob } {
  const store = new FileStore();
  for (const timestamp of [1, 2, 3]) {
    const rows = Array.from({ length: 200 }, (_, index) => ({
      key: encodeUtf8(`key-${String(index).padStart(5, '0')}`),
      timestamp,
      kind: timestamp === 1 ? (PUT as RowKind) : MERGE,
      value: encodeUtf8(`${timestamp}`),
    }));
    store.commit(timestamp, rows);
  }
  const plan = manualStrategy()({ files: store.files, horizon: 3, pins: [], upper: 3 });
  if (plan.kind !== 'merge') throw new Error('expected a merge');
  return { store, job: { plan, operator: 'append', targetFileBytes: 2000, readAheadBytes: 4096 } };
}

async function outputsOf(pool: CompactionPool, store: FileStore, job: MergeJob): Promise<MergeOutput[]> {
  const outputs: MergeOutput[] = [];
  await pool.run(job, { open: store.io.open, emit: (output) => Promise.resolve(void outputs.push(output)) });
  return outputs.map((output) => ({ ...output, chunks: [concatBytes(output.chunks)] }));
}

/** Only a worker takes the memory of reads away. */
async function runWhere(
  pool: CompactionPool,
  store: FileStore,
  job: MergeJob,
): Promise<{ isInWorker: boolean; rowsWritten: number }> {
  const reads: Uint8Array[] = [];
  const open: MergeIo['open'] = (file) => ({
    read: async (...range) => {
      const bytes = new Uint8Array(await store.io.open(file).read(...range));
      reads.push(bytes);
      return bytes;
    },
  });
  const { rowsWritten } = await pool.run(job, { open, emit: () => Promise.resolve(), givesReads: true });
  return { isInWorker: reads.every(({ length }) => length === 0), rowsWritten };
}

describe('compactionPool', () => {
  it('gives in a worker what it gives on this thread', async () => {
    const { store, job } = filled();
    const inWorker = await outputsOf(shared, store, job);
    const here = await outputsOf(compactionPool({ threads: 0 }), store, job);
    expect(inWorker.length).toBeGreaterThan(1);
    expect(inWorker).toEqual(here);
    const rows = inWorker.flatMap(({ chunks }) => rowsOf(Sst.openBytes(chunks[0] as Uint8Array).cursor()));
    expect(rows.length).toBe(200);
    expect(rows[199]?.value).toEqual(encodeUtf8('123'));
  });

  it('writes to memory that was given back, here and in a worker, and gives the same', async () => {
    for (const threads of [0, 1]) {
      const pool = compactionPool({ threads });
      const { store, job } = filled();
      const expected = (await outputsOf(pool, store, job)).map(({ chunks }) => chunks[0]);
      for (let round = 0; round < 3; round += 1) {
        const files: Uint8Array[] = [];
        const spent: Uint8Array[] = [];
        const io: MergeIo = {
          open: store.io.open,
          emit: ({ chunks }) => {
            files.push(concatBytes(chunks));
            spent.push(...chunks);
            return Promise.resolve(chunks);
          },
        };
        await pool.run(job, io);
        expect(files).toEqual(expected);
        expect(spent.every(({ length }) => length === 0)).toBe(true);
      }
      await pool.close();
    }
  });

  it('emits a file in one piece from a worker, whatever its size came to', async () => {
    const store = new FileStore();
    for (const timestamp of [1, 2]) {
      const value = (index: number): Uint8Array => new Uint8Array(300_000).fill(index + timestamp);
      const rows = [0, 1, 2, 3, 4, 5, 6, 7].map((index) => ({
        key: encodeUtf8(`key-${index}`),
        timestamp,
        kind: PUT as RowKind,
        value: value(index),
      }));
      store.commit(timestamp, rows);
    }
    const plan = manualStrategy()({ files: store.files, horizon: 2, pins: [], upper: 2 });
    if (plan.kind !== 'merge') throw new Error('expected a merge');
    const writer = { codec: 'none' as const };
    const job: MergeJob = { plan, writer, targetFileBytes: 2_000_000, operator: 'append' }; // So it waits for a worker.
    const pieces = async (pool: CompactionPool): Promise<Uint8Array[][]> => {
      const files: Uint8Array[][] = [];
      const emit = ({ chunks }: MergeOutput): Promise<void> => Promise.resolve(void files.push([...chunks]));
      await pool.run(job, { open: store.io.open, emit });
      return files;
    };
    const here = await pieces(compactionPool({ threads: 0 }));
    const inWorker = await pieces(shared);
    expect(here.some((chunks) => chunks.length > 1)).toBe(true);
    expect(inWorker.map((chunks) => chunks.length)).toEqual(here.map(() => 1));
    const isEqual = here.map((chunks, index) =>
      Buffer.concat(chunks).equals(concatBytes(inWorker[index] ?? [])),
    );
    expect(isEqual).toEqual(here.map(() => true));
  });

  it('takes only reads that are given away, and never memory that others use', async () => {
    const { store, job } = filled();
    const expected = await outputsOf(shared, store, job);
    for (const givesReads of [false, true]) {
      const reads: Uint8Array[] = [];
      const open = (file: Parameters<MergeIo['open']>[0]): ReturnType<MergeIo['open']> => ({
        read: async (...range) => {
          const bytes = new Uint8Array(await store.io.open(file).read(...range));
          const part = new Uint8Array(bytes.length + 1).subarray(1);
          part.set(bytes);
          reads.push(reads.length % 2 === 0 ? bytes : part);
          return reads.at(-1) as Uint8Array;
        },
      });
      const outputs: MergeOutput[] = [];
      const emit = (output: MergeOutput): Promise<void> => Promise.resolve(void outputs.push(output));
      await shared.run(job, { open, emit, givesReads });
      expect(outputs).toEqual(expected);
      expect(reads.length).toBeGreaterThan(3);
      expect(reads.map(({ length }) => length === 0)).toEqual(
        reads.map((_, index) => givesReads && index % 2 === 0),
      );
    }
  });

  it('lets merges share a thread: one goes on while another waits for its input', async () => {
    const pool = compactionPool({ threads: 1, mergesPerThread: 2 });
    const [held, other] = [filled(), filled()];
    let release = (): void => undefined;
    const gate = new Promise<void>((resolve) => {
      release = resolve;
    });
    const waiting = pool.run(held.job, {
      open: (file) => ({
        read: async (...range) => {
          await gate;
          return held.store.io.open(file).read(...range);
        },
      }),
      emit: () => Promise.resolve(),
    });
    expect((await outputsOf(pool, other.store, other.job)).length).toBeGreaterThan(1);
    release();
    expect((await waiting).rowsWritten).toBe(200);
    await pool.close();
  });

  it('loads operators from modules in the worker, and runs plain functions here', async () => {
    const { store, job } = filled();
    const source = 'export const glue = (older, newer) => Buffer.concat([older, newer]);';
    const module = `data:text/javascript,${encodeURIComponent(source)}`;
    const fromModule = { ...job, operator: { module, export: 'glue', name: 'glue', version: 1 } };
    const plain = { ...job, operator: appendOperator };
    const pool = shared;
    expect(await outputsOf(pool, store, fromModule)).toEqual(await outputsOf(pool, store, plain));
  });

  it('reports progress and runs several merges at a time', async () => {
    const { store, job } = filled();
    const pool = shared;
    const progress: MergeProgress[] = [];
    const emit = (): Promise<void> => Promise.resolve();
    const options = { onProgress: (at: MergeProgress): void => void progress.push(at) };
    const results = await Promise.all(
      [1, 2, 3].map(() => pool.run(job, { open: store.io.open, emit }, options)),
    );
    expect(results.map(({ rowsRead }) => rowsRead)).toEqual([600, 600, 600]);
    expect(progress.length).toBeGreaterThan(2);
  });

  it('rejects with the error of who hears its progress, and minds no other answer of an emit', async () => {
    const { store, job } = filled();
    const io = { open: store.io.open, emit: () => Promise.resolve({ etag: 'of a client' } as never) };
    const onProgress = (): never => {
      throw new RangeError('the bar is broken');
    };
    await expect(shared.run(job, io, { onProgress })).rejects.toThrow('the bar is broken');
    expect((await shared.run(job, io)).rowsRead).toBe(600);
  });

  it('rejects with the very error of a read or an emit', async () => {
    const { store, job } = filled();
    const pool = shared;
    const failure = new ClorthoError('CLORTHO_UNAVAILABLE', 'the store is away');
    const emit = (): Promise<void> => Promise.reject(failure);
    await expect(pool.run(job, { open: store.io.open, emit })).rejects.toBe(failure);
    const unreadable = { read: (): Promise<Uint8Array> => Promise.reject(failure) };
    await expect(pool.run(job, { open: () => unreadable, emit })).rejects.toBe(failure);
  });

  it('keeps the code of an error that the worker throws', async () => {
    const { store, job } = filled();
    const pool = shared;
    await expect(pool.run({ ...job, operator: undefined }, store.io)).rejects.toMatchObject({
      code: 'CLORTHO_INVALID',
    });
    const zeros = {
      read: (_: number, length: number): Promise<Uint8Array> => Promise.resolve(new Uint8Array(length)),
    };
    await expect(pool.run(job, { ...store.io, open: () => zeros })).rejects.toMatchObject({
      code: 'CLORTHO_CORRUPT',
    });
  });

  it('aborts a merge that waits for its caller, and goes on with others', async () => {
    const { store, job } = filled();
    const pool = shared;
    const controller = new AbortController();
    const hanging = {
      open: () => ({
        read: (): Promise<Uint8Array> => {
          controller.abort();
          return new Promise(() => undefined);
        },
      }),
      emit: store.io.emit,
    };
    const options = { signal: controller.signal };
    await expect(pool.run(job, hanging, options)).rejects.toMatchObject({ code: 'CLORTHO_ABORTED' });
    await expect(pool.run(job, hanging, options)).rejects.toMatchObject({ code: 'CLORTHO_ABORTED' });
    expect((await outputsOf(pool, store, job)).length).toBeGreaterThan(1);
  });

  it.each([
    ['exits', 'export const bad = () => process.exit(3);'],
    ['runs out of memory', 'const all = []; export const bad = () => { for (;;) all.push([all.length]); };'],
  ])('says that a worker died which %s, and goes on with another', async (_, source) => {
    const { store, job } = filled();
    const pool = compactionPool({ threads: 1, heapMiB: 32 });
    const module = `data:text/javascript,${encodeURIComponent(source)}`;
    const deadly = { ...job, operator: { module, export: 'bad', name: 'bad', version: 1 } };
    const failed = expect(pool.run(deadly, store.io)).rejects;
    await failed.toMatchObject({
      code: 'CLORTHO_UNAVAILABLE',
      message: expect.stringMatching(/worker thread died/),
    });
    expect((await outputsOf(pool, store, job)).length).toBeGreaterThan(1);
    // One that waits for the worker is told, too.
    const both = [pool.run(deadly, store.io), pool.run(job, store.io)].map((run) =>
      run.catch(({ code }) => code),
    );
    expect(await Promise.all(both)).toEqual(['CLORTHO_UNAVAILABLE', 'CLORTHO_UNAVAILABLE']);
    expect((await outputsOf(pool, store, job)).length).toBeGreaterThan(1);
    await pool.close();
  });

  it('merges more range deletes than the heap of its workers holds, and not on this thread', async () => {
    const store = new FileStore();
    const ranges = Array.from({ length: 150_000 }, (_, index) => ({
      start: encodeUtf8(`${index}a`),
      end: encodeUtf8(`${index}b`),
      timestamp: 1,
    }));
    store.commit(1, [], ranges);
    const plan = manualStrategy()({ files: store.files, horizon: 1, pins: [], upper: 1 });
    if (plan.kind !== 'merge') throw new Error('expected a merge');
    const pool = compactionPool({ heapMiB: 32 });
    expect(await runWhere(pool, store, { plan })).toEqual({ isInWorker: true, rowsWritten: 0 });
    await pool.close();
  });

  it('merges on this thread, and says so once, where the file of the threads is missing', async () => {
    const built = new URL('../../dist/linked/', import.meta.url);
    const bundled = new URL('../../.run/bundled/', import.meta.url);
    for (const file of readdirSync(built, { recursive: true, encoding: 'utf8' })) {
      if (!file.endsWith('.js') || file.endsWith('merge-worker.js')) continue;
      const copy = new URL(file, bundled);
      mkdirSync(new URL('.', copy), { recursive: true });
      writeFileSync(
        copy,
        readFileSync(new URL(file, built), 'utf8').replace(/^\/\/# sourceMappingURL.*$/m, ''),
      );
    }
    const { compactionPool: poolOf } = (await import(new URL('index.js', bundled).href)) as typeof Compaction;
    const warned = vi.spyOn(process, 'emitWarning').mockReturnValue();
    const pool = poolOf({ threads: 1 });
    const { store, job } = filled();
    const both = await Promise.all([outputsOf(pool, store, job), outputsOf(pool, store, job)]);
    expect(both).toEqual([await outputsOf(shared, store, job), await outputsOf(pool, store, job)]);
    expect(warned.mock.calls).toEqual([[expect.stringMatching(/merge-worker/), expect.anything()]]);
    warned.mockRestore();
    await pool.close();
  });

  describe('a merge of a few megabytes at most', () => {
    const store = new FileStore();
    for (const timestamp of [1, 2]) {
      const rows = Array.from({ length: 500 }, (_, index) => encodeUtf8(`key-${1000 + index}`));
      store.commit(
        timestamp,
        rows.map((key) => ({ key, timestamp, kind: PUT as RowKind, value: key })),
      );
    }
    const plan = manualStrategy()({ files: store.files, horizon: 2, pins: [], upper: 2 });
    if (plan.kind !== 'merge') throw new Error('expected a merge');
    const isInWorker = async (pool: CompactionPool, job: MergeJob = { plan }): Promise<boolean> => {
      const outcome = await runWhere(pool, store, job);
      expect(outcome.rowsWritten).toBe(500);
      return outcome.isInWorker;
    };

    it('does not wait for a thread to start, and those after it go to that thread', async () => {
      const pool = compactionPool();
      expect(await isInWorker(pool)).toBe(false);
      await expect.poll(() => isInWorker(pool), { timeout: 20_000 }).toBe(true);
      await pool.close();
    });

    it('starts none by itself', async () => {
      const pool = compactionPool();
      const started = vi.fn();
      process.on('worker', started);
      await isInWorker(pool);
      await pool.close();
      await new Promise(setImmediate);
      process.off('worker', started);
      expect(started).not.toHaveBeenCalled();
    });

    it('does not wait for one in place of a thread that died', async () => {
      const pool = compactionPool();
      const module = 'data:text/javascript,process.exit(3)';
      const operator = { module, export: 'bad', name: 'bad', version: 1 };
      await expect(isInWorker(pool, { plan, operator })).rejects.toThrow(/worker thread died/);
      expect(await isInWorker(pool)).toBe(false);
      await expect.poll(() => isInWorker(pool), { timeout: 20_000 }).toBe(true);
      await pool.close();
    });

    it("waits if it has a user's functions", async () => {
      const pool = compactionPool();
      expect(await isInWorker(pool, { plan, operator: 'append' })).toBe(true);
      await pool.close();
    });
  });

  it('runs filters that are functions here', async () => {
    const { store, job } = filled();
    const filter = { name: 'none', version: 1, keep: () => false };
    const puts = new FileStore();
    puts.commit(1, [{ key: encodeUtf8('a'), timestamp: 1, kind: PUT, value: encodeUtf8('v') }]);
    const plan = manualStrategy()({ files: puts.files, horizon: 3, pins: [], upper: 3 });
    if (plan.kind !== 'merge') throw new Error('expected a merge');
    expect(await outputsOf(shared, puts, { plan, filter })).toEqual([]);
    expect((await outputsOf(shared, store, job)).length).toBeGreaterThan(1);
  });

  it('refuses work once it is closed', async () => {
    const { store, job } = filled();
    const pool = compactionPool();
    await pool.close();
    await expect(pool.run(job, store.io)).rejects.toMatchObject({ code: 'CLORTHO_CLOSED' });
  });
});
