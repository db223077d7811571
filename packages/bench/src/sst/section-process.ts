/** A process that measures one table: what the compiler has learnt from another one would change its figures. */
import { beSubject } from '../workload/subject.ts';
import type { Setup } from './packed-rows.ts';
import { type Measure, SECTIONS } from './sections.ts';

await beSubject(async (setup) => ({
  round: async (name) => (SECTIONS[name as string] as Measure)(setup as Setup),
  end: () => Promise.resolve(),
}));
