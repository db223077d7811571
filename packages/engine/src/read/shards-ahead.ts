/**
 * Opens the files of the shards that a scan will soon come to: small shards would else take a round trip each.
 *
 *     shards   [··][··][··][··]│[··] [··][··][··] [··]
 *              come through    │ now └── ahead ──┘       together with the present one, as many blocks as it is taken to go on for
 *
 * Invariants:
 * - Only files that the scan would open by going on are, and only where they last until then.
 * - Nothing fails for being early: a scan that comes to a file opens it again, and is told what is wrong with it.
 */
import { expiredFloor } from './read-time.ts';
import { historyAt, type ShardRange, wantedOf } from './shard-cursor.ts';

/** With more under way, small files are not read in one request. */
const FILES_MAX = 16;

/** Opens files of `ranges`, which begin with the present shard's and come in the order of the scan, as far as they have so many `blocks`. */
export function openShardsAhead(
  ranges: Iterable<ShardRange>,
  blocks: number,
  signal: AbortSignal | undefined,
): void {
  let [blocksLeft, filesLeft] = [blocks, FILES_MAX];
  for (const range of ranges) {
    const { tables, family, files, time } = range.target;
    const tiers = [files.delta, files.current, historyAt(files, time)];
    const wanted = tiers.flatMap((tier) => wantedOf(tier, range.interval, time, expiredFloor(family, time)));
    for (const file of wanted) blocksLeft -= file.blocks;
    filesLeft -= wanted.length;
    if (blocksLeft < 0 || filesLeft < 0) return;
    for (const file of wanted) tables.openings.openAhead(file, signal, range.needsAll(file));
  }
}
