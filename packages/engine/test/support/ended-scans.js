/** Prints how many bytes are kept by each scan that was left after its first row, or its first chunk. Run with `--expose-gc`. */
import { open } from '@clortho/engine';
import { usedBytes } from './used-bytes.js';

const SCANS = 200;
const ROWS = 1000;

const store = await open('memory:', { compaction: 'manual' });
await store.write(
  Array.from({ length: ROWS }, (_, row) => ({ type: 'put', key: `key${row}`, value: 'v'.repeat(100) })),
);
const before = usedBytes();
// Backward, every row is a piece of its own.
const scans = Array.from({ length: SCANS }, () => store.scan({ limit: ROWS, reverse: true }));
for (const [at, scan] of scans.entries())
  for await (const _ of at % 2 === 0 ? scan : scan.chunks({ reuse: at % 4 === 1 })) break;
const kept = usedBytes() - before;
await store.close();
process.stdout.write(`${kept / scans.length}\n`);
