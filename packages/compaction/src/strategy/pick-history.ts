/**
 * Merging History: the files of one window become one set of disjoint files.
 *
 * An open window is tiered, because base merges keep adding to it. A closed window is merged once; later, four closed
 * windows turn into one wider window and are merged again. What late base merges add to a closed window, as all do to
 * that of what ended long ago, is merged with its like until it is worth a rewrite of what it overlaps:
 *
 *     added      [1)     [1)                       [──── 9 ────)
 *     window     [─ 32 ─)[─ 32 ─)[─ 32 ─)          [─ 16 ─)[─ 16 ─)[─ 32 ─)
 *                both wait                         is merged with the two below
 *
 * Invariants:
 * - Rows are copied or dropped, never changed: their intervals are final.
 * - In a closed window at rest, what lies on other files is less than a quarter of them, and so on upwards: a key is in
 *   O(log size) files, and a row is written O(log size) times.
 * - But for files that one key has filled: they stay as they are, or every wider window would take four times the memory to merge.
 */
import { additionsOf } from './additions.ts';
import type { CompactionFile } from './compaction-file.ts';
import { type HistoryWindow, isClosed, WINDOW_FAN_IN, windowOf } from './history-window.ts';
import type { KvOptions } from './options.ts';
import { depthOf, overlappingOnly } from './overlap.ts';
import type { CompactionState, MergePlan } from './plan.ts';
import { archivedUpTo, readableOf } from './readable.ts';
import { busyFiles, bytesOf, filesOf, greatest } from './runs.ts';
import { clustersOf } from './taken-keys.ts';

/** Additions to a closed window are merged with what they overlap when they are this fraction of it. */
const WORTHWHILE_FRACTION = 0.25;

/** Returns the merge within History that is due, if any; the newest window first, where reads are. */
export function pickHistory(state: CompactionState, options: KvOptions): MergePlan | undefined {
  for (const [window, files] of windowsOf(state, options)) {
    const inputs = isClosed(window, state.upper) ? oneCluster(files) : oneTier(files);
    if (inputs === undefined || bytesOf(inputs) > options.inputBytesMax) continue;
    const level = greatest(inputs, 'level') + 1;
    return {
      kind: 'merge',
      inputs,
      output: 'history',
      level,
      run: 0,
      readable: readableOf(state, options),
      upper: state.upper,
      windowMicros: options.windowMicros,
      archivedUpTo: archivedUpTo(state, options),
      reason: `${inputs.length} history files ending in [${window.start}, ${window.start + window.width})`,
    };
  }
  return undefined;
}

/** Returns the free files by window, newest window first. Files lie in one window each: windows only grow. */
function windowsOf(state: CompactionState, options: KvOptions): [HistoryWindow, CompactionFile[]][] {
  const byStart = new Map<number, [HistoryWindow, CompactionFile[]]>();
  const windows = {
    upper: state.upper,
    windowMicros: options.windowMicros,
    archivedUpTo: archivedUpTo(state, options),
  };
  const busy = busyFiles(state);
  for (const file of filesOf(state, 'history')) {
    // Of `versions`, only merges drop those that are too many, and they keep a key from growing.
    if (busy.has(file.id) || (file.bytes > options.historyFileBytesMax && options.versions === 0)) continue;
    const window = windowOf(file.maxEndTimestamp, windows);
    const entry = byStart.get(window.start);
    if (entry === undefined) byStart.set(window.start, [window, [file]]);
    else entry[1].push(file);
  }
  return [...byStart.values()].sort((left, right) => right[0].start - left[0].start);
}

/** Returns files that are linked by keys they share, and that are worth a merge: first those with the lowest keys. */
function oneCluster(files: readonly CompactionFile[]): CompactionFile[] | undefined {
  for (const cluster of clustersOf(overlappingOnly(files))) {
    const added = additionsOf(cluster);
    const addedBytes = bytesOf(added);
    const isWorthwhile = addedBytes >= WORTHWHILE_FRACTION * (bytesOf(cluster) - addedBytes);
    const due = isWorthwhile ? cluster : oneCluster(added);
    if (due !== undefined) return due;
  }
  return undefined;
}

function oneTier(files: readonly CompactionFile[]): CompactionFile[] | undefined {
  const levels = [...new Set(files.map((file) => file.level))].sort((left, right) => left - right);
  for (const level of levels) {
    const tier = files.filter((file) => file.level === level);
    if (depthOf(tier) >= WINDOW_FAN_IN) return tier;
  }
  return undefined;
}
