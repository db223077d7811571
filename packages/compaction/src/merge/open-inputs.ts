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

/** An input, and what it holds once it is open; infinite unless it is read whole. */
interface ChainedInput extends Input {
  readonly bytes: number;
}

/** For all chains together. A read costs a request, or the way to another thread and back, however long it is. */
const READ_AHEAD_BYTES_ALL = 12 * 1024 * 1024;
const READ_AHEAD_BYTES_LEAST = 1024 * 1024;
const READ_AHEAD_BYTES_MOST = 3 * 1024 * 1024;
/** Of small files, so many of a chain are asked for ahead at most, within its share of the bytes for all. */
const AHEAD_FILES_MAX = 32;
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
  const inputOf = async ({ file, range }: Part, placeInChain: number): Promise<ChainedInput> => {
    const isSmall = file.bytes <= readAheadBytes;
    const later = {
      range,
      open: () => openFile(file, io, isSmall, signal),
      bytes: isSmall ? file.bytes : Number.POSITIVE_INFINITY,
    };
    if (file.rangeDeletes === 0) return later;
    if (isSmall && placeInChain > 0) earlyBytes += file.bytes;
    const isWhole = isSmall && (placeInChain === 0 || earlyBytes <= EARLY_BYTES_MAX);
    const { sst } = await openFile(file, io, isWhole, signal);
    // One by one: there may be more than a call takes arguments.
    for (const one of clipRangeDeletes(sst.rangeDeletes, range)) rangeDeletes.push(one);
    return isSmall && !isWhole ? later : { ...later, open: () => Promise.resolve({ sst }) };
  };
  const aheadBytes = READ_AHEAD_BYTES_ALL / disjoint.length;
  const chains = await Promise.all(
    disjoint.map(async (chain) => openingAhead(await Promise.all(chain.map(inputOf)), aheadBytes)),
  );
  return { chains, rangeDeletes, readAheadBytes };
}

/** Returns inputs that begin to open the next ones with themselves, up to `aheadBytes`: a thousand small files would wait for a request each. */
function openingAhead(chain: readonly ChainedInput[], aheadBytes: number): Input[] {
  const ahead = new Map<ChainedInput, Promise<OpenInput>>();
  return chain.map((input, place) => ({
    range: input.range,
    open: (signal) => {
      const own = ahead.get(input) ?? input.open(signal);
      ahead.delete(input);
      let bytes = 0;
      for (const next of chain.slice(place + 1, place + 1 + AHEAD_FILES_MAX)) {
        bytes += next.bytes;
        if (bytes > aheadBytes) break;
        if (ahead.has(next)) continue;
        const opening = next.open(signal);
        opening.catch(() => undefined); // Whoever comes to it is told; if nobody does, nobody misses it.
        ahead.set(next, opening);
      }
      return own;
    },
  }));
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

/** Opens an input; one that `isWhole` is read at once, and opened from memory. */
async function openFile(
  file: CompactionFile,
  io: MergeIo,
  isWhole: boolean,
  signal: AbortSignal | undefined,
): Promise<OpenInput> {
  const { id, bytes: size, tailBytes, run } = file;
  const source = io.open(file);
  // Every row is read, so the filter is of no use.
  const options = { timestamp: file.uniform ? run : undefined, name: id, ignoreFilter: true };
  if (!isWhole) return { sst: await Sst.open(source, { ...options, size, tailBytes }, signal) };
  const whole = await source.read(0, size, signal);
  return { sst: Sst.openBytes(whole, options), close: () => source.done?.(whole) };
}

function intersect(left: KeyRange, right: KeyRange): KeyRange {
  return {
    lower: compareBytes(left.lower, right.lower) < 0 ? right.lower : left.lower,
    upper: compareUppers(left.upper, right.upper) < 0 ? left.upper : right.upper,
  };
}
