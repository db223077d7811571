/**
 * S3-FIFO: three queues decide what stays in memory (Yang et al., "FIFO queues are all you need for
 * cache eviction", SOSP 2023).
 *
 *     new key --> small (10 %) --used twice--> main (90 %) --unused--> out
 *                   |                           ^      |
 *                   '--otherwise--> ghost ------'      '--used: back to the newest end, one use less
 *                                   (keys only; comes back: straight to main)
 *
 * Most blocks of a scan are touched once: they pass through the small queue and never displace what
 * point reads keep using. A hit only bumps a counter, so reading moves nothing. An entry is on probation until it has earned its
 * place in the main queue, and protected from then on: the terms of segmented LRU.
 *
 * Invariants:
 * - The weights of resident entries, and what is lent, never sum to more than `bytesMax`. Nothing is evicted while anything is lent.
 * - A ghost holds a key and no value; there are at most as many ghosts as the limit, or, without one, as
 *   resident entries, or as would fill the main queue: a few heavy entries must not keep many light ones from ever coming back in time.
 * - Pinned entries wait in a queue of their own, which eviction never looks at; from there they go back to where they were.
 * - One table holds residents and ghosts, so a lookup is one probe.
 */
import { ClorthoError } from '@clortho/base';
import { type Entry, enqueue, entryQueue, move, unlink } from './entry-queue.ts';
import { keyTable } from './key-table.ts';

/** The share of the budget that the small queue may fill before it is evicted from first. */
const SMALL_SHARE = 0.1;
/** Two bits of use count, as in the paper. */
const USES_MAX = 3;
/** Hits in the small queue that earn a place in the main queue. */
const USES_TO_PROMOTE = 2;
/** After so many entries in a row were spared for their uses, the next goes all the same: else one miss may pass a whole cache three times. */
const SPARED_MAX = 16_384;

/** A synchronous weighted cache; see {@link s3Fifo}. */
export interface S3Fifo<V> {
  /** Returns how many entries were pushed out by others and taken in, and how many are there with what weight of what budget. */
  counts(): Readonly<Record<'evictions' | 'inserted' | 'entries' | 'bytes' | 'bytesMax', number>>;
  /** Returns the resident value and counts a use. */
  get(key: number): V | undefined;
  /** Takes a use away. */
  discount(key: number): void;
  /** Tells whether the key has a resident value; that is no use of it. */
  has(key: number): boolean;
  /** Keeps `value` if it fits the budget beside what is pinned, replacing what the key held. */
  set(key: number, value: V, weight: number): void;
  /** Keeps the resident value from being evicted; returns what ends that, or `undefined` if there is none. */
  pin(key: number): (() => void) | undefined;
  /** Tells whether the key has a resident value that is not on probation. */
  isProtected(key: number): boolean;
  /** Ends the probation of a resident value, unless the main queue is full. */
  protect(key: number): void;
  /** Adds up what is on probation. */
  probationBytes(): number;
  /** Evicts what is on probation until so much is free or lent, or the main queue is full. Tells whether there is the room. */
  shed(bytes: number): boolean;
  /** Lends room that is free, in place of what was lent before; `recall` is called when it is taken back. Tells whether it did. */
  lend(bytes: number, recall: () => void): boolean;
  /** Evicts down to another budget, or throws if more is pinned. */
  resize(bytesMax: number): void;
  /** Forgets the key, its ghost included. */
  delete(key: number): void;
  /** Forgets all keys in `[first, end)`, and returns their values. */
  deleteRange(first: number, end: number): V[];
  /** Forgets everything; the counters stay. */
  clear(): void;
}

/** Returns the error for what is no key. */
export function invalidKey(key: number): ClorthoError {
  return new ClorthoError('CLORTHO_INVALID', `a key is a safe integer: key=${key}`);
}

