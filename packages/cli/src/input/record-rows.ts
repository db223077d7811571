/** From records to rows: which column is the key, and what becomes the value. */
import { ClorthoError } from '@clortho/base';
import { memberText } from './member-text.ts';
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

/** Returns a column as text: as JSON if it is none, and as it was written if a double cannot hold one of its numbers. */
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
  const written = MAY_BE_ROUNDED.test(json) ? memberText(json, column) : '';
  return numbersIn(written).every(isExact) ? JSON.stringify(value) : written;
}

function numbersIn(json: string): readonly string[] {
  // Without escapes a string is what lies between two quotes.
  const outside = json.replace(/\\./g, '').replace(/"[^"]*"/g, '');
  return outside.match(/-?\d[\d.eE+-]*/g) ?? [];
}

/** Tells whether a number has the same digits once it was read, and no other integer has them. */
function isExact(written: string): boolean {
  const number = Number(written);
  if (Number.isInteger(number) && !Number.isSafeInteger(number)) return false;
  return digitsOf(written) === digitsOf(String(number));
}

function digitsOf(number: string): string {
  return /[1-9](?:\d*[1-9])?/.exec(number.replace(/[eE].*|\./g, ''))?.[0] ?? '';
}
