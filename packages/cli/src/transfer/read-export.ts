/**
 * Reading an export: as a whole first, to see whether it is one, then row by row.
 *
 * Invariants:
 * - Every byte of what is listed has been read and checked before the first row is given out.
 * - The second reading gives out nothing but what the first has checked: lines wait for the next mark, and the salt in the footer of a file
 *   is in all its checksums.
 */
import { type FileHandle, open, stat } from 'node:fs/promises';
import { basename, dirname, join } from 'node:path';
import { ClorthoError, equalBytes, throwIfAborted } from '@clortho/base';
import { FOOTER_BYTES, fileSource, Sst } from '@clortho/sst';
import { type ExportHeader, parseHeader } from './export-header.ts';
import { LIST_FILE } from './export-store.ts';
import { type ExportedRow, parseRow } from './row-line.ts';
import { damaged, readSealedLines, type SealedLine } from './sealed-lines.ts';

/** An export that was checked. */
export interface CheckedExport {
  readonly path: string;
  readonly header: ExportHeader;
  readonly rows: number;
  /** By line, for one in every MiB and the last: the checksum up to its end. */
  readonly marks: ReadonlyMap<number, number>;
  /** By line that names a file: its footer. */
  readonly footers: ReadonlyMap<number, Uint8Array>;
}

const MARK_BYTES = 1024 * 1024;

/**
 * Reads an export from its first to its last byte.
 *
 * @throws {ClorthoError} `CLORTHO_NOT_FOUND` if there is none; `CLORTHO_INVALID` if it is something else;
 *   `CLORTHO_UNSUPPORTED` if it is of another version; `CLORTHO_CORRUPT` naming what is damaged or missing;
 *   `CLORTHO_ABORTED`.
 */
export async function checkExport(given: string, signal?: AbortSignal): Promise<CheckedExport> {
  const path = await pathOf(given);
  let header: ExportHeader | undefined;
  let rows = 0;
  let last: SealedLine | undefined;
  const marks = new Map<number, number>();
  const footers = new Map<number, Uint8Array>();
  for await (const line of readSealedLines(path)) {
    throwIfAborted(signal);
    if (line.end >= (marks.size + 1) * MARK_BYTES) marks.set(line.line, line.crc);
    last = line;
    if (header === undefined) {
      header = parseHeader(path, line);
      continue;
    }
    const known = header.families.map(({ name }) => name);
    const file = fileOf(path, line);
    const family = file?.family ?? parseRow(path, line).family;
    if (!known.includes(family))
      throw damaged(path, line.line, `the header has no such family: family=${family}`);
    if (file !== undefined) footers.set(line.line, await checkFile(path, file, signal));
    rows += file?.rows ?? 1;
  }
  if (last !== undefined) marks.set(last.line, last.crc);
  return { path, header: header ?? parseHeader(path, undefined), rows, marks, footers };
}

/** Yields the rows of an export that was checked. @throws {ClorthoError} `CLORTHO_CORRUPT` where it is not what it was then. */
export async function* rowsOfExport({ path, marks, footers }: CheckedExport): AsyncGenerator<ExportedRow> {
  const changed = (line: number): ClorthoError => damaged(path, line, 'it has changed since it was checked');
  let held: SealedLine[] = [];
  let passed = 0;
  for await (const line of readSealedLines(path)) {
    if (passed === marks.size) throw changed(line.line);
    if (line.line > 1) held.push(line);
    if (!marks.has(line.line)) continue;
    if (marks.get(line.line) !== line.crc) throw changed(line.line);
    for (const one of held) {
      const file = fileOf(path, one);
      if (file === undefined) yield parseRow(path, one);
      else yield* rowsOfFile(path, file, footers.get(one.line) as Uint8Array);
    }
    held = [];
    passed += 1;
  }
  if (passed < marks.size) throw changed(held.at(-1)?.line ?? 1);
}

/** A line that names a file. */
interface FileLine {
  readonly family: string;
  readonly file: string;
  readonly bytes: number;
  readonly rows: number;
  readonly firstKeyHex: string;
  readonly lastKeyHex: string;
}

function fileOf(path: string, { line, value }: SealedLine): FileLine | undefined {
  if (typeof value !== 'object' || value === null || !('file' in value)) return undefined;
  const found = value as FileLine;
  const isWhole = typeof found.file === 'string' && found.file === basename(found.file);
  if (!isWhole) throw damaged(path, line, 'not the name of a file');
  return found;
}

async function* rowsOfFile(path: string, line: FileLine, footer: Uint8Array): AsyncGenerator<ExportedRow> {
  const handle = await openListed(path, line);
  try {
    const sst = await Sst.openFile(handle, { name: line.file });
    if (!equalBytes(await footerOf(handle, sst), footer)) throw anotherFile(line);
    for await (const { key, value, timestamp } of sst.scan())
      yield { family: line.family, key, value, timestamp };
  } finally {
    await handle.close();
  }
}

/** Checks that the file of a line is the one that was listed, and sound. Returns its footer. */
async function checkFile(path: string, line: FileLine, signal: AbortSignal | undefined): Promise<Uint8Array> {
  const handle = await openListed(path, line);
  try {
    const sst = await Sst.openFile(handle, { name: line.file });
    const { bytes, rows, minKey, maxKey } = sst.summary;
    const isListed =
      bytes === line.bytes &&
      rows === line.rows &&
      minKey.toHex() === line.firstKeyHex &&
      maxKey.toHex() === line.lastKeyHex;
    if (!isListed) throw anotherFile(line);
    const footer = await footerOf(handle, sst);
    await sst.verify(signal);
    return footer;
  } finally {
    await handle.close();
  }
}

function footerOf(handle: FileHandle, { summary }: Sst): Promise<Uint8Array> {
  return fileSource(handle).read(summary.bytes - FOOTER_BYTES, FOOTER_BYTES);
}

function anotherFile({ file }: FileLine): ClorthoError {
  return new ClorthoError('CLORTHO_CORRUPT', `the export is damaged, the file is another one: file=${file}`);
}

async function openListed(path: string, { file }: FileLine): Promise<FileHandle> {
  return open(join(dirname(path), file), 'r').catch((cause: unknown) => {
    throw new ClorthoError('CLORTHO_CORRUPT', `the export is damaged, a file is missing: file=${file}`, {
      cause,
    });
  });
}

/** Returns the file with the lines: the one named, or the one in the directory named. */
async function pathOf(given: string): Promise<string> {
  const found = await stat(given).catch(() => undefined);
  const path = found?.isDirectory() === true ? join(given, LIST_FILE) : given;
  const listed = await stat(path).catch(() => undefined);
  if (listed?.isFile() === true) return path;
  if (given === '-' || listed?.isFIFO() === true)
    throw new ClorthoError(
      'CLORTHO_INVALID',
      `an export is read twice, save the pipe to a file first: path=${given}`,
    );
  throw new ClorthoError('CLORTHO_NOT_FOUND', `there is no export: path=${given}`);
}
