/**
 * What a commit wrote is told to those who know rows that were read, after its swap and before it is seen.
 *
 * Invariants:
 * - Where a refresh was faster, nothing more is told: the commit was seen, and what came after it may be, too. They know that they were not told.
 */
import type { Steps } from '@clortho/base';
import type { ShardState } from '@clortho/manifest';
import { type KnownRows, TOLD_AT_ONCE_MAX } from '../read/known-rows.ts';
import { stateOfShard } from '../view/store-view.ts';
import type { ViewKeeper } from '../view/view-keeper.ts';
import type { EncodedRows } from './encode-rows.ts';

/** Tells of a file of the commit that has led to `states`, if its rows were held. */
export function* tellReaders(
  { keeper, known }: { readonly keeper: ViewKeeper; readonly known: KnownRows },
  { place: { shard, family }, held }: EncodedRows,
  timestamp: number,
  states: readonly ShardState[],
): Steps<void> {
  const before = stateOfShard(keeper.view, shard);
  const after = states.find(({ head }) => head.shard === shard);
  if (before === undefined || after === undefined || before.head.version >= after.head.version) return;
  const files = before.files.get(family.record.number);
  if (files === undefined || held === undefined) return;
  const { rows, rangeDeletes } = held;
  known.lineages.noteCommit(files, timestamp);
  known.lineages.commitsOf(files).deleted.add(rangeDeletes, timestamp);
  for (let row = 0; row < rows.order.length; row += TOLD_AT_ONCE_MAX) {
    yield;
    if (stateOfShard(keeper.view, shard)?.head.version !== before.head.version) return;
    known.tell(family, rows, row, Math.min(row + TOLD_AT_ONCE_MAX, rows.order.length), timestamp);
  }
  known.lineages.noteTold(files, timestamp);
}
