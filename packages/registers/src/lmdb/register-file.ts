/**
 * Registers as the file itself has them, read without LMDB: a store is there before its LMDB thread has started, and can be read while
 * that waits for another process.
 *
 *     meta pages ──▶ root of the last commit ──▶ branch pages ──▶ leaf: key, value, or the first of its overflow pages
 *         ▲                                                                       │
 *         └─────────── still the last commit, and marked? else once more ─────────┘
 *
 * LMDB never writes over a page that the last commit uses. So what is read is of one moment if no other commit came meanwhile.
 * A commit shows in the file before readers of LMDB see it: without a look at the commit mark, a register could go back to an older
 * version for whoever asks LMDB next.
 *
 *     page   0 number u64 | 18 flags u16 | 20 bytes of the pointers u16 | 24 pointers u16, counted from here
 *     node   0 size of the value u32, or number of the page u48 | 4 flags u16 | 6 size of the key u16 | 8 key, value
 *
 * Source: `MDB_page` and `MDB_node` in `mdb.c` of the LMDB that the npm package `lmdb` 3 builds; for the meta pages see `file.ts`.
 *
 * Invariants:
 * - Nothing is written. What is returned is what a read through LMDB would have found.
 * - Anything unexpected is no answer: it is left to LMDB to say what is wrong.
 */
import { openSync, read } from 'node:fs';
import { compareBytes } from '@clortho/base';
import { REGISTER_BYTES_MAX } from '../register-store.ts';
import { markedTransaction } from './commit-mark.ts';
import { type LatestRoot, latestRoot, readLatestRoot } from './file.ts';
import { letGo } from './let-go.ts';

const PAGE_HEADER_BYTES = 24;
const NODE_HEADER_BYTES = 8;
const BRANCH = 1;
const LEAF = 2;
const OVERFLOW = 4;
const VALUE_ELSEWHERE = 1;
/** A register and its envelope. */
const VALUE_BYTES_MAX: number = REGISTER_BYTES_MAX + 64;
/** A tree of four levels has more registers than a store ever will. */
const DEPTH_MAX = 8;
/** Commits that come while the file is read make it read again, so often. */
const TRIES_MAX = 4;
/** What is read first: all of the file, as a rule. */
const FIRST_BYTES = 64 * 1024;

/** The file at `path`, which need not be there. */
export class RegisterFile {
  readonly #path: string;
  /** What was read last: as a rule, all of a file that nobody has written to since. */
  #known: FileSnapshot | undefined;

  constructor(path: string) {
    this.#path = path;
  }

  /**
   * Returns the values of database keys in their order, `null` for one that is not there, as views; `undefined` if the file gives no
   * answer.
   */
  async read(keys: readonly Uint8Array[]): Promise<readonly (Uint8Array | null)[] | undefined> {
    let descriptor: number | undefined;
    try {
      descriptor = openSync(this.#path, 'r');
      for (let tries = 0; tries < TRIES_MAX; tries += 1) {
        const values = await this.#readOnce(descriptor, keys).catch(() => undefined);
        if (values !== undefined) return values;
      }
    } catch {
      // LMDB will find the same, and say it.
    } finally {
      if (descriptor !== undefined) letGo(descriptor);
    }
    return undefined;
  }

  /** Returns `undefined`, or throws, if it may have read what is not of one moment. */
  async #readOnce(
    descriptor: number,
    keys: readonly Uint8Array[],
  ): Promise<readonly (Uint8Array | null)[] | undefined> {
    const known = this.#known;
    this.#known = undefined;
    // First the mark: a commit that was never finished can have the number of the next one.
    const marked = markedTransaction(this.#path);
    const snapshot = known ?? (await FileSnapshot.of(descriptor));
    if (snapshot.transaction !== marked) return undefined;
    const values = await snapshot.read(descriptor, keys);
    if (!snapshot.isLatest(descriptor)) return undefined;
    this.#known = snapshot;
    return values;
  }
}

/** The tree of the last commit. Its methods throw what they meet that is no such tree. */
class FileSnapshot {
  readonly #first: Uint8Array;
  readonly #latest: LatestRoot;

  static async of(descriptor: number): Promise<FileSnapshot> {
    return new FileSnapshot(await readBytes(descriptor, 0, FIRST_BYTES));
  }

  private constructor(first: Uint8Array) {
    this.#first = first;
    this.#latest = latestRoot((offset, length) => first.subarray(offset, offset + length));
  }

