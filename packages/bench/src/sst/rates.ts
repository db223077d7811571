/** Rates by the processor time of all threads: on a quiet machine that is the time that passes, on a busy one it is what the work costs. */
import { median } from '../workload/statistics.ts';

/** Has the works take turns, so that a slow moment hits them alike; each returns how much it did. Returns the medians, in millions a second. */
export function ratesOf<Name extends string>(
  works: Readonly<Record<Name, () => number>>,
  rounds: number,
): Record<Name, number> {
  const turns = Object.entries<() => number>(works).map(([name, work]) => ({
    name,
    work,
    rates: [] as number[],
  }));
  // In the first round the compiler is at work.
  for (let round = 0; round <= rounds; round += 1) {
    for (const { work, rates } of turns) {
      const before = process.cpuUsage();
      const done = work();
      const { user, system } = process.cpuUsage(before);
      if (round > 0) rates.push(done / Math.max(1, user + system));
    }
  }
  return Object.fromEntries(turns.map(({ name, rates }) => [name, median(rates)])) as Record<Name, number>;
}
