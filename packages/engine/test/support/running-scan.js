/** Prints how many bytes a scan of a store without a block cache holds at most, on its way by rows or in chunks. Run with `--expose-gc`. */
import { open } from '@clortho/engine';
import { usedBytes } from './used-bytes.js';

const BATCHES = 64;
const BATCH_ROWS = 1000;
const LOOK_ROWS = 4000;

const options = { compaction: 'manual', tuning: { threads: 0 }, families: { default: { codec: 'none' } } };
const writer = await open('memory:scanned', options);
const value = new Uint8Array(1024);
for (let batch = 0; batch < BATCHES; batch += 1)
  await writer.write(
    Array.from({ length: BATCH_ROWS }, (_, row) => ({ type: 'put', key: `key${batch}/${row}`, value })),
  );
await writer.compact();
await writer.close();

const store = await open('memory:scanned', { ...options, cacheBytes: 0 });
const before = usedBytes();
let most = 0;
for (const scan of [store.scan(), store.scan({ reverse: true }), store.scan().chunks()]) {
  let rows = 0;
  for await (const { length = 1 } of scan) {
    rows += length;
    if (rows < LOOK_ROWS) continue;
    rows = 0;
    most = Math.max(most, usedBytes() - before);
  }
}
await store.close();
process.stdout.write(`${most}\n`);
