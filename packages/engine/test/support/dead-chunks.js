/** Prints how many bytes of chunks are made, at most, between two collections of the young generation. Run with a new space of a fixed size. */
import { getHeapSpaceStatistics } from 'node:v8';
import { open } from '@clortho/engine';

const ROWS = 10_000;
/** Enough for the compiler to have optimized what makes a chunk. */
const SCANS = 500;

const usedNewSpace = () =>
  getHeapSpaceStatistics().find(({ space_name }) => space_name === 'new_space').space_used_size;

const store = await open('memory:', { compaction: 'manual' });
const value = new Uint8Array(100);
await store.write(Array.from({ length: ROWS }, (_, row) => ({ type: 'put', key: `key${row}`, value })));
let most = 0;
let made = 0;
let used = usedNewSpace();
for (let scan = 0; scan < SCANS; scan += 1)
  for await (const { valueBytes } of store.scan().chunks()) {
    const before = used;
    used = usedNewSpace();
    made = (used < before ? 0 : made) + valueBytes.buffer.byteLength;
    most = Math.max(most, made);
  }
await store.close();
process.stdout.write(`${most}\n`);
