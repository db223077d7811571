/**
 * Warming: what reads of a range will want is brought near before they ask.
 *
 *     files of the range ──▶ tails into memory ──▶ a disk cache that takes pages?  the bytes of the range to disk
 *                                                  else                            its blocks into memory
 *
 * Invariants:
 * - Nothing is pushed out but blocks on probation, and pages that have long been idle. Warming stops before a budget is
 *   full of anything else, tails, blocks and disk each for itself.
 * - What is there of the range is protected first, so that it does not make room for the rest; then each block as it comes.
 * - A call waits for those that are loading some of its keys from a file, and finds what they have fetched.
 * - Files that vanish meanwhile are looked up again in a newer view, like those of a read.
 */
import {
  abortable,
  type Clock,
  compareBytes,
  intersectIntervals,
  isEmptyInterval,
  type KeyInterval,
  throwIfAborted,
} from '@clortho/base';
import { type FileEntry, NO_FILES } from '@clortho/manifest';
import type { Sst } from '@clortho/sst';
import type { WarmOptions, WarmResult } from '../api.ts';
import type { Family } from '../catalog/family.ts';
import { overlapping } from '../overlapping.ts';
import { Pace } from '../pace.ts';
import { overlaps } from '../read/file-bounds.ts';
import type { ViewSource } from '../read/reader.ts';
import type { Turns } from '../read/turns.ts';
import { viewAfter } from './restarts.ts';
import { type StoreView, shardInterval } from './store-view.ts';
import type { Extent, StoredFiles } from './stored-files.ts';
import type { Tables } from './tables.ts';

/** What warming needs. */
export interface WarmContext {
  readonly source: ViewSource;
  readonly tables: Tables;
  readonly files: StoredFiles;
  readonly clock: Clock;
  readonly turns: Turns;
}

/** Where one call brings files. */
interface Destination {
  /** How many bytes are sure to fit, about. */
  room(): number;
  protect(file: FileEntry): Promise<void>;
  bring(file: FileEntry): Promise<Brought>;
}

type Brought = Omit<WarmResult, 'files'>;

/** How many files are read at the same time, each a stretch at a time. */
const FILES_AT_ONCE = 4;
/** Of small ones, which take as long as a request does, up to so many: those under way when the room is used up are fetched in vain, and may have so much of it. */
const SMALL_FILES_AT_ONCE = 32;
const IN_VAIN_FRACTION = 1 / 8;
const SMALL_BYTES_MAX = 256 * 1024;
/** Files up to this size are brought to disk whole: that is one request. */
const WHOLE_BYTES_MAX = 1024 * 1024;

/** Warms the files of the newest state that hold keys of the interval. */
export async function warmRange(
  context: WarmContext,
  family: Family,
  interval: KeyInterval,
  options: Pick<WarmOptions, 'signal' | 'onProgress'>,
): Promise<WarmResult> {
  const { refreshed } = context.turns;
  if (refreshed !== undefined) await abortable(refreshed, options.signal);
  if (context.files.diskRoom > 0) {
    const result = await warmFiles(
      context.source,
      disk(context, interval, options.signal),
      family,
      interval,
      options,
    );
    // It may have turned out to be full, or broken.
    if (context.files.diskRoom > 0) return result;
  }
  return warmFiles(context.source, memory(context, interval, options.signal), family, interval, options);
}

function disk(
  { tables, files }: WarmContext,
  interval: KeyInterval,
  signal: AbortSignal | undefined,
): Destination {
  let room = files.diskRoom;
  let unprotected = room;
  // A whole file is fetched first, so that its tail is found on disk.
  const extentOf = async (file: FileEntry): Promise<Extent> =>
    file.bytes > WHOLE_BYTES_MAX && !isInside(file, interval)
      ? (await tables.openAside(file, signal)).extentOf(interval.start, interval.end)
      : { offset: 0, bytes: file.bytes };
  return {
    room: () => room,
    async protect(file) {
      if (unprotected <= 0) return;
      const extent = await extentOf(file);
      unprotected -= extent.bytes;
      await files.protect(file, extent, signal);
    },
    async bring(file) {
      const extent = await extentOf(file);
      const claimed = Math.min(extent.bytes, room, files.diskRoom);
      room -= claimed;
      const bytes = claimed > 0 ? await files.warm(file, { ...extent, bytes: claimed }, signal) : 0;
      const sst = tables.hasRoomFor(file) ? await tables.open(file, signal) : undefined;
      // Of a file that was to come whole, the range may need a part only.
      const needed = sst?.extentOf(interval.start, interval.end) ?? extent;
      return { bytes, missingBytes: await files.missing(file, needed, signal) };
    },
  };
}

