/** Which keys a file may show: those within its bounds, whatever else its object holds. */
import { compareBytes, type KeyInterval } from '@clortho/base';
import type { FileEntry } from '@clortho/manifest';
import type { Sst, SstCursor, SstCursorOptions } from '@clortho/sst';

/** Returns a cursor over the rows of `sst` that `file`, which may be a part of it, shows; within the bounds of `options` too. */
export function cursorWithin(sst: Sst, file: FileEntry, options?: SstCursorOptions): SstCursor {
  if (!isCut(file, sst.summary)) return sst.cursor(options);
  const lower = options?.lower !== undefined && isFromLower(file, options.lower) ? options.lower : file.lower;
  const upper =
    options?.upper !== undefined && isBelowUpper(file, options.upper) ? options.upper : file.upper;
  return sst.cursor({ ...options, lower, upper });
}

/** Tells whether the bounds of a file hide rows of its object. */
export function isCut(file: Pick<FileEntry, 'lower' | 'upper'>, { minKey, maxKey }: Sst['summary']): boolean {
  return !isFromLower(file, minKey) || !isBelowUpper(file, maxKey);
}

/** Tells whether `key` lies within the bounds of the file. */
export function holdsKey(file: Pick<FileEntry, 'lower' | 'upper'>, key: Uint8Array): boolean {
  return isFromLower(file, key) && isBelowUpper(file, key);
}

/** Tells whether the bounds of the file and the interval have keys in common. */
export function overlaps(file: Pick<FileEntry, 'lower' | 'upper'>, { start, end }: KeyInterval): boolean {
  return (end === undefined || compareBytes(file.lower, end) < 0) && isBelowUpper(file, start);
}

/** Tells whether the bounds of the file lie within the interval. */
export function isInside(
  { lower, upper }: Pick<FileEntry, 'lower' | 'upper'>,
  { start, end }: KeyInterval,
): boolean {
  if (compareBytes(start, lower) > 0) return false;
  return end === undefined || (upper !== undefined && compareBytes(upper, end) <= 0);
}

/** Tells whether `key` lies at or above the lower bound of the file. */
export function isFromLower(file: Pick<FileEntry, 'lower'>, key: Uint8Array): boolean {
  return compareBytes(file.lower, key) <= 0;
}

/** Tells whether `key` lies below the upper bound of the file. */
export function isBelowUpper(file: Pick<FileEntry, 'upper'>, key: Uint8Array): boolean {
  return file.upper === undefined || compareBytes(key, file.upper) < 0;
}

/** Tells whether `key` lies between the first and the last row of a file: bounds that were shortened may be those of all its neighbours. */
export function spans({ summary }: Sst, key: Uint8Array): boolean {
  return compareBytes(summary.minKey, key) <= 0 && compareBytes(key, summary.maxKey) <= 0;
}
