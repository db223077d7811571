/** What is shown to a strategy when a place is looked at, in the background or on demand. */
import type { Strategy, Work } from '@clortho/compaction';
import { droppableBefore, type FileEntry, NO_FILES, type ShardState } from '@clortho/manifest';
import type { Family } from '../catalog/family.ts';
import type { Place } from './place.ts';

/** What a strategy is shown: one look at the clock says both, or a merge into base could be planned without base. */
interface Subject {
  readonly files: readonly FileEntry[];
  /** For how many microseconds nothing was committed; absent where that does not count. */
  readonly restMicros?: number | undefined;
}

/** How to look at a place for something to do. */
export interface Look {
  readonly place: Place;
  /** It makes do with pins that were read lately, and with what can be done while everything is held. */
  readonly isBackground: boolean;
  readonly strategy: Strategy;
  /** The strategy where only one more job may begin and others are under way; the same if absent. */
  readonly lastStrategy?: Strategy | undefined;
  /** Returns what is to be judged. */
  readonly subjectOf: (state: ShardState) => Subject;
  /** Returns the latest time by which age may count, in microseconds. */
  readonly now: () => number;
  /** Work to plan around, besides what is under way. */
  readonly leftAlone: (state: ShardState) => readonly Work[];
  readonly onFailure: (work: Work, error: unknown) => void;
  /** Called if nothing is due in a state, after so much rest, although nothing is under way. */
  readonly onCalm?: ((state: ShardState, restMicros: number) => void) | undefined;
  readonly signal: AbortSignal;
}

/** Returns the files of all tiers that a shard has of a family. */
export function allOf({ files }: ShardState, { record }: Family): readonly FileEntry[] {
  const { delta, current, history } = files.get(record.number) ?? NO_FILES;
  return [...delta, ...current, ...history];
}

/** Returns files with the times by which a strategy judges them. */
export function judged(
  { head }: ShardState,
  family: Family,
  files: readonly FileEntry[],
  pins: readonly number[],
): Parameters<Strategy>[0] {
  const { upper } = head;
  // A snapshot sees all of a log: under some that overlap nothing would ever expire. It reads its own view, whose objects stay.
  if (family.record.kind === 'log') return { files, horizon: 0, pins: [], upper };
  return { files, horizon: droppableBefore(head, family.record.number), pins, upper };
}
