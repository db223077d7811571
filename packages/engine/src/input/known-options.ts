/**
 * The names of all options. One that is misspelt would be left out without a word, and with it a condition, a time or a limit.
 *
 * Types say as much, but not to whoever writes JavaScript, nor of objects that were put together before the call.
 */

import { ClorthoError } from '@clortho/base';
import type { HedgeOptions } from '@clortho/object-store';
import type {
  CallOptions,
  ChunkOptions,
  DelOptions,
  HistoryOptions,
  Operation,
  Prune,
  PutOptions,
  ReadOptions,
  ScanOptions,
  WarmOptions,
  WriteOptions,
} from '../api.ts';
import type {
  AwsOptions,
  DiskCacheSettings,
  FamilyOptions,
  LogOptions,
  OpenOptions,
  RetentionOptions,
  Tuning,
} from '../options.ts';
import type { StatsOptions } from '../stats.ts';
import type { TransactOptions } from '../transaction/run-transaction.ts';
import type {
  TransactionReadOptions,
  TransactionScanOptions,
  TransactionWriteOptions,
} from '../transaction/transaction.ts';
import type { VerifyOptions } from '../verify/verify-report.ts';

/** The options of a call that has none. */
export const NO_OPTIONS: ReadOptions = Object.freeze({});

/** Every name of `T`, and no other: the compiler checks both. */
function namesOf<T>(names: { readonly [Name in keyof Required<T>]: true }): ReadonlySet<string> {
  return new Set(Object.keys(names));
}

const range = { gte: true, gt: true, lte: true, lt: true, prefix: true } as const;
const read = { family: true, asOf: true, atLeast: true, signal: true } as const;
const write = { timestamp: true, signal: true } as const;

/** The fields that any of several types has. */
type FieldsOf<T> = { readonly [Name in T extends unknown ? keyof T : never]: true };

/** The calls that have options, and the options that have some of their own. */
export type OptionsKind =
  | 'operation'
  | 'read'
  | 'peek'
  | 'scan'
  | 'chunk'
  | 'prune'
  | 'history'
  | 'warm'
  | 'call'
  | 'stats'
  | 'verify'
  | 'write'
  | 'put'
  | 'del'
  | 'transact'
  | 'transactionRead'
  | 'transactionWrite'
  | 'transactionScan'
  | 'open'
  | 'aws'
  | 'hedge'
  | 'diskCache'
  | 'tuning'
  | 'family'
  | 'retention'
  | 'log';

const KNOWN: Readonly<Record<OptionsKind, ReadonlySet<string>>> = {
  operation: namesOf<FieldsOf<Operation>>({
    type: true,
    key: true,
    value: true,
    start: true,
    end: true,
    family: true,
    ifAbsent: true,
    ifVersion: true,
  }),
  read: namesOf<ReadOptions>(read),
  peek: namesOf<Pick<ReadOptions, 'family'>>({ family: true }),
  scan: namesOf<ScanOptions>({ ...read, ...range, reverse: true, limit: true, prune: true }),
  chunk: namesOf<ChunkOptions>({ reuse: true }),
  prune: namesOf<Prune>({ mayMatch: true, where: true, onEnd: true }),
  history: namesOf<HistoryOptions>({ family: true, from: true, to: true, atLeast: true, signal: true }),
  warm: namesOf<WarmOptions>({ ...range, family: true, follow: true, onProgress: true, signal: true }),
  call: namesOf<CallOptions>({ signal: true }),
  stats: namesOf<StatsOptions>({ listPins: true }),
  verify: namesOf<VerifyOptions>({ onProgress: true, signal: true }),
  write: namesOf<WriteOptions>(write),
  put: namesOf<PutOptions>({ ...write, family: true, ifAbsent: true, ifVersion: true }),
  del: namesOf<DelOptions>({ ...write, family: true }),
  transact: namesOf<TransactOptions>({ ...write, attempts: true }),
  transactionRead: namesOf<TransactionReadOptions>({ family: true, signal: true }),
  transactionWrite: namesOf<TransactionWriteOptions>({ family: true }),
  transactionScan: namesOf<TransactionScanOptions>({
    ...range,
    family: true,
    signal: true,
    reverse: true,
    limit: true,
  }),
  open: namesOf<OpenOptions>({
    create: true,
    readOnly: true,
    time: true,
    shards: true,
    families: true,
    objects: true,
    registers: true,
    clock: true,
    random: true,
    aws: true,
    refreshMs: true,
    cacheBytes: true,
    tableBytes: true,
    fileReads: true,
    diskCache: true,
    queueBytes: true,
    closeMsMax: true,
    compaction: true,
    onEvent: true,
    signal: true,
    tuning: true,
  }),
  aws: namesOf<AwsOptions>({
    region: true,
    s3Endpoint: true,
    dynamoDbEndpoint: true,
    credentials: true,
    unquotedEtags: true,
    concurrency: true,
    hedge: true,
  }),
  hedge: namesOf<HedgeOptions>({ quantile: true, delayMsMin: true }),
  diskCache: namesOf<DiskCacheSettings>({ directory: true, bytesMax: true, slowMs: true, files: true }),
  tuning: namesOf<Tuning>({
    blockBytes: true,
    fileBytes: true,
    deltaRuns: true,
    historyBucketMs: true,
    runsMax: true,
    partBytes: true,
    jobs: true,
    runsSoft: true,
    runsHard: true,
    debtBytesSoft: true,
    debtBytesHard: true,
    tailEdits: true,
    headFileBytes: true,
    bytesPerSecond: true,
    moveBytes: true,
    baseBytes: true,
    threads: true,
  }),
  family: namesOf<FamilyOptions>({
    kind: true,
    merge: true,
    statistics: true,
    ttlMs: true,
    filter: true,
    forgetTimestamps: true,
    codec: true,
    retention: true,
    log: true,
  }),
  retention: namesOf<RetentionOptions>({ keepMs: true, since: true, versions: true }),
  log: namesOf<LogOptions>({ windowMs: true, retainMs: true, retainBytes: true }),
};

