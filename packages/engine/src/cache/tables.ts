/**
 * What a store has of its files in memory, and how they come and go.
 *
 *     files ──▶ openings ──▶ openFiles ──▶ blocks
 *                  written ──┘
 */
import type { Clock } from '@clortho/base';
import type { FileEntry } from '@clortho/manifest';
import type { Sst } from '@clortho/sst';
import { CachedBlocks } from './cached-blocks.ts';
import { FileNumbers } from './file-numbers.ts';
import { FileReaders } from './file-readers.ts';
import { OpenFiles } from './open-files.ts';
import { Openings } from './openings.ts';
import { ReadAheadBudget } from './read-ahead-budget.ts';
import { RetiredMemory } from './retired-memory.ts';
import { StandIns } from './stand-ins.ts';
import type { StoredFiles } from './stored-files.ts';
import type { TablesContext } from './table-parts.ts';
import { WrittenFiles } from './written-files.ts';

/** See the module. */
export class Tables {
  /** What long work on files takes turns by. */
  readonly clock: Clock;
  readonly files: StoredFiles;
  readonly openings: Openings;
  readonly written: WrittenFiles;
  readonly openFiles: OpenFiles;
  readonly blocks: CachedBlocks;
  /** What was evicted, and what forgotten files have left: who holds a block while others run enters an epoch here. */
  readonly retired: RetiredMemory = new RetiredMemory();
  /** What scans hold beside the cache. */
  readonly readAhead: ReadAheadBudget;
  /** What answers for outputs of merges that are not decoded yet. */
  readonly standIns: StandIns = new StandIns();
  readonly #hasCache: boolean;
  readonly #isLog: (family: number) => boolean;
  readonly #numbers = new FileNumbers();

  /** Creates an empty set. */
  constructor(context: TablesContext) {
    const numbers = this.#numbers;
    const blocks = new CachedBlocks(context.cacheBytes, numbers, this.retired);
    const openFiles = new OpenFiles(context.tableBytes, numbers);
    const parts = { ...context, numbers, blocks, openFiles, readers: new FileReaders(context, blocks.cache) };
    this.clock = context.clock;
    this.files = context.files;
    this.openings = new Openings(parts);
    this.written = new WrittenFiles(parts);
    this.openFiles = openFiles;
    this.blocks = blocks;
    this.readAhead = new ReadAheadBudget(blocks.stats.bytesMax);
    this.#hasCache = context.cacheBytes > 0;
    this.#isLog = context.isLog;
  }

  /** As {@link StoredFiles.mayReadEarly}, for a block that has to wait in the cache. */
  get mayLoadEarly(): boolean {
    return this.#hasCache && this.files.mayReadEarly;
  }

  /** Returns the file if it is open. */
  get(file: Pick<FileEntry, 'id'>): Sst | undefined {
    return this.openFiles.find(file)?.sst();
  }

  /** Tells whether the file was read since it is open: only then any of its blocks can be found in memory one by one. */
  isRead(file: Pick<FileEntry, 'id'>): boolean {
    return this.openFiles.find(file)?.isRead === true;
  }

  /** Tells whether all bytes of the file are in memory. */
  isWhole(file: Pick<FileEntry, 'id'>): boolean {
    return this.openFiles.find(file)?.isWhole === true;
  }

  /** Tells whether a file may have blocks of old versions that are not worth memory before somebody asks for them. Of a log, they are what it is kept for. */
  mayBury({ tier, family }: Pick<FileEntry, 'tier' | 'family'>): boolean {
    return tier === 'delta' && !this.#isLog(family);
  }

  /** Forgets files; again, if an old view has asked for them. Stand-ins stay in memory until they are released. */
  forget(files: readonly FileEntry[]): void {
    this.files.forget(files);
    for (const file of files) {
      const hold = this.standIns.holdOf(file.id);
      if (hold === undefined) this.#retire(file, undefined);
      else hold.dropped.add(file);
    }
  }

  /** As {@link forget}, of files that the newest view does not list. */
  drop(files: readonly FileEntry[]): void {
    for (const { id } of files) {
      const hold = this.standIns.holdOf(id);
      if (hold !== undefined) hold.listed ??= this.retired.noteDrop();
    }
    this.forget(files);
  }

  /** Lets go of a stand-in, once for each merge that holds it. */
  release({ id }: Pick<FileEntry, 'id'>): void {
    const hold = this.standIns.release(id);
    if (hold === undefined) return;
    this.files.forget([...hold.dropped]);
    for (const file of hold.dropped) this.#retire(file, hold.listed);
  }

  /**
   * A read of an older view may open a file again that was forgotten. Forgets those that are not open any more, whenever the files that are
   * known have doubled; `listed` returns the ids of the newest view.
   */
  forgetStrays(listed: () => ReadonlySet<string>): void {
    if (!this.#numbers.isSweepDue) return;
    const kept = listed();
    for (const id of this.#numbers.sweep((id, number) => kept.has(id) || this.openFiles.cache.has(number))) {
      this.openings.forget(id);
      this.blocks.index.places.forget(id);
    }
  }

  /** Lets go of all that is in memory; the disk keeps what it has. */
  clear(): void {
    this.blocks.clear();
    this.openFiles.cache.clear();
  }

  #retire(file: FileEntry, listed: number | undefined): void {
    const number = this.#numbers.forget(file);
    if (number === undefined) return;
    this.openings.forget(file.id);
    const whole = this.openFiles.forget(number);
    if (whole !== undefined) this.retired.addWhole(whole, listed);
    this.retired.add(this.blocks.forget(file, number), listed);
  }
}
