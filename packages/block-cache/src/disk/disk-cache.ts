/**
 * A cache on disk for ranges of immutable objects: pages of one size in one file of fixed layout.
 *
 *     get / read ----> page-store ----> disk-access ----> the cache file
 *       |  missing       tags, slots,     breakers,         header | tags | slots
 *       v                checksums        reopening
 *     page-loader ---> page-writer --'
 *       one fetch        bounded queue
 *
 * The cache makes reads cheaper and never makes them fail: a disk that is full, broken, read-only or gone is a cache
 * that is empty. The reason is told once, through `onEvent`.
 *
 * Invariants:
 * - Bytes that are returned are those of the object, or the store of the objects is wrong.
 * - The cache file stays within `bytesMax`, at every moment.
 * - Opening reads one sector, whatever the size.
 */
import { ClorthoError, copyBytes, limiter, throwIfAborted } from '@clortho/base';
import { Answer } from './answer.ts';
import { type CachePages, type DiskCacheOptions, openPages } from './open-pages.ts';
import { type CachedObject, type PageKey, type PageRange, pageKeys } from './page-key.ts';
import { type FetchRange, pageLoader } from './page-loader.ts';
import { pageWriter } from './page-writer.ts';

/** Counters since the cache was opened, and what it can do at present. */
export interface DiskCacheStats {
  /** `on`, `read-only` while nothing is written, or `off` while nothing is read either. */
  readonly state: 'on' | 'read-only' | 'off';
  /** Pages that lookups found. */
  readonly hits: number;
  /** Pages that lookups did not find. */
  readonly misses: number;
  /** Calls of `fetch`. */
  readonly fetches: number;
  /** Bytes that `fetch` returned. */
  readonly bytesFetched: number;
  /** Bytes read from the cache file, checksums and tags included. */
  readonly bytesRead: number;
  /** Pages written. */
  readonly written: number;
  /** Bytes of these pages on disk, in whole sectors. */
  readonly bytesWritten: number;
  /** Pages pushed out by others. */
  readonly evictions: number;
  /** Pages not taken in because nobody had missed them before. */
  readonly refused: number;
  /** Pages not taken in because too many waited to be written. */
  readonly overflows: number;
  /** Pages that did not match their checksums: what bit rot, crashes and other processes left. */
  readonly damaged: number;
  /** Calls of the file system that failed. */
  readonly failures: number;
  /** Bytes that wait to be written. */
  readonly queuedBytes: number;
  /** The budget. */
  readonly bytesMax: number;
  /** How many bytes the cache file has once it is full; 0 if the budget has no room for a page. */
  readonly fileBytes: number;
}

/** Options of {@link DiskCache.get}. */
export interface GetOptions {
  /** The caller goes on to {@link DiskCache.read} unless all is cached: then the pages count as hits and misses there, and not here as well. */
  readonly willRead?: boolean | undefined;
  /** Returns memory of so many bytes for the answer, for callers that use theirs again. It is called once at most, and not where every page is missed. */
  readonly allocate?: ((bytes: number) => Uint8Array) | undefined;
  /** Ends the wait behind other reads of the disk, with `CLORTHO_ABORTED`. */
  readonly signal?: AbortSignal | undefined;
}

/** Options of {@link DiskCache.warm}. */
export interface WarmOptions {
  /** The first byte to warm; 0 by default. */
  readonly offset?: number | undefined;
  /** How many bytes; to the end by default. */
  readonly length?: number | undefined;
  /** Stops it, with `CLORTHO_ABORTED`. */
  readonly signal?: AbortSignal | undefined;
}

/**
 * Ranges of immutable objects on disk; see {@link openDiskCache}. All calls may run concurrently, and those of other
 * processes too.
 *
 * Every call throws `CLORTHO_INVALID` for a range that is not within the object, and `CLORTHO_CLOSED` after `close`.
 * None throws because of the disk.
 */
