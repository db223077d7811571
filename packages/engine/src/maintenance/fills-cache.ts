/**
 * Whether a merge into base would make room in the cache. Readers who go through a whole family keep the blocks of delta beside those of Current,
 * although most of their rows take the place of others there.
 *
 *     before the merge   [ Current                       | delta         | index ]     the next blocks push out the index, then each other
 *     after it           [ Current                       |               | index ]
 *
 * Invariants:
 * - It takes as long however large base is: it is asked after every commit.
 * - A family that is far larger than the cache never fills it, nor does one that is only written: those would be merged more often for nothing.
 */
import type { FamilyFiles, FileEntry } from '@clortho/manifest';
import type { CachedBlocks } from '../cache/cached-blocks.ts';

/** So many blocks of a run are looked for, … */
const SAMPLES = 16;
/** … and so many of them have to be there, and no longer on probation: commits and merges bring blocks that nobody reads. */
const USED_MIN = 12;

type Blocks = Pick<CachedBlocks, 'isShort' | 'isProtected'>;

/** See the module. Of delta the oldest run counts, which is the largest as a rule. */
export function fillsCache(
  blocks: Blocks,
  { delta, current }: Pick<FamilyFiles, 'delta' | 'current'>,
): boolean {
  if (!blocks.isShort || !isMostlyInUse(blocks, current)) return false;
  const oldest = delta.at(-1)?.run;
  return isMostlyInUse(
    blocks,
    delta.filter(({ run }) => run === oldest),
  );
}

/** The files of a run are taken to be of one size. */
function isMostlyInUse(blocks: Blocks, run: readonly FileEntry[]): boolean {
  let used = 0;
  for (let sample = 0; sample < SAMPLES && run.length > 0; sample += 1) {
    const place = ((sample + 0.5) / SAMPLES) * run.length;
    const file = run[Math.floor(place)] as FileEntry;
    const ordinal = Math.floor((place % 1) * file.blocks);
    if (blocks.isProtected(file, ordinal)) used += 1;
  }
  return used >= USED_MIN;
}
