/**
 * Pages on disk: finds them by their tags, believes only what they say of themselves, and decides what goes.
 *
 *     read:   tags of the set in memory ---> sectors of the slot ----------identity, checksums--> the bytes
 *               '--none is right--> the tags on disk, others may have written ---> the same --none is right--> miss
 *     write:  take a way --> no tag, sectors, tag
 *
 * The order of the writes only tells half a write from damage. What is right does not depend on it: a slot is judged by what
 * is in it, at every read. So nothing is ever flushed, several processes may write at once, and opening reads nothing.
 *
 * Invariants:
 * - What `read` shows has matched the digest of the object, the numbers of the page and its sectors, and their checksums.
 * - A tag is a hint: a wrong one costs a read, a lost one a page. Tags are removed from disk only when they were just
 *   read, if they can be, and did not hold, because the way may have gone to another page, of another process.
 * - A slot of which a read was given up is left alone until that ends well after all, or the slot is written.
 */
import type { Clock } from '@clortho/base';
import type { DiskAccess } from './disk-access.ts';
import { type Geometry, slotPosition, tagPosition } from './geometry.ts';
import type { Missed, PageKey, PageRange } from './page-key.ts';
import {
  canWarm,
  countUse,
  failWay,
  freeWay,
  isStranger,
  openWay,
  type PageSet,
  pageSet,
  refreshTags,
  settleWay,
  spendPage,
  type TakenWay,
  takeBackWay,
  takeWay,
  turnAway,
} from './page-set.ts';
import { checkSectors, encodeSectors, joinSectors, type NoPage, storedRange } from './sectors.ts';

/** Counters of a {@link PageStore}. */
export interface PageCounters {
  written: number;
  bytesWritten: number;
  bytesRead: number;
  evictions: number;
  refused: number;
  damaged: number;
}

/** Is shown bytes, a view that is gone when it returns. */
export type TakeBytes = (bytes: Uint8Array) => void;

/** See the module. */
export interface PageStore {
  readonly counters: Readonly<PageCounters>;
  /** Tells whether a range of a page is there; then `take` was called once. `signal` ends the wait for the disk, with `CLORTHO_ABORTED`. */
  read(key: PageKey, range: PageRange, take: TakeBytes, signal?: AbortSignal): Promise<boolean>;
  /** As `read`, at once, where that takes no waiting. What is wrong with a slot is left for `read` to find. */
  peek(key: PageKey, range: PageRange, take: TakeBytes): boolean;
  /** Has a page that is known to be there pushed out before others, unless it is read again; by warming too, if its object `isGone`. */
  spend(key: PageKey, isGone: boolean): void;
  /** Tells whether the page seems to be there. This is not asking for it. */
  has(key: PageKey, signal?: AbortSignal): Promise<boolean>;
  /** Tells whether the page seems not to be there, and could be without pushing one out that this process has written or asked for lately. This is asking for it. */
  hasRoomFor(key: PageKey, signal?: AbortSignal): Promise<boolean>;
  /** Tells whether none of these pages, of which ranges were just missed, would be taken in. Then these misses are remembered. */
  refuses(keys: readonly PageKey[], missedOf: (key: PageKey) => PageRange): boolean;
  /**
   * Writes a page unless it is there already, and tells whether it is there. With `missed`, the range that was asked for, a
   * full set takes it in only if it was missed before. The page is not kept if `isWanted` says so in the end.
   */
  write(
    key: PageKey,
    payload: Uint8Array,
    missed: Missed | undefined,
    isWanted: () => boolean,
  ): Promise<boolean>;
  /** Removes pages, one after the other. */
  drop(keys: readonly PageKey[]): Promise<void>;
}

/** What {@link pageStore} needs beside the file. */
export interface PageStoreOptions {
  readonly clock: Clock;
  /** For so long a disk that had no room for more pages is believed to have none, unless it takes in others meanwhile. */
  readonly pauseMs: number;
  readonly onDamage: () => void;
}

/** Three reads and two writes of pages are under way as a rule, and some that have ended are being checked. */
const SPARE_SLOTS_MAX = 8;

