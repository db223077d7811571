/**
 * The object-store interface: immutable blobs under string keys.
 *
 * Object stores are trusted for bytes, never for coordination: what is visible, and in which order, is
 * decided in registers.
 *
 * Invariants:
 * - A blob is all there or not there; a key that was written is never written with other bytes.
 * - Keys are UTF-8 strings of 1 to 1,024 bytes made of segments joined by `/`; no segment is empty, `.` or `..`.
 * - Listings are in unsigned byte order of the UTF-8 key.
 */

/** Options of every call. */
export interface CallOptions {
  /** Aborts the call: it rejects with `CLORTHO_ABORTED`. A write may still take effect. */
  readonly signal?: AbortSignal | undefined;
}

/** Options of {@link ObjectStore.put}. */
export interface PutOptions extends CallOptions {
  /** Fail with `CLORTHO_CONFLICT` if the key exists, instead of replacing it. */
  readonly ifAbsent?: boolean | undefined;
}

/** Options of {@link ObjectStore.get}: which bytes. */
export interface GetOptions extends CallOptions {
  /** The first byte; 0 by default. */
  readonly offset?: number | undefined;
  /** How many bytes; to the end by default. Fewer come back only where the blob ends. */
  readonly length?: number | undefined;
  /**
   * Where it waits while the store has as many requests under way as it may: gets do not wait behind those of another lane. Any name
   * will do, and a few are enough; `''` by default.
   */
  readonly lane?: string | undefined;
  /**
   * Returns memory of so many bytes for the answer, for callers that use theirs again. A store need not call it, and calls it anew for each attempt:
   * what it does not return as the answer it may still be writing to. A store that keeps or shares the answers of another does not pass it on.
   */
  readonly allocate?: ((bytes: number) => Uint8Array) | undefined;
}

/** See {@link ObjectStore.peek}. Never throws. */
export type PeekRange = (
  key: string,
  offset: number,
  length: number,
  allocate?: GetOptions['allocate'],
) => Uint8Array | undefined;

/**
 * An empty file that is to become a blob. Either somebody writes to its `path` and it is published, or it is offered bytes and they are put. It ends with
 * the first call of `publish`, `put` or `discard`, or with its store.
 */
export interface Draft {
  /** Any thread may open it and write to it, until the draft ends. Only the store creates, renames and removes it. */
  readonly path: string;
  /**
   * Stores what was written as `put` does, without reading it. Whatever comes of that, the draft is gone.
   *
   * @throws {ClorthoError} `CLORTHO_CORRUPT` unless the file has so many `bytes`; `CLORTHO_CLOSED` if the draft has ended; as `put` does.
   */
  publish(key: string, bytes: number, options?: CallOptions): Promise<void>;
  /**
   * Tells how the blob begins, more of it with each call, so that those bytes can go to the disk while the rest is made. They are borrowed until
   * the call that ends the draft has settled. Never throws.
   */
  offer(beginning: Uint8Array): void;
  /**
   * Stores the whole blob, which begins with what was offered, as {@link ObjectStore.put} does. Whatever comes of that, the draft is gone.
   *
   * @throws {ClorthoError} `CLORTHO_INVALID` if there are fewer `bytes` than were offered; `CLORTHO_CLOSED` if the draft has ended; as that does.
   */
  put(key: string, bytes: Uint8Array, options?: CallOptions): Promise<void>;
  /** Removes it, unless it has ended. Never rejects. */
  discard(): Promise<void>;
}

/** Options of {@link ObjectStore.list}. */
export interface ListOptions extends CallOptions {
  /** List only keys above this one. */
  readonly after?: string | undefined;
}

/** One blob of a listing. */
export interface ObjectEntry {
  readonly key: string;
  /** The size in bytes. */
  readonly bytes: number;
}

/** What a store was asked since it was opened: calls that reached the backend, and payload bytes. */
export interface ObjectCounters {
  puts: number;
  gets: number;
  heads: number;
  deletes: number;
  lists: number;
  bytesPut: number;
  bytesGot: number;
  /** Second requests sent because the first took long, if the backend sends any; part of `gets`. */
  hedges?: number;
  /** Second requests that were answered before the first. */
  hedgesWon?: number;
}

/** Immutable blobs. All calls may run concurrently. */
export interface ObjectStore {
  /** Names the place for messages, without credentials: `memory:`, `file:/data`, `s3://bucket/prefix`. */
  readonly name: string;
  /** Live counters; read-only for callers. */
  readonly counters: Readonly<ObjectCounters>;
  /**
   * Whether nothing reads the bytes of a put any more once that has resolved, not even what is left of an attempt that failed: then
   * their memory may be written to. Not so where they are sent over a network: a request that was refused early may still be on its way.
   */
  readonly releasesBytes?: boolean | undefined;
  /** Whether a get costs no money and as a rule no more than a read of a local disk: then it may be better to ask again than to keep. */
  readonly isLocal?: boolean | undefined;

  /**
   * Stores a copy of `bytes` durably before it resolves.
   *
   * @throws {ClorthoError} `CLORTHO_CONFLICT` with `ifAbsent` if the key exists; `CLORTHO_UNAVAILABLE` if the
   *   backend cannot be reached within the retry budget; `CLORTHO_NOT_FOUND` if bucket or directory is missing
   *   and is not created implicitly; `CLORTHO_OUTCOME_UNKNOWN` with `ifAbsent` if it may or may not have landed.
   */
  put(key: string, bytes: Uint8Array, options?: PutOptions): Promise<void>;

  /**
   * Returns a file for a blob whose bytes are still being made, or are made on another thread and need not come to this one. A store that wraps another
   * need not pass this on, and must not if it changes bytes.
   *
   * @throws {ClorthoError} as {@link put} does.
   */
  readonly draft?: (() => Promise<Draft>) | undefined;

  /**
   * Returns the bytes of a blob, as a copy that the caller owns.
   *
   * @throws {ClorthoError} `CLORTHO_NOT_FOUND` if the key is absent; `CLORTHO_INVALID` if `offset` lies beyond
   *   the end; `CLORTHO_UNAVAILABLE`.
   */
  get(key: string, options?: GetOptions): Promise<Uint8Array>;

  /**
   * Returns exactly `length` bytes of a blob at once, as a copy that the caller owns, if the store expects that to take no waiting; else `undefined`,
   * and {@link get} gives them or says why not. They may be of a blob that another process has deleted within the last second. `allocate` is as that of
   * `get`. A store that wraps another need not pass this on, and must not if it changes keys or bytes without doing so here.
   */
  readonly peek?: PeekRange | undefined;

  /** Returns the size of a blob, or `undefined` if the key is absent. */
  head(key: string, options?: CallOptions): Promise<ObjectEntry | undefined>;

  /** Deletes the keys; an absent one is no error. Takes any number of keys. */
  delete(keys: readonly string[], options?: CallOptions): Promise<void>;

  /** Yields every blob whose key begins with `prefix`, in order. Blobs written meanwhile may be missed. */
  list(prefix: string, options?: ListOptions): AsyncIterable<ObjectEntry>;

  /** Releases sockets and handles; later calls throw `CLORTHO_CLOSED`. Idempotent. */
  close(): Promise<void>;
}
