/**
 * The index of an open file: which block holds a key, and the facts of every block.
 *
 *     find(key) --> partition table --> partition, decoded when it is first needed --> block
 *
 * A small file has one partition and no table. The partitions of a large file arrive with its tail and stay as they
 * are stored, a third of their decoded size, until something is looked for in them: opening costs the same at any size.
 *
 * Invariants:
 * - Ordinals count the blocks of the file; `partitionOf(ordinal)` has the block at `ordinal - firstBlock`.
 * - Nothing here waits: everything is in memory.
 */
import { type Blank, blankOf, compareSlices } from '@clortho/base';
import { integerAt } from '../column/integers.ts';
import { compareKeysAt, keyStartAt } from '../column/keys.ts';
import { countBefore } from '../column/search-keys.ts';
import { corruptFile } from '../section.ts';
import { type IndexPartition, partitionWeight } from './index-partition.ts';
import type { PartitionTable } from './partition-table.ts';

/** What a block takes when its partition is decoded, roughly. */
const ENTRY_BYTES = 100;

/** Decodes partition `number` of a table. Throws `CLORTHO_CORRUPT`. */
export type DecodePartition = (number: number) => IndexPartition;

/** Finds blocks. */
export class BlockIndex {
  static #blank: Blank;
  /** How many data blocks the file has. */
  readonly blocks: number;
  /** The memory that the index holds once all of it is decoded, in bytes; estimated where it has a table. */
  readonly weight: number;
  readonly #table: PartitionTable | undefined;
  readonly #decode: DecodePartition | undefined;
  readonly #partitions: (IndexPartition | undefined)[];
  readonly #name: string;
  /** The partition that was asked for last. */
  #current: IndexPartition;

  private constructor(
    first: IndexPartition,
    blocks: number,
    weight: number,
    table: PartitionTable | undefined,
    decode: DecodePartition | undefined,
    name: string,
  ) {
    if (!BlockIndex.#blank) BlockIndex.#blank = blankOf(BlockIndex, this);
    this.blocks = blocks;
    this.weight = weight;
    this.#partitions = [first];
    this.#table = table;
    this.#decode = decode;
    this.#name = name;
    this.#current = first;
  }

  /** Makes the index of a file with one partition. */
  static ofOne(partition: IndexPartition, name: string): BlockIndex {
    return new BlockIndex(
      partition,
      partition.blocks,
      partitionWeight(partition),
      undefined,
      undefined,
      name,
    );
  }

  /**
   * Makes the index of a file with a table, decoding its first partition; `storedBytes` is what `decode` keeps.
   *
   * @throws {ClorthoError} `CLORTHO_CORRUPT`.
   */
  static ofTable(
    table: PartitionTable,
    decode: DecodePartition,
    storedBytes: number,
    name: string,
  ): BlockIndex {
    const blocks = table.blocks[table.partitions] as number;
    let weight = storedBytes + blocks * ENTRY_BYTES;
    for (let number = 0; number < table.partitions; number += 1) weight += decodedBytes(table, number);
    const first = checkedPartition(table, 0, decode(0), name);
    return new BlockIndex(first, blocks, Math.trunc(weight), table, decode, name);
  }

  /**
   * Returns the last block whose first row is not after (key, timestamp), or -1: the block that holds the first row
   * at or after that place, unless that row begins the next block.
   *
   * @throws {ClorthoError} `CLORTHO_CORRUPT` if the partition is damaged.
   */
  find(key: Uint8Array, timestamp: number): number {
    const table = this.#table;
    let number = 0;
    if (table !== undefined) {
      number = countBefore(table.firstKeys, table.firstTimestamps, key, timestamp, true) - 1;
      if (number < 0) return -1;
    }
    const partition = this.#partition(number);
    const { firstBlock, firstKeys, firstTimestamps } = partition;
    return firstBlock + countBefore(firstKeys, firstTimestamps, key, timestamp, true) - 1;
  }

  /** Tells whether the block after this one begins with a key. Throws as {@link partitionOf}. */
  nextBeginsWith(ordinal: number, key: Uint8Array): boolean {
    return ordinal + 1 < this.blocks && this.#compareFirst(ordinal + 1, key) === 0;
  }

  /** Tells whether all keys of a block are above `key`. Throws as {@link partitionOf}. */
  isAbove(ordinal: number, key: Uint8Array): boolean {
    return this.#compareFirst(ordinal, key) > 0;
  }

  /** Tells whether a block begins at or below `key` and the next one above, as far as its own partition knows. Throws as {@link partitionOf}. */
  isAround(ordinal: number, key: Uint8Array): boolean {
    if (this.isAbove(ordinal, key)) return false;
    const { firstBlock, blocks } = this.partitionOf(ordinal);
    const next = ordinal + 1;
    return next < firstBlock + blocks ? this.isAbove(next, key) : next === this.blocks;
  }

  /** Tells whether a key is the first of the next block and not of this one. Throws as {@link partitionOf}. */
  isFollowedBy(ordinal: number, key: Uint8Array): boolean {
    return this.nextBeginsWith(ordinal, key) && this.#compareFirst(ordinal, key) < 0;
  }

  /** Tells whether all keys of a block are below `key`, as far as the index knows. Throws as {@link partitionOf}. */
  isBelow(ordinal: number, key: Uint8Array): boolean {
    const { firstBlock, rows, maxTimestamps } = this.partitionOf(ordinal);
    if (integerAt(rows, ordinal - firstBlock) === 1) return this.#compareFirst(ordinal, key) < 0;
    if (!this.isFollowedBy(ordinal, key)) return false;
    // A version of the key in this block would be newer than the one that begins the next.
    const next = this.partitionOf(ordinal + 1);
    return (
      integerAt(maxTimestamps, ordinal - firstBlock) <=
      integerAt(next.firstTimestamps, ordinal + 1 - next.firstBlock)
    );
  }

  /** Tells whether the two blocks before this one and the one behind it begin with the same key. Throws as {@link partitionOf}. */
  isAmidVersions(ordinal: number): boolean {
    const [before, behind] = [ordinal - 2, ordinal + 1];
    if (before < 0 || behind >= this.blocks) return false;
    const one = this.partitionOf(before);
    const { firstKeys, firstBlock } = this.partitionOf(behind);
    return compareKeysAt(one.firstKeys, before - one.firstBlock, firstKeys, behind - firstBlock) === 0;
  }

  /**
   * Returns the partition of a block.
   *
   * @throws {ClorthoError} `CLORTHO_CORRUPT` if the partition is damaged.
   */
  partitionOf(ordinal: number): IndexPartition {
    const { firstBlock, blocks } = this.#current;
    const table = this.#table;
    if (table === undefined || (ordinal >= firstBlock && ordinal < firstBlock + blocks)) return this.#current;
    let low = 0;
    let high = table.partitions;
    while (high - low > 1) {
      const middle = (low + high) >>> 1;
      if ((table.blocks[middle] as number) <= ordinal) low = middle;
      else high = middle;
    }
    this.#current = this.#partition(low);
    return this.#current;
  }

  /** Returns where a block begins in the file. Throws as {@link partitionOf}. */
  offsetAt(ordinal: number): number {
    const { offsets, firstBlock } = this.partitionOf(ordinal);
    return offsets[ordinal - firstBlock] as number;
  }

  /** Returns where a block ends in the file. Throws as {@link partitionOf}. */
  endAt(ordinal: number): number {
    const { offsets, firstBlock } = this.partitionOf(ordinal);
    return offsets[ordinal - firstBlock + 1] as number;
  }

  #compareFirst(ordinal: number, key: Uint8Array): number {
    const { firstBlock, firstKeys } = this.partitionOf(ordinal);
    const entry = ordinal - firstBlock;
    return compareSlices(
      firstKeys.keyBytes,
      keyStartAt(firstKeys, entry),
      keyStartAt(firstKeys, entry + 1),
      key,
      0,
      key.length,
    );
  }

