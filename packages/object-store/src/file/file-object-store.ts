/**
 * The object store in a directory of a POSIX file system, shared safely by any number of processes.
 *
 *     put     write .tmp/x ─▶ fsync ─▶ rename (or link, if absent) ─▶ fsync directory ─▶ resolve
 *     draft   the same, but that somebody else writes, or that the first bytes are written before the last are made
 *
 * Invariants:
 * - A blob appears whole, under its name, only after its bytes are on disk.
 * - `ifAbsent` never replaces: `link` fails if the name exists, whoever else is writing.
 * - Once the store is closed, it changes nothing in the directory, unless the disk was too slow to wait for.
 */
import { link, rename, stat, unlink } from 'node:fs/promises';
import { dirname, resolve } from 'node:path';
import {
  abortable,
  allEnded,
  type Clock,
  ClorthoError,
  type Random,
  systemClock,
  systemRandom,
  throwIfAborted,
} from '@clortho/base';
import { cleanUps } from '../backend/clean-ups.ts';
import { absentError, presentError, rangeEnd, storeOver, zeroCounters } from '../backend/object-backend.ts';
import { NO_GET, places } from '../backend/places.ts';
import type { Draft, ObjectEntry, ObjectStore } from '../object-store.ts';
import { blobPath } from './blob-path.ts';
import { blobTree } from './blob-tree.ts';
import { walkBlobs } from './blob-walk.ts';
import { directorySync } from './directory-sync.ts';
import { EarlyParts } from './early-parts.ts';
import { flushWritten, writeDurably } from './file-bytes.ts';
import { fileError, isSystemError } from './file-error.ts';
import { type NewFile, NewFiles } from './new-files.ts';
import { OpenFiles } from './open-files.ts';

/** To begin a delete takes some microseconds of the event loop. */
const DELETES_AT_ONCE = 256;

/** Options of {@link fileObjectStore}. */
export interface FileObjectStoreOptions {
  /** Make the directory on the first `put` if it is missing; `false` by default. */
  readonly create?: boolean | undefined;
  /** The most file operations at once, of which one lane may have eight ninths; 36 by default. */
  readonly concurrency?: number | undefined;
  /** Tells the age of temporary files, and when open ones are closed; the machine's clock by default. */
  readonly clock?: Clock | undefined;
  /** Names temporary files; the machine's randomness by default. */
  readonly random?: Random | undefined;
}

/**
 * Returns the object store in `directory`, named `file:` and its absolute path.
 *
 * Nothing is touched until the first call. The first `put` removes temporary files that dead processes left.
 */
