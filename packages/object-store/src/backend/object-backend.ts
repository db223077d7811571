/**
 * What a backend implements, and the store made of it: checks, closing and cancellation are written once.
 *
 * Invariants:
 * - A backend sees only valid keys, prefixes and ranges, and no call after `close`.
 */
import { ClorthoError, isBytes, throwIfAborted } from '@clortho/base';
import { checkKey, checkPrefix } from '../key.ts';
import type {
  Draft,
  GetOptions,
  ObjectCounters,
  ObjectEntry,
  ObjectStore,
  PeekRange,
} from '../object-store.ts';

/** The options of a get, checked and complete. */
export interface BackendGet {
  readonly offset: number;
  /** `Infinity` for the rest of the blob. */
  readonly length: number;
  readonly lane: string;
  readonly allocate: GetOptions['allocate'];
  readonly signal: AbortSignal | undefined;
}

/** The part of a store that differs between backends. Arguments are checked; counters are the backend's to raise. */
export interface ObjectBackend {
  readonly name: string;
  readonly counters: ObjectCounters;
  /** See {@link ObjectStore.releasesBytes}. */
  readonly releasesBytes: boolean;
  /** See {@link ObjectStore.isLocal}. */
  readonly isLocal: boolean;
  put(key: string, bytes: Uint8Array, ifAbsent: boolean, signal: AbortSignal | undefined): Promise<void>;
  readonly draft?: () => Promise<Draft>;
  get(key: string, get: BackendGet): Promise<Uint8Array>;
  /** Its key is not checked: it answers only for blobs that were got before. */
  readonly peek?: PeekRange;
  head(key: string, signal: AbortSignal | undefined): Promise<ObjectEntry | undefined>;
  /** `keys` is not empty. */
  delete(keys: readonly string[], signal: AbortSignal | undefined): Promise<void>;
  list(prefix: string, after: string, signal: AbortSignal | undefined): AsyncIterable<ObjectEntry>;
  close(): Promise<void>;
}

/** Returns counters that are all zero. */
export function zeroCounters(): ObjectCounters {
  return { puts: 0, gets: 0, heads: 0, deletes: 0, lists: 0, bytesPut: 0, bytesGot: 0 };
}

/** Returns the store over `backend`. */
export function storeOver(backend: ObjectBackend): ObjectStore {
  let closing: Promise<void> | undefined;
  const enter = (signal: AbortSignal | undefined): void => {
    if (closing !== undefined) {
      throw new ClorthoError('CLORTHO_CLOSED', `object store is closed: store=${backend.name}`);
    }
    throwIfAborted(signal);
  };
  const { draft, peek } = backend;
  const checked = (made: Draft): Draft => {
    let offered = 0;
    const end = async (
      key: string,
      signal: AbortSignal | undefined,
      store: () => Promise<void>,
    ): Promise<void> => {
      try {
        enter(signal);
        checkKey(key);
        await store();
      } finally {
        await made.discard();
      }
    };
    return {
      ...made,
      publish: (key, bytes, options) => end(key, options?.signal, () => made.publish(key, bytes, options)),
      offer(beginning) {
        offered = Math.max(offered, beginning.length);
        made.offer(beginning);
      },
      put: (key, bytes, options) =>
        end(key, options?.signal, () => {
          checkBlob(key, bytes);
          if (bytes.length >= offered) return made.put(key, bytes, options);
          const facts = `key=${key} bytes=${bytes.length} offered=${offered}`;
          throw new ClorthoError('CLORTHO_INVALID', `a blob begins with what was offered: ${facts}`);
        }),
    };
  };
  return {
    name: backend.name,
    counters: backend.counters,
    releasesBytes: backend.releasesBytes,
    isLocal: backend.isLocal,
    async put(key, bytes, options) {
      enter(options?.signal);
      checkKey(key);
      checkBlob(key, bytes);
      await backend.put(key, bytes, options?.ifAbsent === true, options?.signal);
    },
    draft:
      draft &&
      (async () => {
        enter(undefined);
        return checked(await draft());
      }),
    async get(key, options) {
      enter(options?.signal);
      checkKey(key);
      const offset = checkCount('offset', options?.offset ?? 0);
      const length = options?.length === undefined ? Infinity : checkCount('length', options.length);
      return backend.get(key, {
        offset,
        length,
        lane: options?.lane ?? '',
        allocate: options?.allocate,
        signal: options?.signal,
      });
    },
    peek:
      peek &&
      ((key, offset, length, allocate) =>
        closing === undefined && isCount(offset) && isCount(length)
          ? peek(key, offset, length, allocate)
          : undefined),
    async head(key, options) {
      enter(options?.signal);
      checkKey(key);
      return backend.head(key, options?.signal);
    },
    async delete(keys, options) {
      enter(options?.signal);
      // A string is a list of strings, too: those would be blobs of others.
      if (typeof keys === 'string')
        throw new ClorthoError('CLORTHO_INVALID', `a list of keys is deleted: found=${keys as string}`);
      for (const key of keys) checkKey(key);
      const distinct = [...new Set(keys)];
      if (distinct.length > 0) await backend.delete(distinct, options?.signal);
    },
    async *list(prefix, options) {
      enter(options?.signal);
      checkPrefix(prefix);
      const after = options?.after ?? '';
      checkPrefix(after);
      for await (const entry of backend.list(prefix, after, options?.signal)) {
        yield entry;
        enter(options?.signal);
      }
    },
    close() {
      closing ??= backend.close();
      return closing;
    },
  };
}

/**
 * Returns the end of the range of a blob of `size` bytes: `offset + length`, or where the blob ends.
 *
 * @throws {ClorthoError} `CLORTHO_INVALID` if `offset` lies beyond the end.
 */
export function rangeEnd(key: string, size: number, offset: number, length: number): number {
  if (offset > size) {
    throw new ClorthoError(
      'CLORTHO_INVALID',
      `offset lies beyond the end: key=${key} offset=${offset} size=${size}`,
    );
  }
  return Math.min(size, offset + length);
}

/** Returns the error for a blob that is not there. */
export function absentError(store: string, key: string, cause?: unknown): ClorthoError {
  return new ClorthoError('CLORTHO_NOT_FOUND', `no such blob: store=${store} key=${key}`, { cause });
}

/** Returns the error for a blob that must not be there. */
export function presentError(store: string, key: string, cause?: unknown): ClorthoError {
  return new ClorthoError('CLORTHO_CONFLICT', `the blob exists: store=${store} key=${key}`, { cause });
}

function isCount(count: number): boolean {
  return Number.isSafeInteger(count) && count >= 0;
}

function checkCount(name: string, count: number): number {
  if (isCount(count)) return count;
  throw new ClorthoError('CLORTHO_INVALID', `${name} is not a count of bytes: ${name}=${count}`);
}

function checkBlob(key: string, bytes: Uint8Array): void {
  if (!isBytes(bytes))
    throw new ClorthoError('CLORTHO_INVALID', `a blob is a Uint8Array: key=${key} got=${typeof bytes}`);
}
