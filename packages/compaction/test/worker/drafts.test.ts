/** Outputs that a worker writes to files of the caller's. The pool starts the built worker, so this uses the package as its users do. */
import { mkdtempSync, readdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { concatBytes, encodeUtf8 } from '@clortho/base';
import {
  compactionPool,
  executeMerge,
  type MergeIo,
  type MergeJob,
  manualStrategy,
  type OutputDraft,
} from '@clortho/compaction';
import { FOOTER_BYTES, PUT, type RowKind } from '@clortho/sst';
import { afterAll, expect, it, onTestFinished, vi } from 'vitest';
import { FileStore } from '../file-store.ts';

const pool = compactionPool();
afterAll(() => pool.close());

/** Two files of some 2.3 MiB come of it, and a small one, by default. */
function newMerge(rowsPerRun = 1250): { store: FileStore; job: MergeJob } {
  const store = new FileStore();
  for (const timestamp of [1, 2]) {
    const rows = Array.from({ length: rowsPerRun }, (_, row) => ({
      key: encodeUtf8(`${1000 + row}/${timestamp}`),
      timestamp,
      kind: PUT as RowKind,
      value: new Uint8Array(2000).fill(row),
    }));
    store.commit(timestamp, rows);
  }
  const plan = manualStrategy()({ files: store.files, horizon: 2, pins: [], upper: 2 });
  if (plan.kind !== 'merge') throw new Error('expected a merge');
  // With an operator it goes to a worker, however small it is.
  return { store, job: { plan, operator: 'append', writer: { codec: 'none' }, targetFileBytes: 2_400_000 } };
}

const { store, job } = newMerge();

/** Runs the merge with drafts that `change` has its way with; `outputs` gets each with the way that it took. */
function newRun(
  change: (draft: OutputDraft) => OutputDraft | Promise<OutputDraft | undefined>,
  signal?: AbortSignal,
) {
  const directory = mkdtempSync(join(tmpdir(), 'clortho-drafts-'));
  onTestFinished(() => rmSync(directory, { recursive: true }));
  const outputs: { way: string; bytes: Buffer }[] = [];
  let drafts = 0;
  const io: MergeIo = {
    open: store.io.open,
    emit: async ({ chunks }) => {
      outputs.push({ way: `emit beside ${left().length}`, bytes: Buffer.from(concatBytes(chunks)) });
    },
    draft: async () => {
      const path = join(directory, String(drafts++));
      writeFileSync(path, '');
      return change({
        path,
        emit: async (footer) => {
          const bytes = readFileSync(path);
          outputs.push({
            way: bytes.subarray(-FOOTER_BYTES).equals(footer) ? 'draft' : 'other footer',
            bytes,
          });
        },
        discard: async () => rmSync(path),
      });
    },
  };
  const left = (): string[] => readdirSync(directory);
  return { merged: pool.run(job, io, { signal }), outputs, left };
}

async function expectOutputs(outputs: readonly { way: string; bytes: Buffer }[], ways: string[]) {
  const wanted: Uint8Array[] = [];
  const emit: MergeIo['emit'] = async ({ chunks }) => void wanted.push(concatBytes(chunks));
  await pool.run(job, { open: store.io.open, emit });
  expect(outputs.map(({ way }) => way)).toEqual(ways);
  expect(outputs.map(({ bytes }, at) => bytes.equals(wanted[at] as Uint8Array))).toEqual([true, true, true]);
}

it('has large outputs in drafts, with the bytes that they would have had', async () => {
  const { merged, outputs, left } = newRun((draft) => draft);
  await merged;
  await expectOutputs(outputs, ['draft', 'draft', 'emit beside 0']);
  expect(left()).toEqual([]);
});

it.each<[string, (draft: OutputDraft) => Promise<OutputDraft | undefined>]>([
  ['is not wanted', (draft) => draft.discard().then(() => undefined)],
  ['is not to be had', (draft) => draft.discard().then(() => Promise.reject(new Error('no draft')))],
  ['is not there', async (draft) => ({ ...draft, path: `${draft.path}-gone` })],
  ['cannot be written', async (draft) => ({ ...draft, path: '/dev/full' })],
])('emits an output whose draft %s, once that is discarded', async (_, change) => {
  const { merged, outputs, left } = newRun(change);
  await merged;
  await expectOutputs(outputs, ['emit beside 0', 'emit beside 0', 'emit beside 0']);
  expect(left()).toEqual([]);
});

it('fails of what the receiver of a draft throws', async () => {
  const error = new Error('not stored');
  const { merged, left } = newRun((draft) => ({ ...draft, emit: () => Promise.reject(error) }));
  await expect(merged).rejects.toBe(error);
  expect(left()).toEqual([]);
});

it('leaves no draft when it is given up while one is written', async () => {
  const stop = new AbortController();
  const { merged, left } = newRun((draft) => {
    setImmediate(() => stop.abort());
    return draft;
  }, stop.signal);
  await expect(merged).rejects.toMatchObject({ code: 'CLORTHO_ABORTED' });
  expect(left()).toEqual([]);
});

it('nor one that comes after its end', async () => {
  const stop = new AbortController();
  const run: ReturnType<typeof newRun> = newRun(async (draft) => {
    stop.abort();
    await run.merged.catch(() => undefined);
    return draft;
  }, stop.signal);
  await expect(run.merged).rejects.toMatchObject({ code: 'CLORTHO_ABORTED' });
  await vi.waitFor(() => expect(run.left()).toEqual([]));
});

it('emits the small outputs of a large merge in memory of their own size', async () => {
  const large = newMerge(2500);
  const merge = async (run: typeof executeMerge): Promise<{ bytes: Buffer; room: number }[]> => {
    const outputs: { bytes: Buffer; room: number }[] = [];
    const emit: MergeIo['emit'] = async ({ chunks }) => {
      const bytes = Buffer.from(concatBytes(chunks));
      outputs.push({ bytes, room: (chunks[0] as Uint8Array).buffer.byteLength / bytes.length });
    };
    await run(large.job, { open: large.store.io.open, emit });
    return outputs;
  };
  const wanted = await merge(executeMerge);
  const found = await merge((...call) => pool.run(...call));
  expect(wanted.length).toBeGreaterThan(3);
  expect(found.map(({ bytes, room }, at) => [wanted[at]?.bytes.equals(bytes), room])).toEqual(
    wanted.map(() => [true, 1]),
  );
});
