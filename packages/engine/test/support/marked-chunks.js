/** Prints by how many bytes the heap is larger after a full collection during scans in chunks than before them, on average. Run with marking that never rests. */
import { GCProfiler, getHeapStatistics } from 'node:v8';
import { open } from '@clortho/engine';

const ROWS = 10_000;
const SCANS = 200;
/** With these, marking takes as long as in an application. */
const OBJECTS = 500_000;

async function scanOften() {
  for (let scan = 0; scan < SCANS; scan += 1) for await (const _ of store.scan().chunks());
}

const store = await open('memory:', { compaction: 'manual' });
const value = new Uint8Array(100);
await store.write(Array.from({ length: ROWS }, (_, row) => ({ type: 'put', key: `key${row}`, value })));
globalThis.objects = Array.from({ length: OBJECTS }, (_, number) => ({ number }));
await scanOften();
globalThis.gc();
const before = getHeapStatistics().used_heap_size;
const profiler = new GCProfiler();
profiler.start();
await scanOften();
const full = profiler.stop().statistics.filter(({ gcType }) => gcType === 'MarkSweepCompact');
await store.close();
const sum = full.reduce((bytes, { afterGC }) => bytes + afterGC.heapStatistics.usedHeapSize, 0);
process.stdout.write(`${sum / full.length - before}\n`);
