/**
 * Warming: what reads of a range will want is brought near before they ask.
 *
 *     files of the range ──▶ tails into memory ──▶ a disk cache that takes pages?  the bytes of the range to disk
 *                                                  else                            its blocks into memory
 *
 * Invariants:
 * - Nothing is pushed out but blocks and open files on probation, and pages that have long been idle. Warming stops before a budget is
 *   full of anything else, tails, blocks and disk each for itself.
 * - What is there of the range is protected first, so that it does not make room for the rest; then each block as it comes.
 * - A call waits for those that are loading some of its keys from a file, and finds what they have fetched.
 * - Files that vanish meanwhile are looked up again in a newer view, like those of a read.
 */
import {
  abortable,
  type Clock,
  compareBytes,
  EMPTY_BYTES,
  intersectIntervals,
  isEmptyInterval,
  type KeyInterval,
  keySuccessor,
  Pace,
  throwIfAborted,
} from '@clortho/base';
import { type FileEntry, NO_FILES } from '@clortho/manifest';
import type { Sst } from '@clortho/sst';
import type { WarmOptions, WarmResult } from '../api.ts';
import type { Family } from '../catalog/family.ts';
import type { TimeMode } from '../options.ts';
import { overlapping } from '../overlapping.ts';
import { isInside, overlaps } from '../read/file-bounds.ts';
import { expiredFloor } from '../read/read-time.ts';
import type { ViewSource } from '../read/reader.ts';
import { latestTime, nowOf } from '../read/time-of-read.ts';
import type { Turns } from '../read/turns.ts';
import { viewAfter } from '../view/restarts.ts';
import { type StoreView, shardInterval } from '../view/store-view.ts';
import type { Extent, StoredFiles } from './stored-files.ts';
import type { Tables } from './tables.ts';

/** What warming needs. */
export interface WarmContext {
  readonly source: ViewSource;
  readonly tables: Tables;
  readonly files: StoredFiles;
  readonly clock: Clock;
  readonly time: TimeMode;
  readonly turns: Turns;
}

/** A file, and the keys that are wanted of it; of one whose range deletes alone are wanted, none. */
interface Part {
  readonly file: FileEntry;
  readonly keys: KeyInterval;
}

/** Where one call brings files. */
interface Destination {
  /** How many bytes are sure to fit, about. */
  room(): number;
  protect(part: Part): Promise<void>;
  bring(part: Part): Promise<Brought>;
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
const NO_KEYS: KeyInterval = { start: EMPTY_BYTES, end: EMPTY_BYTES };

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
    const result = await warmFiles(context, disk(context, options.signal), family, interval, options);
    // It may have turned out to be full, or broken.
    if (context.files.diskRoom > 0) return result;
  }
  return warmFiles(context, memory(context, options.signal), family, interval, options);
}

function disk({ tables, files }: WarmContext, signal: AbortSignal | undefined): Destination {
  let room = files.diskRoom;
  let unprotected = room;
  const open = openingIfRoom(tables, signal);
  // A whole file is fetched first, so that its tail is found on disk.
  const extentOf = async ({ file, keys }: Part): Promise<Extent> => {
    if (isEmptyInterval(keys)) return { offset: file.bytes - file.tailBytes, bytes: file.tailBytes };
    return file.bytes > WHOLE_BYTES_MAX && !isInside(file, keys)
      ? scannedExtentOf(await tables.openings.openAside(file, signal), { file, keys })
      : { offset: 0, bytes: file.bytes };
  };
  return {
    room: () => room,
    async protect(part) {
      if (unprotected <= 0) return;
      const extent = await extentOf(part);
      unprotected -= extent.bytes;
      await files.protect(part.file, extent, signal);
    },
    async bring(part) {
      const { file } = part;
      const extent = await extentOf(part);
      const claimed = Math.min(extent.bytes, room, files.diskRoom);
      room -= claimed;
      const bytes = claimed > 0 ? await files.warm(file, { ...extent, bytes: claimed }, signal) : 0;
      const sst = await open(file);
      // Of a file that was to come whole, the range may need a part only.
      const needed = sst === undefined ? extent : scannedExtentOf(sst, part);
      return { bytes, missingBytes: await files.missing(file, needed, signal) };
    },
  };
}

