/** The thread of `threaded-runs.ts`: it answers once it is open, and for each group once that is committed. No group means the end. */
import { on } from 'node:events';
import { constants, setPriority } from 'node:os';
import { type MessagePort, parentPort, workerData } from 'node:worker_threads';
import type { Opening } from '../driver.ts';
import { openBareRuns } from './bare-runs.ts';

// On Linux that is the priority of this thread alone, and of those that it starts.
if (process.platform === 'linux') setPriority(constants.priority.PRIORITY_LOW);
const host = parentPort as MessagePort;
const runs = await openBareRuns(workerData as Opening);
host.postMessage(undefined);
for await (const [bytes] of on(host, 'message') as AsyncIterable<[Uint8Array | undefined]>) {
  if (bytes === undefined) break;
  await runs.writeBytes(bytes);
  host.postMessage(undefined);
}
await runs.close();
host.close();
