/** Opening a store: backends, record, families, first view, background work. */
import {
  abortable,
  ClorthoError,
  equalBytes,
  presentIds,
  type Random,
  systemClock,
  systemRandom,
  throwIfAborted,
} from '@clortho/base';
import {
  BackgroundFolds,
  decodeShardMap,
  type ManifestContext,
  SHARD_MAP_KEY,
  type ShardMap,
  uploadHedge,
} from '@clortho/manifest';
import type { Register } from '@clortho/registers';
import { Catalog } from '../catalog/catalog.ts';
import { CLAIMS, claimPlace } from '../catalog/claim.ts';
import { decodeStoreRecord, STORE_KEY, type StoreRecord } from '../catalog/record.ts';
import { Metrics } from '../metrics/metrics.ts';
import { observedObjects, observedRegisters } from '../metrics/observed-backends.ts';
import type { OpenOptions } from '../options.ts';
import type { Opened } from '../parts.ts';
import { Store } from '../store.ts';
import { ViewKeeper } from '../view/view-keeper.ts';
import { type Backends, openBackends } from './backends.ts';
import { borrowed } from './borrowed.ts';
import { checkOptions } from './check-options.ts';
import { checkNewStore, createStore, splitKeys } from './create-store.ts';
import { openCacheOf } from './open-disk-cache.ts';
import { ownedLocation, ownedOptions } from './owned-options.ts';
import { parseStoreUrl, type StoreLocation } from './url.ts';

/**
 * Opens the store at a URL, creating it if it is missing and `create` allows.
 *
 * A failed open creates and changes nothing; one that is aborted may have created the store or its families.
 *
 * @throws {ClorthoError} `CLORTHO_INVALID` if the URL or an option is malformed or contradicts what the store was
 *   created with; `CLORTHO_NOT_FOUND` if the store (or its bucket or table) is missing; `CLORTHO_UNSUPPORTED` if
 *   its format is newer; `CLORTHO_CORRUPT` if what is there is no store; `CLORTHO_UNAVAILABLE` if a backend cannot
 *   be reached or refuses the credentials; `CLORTHO_ABORTED`.
 */
export async function open(url: string | URL, given: OpenOptions = {}): Promise<Store> {
  checkOptions(given);
  const options: OpenOptions = { ...ownedOptions(given), onEvent: given.onEvent && safely(given.onEvent) };
  throwIfAborted(options.signal);
  const opened = openAt(ownedLocation(parseStoreUrl(String(url))), options);
  try {
    return await abortable(opened, options.signal);
  } catch (error) {
    // One that comes after its caller gave up is nobody's.
    opened.then((store) => store.close()).catch(() => undefined);
    throw error;
  }
}

async function openAt(location: StoreLocation, options: OpenOptions): Promise<Store> {
  await checkNewStore(options);
  const mayCreate = options.create !== 'never' && options.readOnly !== true;
  const clock = options.clock ?? systemClock;
  const random = options.random ?? systemRandom;
  const backends = await openBackends(location, options, clock, random, mayCreate);
  const before = { objects: { ...backends.objects.counters }, registers: { ...backends.registers.counters } };
  const metrics = new Metrics(backends.objects.name, clock);
  const objects = observedObjects(backends.objects, metrics);
  const timed: Backends = {
    // One of the caller's may have these of a store that it wraps, beside a `get` and a `put` of its own.
    objects: options.objects === undefined ? objects : { ...objects, peek: undefined, draft: undefined },
    registers: observedRegisters(backends.registers, metrics),
    close: () => backends.close(),
  };
  const observed = (options.objects ?? options.registers) === undefined ? timed : borrowed(timed);
  try {
    const reached = reachObjects(observed, options.signal);
    // Waited for below, on every path; until then it must not count as unhandled.
    reached.catch(() => undefined);
    try {
      const found = await findStore(observed, options, mayCreate);
      return await openOn({ backends: observed, before }, found, options, metrics, random, reached);
    } catch (error) {
      await reached; // What is wrong with the object store comes before what follows from it.
      throw error;
    }
  } catch (error) {
    await backends.close();
    throw error;
  }
}

/** Returns a listener that never throws into what called it: its error is one that nobody caught. */
function safely<T>(listener: (event: T) => void): (event: T) => void {
  return (event) => {
    try {
      listener(event);
    } catch (error) {
      process.nextTick(() => {
        throw error;
      });
    }
  };
}

/** What says how a store was made. */
interface FoundStore {
  readonly record: StoreRecord;
  readonly map: ShardMap;
}

/** Returns the store that is there, or `undefined` if one is to be created. */
async function findStore(
  backends: Backends,
  options: OpenOptions,
  mayCreate: boolean,
): Promise<FoundStore | undefined> {
  const at = backends.objects.name;
  const found = await readStore(backends, options.signal);
  if (found === undefined && !mayCreate)
    throw new ClorthoError('CLORTHO_NOT_FOUND', `there is no store, create it first: at=${at}`);
  if (found !== undefined && options.create === 'new')
    throw new ClorthoError('CLORTHO_INVALID', `the store exists already: at=${at}`);
  if (found !== undefined) checkAgainst(found.record, found.map, options);
  return found;
}

