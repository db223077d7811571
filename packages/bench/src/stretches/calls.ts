/** Calls that are large, or many at once: what the comparison with other stores does not have. */
import { type Random, randomBelow } from '@clortho/base';
import type { Operation, Store } from '@clortho/engine';
import { keyOf, valueOf } from '../workload/rows.ts';

/** Where the rows of a store are when a call is made. */
export type Rows = 'none' | 'just written' | 'cached' | 'in files';

/** What is measured. */
export interface Call {
  readonly name: string;
  readonly rows: Rows;
  /** Makes the arguments, and what else has to be there; returns the call. */
  prepare(store: Store, draw: Draw): Begin | Promise<Begin>;
}

type Begin = () => Promise<unknown>;

const LARGE_BYTES = 2 ** 20;
const DEPTH = 12;

/** Draws arguments for a store of so many rows. */
export class Draw {
  readonly #random: Random;
  readonly #rows: number;

  constructor(random: Random, rows: number) {
    this.#random = random;
    this.#rows = rows;
  }

  /** Returns keys that the store has. */
  keys(count: number): Uint8Array[] {
    return Array.from({ length: count }, () => keyOf(randomBelow(this.#random, this.#rows)));
  }

  /** Returns puts of keys. */
  puts(keys: readonly (Uint8Array | string)[]): Operation[] {
    return keys.map((key) => ({ type: 'put', key, value: valueOf(this.#random) }));
  }

  /** Returns keys of a few tenants and days, which differ only behind those. */
  paths(count: number): string[] {
    const below = (bound: number): number => randomBelow(this.#random, bound);
    return Array.from(
      { length: count },
      () => `tenant-${below(4)}/orders/2026-12-2${below(3)}/${below(1e9)}`,
    );
  }

  /** Returns keys of one deep folder, and one of each folder above it. */
  deepPaths(count: number): string[] {
    const folderOf = (at: number): string => 'a-folder/'.repeat(Math.min(at, DEPTH));
    return Array.from({ length: count }, (_, at) => `${folderOf(at)}${randomBelow(this.#random, 1e9)}`);
  }

  /** Returns about so many MiB of JSON. */
  text(mib: number): Uint8Array {
    const record = (): string => `{"id":${randomBelow(this.#random, 1e9)},"state":"shipped"}`;
    return Buffer.from(Array.from({ length: (mib * LARGE_BYTES) / 35 }, record).join());
  }

  /** Returns puts of keys with a MiB of noise each. */
  largePuts(keys: readonly Uint8Array[]): Operation[] {
    const value = new Uint8Array(
      Uint32Array.from({ length: LARGE_BYTES / 4 }, () => this.#random.uint32()).buffer,
    );
    return keys.map((key) => ({ type: 'put', key, value }));
  }
}

/** All of them. */
export const CALLS: readonly Call[] = [
  reading('getMany of 1,000 keys', 'just written', 1000, (store, keys) => store.getMany(keys)),
  reading('getMany of 1,000 keys', 'in files', 1000, (store, keys) => store.getMany(keys)),
  atOnce('1,000 gets', 'just written', 1000, (store, key) => store.get(key)),
  atOnce('1,000 gets', 'in files', 1000, (store, key) => store.get(key)),
  atOnce('20,000 gets', 'cached', 20_000, (store, key) => store.get(key)),
  atOnce('20,000 gets of the latest', 'cached', 20_000, (store, key) =>
    store.get(key, { atLeast: 'latest' }),
  ),
  atOnce('10,000 scans of 10', 'cached', 10_000, async (store, gte) => {
    for await (const _ of store.scan({ gte, limit: 10 }));
  }),
  {
    name: '50 gets of a MiB, at once',
    rows: 'none',
    async prepare(store, draw) {
      const keys = draw.keys(50);
      await store.write(draw.largePuts(keys));
      return () => Promise.all(keys.map((key) => store.get(key)));
    },
  },
  writing('a batch of 200,000 rows', (draw) => draw.puts(draw.keys(200_000))),
  writing('… whose keys are paths', (draw) => draw.puts(draw.paths(200_000))),
  writing(`… ${DEPTH} folders deep`, (draw) => draw.puts(draw.deepPaths(200_000))),
  {
    name: '250 batches of 1,000 rows, at once',
    rows: 'none',
    prepare(store, draw) {
      const batches = Array.from({ length: 250 }, () => draw.puts(draw.keys(1000)));
      return () => Promise.all(batches.map((batch) => store.write(batch)));
    },
  },
  writing('a batch of 50 values of a MiB', (draw) => draw.largePuts(draw.keys(50))),
  writing('a value of 4 MiB of JSON', (draw) => [{ type: 'put', key: 'large', value: draw.text(4) }]),
  writing('… by deflate', (draw) => [{ type: 'put', family: 'dense', key: 'large', value: draw.text(4) }]),
  writing('20,000 appends to one key', () =>
    Array.from({ length: 20_000 }, (_, at) => ({
      type: 'merge',
      family: 'lists',
      key: 'list',
      value: `${at},`,
    })),
  ),
  writing('5,000 range deletes', (draw) =>
    draw.keys(5000).map((start) => ({ type: 'deleteRange', start, end: Uint8Array.of(...start, 0) })),
  ),
  { name: 'warm', rows: 'in files', prepare: (store) => () => store.warm() },
  {
    name: 'warm of 16 ranges, at once',
    rows: 'in files',
    prepare(store, draw) {
      const bounds = draw.keys(15).sort(Buffer.compare);
      const ranges = [undefined, ...bounds].map((gte, at) => ({ gte, lt: bounds[at] }));
      return () => Promise.all(ranges.map((range) => store.warm(range)));
    },
  },
  { name: 'verify', rows: 'in files', prepare: (store) => () => store.verify() },
];

function reading(
  name: string,
  rows: Rows,
  count: number,
  read: (store: Store, keys: readonly Uint8Array[]) => Promise<unknown>,
): Call {
  return {
    name,
    rows,
    prepare(store, draw) {
      const keys = draw.keys(count);
      return () => read(store, keys);
    },
  };
}

function atOnce(
  name: string,
  rows: Rows,
  count: number,
  read: (store: Store, key: Uint8Array) => Promise<unknown>,
): Call {
  return reading(`${name}, at once`, rows, count, (store, keys) =>
    Promise.all(keys.map((key) => read(store, key))),
  );
}

function writing(name: string, operationsOf: (draw: Draw) => Operation[]): Call {
  return {
    name,
    rows: 'none',
    prepare(store, draw) {
      const operations = operationsOf(draw);
      return () => store.write(operations);
    },
  };
}
