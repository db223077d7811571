/**
 * Warming: what reads of a range will want is brought near before they ask.
 *
 *     files of the range ──▶ tails into memory ──▶ a disk cache that takes pages?  the bytes of the range to disk
 *                                                  else                            its blocks into memory
 *
 * Invariants:
 * - What is there of the range is protected first, so that it does not make room for the rest.
 * - Files that vanish meanwhile are looked up again in a newer view, like those of a read. Nothing stays of those that were replaced meanwhile.
 */
import {
  abortable,
  compareBytes,
  EMPTY_BYTES,
  intersectIntervals,
  isEmptyInterval,
  type KeyInterval,
  throwIfAborted,
} from '@clortho/base';
import { type FileEntry, NO_FILES, type ShardState } from '@clortho/manifest';
import type { WarmOptions, WarmResult } from '../api.ts';
import type { Family } from '../catalog/family.ts';
import { overlapping } from '../overlapping.ts';
import { overlaps } from '../read/file-bounds.ts';
import { expiredFloor } from '../read/read-time.ts';
import type { ReaderContext } from '../read/reader.ts';
import { latestTime, nowOf } from '../read/time-of-read.ts';
import { viewAfter } from '../view/restarts.ts';
import { type StoreView, shardInterval } from '../view/store-view.ts';
import { type Brought, type Destination, type Part, toDisk, toMemory } from './warm-destinations.ts';

/** What warming needs. */
export type WarmContext = Pick<ReaderContext, 'source' | 'tables' | 'clock' | 'time' | 'turns'>;

/** The keys that are to be warm. */
export interface WarmRange {
  readonly family: Family;
  readonly interval: KeyInterval;
}

/** How parts are brought. */
interface Bringing<P extends Part> {
  readonly destination: Destination<P>;
  /** What is there of these is not to make room. */
  readonly kept: readonly Part[];
  readonly signal: AbortSignal | undefined;
  readonly onBrought: (part: P, brought: Brought) => void;
}

/** How many files are read at the same time, each a stretch at a time. */
const FILES_AT_ONCE = 4;
/** Of small ones, which take as long as a request does, up to so many: those under way when the room is used up are fetched in vain, and may have so much of it. */
const SMALL_FILES_AT_ONCE = 32;
const IN_VAIN_FRACTION = 1 / 8;
const SMALL_BYTES_MAX = 256 * 1024;
const NO_KEYS: KeyInterval = { start: EMPTY_BYTES, end: EMPTY_BYTES };

/** Warms the files of the newest state that hold keys of the range. */
export async function warmRange(
  context: WarmContext,
  range: WarmRange,
  options: Pick<WarmOptions, 'signal' | 'onProgress'>,
): Promise<WarmResult> {
  const { tables, turns } = context;
  const turn = turns.queueScan();
  if (turn !== undefined) await abortable(turn, options.signal);
  if (turns.refreshed !== undefined) await abortable(turns.refreshed, options.signal);
  if (tables.files.diskRoom > 0) {
    const result = await warmFiles(context, toDisk(tables, options.signal), range, options);
    // It may have turned out to be full, or broken.
    if (tables.files.diskRoom > 0) return result;
  }
  return warmFiles(context, toMemory(tables, options.signal), range, options);
}

async function warmFiles(
  context: WarmContext,
  destination: Destination,
  range: WarmRange,
  { signal, onProgress }: Pick<WarmOptions, 'signal' | 'onProgress'>,
): Promise<WarmResult> {
  const done = new Set<string>();
  const sums = { bytes: 0, missingBytes: 0 };
  let view = await context.source.atLeast({ atLeast: undefined });
  for (const restarts: string[] = []; ;) {
    const left = partsOf(context, view, range).filter(({ file }) => !done.has(file.id));
    const filesTotal = done.size + left.length;
    const onBrought = ({ file }: Part, brought: Brought): void => {
      sums.bytes += brought.bytes;
      sums.missingBytes += brought.missingBytes;
      done.add(file.id);
      onProgress?.({ files: done.size, filesTotal, ...sums });
    };
    try {
      await bringAll(context, view, left, { destination, kept: left, signal, onBrought });
      return { files: done.size, ...sums };
    } catch (error) {
      view = await viewAfter(context.source, error, view, restarts, signal);
    }
  }
}

/** Brings parts of the files of a view, the small ones first. */
export async function bringAll<P extends Part>(
  { source }: WarmContext,
  view: StoreView,
  parts: readonly P[],
  { destination, kept, signal, onBrought }: Bringing<P>,
): Promise<void> {
  const bring = (some: readonly P[], atOnce: number): Promise<void> =>
    overlapping(some.length, atOnce, async (index) => {
      const part = some[index] as P;
      throwIfAborted(signal);
      const brought = await destination.bring(part);
      throwIfAborted(signal);
      onBrought(part, brought);
    });
  const fitting = Math.floor((IN_VAIN_FRACTION * destination.room()) / SMALL_BYTES_MAX);
  source.scanned?.enter(view);
  try {
    await overlapping(kept.length, FILES_AT_ONCE, (index) => destination.protect(kept[index] as Part));
    await bring(parts.filter(isSmall), Math.max(FILES_AT_ONCE, Math.min(SMALL_FILES_AT_ONCE, fitting)));
    await bring(
      parts.filter((part) => !isSmall(part)),
      FILES_AT_ONCE,
    );
  } finally {
    source.scanned?.leave(view);
  }
}

/** Returns what reads of the newest state may ask for the keys of a range, each object once. */
export function partsOf(context: WarmContext, view: StoreView, range: WarmRange): Part[] {
  const parts = new Map<string, Part>();
  view.shards.forEach((state, position) => {
    if (isEmptyInterval(intersectIntervals(range.interval, shardInterval(view, position)))) return;
    const { delta, current } = state.files.get(range.family.record.number) ?? NO_FILES;
    for (const { file, keys } of partsIn(context, state, [...delta, ...current], range))
      parts.set(file.id, { file, keys: spanning(keys, parts.get(file.id)?.keys ?? keys) });
  });
  return [...parts.values()];
}

/** The same, of some files of one shard. A scan opens all files with range deletes of its shard. */
export function partsIn(
  { time, clock }: WarmContext,
  state: ShardState,
  files: readonly FileEntry[],
  { family, interval }: WarmRange,
): Part[] {
  const floor = expiredFloor(family, latestTime(state, nowOf(family, time, clock)));
  return files.flatMap((file) => {
    if (file.maxTimestamp > floor && overlaps(file, interval))
      return { file, keys: intersectIntervals(interval, { start: file.lower, end: file.upper }) };
    return file.rangeDeletes > 0 ? { file, keys: NO_KEYS } : [];
  });
}

/** Returns the least interval that has all keys of both. */
function spanning(one: KeyInterval, other: KeyInterval): KeyInterval {
  if (isEmptyInterval(one)) return other;
  if (isEmptyInterval(other)) return one;
  const start = compareBytes(one.start, other.start) <= 0 ? one.start : other.start;
  if (one.end === undefined || other.end === undefined) return { start, end: undefined };
  return { start, end: compareBytes(one.end, other.end) >= 0 ? one.end : other.end };
}

function isSmall({ file }: Part): boolean {
  return file.bytes <= SMALL_BYTES_MAX;
}