export interface DiskCache {
  /** Returns a copy of `[offset, offset + length)` that the caller owns, or `undefined` if not all of it is cached. */
  get(
    object: CachedObject,
    offset: number,
    length: number,
    options?: GetOptions,
  ): Promise<Uint8Array | undefined>;
  /**
   * Returns what {@link DiskCache.get} does, at once, for a range of up to some 56 KiB that this process has read within the last minute: the system is
   * likely to have that in memory. `undefined` says nothing, and counts as no miss.
   */
  peek(
    object: CachedObject,
    offset: number,
    length: number,
    allocate?: GetOptions['allocate'],
  ): Uint8Array | undefined;
  /**
   * Returns what {@link DiskCache.get} does, fetching the pages that are missing and writing them to the cache in the
   * background. Concurrent reads share fetches of whole pages; those that are next to each other become one.
   *
   * `fetch` is asked for ranges of whole pages, within the object, or for just the range if the cache would take none of them in.
   * `signal` ends the wait behind other reads of the disk, that for fetches, and those that nobody else waits for.
   *
   * @throws whatever `fetch` throws, to every caller that shares it; `CLORTHO_ABORTED`; `CLORTHO_CORRUPT` if it returns another length.
   */
  read(
    object: CachedObject,
    offset: number,
    length: number,
    fetch: FetchRange,
    signal?: AbortSignal,
  ): Promise<Uint8Array>;
  /**
   * Caches the pages that lie wholly within `bytes`, which begin at `offset` of the object and must not change until the
   * call resolves, to the number of bytes that were written or seem to be there. What exceeds the queue is not; more than the cache holds
   * pushes out its own beginning.
   */
  put(object: CachedObject, offset: number, bytes: Uint8Array): Promise<number>;
  /**
   * Fetches what is missing of a range, a few pages at a time, and resolves once it is written, to the number of bytes
   * that were. Pushes out no page that was written or asked for through this cache in the last ten minutes, unless its object was spent without a range, and asks for none that finds no room when
   * its turn comes: 2 MiB may compete for the last of it. A page whose tag a crash has left passes for cached until it is read.
   * Calls wait for each other where the queue would not hold what all of them fetch.
   *
   * @throws as {@link DiskCache.read} does; `CLORTHO_ABORTED`.
   */
  warm(object: CachedObject, fetch: FetchRange, options?: WarmOptions): Promise<number>;
  /**
   * Counts what is cached of a range as asked for, so that it does not make room for the rest: call it for all ranges before warming the first.
   *
   * @throws {ClorthoError} `CLORTHO_ABORTED`.
   */
  protect(object: CachedObject, options?: WarmOptions): Promise<void>;
  /**
   * Returns how many bytes of a range are neither cached nor about to be written. No page is read for that: one that is damaged passes for cached.
   *
   * @throws {ClorthoError} `CLORTHO_ABORTED`.
   */
  missing(object: CachedObject, options?: WarmOptions): Promise<number>;
  /** Has an object that will soon be deleted, or the pages that a range of it lies in, make room before all others, unless they are read again. Of a whole one, what waits is not written. Other processes are not told. */
  spend(object: CachedObject, range?: Pick<WarmOptions, 'offset' | 'length'>): void;
  /** Removes an object, or the pages that a range of it lies in. Fetches of it that are in flight reach their callers and not the cache; a `warm` of it goes on. */
  delete(object: CachedObject, range?: Pick<WarmOptions, 'offset' | 'length'>): Promise<void>;
  /** Resolves once every page that waits to be written has been, or has not been kept. */
  settled(): Promise<void>;
  /** Returns the counters as of this call. */
  stats(): DiskCacheStats;
  /** Gives up what waits to be written and closes the file. What is on disk serves the next who opens it. Idempotent. */
  close(): Promise<void>;
  /** Closes. */
  [Symbol.asyncDispose](): Promise<void>;
}

/** Warming fetches so many bytes at a time. */
const WARM_BYTES = 2 * 1024 * 1024;

/**
 * Opens the cache in a directory, making both as needed. If that fails the cache is off for a while, and says so through
 * `onEvent`; then it tries again.
 *
 * @throws {ClorthoError} `CLORTHO_INVALID` if an option is out of its range.
 */
export async function openDiskCache(options: DiskCacheOptions): Promise<DiskCache> {
  return diskCache(await openPages(options));
}

