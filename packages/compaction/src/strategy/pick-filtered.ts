/**
 * Files of Current that a row filter has let go half of: merged by themselves, since nobody may ever write their keys again.
 *
 *     current     [2)[─── 32, half expired ───)[──── 32 ────)
 *     merged      [─────── 18 ───────)                            small neighbours go along, or what is left of each file would be one
 *
 * Invariants:
 * - Such a merge drops rows, or leaves of a part of a file one that says what is true of it: it is not due again.
 * - Files whose bounds overlap, as the cut ones of long keys do, are merged together or not at all: nothing tells which are neighbours.
 * - One at a time: merges of delta into base are planned first, and must find their keys free when it ends.
 */
import type { CompactionFile } from './compaction-file.ts';
import { coverOf } from './key-span.ts';
import type { KvOptions } from './options.ts';
import { planBase } from './pick-base.ts';
import type { CompactionState, MergePlan } from './plan.ts';
import { isReadable } from './readable.ts';
import { bytesOf, filesOf, isReplaced } from './runs.ts';
import { clustersOf, TakenKeys } from './taken-keys.ts';

/** What the neighbours that go along may come to, as a fraction of what is due. */
const NEIGHBOURS_FRACTION = 0.5;

/** Files that are merged together. */
interface Cluster {
  readonly files: readonly CompactionFile[];
  readonly bytes: number;
  readonly isFree: boolean;
  readonly isDue: boolean;
}

/** Returns the merge of the first files of Current of which no readable time needs half, if there are any. */
export function pickFiltered(state: CompactionState, options: KvOptions): MergePlan | undefined {
  const isHalfGone = ({ minTimestamp, medianExpiry }: CompactionFile): boolean =>
    medianExpiry !== undefined && !isReadable(state, minTimestamp, medianExpiry);
  if (!options.mergesFiltered || options.versions > 0 || !state.files.some(isHalfGone)) return undefined;
  const { intoBase = [] } = state;
  const delta = filesOf(state, 'delta');
  if (intoBase.some(({ inputs }) => !delta.some(({ id }) => inputs.has(id)))) return undefined;
  const written = new TakenKeys(intoBase.map((job) => job.range));
  const clusters = clustersOf(filesOf(state, 'current')).map((files): Cluster => {
    const bytes = bytesOf(files);
    const isFree = !files.some((file) => isReplaced(state, file) || written.meets(file));
    return { files, bytes, isFree, isDue: isFree && 2 * bytesOf(files.filter(isHalfGone)) >= bytes };
  });
  const current = firstDue(clusters, options.partBytesMax).flatMap(({ files }) => files);
  if (current.length === 0) return undefined;
  const part = { range: coverOf(current), delta: [], current };
  // Between the files, a job may write where there are none yet.
  if (written.meets(part.range)) return undefined;
  return planBase(state, options, part, `the row filter has let go half of ${current.length} files`);
}

/** Returns the first cluster that is due, those right after it that are, up to about `bytesMax`, and small ones on both sides. */
function firstDue(clusters: readonly Cluster[], bytesMax: number): readonly Cluster[] {
  let start = clusters.findIndex(({ isDue }) => isDue);
  if (start < 0) return [];
  let [end, bytes] = [start + 1, (clusters[start] as Cluster).bytes];
  for (; clusters[end]?.isDue === true && bytes < bytesMax; end += 1)
    bytes += (clusters[end] as Cluster).bytes;
  // By one of them: many that are due are no reason to write large ones again that are not.
  let room = NEIGHBOURS_FRACTION * (bytes / (end - start));
  const take = (cluster: Cluster | undefined): boolean => {
    if (cluster?.isFree !== true || cluster.bytes > room) return false;
    room -= cluster.bytes;
    return true;
  };
  while (take(clusters[start - 1])) start -= 1;
  while (take(clusters[end])) end += 1;
  return clusters.slice(start, end);
}
