/** Prints how many bytes of old space a short scan takes after hundreds of long ones, and one whose rows were kept. Run with `--expose-gc` and little new space. */
import { open } from '@clortho/engine';
import { oldBytesPerCall } from './old-space.js';

const LONG = 400;

const keyOf = (number) => `key${String(number).padStart(5, '0')}`;

const store = await open('memory:', { compaction: 'manual' });
await store.write(
  Array.from({ length: 5000 }, (_, number) => ({ type: 'put', key: keyOf(number), value: 'value' })),
);
const kept = [];
for (const rows = store.scan(); kept.at(-1)?.done !== true;) kept.push(await rows.next());
for (let scan = 0; scan < LONG; scan += 1) {
  const chunks = store.scan().chunks();
  await chunks.next();
  globalThis.gc({ type: 'minor' });
  for await (const _ of chunks);
}
const bytes = await oldBytesPerCall(async (scan) => {
  for await (const _ of store.scan({ gte: keyOf(scan % 4000), limit: 10 }));
});
await store.close();
process.stdout.write(`${bytes}\n`);
