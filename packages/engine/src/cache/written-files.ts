/** What this process has written stays near, for readers and for the next merge: on disk, if there is a cache, and small files whole in memory. */
import { copyInTurns, Pace } from '@clortho/base';
import { bytesOf } from '@clortho/compaction';
import type { FileEntry } from '@clortho/manifest';
import type { OpenedFromBytes } from './file-readers.ts';
import { OpenFile } from './open-file.ts';
import type { MergeRead, StoredFile } from './stored-files.ts';
import type { TableParts } from './table-parts.ts';

/** Files up to this part of the budget of open files are kept whole when they were written here. */
const WHOLE_FRACTION = 1 / 8;
/** Without readers, no more than this of a merged run or a large base on this machine: V8 collects all garbage whenever array buffers have grown by 8 MB. */
const UNREAD_BYTES_MAX = 1024 * 1024;

type MergeInput = Pick<FileEntry, 'id' | 'tier' | 'bytes'>;

/** See the module. */
export class WrittenFiles {
  readonly #parts: TableParts;
  /** A merge asks for all its inputs at once. */
  readonly #copying: Pace;

  /** Holds no files of its own. */
  constructor(parts: TableParts) {
    this.#parts = parts;
    this.#copying = new Pace(parts.clock, 1);
  }

  /**
   * Takes in the file of a commit, so that it is read from memory: a small one whole, whose blocks are
   * decoded when they are asked for, a large one with all its blocks, in turns. All of it goes to disk as well, if there is a cache.
   * `bytes` must not change afterwards, and may be empty once the file is forgotten.
   */
  async adopt(file: FileEntry, bytes: Uint8Array): Promise<void> {
    const { files, numbers, clock } = this.#parts;
    if (this.#keepWhole(file, bytes, files.keep(file, bytes))) return;
    const { sst, release } = await this.open(file, bytes);
    const pace = new Pace(clock, 1);
    // A merge may have taken its place meanwhile.
    for (let ordinal = 0; ordinal < file.blocks && numbers.get(file.id) !== undefined; ordinal += 1) {
      sst.warm(bytes, ordinal, ordinal + 1);
      if (pace.isDue()) await pace.pause();
    }
    release();
  }

  /**
   * Keeps the output of a merge of `inputs`, after `keptBytes` of others. It is not opened. Returns whether
   * `bytes` is held on to: then it must not change any more, and may be empty once the file is forgotten.
   */
  keep(file: FileEntry, bytes: Uint8Array, keptBytes: number, inputs: readonly MergeInput[]): boolean {
    const isOnDisk = this.#parts.files.keep(file, bytes);
    if (this.#staysInFolder(file, keptBytes, inputs)) return isOnDisk;
    return this.#keepWhole(file, bytes, isOnDisk) || isOnDisk;
  }

  /** Tells whether {@link keep} would have a use for the bytes of a file. */
  wouldKeep(
    file: Pick<FileEntry, 'tier' | 'bytes'>,
    keptBytes: number,
    inputs: readonly MergeInput[],
  ): boolean {
    return this.#parts.files.diskStats !== undefined || !this.#staysInFolder(file, keptBytes, inputs);
  }

  /** Opens a file that was just written. It is read from `bytes`, in copies, until they are released. */
  async open(file: FileEntry, bytes: Uint8Array): Promise<OpenedFromBytes> {
    const { numbers, readers, openFiles } = this.#parts;
    const number = numbers.take(file);
    const opened = await readers.ofBytes(file, number, bytes);
    openFiles.cache.set(number, OpenFile.ofTail(opened.sst));
    return opened;
  }

  /** Reads past the block cache, for a merge, which owns the bytes: from memory where the file is kept whole. */
  async readOnce(
    file: StoredFile,
    offset: number,
    length: number,
    signal?: AbortSignal,
  ): Promise<Omit<MergeRead, 'isShared'>> {
    const { files, openFiles } = this.#parts;
    const copy = openFiles.find(file)?.copy(offset, length, this.#copying);
    if (copy !== undefined) return { bytes: await copy, nearBytes: length };
    const { bytes, nearBytes, isShared } = await files.readOnce(file, offset, length, signal);
    return { bytes: isShared ? await copyInTurns([bytes], this.#copying) : bytes, nearBytes };
  }

  /** Keeps a small file in memory as it is, to be opened when it is first read. Returns whether it is small. */
  #keepWhole(file: FileEntry, bytes: Uint8Array, isOnDisk: boolean): boolean {
    if (!this.#isSmall(bytes.length)) return false;
    const { files, numbers, readers, openFiles } = this.#parts;
    const number = numbers.take(file);
    const isOwn = !isOnDisk && file.content === undefined && files.releasesBytes;
    const whole = OpenFile.ofWhole(bytes, file, isOwn, readers.ofWhole(file, number, bytes));
    whole.isPassing = this.#parts.isLog(file.family);
    openFiles.cache.set(number, whole);
    return true;
  }

  /** Tells whether an output is better left to this machine's disk than kept in memory. */
  #staysInFolder(
    { tier, bytes }: Pick<FileEntry, 'tier' | 'bytes'>,
    keptBytes: number,
    inputs: readonly MergeInput[],
  ): boolean {
    if (!this.#parts.files.isLocal) return false;
    const allBytes = keptBytes + bytes;
    // Here a large merge writes small files, and all of them would fill the budget.
    if (!this.#isSmall(allBytes)) return true;
    // Runs are soon merged again, and of a base that was large before, this would be the first keys only.
    const base = inputs.filter((input) => input.tier === 'current');
    const isForReaders = tier === 'delta' || !this.#isSmall(bytesOf(base));
    return isForReaders && allBytes > UNREAD_BYTES_MAX && !this.#hasReaders(inputs);
  }

  /** Tells whether one of these files was read, or more than a few blocks of others are cached. */
  #hasReaders(files: readonly Pick<FileEntry, 'id'>[]): boolean {
    const { blocks, openFiles } = this.#parts;
    return (
      blocks.stats.bytes > UNREAD_BYTES_MAX || files.some((file) => openFiles.find(file)?.isRead === true)
    );
  }

  #isSmall(bytes: number): boolean {
    return bytes <= WHOLE_FRACTION * this.#parts.tableBytes;
  }
}