function memory(
  { tables, clock }: WarmContext,
  interval: KeyInterval,
  signal: AbortSignal | undefined,
): Destination {
  const pace = new Pace(clock, 1);
  let isFull = false;
  /** Of the room that there is now: reads, and other calls, fill it as well. */
  const claim = (weight: number): boolean => {
    isFull ||= !tables.shed(weight);
    return !isFull;
  };
  const protect = async (file: FileEntry): Promise<void> => {
    const sst = tables.isRead(file) ? tables.get(file) : undefined;
    if (sst !== undefined) tables.protect(file, ...sst.blocksWithin(interval.start, interval.end));
    await pace.step();
  };
  const isAtHand = (file: FileEntry): boolean => file.content !== undefined || tables.isWhole(file);
  /** As if all blocks were of one size. */
  const missingOf = (file: FileEntry, sst: Sst): number => {
    const [first, end] = sst.blocksWithin(interval.start, interval.end);
    const missing = isAtHand(file) ? 0 : tables.missingBlocks(file, first, end);
    return missing && Math.ceil((sst.extentOf(interval.start, interval.end).bytes * missing) / (end - first));
  };
  return {
    room: () => tables.blockRoom,
    protect,
    async bring(file) {
      if (!tables.hasRoomFor(file)) return { bytes: 0, missingBytes: isAtHand(file) ? 0 : file.bytes };
      const sst = await tables.open(file, signal);
      const onLoaded = (_: number, ordinal: number): unknown => {
        tables.protect(file, ordinal);
        return pace.step();
      };
      const load = async (): Promise<number> =>
        claim(1) ? sst.load(interval.start, interval.end, claim, signal, onLoaded) : 0;
      const bytes = await afterOthers(sst, interval, load, signal);
      await protect(file); // Readers may have loaded some.
      return { bytes, missingBytes: missingOf(file, sst) };
    },
  };
}

async function warmFiles(
  source: ViewSource,
  destination: Destination,
  family: Family,
  interval: KeyInterval,
  { signal, onProgress }: Pick<WarmOptions, 'signal' | 'onProgress'>,
): Promise<WarmResult> {
  const done = new Set<string>();
  const sums = { bytes: 0, missingBytes: 0 };
  let view = await source.atLeast({ atLeast: undefined });
  for (const restarts: string[] = []; ; ) {
    const left = filesOf(view, family, interval).filter(({ id }) => !done.has(id));
    const filesTotal = done.size + left.length;
    const bringAll = (some: readonly FileEntry[], atOnce: number): Promise<void> =>
      overlapping(some.length, atOnce, async (index) => {
        const file = some[index] as FileEntry;
        throwIfAborted(signal);
        const brought = await destination.bring(file);
        throwIfAborted(signal);
        sums.bytes += brought.bytes;
        sums.missingBytes += brought.missingBytes;
        done.add(file.id);
        onProgress?.({ files: done.size, filesTotal, ...sums });
      });
    const fitting = Math.floor((IN_VAIN_FRACTION * destination.room()) / SMALL_BYTES_MAX);
    try {
      await overlapping(left.length, FILES_AT_ONCE, (index) => destination.protect(left[index] as FileEntry));
      await bringAll(left.filter(isSmall), Math.max(FILES_AT_ONCE, Math.min(SMALL_FILES_AT_ONCE, fitting)));
      await bringAll(
        left.filter((file) => !isSmall(file)),
        FILES_AT_ONCE,
      );
      return { files: done.size, ...sums };
    } catch (error) {
      view = await viewAfter(source, error, view, restarts, signal);
    }
  }
}

/** The loads that are under way in a file, with their keys. */
const loading = new WeakMap<Sst, Map<Promise<number>, KeyInterval>>();

async function afterOthers(
  sst: Sst,
  interval: KeyInterval,
  load: () => Promise<number>,
  signal: AbortSignal | undefined,
): Promise<number> {
  const loads = loading.get(sst) ?? new Map<Promise<number>, KeyInterval>();
  loading.set(sst, loads);
  const others = [...loads].filter(([, keys]) => !isEmptyInterval(intersectIntervals(keys, interval)));
  if (others.length > 0) await abortable(Promise.allSettled(others.map(([other]) => other)), signal);
  const own = load();
  loads.set(own, interval);
  return own.finally(() => loads.delete(own));
}

/** Returns the files that a read of the newest state may ask for these keys, each object once. */
function filesOf(view: StoreView, { record }: Family, interval: KeyInterval): FileEntry[] {
  const files = new Map<string, FileEntry>();
  view.shards.forEach((state, position) => {
    if (isEmptyInterval(intersectIntervals(interval, shardInterval(view, position)))) return;
    const { delta, current } = state.files.get(record.number) ?? NO_FILES;
    for (const file of [...delta, ...current]) if (overlaps(file, interval)) files.set(file.id, file);
  });
  return [...files.values()];
}

function isSmall({ bytes }: FileEntry): boolean {
  return bytes <= SMALL_BYTES_MAX;
}

function isInside({ lower, upper }: FileEntry, { start, end }: KeyInterval): boolean {
  if (compareBytes(start, lower) > 0) return false;
  return end === undefined || (upper !== undefined && compareBytes(upper, end) <= 0);
}