function diskCache({
  access,
  store,
  pageBytes,
  queueBytesMax,
  bytesMax,
  fileBytes,
  onlyKnown,
}: CachePages): DiskCache {
  const writer = pageWriter(store, queueBytesMax);
  const loader = pageLoader(writer, pageBytes);
  const queuePages = Math.floor(queueBytesMax / pageBytes);
  const warmPages = Math.max(1, Math.min(Math.floor(WARM_BYTES / pageBytes), queuePages));
  const warming = limiter(Math.max(1, Math.floor(queuePages / warmPages)));
  let hits = 0;
  let misses = 0;
  let closed: Promise<void> | undefined;

  const checkOpen = (): void => {
    if (closed !== undefined) throw new ClorthoError('CLORTHO_CLOSED', 'the disk cache is closed');
  };

  const keysOf = (object: CachedObject, start: number, length: number): PageKey[] => {
    checkOpen();
    const keys = pageKeys(object, start, start + length, pageBytes);
    return length === 0 ? [] : keys;
  };

  const takeQueued = (key: PageKey, answer: Answer): boolean => {
    const queued = writer.find(key);
    if (queued !== undefined) answer.takeFrom(key, queued);
    return queued !== undefined;
  };

  const lookUp = (key: PageKey, answer: Answer, signal: AbortSignal | undefined): Promise<boolean> =>
    takeQueued(key, answer)
      ? Promise.resolve(true)
      : store.read(key, answer.rangeOf(key), (bytes) => answer.take(key, bytes), signal);

  const count = (found: readonly boolean[]): void => {
    for (const isFound of found) {
      if (isFound) hits += 1;
      else misses += 1;
    }
  };

  const warmStep = async (
    keys: readonly PageKey[],
    fetch: FetchRange,
    signal: AbortSignal | undefined,
  ): Promise<number> => {
    const missing: PageKey[] = [];
    for (const key of keys) {
      if (key.length > queueBytesMax || writer.find(key) !== undefined) continue;
      if (await store.hasRoomFor(key, signal)) missing.push(key);
    }
    const flights = loader.load(missing, fetch, () => 'nothing', signal);
    return keptBytes(missing, async (_, index) => {
      await flights[index]?.payload;
      return flights[index]?.isKept ?? false;
    });
  };

  const close = async (): Promise<void> => {
    writer.forget();
    await access.close();
  };

  return {
    async get(object, offset, length, options) {
      const keys = keysOf(object, offset, length);
      const answer = new Answer(offset, length, pageBytes, options?.allocate);
      const found = await Promise.all(keys.map((key) => lookUp(key, answer, options?.signal)));
      const isWhole = !found.includes(false);
      if (isWhole || options?.willRead !== true) count(found);
      return isWhole ? answer.bytes : undefined;
    },
    peek(object, offset, length, allocate) {
      const keys = keysOf(object, offset, length);
      const answer = new Answer(offset, length, pageBytes, allocate);
      const isFound = (key: PageKey): boolean =>
        store.peek(key, answer.rangeOf(key), (bytes) => answer.take(key, bytes));
      if (!keys.every(isFound)) return undefined;
      hits += keys.length;
      return answer.bytes;
    },
    async read(object, offset, length, fetch, signal) {
      const keys = keysOf(object, offset, length);
      const answer = new Answer(offset, length, pageBytes);
      const found = await Promise.all(keys.map((key) => lookUp(key, answer, signal)));
      count(found);
      // Before anything is fetched, for `fetch` may use the cache.
      const missing = keys.filter((key, index) => found[index] === false && !takeQueued(key, answer));
      if (missing.length === 0) return answer.bytes;
      const missedOf = (key: PageKey): PageRange => answer.rangeOf(key);
      const isRefused = (): boolean =>
        onlyKnown &&
        missing.length === keys.length &&
        !keys.some(loader.isUnderWay) &&
        store.refuses(keys, missedOf);
      if (!access.canWrite() || isRefused())
        return copyBytes(await loader.pass(object, fetch, offset, length, signal));
      const flights = loader.load(missing, fetch, onlyKnown ? missedOf : () => undefined, signal);
      await Promise.all(
        flights.map(async ({ payload }, at) => answer.takeFrom(missing[at] as PageKey, await payload)),
      );
      return answer.bytes;
    },
    async put(object, offset, bytes) {
      const whole = keysOf(object, offset, bytes.length).filter((key) => {
        const start = key.page * pageBytes - offset;
        return start >= 0 && start + key.length <= bytes.length;
      });
      return keptBytes(whole, (key) => {
        const start = key.page * pageBytes - offset;
        return writer.offer(key, bytes.subarray(start, start + key.length));
      });
    },
    async warm(object, fetch, { offset = 0, length = object.bytes - offset, signal } = {}) {
      const keys = keysOf(object, offset, length);
      let kept = 0;
      for (let first = 0; first < keys.length && access.canWrite(); first += warmPages) {
        throwIfAborted(signal);
        kept += await warming.run(
          () => warmStep(keys.slice(first, first + warmPages), fetch, signal),
          signal,
        );
      }
      checkOpen();
      return kept;
    },
    async protect(object, { offset = 0, length = object.bytes - offset, signal } = {}) {
      for (const key of keysOf(object, offset, length)) {
        throwIfAborted(signal);
        await store.hasRoomFor(key, signal);
      }
    },
    async missing(object, { offset = 0, length = object.bytes - offset, signal } = {}) {
      let missing = 0;
      for (const key of keysOf(object, offset, length)) {
        throwIfAborted(signal);
        if (writer.find(key) !== undefined || (await store.has(key, signal))) continue;
        const start = key.page * pageBytes;
        missing += Math.min(start + key.length, offset + length) - Math.max(start, offset);
      }
      return missing;
    },
    spend(object, range) {
      const { offset = 0, length = object.bytes - offset } = range ?? {};
      const keys = keysOf(object, offset, length);
      if (length === object.bytes) writer.forget(keys);
      for (const key of keys) store.spend(key, range === undefined);
    },
    async delete(object, { offset = 0, length = object.bytes - offset } = {}) {
      const keys = keysOf(object, offset, length);
      loader.forget(keys);
      writer.forget(keys);
      await store.drop(keys);
    },
    settled: () => writer.settled(),
    stats: () => ({
      state: access.canRead() ? (access.canWrite() ? 'on' : 'read-only') : 'off',
      hits,
      misses,
      fetches: loader.fetches,
      bytesFetched: loader.bytesFetched,
      ...store.counters,
      overflows: writer.overflows,
      failures: access.failures,
      queuedBytes: writer.queuedBytes,
      bytesMax,
      fileBytes,
    }),
    close() {
      closed ??= close();
      return closed;
    },
    [Symbol.asyncDispose]() {
      return this.close();
    },
  };
}

async function keptBytes(
  keys: readonly PageKey[],
  keep: (key: PageKey, index: number) => Promise<boolean>,
): Promise<number> {
  const kept = await Promise.all(keys.map(keep));
  return keys.reduce((sum, key, index) => sum + (kept[index] === true ? key.length : 0), 0);
}
