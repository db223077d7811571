/**
 * Statistics of a file and its blocks, decoded for those collectors that the opener knows.
 *
 * Invariants:
 * - What cannot be decoded (another version, empty, a decoder that throws) is absent, which matches everything.
 * - Nothing is decoded until it is asked for: a decoder is the user's code, and a file may be opened in the middle of a lookup.
 */

import type { BlockIndex } from '../block-index/block-index.ts';
import type { CollectorDefinition, Statistics } from '../collector/collector.ts';
import { type ByteStrings, byteStringAt } from '../column/byte-strings.ts';
import type { CollectedStatistics } from '../file/properties.ts';

/** Decodes statistics on demand and remembers those of blocks for a while. */
export class FileStatistics {
  readonly #index: BlockIndex;
  /** The definitions that are known here, and the column of each in the index. */
  readonly #columns: readonly (readonly [CollectorDefinition, number])[];
  readonly #stored: readonly (readonly [CollectorDefinition, Uint8Array])[];
  #file: Statistics | undefined;
  /** No budget counts them, and only a decoder knows their size: they last until the garbage collector comes. */
  #blocks: WeakRef<(Statistics | undefined)[]> | undefined;

  /** Matches collectors by name and version. */
  constructor(
    definitions: readonly CollectorDefinition[],
    collected: readonly CollectedStatistics[],
    index: BlockIndex,
  ) {
    const file: [CollectorDefinition, Uint8Array][] = [];
    const columns: [CollectorDefinition, number][] = [];
    collected.forEach(({ name, version, bytes }, column) => {
      const definition = definitions.find((known) => known.name === name && known.version === version);
      if (definition === undefined) return;
      file.push([definition, bytes]);
      columns.push([definition, column]);
    });
    this.#stored = file;
    this.#index = index;
    this.#columns = columns;
  }

  /** The statistics of the file. */
  get file(): Statistics {
    this.#file ??= decodeStatistics(this.#stored);
    return this.#file;
  }

  /** Returns the statistics of a block. */
  block(ordinal: number): Statistics {
    let blocks = this.#blocks?.deref();
    if (blocks === undefined) {
      blocks = [];
      this.#blocks = new WeakRef(blocks);
    }
    let statistics = blocks[ordinal];
    if (statistics === undefined) {
      const partition = this.#index.partitionOf(ordinal);
      const entry = ordinal - partition.firstBlock;
      statistics = decodeStatistics(
        this.#columns.map(
          ([definition, column]) =>
            [definition, byteStringAt(partition.statistics[column] as ByteStrings, entry)] as const,
        ),
      );
      blocks[ordinal] = statistics;
    }
    return statistics;
  }
}

/** Returns what collectors make of their bytes; what is empty, or not understood, is absent. */
export function decodeStatistics(list: readonly (readonly [CollectorDefinition, Uint8Array])[]): Statistics {
  const entries: [string, unknown][] = [];
  for (const [definition, bytes] of list) {
    if (bytes.length === 0) continue;
    try {
      entries.push([definition.name, definition.decode(bytes)]);
    } catch {
      // Bytes that this decoder does not understand say nothing: the file or block is read.
    }
  }
  return Object.fromEntries(entries);
}
