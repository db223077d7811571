/**
 * The LMDB database in a directory, as its thread sees it.
 *
 *     DIRECTORY/registers.mdb        the data, see `database-keys.ts`
 *     DIRECTORY/registers.mdb-lock   its lock, see `lock-file.ts`
 *     DIRECTORY/registers.gate       a database without data, for its lock: who opens or writes the data holds it
 *     DIRECTORY/registers.commit     the last commit that all readers see, see `commit-mark.ts`
 *
 * Whoever opens an LMDB file sets the number of its last transaction to the one that it has read a moment before, without any lock
 * (`mdb_env_open2`). What another process committed meanwhile would be written over by the next transaction.
 *
 * Invariants:
 * - Nobody opens the data while somebody writes to it.
 * - Nobody has a snapshot between two requests, and that of a dead process does not last: LMDB reuses no page that one may show.
 * - A commit is on disk (fsync) before it returns: overlapping sync is off.
 * - A file without the marker holds nothing else either, or it is refused.
 * - A file with the marker has a durable name, and so have the directories above it: to open it flushes nothing.
 */
import { rm, stat, statfs } from 'node:fs/promises';
import { createRequire } from 'node:module';
import { dirname, join } from 'node:path';
import { ClorthoError, equalBytes, isClorthoError } from '@clortho/base';
import type * as Lmdb from 'lmdb';
import { CommitMark } from './commit-mark.ts';
import { MARKER, MARKER_KEY } from './database-keys.ts';
import { flushDirectories } from './durable-name.ts';
import { checkLmdbFile } from './file.ts';
import { createLockFile } from './lock-file.ts';

/** An LMDB database with binary keys and values. */
type Binary = Lmdb.RootDatabase<Uint8Array, Uint8Array>;

/** The data, the gate before it and the mark behind it. */
export interface Database {
  readonly data: Binary;
  readonly gate: Binary;
  readonly mark: CommitMark;
  /** How large the data was when readers that have died were last looked for; the binding does that on opening. */
  sweptAtBytes: number;
}

const GATE = 'registers.gate';
/** Readers are counted per thread over all processes on the file; LMDB's own default is 126. */
const READERS_MAX = 1024;
/** New files and their locks take a fifth of it. */
const NEW_BYTES = 1024 * 1024;
/**
 * Dead readers are looked for whenever the file has grown by so much. Not with every commit: a process that has lost its locks, by reading the
 * lock file for a backup, looks dead as well, and can read no more once it was taken for that.
 */
const SWEEP_BYTES = 1024 * 1024;

/**
 * Opens the file at `path`, which LMDB creates if it is missing. Waits for the gate on the calling thread.
 *
 * @throws {ClorthoError} `CLORTHO_CORRUPT` if the file is damaged or no LMDB file; what LMDB throws.
 */
export async function openDatabase(path: string): Promise<Database> {
  const gatePath = join(dirname(path), GATE);
  const blocks = await Promise.all([path, `${path}-lock`, gatePath, `${gatePath}-lock`].map(blocksOf));
  if (blocks[0] !== undefined) await checkLmdbFile(path);
  if (blocks.some((count = 0) => count === 0)) await checkRoom(dirname(path));
  if (blocks[1] === undefined) await createLockFile(`${path}-lock`, READERS_MAX);
  if (blocks[2] !== undefined) await removeIfDamaged(gatePath);
  const lmdb = await loadLmdb();
  const gate = openFileAt(lmdb, gatePath);
  let data: Binary | undefined;
  let mark: CommitMark | undefined;
  try {
    return gate.transactionSync(() => {
      data = openFileAt(lmdb, path);
      mark = new CommitMark(path);
      return { data, gate, mark, sweptAtBytes: mark.set().usedBytes };
    });
  } catch (error) {
    mark?.close();
    await data?.close();
    await gate.close();
    throw error;
  }
}

/**
 * Runs `write` in a transaction, which it undoes by throwing; on disk when it returns. Waits for the gate on the calling thread: the
 * binding would wait on one of its own, but to go there and back takes longer than the transaction. There is nobody to wait for behind
 * the gate.
 */
