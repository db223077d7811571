/**
 * Warming: what reads of a range will want is brought near before they ask; once, or again with every file that comes.
 *
 *     files of the range ──▶ tails into memory ──▶ a disk cache that takes pages?  the bytes of the range to disk
 *                                                  else                            its blocks into memory
 *
 * Invariants:
 * - What is there of the range is protected first, so that it does not make room for the rest.
 * - Files that vanish meanwhile are looked up again in a newer view, like those of a read. Nothing stays of those that were replaced meanwhile.
 * - Who follows a range tries each file once, and asks for nothing while the view stands still.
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
import { NO_FILES } from '@clortho/manifest';
import type { WarmOptions, WarmResult } from '../api.ts';
import type { Family } from '../catalog/family.ts';
import { overlapping } from '../overlapping.ts';
import { overlaps } from '../read/file-bounds.ts';
import { expiredFloor } from '../read/read-time.ts';
import type { ReaderContext } from '../read/reader.ts';
import { latestTime, nowOf } from '../read/time-of-read.ts';
import { viewAfter } from '../view/restarts.ts';
import { type StoreView, shardInterval } from '../view/store-view.ts';
import type { ViewKeeper } from '../view/view-keeper.ts';
import {
  type Brought,
  type Destination,
  isAtHand,
  type Part,
  toDisk,
  toMemory,
} from './warm-destinations.ts';

/** What warming needs. */
export type WarmContext = Pick<ReaderContext, 'source' | 'tables' | 'clock' | 'time' | 'turns'>;

/** The keys that are to be warm. */
export interface WarmRange {
  readonly family: Family;
  readonly interval: KeyInterval;
}

/** How many files are read at the same time, each a stretch at a time. */
const FILES_AT_ONCE = 4;
/** Of small ones, which take as long as a request does, up to so many: those under way when the room is used up are fetched in vain, and may have so much of it. */
const SMALL_FILES_AT_ONCE = 32;
const IN_VAIN_FRACTION = 1 / 8;
const SMALL_BYTES_MAX = 256 * 1024;
/** Who follows a range looks at all its files, and rests so long before the next look: commits may come by the thousand. */
const FOLLOW_REST_MS = 100;
const NO_KEYS: KeyInterval = { start: EMPTY_BYTES, end: EMPTY_BYTES };

/** Warms the files of the newest state that hold keys of the range. */
export async function warmRange(
  context: WarmContext,
  range: WarmRange,
  options: Pick<WarmOptions, 'signal' | 'onProgress'>,
): Promise<WarmResult> {
  const { tables, turns } = context;
  if (turns.refreshed !== undefined) await abortable(turns.refreshed, options.signal);
  if (tables.files.diskRoom > 0) {
    const result = await warmFiles(context, toDisk(tables, options.signal), range, options);
    // It may have turned out to be full, or broken.
    if (tables.files.diskRoom > 0) return result;
  }
  return warmFiles(context, toMemory(tables, options.signal), range, options);
}

/** Returns what warms the files of a range that come from now on, until its signal aborts: then it throws `CLORTHO_ABORTED`. */
export function followerOf(
  context: WarmContext,
  keeper: Pick<ViewKeeper, 'view' | 'viewOtherThan'>,
  range: WarmRange,
): (signal: AbortSignal) => Promise<never> {
  const { tables, clock } = context;
  // What is in memory as a whole has its turn when it has left.
  const awayIn = (view: StoreView): Part[] =>
    partsOf(context, view, range).filter(({ file }) => !isAtHand(tables, file));
  let tried = idsOf(awayIn(keeper.view));
  return async (signal) => {
    for (let view = keeper.view; ; view = await keeper.viewOtherThan(view, signal)) {
      const parts = awayIn(view);
      const fresh = parts.filter(({ file }) => !tried.has(file.id));
      tried = idsOf(parts);
      if (fresh.length > 0) {
        const destination = tables.files.diskRoom > 0 ? toDisk(tables, signal) : toMemory(tables, signal);
        await bringAll(context, view, fresh, passingOverFailures(destination), signal);
      }
      await clock.sleep(FOLLOW_REST_MS, signal, { background: true });
    }
  };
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
  for (const restarts: string[] = []; ; ) {
    const left = partsOf(context, view, range).filter(({ file }) => !done.has(file.id));
    const filesTotal = done.size + left.length;
    try {
      await bringAll(context, view, left, destination, signal, ({ file }, brought) => {
        sums.bytes += brought.bytes;
        sums.missingBytes += brought.missingBytes;
        done.add(file.id);
        onProgress?.({ files: done.size, filesTotal, ...sums });
      });
      return { files: done.size, ...sums };
    } catch (error) {
      view = await viewAfter(context.source, error, view, restarts, signal);
    }
  }
}

/** Brings parts of the files of a view, the small ones first. */
async function bringAll(
  { source }: WarmContext,
  view: StoreView,
  parts: readonly Part[],
  destination: Destination,
  signal: AbortSignal | undefined,
  onBrought?: (part: Part, brought: Brought) => void,
): Promise<void> {
  const bring = (some: readonly Part[], atOnce: number): Promise<void> =>
    overlapping(some.length, atOnce, async (index) => {
      const part = some[index] as Part;
      throwIfAborted(signal);
      const brought = await destination.bring(part);
      throwIfAborted(signal);
      onBrought?.(part, brought);
    });
  const fitting = Math.floor((IN_VAIN_FRACTION * destination.room()) / SMALL_BYTES_MAX);
  source.scanned?.enter(view);
  try {
    await overlapping(parts.length, FILES_AT_ONCE, (index) => destination.protect(parts[index] as Part));
    await bring(parts.filter(isSmall), Math.max(FILES_AT_ONCE, Math.min(SMALL_FILES_AT_ONCE, fitting)));
    await bring(
      parts.filter((part) => !isSmall(part)),
      FILES_AT_ONCE,
    );
  } finally {
    source.scanned?.leave(view);
  }
}

/** For files that nobody waits for: whoever needs one asks again, and is told what is wrong with it. */
function passingOverFailures(destination: Destination): Destination {
  return {
    room: () => destination.room(),
    protect: (part) => destination.protect(part).catch(() => undefined),
    bring: (part) => destination.bring(part).catch(() => ({ bytes: 0, missingBytes: part.file.bytes })),
  };
}

function idsOf(parts: readonly Part[]): ReadonlySet<string> {
  return new Set(parts.map(({ file }) => file.id));
}

/** Returns what reads of the newest state may ask for these keys, each object once. A scan opens all files with range deletes of its shard. */
function partsOf({ time, clock }: WarmContext, view: StoreView, { family, interval }: WarmRange): Part[] {
  const now = nowOf(family, time, clock);
  const parts = new Map<string, Part>();
  view.shards.forEach((state, position) => {
    if (isEmptyInterval(intersectIntervals(interval, shardInterval(view, position)))) return;
    const { delta, current } = state.files.get(family.record.number) ?? NO_FILES;
    const floor = expiredFloor(family, latestTime(state, now));
    for (const file of [...delta, ...current]) {
      const hasRows = file.maxTimestamp > floor && overlaps(file, interval);
      if (file.rangeDeletes === 0 && !hasRows) continue;
      const keys = hasRows ? intersectIntervals(interval, { start: file.lower, end: file.upper }) : NO_KEYS;
      parts.set(file.id, { file, keys: spanning(keys, parts.get(file.id)?.keys ?? keys) });
    }
  });
  return [...parts.values()];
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
