/**
 * What becomes of the batches of a group that come after a rival (`rivals.ts`), and so are in none of its files.
 *
 *     the rival is committed                       CLORTHO_CONFLICT
 *     it is given up, or its condition throws      the next one takes its place
 *     the commit fails                             they fail with it
 */
import { ClorthoError, isClorthoError } from '@clortho/base';
import type { Expectation } from '../input/batch.ts';
import type { Caller } from './answers.ts';
import { conflictOf } from './condition.ts';
import type { Pending } from './pending.ts';

/** To make an error and have it caught takes as long as a caller who writes so much. */
const REFUSAL = { bytes: 512, calls: 1 };

/** Returns who waits for a batch whose rival is committed. */
export function beaten({ batch, reject }: Pending): Caller {
  const first = batch.expectations[0] as Expectation;
  return { batch: REFUSAL, resolve: ({ timestamp }) => reject(conflictOf(first, timestamp)) };
}

/** Fails reserves with what the commit of their group has thrown, unless that is the abort of its only batch. */
export function failReserves(reserves: readonly Pending[], cause: unknown): void {
  if (isClorthoError(cause, 'CLORTHO_ABORTED')) return;
  const problem = 'the batch was not sent: the outcome of another one on its key is unknown';
  const error = isClorthoError(cause, 'CLORTHO_OUTCOME_UNKNOWN')
    ? new ClorthoError('CLORTHO_UNAVAILABLE', problem, { cause })
    : cause;
  for (const pending of reserves) pending.refuse(error);
}
