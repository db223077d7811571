/** Files that kernels hold in memory, and the least that it takes to have a thread merge some of them into one. */
import { concatBytes } from '@clortho/base';
import type { CompactionFile, CompactionPool, MergePlan } from '@clortho/compaction';
import type { ObjectStore } from '@clortho/object-store';
import type { SstSummary } from '@clortho/sst';
import { fileFacts } from '../../compaction/input-files.ts';

/** An SST, and what a merge is told of it. */
export interface SortedFile {
  readonly facts: CompactionFile;
  readonly bytes: Uint8Array;
}

/** Returns the file of a run whose rows were merged `level` times. */
export function sortedFile(
  pieces: readonly Uint8Array[],
  summary: SstSummary,
  level: number,
  run: number,
): SortedFile {
  const bytes = pieces.length === 1 ? (pieces[0] as Uint8Array) : concatBytes(pieces);
  const { minKey, maxKey, ...rest } = summary;
  const bounds = { lower: minKey, upper: Uint8Array.of(...maxKey, 0) };
  const id = `${level}-${run}`;
  return { bytes, facts: { ...fileFacts(rest), ...bounds, id, tier: 'delta', level, run, uniform: false } };
}

/** Merges files that are neighbours in age, and returns the one that they become once it is an object. */
export async function mergeFiles(
  pool: CompactionPool,
  objects: ObjectStore,
  inputs: readonly SortedFile[],
): Promise<SortedFile> {
  const facts = inputs.map((input) => input.facts);
  const upper = Math.max(...facts.map(({ run }) => run));
  const level = 1 + Math.max(...facts.map((file) => file.level));
  const plan: MergePlan = {
    kind: 'merge',
    inputs: facts,
    output: 'delta',
    level,
    run: upper,
    readable: { horizon: upper, pins: [] },
    upper,
    windowMicros: Number.MAX_SAFE_INTEGER,
    reason: 'a kernel says so',
  };
  let output: SortedFile | undefined;
  await pool.run(
    { plan, targetFileBytes: Number.MAX_SAFE_INTEGER },
    {
      open: ({ id }) => {
        const { bytes } = inputs.find((input) => input.facts.id === id) as SortedFile;
        return { read: async (offset, length) => bytes.subarray(offset, offset + length) };
      },
      emit: async ({ chunks, summary }) => {
        output = sortedFile(chunks, summary, level, upper);
        await objects.put(`merged/${String(upper).padStart(9, '0')}-${level}`, output.bytes);
      },
    },
  );
  if (output === undefined) throw new Error('a merge of rows wrote no file');
  return output;
}
