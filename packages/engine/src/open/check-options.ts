/** Options that make no sense are refused before anything is opened: some would keep a thread busy for ever. */
import { ClorthoError } from '@clortho/base';
import { VALUE_BYTES_MAX } from '@clortho/sst';
import { checkListener, checkNames, copyOptions } from '../input/known-options.ts';
import type { AwsOptions, FamilyOptions, OpenOptions, Tuning } from '../options.ts';

/** Of these there must be some; of all others none may mean something. */
const ABOVE_ZERO: ReadonlySet<string> = new Set<keyof Tuning>([
  'fileBytes',
  'historyBucketMs',
  'partBytes',
  'jobs',
  'bytesPerSecond',
]);

/** What is chosen by name: a typing error must not choose something else. */
const CHOICES: {
  readonly [Name in 'create' | 'compaction' | 'fileReads' | 'readOnly']: readonly OpenOptions[Name][];
} = {
  create: ['ifMissing', 'never', 'new'],
  compaction: ['auto', 'manual'],
  fileReads: ['auto', 'threads'],
  readOnly: [true, false],
};

/** Throws `CLORTHO_INVALID` if an option is not known, or a size, a count, a time or a choice is none. */
export function checkOptions(options: OpenOptions): void {
  checkNames(options, 'open');
  checkListener(options.onEvent, 'onEvent');
  const { tuning } = options;
  if (tuning !== undefined) checkNames(tuning, 'tuning');
  for (const name of ['aws', 'diskCache'] as const) {
    const own = options[name];
    if (own !== undefined) checkNames(own, name);
  }
  if (options.aws !== undefined) checkAws(options.aws);
  if (options.diskCache !== undefined) checkDiskCache(options.diskCache);
  for (const family of Object.values(options.families ?? {})) checkFamilyOptions(family);
  for (const name of ['create', 'compaction', 'fileReads', 'readOnly'] as const) {
    const [value, choices] = [options[name], CHOICES[name] as readonly unknown[]];
    if (value === undefined || choices.includes(value)) continue;
    const facts = `${name}=${String(value)} choices=${choices.join(', ')}`;
    throw new ClorthoError('CLORTHO_INVALID', `the option has no such choice: ${facts}`);
  }
  for (const [name, value] of Object.entries(copyOptions(tuning ?? {}, 'tuning')))
    if (value !== undefined) check(`tuning.${name}`, value, ABOVE_ZERO.has(name));
  if (tuning?.blockBytes !== undefined) checkBlockBytes(tuning.blockBytes);
  for (const name of ['cacheBytes', 'tableBytes', 'queueBytes', 'refreshMs', 'closeMsMax'] as const) {
    const value = options[name];
    if (value !== undefined) check(name, value, false);
  }
  for (const name of ['cacheBytes', 'tableBytes'] as const) {
    if ((options[name] ?? 0) <= Number.MAX_SAFE_INTEGER) continue;
    throw new ClorthoError('CLORTHO_INVALID', `a cache has a limit: ${name}=${options[name]}`);
  }
}

/** Throws `CLORTHO_INVALID` if a name is no text: one that is missing by mistake would mean the default family. */
export function checkFamilyName(name: string): void {
  if (typeof name !== 'string')
    throw new ClorthoError('CLORTHO_INVALID', `the name of a family is a string: found=${typeof name}`);
}

/** Throws `CLORTHO_INVALID` if an option of a family is not known: what a family is created with, it keeps. */
export function checkFamilyOptions(options: FamilyOptions): void {
  checkNames(options, 'family');
  for (const name of ['retention', 'log'] as const) {
    const own = options[name];
    if (own !== undefined) checkNames(own, name);
  }
  if (options.statistics !== undefined && !Array.isArray(options.statistics))
    throw new ClorthoError('CLORTHO_INVALID', `statistics are an array: found=${typeof options.statistics}`);
}

function checkBlockBytes(bytes: number): void {
  if (Number.isInteger(bytes) && bytes >= 1 && bytes <= VALUE_BYTES_MAX) return;
  const message = `a block has 1 to ${VALUE_BYTES_MAX} whole bytes: tuning.blockBytes=${bytes}`;
  throw new ClorthoError('CLORTHO_INVALID', message);
}

function checkDiskCache({
  directory,
  bytesMax = 0,
  slowMs = 1,
}: NonNullable<OpenOptions['diskCache']>): void {
  if (typeof directory !== 'string' || directory === '')
    throw new ClorthoError('CLORTHO_INVALID', `a directory is a path: diskCache.directory=${directory}`);
  if (!Number.isSafeInteger(bytesMax) || bytesMax < 0)
    throw new ClorthoError(
      'CLORTHO_INVALID',
      `a budget is an integer from zero: diskCache.bytesMax=${bytesMax}`,
    );
  if (!Number.isSafeInteger(slowMs) || slowMs < 1)
    throw new ClorthoError('CLORTHO_INVALID', `a time is an integer from one: diskCache.slowMs=${slowMs}`);
}

function checkAws({ concurrency = 1, hedge = {} }: AwsOptions): void {
  if (!Number.isSafeInteger(concurrency) || concurrency < 1)
    throw new ClorthoError(
      'CLORTHO_INVALID',
      `a count is an integer from one: aws.concurrency=${concurrency}`,
    );
  checkNames(hedge, 'hedge');
  const { quantile = 0, delayMsMin = 0 } = hedge;
  check('aws.hedge.delayMsMin', delayMsMin, false);
  check('aws.hedge.quantile', quantile, false);
  if (quantile > 1)
    throw new ClorthoError('CLORTHO_INVALID', `a quantile is 1 at most: aws.hedge.quantile=${quantile}`);
}

function check(name: string, value: unknown, isAboveZero: boolean): void {
  if (typeof value === 'number' && (isAboveZero ? value > 0 : value >= 0)) return;
  const wanted = isAboveZero ? 'above zero' : 'of zero or more';
  throw new ClorthoError('CLORTHO_INVALID', `the option is a number ${wanted}: ${name}=${String(value)}`);
}
