/**
 * Pages on disk: finds them by their tags, believes only what they say of themselves, and decides what goes.
 *
 *     read:   tags of the set in memory ---> header and chunks of the slot --identity, checksums--> the bytes
 *               '--none is right--> the tags on disk, others may have written ---> the same --none is right--> miss
 *     write:  take a way --> no tag, page, header, tag
 *
 * The order of the writes only tells half a write from damage. What is right does not depend on it: a slot is judged by what
 * is in it, at every read. So nothing is ever flushed, several processes may write at once, and opening reads nothing.
 *
 * Invariants:
 * - What `read` returns has matched the name, the range and the checksums of the page.
 * - A tag is a hint: a wrong one costs a read, a lost one a page. Tags are removed from disk only when they were just
 *   read, if they can be, and did not hold, because the way may have gone to another page, of another process.
 * - A slot of which a read was given up is left alone until that ends well after all, or the slot is written.
 */
import { type Clock, unfilledMemory } from '@clortho/base';
import type { DiskAccess } from './disk-access.ts';
import { BLOCK_BYTES, CHUNK_BYTES, type Geometry, slotPosition, tagPosition } from './geometry.ts';
import { areChunksIntact, decodePageHeader, encodePageHeader, pageHeaderBytes } from './page-header.ts';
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
  type TakenWay,
  takeBackWay,
  takeWay,
  turnAway,
} from './page-set.ts';
import type { FileIo } from './shared-file.ts';

/** Counters of a {@link PageStore}. */
export interface PageCounters {
  written: number;
  bytesWritten: number;
  bytesRead: number;
  evictions: number;
  refused: number;
  damaged: number;
}

/** See the module. */
export interface PageStore {
  readonly counters: Readonly<PageCounters>;
  /** Returns `[start, end)` of a page, bytes that are the caller's, or `undefined`. `signal` ends the wait for the disk, with `CLORTHO_ABORTED`. */
  read(key: PageKey, start: number, end: number, signal?: AbortSignal): Promise<Uint8Array | undefined>;
  /** Tells whether the page seems not to be there, and could be without pushing one out that this process has written or asked for. */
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

  const setOf = (key: PageKey): number => key.place % sets;
  const positionOf = (key: PageKey, way: number): number => slotPosition(geometry, setOf(key), way);

  const refresh = async (index: number, signal?: AbortSignal): Promise<PageSet | undefined> => {
    const since = known.get(index)?.changes ?? 0;
    const bytes = new Uint8Array(4 * ways);
    const read = await access.reading((io) => io.read(bytes, tagPosition(geometry, index, 0)), signal);
    if (read === undefined) return undefined;
    counters.bytesRead += read;
    const set = known.get(index) ?? pageSet(ways);
    refreshTags(set, decodeTags(bytes), since);
    known.set(index, set);
    return set;
  };

  const readSlot = async (
    key: PageKey,
    way: number,
    range: PageRange,
    signal: AbortSignal | undefined,
  ): Promise<SlotContents | 'not read' | undefined> => {
    const position = positionOf(key, way);
    const read = { hasBegun: false, isUnderWay: false };
    const contents = await access.readingPage(async (io) => {
      read.hasBegun = true;
      read.isUnderWay = true;
      try {
        const contents = await readContents(io, position, key, range);
        stuck.delete(position);
        counters.bytesRead += contents.bytesRead;
        return contents;
      } finally {
        read.isUnderWay = false;
      }
    }, signal);
    if (read.isUnderWay) stuck.add(position); // It was given up.
    return read.hasBegun ? contents : 'not read';
  };

  const disown = async (set: PageSet, key: PageKey, way: number): Promise<void> => {
    if (!takeBackWay(set, way, key.tag)) return;
    const isStuck = stuck.delete(positionOf(key, way));
    const isCleared = await access.clearing(async (io) => {
      await io.write(encodeTag(0), tagPosition(geometry, setOf(key), way));
      return true;
    });
    if (isCleared === true && !isStuck) settleWay(set, way, 0);
    else failWay(set, way, key.tag);
  };

