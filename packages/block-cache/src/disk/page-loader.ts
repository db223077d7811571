/**
 * Pages by way of the cache: what is missing is fetched once, however many ask, in as few fetches as there are gaps.
 *
 *     pages      0   1   2   3   4   5
 *     cached     x           x
 *     in flight                  x            joined
 *     fetched        [-----]         [-]      two calls of `fetch`; pages 1, 2 and 5 go to disk when there is time
 *
 * Invariants:
 * - Of every page at most one fetch is in flight that may still be kept.
 * - A page is kept only if the fetch returned as many bytes as were asked for.
 */
import { ClorthoError, Flight, throwIfAborted } from '@clortho/base';
import type { CachedObject, Missed, PageKey } from './page-key.ts';
import type { PageWriter } from './page-writer.ts';

/**
 * Returns `[offset, offset + length)` of an object from where it is stored. What it throws reaches every caller that
 * waits for it; the bytes must not change afterwards. `signal` aborts when nobody waits for them any more.
 */
export type FetchRange = (offset: number, length: number, signal?: AbortSignal) => Promise<Uint8Array>;

/** A page that is being fetched: its bytes, and whether they were kept on disk, which takes longer. */
export interface PageFlight {
  readonly payload: Promise<Uint8Array>;
  readonly isKept: Promise<boolean>;
}

/** See the module. */
export interface PageLoader {
  /** How many fetches were begun. */
  readonly fetches: number;
  readonly bytesFetched: number;
  /**
   * Returns the flight of every page, joining those that are under way. The pages follow each other or leave gaps. `missedOf`
   * returns the range that was asked for of each, as the store wants it. `signal` ends the wait, and fetches that nobody else waits for.
   */
  load(
    keys: readonly PageKey[],
    fetch: FetchRange,
    missedOf: (key: PageKey) => Missed | undefined,
    signal: AbortSignal | undefined,
  ): PageFlight[];
  /** Tells whether a page is being fetched. */
  readonly isUnderWay: (key: PageKey) => boolean;
  /**
   * Fetches exactly a range, or joins a fetch of the same one, and keeps nothing. `signal` is as for {@link PageLoader.load}.
   *
   * @throws {ClorthoError} `CLORTHO_CORRUPT` if `fetch` returns more or fewer bytes; whatever it throws.
   */
  pass(
    object: CachedObject,
    fetch: FetchRange,
    offset: number,
    length: number,
    signal: AbortSignal | undefined,
  ): Promise<Uint8Array>;
  /** Keeps none of these pages that is in flight, and lets nobody join what is. */
  forget(keys: readonly PageKey[]): void;
}

/** Where a page will lie in what is being fetched. */
interface Awaited {
  readonly fetching: Flight<Uint8Array>;
  readonly start: number;
  readonly isKept: Promise<boolean>;
}

/** Fetches are begun for at most so many bytes each, several at once if need be. */
const FETCH_BYTES_MAX = 8 * 1024 * 1024;

/** Returns a loader that offers what it fetched to `writer`. */
export function pageLoader(writer: PageWriter, pageBytes: number): PageLoader {
  const flights = new Map<string, Awaited>();
  const passing = new Map<string, Flight<Uint8Array>>();
  const pagesMax = Math.max(1, Math.floor(FETCH_BYTES_MAX / pageBytes));
  let fetches = 0;
  let bytesFetched = 0;

  const fetchExactly: PageLoader['pass'] = async ({ name }, fetch, offset, length, signal) => {
    throwIfAborted(signal);
    fetches += 1;
    const bytes = await fetch(offset, length, signal);
    if (bytes.length !== length) {
      const facts = `object=${name} offset=${offset} wanted=${length} got=${bytes.length}`;
      throw new ClorthoError('CLORTHO_CORRUPT', `an object came back with another length: ${facts}`);
    }
    bytesFetched += length;
    return bytes;
  };

  const fetchGroup = (
    group: readonly PageKey[],
    fetch: FetchRange,
    signal: AbortSignal | undefined,
  ): Promise<Uint8Array> => {
    const first = group[0] as PageKey;
    const offset = first.page * pageBytes;
    const length = group.reduce((sum, key) => sum + key.length, 0);
    return fetchExactly(first.object, fetch, offset, length, signal);
  };

  const begin = (
    key: PageKey,
    fetching: Flight<Uint8Array>,
    start: number,
    missed: Missed | undefined,
  ): void => {
    // Whoever removes the flight from the map, or puts another in its place, disowns it.
    const land = (): boolean => flights.get(key.id) === flight && flights.delete(key.id);
    const isKept = fetching.outcome.then(
      async (all) => land() && writer.offer(key, all.subarray(start, start + key.length), missed),
      () => {
        land();
        return false; // The caller has the error from the payload.
      },
    );
    const flight = { fetching, start, isKept };
    flights.set(key.id, flight);
  };
  const isUnderWay = (key: PageKey): boolean => flights.get(key.id)?.fetching.isAbandoned === false;

  return {
    get fetches() {
      return fetches;
    },
    get bytesFetched() {
      return bytesFetched;
    },
    load(keys, fetch, missedOf, signal) {
      throwIfAborted(signal);
      for (const group of gapsIn(keys, isUnderWay, pagesMax)) {
        const fetching = new Flight(signal !== undefined, (wanted) => fetchGroup(group, fetch, wanted));
        let start = 0;
        for (const key of group) {
          begin(key, fetching, start, missedOf(key));
          start += key.length;
        }
      }
      return keys.map((key) => {
        const { fetching, start, isKept } = flights.get(key.id) as Awaited;
        return {
          payload: fetching.join(signal).then((all) => all.subarray(start, start + key.length)),
          isKept,
        };
      });
    },
    isUnderWay,
    pass(object, fetch, offset, length, signal) {
      throwIfAborted(signal);
      const range = `${offset} ${length} ${object.bytes} ${object.name}`;
      const known = passing.get(range);
      const flight =
        known?.isAbandoned === false
          ? known
          : new Flight(signal !== undefined, (wanted) => fetchExactly(object, fetch, offset, length, wanted));
      passing.set(range, flight);
      // Nobody joins one that somebody has given up: it may never be answered.
      const land = (): void => void (passing.get(range) === flight && passing.delete(range));
      return flight.join(signal).finally(land);
    },
    forget(keys) {
      passing.clear();
      for (const { id } of keys) flights.delete(id);
    },
  };
}

function gapsIn(
  keys: readonly PageKey[],
  isPresent: (key: PageKey) => boolean,
  pagesMax: number,
): PageKey[][] {
  const gaps: PageKey[][] = [];
  let gap: PageKey[] = [];
  for (const key of keys) {
    if (isPresent(key)) continue;
    const last = gap.at(-1);
    if (last === undefined || last.page + 1 !== key.page || gap.length === pagesMax) {
      gap = [];
      gaps.push(gap);
    }
    gap.push(key);
  }
  return gaps;
}
