/**
 * Files to be written, one of them made ahead: on a journaling file system, making a file waits while others are flushed.
 *
 *     put n      take ──▶ write, flush, rename ──▶ done
 *     spare                                          └─ make ──▶ open, empty ──▶ taken by put n + 1
 *
 * Invariants:
 * - A file that was taken belongs to its taker. Once closed, none is left.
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

  /** Makes a spare file in `directory`, unless there is one. */
  prepare(directory: string): void {
    if (!this.#isClosed) this.#spare ??= this.#make(directory).catch(() => undefined);
  }

  /** Removes the spare file. */
  async close(): Promise<void> {
    this.#isClosed = true;
    const spare = await this.#takeSpare();
    if (spare === undefined) return;
    await closeFile(spare.descriptor).catch(() => undefined); // Nothing was written to it.
    await unlink(spare.path).catch(() => undefined); // The sweep takes what stays.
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
