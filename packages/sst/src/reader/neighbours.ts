/**
 * Reading around: where seeks have missed twice, the third miss brings what lies around it, in the same read.
 *
 *     neighbourhoods   |  ·  ·  a  ·  ·  ·  |  ·  b  ·  ·  c  ·  |      a, b, c are cached
 *     a miss at x      |  ·  ·  a  · [x] ·  | [·  b  x  ·  c  ·] |
 *
 * So what is read all over comes in a third of the requests, and what is read here and there costs no byte more.
 *
 * Invariants:
 * - Every block has one neighbourhood, so that reads around different blocks do not overlap.
 * - What is read around a block is no more than one read may have.
 */
import type { BlockIndex } from '../block-index/block-index.ts';
import { integerAt } from '../column/integers.ts';

/**
 * Is asked for room in the cache for blocks that nobody wants yet, which weigh about so many bytes. Returns what to call once they are
 * there, or will not come; `undefined` refuses.
 */
export type ClaimRoom = (weight: number) => (() => void) | undefined;

/** The blocks `[first, end)`, and what those of them that are not cached have before their codec. */
export interface Neighbours {
  readonly first: number;
  readonly end: number;
  readonly rawBytes: number;
}

/** So many blocks of a neighbourhood are cached before it is read as a whole. */
const CACHED_MIN = 2;
/** Its blocks begin within this part of a read: the last one has to end there, too. */
const BEGIN_FRACTION = 7 / 8;
const BLOCKS_MAX = 32;

/**
 * Returns what is worth reading with a block that is not cached, itself included, in a read of `bytesMax`; `undefined` if nothing is.
 *
 * @throws {ClorthoError} `CLORTHO_CORRUPT` if the part of the index that has the block is damaged.
 */
export function neighboursOf(
  index: BlockIndex,
  ordinal: number,
  bytesMax: number,
  isCached: (ordinal: number) => boolean,
): Neighbours | undefined {
  // Within one part of the index: another may be damaged.
  const { firstBlock, blocks, offsets, rawBytes } = index.partitionOf(ordinal);
  const own = ordinal - firstBlock;
  const windowOf = (entry: number): number =>
    Math.floor((offsets[entry] as number) / (BEGIN_FRACTION * bytesMax));
  const from = own - (own % BLOCKS_MAX);
  const missing: number[] = [];
  let cached = 0;
  for (let entry = from; entry < Math.min(from + BLOCKS_MAX, blocks); entry += 1) {
    if (windowOf(entry) !== windowOf(own)) continue;
    if (isCached(firstBlock + entry)) cached += 1;
    else if ((offsets[entry + 1] as number) - (offsets[missing[0] ?? entry] as number) <= bytesMax)
      missing.push(entry);
  }
  if (cached < CACHED_MIN || missing.length < 2 || !missing.includes(own)) return undefined;
  return {
    first: firstBlock + (missing[0] as number),
    end: firstBlock + (missing.at(-1) as number) + 1,
    rawBytes: missing.reduce((sum, entry) => sum + integerAt(rawBytes, entry), 0),
  };
}
