/** The cache that a reader shares with others; `@clortho/block-cache` is one. */
import type { Block } from '../block/block.ts';

/** Decoded blocks by number: `file * BLOCKS_MAX + ordinal`, or `firstKey + ordinal`. May forget at any time. */
export interface BlockCache {
  /** Returns a block that is there, at once. For a cache that counts misses: a reader that `willAskAgain` does so before it reads the block. */
  get(key: number, willAskAgain?: boolean): Block | undefined;
  /** Hears that the last `get` of a block went on from the one before, and is no sign that it will be wanted again. */
  discount?(key: number): void;
  /** Tells whether a block is there, without using it. */
  has(key: number): boolean;
  /** Tells whether a block that was missed, and weighs about so much, is worth decoding and keeping. Without this, all are. */
  admits?(key: number, weight: number): boolean;
  /** Returns a block that is there, or loads it; concurrent calls for one key may share a load. A signal that `load` is given must not abort while one of them waits. */
  load(key: number, load: (signal?: AbortSignal) => Promise<Block>, signal?: AbortSignal): Promise<Block>;
  /** Offers a block. */
  set(key: number, block: Block): void;
}

/**
 * A cache, and where the blocks of one file are in it: `file` is its number, below 2^32. Whoever opens more files than that gives
 * `firstKey`, the key of its first block, and leaves as many keys to it as it has blocks.
 */
export type CachePlace = { readonly cache: BlockCache } & (
  | { readonly file: number }
  | { readonly firstKey: number }
);
