/**
 * Makes the reader of a file: its bytes come from `stored-files.ts` or from memory, and its blocks go to the block cache, under the number that it is given.
 *
 * Invariants:
 * - What is damaged is `CLORTHO_CORRUPT` naming the object; what is gone, or too short, is `stored-files.ts`'s to tell.
 */
import { copyBytes } from '@clortho/base';
import type { BlockCache } from '@clortho/block-cache';
import { type FileEntry, objectKey } from '@clortho/manifest';
import { type Block, type CollectorDefinition, Sst, type SstOpenOptions, type SstSource } from '@clortho/sst';
import type { StoredFile, StoredFiles } from './stored-files.ts';

/** How much a scan reads at once in the end. */
const READ_AHEAD_BYTES_MAX = 1024 * 1024;

/** What readers of files need from the store. */
export interface FileReadersContext {
  readonly files: StoredFiles;
  /** Returns the collectors of a family, for decoding statistics. */
  collectors(family: number): readonly CollectorDefinition[];
  /** Is called when bytes of a file are asked for, other than by a merge. */
  readonly onRead?: (() => void) | undefined;
}

/** A file that is read from bytes in memory until they are released, or found damaged. */
export interface OpenedFromBytes {
  readonly sst: Sst;
  readonly release: () => void;
}

/** See the module. */
export class FileReaders {
  readonly #context: FileReadersContext;
  readonly #blocks: BlockCache<Block>;

  /** Borrows the cache. */
  constructor(context: FileReadersContext, blocks: BlockCache<Block>) {
    this.#context = context;
    this.#blocks = blocks;
  }

  /** Reads the tail of a file. */
  ofTail(file: FileEntry, number: number, signal: AbortSignal | undefined): Promise<Sst> {
    return Sst.open(this.#sourceOf(file), this.#options(file, number), signal);
  }

  /** Returns a copy of all bytes of a file. */
  async bytesOf(file: FileEntry, signal: AbortSignal | undefined): Promise<Uint8Array> {
    return copyBytes(await this.#sourceOf(file).read(0, file.bytes, signal));
  }

  /** Returns what makes a reader that has views of `bytes` for good, or else borrows them until its loan is ended. */
  ofWhole(file: FileEntry, number: number, bytes: Uint8Array): (isLent: boolean) => Sst {
    const options = this.#options(file, number);
    return (isLent) =>
      isLent ? Sst.openLent(bytes, this.#sourceOf(file), options) : Sst.openBytes(bytes, options);
  }

  /** Returns a reader that reads from `bytes` until they are released. */
  async ofBytes(file: FileEntry, number: number, bytes: Uint8Array): Promise<OpenedFromBytes> {
    const stored = this.#sourceOf(file);
    let held: Uint8Array | undefined = bytes;
    const release = (): void => {
      held = undefined;
    };
    // In copies: an open file keeps views of its tail, and these bytes may be given away after their release.
    const source: SstSource = {
      ...stored,
      read: async (offset, length, signal, isBulk) =>
        held === undefined
          ? stored.read(offset, length, signal, isBulk)
          : copyBytes(held.subarray(offset, offset + length)),
      distrust: (block) => {
        release();
        stored.distrust?.(block);
      },
    };
    return { sst: await Sst.open(source, this.#options(file, number)), release };
  }

  #options(file: FileEntry, number: number): SstOpenOptions {
    return {
      size: file.bytes,
      tailBytes: file.tailBytes,
      collectors: this.#context.collectors(file.family),
      cache: { cache: this.#blocks, firstKey: number },
      name: objectKey(file.id),
      readAheadBytesMax: READ_AHEAD_BYTES_MAX,
      ...(file.uniform ? { timestamp: file.run } : {}),
    };
  }

  #sourceOf({ id, bytes, content }: FileEntry): SstSource {
    const { files, onRead } = this.#context;
    const file: StoredFile = { id, bytes, content };
    return {
      read: (offset, length, signal, isBulk) => {
        onRead?.();
        return files.read(file, offset, length, signal, isBulk);
      },
      readNear: (offset, length, signal, isBulk) => {
        onRead?.();
        return files.readNear(file, offset, length, signal, isBulk);
      },
      peek: (offset, length) => {
        const found = files.peek(file, offset, length);
        if (found !== undefined) onRead?.();
        return found;
      },
      done: (bytes, scanned) => {
        // Once a thread has freed any memory, V8 checks all its arrays: a process whose reads fit the cache need not pay for that.
        if (scanned !== true || this.#blocks.stats().evictions > 0) files.done(bytes);
      },
      mayReadEarly: () => files.mayReadEarly,
      distrust: (block) => files.distrust(file, block),
    };
  }
}
