/**
 * What scans hand out, and the memory of their rows. They are plain objects, but not of literals.
 *
 * Once most of a hundred objects of a literal outlived a collection, V8 makes all that follow in old space (see `emptyArray`). For rows
 * it takes one caller that keeps them, or a full collection under way when the first ones are made; every scan after that takes up to
 * twice as long. Objects of constructors are not counted so.
 */
import { Slabs } from '@clortho/base';
import type { OwnBytes, ScanRow } from '../api.ts';

type Writable<T> = { -readonly [Field in keyof T]: T[Field] };

const SLAB_BYTES = 128 * 1024;
/** Rows that take more have memory of their own, so that little of a slab is left over. */
const SHARED_BYTES_MAX = SLAB_BYTES / 4;

const slabs = new Slabs(SLAB_BYTES);
const NO_BYTES = new Uint8Array(0);

const Row = plain(
  function (this: Writable<ScanRow>, key: OwnBytes, value: OwnBytes, timestamp: number) {
    this.key = key;
    this.value = value;
    this.timestamp = timestamp;
  },
  [NO_BYTES, NO_BYTES, Number.MAX_SAFE_INTEGER],
);

const Result = plain(
  function (this: { value: unknown; done: boolean }, done: boolean) {
    this.value = undefined;
    this.done = done;
  },
  [true],
);

/** Returns what so many bytes of rows are cut from: the slabs that all share, or one that has just enough. */
export function roomFor(bytes: number): Slabs {
  return bytes <= SHARED_BYTES_MAX ? slabs : new Slabs(bytes + 1);
}

/** Returns a row. */
export function scanRow(key: OwnBytes, value: OwnBytes, timestamp: number): ScanRow {
  return new Row(key, value, timestamp);
}

/** Returns the result of an iterator that yields `value`. */
export function yielded<T>(value: T): IteratorYieldResult<T> {
  const result = new Result(false);
  // Set here, so that the compiler knows the shape: otherwise a promise of the result looks for its `then`, a twentieth of a scan.
  result.value = value;
  return result as IteratorYieldResult<T>;
}

/** Returns the result of an iterator that has ended. */
export function finished(): IteratorReturnResult<undefined> {
  return new Result(true) as IteratorReturnResult<undefined>;
}

/** Returns a constructor of objects that nothing tells from those of a literal. It holds one, made of `blank`, for the reason that classes do (see `blankOf`). */
function plain<T, Given extends unknown[]>(
  fill: (this: T, ...given: Given) => void,
  blank: NoInfer<Given>,
): new (
  ...given: Given
) => T {
  fill.prototype = Object.prototype;
  const Plain = fill as unknown as new (...given: Given) => T;
  return Object.assign(Plain, { blank: new Plain(...blank) });
}
