/** The decoded blocks of all files of a store, by file and ordinal, in the shares of `cacheBytes` that known rows leave. */
import { type BlockCache, type BlockCacheStats, blockCache, type MissCurve } from '@clortho/block-cache';
import type { FileEntry } from '@clortho/manifest';
import type { Block } from '@clortho/sst';
import { curveOfShares, SHARES, type Shareholder, shareOf } from './cache-balance.ts';
import type { FileNumbers } from './file-numbers.ts';
import { HashIndex } from './hash-index.ts';
import type { RetiredMemory } from './retired-memory.ts';

/** The part of the memory that readers may fill between two steps of a succession, … */
const TIGHT_FRACTION = 1 / 64;
/** … and while a merge into base is under way. */
const SHORT_FRACTION = 1 / 16;
/** Evicted blocks are retired together, when they come to this part of it. */
const EVICTED_FRACTION = 1 / 256;
/** Blocks have neighbouring keys, of which a few are an even sample. */
const SAMPLED_PER_SHARE = 16;

/** See the module. */
export class CachedBlocks implements Shareholder {
  /** By the numbers of their files; readers of files fill it. */
  readonly cache: BlockCache<Block>;
  readonly curve: MissCurve;
  /** Where rows lie in them. */
  readonly index: HashIndex;
  readonly #cacheBytes: number;
  readonly #numbers: FileNumbers;
  readonly #retired: RetiredMemory;
  #evicted: Block[] = [];
  #evictedBytes = 0;

  /** Begins with all shares but one. */
  constructor(cacheBytes: number, numbers: FileNumbers, retired: RetiredMemory) {
    this.#cacheBytes = cacheBytes;
    this.#numbers = numbers;
    this.#retired = retired;
    this.curve = curveOfShares(shareOf(cacheBytes), SAMPLED_PER_SHARE);
    this.cache = blockCache<Block>({
      bytesMax: this.#bytesOf(SHARES - 1),
      weigh: (block) => block.weight,
      curve: this.curve,
      onEvict: (block) => this.#retire(block),
    });
    this.index = new HashIndex(this.cache);
  }

  /** The counters as of this call. */
  get stats(): BlockCacheStats {
    return this.cache.stats();
  }

  /** How many bytes fit without pushing out others. */
  get room(): number {
    const { bytesMax, bytes } = this.stats;
    return bytesMax - bytes;
  }

  /** Whether less than a share fits. */
  get isFull(): boolean {
    return this.room < shareOf(this.#cacheBytes);
  }

  /** Whether the next few blocks would push out others, or the index. */
  get isTight(): boolean {
    return this.#spareBytes() < TIGHT_FRACTION * this.#cacheBytes;
  }

  /** Whether that may be so before a large merge is over. */
  get isShort(): boolean {
    return this.#spareBytes() < SHORT_FRACTION * this.#cacheBytes;
  }

  /** Returns how many bytes fit at the cost of the blocks on probation, all of which it looks at. */
  roomByShedding(): number {
    return this.room + this.cache.probationBytes();
  }

  /** Makes room for a block at the cost of those on probation. Tells whether there is. */
  shed(weight: number): boolean {
    return this.cache.shed(weight);
  }

  /** Takes so many shares. */
  resize(shares: number): void {
    this.cache.resize(this.#bytesOf(shares));
  }

  /** Tells whether a block of a file is cached, and outlasts those of a scan. */
  isProtected({ id }: Pick<FileEntry, 'id'>, ordinal: number): boolean {
    const number = this.#numbers.get(id);
    return number !== undefined && this.cache.isProtected(number + ordinal);
  }

  /** Makes it so for those of the blocks `[first, end)` that are cached. */
  protect({ id }: FileEntry, first: number, end: number = first + 1): void {
    const number = this.#numbers.get(id);
    if (number === undefined) return;
    for (let ordinal = first; ordinal < end; ordinal += 1) this.cache.protect(number + ordinal);
  }

  /** Returns how many of the blocks `[first, end)` of a file are not cached, but for those that it `skips`. */
  missing(
    { id }: Pick<FileEntry, 'id'>,
    first: number,
    end: number,
    skips?: (ordinal: number) => boolean,
  ): number {
    const number = this.#numbers.get(id);
    if (number === undefined) return end - first;
    let missing = 0;
    for (let ordinal = first; ordinal < end; ordinal += 1)
      if (!this.cache.has(number + ordinal) && skips?.(ordinal) !== true) missing += 1;
    return missing;
  }

  /** Offers a block of a file to the index, if it is cached. */
  offerToIndex({ id }: FileEntry, ordinal: number): void {
    const number = this.#numbers.get(id);
    const block = number === undefined ? undefined : this.cache.get(number + ordinal, true);
    if (block !== undefined) this.index.offer(id, block);
  }

  /** Lets go of those of a file that has had this number, and returns them: they are yet to be retired. */
  forget({ id, blocks }: FileEntry, number: number): Block[] {
    this.index.places.forget(id);
    return this.cache.deleteRange(number, number + blocks);
  }

  /** Lets go of all. */
  clear(): void {
    this.index.clear();
    this.cache.clear();
    this.#evicted = [];
    this.#evictedBytes = 0;
  }

  #retire(block: Block): void {
    this.#evicted.push(block);
    this.#evictedBytes += block.weight;
    if (this.#evictedBytes < EVICTED_FRACTION * this.#cacheBytes) return;
    this.#retired.add(this.#evicted);
    this.#evicted = [];
    this.#evictedBytes = 0;
  }

  #spareBytes(): number {
    return this.room - this.index.stats.bytes;
  }

  #bytesOf(shares: number): number {
    return Math.ceil((this.#cacheBytes / SHARES) * shares);
  }
}
