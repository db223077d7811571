/**
 * One round of several subjects at once, of which all but one are stopped at any moment. A machine whose speed changes within seconds is
 * then the same for all.
 *
 *     A   ███···███···███···█
 *     B   ···███···███···███·████
 *
 * Invariants:
 * - Nobody stays stopped, not after a failure either.
 */
import { machineMs, type Span } from '../workload/spans.ts';
import type { Subject } from '../workload/subject.ts';

/** Long beside a commit, and beside filling the caches of a processor again. */
const TURN_MS = 150;

/** What a round came to, and when its subject was running. */
export interface Taken<Outcome> {
  readonly outcome: Outcome;
  readonly turns: readonly Span[];
}

/** Returns the rounds in the order of the subjects, or rejects as the first that fails. The subject at `first`, counted round, begins. */
export async function roundInTurns<Outcome>(
  subjects: readonly Subject<Outcome>[],
  request: string,
  first: number,
): Promise<Taken<Outcome>[]> {
  try {
    for (const subject of subjects) subject.signal('SIGSTOP');
    const rounds = subjects.map((subject) => ({
      subject,
      answer: subject.round(request),
      turns: [] as Span[],
    }));
    const all = Promise.all(rounds.map(async ({ answer, turns }) => ({ outcome: await answer, turns })));
    const waiting = [...rounds];
    waiting.push(...waiting.splice(0, first % rounds.length));
    for (let round = waiting.shift(); round !== undefined; round = waiting.shift()) {
      const began = machineMs();
      round.subject.signal('SIGCONT');
      if (!(await endsInTurn(Promise.race([round.answer, all])))) waiting.push(round);
      round.subject.signal('SIGSTOP');
      round.turns.push({ began, ended: machineMs() });
    }
    return await all;
  } finally {
    for (const subject of subjects) subject.signal('SIGCONT');
  }
}

function endsInTurn(work: Promise<unknown>): Promise<boolean> {
  return new Promise((resolve, reject) => {
    const timer = setTimeout(() => resolve(false), TURN_MS);
    work.finally(() => clearTimeout(timer)).then(() => resolve(true), reject);
  });
}