export function fileObjectStore(directory: string, options: FileObjectStoreOptions = {}): ObjectStore {
  const root = resolve(directory);
  const name = `file:${root}`;
  const counters = zeroCounters();
  const sync = directorySync();
  const clock = options.clock ?? systemClock;
  const tree = blobTree(root, options.create === true, sync, clock);
  const openFiles = new OpenFiles(clock, (key) => blobPath(root, key));
  const files = new NewFiles(options.random ?? systemRandom);
  const inPlace = places(options.concurrency ?? 36);
  const changes = cleanUps(clock);

  /** Returns a change of the directory, for which closing waits as well as its caller. */
  const beforeClose = <T>(change: Promise<T>): Promise<T> => {
    changes.begin((signal) => abortable(change, signal).then(ignore, ignore)); // Its caller is told.
    return change;
  };

  /** Runs `task` in a place, and turns what it throws into a Clortho error. */
  const run = <T>(path: string, signal: AbortSignal | undefined, task: () => Promise<T>): Promise<T> =>
    inPlace(
      NO_GET,
      async () => {
        try {
          return await task();
        } catch (error) {
          throw fileError(error, root, path);
        }
      },
      signal,
    );

  /** Gives a temporary file the name of a blob, once `fill` has made its bytes durable and closed it. */
  const publish = async (
    temporary: string,
    fill: () => Promise<void>,
    path: string,
    ifAbsent: boolean,
    signal: AbortSignal | undefined,
  ): Promise<void> => {
    try {
      await fill();
      await tree.ensure(dirname(path));
      throwIfAborted(signal);
      await (ifAbsent ? link(temporary, path) : rename(temporary, path));
    } catch (error) {
      await unlink(temporary).catch(() => undefined); // The sweep takes what stays.
      throw error;
    }
    try {
      await sync(dirname(path));
    } catch (cause) {
      if (!ifAbsent || isSystemError(cause, 'ENOENT')) throw cause;
      const facts = `store=${name} path=${path}`;
      throw new ClorthoError('CLORTHO_OUTCOME_UNKNOWN', `the blob may not be durable: ${facts}`, { cause });
    }
    files.prepare(dirname(temporary));
    if (ifAbsent) await unlink(temporary).catch(() => undefined);
  };

  const store = async (
    path: string,
    bytes: Uint8Array,
    ifAbsent: boolean,
    signal?: AbortSignal,
  ): Promise<void> => {
    const { path: temporary, descriptor } = await files.take(await tree.prepare());
    await publish(temporary, () => writeDurably(descriptor, bytes), path, ifAbsent, signal);
  };

  /** Someone may have removed a directory that was there: the next call makes it again. */
  const forgetIfMissing = (error: unknown): never => {
    if (isSystemError(error, 'ENOENT')) tree.forget();
    throw error;
  };

  /** Counts a put and makes it, at first by `attempt`. */
  const put = async (
    key: string,
    path: string,
    bytes: Uint8Array,
    ifAbsent: boolean,
    signal: AbortSignal | undefined,
    attempt = (): Promise<void> => store(path, bytes, ifAbsent, signal),
  ): Promise<void> => {
    counters.puts += 1;
    counters.bytesPut += bytes.length;
    try {
      await attempt().catch(async (error: unknown) => {
        if (!isSystemError(error, 'ENOENT')) throw error;
        tree.forget(); // Someone removed a directory that was there: make it again, once.
        await store(path, bytes, ifAbsent, signal);
      });
    } catch (error) {
      if (ifAbsent && isSystemError(error, 'EEXIST')) throw presentError(name, key, error);
      throw error;
    } finally {
      openFiles.forget(key);
    }
  };

  const draftOf = (file: NewFile): Draft => {
    const parts = new EarlyParts(file);
    const end = async (key: string, task: (path: string) => Promise<void>): Promise<void> => {
      if (!files.claim(file))
        throw new ClorthoError('CLORTHO_CLOSED', `the draft has ended: path=${file.path}`);
      const path = blobPath(root, key);
      // It waits for its place whatever the signal says: nobody else would close and remove the file.
      return beforeClose(run(path, undefined, () => task(path)));
    };
    return {
      path: file.path,
      publish: (key, bytes, { signal } = {}) =>
        end(key, async (path) => {
          counters.puts += 1;
          counters.bytesPut += bytes;
          await publish(file.path, () => flushWritten(file, bytes), path, false, signal)
            .catch(forgetIfMissing)
            .finally(() => openFiles.forget(key));
        }),
      offer(beginning) {
        const part = files.isLent(file) ? parts.offer(beginning) : undefined;
        if (part !== undefined) beforeClose(part).catch(ignore); // It never rejects.
      },
      put: (key, bytes, { signal } = {}) =>
        end(key, (path) =>
          put(key, path, bytes, false, signal, () =>
            publish(file.path, () => parts.finish(bytes), path, false, signal),
          ),
        ),
      discard: () => beforeClose(files.discard(file).then(() => parts.rest())),
    };
  };

  const removeAll = async (keys: readonly string[], signal: AbortSignal | undefined): Promise<void> => {
    counters.deletes += 1;
    await run(root, signal, () => tree.checkRoot());
    for (let from = 0; from < keys.length; from += DELETES_AT_ONCE) {
      const some = keys.slice(from, from + DELETES_AT_ONCE);
      const paths = some.map((key) => blobPath(root, key));
      await allEnded(paths.map((path) => run(path, signal, () => remove(path))));
      for (const key of some) openFiles.forget(key);
    }
  };

  return storeOver({
    name,
    counters,
    releasesBytes: true,
    isLocal: true,
    put: (key, bytes, ifAbsent, signal) => {
      const path = blobPath(root, key);
      return beforeClose(run(path, signal, () => put(key, path, bytes, ifAbsent, signal)));
    },
    draft: () =>
      beforeClose(
        run(root, undefined, async () =>
          draftOf(await files.lend(await tree.prepare()).catch(forgetIfMissing)),
        ),
      ),
    async get(key, { offset, length, lane, allocate, signal }) {
      const endOf = (size: number): number => rangeEnd(key, size, offset, length);
      const read = (): Promise<Uint8Array> => {
        counters.gets += 1;
        return openFiles.read(key, { offset, endOf, isPart: length !== Infinity, allocate });
      };
      try {
        const bytes = await inPlace(lane, read, signal);
        counters.bytesGot += bytes.length;
        return bytes;
      } catch (error) {
        if (!isMissing(error)) throw fileError(error, root, blobPath(root, key));
        await run(root, undefined, () => tree.checkRoot());
        throw absentError(name, key, error);
      }
    },
    peek(key, offset, length, allocate) {
      const bytes = openFiles.peek(key, offset, length, allocate);
      if (bytes === undefined) return undefined;
      counters.gets += 1;
      counters.bytesGot += length;
      return bytes;
    },
    head: (key, signal) => {
      const path = blobPath(root, key);
      return run(path, signal, async (): Promise<ObjectEntry | undefined> => {
        counters.heads += 1;
        try {
          return { key, bytes: (await stat(path)).size };
        } catch (error) {
          if (!isMissing(error)) throw error;
          await tree.checkRoot();
          return undefined;
        }
      });
    },
    delete: (keys, signal) => beforeClose(removeAll(keys, signal)),
    async *list(prefix, after, signal) {
      counters.lists += 1;
      await run(root, signal, () => tree.checkRoot());
      try {
        yield* walkBlobs(root, prefix, after);
      } catch (error) {
        throw fileError(error, root, root);
      }
    },
    async close() {
      await changes.close();
      await Promise.all([files.close(), openFiles.close()]);
    },
  });
}

function ignore(): void {}

/** A missing file, or a missing directory on the way to it. */
function isMissing(error: unknown): boolean {
  return isSystemError(error, 'ENOENT', 'ENOTDIR');
}

async function remove(path: string): Promise<void> {
  try {
    await unlink(path);
  } catch (error) {
    if (!isMissing(error)) throw error;
  }
}