  const readFrom = async (
    set: PageSet,
    key: PageKey,
    range: PageRange,
    isFresh: boolean,
    signal: AbortSignal | undefined,
  ): Promise<Found> => {
    for (let way = set.tags.indexOf(key.tag); way >= 0; way = set.tags.indexOf(key.tag, way + 1)) {
      if (stuck.has(positionOf(key, way))) return 'failed';
      const contents = await readSlot(key, way, range, signal);
      if (contents === 'not read') return 'failed';
      if (contents === undefined) {
        // A bad spot of the disk is left alone from now on, unless it is all of it.
        if (access.canRead() && !access.isStalled) await disown(set, key, way);
        return 'failed';
      }
      if (contents.bytes !== undefined) {
        countUse(set, way);
        return contents.bytes;
      }
      if (!isFresh || set.tags[way] !== key.tag) {
        freeWay(set, way, key.tag);
        continue;
      }
      if (contents.isDamaged) {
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
    const header = encodePageHeader(key, payload);
    stuck.delete(position);
    const done = await access.writing(async (io) => {
      if (evicted) await io.write(encodeTag(0), tagAt);
      await io.write(payload, position + BLOCK_BYTES);
      await io.write(header, position);
      await io.write(encodeTag(key.tag), tagAt);
      return true;
    });
    return done ?? false;
  };

  return {
    counters,
    async read(key, start, end, signal) {
      const set = known.get(setOf(key)) ?? (await refresh(setOf(key), signal));
      if (set === undefined) return undefined;
      const range = [start, end] as const;
      let found = await readFrom(set, key, range, false, signal);
      if (found === 'absent') {
        const fresh = await refresh(setOf(key), signal);
        found = fresh === undefined ? 'failed' : await readFrom(fresh, key, range, true, signal);
      }
      return typeof found === 'string' ? undefined : found;
    },
    async hasRoomFor(key, signal) {
      const set = await refresh(setOf(key), signal);
      return set !== undefined && canWarm(set, key.tag, mayGrow());
    },
    refuses(keys, missedOf) {
      const isRefused = (key: PageKey): boolean => {
        const set = known.get(setOf(key));
        return set !== undefined && openWay(set, mayGrow()) < 0 && isStranger(set, key.tag, missedOf(key));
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
      counters.bytesWritten += BLOCK_BYTES + payload.length;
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
    read: () => Promise.resolve(undefined),
    hasRoomFor: () => Promise.resolve(false),
    refuses: () => false,
    write: () => Promise.resolve(false),
    drop: () => Promise.resolve(),
  };
}

type Found = Uint8Array | 'absent' | 'failed';

interface SlotContents {
  /** The range asked for, if it is to be believed. */
  readonly bytes: Uint8Array | undefined;
  readonly isDamaged: boolean;
  readonly bytesRead: number;
}

async function readContents(
  io: FileIo,
  position: number,
  key: PageKey,
  [start, end]: PageRange,
): Promise<SlotContents> {
  const firstChunk = Math.floor(start / CHUNK_BYTES);
  const from = firstChunk * CHUNK_BYTES;
  const to = Math.min(Math.ceil(end / CHUNK_BYTES) * CHUNK_BYTES, key.length);
  const header = new Uint8Array(pageHeaderBytes(key));
  const chunks = new Uint8Array(unfilledMemory(to - from));
  const [headerRead, chunksRead] = await Promise.all([
    io.read(header, position),
    io.read(chunks, position + BLOCK_BYTES + from),
  ]);
  const bytesRead = headerRead + chunksRead;
  if (headerRead < header.length) return { bytes: undefined, isDamaged: true, bytesRead };
  const found = decodePageHeader(key, header);
  if (found === 'other') return { bytes: undefined, isDamaged: false, bytesRead };
  const isIntact =
    found !== 'damaged' && chunksRead === chunks.length && areChunksIntact(found.sums, firstChunk, chunks);
  return {
    bytes: isIntact ? chunks.subarray(start - from, end - from) : undefined,
    isDamaged: !isIntact,
    bytesRead,
  };
}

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
