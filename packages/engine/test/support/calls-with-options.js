/** Prints how many bytes of old space a call of a kind takes whose options are copied on the way. */
import { open } from '@clortho/engine';
import { leastOldBytesPerCall } from './old-space.js';

const key = Buffer.from('key');
const store = await open('memory:options', { compaction: 'manual' });
await store.put(key, 'value');
const family = store.family('default');
const { signal } = new AbortController();
const prune = { mayMatch: () => true, where: () => true };

async function drain(rows) {
  for await (const row of rows) if (row === undefined) throw new Error('no row');
}

const call = {
  family: () => family.get(key, { signal }),
  history: () => drain(store.history(key, { signal })),
  prune: () => drain(store.scan({ prune })),
  transact: () => store.transact((transaction) => transaction.get(key), { signal }),
}[process.argv[2]];

const bytes = await leastOldBytesPerCall(call);
await store.close();
process.stdout.write(`${bytes}\n`);
