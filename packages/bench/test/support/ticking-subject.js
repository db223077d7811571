// A subject whose round takes so many ticks, and tells when they were; without ticks it dies.
import { machineMs } from '../../dist/workload/spans.js';
import { beSubject } from '../../dist/workload/subject.js';

await beSubject(async ({ ticks }) => ({
  async round() {
    if (ticks === undefined) process.exit(3);
    const moments = [];
    while (moments.push(machineMs()) < ticks) await new Promise((resolve) => setTimeout(resolve, 5));
    return moments;
  },
  end: async () => undefined,
}));
