/** Prints how many bytes of old space a read of a kind takes after hundreds that had to wait. Run with `--expose-gc` and little new space. */
import { open } from '@clortho/engine';
import { leastOldBytesPerCall } from './old-space.js';

const ROWS = 5000;
const SLOW = 300;
const CALLERS = 16;

const keys = Array.from({ length: ROWS }, (_, number) => Buffer.from(`key${number}`));
const keyOf = (number) => keys[number % ROWS];
const options = { compaction: 'manual' };
const writer = await open('memory:reads', options);
const { timestamp, token } = await writer.write(keys.map((key) => ({ type: 'put', key, value: 'value' })));

// Literals of the caller would be made in old space just as well.
const [asOf, atLeast] = [{ asOf: timestamp }, { atLeast: token }];
const signalled = { ...atLeast, signal: new AbortController().signal };
const read = {
  asOf: (store, number) => store.get(keyOf(number), asOf),
  atLeast: (store, number) => store.get(keyOf(number), atLeast),
  signal: (store, number) => store.get(keyOf(number), signalled),
  getMany: (store, number) => store.getMany(Array.of(keyOf(number)), atLeast),
}[process.argv[2]];

for (let round = 0; round < 10; round += 1) {
  const cold = await open('memory:reads', options);
  const waiting = Promise.all(Array.from({ length: SLOW }, (_, number) => read(cold, number)));
  for (let step = 0; step < 8; step += 1) {
    globalThis.gc({ type: 'minor' });
    await Promise.resolve();
  }
  await waiting;
  await cold.close();
}
const bytes = await leastOldBytesPerCall((number) => read(writer, number), CALLERS);
await writer.close();
process.stdout.write(`${bytes}\n`);