function memory({ tables, clock }: WarmContext, signal: AbortSignal | undefined): Destination {
  const pace = new Pace(clock, 1);
  const open = openingIfRoom(tables, signal);
  let isFull = false;
  /** Of the room that there is now: reads, and other calls, fill it as well. */
  const claim = (weight: number): boolean => {
    isFull ||= !tables.blocks.shed(weight);
    return !isFull;
  };
  const protect = async (part: Part): Promise<void> => {
    const sst = tables.isRead(part.file) ? tables.get(part.file) : undefined;
    if (sst !== undefined) tables.blocks.protect(part.file, ...blocksOf(sst, part));
    await pace.step();
  };
  const isAtHand = (file: FileEntry): boolean => file.content !== undefined || tables.isWhole(file);
  return {
    room: () => tables.blocks.roomByShedding(),
    protect,
    async bring(part) {
      const { file, keys } = part;
      const sst = await open(file);
      if (sst === undefined) return { bytes: 0, missingBytes: isAtHand(file) ? 0 : file.bytes };
      const [first, end] = blocksOf(sst, part);
      const onLoaded = (_: number, ordinal: number): unknown => {
        tables.blocks.protect(file, ordinal);
        return pace.step();
      };
      const load = async (): Promise<number> =>
        claim(1) ? sst.loadBlocks(first, end, claim, signal, onLoaded) : 0;
      const bytes = await afterOthers(sst, keys, load, signal);
      await protect(part); // Readers may have loaded some.
      const missing = isAtHand(file) ? 0 : tables.blocks.missing(file, first, end);
      // As if all blocks were of one size.
      return { bytes, missingBytes: missing && Math.ceil((missing * file.bytes) / file.blocks) };
    },
  };
}

/** Returns what opens a file if it pushes out none but those on probation. Those that it is opening are waited for before it says no: they may take less than they seemed to. */
function openingIfRoom(
  tables: Tables,
  signal: AbortSignal | undefined,
): (file: FileEntry) => Promise<Sst | undefined> {
  const underWay = new Set<Promise<Sst>>();
  return async (file) => {
    while (!tables.openings.shedFor(file)) {
      if (underWay.size === 0) return undefined;
      await Promise.allSettled(underWay);
    }
    const opening: Promise<Sst> = tables.openings.open(file, signal).finally(() => {
      tables.openFiles.protect(file);
      underWay.delete(opening);
    });
    underWay.add(opening);
    return opening;
  };
}

/** Returns the blocks `[first, end)` that scans of a part come to: they see that a range has ended by the row beyond it. Below it, the index includes that row already. */
function blocksOf(sst: Sst, { file, keys }: Part): readonly [number, number] {
  if (isEmptyInterval(keys)) return [0, 0];
  const [first, end] = sst.blocksWithin(keys.start, keys.end);
  return [first, Math.min(file.blocks, end + 1)];
}

/** Returns where those lie. */
function scannedExtentOf(sst: Sst, part: Part): Extent {
  const [first, end] = blocksOf(sst, part);
  if (first >= end) return { offset: 0, bytes: 0 };
  return sst.extentOf(part.keys.start, keySuccessor(sst.firstKeyOf(end - 1)));
}

async function warmFiles(
  { source, clock, time }: WarmContext,
  destination: Destination,
  family: Family,
  interval: KeyInterval,
  { signal, onProgress }: Pick<WarmOptions, 'signal' | 'onProgress'>,
): Promise<WarmResult> {
  const done = new Set<string>();
  const sums = { bytes: 0, missingBytes: 0 };
  let view = await source.atLeast({ atLeast: undefined });
  for (const restarts: string[] = []; ; ) {
    const left = partsOf(view, family, interval, nowOf(family, time, clock)).filter(
      ({ file }) => !done.has(file.id),
    );
    const filesTotal = done.size + left.length;
    const bringAll = (some: readonly Part[], atOnce: number): Promise<void> =>
      overlapping(some.length, atOnce, async (index) => {
        const part = some[index] as Part;
        throwIfAborted(signal);
        const brought = await destination.bring(part);
        throwIfAborted(signal);
        sums.bytes += brought.bytes;
        sums.missingBytes += brought.missingBytes;
        done.add(part.file.id);
        onProgress?.({ files: done.size, filesTotal, ...sums });
      });
    const fitting = Math.floor((IN_VAIN_FRACTION * destination.room()) / SMALL_BYTES_MAX);
    try {
      await overlapping(left.length, FILES_AT_ONCE, (index) => destination.protect(left[index] as Part));
      await bringAll(left.filter(isSmall), Math.max(FILES_AT_ONCE, Math.min(SMALL_FILES_AT_ONCE, fitting)));
      await bringAll(
        left.filter((part) => !isSmall(part)),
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

/** Returns what reads of the newest state may ask for these keys, each object once. A scan opens all files with range deletes of its shard. For `now` see `nowOf`. */
function partsOf(view: StoreView, family: Family, interval: KeyInterval, now: number): Part[] {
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
