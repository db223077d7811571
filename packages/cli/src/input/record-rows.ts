/** From records to rows: which column is the key, and what becomes the value. */
import { ClorthoError } from '@clortho/base';
import type { SourceRecord } from './read-records.ts';

/** A key and a value. */
export interface LoadedRow {
  readonly key: string;
  readonly value: string;
}

/** A double keeps 15 digits, unless it is very small or very large. */
const MAY_BE_ROUNDED = /[\d.]{16}|\d[eE]/;

/** Returns the row of a record: the column `valueColumn`, or without one the whole record as JSON. */
export function rowOf(record: SourceRecord, keyColumn: string, valueColumn: string | undefined): LoadedRow {
  const key = textOf(record, keyColumn);
  // All records without a key would become one row.
  if (record.fields[keyColumn] === null)
    throw new ClorthoError(
      'CLORTHO_INVALID',
      `the record has no key, it is null: column=${keyColumn} line=${record.line}`,
    );
  return {
    key,
    value:
      valueColumn === undefined
        ? (record.json ?? JSON.stringify(record.fields))
        : textOf(record, valueColumn),
  };
}

function textOf({ line, fields, json = '' }: SourceRecord, column: string): string {
  const value = Object.hasOwn(fields, column) ? fields[column] : undefined;
  if (value === undefined) {
    const columns = Object.keys(fields).join(', ');
    throw new ClorthoError(
      'CLORTHO_INVALID',
      `the record has no such column: column=${column} line=${line} has=${columns}`,
    );
  }
  if (typeof value === 'string') return value;
  if (isExact(value, roundedIn(json))) return JSON.stringify(value);
  const problem = 'the column has a number with more digits than can be read, write it as a string';
  throw new ClorthoError('CLORTHO_INVALID', `${problem}: column=${column} line=${line}`);
}

/** Tells whether all numbers of a value are those that were written. */
function isExact(value: unknown, rounded: readonly number[]): boolean {
  if (typeof value === 'number')
    return !rounded.includes(value) && (Number.isSafeInteger(value) || !Number.isInteger(value));
  if (typeof value !== 'object' || value === null) return true;
  return Object.values(value).every((inner) => isExact(inner, rounded));
}

/** Returns what those numbers of a text of JSON are read as that have other digits then. */
function roundedIn(json: string): number[] {
  if (!MAY_BE_ROUNDED.test(json)) return [];
  // Without escapes a string is what lies between two quotes.
  const outside = json.replace(/\\./g, '').replace(/"[^"]*"/g, '');
  const numbers = outside.match(/-?\d[\d.eE+-]*/g) ?? [];
  return numbers.filter((text) => digitsOf(text) !== digitsOf(String(Number(text)))).map(Number);
}

function digitsOf(number: string): string {
  return /[1-9](?:\d*[1-9])?/.exec(number.replace(/[eE].*|\./g, ''))?.[0] ?? '';
}
