/** What calls leave in V8's old space. */
import { getHeapSpaceStatistics } from 'node:v8';

const CALLS = 30_000;
const WARM_UP = 10_000;
const LOOK_EVERY = 1000;

const usedOldSpace = () =>
  getHeapSpaceStatistics().find(({ space_name }) => space_name === 'old_space').space_used_size;

/** Returns by how many bytes it grows for a call, of which so many are made at once. */
export async function oldBytesPerCall(call, callers = 1) {
  let calls = 0;
  let grown = 0;
  let last = usedOldSpace();
  const caller = async () => {
    while (calls < CALLS) {
      calls += 1;
      if (calls % LOOK_EVERY === 0) {
        const now = usedOldSpace();
        // A full collection makes it less.
        if (calls > WARM_UP) grown += Math.max(0, now - last);
        last = now;
      }
      await call(calls);
    }
  };
  await Promise.all(Array.from({ length: callers }, caller));
  return grown / (CALLS - WARM_UP);
}

/** The least of three such rounds: what V8 compiles lies there, too, but not in every round. */
export async function leastOldBytesPerCall(call, callers = 1) {
  let bytes = Number.POSITIVE_INFINITY;
  for (let round = 0; round < 3; round += 1) bytes = Math.min(bytes, await oldBytesPerCall(call, callers));
  return bytes;
}
