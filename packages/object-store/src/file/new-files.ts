/**
 * Files to be written, one of them made ahead: on a journaling file system, making a file waits while others are flushed.
 *
 *     put n      take ──▶ write, flush, rename ──▶ done
 *     spare                                          └─ make ──▶ open, empty ──▶ taken by put n + 1
 *
 * Invariants:
 * - A file that was taken belongs to its taker, one that was lent from when it is claimed. Once closed, no other is left.
 * - That a spare file cannot be made troubles nobody: the next taker makes one, and is told why not.
 */
import { close, open } from 'node:fs';
import { unlink } from 'node:fs/promises';
import { join } from 'node:path';
import { promisify } from 'node:util';
import type { Random } from '@clortho/base';
import { tempName } from './temp-files.ts';

const openFile = promisify(open);
const closeFile = promisify(close);

/** An empty file that is open for writing. */
export interface NewFile {
  readonly path: string;
  readonly descriptor: number;
}

/** See the module. */
export class NewFiles {
  readonly #random: Random;
  readonly #lent = new Set<NewFile>();
  #spare: Promise<NewFile | undefined> | undefined;
  #isClosed = false;

  /** Nothing is made yet; `random` names the files. */
  constructor(random: Random) {
    this.#random = random;
  }

  /** Returns a new file in `directory`. */
  async take(directory: string): Promise<NewFile> {
    return (await this.#takeSpare()) ?? this.#make(directory);
  }

  /** As {@link take}, for one who may never be heard of again. */
  async lend(directory: string): Promise<NewFile> {
    const file = await this.take(directory);
    this.#lent.add(file);
    if (this.#isClosed) await this.discard(file);
    return file;
  }

  /** Tells whether a file that was lent can still be claimed. */
  isLent(file: NewFile): boolean {
    return this.#lent.has(file);
  }

  /** Takes a file that was lent, unless it is gone. Tells whether it did. */
  claim(file: NewFile): boolean {
    return this.#lent.delete(file);
  }

  /** Removes a file that was lent, unless it was claimed. Never rejects. */
  async discard(file: NewFile): Promise<void> {
    if (this.claim(file)) await remove(file);
  }

  /** Makes a spare file in `directory`, unless there is one. */
  prepare(directory: string): void {
    if (!this.#isClosed) this.#spare ??= this.#make(directory).catch(() => undefined);
  }

  /** Removes the spare file, and those that are lent. */
  async close(): Promise<void> {
    this.#isClosed = true;
    const spare = await this.#takeSpare();
    if (spare !== undefined) this.#lent.add(spare);
    await Promise.all([...this.#lent].map((file) => this.discard(file)));
  }

  #takeSpare(): Promise<NewFile | undefined> | undefined {
    const spare = this.#spare;
    this.#spare = undefined;
    return spare;
  }

  async #make(directory: string): Promise<NewFile> {
    const path = join(directory, tempName(this.#random));
    return { path, descriptor: await openFile(path, 'wx') };
  }
}

async function remove({ path, descriptor }: NewFile): Promise<void> {
  await closeFile(descriptor).catch(() => undefined); // Nobody wants what was written to it.
  await unlink(path).catch(() => undefined); // The sweep takes what stays.
}
