/**
 * Records of a CSV or NDJSON stream, one by one, without holding the file.
 *
 * Invariants:
 * - A record has strings (CSV) or any JSON values (NDJSON) by column name.
 * - What cannot be read is `CLORTHO_INVALID` and names the line.
 */
import { Readable } from 'node:stream';
import { TextDecoder } from 'node:util';
import { ClorthoError } from '@clortho/base';
import { CsvError, parse } from 'csv-parse';

/** The formats that are read. */
export type RecordFormat = 'csv' | 'ndjson';

/** A record and where it began. */
export interface SourceRecord {
  readonly line: number;
  readonly fields: Readonly<Record<string, unknown>>;
  /** The record as it was written, if that is JSON. */
  readonly json: string | undefined;
}

/** Yields the records of `source`. `delimiter` separates the columns of CSV; those that are `wanted`, by default all, need names of their own. */
export function readRecords(
  source: Readable,
  format: RecordFormat,
  delimiter: string,
  wanted?: readonly string[],
): AsyncGenerator<SourceRecord> {
  return format === 'csv' ? readCsv(source, delimiter, wanted) : readNdjson(source);
}

async function* readCsv(
  source: Readable,
  delimiter: string,
  wanted: readonly string[] | undefined,
): AsyncGenerator<SourceRecord> {
  const parser = parse({
    columns: (names: string[]) => checkedColumns(names, wanted),
    info: true,
    skip_empty_lines: true,
    delimiter,
    // Left to itself it takes the end of the first line for that of all: files that were joined have several.
    record_delimiter: ['\r\n', '\n', '\r'],
  });
  const text = Readable.from(textOf(source)).on('error', (error) => parser.destroy(error));
  try {
    for await (const { info, record } of text.pipe(parser) as AsyncIterable<CsvRow>) {
      yield { line: info.lines, fields: record, json: undefined };
    }
  } catch (cause) {
    if (!(cause instanceof CsvError)) throw cause;
    const [problem = ''] = cause.message.split('\n');
    throw new ClorthoError('CLORTHO_INVALID', `not CSV: ${problem}`, { cause });
  }
}

function checkedColumns(names: string[], wanted: readonly string[] = names): string[] {
  // The parser leaves it out.
  if (names.includes('__proto__') && wanted.includes('__proto__'))
    throw new ClorthoError('CLORTHO_INVALID', 'a column cannot have this name: column=__proto__');
  // Spreadsheets leave columns without a name at the end.
  const twice = wanted.find((name) => name !== '' && names.indexOf(name) < names.lastIndexOf(name));
  if (twice === undefined) return names;
  throw new ClorthoError('CLORTHO_INVALID', `two columns have one name: column=${twice}`);
}

interface CsvRow {
  readonly info: { readonly lines: number };
  readonly record: Readonly<Record<string, unknown>>;
}

async function* readNdjson(source: Readable): AsyncGenerator<SourceRecord> {
  let line = 0;
  for await (const text of linesOf(source)) {
    line += 1;
    const json = text.trim();
    if (json !== '') yield { line, fields: parseObject(json, line), json };
  }
}

/** Lines end at line feeds alone: `readline` also ends them at U+2028, which JSON strings may have as it is. */
async function* linesOf(source: Readable): AsyncGenerator<string> {
  let line = '';
  for await (const text of textOf(source)) {
    const [end = '', ...more] = text.split('\n');
    line += end;
    for (const next of more) {
      yield line;
      line = next;
    }
  }
  yield line;
}

/** Yields the text of UTF-8, or of UTF-16 that begins with its mark. Anything else is refused: keys that differ would become one. */
async function* textOf(source: Readable): AsyncGenerator<string> {
  let decoder: TextDecoder | undefined;
  let lines = 0;
  const decode = (bytes?: Buffer): string => {
    decoder ??= new TextDecoder(bytes?.[0] === 0xff && (bytes[1] ?? 0xfe) === 0xfe ? 'utf-16le' : 'utf-8', {
      fatal: true,
    });
    try {
      return decoder.decode(bytes, { stream: bytes !== undefined });
    } catch (cause) {
      // At the very beginning, a character may be cut in two.
      const [before = ''] = (bytes?.toString() ?? '').split(/(?<=[^\ufffd])\ufffd/);
      const line = lines + before.split('\n').length;
      throw new ClorthoError('CLORTHO_INVALID', `not UTF-8, convert it first: line=${line}`, { cause });
    }
  };
  for await (const bytes of source as AsyncIterable<Buffer>) {
    const text = decode(bytes);
    for (let at = text.indexOf('\n'); at >= 0; at = text.indexOf('\n', at + 1)) lines += 1;
    yield text;
  }
  yield decode();
}

function parseObject(text: string, line: number): Readonly<Record<string, unknown>> {
  let value: unknown;
  try {
    value = JSON.parse(text);
  } catch (cause) {
    throw new ClorthoError('CLORTHO_INVALID', `not JSON: line=${line}`, { cause });
  }
  if (typeof value === 'object' && value !== null && !Array.isArray(value)) {
    return value as Readonly<Record<string, unknown>>;
  }
  throw new ClorthoError('CLORTHO_INVALID', `not an object: line=${line}`);
}
