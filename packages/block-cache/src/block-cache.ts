/**
 * A cache of immutable blocks under a byte budget, with loads that are shared.
 *
 *     get --hit--> value
 *       |
 *      miss --> load --resident?--> value
 *                 |--in flight?---> the same promise
 *                 '--call the loader, keep what it returns (unless the key was deleted or set meanwhile)
 *
 * Keys are numbers, so that a lookup compares and allocates nothing. A store that caches blocks of many
 * files gives each file a range of keys, e.g. `file * 2 ** 21 + block`, and drops a file with one
 * {@link BlockCache.deleteRange}.
 *
 * A value is garbage collected, so whoever holds it may use it after its eviction, unless `onEvict` does away with it. A pin is for what others must find, too.
 *
 * Invariants:
 * - The weights of cached values never sum to more than `bytesMax`; loads in flight do not count.
 * - At most one load per key is in flight that may still be kept.
 * - A value whose key was deleted during its load reaches its callers and not the cache.
 */
import { abortedError, ClorthoError, Flight } from '@clortho/base';
import { Doorkeeper } from './doorkeeper.ts';
import type { MissCurve } from './miss-curve.ts';
import { invalidKey, s3Fifo } from './s3-fifo.ts';

/** Of keys that were not admitted, this many for each cached value are remembered. More let in what is not read again; fewer are slow to follow a change. */
const DOOR_SHARE = 1 / 2;

/** How large the cache is and how it measures values. */
export interface BlockCacheOptions<V> {
  /** The most that cached values may weigh together, in bytes. 0 caches nothing; loads are shared all the same. */
  readonly bytesMax: number;
  /** Returns the weight of a value in bytes, overhead included: a positive integer, the same at every call. */
  readonly weigh: (value: V) => number;
  /** The most evicted keys that are remembered; by default as many as there are cached values, or as would fill the cache, if those are more. */
  readonly ghostEntriesMax?: number | undefined;
  /** Is told of every value that is found, taken in, not admitted or removed. */
  readonly curve?: MissCurve | undefined;
  /** Is given each value that counts among the `evictions`, as it goes: a loan has ended before. It must neither throw nor use the cache. */
  readonly onEvict?: ((value: V) => void) | undefined;
}

/** Makes a value. `signal` aborts when nobody waits for it any more; there is none where somebody will in any case. */
export type Loader<V> = (signal: AbortSignal | undefined) => Promise<V>;

/** Counters since the creation of the cache, and its present size. */
export interface BlockCacheStats {
  /** Lookups, by `get` or `load`, that found a cached value. */
  readonly hits: number;
  /** Calls of `get` that found none. */
  readonly misses: number;
  /** Loaders called: calls of `load` that neither found a value nor joined a load in flight. */
  readonly loads: number;
  /** Values pushed out by others, not counting deleted and replaced ones. */
  readonly evictions: number;
  /** Values taken in, replacements included. */
  readonly inserted: number;
  /** The weight of all cached values. */
  readonly bytes: number;
  /** How many values are cached. */
  readonly entries: number;
  /** The budget. */
  readonly bytesMax: number;
}

