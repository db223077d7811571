/** Running a lookup to its end: at once where memory can answer, else with loads in between. */
import { throwIfAborted } from '@clortho/base';
import type { Resolved } from '@clortho/compaction';
import { BLOCKED } from '@clortho/sst';
import type { OwnBytes } from '../api.ts';
import type { Lookup, LookupTarget } from './lookup.ts';
import { loadRangeDeletes } from './range-deletes.ts';
import type { Turns } from './turns.ts';

/** Memory cannot answer; the asynchronous call can. */
export const NOT_RESIDENT: unique symbol = Symbol('not resident');

/** What memory has to say of a key: its value, that it has none, or nothing. */
export type Peeked = OwnBytes | undefined | typeof NOT_RESIDENT;

/** What is made of a version that was found. */
export type UseFound<T> = (resolved: Resolved, target: LookupTarget, key: Uint8Array) => T;

/** Ends a lookup that has all its versions, without loading anything: returns as {@link runLookup} does, or NOT_RESIDENT. */
export function peekResolved<T>(
  lookup: Lookup,
  target: LookupTarget,
  key: Uint8Array,
  use: UseFound<T>,
): T | undefined | typeof NOT_RESIDENT {
  const resolved = lookup.resolve();
  return resolved === BLOCKED ? NOT_RESIDENT : endLookup(lookup, resolved, target, key, use);
}

/** Returns what `use` makes of the found version, or `undefined` if the key is absent; loads what is missing, and takes turns with others. */
export async function runLookup<T>(
  lookup: Lookup,
  target: LookupTarget,
  key: Uint8Array,
  use: UseFound<T>,
  turns: Turns,
  signal?: AbortSignal,
): Promise<T | undefined> {
  lookup.start(target, key);
  try {
    while (lookup.step() === BLOCKED) {
      throwIfAborted(signal);
      const waiting = lookup.loadAtOnce() ? turns.look() : lookup.load(true, signal);
      if (waiting !== undefined) await waiting;
      // Many may have waited for one block, each with hundreds of operands in it.
      const others = target.mayFold ? turns.queueBegun(1) : undefined;
      if (others !== undefined) await others;
    }
    turns.noteVersions(lookup.versions);
    return await resolveLookup(lookup, target, key, use, signal);
  } finally {
    lookup.end();
  }
}

/** Ends a lookup that has all its versions, and returns as {@link runLookup} does: at once, unless range deletes have to be loaded. */
export function resolveLookup<T>(
  lookup: Lookup,
  target: LookupTarget,
  key: Uint8Array,
  use: UseFound<T>,
  signal: AbortSignal | undefined,
): T | undefined | Promise<T | undefined> {
  const resolved = lookup.resolve();
  if (resolved !== BLOCKED) return endLookup(lookup, resolved, target, key, use);
  return loadRangeDeletes(target.tables, target.files.delta, signal).then(() => {
    const again = lookup.resolve();
    if (again === BLOCKED) throw new TypeError('loaded range deletes are at hand');
    return endLookup(lookup, again, target, key, use);
  });
}

function endLookup<T>(
  lookup: Lookup,
  resolved: Resolved | undefined,
  target: LookupTarget,
  key: Uint8Array,
  use: UseFound<T>,
): T | undefined {
  const result = resolved === undefined ? undefined : use(resolved, target, key);
  lookup.end();
  return result;
}
