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

/** A scan comes to many keys: it must not push the folds that save much out for those that save little. */
const VERSIONS_MIN = 32;
/** To fold an operand takes as long as to pass so many bytes, about. */
const OPERAND_BYTES = 64;

/** Scans use them in turns, for nothing is awaited meanwhile. But an operator may begin another scan. */
const spare: Lookup[] = [];
const hash: Hash64 = { low: 0, high: 0 };

/** Returns the row of a group's key, if it has one, was folded before, and memory can answer. */
export function lookUpFolded(target: LookupTarget, group: VersionGroup): Resolved | undefined {
  const key = hashed(group);
  if (!target.folds.has(target.family, key, hash, target.time.asOf)) return undefined;
  const lookup = spare.pop() ?? new Lookup();
  try {
    lookup.start(target, key, hash);
    const resolved = lookup.step() === BLOCKED ? BLOCKED : lookup.resolve();
    group.bytesPassed += OPERAND_BYTES * lookup.versions;
    return resolved === BLOCKED ? undefined : resolved;
  } finally {
    lookup.end();
    spare.push(lookup);
  }
}

/** Remembers what the versions of a key came to. None that count may have been left out. */
export function noteFold({ folds, family }: LookupTarget, group: VersionGroup, folded: Resolved): void {
  if (group.length >= VERSIONS_MIN) folds.note(family, hashed(group), hash, folded, group.length);
}

function hashed({ keyBytes, keyStart, keyEnd }: VersionGroup): Uint8Array {
  hashBytes(keyBytes, keyStart, keyEnd, hash);
  return keyBytes.subarray(keyStart, keyEnd);
}
