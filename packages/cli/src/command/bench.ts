/**
 * `clortho bench`: how fast a store is from here, and what it asks of its backends.
 *
 * Invariants:
 * - What will be written is said before it is. A store that exists is written to with `--yes` only.
 */
import { ClorthoError, isClorthoError, systemClock } from '@clortho/base';
import { type OpenOptions, open, parseStoreUrl, type Store } from '@clortho/engine';
import { Command, InvalidArgumentError, Option } from 'commander';
import { BENCH_FAMILY, checkBenchFamily, removeRows } from '../bench/bench-family.ts';
import { PRICE_NOTE, renderBench } from '../bench/render-bench.ts';
import { KEY_BYTES, VALUE_BYTES } from '../bench/rows.ts';
import { type BenchOptions, runBench } from '../bench/run-bench.ts';
import { WORKLOAD_NAMES, type WorkloadName } from '../bench/workloads.ts';
import { parseCount } from '../input/count.ts';
import { formatBytes, formatCount } from '../output/format.ts';
import { showProgress, silentProgress } from '../output/progress.ts';
import { awsFromEnvironment } from '../store/aws-environment.ts';
import { storeUrl } from '../store/with-store.ts';
import type { CommandContext, GlobalOptions } from './command-context.ts';
import { interruptible } from './interruptible.ts';

interface BenchCommandOptions extends GlobalOptions {
  readonly entries: number;
  readonly seconds: number;
  readonly callers: number;
  readonly seed: number;
  readonly only?: readonly WorkloadName[];
  readonly yes?: boolean;
  readonly remove?: boolean;
}

/** Rows are kept readable for a day, the time of the bench included. */
const SECONDS_MOST = 3600;
const CALLERS_MOST = 100_000;

/** Returns the command. */
export function benchCommand(context: CommandContext): Command {
  return new Command('bench')
    .description(
      `Measure writes and reads in a family of its own, ${BENCH_FAMILY}: ops/s, latencies, requests, on S3 with prices.`,
    )
    .argument('[url]', 'the store; made if it is missing. By default --url')
    .addOption(countOption('--entries <count>', 'rows', 100_000))
    .addOption(
      new Option('--seconds <count>', `per workload, up to ${SECONDS_MOST}`)
        .argParser(parseSeconds)
        .default(5),
    )
    .addOption(countOption('--callers <count>', 'concurrent callers', 64, CALLERS_MOST))
    .addOption(new Option('--seed <number>', 'of keys and values').argParser(parseCount(0)).default(1))
    .addOption(
      new Option('--only <names>', `of ${WORKLOAD_NAMES.join(', ')}, separated by commas`).argParser(
        parseNames,
      ),
    )
    .option('--yes', 'write to a store that exists')
    .option('--remove', 'delete the rows of the bench, and measure nothing')
    .action((url: string | undefined, _, self: Command) =>
      interruptible((signal) => bench(context, url, self, signal)),
    );
}

async function bench(
  context: CommandContext,
  argument: string | undefined,
  command: Command,
  signal: AbortSignal,
): Promise<void> {
  const options = command.optsWithGlobals<BenchCommandOptions>();
  const url = argument ?? storeUrl(context, options);
  if (argument !== undefined && options.url !== undefined && argument !== options.url) {
    throw new ClorthoError('CLORTHO_INVALID', `which store? argument=${argument} --url=${options.url}`);
  }
  const how: OpenOptions = { aws: awsFromEnvironment(context.environment), signal };
  let store = await openStore(context, url, how, options);
  const reopen = async (): Promise<Store> => {
    // A store in memory has nothing that is far away, and may end when it is closed.
    if (isInMemory(url)) return store;
    await store.close();
    store = await open(url, { ...how, create: 'never' });
    return store;
  };
  try {
    const isRemoval = options.remove === true;
    await checkBenchFamily(store, { create: !isRemoval });
    if (isRemoval) await remove(context, store, options, signal);
    else await measure(context, url, { store, reopen, signal }, options);
  } finally {
    await store.close();
  }
}

