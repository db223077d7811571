/** Changes of a head that another process has come before: how often they are tried again, and how soon. */
import { ClorthoError, randomFraction } from '@clortho/base';
import type { ManifestContext } from '@clortho/manifest';

/** So many races are lost in a row before the caller is told. */
export const RACES_MAX = 100;
/** The first ones are run again at once. */
export const RACES_AT_ONCE = 3;
const DELAY_MS_MAX = 250;

/** Returns what to wait for after a lost race, of which the first is 0. */
export function backOff(
  { clock, random }: Pick<ManifestContext, 'clock' | 'random'>,
  race: number,
): Promise<void> | undefined {
  if (race < RACES_AT_ONCE) return undefined;
  return clock.sleep(randomFraction(random) * Math.min(2 ** race, DELAY_MS_MAX));
}

/** Returns the error of a change that has lost them all. It is no conflict: who has set a condition would take that for its answer. */
export function lostRaces(change: string): ClorthoError {
  return new ClorthoError('CLORTHO_UNAVAILABLE', `${change} lost all its races: races=${RACES_MAX}`);
}
