/**
 * Rows as programs have them, and how they are read.
 *
 * Invariants:
 * - Different numbers have different keys, and no key begins with another.
 */
import { createHash } from 'node:crypto';
import { MANY_KEYS, READ_CALLERS, SHORT_SCAN_ROWS } from '../peers/workloads.ts';

/** What the rows of a store are like. */
export interface Shape {
  readonly title: string;
  /** Whether Clortho is given bytes, not texts. */
  readonly isBinary?: boolean;
  readonly valueBytes: number;
  keyOf(number: number): string;
}

/** So many rows are read often. */
export const HOT_ROWS = 1000;

/** The titles of the ways to read. */
export const READINGS: Readonly<Record<'hot' | 'any' | 'missing' | 'many' | 'scan', string>> = {
  hot: `get of ${HOT_ROWS} keys, ${READ_CALLERS} callers`,
  any: '… of any key',
  missing: '… of keys that are not there',
  many: `getMany of ${MANY_KEYS}`,
  scan: `scans of ${SHORT_SCAN_ROWS}`,
};

/** All of them; the first is that of the other benchmarks. */
export const SHAPES: readonly Shape[] = [
  { title: 'Keys of 16 bytes', isBinary: true, valueBytes: 100, keyOf: counter },
  { title: 'Keys of 16 bytes', isBinary: true, valueBytes: 1000, keyOf: counter },
  { title: 'Keys of 16 bytes', isBinary: true, valueBytes: 8000, keyOf: counter },
  { title: 'Texts of 36 random characters', valueBytes: 300, keyOf: (number) => digest(number).slice(0, 36) },
  { title: 'Paths of 101 characters', valueBytes: 100, keyOf: path },
  { title: 'Texts that are not ASCII', valueBytes: 100, keyOf: (number) => `顧客/注文/${counter(number)}` },
  {
    title: 'Keys of 320 bytes',
    isBinary: true,
    valueBytes: 100,
    keyOf: (number) => digest(number).repeat(5),
  },
];

function counter(number: number): string {
  return `user${digits(number, 12)}`;
}

function digest(number: number): string {
  return createHash('sha256').update(String(number)).digest('hex');
}

/** Neighbours differ in their last characters, and the keys of a block far before them. */
function path(number: number): string {
  const device = `tenants/tenant-${digits(number % 5, 4)}/regions/eu-central-1/devices/sensor-${digits(number % 999, 6)}`;
  return `${device}/measurements/temperature/${digits(number, 13)}`;
}

function digits(number: number, count: number): string {
  return String(number).padStart(count, '0');
}
