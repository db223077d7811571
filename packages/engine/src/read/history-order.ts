/**
 * The order in which a lookup asks the files of History. Lives of a key follow each other, so of those that end after the time of a read, the
 * first to end is the only one that may have begun by then.
 *
 *     lives      [──1──)[───2───)[─3─)[────4────)[─5─)
 *     files      │  ended before │   asked first │ then │ …
 *                           as of ┘
 *
 * Invariants:
 * - It is an order and no more: files may overlap in their ends, and a lookup goes on until it has its version.
 */
import type { FileEntry } from '@clortho/manifest';

const ordered = new WeakMap<readonly FileEntry[], readonly FileEntry[]>();

/** Returns the files of History by the last ends of their rows. Sorts them once: `history` must not change. */
export function byLastEnd(history: readonly FileEntry[]): readonly FileEntry[] {
  let files = ordered.get(history);
  if (files === undefined) {
    files = history.toSorted((left, right) => left.maxEndTimestamp - right.maxEndTimestamp);
    ordered.set(history, files);
  }
  return files;
}
