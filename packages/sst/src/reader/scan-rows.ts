/** Scans of one file: rows as objects, for callers that do not need the cursor's speed. */
import { abortable, ClorthoError, copyBytes, intervalOf } from '@clortho/base';
import { checkAsOf, checkBytes } from '../arguments.ts';
import { BLOCKED, ROW, type Row, type Step } from '../row.ts';
import type { RangeDeleteIndex } from './range-delete-index.ts';
import type { SstScanOptions } from './scan-options.ts';
import type { Sst } from './sst.ts';
import { isVisible, LATEST, rowOf, showsKey } from './visible.ts';

const READ_AHEAD_BYTES = 256 * 1024;
const BOUNDS = ['gt', 'gte', 'lt', 'lte', 'prefix'] as const;

/** Yields what is visible at the time asked for, one row per key, in order of keys. */
export async function* scanRows(
  sst: Sst,
  ranges: RangeDeleteIndex | undefined,
  options: SstScanOptions,
): AsyncGenerator<Row, void, undefined> {
  const { reverse = false, limit = Number.POSITIVE_INFINITY, asOf = LATEST, mayMatch, signal } = options;
  if (!(limit >= 0)) throw new ClorthoError('CLORTHO_INVALID', `limit is not a count: limit=${limit}`);
  checkAsOf(asOf);
  for (const name of BOUNDS) if (options[name] !== undefined) checkBytes(name, options[name]);
  const readAheadBytes = options.readAheadBytes ?? READ_AHEAD_BYTES;
  const { start: lower, end: upper } = intervalOf(options);
  // Not a cursor of that time: it would pass over a version that has ended, and show the one before.
  const cursor = sst.cursor({
    lower,
    upper,
    mayMatch,
    readAheadBytes,
    needed: asOf < LATEST ? { upTo: asOf } : undefined,
  });
  const arrived = async (first: Step): Promise<boolean> => {
    let step = first;
    while (step === BLOCKED) step = await abortable(cursor.load(signal), signal);
    return step === ROW;
  };
  const move = (): Step =>
    reverse ? cursor.previous(asOf) : cursor.next(cursor.timestamp > asOf ? asOf : Number.NEGATIVE_INFINITY);
  let left = limit;
  /** A view of its block: the key of a row is the consumer's to change. */
  let key: Uint8Array | undefined;
  /** Backwards the newest version of a key comes last: it waits here for what follows. */
  let newest: Row | undefined;
  try {
    let more = left > 0 && (await arrived(reverse ? cursor.seekLast() : cursor.seekFirst()));
    for (; more && left > 0; more = left > 0 && (await arrived(move()))) {
      if (cursor.timestamp > asOf) continue;
      const same = key !== undefined && showsKey(cursor, key);
      if (!same) {
        key = cursor.keyBytes.subarray(cursor.keyStart, cursor.keyEnd);
        if (newest !== undefined) {
          left -= 1;
          yield newest;
          newest = undefined;
        }
      }
      if (reverse || !same) {
        newest = isVisible(cursor, ranges, asOf)
          ? rowOf(cursor, copyBytes(cursor.keyBytes, cursor.keyStart, cursor.keyEnd))
          : undefined;
      }
      if (!reverse && newest !== undefined) {
        left -= 1;
        yield newest;
        newest = undefined;
      }
    }
    if (newest !== undefined && left > 0) yield newest;
  } finally {
    cursor.release();
  }
}