async function remove(
  { terminal }: CommandContext,
  store: Store,
  { json }: BenchCommandOptions,
  signal: AbortSignal,
): Promise<void> {
  await removeRows(store, signal);
  const text = `the rows of ${BENCH_FAMILY} are deleted; compaction and gc free their space from a day later on`;
  terminal.line(json === true ? JSON.stringify({ store: store.name, removed: true }) : text);
}

async function measure(
  { terminal }: CommandContext,
  url: string,
  subject: Pick<BenchOptions, 'store' | 'reopen' | 'signal'>,
  options: BenchCommandOptions,
): Promise<void> {
  const { entries, seconds, callers, seed, json = false, only = WORKLOAD_NAMES } = options;
  const asked = { entries, seconds, callers, seed };
  const tellOfRows = (): void => {
    if (json || isInMemory(url)) return;
    terminal.error(`The rows stay in ${BENCH_FAMILY}: clortho bench '${url}' --remove deletes them.`);
  };
  const workloads = await runBench({
    ...asked,
    ...subject,
    only,
    location: parseStoreUrl(url),
    clock: systemClock,
    progress: (what) => (json ? silentProgress : showProgress(terminal, what)),
  }).catch((error: unknown) => {
    if (subject.signal.aborted) tellOfRows();
    throw error;
  });
  if (!json) {
    terminal.line(renderBench(terminal, workloads));
    tellOfRows();
    return;
  }
  const isPriced = workloads.some(({ dollarsPerMillionOps }) => dollarsPerMillionOps !== undefined);
  const prices = isPriced ? PRICE_NOTE : undefined;
  terminal.line(JSON.stringify({ store: subject.store.name, ...asked, workloads, prices }));
}

/** Opens the store if it may be written to, and creates it if it is missing. */
async function openStore(
  { terminal }: CommandContext,
  url: string,
  how: OpenOptions,
  { entries, json, yes, remove }: BenchCommandOptions,
): Promise<Store> {
  if (remove === true) return open(url, { ...how, create: 'never', compaction: 'manual' });
  const name = await nameOfExisting(url, how);
  const bytes = formatBytes(entries * (KEY_BYTES + VALUE_BYTES));
  const plan = `${formatCount(entries)} rows (${bytes}) and their updates to the family ${BENCH_FAMILY}`;
  if (name !== undefined && yes !== true) {
    throw new ClorthoError(
      'CLORTHO_INVALID',
      `the store exists: pass --yes to write ${plan}, and to compact what is due meanwhile; retention counts back from the last commit, also one of the bench: at=${name}`,
    );
  }
  if (json !== true) {
    const place =
      name === undefined ? `Creates the store ${url}, and writes` : `Writes to the store ${name}:`;
    terminal.error(`${place} ${plan}.`);
  }
  return open(url, { ...how, create: name === undefined ? 'new' : 'never' });
}

/** Returns the name of a store that exists. */
async function nameOfExisting(url: string, how: OpenOptions): Promise<string | undefined> {
  try {
    const store = await open(url, { ...how, create: 'never', readOnly: true });
    await store.close();
    return store.name;
  } catch (error) {
    if (isClorthoError(error, 'CLORTHO_NOT_FOUND')) return undefined;
    throw error;
  }
}

function isInMemory(url: string): boolean {
  return parseStoreUrl(url).kind === 'memory';
}

function countOption(flags: string, description: string, count: number, most?: number): Option {
  return new Option(flags, description).argParser(parseCount(1, most)).default(count);
}

function parseSeconds(text: string): number {
  const seconds = Number(text);
  if (text !== '' && seconds > 0 && seconds <= SECONDS_MOST) return seconds;
  throw new InvalidArgumentError(
    `expected a number above 0 and up to ${SECONDS_MOST}, got ${JSON.stringify(text)}.`,
  );
}

/** Returns the names in the order in which workloads run. */
function parseNames(text: string): readonly WorkloadName[] {
  const names = text.split(',');
  const unknown = names.find((name) => !(WORKLOAD_NAMES as readonly string[]).includes(name));
  if (unknown === undefined) return WORKLOAD_NAMES.filter((name) => names.includes(name));
  throw new InvalidArgumentError(
    `expected some of ${WORKLOAD_NAMES.join(', ')}, got ${JSON.stringify(unknown)}.`,
  );
}
