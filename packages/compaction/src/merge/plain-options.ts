/** Which jobs are merged block by block, and what that merge is told of them: those whose rules ask for keys and timestamps alone. */
import { type BlockMergeOptions, ENCODED_BLOCK_BYTES_MAX, LANES_MAX, NEVER, WINDOWS_MAX } from '@clortho/sst';
import type { CompactionFile } from '../strategy/compaction-file.ts';
import { windowsBetween } from '../strategy/history-window.ts';
import type { MergePlan } from '../strategy/plan.ts';
import { type MergeJob, TARGET_FILE_BYTES } from './merge-job.ts';
import type { MergeRules } from './merge-rules.ts';

const BLOCK_BYTES = 32 * 1024;
/** Whether a file is full shows when a block ends: blocks of small files are smaller, so that they end in time. */
const BLOCKS_PER_FILE_MIN = 8;

/** Returns the options for a job of so many lanes; `undefined` if it has to go row by row. */
export function plainOptionsOf(
  job: MergeJob,
  rules: MergeRules,
  lanes: number,
): (BlockMergeOptions & { readonly windows: readonly number[] }) | undefined {
  const { plan, writer = {} } = job;
  const { codec = 'lz4' } = writer;
  const blockBytes = Math.min(
    writer.blockBytes ?? BLOCK_BYTES,
    Math.max(1, Math.floor((job.targetFileBytes ?? TARGET_FILE_BYTES) / BLOCKS_PER_FILE_MIN)),
  );
  const isWritable =
    (codec === 'lz4' || codec === 'none') && blockBytes <= ENCODED_BLOCK_BYTES_MAX && blockBytes >= 1;
  if (!isPlain(job) || !isWritable || lanes === 0 || lanes > LANES_MAX) return undefined;
  const windows = windowsOf(plan);
  if (windows === undefined) return undefined;
  const { horizon, pins, versions } = rules.readable;
  return {
    lanes,
    blockBytes,
    codec,
    into: plan.output,
    horizon: isCopy(job) ? Number.NEGATIVE_INFINITY : horizon,
    pins,
    versions,
    rangeDeletes: rules.rangeDeletes,
    ttl: rules.ttlMicros,
    newestHorizon: rules.takesOperands ? rules.mergedUpTo : undefined,
    timestampMin: rules.forgetUpTo,
    windows,
  };
}

function isPlain(job: MergeJob): boolean {
  const { plan, filter, ttlMicros = 1, collectors = [], writer } = job;
  return (
    plan.inputs.every((file) => isPlainFile(file, plan)) &&
    (isCopy(job) || plan.inputs.every(({ merges }) => merges === 0)) &&
    Number.isInteger(ttlMicros) &&
    ttlMicros > 0 &&
    filter === undefined &&
    collectors.length === 0 &&
    writer?.filter === undefined
  );
}

/**
 * Tells whether a merge within delta has nothing to drop or to fold, as all that it reads is within the readable times. An operand above what has
 * expired, or was deleted by a range, has to become a put: reads would go on through all that lie below it.
 */
function isCopy({ plan: { output, inputs, readable }, ttlMicros }: MergeJob): boolean {
  if (output !== 'delta' || ttlMicros !== undefined) return false;
  return inputs.every(
    ({ minTimestamp, rangeDeletes }) => rangeDeletes === 0 && minTimestamp >= readable.horizon,
  );
}

/** Tells whether no row of a file has ended; for History, whether it has no deletes. */
function isPlainFile(file: CompactionFile, { output }: MergePlan): boolean {
  return output === 'history'
    ? file.deletes === 0
    : file.tier !== 'history' && file.minEndTimestamp === NEVER;
}

/** Returns the least ends of the windows that rows may go to; `undefined` if they are too many. */
function windowsOf(plan: MergePlan): number[] | undefined {
  // Rows of Current end no others.
  const ending = plan.output === 'base' ? plan.inputs.filter(({ tier }) => tier !== 'current') : plan.inputs;
  if (plan.output === 'delta' || ending.length === 0) return [plan.upper];
  const ends = ending.flatMap((file) =>
    plan.output === 'base'
      ? [file.minTimestamp, file.maxTimestamp]
      : [file.minEndTimestamp, file.maxEndTimestamp],
  );
  ends.sort((left, right) => left - right);
  const windows: number[] = [];
  for (const end of windowsBetween(ends[0] as number, ends.at(-1) as number, plan))
    if (windows.push(end) > WINDOWS_MAX) return undefined;
  return windows;
}
