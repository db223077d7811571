/** Options as they were when a call was made: what a store or family is created with is read later, and kept for good. */
import { copyBytes } from '@clortho/base';
import type { FamilyOptions, OpenOptions } from '../options.ts';

/** Returns a copy of options whose names were checked. Functions and backends are shared. */
export function ownedOptions(options: OpenOptions): OpenOptions {
  const { shards, families } = options;
  const owned = Object.entries(families ?? {}).map(([name, family]) => [name, ownedFamilyOptions(family)]);
  return {
    ...options,
    shards: Array.isArray(shards)
      ? shards.map((key) => (key instanceof Uint8Array ? copyBytes(key) : key))
      : shards,
    families: families && Object.fromEntries(owned),
  };
}

/** The same for a family. */
export function ownedFamilyOptions(options: FamilyOptions): FamilyOptions {
  const { log, retention, statistics } = options;
  return {
    ...options,
    log: log && { ...log },
    retention: retention && { ...retention },
    statistics: Array.isArray(statistics) ? [...statistics] : statistics,
  };
}
