/** In a process of its own, on the built package: stores of other tests would take part. */
import { execFile } from 'node:child_process';
import { promisify } from 'node:util';
import { expect, it } from 'vitest';

/** Prints how many threads have started after each store. With so many rows a merge waits for one. */
const SCRIPT = `(async () => {
  const { open } = await import('${new URL('../../dist/linked/index.js', import.meta.url).href}');
  const rows = Array.from({ length: 40000 }, (_, row) => ({ type: 'put', key: 'k' + row, value: '' }));
  const stores = [];
  let threads = 0;
  process.on('worker', () => (threads += 1));
  for (const tuning of [{}, {}, { threads: 1 }]) {
    const store = await open('memory:', { compaction: 'manual', tuning });
    stores.push(store);
    await store.write(rows);
    await store.write(rows);
    await store.compact();
    process.stdout.write(threads + ' ');
  }
  for (const store of stores) await store.close();
})()`;

it('stores merge on the same thread, unless they say how many they want', async () => {
  expect((await promisify(execFile)(process.execPath, ['-e', SCRIPT])).stdout).toBe('1 1 2 ');
});
