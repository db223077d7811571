/**
 * The reads and writes of registers as LMDB transactions.
 *
 * Invariants:
 * - Every read begins a new read transaction, so it sees what any process committed before.
 * - A group of swaps is one write transaction and one sync: its outcomes are known when it is on disk.
 */
import { decodeUtf8, keySuccessor, prefixSuccessor } from '@clortho/base';
import { lostSwap } from '../compare.ts';
import { decodeEnvelope, encodeEnvelope, viewEnvelope } from '../envelope.ts';
import type { Register, RegisterChange } from '../register-store.ts';
import { type Database, readFrom, writeTo } from './database.ts';
import { databaseKey, MARKER_KEY, REGISTER_SPACE } from './database-keys.ts';
import { encodeFailure, type Failure, freeLarge, REGISTERS_PER_PAGE, type SwapOutcome } from './messages.ts';

/** Returns registers, all of one moment. */
export function readRegisters(database: Database, keys: readonly string[]): (Register | undefined)[] {
  return readFrom(database, () => keys.map((key) => get(database, key)));
}

/** Returns the first registers below `prefix`, above the key `after` if there is one. */
export function readPage(database: Database, prefix: string, after: string | undefined): Register[] {
  const below = databaseKey(prefix);
  const start = after === undefined ? below : keySuccessor(databaseKey(after));
  const end = prefixSuccessor(below) as Uint8Array;
  const range = database.data.getRange({ start, end, limit: REGISTERS_PER_PAGE });
  return readFrom(database, () => {
    // This throws where the process was taken for dead; a range would seem empty.
    database.data.get(MARKER_KEY);
    return Array.from(range, ({ key, value }) =>
      decodeEnvelope(decodeUtf8(key.subarray(REGISTER_SPACE.length)), value),
    );
  });
}

/**
 * Applies those swaps of a group that fit, in order, in one transaction.
 *
 * `begin` is called with the write lock held, before anything is written; if it returns false nothing is, and the
 * result is `null`. Never throws.
 */
export function swapGroup(
  database: Database,
  swaps: readonly (readonly RegisterChange[])[],
  begin: () => boolean,
): readonly SwapOutcome[] | null {
  // A swap that does not fit a snapshot has lost, and need not wait for the lock.
  const early = swaps.map((changes) => lostBefore(database, changes));
  if (!early.includes(undefined)) return early as SwapOutcome[];
  const outcomes = [...early];
  const envelopes: Uint8Array[] = [];
  let withdrawn = false;
  let failure: Failure | undefined;
  const swapNow = (changes: readonly RegisterChange[]): SwapOutcome => {
    const lost = lostOutcome(database, changes);
    if (lost !== undefined) return lost;
    for (const { key, expect, value } of changes) {
      if (value === undefined) continue;
      const envelope = encodeEnvelope({ key, version: expect + 1, value });
      envelopes.push(envelope);
      database.data.putSync(databaseKey(key), envelope);
    }
    return { result: { applied: true } };
  };
  try {
    writeTo(database, () => {
      withdrawn = !begin();
      if (withdrawn) return;
      try {
        for (const [index, changes] of swaps.entries()) outcomes[index] ??= swapNow(changes);
      } catch (error) {
        failure = encodeFailure(error, 'CLORTHO_UNAVAILABLE', 'write failed and was undone');
        throw error; // Aborts the transaction.
      }
    });
  } catch (error) {
    const applied = swaps.filter((_, index) => isApplied(outcomes[index])).flat();
    failure ??= isUnwritten(database, applied)
      ? encodeFailure(error, 'CLORTHO_UNAVAILABLE', 'write failed and was undone')
      : encodeFailure(error, 'CLORTHO_OUTCOME_UNKNOWN', 'commit failed');
  }
  freeLarge(envelopes);
  if (withdrawn) return null;
  if (failure === undefined) return outcomes as SwapOutcome[];
  // A swap that lost to another one of the group lost to nothing if that was undone.
  const undecided: SwapOutcome = { failure };
  return early.map((outcome) => outcome ?? undecided);
}

function isApplied(outcome: SwapOutcome | undefined): boolean {
  return outcome !== undefined && 'result' in outcome && outcome.result.applied;
}

/**
 * Tells whether a commit that failed, on a full disk for one, has left nothing of its changes: the first still fits. Where the failure
 * was that of the page that decides, LMDB refuses all further reads.
 */
function isUnwritten(database: Database, changes: readonly RegisterChange[]): boolean {
  const first = changes.find(({ value }) => value !== undefined);
  return first !== undefined && lostBefore(database, [first]) === undefined;
}

/** As {@link lostOutcome}, on a snapshot of the last commit. */
function lostBefore(database: Database, changes: readonly RegisterChange[]): SwapOutcome | undefined {
  return lostOutcome(database, changes, (read) => readFrom(database, read));
}

/** Returns what keeps a swap from being applied to the registers as they are found `within` a transaction, or `undefined`. */
function lostOutcome(
  database: Database,
  changes: readonly RegisterChange[],
  within: <T>(read: () => T) => T = (read) => read(),
): SwapOutcome | undefined {
  const fits = ({ key, expect }: RegisterChange): boolean => versionOf(database, key) === expect;
  const current = (): (Register | undefined)[] => changes.map(({ key }) => get(database, key));
  try {
    const result = within(() => (changes.every(fits) ? undefined : lostSwap(changes, current())));
    return result && { result };
  } catch (error) {
    return { failure: encodeFailure(error, 'CLORTHO_UNAVAILABLE', 'read failed') };
  }
}

/** Checks a register where the binding lends it: only who loses is told its value. */
function versionOf(database: Database, key: string): number {
  const lent = database.data.getBinaryFast(databaseKey(key));
  return lent === undefined ? 0 : viewEnvelope(key, lent.subarray(0, lent.length)).version;
}

function get(database: Database, key: string): Register | undefined {
  const bytes = database.data.get(databaseKey(key));
  return bytes === undefined ? undefined : decodeEnvelope(key, bytes);
}