export function writeTo(database: Database, write: () => void): void {
  const { data, gate, mark } = database;
  const { usedBytes } = gate.transactionSync(() => {
    data.transactionSync(write);
    return mark.set();
  });
  if (usedBytes < database.sweptAtBytes + SWEEP_BYTES) return;
  database.sweptAtBytes = usedBytes;
  data.readerCheck();
}

/** Runs `read` on a snapshot of the last commit, and lets go of that at once: the binding would keep it until a timer fires. */
export function readFrom<T>({ data }: Database, read: () => T): T {
  data.resetReadTxn();
  try {
    return read();
  } finally {
    data.resetReadTxn();
  }
}

/** Closes the files. */
export async function closeDatabase({ data, gate, mark }: Database): Promise<void> {
  mark.close();
  await data.close();
  await gate.close();
}

/** Not with this module: an exit has to wait for it, or the addon aborts the process. */
async function loadLmdb(): Promise<typeof Lmdb> {
  const require = createRequire(import.meta.url);
  // Its CommonJS build is one file and loads in half the time, which is most of what opening a store takes. But it takes its own path for a URL.
  return /[#%?]/.test(require.resolve('lmdb')) ? import('lmdb') : (require('lmdb') as typeof Lmdb);
}

function openFileAt({ open }: typeof Lmdb, path: string): Binary {
  return open<Uint8Array, Uint8Array>({
    path,
    noSubdir: true,
    encoding: 'binary',
    keyEncoding: 'binary',
    overlappingSync: false,
    maxReaders: READERS_MAX,
  });
}

/**
 * Returns normally if the database holds registers; with `create` an empty one is marked as holding them.
 *
 * @throws {ClorthoError} `CLORTHO_NOT_FOUND` without `create` if it is empty; `CLORTHO_CORRUPT` if it is
 *   somebody else's.
 */
export async function checkMarker(
  database: Database,
  path: string,
  create: boolean,
  flush?: (directory: string) => Promise<void>,
): Promise<void> {
  const { data } = database;
  const content = readFrom(database, () => {
    const marker = data.get(MARKER_KEY);
    if (marker !== undefined && equalBytes(marker, MARKER)) return 'registers';
    return data.getCount({ limit: 1 }) > 0 ? 'foreign' : 'none';
  });
  if (content === 'registers') return;
  if (content === 'foreign') {
    throw new ClorthoError('CLORTHO_CORRUPT', `the file holds no registers: file=${path}`);
  }
  if (!create) throw new ClorthoError('CLORTHO_NOT_FOUND', `no registers here: directory=${dirname(path)}`);
  await flushDirectories(dirname(path), flush);
  writeTo(database, () => {
    data.putSync(MARKER_KEY, MARKER);
  });
}

/** A gate is never flushed, so a loss of power may leave anything of it. Its lock is in another file: who has it open keeps the same one. */
async function removeIfDamaged(gatePath: string): Promise<void> {
  await checkLmdbFile(gatePath).catch((error: unknown) =>
    // Whatever else is wrong, LMDB will say; a file that another process has just removed it makes anew.
    isClorthoError(error, 'CLORTHO_CORRUPT') ? rm(gatePath, { force: true }) : undefined,
  );
}

/** LMDB maps its lock files before they have blocks: on a full disk, to touch them ends the process. */
async function checkRoom(directory: string): Promise<void> {
  const { blocks, bfree, bavail, bsize } = await statfs(directory);
  const free = process.getuid?.() === 0 ? bfree : bavail;
  // Some file systems tell no size at all.
  if (blocks === 0 || free * bsize >= NEW_BYTES) return;
  throw new ClorthoError('CLORTHO_UNAVAILABLE', `the disk is full: directory=${directory}`);
}

/** Returns how many blocks of the disk a file has; `undefined` if there is no such file. */
async function blocksOf(path: string): Promise<number | undefined> {
  return stat(path).then(
    ({ blocks }) => blocks,
    () => undefined,
  );
}
