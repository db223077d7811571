/**
 * A file that goes to the disk while its bytes are still being made.
 *
 *     the caller     makes ───────────────────┤ finish ·····│
 *     threads               write, flush ─┤     write, flush ┤
 *                                 write, flush ─┤
 *
 * A part takes one way to a thread and back, and none waits for the answer to another: the caller may not let the event loop turn meanwhile.
 *
 * Invariants:
 * - Bytes that were offered are not looked at once {@link EarlyParts.rest} has resolved.
 * - A part that fails, if only for want of a descriptor, fails nothing: the whole file is written the usual way, which says what is wrong.
 */
import { closeSync } from 'node:fs';
import { FLUSH_BYTES_MAX, writeThrough } from '@clortho/base';
import { flushWritten, writeDurably } from './file-bytes.ts';
import type { NewFile } from './new-files.ts';

/** A smaller part takes about as long. */
const PART_BYTES_MIN = 128 * 1024;
/** Parts end at pages: the next one would wait until the page that they share is on disk. */
const PAGE_BYTES = 4096;
/** Node has four threads for all files, unless it is told otherwise. */
const PARTS_AT_ONCE = 3;

/** See the module. */
export class EarlyParts {
  readonly #file: NewFile;
  readonly #underway = new Set<Promise<void>>();
  /** How many bytes are written, or on their way. */
  #taken = 0;
  #hasFailed = false;

  /** Nothing was offered yet. */
  constructor(file: NewFile) {
    this.#file = file;
  }

  /** Writes what is new of the first bytes of the file, if that is enough and few parts are under way. Returns that write, which never rejects. */
  offer(beginning: Uint8Array): Promise<void> | undefined {
    const end = beginning.length - (beginning.length % PAGE_BYTES);
    const isDue = end - this.#taken >= PART_BYTES_MIN && this.#underway.size < PARTS_AT_ONCE;
    return isDue && !this.#hasFailed ? this.#writeNext(beginning, end) : undefined;
  }

  /** Writes what is left of the whole file and closes it; on disk when it resolves. Throws what the file system does. */
  async finish(whole: Uint8Array): Promise<void> {
    const { descriptor } = this.#file;
    if (this.#taken === 0) return writeDurably(descriptor, whole);
    while (this.#taken < whole.length && !this.#hasFailed) await this.#writeNext(whole, whole.length);
    await this.rest();
    if (this.#hasFailed) return writeDurably(descriptor, whole);
    // Elsewhere parts may be in the cache of the drive, or of the system.
    return process.platform === 'linux' ? closeSync(descriptor) : flushWritten(this.#file, whole.length);
  }

  /** Resolves when no part is under way. Never rejects. */
  async rest(): Promise<void> {
    await Promise.all(this.#underway);
  }

  /** Never rejects. */
  #writeNext(bytes: Uint8Array, endMax: number): Promise<void> {
    const start = this.#taken;
    this.#taken = Math.min(endMax, start + FLUSH_BYTES_MAX);
    const part = writeThrough(this.#file.path, bytes.subarray(start, this.#taken), start)
      .catch(() => {
        this.#hasFailed = true;
      })
      .finally(() => this.#underway.delete(part));
    this.#underway.add(part);
    return part;
  }
}
