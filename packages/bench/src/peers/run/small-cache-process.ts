/** A process that reads any rows of a loaded store with a cache for a tenth of them. The system has all files in memory. */
import { randomBelow, seededRandom } from '@clortho/base';
import { KEY_BYTES } from '../../workload/rows.ts';
import { beSubject } from '../../workload/subject.ts';
import { importPeer, peerNamed } from '../peers.ts';
import { READ_CALLERS } from '../workloads.ts';
import { callFor } from './callers.ts';
import { comeToRest } from './come-to-rest.ts';
import { checkValue, rewrittenKey, USER_BYTES } from './dataset.ts';
import { KEEP_MS } from './opening.ts';
import { measured, type RunSetup } from './sample.ts';

const CACHED_SHARE = 0.1;
/** Of a round. */
const WARM_UP_SHARE = 2;

await beSubject(async (given) => {
  const { peer, folder, durable, entries, seed, seconds } = given as RunSetup;
  const cacheBytes = Math.ceil(CACHED_SHARE * entries * USER_BYTES);
  const driver = await (await importPeer(peerNamed(peer)))({ folder, durable, keepMs: KEEP_MS, cacheBytes });
  await comeToRest();
  const random = seededRandom(seed);
  const keys = Array.from({ length: READ_CALLERS }, () => Buffer.alloc(KEY_BYTES));
  const numbers = new Uint32Array(READ_CALLERS);
  const run = (time: number): Promise<number> =>
    callFor(
      READ_CALLERS,
      time,
      (_, caller) => {
        const number = randomBelow(random, entries);
        numbers[caller] = number;
        return driver.get(rewrittenKey(keys[caller] as Buffer, number, driver.keys));
      },
      (value, _, caller) => checkValue(value, numbers[caller] as number),
    );
  await run(WARM_UP_SHARE * seconds);
  return { round: () => measured(() => run(seconds)), end: () => driver.close() };
});
