/**
 * Keys with many operands in a scan: one that was folded before is looked up, which goes no further than that fold, and the scan
 * passes over its versions.
 *
 * Invariants:
 * - Nothing is loaded for a lookup: where it would have to wait, the scan folds all operands itself.
 */
import { type Hash64, hashBytes } from '@clortho/base';
import type { Resolved, VersionGroup } from '@clortho/compaction';
import { BLOCKED } from '@clortho/sst';
import { Lookup, type LookupTarget } from './lookup.ts';
import type { KeySlice } from './resolved-row.ts';

/** Scans use them in turns, for nothing is awaited meanwhile. */
const lookup = new Lookup();
const hash: Hash64 = { low: 0, high: 0 };

/** Tells whether a read may meet operands. */
export function hasOperands({ family, files }: LookupTarget): boolean {
  return family.record.merge !== undefined && files.delta.some(({ merges }) => merges > 0);
}

/** Returns the row of a key that was folded before, if it has one and memory can answer. */
export function lookUpFolded(target: LookupTarget, slice: KeySlice): Resolved | undefined {
  const key = hashed(slice);
  if (!target.folds.has(target.family, key, hash)) return undefined;
  try {
    lookup.start(target, key, hash);
    const resolved = lookup.step() === BLOCKED ? BLOCKED : lookup.resolve();
    return resolved === BLOCKED ? undefined : resolved;
  } finally {
    lookup.end();
  }
}

/** Remembers what the versions of a key came to. None that count may have been left out. */
export function noteFold({ folds, family }: LookupTarget, group: VersionGroup, folded: Resolved): void {
  folds.note(family, hashed(group), hash, folded, group.length);
}

function hashed({ keyBytes, keyStart, keyEnd }: KeySlice): Uint8Array {
  hashBytes(keyBytes, keyStart, keyEnd, hash);
  return keyBytes.subarray(keyStart, keyEnd);
}
