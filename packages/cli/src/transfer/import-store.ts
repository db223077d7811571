/**
 * Reading an export into a store, in batches of bounded size.
 *
 * Invariants:
 * - Rows get the timestamps of the commits that write them: an export has one version per key, in the order of keys.
 */
import { ClorthoError, throwIfAborted } from '@clortho/base';
import type { FamilyRecord, Operation, Store, StoreStats, TierStats, TimeMode } from '@clortho/engine';
import { afterRows } from '../store/after-rows.ts';
import { optionsOf } from './export-header.ts';
import { type CheckedExport, rowsOfExport } from './read-export.ts';
import type { ExportedRow } from './row-line.ts';

/** Batches end at so many bytes. */
const BATCH_BYTES = 4 * 1024 * 1024;

/** What to import. */
export interface ImportOptions {
  /** Only this family of the export. */
  readonly family?: string | undefined;
  /** The name that it gets in the store; its own by default. */
  readonly into?: string | undefined;
  /** Rows per commit at most. */
  readonly batchRows: number;
  /** With external time, of the first commit; each later one is a microsecond later. The moment of the export by default. */
  readonly timestamp?: number | undefined;
  /** Aborts the import with `CLORTHO_ABORTED` between two commits. */
  readonly signal?: AbortSignal | undefined;
  /** Hears how many rows have been written. */
  readonly onProgress: (rows: number) => void;
}

/**
 * Returns the families of an export that are to be imported.
 *
 * @throws {ClorthoError} `CLORTHO_INVALID` if the export does not have them, or several shall become one.
 */
export function wantedFamilies(
  from: CheckedExport,
  { family, into }: Pick<ImportOptions, 'family' | 'into'>,
): readonly FamilyRecord[] {
  const wanted = from.header.families.filter(({ name }) => family === undefined || name === family);
  if (wanted.length === 0) throw noSuchFamily(from, family);
  if (into === undefined || wanted.length === 1) return wanted;
  throw new ClorthoError('CLORTHO_INVALID', 'several families cannot go into one, name one with --family');
}

/**
 * Writes the rows of an export, and returns how many.
 *
 * @throws {ClorthoError} as {@link wantedFamilies}; what `createFamily` and `write` throw; `CLORTHO_INVALID` if a log cannot keep
 *   all rows; `CLORTHO_CORRUPT` if the export has changed since it was checked. What was written before stays, and the message says how much.
 */
export async function importRows(store: Store, from: CheckedExport, options: ImportOptions): Promise<number> {
  const wanted = wantedFamilies(from, options);
  throwIfAborted(options.signal);
  const stats = await store.stats();
  if (options.timestamp !== undefined && stats.time === 'clock')
    throw new ClorthoError('CLORTHO_INVALID', 'the store gives timestamps by its clock: it takes none');
  const nameOf = (name: string): string => options.into ?? name;
  const known = new Set(stats.families.map(({ name }) => name));
  for (const record of wanted)
    if (!known.has(nameOf(record.name))) await store.createFamily(nameOf(record.name), optionsOf(record));
  const names = new Set(wanted.map(({ name }) => name));
  const batches = new Batches(store, stats.time, options.timestamp ?? from.header.asOf, options);
  const counts = new Map<string, number>();
  try {
    for await (const row of rowsOfExport(from)) {
      throwIfAborted(options.signal);
      if (!names.has(row.family)) continue;
      const family = nameOf(row.family);
      counts.set(family, (counts.get(family) ?? 0) + 1);
      await batches.add({ ...row, family });
    }
    await batches.finish();
    const after = await store.stats();
    // What was there before goes first: whether that made room cannot be told.
    for (const [family, count] of counts)
      if (rowsIn(stats, family) === 0) checkRetained(after, family, count);
  } catch (error) {
    throw afterRows(error, 'imported', batches.rows);
  }
  return batches.rows;
}

/** A log that is limited in size expires what came first, which here is not the oldest rows but the lowest keys. */
function checkRetained(stats: StoreStats, family: string, written: number): void {
  const { retainBytes = 0 } = stats.families.find(({ name }) => name === family) ?? {};
  const isOver = deltasOf(stats, family).some(({ bytes, runs }) => bytes > retainBytes && runs > 1);
  if (retainBytes === 0 || (!isOver && rowsIn(stats, family) >= written)) return;
  throw new ClorthoError(
    'CLORTHO_INVALID',
    `the log expires rows of the export, create it first with more shards or a higher limit: family=${family} retainBytes=${retainBytes} shards=${stats.shards.length}`,
  );
}

function deltasOf({ shards }: StoreStats, name: string): TierStats[] {
  return shards.flatMap(({ families }) =>
    families.filter(({ family }) => family === name).map(({ delta }) => delta),
  );
}

function rowsIn(stats: StoreStats, log: string): number {
  return deltasOf(stats, log).reduce((sum, { rows }) => sum + rows, 0);
}

function noSuchFamily({ path, header }: CheckedExport, family: string | undefined): ClorthoError {
  const known = header.families.map(({ name }) => name).join(', ');
  return new ClorthoError(
    'CLORTHO_INVALID',
    `the export has no such family: file=${path} family=${family} has=${known}`,
  );
}

/** Rows on their way into commits. */
class Batches {
  /** How many were committed. */
  rows = 0;
  readonly #store: Store;
  readonly #options: ImportOptions;
  #next: number | undefined;
  #batch: Operation[] = [];
  #bytes = 0;

  constructor(store: Store, time: TimeMode, first: number, options: ImportOptions) {
    this.#store = store;
    this.#options = options;
    this.#next = time === 'external' ? first : undefined;
  }

  async add({ family, key, value }: ExportedRow): Promise<void> {
    this.#batch.push({ type: 'put', family, key, value });
    this.#bytes += key.length + value.length;
    if (this.#batch.length >= this.#options.batchRows || this.#bytes >= BATCH_BYTES) await this.#commit();
  }

  async finish(): Promise<void> {
    if (this.#batch.length > 0) await this.#commit();
  }

  async #commit(): Promise<void> {
    const { timestamp } = await this.#store.write(this.#batch, {
      timestamp: this.#next,
      signal: this.#options.signal,
    });
    if (this.#next !== undefined) this.#next = timestamp + 1;
    this.rows += this.#batch.length;
    this.#batch = [];
    this.#bytes = 0;
    this.#options.onProgress(this.rows);
  }
}
