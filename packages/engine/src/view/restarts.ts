/**
 * When a read that failed starts over, and on which view.
 *
 *     a file is gone      the newest view still lists it     CLORTHO_CORRUPT
 *                         it was replaced                    again on that view; after eight times CLORTHO_UNAVAILABLE
 *     a file is damaged   once more on the same view for each damage: it may have come so, and is not on disk any more
 *
 * Invariant: a store is never called corrupt because others were faster than its reader.
 */
import { abortable, ClorthoError, isClorthoError } from '@clortho/base';
import { VanishedFile } from '../cache/stored-files.ts';
import type { StoreView } from './store-view.ts';

/** How often a read starts over because what it needs was replaced under it, before it gets any further. */
export const RESTARTS_MAX = 8;

/** Who knows what has become of a file. */
export interface NewerViews {
  /** Returns a newer view after `lost` vanished, or throws it. */
  replace(lost: VanishedFile): Promise<StoreView>;
}

/** Returns the view on which a read of `view` that has failed starts over; throws if that is not worth it. `restarts` has the reasons so far, and gets this one. */
export async function viewAfter(
  source: NewerViews,
  error: unknown,
  view: StoreView,
  restarts: string[],
  signal: AbortSignal | undefined,
): Promise<StoreView> {
  if (error instanceof VanishedFile) {
    const newer = await abortable(source.replace(error), signal);
    if (restarts.push(error.message) > RESTARTS_MAX) throw outrun(error);
    return newer;
  }
  if (startsOverFor(error, restarts)) return view;
  throw error;
}

/** Tells whether work starts over for an error: for damage that is not among `restarts` yet, which get it. */
export function startsOverFor(error: unknown, restarts: string[]): boolean {
  if (error instanceof VanishedFile) return false;
  const isNew = isClorthoError(error, 'CLORTHO_CORRUPT') && !restarts.includes(error.message);
  return isNew && restarts.push(error.message) <= RESTARTS_MAX;
}

/** Returns the error of a read that has started over as often as it may, each time for another reason. */
export function outrun(cause: unknown): ClorthoError {
  return new ClorthoError(
    'CLORTHO_UNAVAILABLE',
    `the store changes faster than it is read; try again, call gc less often, or read a snapshot: restarts=${RESTARTS_MAX}`,
    { cause },
  );
}
