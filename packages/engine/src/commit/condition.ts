/**
 * Conditions of batches: the versions that keys must have when the batch commits.
 *
 * Invariants:
 * - A condition that holds on a view decides only together with a swap on top of that view: its keys are written by
 *   the batch, so their shards take part.
 * - A condition fails by a state that the store has had since the call, never by an older view.
 */
import { ClorthoError } from '@clortho/base';
import type { Expectation } from '../input/batch.ts';
import { overlapping } from '../overlapping.ts';
import { GETS_IN_FLIGHT_MAX } from '../read/lookup-groups.ts';
import type { Reader } from '../read/reader.ts';
import type { StoreView } from '../view/store-view.ts';
import type { ViewKeeper } from '../view/view-keeper.ts';

/** Of a batch with so many conditions at most, they are read early. */
const EARLY_MAX = 8;

/**
 * Throws `CLORTHO_CONFLICT` unless what it stands for holds on `view`, or may hold once `view` is replaced. `timestamp` is that of the commit:
 * what has expired by then is gone.
 */
export type Condition = (view: StoreView, timestamp: number) => Promise<void>;

/** Returns the condition for `expectations`, of which `signal` ends the reads; `undefined` if there are none. */
export function conditionOf(
  expectations: readonly Expectation[],
  readerAt: (timestamp: number) => Reader,
  keeper: ViewKeeper,
  signal: AbortSignal | undefined,
): Condition | undefined {
  if (expectations.length === 0) return undefined;
  // Conditions are asked one after the other: one refresh serves all that wait.
  const refreshed = keeper.refreshLater();
  return async (view, timestamp) => {
    const reader = readerAt(timestamp);
    if ((await findBroken(expectations, reader, view, signal)) === undefined) return;
    // If the condition holds by now, the swap on top of `view` is lost, and the condition is asked again.
    const broken = await findBroken(expectations, reader, await refreshed(), signal);
    if (broken === undefined) return;
    const { family, expected, found } = broken;
    const facts = `family=${family} found=${found ?? 'absent'} expected=${expected ?? 'absent'}`;
    throw new ClorthoError('CLORTHO_CONFLICT', `the condition of a put does not hold: ${facts}`);
  };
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
  for (const { family, key } of expectations)
    reader.versionIn(view, family, key, signal).catch(() => undefined);
}

interface Broken {
  readonly family: string;
  readonly expected: number | undefined;
  readonly found: number | undefined;
}

async function findBroken(
  expectations: readonly Expectation[],
  reader: Reader,
  view: StoreView,
  signal: AbortSignal | undefined,
): Promise<Broken | undefined> {
  let broken: Broken | undefined;
  await overlapping(expectations.length, GETS_IN_FLIGHT_MAX, async (index) => {
    const { family, key, version } = expectations[index] as Expectation;
    const found = broken === undefined ? await reader.versionIn(view, family, key, signal) : version;
    if (found !== version) broken ??= { family: family.record.name, expected: version, found };
  });
  return broken;
}
