/** Options as they were when a call was made: what a store or family is created with is read later, and kept for good. So is the working directory. */
import { resolve } from 'node:path';
import { copyBytes, isBytes } from '@clortho/base';
import { copyOptions } from '../input/known-options.ts';
import { ownedTime } from '../input/time.ts';
import type { FamilyOptions, OpenOptions } from '../options.ts';
import type { StoreLocation } from './url.ts';

/** Returns a location that means the same wherever the process goes. */
export function ownedLocation(location: StoreLocation): StoreLocation {
  return location.kind === 'file' ? { ...location, directory: resolve(location.directory) } : location;
}

/** Returns a copy of options whose names were checked. Functions and backends are shared. */
export function ownedOptions(options: OpenOptions): OpenOptions {
  const { shards, families, diskCache } = options;
  const owned = Object.entries(families ?? {}).map(([name, family]) => [name, ownedFamilyOptions(family)]);
  return {
    ...copyOptions(options, 'open'),
    shards: Array.isArray(shards) ? shards.map((key) => (isBytes(key) ? copyBytes(key) : key)) : shards,
    diskCache: diskCache && {
      ...copyOptions(diskCache, 'diskCache'),
      directory: resolve(diskCache.directory),
    },
    families: families && Object.fromEntries(owned),
  };
}

/** The same for a family. */
export function ownedFamilyOptions(options: FamilyOptions): FamilyOptions {
  const { merge, filter, log, retention, statistics } = options;
  return {
    ...copyOptions(options, 'family'),
    merge: ownedReference(merge),
    filter: ownedReference(filter),
    log: log && copyOptions(log, 'log'),
    retention: retention && { ...copyOptions(retention, 'retention'), since: ownedTime(retention.since) },
    statistics: Array.isArray(statistics) ? Array.from(statistics, ownedReference) : statistics,
  };
}

/** Returns a copy of what declares a function or names its module; the function itself, and what is malformed, as it is. */
function ownedReference<Reference>(reference: Reference): Reference {
  if (!isData(reference) || Object.values(reference).some((field) => typeof field === 'function'))
    return reference;
  return isData(reference.column) ? { ...reference, column: { ...reference.column } } : { ...reference };
}

function isData(value: unknown): value is { readonly column?: unknown } {
  return typeof value === 'object' && value !== null && Object.getPrototypeOf(value) === Object.prototype;
}
