/** The inputs of a merge in chains, and their range deletes. */
import { compareBytes, EMPTY_BYTES } from '@clortho/base';
import { type RangeDelete, Sst } from '@clortho/sst';
import type { CompactionFile } from '../strategy/compaction-file.ts';
import { compareUppers, disjointChains } from '../strategy/overlap.ts';
import { compareFiles } from '../strategy/runs.ts';
import { clipRangeDeletes, type KeyRange } from '../versions/clip-range-deletes.ts';
import type { Input, OpenInput } from './input-cursor.ts';
import type { MergeIo, MergeJob } from './merge-job.ts';

/** What a merge reads. */
export interface OpenInputs {
  /** The inputs in as few chains as possible, whose files are disjoint and ascend. */
  readonly chains: readonly (readonly Input[])[];
  /** All range deletes of the inputs, clipped to what may be seen. */
  readonly rangeDeletes: readonly RangeDelete[];
  /** How much is read of a chain at a time, while what was read before is merged. */
  readonly readAheadBytes: number;
}

/** A file, and the keys of it that are merged. */
interface Part {
  readonly file: CompactionFile;
  readonly range: KeyRange;
}

/** For all chains together. A read costs a request, or the way to another thread and back, however long it is. */
const READ_AHEAD_BYTES_ALL = 12 * 1024 * 1024;
const READ_AHEAD_BYTES_LEAST = 1024 * 1024;
const READ_AHEAD_BYTES_MOST = 3 * 1024 * 1024;
/** Of files that are opened for their range deletes before their rows are due, so much is read whole; of the others only the tails. */
const EARLY_BYTES_MAX = 8 * 1024 * 1024;

const EVERYTHING: KeyRange = { lower: EMPTY_BYTES, upper: undefined };

/**
 * Opens the inputs that have range deletes, which must be known before the first row; the others are opened when
 * their rows are due.
 */
export async function openInputs(
  { plan, readAheadBytes: given }: Pick<MergeJob, 'plan' | 'readAheadBytes'>,
  io: MergeIo,
  signal: AbortSignal | undefined,
): Promise<OpenInputs> {
  const parts = [...plan.inputs]
    .sort(compareFiles)
    .map((file) => ({ file, range: intersect(file, plan.range ?? EVERYTHING) }));
  const disjoint = disjointChains(parts, ({ range }) => range);
  const readAheadBytes = given ?? readAheadOf(disjoint.length);
  const rangeDeletes: RangeDelete[] = [];
  let earlyBytes = 0;
  const inputOf = async ({ file, range }: Part, placeInChain: number): Promise<Input> => {
    if (file.rangeDeletes === 0) return { range, open: () => openFile(file, io, readAheadBytes, signal) };
    const isEarly = placeInChain > 0;
    const wholeBytesMax = isEarly ? Math.min(readAheadBytes, EARLY_BYTES_MAX - earlyBytes) : readAheadBytes;
    if (isEarly && file.bytes <= wholeBytesMax) earlyBytes += file.bytes;
    const { sst } = await openFile(file, io, wholeBytesMax, signal);
    // One by one: there may be more than a call takes arguments.
    for (const one of clipRangeDeletes(sst.rangeDeletes, range)) rangeDeletes.push(one);
    return { range, open: () => Promise.resolve({ sst }) };
  };
  const chains = await Promise.all(disjoint.map((chain) => Promise.all(chain.map(inputOf))));
  return { chains, rangeDeletes, readAheadBytes };
}

function readAheadOf(chains: number): number {
  const share = Math.floor(READ_AHEAD_BYTES_ALL / Math.max(1, chains));
  return Math.min(Math.max(share, READ_AHEAD_BYTES_LEAST), READ_AHEAD_BYTES_MOST);
}

/** Returns the bounds to read a file with: those that it reaches beyond. */
export function boundsWithin({ summary }: Sst, { lower, upper }: KeyRange): Partial<KeyRange> {
  const { minKey, maxKey } = summary;
  return {
    ...(compareBytes(minKey, lower) < 0 ? { lower } : {}),
    ...(upper !== undefined && compareBytes(maxKey, upper) >= 0 ? { upper } : {}),
  };
}

/** Opens an input; one of at most `wholeBytesMax` is read whole, and opened from memory. */
async function openFile(
  file: CompactionFile,
  io: MergeIo,
  wholeBytesMax: number,
  signal: AbortSignal | undefined,
): Promise<OpenInput> {
  const { id, bytes: size, tailBytes, run } = file;
  const source = io.open(file);
  // Every row is read, so the filter is of no use.
  const options = { timestamp: file.uniform ? run : undefined, name: id, ignoreFilter: true };
  if (size > wholeBytesMax) return { sst: await Sst.open(source, { ...options, size, tailBytes }, signal) };
  const whole = await source.read(0, size, signal);
  return { sst: Sst.openBytes(whole, options), close: () => source.done?.(whole) };
}

function intersect(left: KeyRange, right: KeyRange): KeyRange {
  return {
    lower: compareBytes(left.lower, right.lower) < 0 ? right.lower : left.lower,
    upper: compareUppers(left.upper, right.upper) < 0 ? left.upper : right.upper,
  };
}
