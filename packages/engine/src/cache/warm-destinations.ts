/**
 * Where warming brings files, and within what room.
 *
 * Invariants:
 * - Nothing is pushed out but blocks and open files on probation, and pages that have long been idle or are of files that were replaced. Warming stops
 *   before a budget is full of anything else, tails, blocks and disk each for itself.
 * - Each block is protected as it comes. None comes into memory that is buried among old versions.
 * - A call waits for those that are loading some of its keys from a file, and finds what they have fetched.
 */
import {
  abortable,
  intersectIntervals,
  isEmptyInterval,
  type KeyInterval,
  keySuccessor,
  Pace,
} from '@clortho/base';
import type { FileEntry } from '@clortho/manifest';
import type { Sst } from '@clortho/sst';
import type { WarmResult } from '../api.ts';
import { isInside } from '../read/file-bounds.ts';
import type { Extent } from './stored-files.ts';
import type { Tables } from './tables.ts';

/** A file, and the keys that are wanted of it; of one whose range deletes alone are wanted, none. */
export interface Part {
  readonly file: FileEntry;
  readonly keys: KeyInterval;
}

/** Where one call brings files. */
export interface Destination<P extends Part = Part> {
  /** How many bytes are sure to fit, about. */
  room(): number;
  /** About how many bytes of a file are there. */
  held(file: FileEntry): Promise<number>;
  protect(part: Part): Promise<void>;
  bring(part: P): Promise<Brought>;
}

/** What bringing one part came to. */
export type Brought = Omit<WarmResult, 'files'>;

/** Files up to this size are brought to disk whole: that is one request. */
const WHOLE_BYTES_MAX = 1024 * 1024;

/** Returns the cache on disk, for one call. */
export function toDisk(tables: Tables, signal: AbortSignal | undefined): Destination {
  const { files } = tables;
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
    held: async (file) => file.bytes - (await files.missing(file, { offset: 0, bytes: file.bytes }, signal)),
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

/** Returns the block cache, for one call. */
export function toMemory(tables: Tables, signal: AbortSignal | undefined): Destination {
  const pace = new Pace(tables.clock, 1);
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
  /** As if all blocks were of one size. */
  const missingOf = (
    file: FileEntry,
    first: number,
    end: number,
    skips?: (ordinal: number) => boolean,
  ): number => {
    const missing = isAtHand(tables, file) ? 0 : tables.blocks.missing(file, first, end, skips);
    return missing && Math.ceil((missing * file.bytes) / file.blocks);
  };
  return {
    room: () => tables.blocks.roomByShedding(),
    async held(file) {
      await pace.step();
      return file.bytes - missingOf(file, 0, file.blocks);
    },
    protect,
    async bring(part) {
      const { file, keys } = part;
      const sst = await open(file);
      if (sst === undefined) return { bytes: 0, missingBytes: isAtHand(tables, file) ? 0 : file.bytes };
      const [first, end] = blocksOf(sst, part);
      const onLoaded = (_: number, ordinal: number): unknown => {
        tables.blocks.protect(file, ordinal);
        return pace.step();
      };
      const isBuried = (ordinal: number): boolean => tables.mayBury(file) && sst.isBuried(ordinal);
      const load = async (): Promise<number> =>
        claim(1) ? sst.loadBlocks(first, end, claim, signal, onLoaded, isBuried) : 0;
      const bytes = await afterOthers(sst, keys, load, signal);
      await protect(part); // Readers may have loaded some.
      return { bytes, missingBytes: missingOf(file, first, end, isBuried) };
    },
  };
}

/** Tells whether all bytes of a file are in memory. */
export function isAtHand(tables: Tables, file: FileEntry): boolean {
  return file.content !== undefined || tables.isWhole(file);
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

/** The loads that are under way in a file, with their keys. */
const loading = new WeakMap<Sst, Map<Promise<number>, KeyInterval>>();

async function afterOthers(
  sst: Sst,
  interval: KeyInterval,
  load: () => Promise<number>,
  signal: AbortSignal | undefined,
): Promise<number> {
  const loads = loading.getOrInsertComputed(sst, () => new Map<Promise<number>, KeyInterval>());
  const others = [...loads].filter(([, keys]) => !isEmptyInterval(intersectIntervals(keys, interval)));
  if (others.length > 0) await abortable(Promise.allSettled(others.map(([other]) => other)), signal);
  const own = load();
  loads.set(own, interval);
  return own.finally(() => loads.delete(own));
}