/** What a store is opened with, or a row written from, is often put together from more than that, and a predicate may have a state of its own. */
const OPEN_ENDED: ReadonlySet<OptionsKind> = new Set<OptionsKind>(['open', 'operation', 'prune']);

/**
 * Throws if options are no object, have a `signal` that is none, or have a name that is not known; for some, only if it is one that is known
 * written otherwise.
 *
 * @throws {ClorthoError} `CLORTHO_INVALID`.
 */
export function checkNames(options: object, kind: OptionsKind): void {
  if (!isRecord(options))
    throw new ClorthoError('CLORTHO_INVALID', `the ${kind} options are an object: found=${String(options)}`);
  for (const name in options) if (!KNOWN[kind].has(name)) refuse(name, kind);
  const { signal } = options as CallOptions;
  if (signal !== undefined && KNOWN[kind].has('signal')) checkSignal(signal);
}

/** Tells whether something is an object that names what it has: a `Date`, a `Map` or a promise in the place of options would say nothing. */
export function isRecord(value: unknown): boolean {
  if (typeof value !== 'object' || value === null) return false;
  return Object.prototype.toString.call(value) === '[object Object]' || Object.keys(value).length > 0;
}

/** Throws `CLORTHO_INVALID` if a listener is given and is no function: that would show only when there is something to tell. */
export function checkListener(listener: unknown, name: string): void {
  if (listener !== undefined && listener !== null) checkFunction(listener, name);
}

/** Throws `CLORTHO_INVALID` if something is no function. */
export function checkFunction(value: unknown, name: string): void {
  if (typeof value !== 'function')
    throw new ClorthoError('CLORTHO_INVALID', `expected a function: ${name}=${String(value)}`);
}

/** Returns `{ ...options }`, and with them those that they inherit, as from the getters of a class. */
export function copyOptions<T extends object>(options: T, kind: OptionsKind): T {
  const copy = { ...options };
  if (options === null || Object.getPrototypeOf(options) === Object.prototype) return copy;
  for (const name of KNOWN[kind] as ReadonlySet<keyof T>) {
    const value = options[name];
    if (value !== undefined) copy[name] = value;
  }
  return copy;
}

/**
 * As {@link checkNames} of a read. To look a name up takes a tenth of a read that memory answers: the usual ones are told by comparing.
 *
 * @throws {ClorthoError} `CLORTHO_INVALID`.
 */
export function checkReadNames(options: ReadOptions): void {
  let isUsual = false;
  for (const name in options) {
    isUsual = name === 'asOf' || name === 'family' || name === 'signal';
    if (!isUsual) break;
  }
  if (!isUsual) checkNames(options, 'read');
  else if (options.signal !== undefined) checkSignal(options.signal);
}

/**
 * As {@link checkReadNames}, of a scan.
 *
 * @throws {ClorthoError} `CLORTHO_INVALID`.
 */
export function checkScanNames(options: ScanOptions): void {
  let isUsual = false;
  for (const name in options) {
    isUsual = name === 'gte' || name === 'lt' || name === 'prefix' || name === 'limit';
    if (!isUsual) break;
  }
  if (!isUsual) checkNames(options, 'scan');
}

/** Found out later, the call would fail and what it has begun would happen all the same. */
function checkSignal(signal: AbortSignal | null): void {
  if (typeof signal?.addEventListener !== 'function')
    throw new ClorthoError('CLORTHO_INVALID', `a signal is an AbortSignal: signal=${String(signal)}`);
}

function refuse(name: string, kind: OptionsKind): void {
  const known = [...KNOWN[kind]];
  const meant = known.find((each) => each.toLowerCase() === name.toLowerCase());
  if (meant === undefined && OPEN_ENDED.has(kind)) return;
  const hint = meant === undefined ? `known=${known.join(',')}` : `meant=${meant}`;
  throw new ClorthoError('CLORTHO_INVALID', `no ${kind} option has this name: name=${name} ${hint}`);
}