  /** The number of the commit. */
  get transaction(): bigint {
    return this.#latest.transaction;
  }

  async read(descriptor: number, keys: readonly Uint8Array[]): Promise<readonly (Uint8Array | null)[]> {
    const { root } = this.#latest;
    const values: (Uint8Array | null)[] = [];
    for (const key of keys) values.push(root === undefined ? null : await this.#find(descriptor, root, key));
    return values;
  }

  /** Tells whether nothing was committed since. */
  isLatest(descriptor: number): boolean {
    const { transaction, root } = readLatestRoot(descriptor);
    return transaction === this.#latest.transaction && root === this.#latest.root;
  }

  async #find(descriptor: number, root: number, key: Uint8Array): Promise<Uint8Array | null> {
    let number = root;
    for (let depth = 0; depth < DEPTH_MAX; depth += 1) {
      const page = await this.#page(descriptor, number, 1);
      const flags = page.getUint16(18, true);
      const position = positionOf(page, key, flags === BRANCH);
      if (flags === LEAF) return position === undefined ? null : this.#valueAt(descriptor, page, position);
      if (flags !== BRANCH || position === undefined) break;
      const node = nodeAt(page, position);
      number = page.getUint32(node, true) + page.getUint16(node + 4, true) * 2 ** 32;
    }
    throw new Error('not the tree that LMDB writes');
  }

  async #valueAt(descriptor: number, page: DataView, position: number): Promise<Uint8Array> {
    const node = nodeAt(page, position);
    const length = page.getUint32(node, true);
    const start = node + NODE_HEADER_BYTES + page.getUint16(node + 6, true);
    const flags = page.getUint16(node + 4, true);
    if (flags === 0) return bytesOf(page, start, length);
    if (flags !== VALUE_ELSEWHERE || length > VALUE_BYTES_MAX)
      throw new Error('not a value that registers have');
    const pages = Math.ceil((PAGE_HEADER_BYTES + length) / this.#latest.pageBytes);
    const elsewhere = await this.#page(descriptor, Number(page.getBigUint64(start, true)), pages);
    if (elsewhere.getUint16(18, true) !== OVERFLOW) throw new Error('not a value that LMDB writes');
    return bytesOf(elsewhere, PAGE_HEADER_BYTES, length);
  }

  /** Returns `count` pages from `number` on, which must be what they say. */
  async #page(descriptor: number, number: number, count: number): Promise<DataView> {
    const offset = number * this.#latest.pageBytes;
    const length = count * this.#latest.pageBytes;
    const isRead = offset + length <= this.#first.length;
    const bytes = isRead
      ? this.#first.subarray(offset, offset + length)
      : await readBytes(descriptor, offset, length);
    const page = new DataView(bytes.buffer, bytes.byteOffset, bytes.byteLength);
    if (bytes.length === length && Number(page.getBigUint64(0, true)) === number) return page;
    throw new Error('not the page that it should be');
  }
}

/** Returns the position of a key in a leaf, or of the child that has it in a branch, whose first key stands for all below. */
function positionOf(page: DataView, key: Uint8Array, isBranch: boolean): number | undefined {
  const count = page.getUint16(20, true) >>> 1;
  let low = isBranch ? 1 : 0;
  let high = count;
  while (low < high) {
    const middle = (low + high) >>> 1;
    const node = nodeAt(page, middle);
    const order = compareBytes(bytesOf(page, node + NODE_HEADER_BYTES, page.getUint16(node + 6, true)), key);
    if (order === 0) return middle;
    if (order < 0) low = middle + 1;
    else high = middle;
  }
  return isBranch && count > 0 ? low - 1 : undefined;
}

function nodeAt(page: DataView, position: number): number {
  return PAGE_HEADER_BYTES + page.getUint16(PAGE_HEADER_BYTES + 2 * position, true);
}

/** Returns a view; throws if it would reach beyond the page. */
function bytesOf(page: DataView, start: number, length: number): Uint8Array {
  if (start + length > page.byteLength) throw new RangeError('beyond the page');
  return new Uint8Array(page.buffer, page.byteOffset + start, length);
}

/** Returns `length` bytes, or fewer where the file ends. */
function readBytes(descriptor: number, offset: number, length: number): Promise<Uint8Array> {
  const bytes = new Uint8Array(length);
  return new Promise((resolve, reject) => {
    read(descriptor, bytes, 0, length, offset, (error, bytesRead) => {
      if (error) reject(error);
      else resolve(bytes.subarray(0, bytesRead));
    });
  });
}
