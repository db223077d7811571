/** Looks for a schedule that shows a fault: loaded from a copy of the code in which there is one. */
import * as fc from 'fast-check';
import { schedules } from './arbitraries.ts';
import { frozenSchedules } from './frozen-schedules.ts';
import { runSchedule } from './run-schedule.ts';
import type { Schedule } from './schedule.ts';

/** What was found, and after how many schedules. */
export interface Prey {
  readonly runs: number;
  readonly error: string;
}

/** Runs up to `runsMax` random schedules, after the kept ones if `isKeptFirst`; `undefined` if none shows a fault. */
export async function hunt(seed: number, runsMax: number, isKeptFirst: boolean): Promise<Prey | undefined> {
  const kept = Object.values(frozenSchedules).map((schedule): [Schedule] => [schedule]);
  let runs = 0;
  let prey: Prey | undefined;
  const property = fc.property(schedules, async (schedule) => {
    runs += 1;
    try {
      await runSchedule(schedule);
    } catch (error) {
      prey = { runs, error: error instanceof Error ? error.message : String(error) };
    }
    return prey === undefined;
  });
  const examples = isKeptFirst ? kept : [];
  await fc.assert(property, { numRuns: runsMax, seed, endOnFailure: true, examples, noDefaultPlugins: true });
  return prey;
}
