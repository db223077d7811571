/**
 * The numbers under which files are open and their blocks are cached.
 *
 * Invariants:
 * - A file has one number for as long as this process knows it; its blocks are cached under that number and those behind it.
 * - No number is given to two files, since a read of an older view may still use it. A file takes as many as it has blocks, so they never run out.
 */
import type { FileEntry } from '@clortho/manifest';

/** Fewer files are not searched for strays. */
const SWEPT_FILES_MIN = 1024;

/** See the module. */
export class FileNumbers {
  readonly #numbers = new Map<string, number>();
  /** Those of files that were forgotten, for as long as a view has them: its reads may go on to cache blocks there. */
  readonly #former = new WeakMap<FileEntry, number>();
  #next = 0;
  #sweptAt = SWEPT_FILES_MIN;

  /** Whether the files that are known have doubled since the last {@link sweep}. */
  get isSweepDue(): boolean {
    return this.#numbers.size >= this.#sweptAt;
  }

  /** Returns the number of a file that is known. */
  get(id: string): number | undefined {
    return this.#numbers.get(id);
  }

  /** Returns the number of a file, which is known from now on. */
  take(file: FileEntry): number {
    let number = this.#numbers.get(file.id) ?? this.#former.get(file);
    if (number === undefined) {
      number = this.#next;
      this.#next += Math.max(1, file.blocks);
    }
    this.#numbers.set(file.id, number);
    return number;
  }

  /** Forgets a file, and returns the number that it has had, if any. */
  forget(file: FileEntry): number | undefined {
    const number = this.#numbers.get(file.id) ?? this.#former.get(file);
    if (number === undefined) return undefined;
    this.#former.set(file, number);
    this.#numbers.delete(file.id);
    return number;
  }

  /** Forgets the files that are not kept, and returns their ids. */
  sweep(isKept: (id: string, number: number) => boolean): string[] {
    const strays: string[] = [];
    for (const [id, number] of this.#numbers) if (!isKept(id, number)) strays.push(id);
    for (const id of strays) this.#numbers.delete(id);
    this.#sweptAt = Math.max(SWEPT_FILES_MIN, 2 * this.#numbers.size);
    return strays;
  }
}
