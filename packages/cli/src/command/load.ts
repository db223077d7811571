/**
 * `clortho load`: records of a CSV or NDJSON file into a store, in batches.
 *
 * Invariants:
 * - Batches are written one after the other: what was loaded when it failed is the beginning of the file.
 */
import { abortedError, ClorthoError, systemClock, throwIfAborted } from '@clortho/base';
import type { Operation, Store, Timestamp } from '@clortho/engine';
import { Command, Option } from 'commander';
import { parseCount } from '../input/count.ts';
import { openSource, type Source } from '../input/open-source.ts';
import { type RecordFormat, readRecords, type SourceRecord } from '../input/read-records.ts';
import { rowOf } from '../input/record-rows.ts';
import { formatCount, formatDuration } from '../output/format.ts';
import { type Progress, showProgress, silentProgress } from '../output/progress.ts';
import { afterRows } from '../store/after-rows.ts';
import { withStore } from '../store/with-store.ts';
import type { CommandContext, GlobalOptions } from './command-context.ts';
import { interruptible } from './interruptible.ts';
import { addFamilyOption, addTimestampOption } from './row-options.ts';

interface LoadOptions extends GlobalOptions {
  readonly key: string;
  readonly value?: string;
  readonly format?: RecordFormat;
  readonly delimiter?: string;
  readonly batch: number;
  readonly family?: string;
  readonly timestamp?: Timestamp;
}

/** Returns the command. */
export function loadCommand(context: CommandContext): Command {
  const command = new Command('load')
    .description(
      'Load the records of a CSV or NDJSON file. With external time, each batch is a microsecond later.',
    )
    .argument('<file>', 'the file; - is standard input')
    .requiredOption('--key <column>', 'the column that is the key')
    .option('--value <column>', 'the column that is the value; by default the whole record as JSON')
    .addOption(
      new Option('--format <format>', 'by default what the name of the file says').choices(['csv', 'ndjson']),
    )
    .option('--delimiter <character>', 'between the columns of CSV; by default a comma, in a .tsv a tab')
    .addOption(new Option('--batch <rows>', 'rows per commit').argParser(parseCount(1)).default(1000));
  addTimestampOption(addFamilyOption(command));
  return command.action((file: string, _, self: Command) =>
    interruptible((signal) => load(context, file, self, signal)),
  );
}

async function load(
  context: CommandContext,
  file: string,
  command: Command,
  signal: AbortSignal,
): Promise<void> {
  const { terminal } = context;
  const options = command.optsWithGlobals<LoadOptions>();
  const { format = formatOf(file), delimiter = /\.tsv$/i.test(file) ? '\t' : ',' } = options;
  const source = await openSource(file);
  const wanted = options.value === undefined ? undefined : [options.key, options.value];
  const records = readRecords(source.stream, format, delimiter, wanted);
  const began = systemClock.monotonic();
  const { total } = source;
  const isSilent = options.json === true || total === undefined;
  const progress = isSilent
    ? silentProgress
    : showProgress(terminal, { title: 'loading', unit: 'bytes', total });
  try {
    const rows = await withStore(
      context,
      options,
      (store) => loadRecords(store, source, records, options, progress, signal),
      { compaction: 'auto' },
    );
    progress.stop();
    const ms = systemClock.monotonic() - began;
    const text = `${formatCount(rows)} rows in ${formatDuration(ms)}, ${formatCount((1000 * rows) / ms)} rows/s`;
    terminal.line(options.json === true ? JSON.stringify({ rows, ms: Math.round(ms) }) : text);
  } finally {
    progress.stop();
    source.stream.destroy();
  }
}

async function loadRecords(
  store: Store,
  source: Source,
  records: AsyncIterable<SourceRecord>,
  options: LoadOptions,
  progress: Progress,
  signal: AbortSignal,
): Promise<number> {
  const { family, batch: batchRows } = options;
  let next = options.timestamp;
  let rows = 0;
  let batch: Operation[] = [];
  const commit = async (): Promise<void> => {
    const { timestamp } = await store.write(batch, { timestamp: next, signal });
    if (next !== undefined) next = timestamp + 1;
    rows += batch.length;
    batch = [];
    progress.update(source.bytesRead());
  };
  throwIfAborted(signal);
  // Standard input may have nothing more to say for a long time.
  const onAbort = (): unknown => source.stream.destroy(abortedError(signal));
  signal.addEventListener('abort', onAbort);
  // After its last record nobody else listens to a stream.
  source.stream.on('error', () => undefined);
  try {
    for await (const record of records) {
      batch.push({ type: 'put', family, ...rowOf(record, options.key, options.value) });
      if (batch.length === batchRows) await commit();
    }
    if (batch.length > 0) await commit();
  } catch (error) {
    throw afterRows(error, 'loaded', rows);
  } finally {
    signal.removeEventListener('abort', onAbort);
  }
  return rows;
}

function formatOf(file: string): RecordFormat {
  if (/\.(?:csv|tsv)$/i.test(file)) return 'csv';
  if (/\.(?:ndjson|jsonl)$/i.test(file)) return 'ndjson';
  throw new ClorthoError('CLORTHO_INVALID', `csv or ndjson? pass --format: file=${file}`);
}
