/** Makes the first calls of a process within a request, and prints whether that request can be collected afterwards. */
import { AsyncLocalStorage } from 'node:async_hooks';
import { setTimeout } from 'node:timers/promises';
import { open } from '@clortho/engine';

async function useStore() {
  await using store = await open('memory:', { compaction: 'manual' });
  for (const value of ['one', 'two', 'three']) await store.put('key', value);
  await store.compact();
  await Array.fromAsync(store.scan());
  await Array.fromAsync(store.history('key'));
  await store.transact(async (transaction) => transaction.put('copy', await transaction.get('key')));
  await store.getMany(['key', 'copy']);
}

async function serve() {
  const request = {};
  await new AsyncLocalStorage().run(request, useStore);
  return new WeakRef(request);
}

const request = await serve();
for (let times = 0; times < 4; times += 1) {
  await setTimeout(1);
  globalThis.gc();
}
process.stdout.write(request.deref() === undefined ? 'collected' : 'kept');
