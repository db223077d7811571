/**
 * Sorted files with nothing of them on the event loop: the host copies batches, as in `copied-commits.ts`, and another thread does all
 * that `bare-runs.ts` does, at the lowest priority. What reads still wait for is a core.
 *
 *     host      batches ──► shared memory ─┐
 *     thread                               └─► sort, encode, commit ──► merges, on a third one
 *
 * Invariants:
 * - It is loaded as `copied-commits.ts`, and its runs begin anew with every opening.
 */
import { once } from 'node:events';
import { mkdtempSync } from 'node:fs';
import { join } from 'node:path';
import { Worker } from 'node:worker_threads';
import type { Driver, Opening } from '../driver.ts';
import { copyingTo, openCopiedCommits } from './copied-commits.ts';

/** Opens it with what was loaded. */
export async function openThreadedRuns(opening: Opening): Promise<Driver> {
  if (!opening.durable) return openCopiedCommits(opening);
  // Every group becomes an object then: heads that carry files would be more to collect.
  const workerData: Opening = {
    ...opening,
    durable: false,
    folder: mkdtempSync(join(opening.folder, 'runs-')),
  };
  // From the sources as well, it is the built one that runs.
  const file = new URL('../../../dist/peers/kernels/runs-thread.js', import.meta.url);
  const thread = new Worker(file, { workerData });
  await once(thread, 'message');
  return copyingTo(opening.folder, {
    async commit(bytes) {
      thread.postMessage(bytes);
      await once(thread, 'message');
    },
    async close() {
      thread.postMessage(undefined);
      await once(thread, 'exit');
    },
  });
}
