/** Key ranges as users of a store write them. */
import { type Blank, blankOf, ClorthoError, intervalOf, type KeyInterval } from '@clortho/base';
import type {
  Bytes,
  ChunkOptions,
  HistoryOptions,
  KeyRange,
  Prune,
  ReadOptions,
  ScanOptions,
} from '../api.ts';
import { keyBytes, owned, ownedKeyBytes } from './bytes.ts';
import { checkFunction, checkNames, checkScanNames, isRecord } from './known-options.ts';
import { ownedTime } from './time.ts';

/**
 * Returns the interval of a range; it may refer to the bounds.
 *
 * @throws {ClorthoError} `CLORTHO_INVALID` if a bound is no key, two lower or two upper bounds are given, or they are
 *   inverted.
 */
export function keyIntervalOf({ gte, gt, lte, lt, prefix }: KeyRange): KeyInterval {
  return intervalOf({
    gte: boundBytes(gte, 'lower bound'),
    gt: boundBytes(gt, 'lower bound'),
    lte: boundBytes(lte, 'upper bound'),
    lt: boundBytes(lt, 'upper bound'),
    prefix: boundBytes(prefix, 'prefix'),
  });
}

/**
 * Throws unless the order and the limit of a scan are what their types say: text from a query, for one, would be taken in one place
 * and not in another.
 *
 * @throws {ClorthoError} `CLORTHO_INVALID`.
 */
export function checkOrder({ reverse, limit }: Pick<ScanOptions, 'reverse' | 'limit'>): void {
  checkFlag(reverse, 'reverse');
  if (limit !== undefined && !(typeof limit === 'number' && limit >= 0))
    throw new ClorthoError('CLORTHO_INVALID', `limit is a number from zero: limit=${String(limit)}`);
}

/**
 * Throws unless the options of chunks are what their type says.
 *
 * @throws {ClorthoError} `CLORTHO_INVALID`.
 */
export function checkChunkOptions(options: ChunkOptions): void {
  checkNames(options, 'chunk');
  checkFlag(options.reuse, 'reuse');
}

/** Returns a range with its bounds copied and not yet checked, for a call that looks at them only later. */
export function ownedRange({ gte, gt, lte, lt, prefix }: KeyRange): KeyRange {
  return { gte: owned(gte), gt: owned(gt), lte: owned(lte), lt: owned(lt), prefix: owned(prefix) };
}

/** The options of a read that looks at them only later, when their caller may have changed them: a class, because reads may last (see `emptyArray`). */
export class OwnedRead implements ReadOptions {
  static #blank: Blank;
  readonly family: ReadOptions['family'];
  readonly asOf: ReadOptions['asOf'];
  readonly atLeast: ReadOptions['atLeast'];
  readonly signal: ReadOptions['signal'];

  /** Copies them; throws as {@link ownedToken} does. */
  constructor(options: ReadOptions) {
    if (!OwnedRead.#blank) OwnedRead.#blank = blankOf(OwnedRead, this);
    this.family = options.family;
    this.asOf = ownedTime(options.asOf);
    this.atLeast = ownedToken(options.atLeast);
    this.signal = options.signal;
  }
}

/** Those of a scan, the range as {@link ownedRange} returns it. */
class OwnedScan extends OwnedRead implements ScanOptions {
  static #blank: Blank;
  readonly gte: KeyRange['gte'];
  readonly gt: KeyRange['gt'];
  readonly lte: KeyRange['lte'];
  readonly lt: KeyRange['lt'];
  readonly prefix: KeyRange['prefix'];
  readonly reverse: ScanOptions['reverse'];
  readonly limit: ScanOptions['limit'];
  readonly prune: ScanOptions['prune'];

  constructor(options: ScanOptions) {
    super(options);
    if (!OwnedScan.#blank) OwnedScan.#blank = blankOf(OwnedScan, this);
    this.gte = owned(options.gte);
    this.gt = owned(options.gt);
    this.lte = owned(options.lte);
    this.lt = owned(options.lt);
    this.prefix = owned(options.prefix);
    this.reverse = options.reverse;
    this.limit = options.limit;
    this.prune = options.prune === undefined ? undefined : ownedPrune(options.prune);
  }
}

/** Returns the options of a scan for a call that looks at them only later. */
export function ownedScan(options: ScanOptions): ScanOptions {
  checkScanNames(options);
  return new OwnedScan(options);
}

/** Returns the options of a history, for a call that looks at them only later. */
export function ownedHistory(options: HistoryOptions): HistoryOptions {
  checkNames(options, 'history');
  return {
    family: options.family,
    signal: options.signal,
    from: ownedTime(options.from),
    to: ownedTime(options.to),
    atLeast: ownedToken(options.atLeast),
  };
}

/**
 * Returns how new a view has to be, for a call that looks at that only later.
 *
 * @throws {ClorthoError} `CLORTHO_INVALID` if it is no token: a timestamp in its place would name no shard, and any view would do.
 */
function ownedToken(token: ScanOptions['atLeast']): ScanOptions['atLeast'] {
  if (token === undefined || token === 'latest') return token;
  const copy = { ...token };
  const isVersion = ([shard, version]: [string, number]): boolean =>
    /^\d+$/.test(shard) && Number.isSafeInteger(version);
  if (isRecord(token) && !Array.isArray(token) && Object.entries(copy).every(isVersion)) return copy;
  throw new ClorthoError(
    'CLORTHO_INVALID',
    `atLeast is 'latest' or the token of a commit: found=${typeof token}`,
  );
}

/** Returns the functions that a predicate has now, as its methods: it may have a state of its own. */
function ownedPrune(prune: Prune): Prune {
  checkNames(prune, 'prune');
  const bound = <Name extends keyof Prune>(name: Name): Prune[Name] => {
    const method = prune[name];
    checkFunction(method, `prune.${name}`);
    return method?.bind(prune) as Prune[Name];
  };
  return {
    mayMatch: bound('mayMatch'),
    where: bound('where'),
    onEnd: (prune.onEnd ?? undefined) === undefined ? undefined : bound('onEnd'),
  };
}

/** Throws `CLORTHO_INVALID` if a flag is given and is no boolean. */
export function checkFlag(flag: boolean | undefined, name: string): void {
  if (flag !== undefined && typeof flag !== 'boolean')
    throw new ClorthoError('CLORTHO_INVALID', `${name} is true or false: ${name}=${String(flag)}`);
}

function boundBytes(bound: Bytes | undefined, what: string): Uint8Array | undefined {
  // A transaction keeps the bounds of all its scans, and each would keep a slab.
  if (typeof bound === 'string') return ownedKeyBytes(bound, what);
  return bound === undefined ? undefined : keyBytes(bound, what);
}
