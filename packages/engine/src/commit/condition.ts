/**
 * Conditions of batches: the versions that keys must have when the batch commits.
 *
 * Invariants:
 * - A condition that holds on a view decides only together with a swap on top of that view: its keys are written by
 *   the batch, so their shards take part.
 * - A condition fails by a state that the store has had since the call, never by an older view.
 */
import { ClorthoError } from '@clortho/base';
import type { Family } from '../catalog/family.ts';
import type { Expectation } from '../input/batch.ts';
import { overlapping } from '../overlapping.ts';
import { GETS_IN_FLIGHT_MAX } from '../read/lookup-groups.ts';
import type { Reader } from '../read/reader.ts';
import { mayExpire } from '../read/time-of-read.ts';
import type { StoreView } from '../view/store-view.ts';
import type { ViewKeeper } from '../view/view-keeper.ts';
import type { Pending } from './pending.ts';
import { hashOfCondition } from './rivals.ts';

/** Of a batch with so many conditions at most, they are read early. */
const EARLY_MAX = 64;
/** So many keys are read together: the first condition that does not hold saves the rest. */
const KEYS_AT_ONCE = 4096;

/**
 * Throws `CLORTHO_CONFLICT` unless what it stands for holds on `view`, or may hold once `view` is replaced. `timestamp` is that of the commit:
 * what has expired by then is gone. `signal` ends its reads.
 */
export type Condition = (view: StoreView, timestamp: number, signal?: AbortSignal) => Promise<void>;

/** Returns the condition for `expectations`; `undefined` if there are none. */
export function conditionOf(
  expectations: readonly Expectation[],
  readerAt: (timestamp: number) => Reader,
  keeper: ViewKeeper,
): Condition | undefined {
  if (expectations.length === 0) return undefined;
  // One refresh serves all that wait.
  const refreshed = keeper.refreshLater();
  // Time takes rows away, and brings none.
  const isLasting = expectations.every(({ family, version }) => version === undefined || !mayExpire(family));
  let heldOn: StoreView | undefined;
  let heldAt = 0;
  return async (view, timestamp, signal) => {
    if (view === heldOn && timestamp >= heldAt) return;
    const reader = readerAt(timestamp);
    if ((await findBroken(expectations, reader, view, signal)) === undefined) {
      if (isLasting) heldOn = view;
      heldAt = timestamp;
      return;
    }
    // If the condition holds by now, the swap on top of `view` is lost, and the condition is asked again.
    const broken = await findBroken(expectations, reader, await refreshed(), signal);
    if (broken !== undefined) throw conflictOf(broken.expectation, broken.found);
  };
}

/** Returns the error of a condition whose key has the version `found`. */
export function conflictOf({ family, version }: Expectation, found: number | undefined): ClorthoError {
  const facts = `family=${family.record.name} found=${found ?? 'absent'} expected=${version ?? 'absent'}`;
  return new ClorthoError('CLORTHO_CONFLICT', `the condition of a put does not hold: ${facts}`);
}

/** Tells whether a group has conditions of batches that need not be alone. */
export function sharesConditions(group: readonly Pending[]): boolean {
  return group.some(({ condition, isAlone }) => condition !== undefined && !isAlone);
}

/** Returns what is asked before the swap of a group, if anything is. That of a batch which is alone throws; of others see {@link askConditions}. */
export function conditionOfGroup(group: readonly Pending[]): Condition | undefined {
  const { isAlone, condition, signal } = group[0] as Pending;
  if (isAlone) return condition && ((view, timestamp) => condition(view, timestamp, signal));
  return sharesConditions(group) ? (view, timestamp) => askConditions(group, view, timestamp) : undefined;
}

/** Asks the conditions of a group side by side; what one throws refuses its batch alone. Never rejects. */
export function askConditions(group: readonly Pending[], view: StoreView, timestamp: number): Promise<void> {
  return askEach(group, view, timestamp, (pending, error) => pending.refuse(error));
}

/** Tells whether all conditions of a group hold on `view`, and refuses nobody: a commit that is under way may yet make them. Never rejects. */
export async function allHold(
  group: readonly Pending[],
  view: StoreView,
  timestamp: number,
): Promise<boolean> {
  let broken = 0;
  await askEach(group, view, timestamp, () => void (broken += 1));
  return broken === 0;
}

/** Tells whether two groups seem, by hashes, to have conditions on the same key. An `other` that is alone is not looked at: it may have any number. */
export function contends(group: readonly Pending[], other: readonly Pending[]): boolean {
  if (!sharesConditions(other)) return false;
  const hashesOf = (batches: readonly Pending[]): Set<number> =>
    new Set(batches.flatMap(({ batch }) => batch.expectations.map(hashOfCondition)));
  return !hashesOf(group).isDisjointFrom(hashesOf(other));
}

/** Begins to load what the condition of a batch will read, which has to wait for others: else each would make its requests in its turn. */
export function readEarly(
  expectations: readonly Expectation[],
  reader: Reader,
  view: StoreView,
  signal: AbortSignal | undefined,
): void {
  // Many overlap by themselves.
  if (expectations.length > EARLY_MAX) return;
  // The condition is told what is wrong with a file.
  findBroken(expectations, reader, view, signal).catch(() => undefined);
}

function askEach(
  group: readonly Pending[],
  view: StoreView,
  timestamp: number,
  onThrown: (pending: Pending, error: unknown) => void,
): Promise<void> {
  return overlapping(group.length, GETS_IN_FLIGHT_MAX, (index) => {
    const pending = group[index] as Pending;
    const { condition, context, signal, isBound } = pending;
    if (condition === undefined) return undefined;
    return context
      .runInAsyncScope(condition, undefined, view, timestamp, isBound ? undefined : signal)
      .catch((error: unknown) => onThrown(pending, error));
  });
}

interface Broken {
  readonly expectation: Expectation;
  readonly found: number | undefined;
}

async function findBroken(
  expectations: readonly Expectation[],
  reader: Reader,
  view: StoreView,
  signal: AbortSignal | undefined,
): Promise<Broken | undefined> {
  // Most have one, which would take far less than the work of grouping it.
  if (expectations.length === 1) {
    const expectation = expectations[0] as Expectation;
    const found = await reader.versionIn(view, expectation.family, expectation.key, signal);
    return found === expectation.version ? undefined : { expectation, found };
  }
  let broken: Broken | undefined;
  for (let first = 0; first < expectations.length && broken === undefined; first += KEYS_AT_ONCE) {
    const some = expectations.slice(first, first + KEYS_AT_ONCE);
    const families = [...new Set(some.map(({ family }) => family))];
    await overlapping(families.length, GETS_IN_FLIGHT_MAX, async (index) => {
      const family = families[index] as Family;
      const own = some.filter((expectation) => expectation.family === family);
      const found = await reader.manyIn(
        view,
        family,
        own.map(({ key }) => key),
        ({ timestamp }) => timestamp,
        signal,
      );
      const at = own.findIndex(({ version }, place) => version !== found[place]);
      if (at >= 0) broken ??= { expectation: own[at] as Expectation, found: found[at] };
    });
  }
  return broken;
}