/** Returns an empty cache of `firstBytesMax`, remembering at most `ghostEntriesMax` evicted keys. */
export function s3Fifo<V>(
  firstBytesMax: number,
  ghostEntriesMax: number | undefined,
  onEvict?: (value: V) => void,
): S3Fifo<V> {
  const known = keyTable<Entry<V>>();
  const small = entryQueue<V>();
  const main = entryQueue<V>();
  const ghosts = entryQueue<V>();
  const pinned = entryQueue<V>();
  const queues = [small, main, ghosts, pinned];
  /** Those of the pinned entries that came from the small queue. */
  const pinnedNew = new WeakSet<Entry<V>>();
  let bytesMax = firstBytesMax;
  let evictions = 0;
  let inserted = 0;
  let loan: { readonly bytes: number; readonly recall: () => void } | undefined;

  const residentBytes = (): number => small.bytes + main.bytes + pinned.bytes;

  const isOnProbation = (entry: Entry<V>): boolean =>
    entry.uses < USES_TO_PROMOTE &&
    (entry.queue === small || (entry.queue === pinned && pinnedNew.has(entry)));

  /** Beyond that, the next misses would evict from it, and not from the small one. */
  const isMainFull = (): boolean => main.bytes + pinned.bytes >= bytesMax * (1 - SMALL_SHARE);

  const recallLoan = (): void => {
    const ended = loan;
    loan = undefined;
    ended?.recall();
  };

  const forget = (entry: Entry<V>): void => {
    unlink(entry);
    known.delete(entry.key);
  };

  const hasTooManyGhosts = (): boolean =>
    ghostEntriesMax === undefined
      ? ghosts.entries > small.entries + main.entries && ghosts.bytes > bytesMax * (1 - SMALL_SHARE)
      : ghosts.entries > ghostEntriesMax;

  const haunt = (entry: Entry<V>): void => {
    unlink(entry);
    entry.value = undefined;
    enqueue(ghosts, entry);
    while (hasTooManyGhosts()) forget(ghosts.oldest as Entry<V>);
  };

  const noteEviction = (entry: Entry<V>): void => {
    evictions += 1;
    onEvict?.(entry.value as V);
  };

  const evictFromSmall = (entry: Entry<V>): void => {
    if (entry.uses >= USES_TO_PROMOTE) {
      entry.uses = 0;
      move(entry, main);
      return;
    }
    noteEviction(entry);
    haunt(entry);
  };

  const evictFromMain = (entry: Entry<V>): void => {
    if (entry.uses > 0) {
      entry.uses -= 1;
      move(entry, main);
      return;
    }
    noteEviction(entry);
    forget(entry);
  };

  // Each step frees an entry, promotes one, or takes a use away.
  const makeRoom = (weight: number): void => {
    if (loan !== undefined && residentBytes() + loan.bytes + weight > bytesMax) recallLoan();
    for (let spared = 0; residentBytes() + weight > bytesMax;) {
      const isFromSmall = small.entries > 0 && (main.entries === 0 || small.bytes >= bytesMax * SMALL_SHARE);
      const entry = (isFromSmall ? small : main).oldest as Entry<V>;
      if (spared === SPARED_MAX) entry.uses = 0;
      const before = evictions;
      if (isFromSmall) evictFromSmall(entry);
      else evictFromMain(entry);
      spared = evictions === before ? spared + 1 : 0;
    }
  };

  const pin = (entry: Entry<V>): (() => void) => {
    entry.pins += 1;
    if (entry.queue === small) pinnedNew.add(entry);
    move(entry, pinned);
    let isReleased = false;
    return () => {
      if (isReleased) return;
      isReleased = true;
      entry.pins -= 1;
      // One that was deleted or replaced meanwhile is in no queue.
      if (entry.pins === 0 && entry.queue === pinned) move(entry, pinnedNew.delete(entry) ? small : main);
    };
  };

  // No getters: V8 keeps a literal that has one as a dictionary, and looks up every method by its name.
  return {
    counts: () => ({
      evictions,
      inserted,
      bytes: residentBytes(),
      entries: small.entries + main.entries + pinned.entries,
      bytesMax,
    }),
    get(key) {
      const entry = known.get(key);
      if (entry === undefined || entry.queue === ghosts) return undefined;
      if (entry.uses < USES_MAX) entry.uses += 1;
      return entry.value;
    },
    discount(key) {
      const entry = known.get(key);
      if (entry !== undefined && entry.uses > 0) entry.uses -= 1;
    },
    has(key) {
      const entry = known.get(key);
      return entry !== undefined && entry.queue !== ghosts;
    },
    set(key, value, weight) {
      if (!Number.isSafeInteger(weight) || weight <= 0) {
        throw new ClorthoError('CLORTHO_INVALID', `a weight is a positive integer: weight=${weight}`);
      }
      if (!Number.isSafeInteger(key)) throw invalidKey(key);
      const previous = known.get(key);
      const queue = previous === undefined || previous.queue === small ? small : main;
      const uses = previous === undefined || previous.queue === ghosts ? 0 : previous.uses;
      if (previous !== undefined) forget(previous);
      if (pinned.bytes + weight > bytesMax) return;
      makeRoom(weight);
      const entry: Entry<V> = {
        key,
        value,
        weight,
        uses,
        pins: 0,
        queue: undefined,
        older: undefined,
        newer: undefined,
      };
      known.set(key, entry);
      enqueue(queue, entry);
      inserted += 1;
    },
    pin(key) {
      const entry = known.get(key);
      return entry === undefined || entry.queue === ghosts ? undefined : pin(entry);
    },
    isProtected(key) {
      const entry = known.get(key);
      return entry !== undefined && entry.queue !== ghosts && !isOnProbation(entry);
    },
    protect(key) {
      const entry = known.get(key);
      if (entry === undefined || !isOnProbation(entry) || isMainFull()) return;
      if (!pinnedNew.delete(entry)) move(entry, main);
    },
    probationBytes() {
      let bytes = 0;
      for (let entry = small.oldest; entry !== undefined; entry = entry.newer)
        if (isOnProbation(entry)) bytes += entry.weight;
      return bytes;
    },
    shed(bytes) {
      if (main.bytes + pinned.bytes + bytes > bytesMax) return false;
      while (residentBytes() + bytes > bytesMax) {
        const entry = small.oldest;
        if (entry === undefined || isMainFull()) return false;
        if (isOnProbation(entry)) {
          recallLoan();
          evictFromSmall(entry);
        } else move(entry, main); // With its uses, or it would go before what the room is made for.
      }
      return true;
    },
    lend(bytes, recall) {
      if (residentBytes() + bytes > bytesMax) return false;
      recallLoan();
      loan = { bytes, recall };
      return true;
    },
    resize(bytes) {
      if (pinned.bytes > bytes) {
        const facts = `bytesMax=${bytes} pinned=${pinned.bytes}`;
        throw new ClorthoError('CLORTHO_INVALID', `a budget has room for what is pinned: ${facts}`);
      }
      if (bytes < bytesMax) recallLoan();
      bytesMax = bytes;
      makeRoom(0);
    },
    delete(key) {
      const entry = known.get(key);
      if (entry !== undefined) forget(entry);
    },
    deleteRange(first, end) {
      const values: V[] = [];
      const take = (entry: Entry<V> | undefined): void => {
        if (entry?.value !== undefined) values.push(entry.value);
        if (entry !== undefined) forget(entry);
      };
      // A file's key space is far wider than its blocks: walk whichever is shorter.
      if (end - first < known.size() && Number.isSafeInteger(first) && end <= Number.MAX_SAFE_INTEGER) {
        for (let key = first; key < end; key += 1) take(known.get(key));
        return values;
      }
      for (const queue of queues) {
        for (let entry = queue.oldest; entry !== undefined;) {
          const next: Entry<V> | undefined = entry.newer;
          if (entry.key >= first && entry.key < end) take(entry);
          entry = next;
        }
      }
      return values;
    },
    clear() {
      for (const queue of queues) {
        while (queue.oldest !== undefined) unlink(queue.oldest);
      }
      known.clear();
    },
  };
}