/** A cache from integer keys to values that are never `undefined`; see {@link blockCache}. */
export interface BlockCache<V> {
  /**
   * Returns the cached value itself (not a copy), or `undefined`. Allocates nothing. A caller that `willAskAgain` before it loads anything
   * has its miss counted then, and not here as well.
   */
  get(key: number, willAskAgain?: boolean): V | undefined;
  /** Takes back the use that the last `get` of a key counted, for it was part of the one before: a scan in pages comes to a block several times in a row, and never again. */
  discount(key: number): void;
  /** Tells whether a value is cached; counts neither as a use of it nor as a lookup. */
  has(key: number): boolean;
  /**
   * Tells whether a value that was missed is worth making, for callers that can do without it for less: there is room for twice `weight`, it is
   * there or on its way by now, or its key was refused before and is still remembered. The sooner a key comes back, the likelier that is.
   */
  admits(key: number, weight: number): boolean;
  /**
   * Returns the cached value, or calls `load` and caches what it returns. Concurrent calls for a key share
   * one load; a failed load is not remembered, so the next call tries again. The signal that `load` gets aborts once those of
   * all who wait for it have.
   *
   * @throws whatever `load` throws, in every call that shares it; `CLORTHO_ABORTED`; `CLORTHO_INVALID` if the key is not a safe
   *   integer, the value is `undefined` or its weight not a positive integer.
   */
  load(key: number, load: Loader<V>, signal?: AbortSignal): Promise<V>;
  /**
   * Caches `value`, unless it weighs more than what pins leave of the budget. A load of this key that is in flight will
   * not replace it.
   *
   * @throws {ClorthoError} `CLORTHO_INVALID` if the key is not a safe integer or the value's weight not a
   *   positive one.
   */
  set(key: number, value: V): void;
  /**
   * Keeps the cached value of a key from being evicted, and returns the function that ends this pin; `undefined` if nothing is cached.
   * A value may have several pins, and counts against the budget as before. To delete or to set its key ends all of them.
   */
  pin(key: number): (() => void) | undefined;
  /** Tells whether a value is cached and no longer on probation: it was used twice, or came back soon, and outlasts values that were not. No use of it. */
  isProtected(key: number): boolean;
  /**
   * Ends the probation of a cached value that is known to be wanted, so that a scan does not push it out first. It is no pin: unused, it goes in
   * its turn. May do nothing once nine tenths of the budget are protected.
   */
  protect(key: number): void;
  /** Returns what the values on probation weigh. It walks over them. */
  probationBytes(): number;
  /**
   * Evicts values on probation, oldest first, until `bytes` of the budget are not taken by any value. Tells whether they are. It gives up where
   * {@link BlockCache.protect} does: the last tenth is for new values to prove themselves in.
   *
   * @throws {ClorthoError} `CLORTHO_INVALID` if `bytes` is not a non-negative integer.
   */
  shed(bytes: number): boolean;
  /**
   * Lends `bytes` of the budget that no value takes, and tells whether there are so many. The loan ends before any value is evicted, or with
   * the next one that is granted: then `recall` is called, once, which must neither throw nor use the cache.
   *
   * @throws {ClorthoError} `CLORTHO_INVALID` if `bytes` is not a non-negative integer.
   */
  lend(bytes: number, recall: () => void): boolean;
  /**
   * Sets the budget. A smaller one ends the loan, and evicts at once what does not fit.
   *
   * @throws {ClorthoError} `CLORTHO_INVALID` if it is not a non-negative integer, or less than what is pinned.
   */
  resize(bytesMax: number): void;
  /** Removes the key. A load of it that is in flight is returned to its callers and not cached. */
  delete(key: number): void;
  /** Removes all keys in `[first, end)`, as {@link BlockCache.delete} does. Returns the values that they had, in no order. */
  deleteRange(first: number, end: number): V[];
  /** Removes all keys, as {@link BlockCache.delete} does. The counters go on. */
  clear(): void;
  /** Returns the counters as of this call. */
  stats(): BlockCacheStats;
}

/**
 * Returns an empty cache that evicts by S3-FIFO: values that are read once, as by a scan, leave before
 * values that are read again.
 *
 * @throws {ClorthoError} `CLORTHO_INVALID` if a limit is not a non-negative integer.
 */
