/**
 * Places in which compaction failed: when they are tried again, and what is left alone meanwhile.
 *
 *     failure ──── delay ────► the place is due: other work in it goes on
 *                    └──────── delay ────────► what failed is tried again; it fails: longer delays
 *
 * Invariants:
 * - A failure ends only with the success of a job that takes an input of the one that failed, or when none of them is there any more,
 *   because others merged them: what succeeds beside it in the same place does not shorten its delays. One that came before any job ends with
 *   any success, or when nothing is due.
 */

import type { Clock } from '@clortho/base';
import { isError } from '@clortho/base';
import { type CompactionFile, inputsOf, type Work } from '@clortho/compaction';
import { type Place, placeKey } from './place.ts';

/** A place where compaction keeps failing. */
export interface FailingPlace {
  readonly shard: number;
  readonly family: string;
  /** How often in a row. */
  readonly failures: number;
  /** The message of the last error. */
  readonly error: string;
}

interface Failure {
  readonly place: Place;
  readonly failing: FailingPlace;
  /** `undefined` if it failed before there was any. */
  readonly work: Work | undefined;
  readonly dueAt: number;
  readonly retryAt: number;
}

/** From so many failures in a row on a place counts as failing. */
export const FAILURES_MAX = 7;
/** Writes that were stopped wait out the delays until then, 16 s in all: well short of when they are refused. */
const DELAY_MS = 125;
const DELAY_MS_MAX = 60_000;

/** See the module. */
export class FailingPlaces {
  readonly #clock: Clock;
  readonly #failures = new Map<string, Failure>();

  /** Begins without failures. */
  constructor(clock: Clock) {
    this.#clock = clock;
  }

  /** Notes a failure and returns it, and the delays after which the place should be looked at. */
  note(
    { shard, family }: Place,
    work: Work | undefined,
    cause: unknown,
  ): { readonly failing: FailingPlace; readonly delaysMs: readonly number[] } {
    const key = placeKey({ shard, family });
    const failures = (this.#failures.get(key)?.failing.failures ?? 0) + 1;
    const delayMs = Math.min(DELAY_MS * 2 ** (failures - 1), DELAY_MS_MAX);
    const now = this.#clock.monotonic();
    const error = isError(cause) ? cause.message : String(cause);
    // Users are shown it.
    const failing: FailingPlace = Object.freeze({ shard, family: family.record.name, failures, error });
    this.#failures.set(key, {
      place: { shard, family },
      failing,
      work,
      dueAt: now + delayMs,
      retryAt: now + 2 * delayMs,
    });
    return { failing, delaysMs: [delayMs, 2 * delayMs] };
  }

  /** Notes that a job was carried out. Returns what that ended, if it counted as failing. */
  noteSuccess(place: Place, work: Work): FailingPlace | undefined {
    const failure = this.#failures.get(placeKey(place));
    if (failure === undefined || (failure.work !== undefined && !sharesInput(failure.work, inputsOf(work))))
      return undefined;
    return this.#end(failure);
  }

  /** Notes that nothing is due in a place. Returns what that ended, if it counted as failing. */
  noteCalm(place: Place): FailingPlace | undefined {
    const failure = this.#failures.get(placeKey(place));
    return failure === undefined || failure.work !== undefined ? undefined : this.#end(failure);
  }

  /**
   * Looks at the files of the places that failed; `filesOf` returns `undefined` for a shard that is gone, which is forgotten. Returns what
   * ended meanwhile and counted as failing.
   */
  noteFiles(filesOf: (place: Place) => readonly CompactionFile[] | undefined): FailingPlace[] {
    return [...this.#failures].flatMap(([key, failure]) => {
      const files = filesOf(failure.place);
      if (files === undefined) this.#failures.delete(key);
      if (files === undefined || failure.work === undefined || sharesInput(failure.work, files)) return [];
      return this.#end(failure) ?? [];
    });
  }

  /** Tells whether the place may be worked on. */
  isDue(place: Place): boolean {
    const failure = this.#failures.get(placeKey(place));
    return failure === undefined || this.#clock.monotonic() >= failure.dueAt;
  }

  /** Returns the work that failed in a place and is not to be tried again yet. */
  leftAlone(place: Place): readonly Work[] {
    const failure = this.#failures.get(placeKey(place));
    if (failure?.work === undefined || this.#clock.monotonic() >= failure.retryAt) return [];
    return [failure.work];
  }

  /** Returns the places that failed {@link FAILURES_MAX} times in a row or more. */
  list(): readonly FailingPlace[] {
    const all = [...this.#failures.values()].map(({ failing }) => failing);
    return all.filter(({ failures }) => failures >= FAILURES_MAX);
  }

  #end({ place, failing }: Failure): FailingPlace | undefined {
    this.#failures.delete(placeKey(place));
    return failing.failures >= FAILURES_MAX ? failing : undefined;
  }
}

function sharesInput(work: Work, files: readonly CompactionFile[]): boolean {
  const ids = new Set(inputsOf(work).map((file) => file.id));
  return files.some((file) => ids.has(file.id));
}
