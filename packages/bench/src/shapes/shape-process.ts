/** A process that loads rows of one shape into one store, and reads them in every way. Rows have even numbers. */
import { type Random, randomBelow, seededRandom } from '@clortho/base';
import type { Driver, Key, Value } from '../peers/driver.ts';
import { importPeer, peerNamed } from '../peers/peers.ts';
import { callFor } from '../peers/run/callers.ts';
import { comeToRest } from '../peers/run/come-to-rest.ts';
import { checkAbsent } from '../peers/run/dataset.ts';
import { KEEP_MS } from '../peers/run/opening.ts';
import { measured } from '../peers/run/sample.ts';
import { BATCH_ROWS, MANY_KEYS, READ_CALLERS, SHORT_SCAN_ROWS } from '../peers/workloads.ts';
import { beSubject } from '../workload/subject.ts';
import { HOT_ROWS, type READINGS, SHAPES, type Shape } from './shapes.ts';

/** What the process is told; `shape` is a place in {@link SHAPES}. */
export interface ShapeSetup {
  readonly peer: string;
  readonly folder: string;
  readonly shape: number;
  /** Of all keys and values. */
  readonly bytes: number;
  readonly seconds: number;
  readonly seed: number;
}

type Works = Record<keyof typeof READINGS, (seconds: number) => Promise<number>>;

await beSubject(async (given) => {
  const { peer, folder, shape: place, bytes, seconds, seed } = given as ShapeSetup;
  const shape = SHAPES[place] as Shape;
  const driver = await (await importPeer(peerNamed(peer)))({ folder, durable: false, keepMs: KEEP_MS });
  const rows = Math.max(HOT_ROWS, Math.floor(bytes / (Buffer.byteLength(shape.keyOf(0)) + shape.valueBytes)));
  const random = seededRandom(seed);
  const keyOf = (number: number): Key => {
    // By way of bytes a text is flat, as one that was parsed.
    const key = Buffer.from(shape.keyOf(number));
    return shape.isBinary && driver.keys === 'bytes' ? key : key.toString();
  };
  for (let from = 0; from < rows; from += BATCH_ROWS) {
    const numbers = Array.from({ length: Math.min(BATCH_ROWS, rows - from) }, (_, at) => 2 * (from + at));
    await driver.write(
      numbers.map((number) => ({ key: keyOf(number), value: valueOf(shape, number, random) })),
    );
  }
  const asked = Array.from({ length: rows }, () => 2 * randomBelow(random, rows));
  const works = worksOf(driver, shape, asked, keyOf);
  await comeToRest();
  await driver.scan(() => undefined);
  return {
    round: (reading) => measured(() => works[reading as keyof Works](seconds)),
    end: () => driver.close(),
  };
});

/** Its number, noise up to the middle, and zeros. */
function valueOf({ valueBytes }: Shape, number: number, random: Random): Uint8Array {
  const value = Buffer.alloc(valueBytes);
  for (let at = 0; at < valueBytes / 2; at += 4) value.writeUInt32LE(at === 0 ? number : random.uint32(), at);
  return value;
}

/** Returns how many rows are left from each of the last ones on, by its number. */
function lastRows({ keyOf }: Shape, rows: number): Map<number, number> {
  const all = Array.from({ length: rows }, (_, row) => ({ number: 2 * row, key: keyOf(2 * row) }));
  all.sort((left, right) => (left.key < right.key ? 1 : -1));
  return new Map(all.slice(0, SHORT_SCAN_ROWS).map(({ number }, at) => [number, at + 1]));
}

function worksOf(
  driver: Driver,
  shape: Shape,
  asked: readonly number[],
  keyOf: (number: number) => Key,
): Works {
  const present = asked.map(keyOf);
  const absent = asked.map((number) => keyOf(number + 1));
  const nearEnd = lastRows(shape, asked.length);
  const check = (value: Value, at: number): void => {
    const number = asked[at] as number;
    if (
      value?.length !== shape.valueBytes ||
      value[0] !== (number & 0xff) ||
      value[1] !== ((number >> 8) & 0xff)
    )
      throw new Error(`a wrong value for row ${number}`);
  };
  /** Each round goes on where the last one ended. */
  const cycling = <T>(
    callers: number,
    count: number,
    read: (at: number) => T | Promise<T>,
    look?: (answer: T, at: number) => void,
  ) => {
    let begun = 0;
    return async (seconds: number): Promise<number> => {
      const calls = await callFor(
        callers,
        seconds,
        (call) => read((begun + call) % count),
        (answer, call) => look?.(answer, (begun + call) % count),
      );
      begun += calls;
      return calls;
    };
  };
  const get = (at: number): Value | Promise<Value> => driver.get(present[at] as Key);
  return {
    hot: cycling(READ_CALLERS, HOT_ROWS, get, check),
    any: cycling(READ_CALLERS, asked.length, get, check),
    missing: cycling(READ_CALLERS, asked.length, (at) => driver.get(absent[at] as Key), checkAbsent),
    many: cycling(
      1,
      Math.floor(asked.length / MANY_KEYS),
      (at) => driver.getMany(present.slice(at * MANY_KEYS, (at + 1) * MANY_KEYS)),
      (values, at) => {
        for (let index = 0; index < MANY_KEYS; index += 1) check(values[index], at * MANY_KEYS + index);
      },
    ),
    scan: cycling(1, asked.length, async (at) => {
      let rows = 0;
      await driver.scanFrom(present[at] as Key, SHORT_SCAN_ROWS, (_, value) => {
        if (rows++ === 0) check(value, at);
      });
      if (rows !== (nearEnd.get(asked[at] as number) ?? SHORT_SCAN_ROWS))
        throw new Error(`a scan gave ${rows} rows`);
    }),
  };
}