async function openOn(
  { backends, before }: Pick<Opened, 'backends' | 'before'>,
  known: FoundStore | undefined,
  options: OpenOptions,
  metrics: Metrics,
  random: Random,
  reached: Promise<void>,
): Promise<Store> {
  const { registers, objects } = backends;
  const { clock } = metrics;
  const ids = presentIds(clock, random);
  let found = known;
  if (found === undefined) {
    await reached;
    await refuseFilesOfOthers(backends, options.signal);
    throwIfAborted(options.signal);
    const id = await createStore({ registers, ids, random }, options);
    found = await readStore(backends, options.signal);
    if (found === undefined)
      throw new ClorthoError('CLORTHO_UNAVAILABLE', `the store was not created: at=${objects.name}`);
    await claimPlace(objects, found.record.id, options.signal);
    if (options.create === 'new' && found.record.id !== id)
      throw new ClorthoError('CLORTHO_INVALID', `another process created the store: at=${objects.name}`);
    checkAgainst(found.record, found.map, options);
  }
  const tailEditsMax = options.tuning?.tailEdits;
  const manifest: ManifestContext = {
    objects,
    registers,
    clock,
    random,
    ids,
    tailEditsMax,
    folds: new BackgroundFolds(),
    uploads: uploadHedge(clock),
  };
  const catalog = await Catalog.of(registers, objects.name, found.record, options.families ?? {});
  // The heads are read first: nothing is added to a store that cannot be opened.
  const viewed = ViewKeeper.open(manifest, found.record.id, found.map, options.signal);
  const [keeper] = await Promise.all([viewed, reached]);
  throwIfAborted(options.signal);
  if (options.readOnly !== true) {
    await catalog.ensure(options.families ?? {});
  }
  // The last thing that is opened: it may take the place of another one, of other settings.
  throwIfAborted(options.signal);
  const disk = await openCacheOf(options, clock, random);
  return new Store({
    backends,
    disk,
    before,
    manifest,
    metrics,
    catalog,
    keeper,
    record: found.record,
    options,
  });
}

async function readStore(
  backends: Backends,
  signal: AbortSignal | undefined,
): Promise<FoundStore | undefined> {
  const at = backends.registers.name;
  const [store, map] = await readBoth(backends, [STORE_KEY, SHARD_MAP_KEY], signal);
  if (store === undefined) {
    // Written together with the map, the record cannot be missing alone; written after it, it can.
    if (map === undefined || !backends.registers.supports.atomicMany) return undefined;
    throw new ClorthoError('CLORTHO_CORRUPT', `the store has no record: at=${at}`);
  }
  if (map === undefined) throw new ClorthoError('CLORTHO_CORRUPT', `the store has no shard map: at=${at}`);
  const record = decodeStoreRecord(store.value, at);
  return { record, map: decodeShardMap(map.value, record.id) };
}

/**
 * Throws if a store has files here and its registers elsewhere: whoever forgot to name them would find an empty store, whose garbage
 * collection deletes the files of the other one.
 */
async function refuseFilesOfOthers(backends: Backends, signal: AbortSignal | undefined): Promise<void> {
  const { objects, registers } = backends;
  const isEmpty = async (folder: string): Promise<boolean> =>
    (await objects.list(folder, { signal })[Symbol.asyncIterator]().next()).done === true;
  if ((await isEmpty(CLAIMS)) && (await isEmpty('sst/')) && (await isEmpty('checkpoint/'))) return;
  // Another process may have created the store meanwhile, and written to it.
  if ((await readStore(backends, signal)) !== undefined) return;
  const facts = `at=${objects.name} registers=${registers.name}`;
  throw new ClorthoError(
    'CLORTHO_INVALID',
    `there are files of a store whose registers are elsewhere, name those in the URL, or delete the files, those in ${CLAIMS} too: ${facts}`,
  );
}

/** Finds a missing bucket or refused credentials now, not at the first write: lists a folder that is always empty. */
async function reachObjects({ objects }: Backends, signal: AbortSignal | undefined): Promise<void> {
  await objects.list('reach/', { signal })[Symbol.asyncIterator]().next();
}

async function readBoth(
  { registers }: Backends,
  keys: readonly string[],
  signal: AbortSignal | undefined,
): Promise<readonly (Register | undefined)[]> {
  if (registers.supports.atomicMany) return registers.read(keys, { signal });
  return Promise.all(keys.map(async (key) => (await registers.read([key], { signal }))[0]));
}

function checkAgainst(record: StoreRecord, map: ShardMap, options: OpenOptions): void {
  if (options.time !== undefined && options.time !== record.time) {
    throw contradiction('time', record.time, options.time);
  }
  // What shards the store was created with is known as long as none was split.
  if (options.shards === undefined || map.shards.some((shard, position) => shard !== position)) return;
  const splits = splitKeys(options.shards);
  const isSame =
    splits.length === map.splits.length &&
    splits.every((key, index) => equalBytes(key, map.splits[index] as Uint8Array));
  if (!isSame)
    throw contradiction('shards', `${map.shards.length}`, `${splits.length + 1}, or other split keys`);
}

function contradiction(what: string, remembered: string, given: string): ClorthoError {
  return new ClorthoError(
    'CLORTHO_INVALID',
    `the option contradicts what the store was created with: option=${what} store=${remembered} given=${given}`,
  );
}
