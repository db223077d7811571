/** What a merge of blocks is told: where rows go, and which versions stay. Times are in the unit of the timestamps. */
import { ClorthoError } from '@clortho/base';
import { ENCODED_BLOCK_BYTES_MAX } from '../assembly/block-workshop.ts';
import { RangeDeleteIndex } from '../reader/range-delete-index.ts';

/** The most inputs of a merge: each may need room for the largest block there is. */
export const LANES_MAX = 16;
/** The most windows: each may have a block in progress. */
export const WINDOWS_MAX = 64;
/** What is merged into, by the numbers of `assembly/merge.ts`. */
export const TARGETS = ['delta', 'base', 'history'] as const;

/** See the module. */
export interface BlockMergeOptions {
  /** How many inputs there are: 1 to {@link LANES_MAX}. */
  readonly lanes: number;
  /** How large the blocks are that come out: 1 byte to 1 MiB. */
  readonly blockBytes: number;
  readonly codec: 'none' | 'lz4';
  /**
   * - `delta`: rows stay as they are, in stream 0; the newest of a key always does. With a `horizon` of `-Infinity` all do, and may be operands.
   * - `base`: deletes vanish. A version that nothing ends goes to stream 0; the others get their ends, and go to the streams of those windows.
   * - `history`: rows have ended, and go to the streams of their windows as they are.
   */
  readonly into: (typeof TARGETS)[number];
  /** Versions are needed if they are visible after `horizon` or at one of `pins`. */
  readonly horizon: number;
  readonly pins: readonly number[];
  /** They end the versions below them, but not into history. They are in no block: whoever writes delta adds them to its files. */
  readonly rangeDeletes?: RangeDeleteIndex | undefined;
  /** So many of the newest puts of a key are needed, whatever their times. Default: none. */
  readonly versions?: number | undefined;
  /** A version is visible for so long at most, a positive integer. Default: until it ends. */
  readonly ttl?: number | undefined;
  /** Into base: the newest version is needed as well if it is visible after this. Default: `horizon`. */
  readonly newestHorizon?: number | undefined;
  /** Into base: lower timestamps in stream 0 are raised to this one. Default: none are. */
  readonly timestampMin?: number | undefined;
  /** The least end of each window, ascending, 1 to {@link WINDOWS_MAX}; window i is stream 1 + i. The first has earlier ends, too. Default: one. */
  readonly windows?: readonly number[] | undefined;
}

/** Throws `CLORTHO_INVALID` for an option out of bounds. */
export function checkMergeOptions(options: BlockMergeOptions): void {
  const { lanes, blockBytes, codec, into, horizon, pins, rangeDeletes } = options;
  const { versions = 0, ttl = 1, newestHorizon = 0, timestampMin = 0, windows = [0] } = options;
  check(isUpTo(lanes, LANES_MAX), `1 to ${LANES_MAX} lanes`, `lanes=${lanes}`);
  check(isUpTo(blockBytes, ENCODED_BLOCK_BYTES_MAX), 'blocks of 1 byte to 1 MiB', `blockBytes=${blockBytes}`);
  check(codec === 'none' || codec === 'lz4', 'none or lz4', `codec=${codec}`);
  check(TARGETS.includes(into), 'delta, base or history', `into=${into}`);
  check(isNumber(horizon), 'a time', `horizon=${horizon}`);
  check(Array.isArray(pins) && pins.every(isNumber), 'an array of times', 'pins');
  check(rangeDeletes === undefined || rangeDeletes instanceof RangeDeleteIndex, 'an index', 'rangeDeletes');
  check(isNumber(versions) && versions >= 0, 'a count', `versions=${versions}`);
  check(isUpTo(ttl, Number.MAX_VALUE), 'a positive integer', `ttl=${ttl}`);
  check(isNumber(newestHorizon), 'a time', `newestHorizon=${newestHorizon}`);
  check(
    isNumber(timestampMin) && timestampMin <= Number.MAX_SAFE_INTEGER,
    'a timestamp',
    `timestampMin=${timestampMin}`,
  );
  check(areWindows(windows), `1 to ${WINDOWS_MAX} ascending times`, 'windows');
}

function check(isValid: boolean, wanted: string, option: string): void {
  if (!isValid) throw new ClorthoError('CLORTHO_INVALID', `a merge of blocks takes ${wanted}: ${option}`);
}

function areWindows(ends: readonly number[]): boolean {
  if (!Array.isArray(ends) || !isUpTo(ends.length, WINDOWS_MAX)) return false;
  return ends.every((end, at) => isNumber(end) && (at === 0 || end > ends[at - 1]));
}

function isUpTo(count: number, max: number): boolean {
  return Number.isInteger(count) && count >= 1 && count <= max;
}

function isNumber(value: number): boolean {
  return typeof value === 'number' && !Number.isNaN(value);
}
