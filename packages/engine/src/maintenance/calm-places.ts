/**
 * Places without work: which families of which shards need not be judged again, or not as a whole.
 *
 *     the same files and horizon      calm until a window closes, a run expires, or nobody has written for long enough
 *     more in delta, the same base    delta alone is judged, if base has many files
 *     anything else                   all files are
 *
 * Judging a place takes as long as it has files, and a commit must not; nor may it take as long as there are places.
 *
 * Invariants:
 * - Files are never changed in place: the same object has the same files.
 * - What is due for delta over base is due for delta alone: base only makes a merge into it less worthwhile, but for
 *   deletes in runs that were merged before.
 * - What is due in base changes with its files, with the horizon, and when a window of History closes. What is due in a log
 *   changes with its files, when a window closes, and when its oldest run expires.
 */
import { type CompactionState, KV_DEFAULTS, mergedDeletes, type Strategy } from '@clortho/compaction';
import { type FamilyFiles, type FileEntry, NO_FILES, type ShardState } from '@clortho/manifest';
import type { Family } from '../catalog/family.ts';
import type { Tuning } from '../options.ts';

/** Delta is judged alone only where base has more than so many files for each of its own: that takes a second pass over it. */
const BASE_FILES_PER_DELTA = 4;

/** The times that a strategy judges by. */
export type JudgedTimes = Pick<CompactionState, 'horizon' | 'upper'>;

/** A place as it was when nothing was due there. */
interface Calm {
  readonly files: FamilyFiles;
  readonly horizon: number;
  /** Deletes in delta that count for what they free in base. */
  readonly deletes: number;
  /** The last commit from which on something may be due although no file has changed. */
  readonly until: number;
  /** For how long nobody must have written before something may be due. */
  readonly restMicros: number;
}

/** See the module. */
export class CalmPlaces {
  readonly #windowMicros: number;
  /** By shard and family. */
  readonly #calm = new Map<number, Map<number, Calm>>();

  /** Begins without knowing any place. */
  constructor({ historyBucketMs }: Tuning) {
    this.#windowMicros = historyBucketMs === undefined ? KV_DEFAULTS.windowMicros : historyBucketMs * 1000;
  }

  /**
   * Notes that the strategy of a family found nothing due, whatever may be pinned, and will not before nobody has written for
   * `restMicros`.
   */
  note(state: ShardState, family: Family, { horizon, upper }: JudgedTimes, restMicros: number): void {
    const files = filesOf(state, family);
    const until = family.record.kind === 'log' ? logUntil(files, family, upper) : this.#kvUntil(files, upper);
    const calm = { files, horizon, deletes: deletesIn(files), until, restMicros };
    const places = this.#calm.get(state.head.shard);
    if (places === undefined) this.#calm.set(state.head.shard, new Map([[family.record.number, calm]]));
    else places.set(family.record.number, calm);
  }

  /**
   * Returns for how long nobody must have written before a place has to be judged again if nothing else changes; 0 if it has
   * to be now.
   */
  restMicrosOf(state: ShardState, { record }: Family, { horizon, upper }: JudgedTimes): number {
    const files = state.files.get(record.number);
    if (files === undefined) return Number.POSITIVE_INFINITY;
    const calm = this.#calm.get(state.head.shard)?.get(record.number);
    return calm?.files === files && calm.horizon === horizon && upper < calm.until ? calm.restMicros : 0;
  }

  /**
   * Returns the files of a `kv` family that have to be judged while others write: none where nothing can be due, those of delta
   * where nothing or only a merge within delta is and base has many, else all.
   */
  filesToJudge(
    state: ShardState,
    family: Family,
    { horizon, upper }: JudgedTimes,
    strategy: Strategy,
  ): readonly FileEntry[] {
    const calm = this.#calm.get(state.head.shard)?.get(family.record.number);
    const files = filesOf(state, family);
    const { delta, current, history } = files;
    const isBaseCalm =
      calm?.horizon === horizon &&
      upper < calm.until &&
      calm.deletes === deletesIn(files) &&
      calm.files.current === current &&
      calm.files.history === history;
    if (isBaseCalm && calm.files === files) return [];
    if (isBaseCalm && current.length + history.length > BASE_FILES_PER_DELTA * delta.length) {
      const plan = strategy({ files: delta, horizon, pins: [], upper });
      if (plan.kind === 'nothing' || (plan.kind === 'merge' && plan.output === 'delta')) return delta;
    }
    return [...delta, ...current, ...history];
  }

  #kvUntil({ history }: FamilyFiles, upper: number): number {
    return history.length === 0 ? Number.POSITIVE_INFINITY : endOfWindow(upper, this.#windowMicros);
  }
}

function logUntil({ delta }: FamilyFiles, { record }: Family, upper: number): number {
  const closes = endOfWindow(upper, record.windowMs * 1000);
  const oldest = delta.at(-1);
  if (oldest === undefined || record.retainMs === 0) return closes;
  let newest = 0;
  for (let index = delta.length - 1; delta[index]?.run === oldest.run; index -= 1)
    newest = Math.max(newest, (delta[index] as FileEntry).maxTimestamp);
  return Math.min(closes, newest + record.retainMs * 1000 + 1);
}

function endOfWindow(time: number, windowMicros: number): number {
  return (Math.floor(time / windowMicros) + 1) * windowMicros;
}

function deletesIn({ delta }: FamilyFiles): number {
  return delta.reduce((sum, file) => sum + mergedDeletes(file), 0);
}

function filesOf({ files }: ShardState, { record }: Family): FamilyFiles {
  return files.get(record.number) ?? NO_FILES;
}