  #partition(number: number): IndexPartition {
    const known = this.#partitions[number];
    if (known !== undefined) return known;
    // Only a table has partitions besides the first.
    const decode = this.#decode as DecodePartition;
    const partition = checkedPartition(this.#table as PartitionTable, number, decode(number), this.#name);
    this.#partitions[number] = partition;
    return partition;
  }
}

/** Returns about what the columns of a partition take: keys are stored without the prefixes that they share, and decoded with them. */
function decodedBytes({ partitions, rawBytes, blocks, firstKeys }: PartitionTable, number: number): number {
  const lengthOf = (at: number): number => keyStartAt(firstKeys, at + 1) - keyStartAt(firstKeys, at);
  // One long key says nothing of the others.
  const keyBytes = Math.min(lengthOf(number), lengthOf((number + 1) % partitions));
  return Math.max(
    integerAt(rawBytes, number),
    keyBytes * ((blocks[number + 1] as number) - (blocks[number] as number)),
  );
}

/** Returns the partition if it is what the table says and ends before the next one begins. */
function checkedPartition(
  table: PartitionTable,
  number: number,
  partition: IndexPartition,
  name: string,
): IndexPartition {
  const { blocks, firstKeys, firstTimestamps } = partition;
  const expected = (table.blocks[number + 1] as number) - (table.blocks[number] as number);
  const first =
    blocks === expected &&
    compareKeysAt(firstKeys, 0, table.firstKeys, number) === 0 &&
    integerAt(firstTimestamps, 0) === integerAt(table.firstTimestamps, number);
  if (!first)
    throw corruptFile(name, table.offsets[number] as number, 'partition is not the one of the table');
  if (number + 1 < table.partitions) {
    const order = compareKeysAt(firstKeys, blocks - 1, table.firstKeys, number + 1);
    const times = integerAt(firstTimestamps, blocks - 1) - integerAt(table.firstTimestamps, number + 1);
    if (order > 0 || (order === 0 && times <= 0)) {
      throw corruptFile(name, table.offsets[number] as number, 'partition reaches into the next one');
    }
  }
  return partition;
}
