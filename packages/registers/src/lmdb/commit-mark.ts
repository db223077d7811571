/**
 * The commit mark: which commit every reader of LMDB sees, for whoever reads the registers without LMDB.
 *
 * A commit shows in LMDB's file before it is on disk, and before LMDB lets its readers see it. If its writer dies in between, the next
 * commit takes its place.
 *
 *     DIRECTORY/registers.commit
 *       0 transaction u64 | 8 crc-32 of it u32       little-endian
 *
 * LMDB's lock file tells the same. But a process that opens and closes that loses all locks that LMDB has on it for this process.
 *
 * Invariants:
 * - The mark names a commit only after LMDB has returned from it.
 */
import { constants, openSync, readFileSync, writeSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { checksum } from '@clortho/base';
import { type LatestRoot, readLatestRoot } from './file.ts';
import { letGo } from './let-go.ts';

const FILE = 'registers.commit';
const CHECKSUM_OFFSET = 8;
const BYTES = 12;

/** The mark as writers keep it, for the LMDB file at `path`. Throws what the file system throws. */
export class CommitMark {
  readonly #data: number;
  readonly #mark: number;

  constructor(path: string) {
    this.#data = openSync(path, 'r');
    try {
      this.#mark = openSync(markOf(path), constants.O_WRONLY | constants.O_CREAT);
    } catch (error) {
      letGo(this.#data);
      throw error;
    }
  }

  /** Names the last commit, and returns it. Nobody may write to the registers meanwhile. */
  set(): LatestRoot {
    const latest = readLatestRoot(this.#data);
    const bytes = new DataView(new ArrayBuffer(BYTES));
    bytes.setBigUint64(0, latest.transaction, true);
    bytes.setUint32(CHECKSUM_OFFSET, checksumOf(bytes), true);
    writeSync(this.#mark, bytes, 0, BYTES, 0);
    return latest;
  }

  /** Closes the files. */
  close(): void {
    letGo(this.#data);
    letGo(this.#mark);
  }
}

/** Returns the number of the commit that is marked. Throws if there is none. */
export function markedTransaction(path: string): bigint {
  const file = readFileSync(markOf(path));
  const bytes = new DataView(file.buffer, file.byteOffset, file.byteLength);
  if (bytes.getUint32(CHECKSUM_OFFSET, true) !== checksumOf(bytes)) throw new Error('no commit mark');
  return bytes.getBigUint64(0, true);
}

function checksumOf(mark: DataView): number {
  return checksum(new Uint8Array(mark.buffer, mark.byteOffset, CHECKSUM_OFFSET));
}

function markOf(path: string): string {
  return join(dirname(path), FILE);
}