export function blockCache<V>(options: BlockCacheOptions<V>): BlockCache<V> {
  const { weigh, ghostEntriesMax, curve, onEvict } = options;
  requireLimit('bytesMax', options.bytesMax);
  if (ghostEntriesMax !== undefined) requireLimit('ghostEntriesMax', ghostEntriesMax);
  const resident = s3Fifo<V>(options.bytesMax, ghostEntriesMax, onEvict);
  const flights = new Map<number, Flight<V>>();
  const doorkeeper = new Doorkeeper();
  let hits = 0;
  let misses = 0;
  let loads = 0;

  const keep = (key: number, value: V): void => {
    if (value === undefined)
      throw new ClorthoError('CLORTHO_INVALID', `a value is not undefined: key=${key}`);
    const weight = weigh(value);
    resident.set(key, value, weight);
    curve?.note(key, weight);
  };

  const noteHit = (key: number, value: V): void => {
    hits += 1;
    curve?.note(key, weigh(value));
  };

  const startLoad = (key: number, load: Loader<V>, signal: AbortSignal | undefined): Promise<V> => {
    if (!Number.isSafeInteger(key)) return Promise.reject(invalidKey(key));
    let begin = (): void => undefined;
    // Whoever removes the flight from the map (delete, set, clear, a load in its place) disowns it.
    const land = (): boolean => flights.get(key) === flight && flights.delete(key);
    const flight: Flight<V> = new Flight(signal !== undefined, (wanted) =>
      new Promise<V>((resolve, reject) => {
        begin = () => void call(load, wanted).then(resolve, reject);
      }).then(
        (value) => {
          if (land()) keep(key, value);
          return value;
        },
        (error: unknown) => {
          land();
          throw error;
        },
      ),
    );
    flights.set(key, flight);
    loads += 1;
    const joined = flight.join(signal);
    // Last, for the loader may use the cache.
    begin();
    return joined;
  };

  return {
    get(key, willAskAgain) {
      const value = resident.get(key);
      if (value !== undefined) noteHit(key, value);
      else if (willAskAgain !== true) misses += 1;
      return value;
    },
    discount: (key) => resident.discount(key),
    has: (key) => resident.has(key),
    admits(key, weight) {
      const { bytes, entries, bytesMax } = resident.counts();
      if (bytes + 2 * weight <= bytesMax || resident.has(key) || flights.has(key)) return true;
      if (doorkeeper.knocks(key, entries * DOOR_SHARE)) return true;
      curve?.note(key, weight);
      return false;
    },
    load(key, load, signal) {
      if (signal?.aborted === true) return Promise.reject(abortedError(signal));
      const value = resident.get(key);
      if (value !== undefined) {
        noteHit(key, value);
        return Promise.resolve(value);
      }
      const flight = flights.get(key);
      return flight?.isAbandoned === false ? flight.join(signal) : startLoad(key, load, signal);
    },
    set(key, value) {
      keep(key, value);
      flights.delete(key);
    },
    pin: (key) => resident.pin(key),
    isProtected: (key) => resident.isProtected(key),
    protect: (key) => resident.protect(key),
    probationBytes: () => resident.probationBytes(),
    shed(bytes) {
      requireLimit('bytes', bytes);
      return resident.shed(bytes);
    },
    lend(bytes, recall) {
      requireLimit('bytes', bytes);
      return resident.lend(bytes, recall);
    },
    resize(bytesMax) {
      requireLimit('bytesMax', bytesMax);
      resident.resize(bytesMax);
    },
    delete(key) {
      curve?.deleteRange(key, key + 1);
      resident.delete(key);
      flights.delete(key);
    },
    deleteRange(first, end) {
      curve?.deleteRange(first, end);
      for (const key of flights.keys()) if (key >= first && key < end) flights.delete(key);
      return resident.deleteRange(first, end);
    },
    clear() {
      curve?.deleteRange(Number.NEGATIVE_INFINITY, Number.POSITIVE_INFINITY);
      resident.clear();
      flights.clear();
    },
    // No spread: its shape would go with a full collection, and the code of those who ask at every commit (see `blankOf`).
    stats() {
      const { evictions, inserted, bytes, entries, bytesMax } = resident.counts();
      return { hits, misses, loads, evictions, inserted, bytes, entries, bytesMax };
    },
  };
}

// An async function turns a loader that throws at once into a rejected promise.
async function call<V>(load: Loader<V>, signal: AbortSignal | undefined): Promise<V> {
  return await load(signal);
}

function requireLimit(name: string, value: number): void {
  if (Number.isSafeInteger(value) && value >= 0) return;
  throw new ClorthoError('CLORTHO_INVALID', `a limit is a non-negative integer: ${name}=${value}`);
}
