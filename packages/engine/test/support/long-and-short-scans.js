/** Prints how many bytes of old space a short scan takes after hundreds of long ones, and one whose rows were kept. Run with `--expose-gc` and little new space. */
import { getHeapSpaceStatistics } from 'node:v8';
import { open } from '@clortho/engine';

const LONG = 400;
const SHORT = 30_000;
const WARM_UP = 10_000;
const LOOK_EVERY = 1000;

const keyOf = (number) => `key${String(number).padStart(5, '0')}`;
const usedOldSpace = () =>
  getHeapSpaceStatistics().find(({ space_name }) => space_name === 'old_space').space_used_size;

const store = await open('memory:', { compaction: 'manual' });
await store.write(
  Array.from({ length: 5000 }, (_, number) => ({ type: 'put', key: keyOf(number), value: 'value' })),
);
const kept = [];
for (const rows = store.scan(); kept.at(-1)?.done !== true; ) kept.push(await rows.next());
for (let scan = 0; scan < LONG; scan += 1) {
  const chunks = store.scan().chunks();
  await chunks.next();
  globalThis.gc({ type: 'minor' });
  for await (const _ of chunks);
}
let grown = 0;
let last = usedOldSpace();
for (let scan = 1; scan <= SHORT; scan += 1) {
  for await (const _ of store.scan({ gte: keyOf(scan % 4000), limit: 10 }));
  if (scan % LOOK_EVERY !== 0) continue;
  const now = usedOldSpace();
  // A full collection makes it less.
  if (scan > WARM_UP) grown += Math.max(0, now - last);
  last = now;
}
await store.close();
process.stdout.write(`${grown / (SHORT - WARM_UP)}\n`);
