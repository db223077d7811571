/** Rows in one piece of memory, each at the place that its key names: nothing is searched, and no garbage collection has to look at them. */
import { KEY_BYTES, VALUE_BYTES } from '../../workload/rows.ts';
import type { Driver, Key, Row } from '../driver.ts';

const ROW_BYTES = KEY_BYTES + VALUE_BYTES;
const ROWS_FIRST = 2 ** 20;
/** A scan gives others their turn after so long, as Clortho does, and looks at the clock after so many rows. */
const TURN_MS = 1;
const ROWS_PER_LOOK = 256;

/** See the module. */
export class PlacedRows {
  #bytes = new Uint8Array(ROWS_FIRST * ROW_BYTES);

  /** Copies a row. */
  set(key: Key, value: Uint8Array): void {
    const start = numberOfKey(key) * ROW_BYTES;
    if (start + ROW_BYTES > this.#bytes.length) {
      const larger = new Uint8Array(2 * start + 2 * ROW_BYTES);
      larger.set(this.#bytes);
      this.#bytes = larger;
    }
    this.#bytes.set(key as Uint8Array, start);
    this.#bytes.set(value, start + KEY_BYTES);
  }

  /** A row that was never written has no key. */
  get(key: Key): Uint8Array | undefined {
    const start = numberOfKey(key) * ROW_BYTES;
    if (!(this.#bytes[start] as number)) return undefined;
    return this.#bytes.subarray(start + KEY_BYTES, start + ROW_BYTES);
  }

  /** Returns the row in a place; `undefined` behind the last one. */
  at(place: number): { readonly key: Uint8Array; readonly value: Uint8Array } | undefined {
    const start = place * ROW_BYTES;
    if (!this.#bytes[start]) return undefined;
    const valueStart = start + KEY_BYTES;
    return {
      key: this.#bytes.subarray(start, valueStart),
      value: this.#bytes.subarray(valueStart, start + ROW_BYTES),
    };
  }
}

/** Returns how a kernel that has these rows is read. */
export function readsOf(rows: PlacedRows): Pick<Driver, 'keys' | 'get' | 'getMany' | 'scan' | 'scanFrom'> {
  return {
    keys: 'bytes',
    get: (key) => rows.get(key),
    getMany: (keys) => keys.map((key) => rows.get(key)),
    async scan(visit) {
      let turned = performance.now();
      let visited = 0;
      for await (const { key, value } of new Scan(rows)) {
        visit(key, value);
        visited += 1;
        if (visited % ROWS_PER_LOOK !== 0 || performance.now() - turned < TURN_MS) continue;
        await new Promise((resolve) => setImmediate(resolve));
        turned = performance.now();
      }
    },
    scanFrom: () => Promise.reject(new Error('only points are read')),
  };
}

/** Visits rows that lie back to back. */
export function visitRows(bytes: Uint8Array, visit: (key: Uint8Array, value: Uint8Array) => void): void {
  for (let start = 0; start < bytes.length; start += ROW_BYTES) {
    const valueStart = start + KEY_BYTES;
    visit(bytes.subarray(start, valueStart), bytes.subarray(valueStart, start + ROW_BYTES));
  }
}

/** Rows one by one, without gaps: a promise, a row and two views each, as whoever iterates over a store has them. */
class Scan implements AsyncIterableIterator<Row, undefined> {
  readonly #rows: PlacedRows;
  #next = 0;

  constructor(rows: PlacedRows) {
    this.#rows = rows;
  }

  next(): Promise<IteratorResult<Row, undefined>> {
    const value = this.#rows.at(this.#next++);
    return Promise.resolve(value === undefined ? { value, done: true } : { value, done: false });
  }

  [Symbol.asyncIterator](): this {
    return this;
  }
}

/** Returns the number of a row, in which its key ends. */
export function numberOfKey(key: Key): number {
  let number = 0;
  for (let at = 4; at < KEY_BYTES; at += 1) number = number * 10 + ((key as Uint8Array)[at] as number) - 48;
  return number;
}