/** Returns the pages of the file behind `access`. */
export function pageStore(
  geometry: Geometry,
  access: DiskAccess,
  { clock, pauseMs, onDamage }: PageStoreOptions,
): PageStore {
  const { sets, ways } = geometry;
  const known = new Map<number, PageSet>();
  const counters = noCounts();
  /** When a free way could not be written: a full disk has no room for more, and may have it in place of others. */
  let fullSince = Number.NEGATIVE_INFINITY;
  const mayGrow = (): boolean => clock.monotonic() >= fullSince + pauseMs;

  /** Positions of slots of which a read was given up. */
  const stuck = new Set<number>();

  /** Memory for sectors. A call that fails, or is given up, keeps its own. */
  const spare: Buffer[] = [];
  const takeMemory = (): Buffer => spare.pop() ?? Buffer.allocUnsafeSlow(geometry.slotBytes);
  const giveMemory = (memory: Buffer): void => {
    if (spare.length < SPARE_SLOTS_MAX) spare.push(memory);
  };

  const setOf = (key: PageKey): number => key.place % sets;
  const positionOf = (key: PageKey, way: number): number => slotPosition(geometry, setOf(key), way);

  const refresh = async (index: number, signal?: AbortSignal): Promise<PageSet | undefined> => {
    const since = known.get(index)?.changes ?? 0;
    const bytes = new Uint8Array(4 * ways);
    const read = await access.reading((io) => io.read(bytes, tagPosition(geometry, index, 0)), signal);
    if (read === undefined) return undefined;
    counters.bytesRead += read;
    const set = known.get(index) ?? pageSet(ways, clock);
    refreshTags(set, decodeTags(bytes), since);
    known.set(index, set);
    return set;
  };

  const readSlot = async (
    key: PageKey,
    way: number,
    range: PageRange,
    take: TakeBytes,
    signal: AbortSignal | undefined,
  ): Promise<'found' | NoPage | 'failed' | 'not read'> => {
    const position = positionOf(key, way);
    const [start, end] = storedRange(range);
    const read = { hasBegun: false, isUnderWay: false };
    const sectors = await access.readingPage(async (io) => {
      read.hasBegun = true;
      read.isUnderWay = true;
      try {
        const memory = takeMemory();
        const bytes = await io.read(memory.subarray(0, end - start), position + start);
        stuck.delete(position);
        counters.bytesRead += bytes;
        return { memory, bytes };
      } finally {
        read.isUnderWay = false;
      }
    }, signal);
    if (read.isUnderWay) stuck.add(position); // It was given up.
    if (sectors === undefined) return read.hasBegun ? 'failed' : 'not read';
    const stored = sectors.memory.subarray(0, sectors.bytes);
    const wrong = checkSectors(key, range, stored);
    if (wrong === undefined) take(joinSectors(range, stored));
    giveMemory(sectors.memory);
    return wrong ?? 'found';
  };

  const disown = async (set: PageSet, key: PageKey, way: number): Promise<void> => {
    if (!takeBackWay(set, way, key.tag)) return;
    const isStuck = stuck.delete(positionOf(key, way));
    let wasTried = false;
    const isCleared = await access.clearing(async (io) => {
      wasTried = true;
      await io.write(encodeTag(0), tagPosition(geometry, setOf(key), way));
      return true;
    });
    if (isCleared === true && !isStuck) settleWay(set, way, 0);
    else failWay(set, way, key.tag, isStuck || wasTried);
  };

  const readFrom = async (
    set: PageSet,
    key: PageKey,
    range: PageRange,
    take: TakeBytes,
    isFresh: boolean,
    signal: AbortSignal | undefined,
  ): Promise<Found> => {
    for (let way = set.tags.indexOf(key.tag); way >= 0; way = set.tags.indexOf(key.tag, way + 1)) {
      if (stuck.has(positionOf(key, way))) return 'failed';
      const contents = await readSlot(key, way, range, take, signal);
      if (contents === 'not read') return 'failed';
      if (contents === 'failed') {
        // A bad spot of the disk is left alone from now on, unless it is all of it.
        if (access.canRead() && !access.isStalled) await disown(set, key, way);
        return 'failed';
      }
      if (contents === 'found') {
        countUse(set, way);
        return contents;
      }
      if (!isFresh || set.tags[way] !== key.tag) {
        freeWay(set, way, key.tag);
        continue;
      }
      if (contents === 'damaged') {
        counters.damaged += 1;
        onDamage();
      }
      await disown(set, key, way);
    }
    return 'absent';
  };

  const writeInto = async (
    { way, evicted }: TakenWay,
    key: PageKey,
    payload: Uint8Array,
  ): Promise<boolean> => {
    const tagAt = tagPosition(geometry, setOf(key), way);
    const position = positionOf(key, way);
    stuck.delete(position);
    const done = await access.writing(async (io) => {
      if (evicted) await io.write(encodeTag(0), tagAt);
      const memory = takeMemory();
      await io.write(encodeSectors(key, payload, memory), position);
      giveMemory(memory);
      await io.write(encodeTag(key.tag), tagAt);
      return true;
    });
    return done ?? false;
  };

  return {
    counters,
    async read(key, range, take, signal) {
      const set = known.get(setOf(key)) ?? (await refresh(setOf(key), signal));
      if (set === undefined) return false;
      let found = await readFrom(set, key, range, take, false, signal);
      if (found === 'absent') {
        const fresh = await refresh(setOf(key), signal);
        found = fresh === undefined ? 'failed' : await readFrom(fresh, key, range, take, true, signal);
      }
      return found === 'found';
    },
    peek(key, range, take) {
      const set = known.get(setOf(key));
      const way = set?.tags.indexOf(key.tag) ?? -1;
      if (set === undefined || way < 0 || stuck.has(positionOf(key, way))) return false;
      const [start, end] = storedRange(range);
      const memory = takeMemory();
      const stored = memory.subarray(0, end - start);
      const isRead = access.peek(stored, positionOf(key, way) + start);
      if (isRead) counters.bytesRead += stored.length;
      const isFound = isRead && checkSectors(key, range, stored) === undefined;
      if (isFound) {
        countUse(set, way);
        take(joinSectors(range, stored));
      }
      giveMemory(memory);
      return isFound;
    },
    spend(key, isGone) {
      const set = known.get(setOf(key));
      if (set !== undefined) spendPage(set, key.tag, isGone);
    },
    async has(key, signal) {
      const set = await refresh(setOf(key), signal);
      return set?.tags.includes(key.tag) === true;
    },
    async hasRoomFor(key, signal) {
      const set = await refresh(setOf(key), signal);
      return set !== undefined && canWarm(set, key.tag, mayGrow());
    },
    refuses(keys, missedOf) {
      const isRefused = (key: PageKey): boolean => {
        const set = known.get(setOf(key));
        return (
          set !== undefined && openWay(set, key.tag, mayGrow()) < 0 && isStranger(set, key.tag, missedOf(key))
        );
      };
      if (!keys.every(isRefused)) return false;
      for (const key of keys) turnAway(known.get(setOf(key)) as PageSet, key.tag, missedOf(key));
      counters.refused += keys.length;
      return true;
    },
    async write(key, payload, missed, isWanted) {
      if (!access.canWrite()) return false;
      const set = await refresh(setOf(key));
      if (set === undefined || !isWanted()) return false;
      const held = set.tags.indexOf(key.tag);
      if (held >= 0) {
        if (!stuck.has(positionOf(key, held))) return true;
        // The disk has just answered, so it is only this spot that does not: the page goes elsewhere.
        await disown(set, key, held);
      }
      const taken = takeWay(set, key.tag, missed, mayGrow());
      if (taken === undefined) {
        counters.refused += 1;
        return false;
      }
      if (taken.evicted) counters.evictions += 1;
      const isWritten = await writeInto(taken, key, payload);
      fullSince = isWritten || taken.evicted ? Number.NEGATIVE_INFINITY : clock.monotonic();
      if (!isWritten) {
        failWay(set, taken.way, key.tag);
        return false;
      }
      settleWay(set, taken.way, key.tag);
      counters.written += 1;
      counters.bytesWritten += storedRange([0, payload.length])[1];
      if (isWanted()) return true;
      await disown(set, key, taken.way);
      return false;
    },
    async drop(keys) {
      for (const key of keys) {
        // A page must not come back because the tags could not be read at the time: those known of before have to do.
        if (access.canRead()) await refresh(setOf(key));
        const set = known.get(setOf(key));
        if (set === undefined) continue;
        for (let way = set.tags.indexOf(key.tag); way >= 0; way = set.tags.indexOf(key.tag, way + 1)) {
          await disown(set, key, way);
        }
      }
    },
  };
}

/** Returns a store that never has a page. */
export function noPages(): PageStore {
  return {
    counters: noCounts(),
    read: () => Promise.resolve(false),
    peek: () => false,
    spend: () => undefined,
    has: () => Promise.resolve(false),
    hasRoomFor: () => Promise.resolve(false),
    refuses: () => false,
    write: () => Promise.resolve(false),
    drop: () => Promise.resolve(),
  };
}

type Found = 'found' | 'absent' | 'failed';

function noCounts(): PageCounters {
  return { written: 0, bytesWritten: 0, bytesRead: 0, evictions: 0, refused: 0, damaged: 0 };
}

function decodeTags(bytes: Uint8Array): Uint32Array {
  const view = new DataView(bytes.buffer, bytes.byteOffset, bytes.length);
  return Uint32Array.from({ length: bytes.length / 4 }, (_, way) => view.getUint32(4 * way, true));
}

function encodeTag(tag: number): Uint8Array {
  const bytes = new Uint8Array(4);
  new DataView(bytes.buffer).setUint32(0, tag, true);
  return bytes;
}
