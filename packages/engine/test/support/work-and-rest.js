/** Makes calls of a kind until V8 has optimized them, and collects all garbage. V8 prints which code it throws away for that. */
import { setImmediate } from 'node:timers/promises';
import { setFlagsFromString } from 'node:v8';
import { open } from '@clortho/engine';

const ROWS = 20_000;
const value = Buffer.alloc(100);
const keyOf = (number) => Buffer.from(`key${String(number % ROWS).padStart(8, '0')}`);
let calls = 0;
const nextKey = () => keyOf(7919 * calls++);
const some = (count, make) => Array.from({ length: count }, make);

const store = await open('memory:', { compaction: 'manual' });
const rows = some(ROWS, (_, number) => ({ type: 'put', key: keyOf(number), value }));
await store.write(rows);
await store.compact();
const { timestamp } = await store.write(rows.filter((_, number) => number % 10 === 0));
const { signal } = new AbortController();

async function drain(items) {
  for await (const item of items) if (item === undefined) throw new Error('no item');
}

/** Of a caller who keeps no shape. */
class Fleeting {
  key = nextKey();
}

function fleeting() {
  return new Fleeting();
}

const [times, call] = {
  fleeting: [100, () => some(200, fleeting).length],
  write: [100, () => Promise.all(some(200, () => store.write([{ type: 'put', key: nextKey(), value }])))],
  put: [100, () => Promise.all(some(200, () => store.put(nextKey(), value)))],
  get: [300, () => Promise.all(some(64, () => store.get(nextKey(), { asOf: timestamp, signal })))],
  getMany: [1000, () => store.getMany(some(50, nextKey))],
  scan: [3000, () => drain(store.scan({ gte: nextKey(), limit: 20 }))],
  chunks: [3000, () => drain(store.scan({ gte: nextKey(), limit: 20 }).chunks())],
  history: [3000, () => drain(store.history(nextKey()))],
  transact: [3000, () => store.transact((transaction) => transaction.get(nextKey()))],
}[process.argv[2]];

for (let time = 0; time < times; time += 1) await call();
await setImmediate();
setFlagsFromString('--trace-deopt');
globalThis.gc();
setFlagsFromString('--no-trace-deopt');
await store.close();
