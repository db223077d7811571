/**
 * A process on the disk.
 *
 *     node worker.js DIRECTORY SHARDS LEDGER…     writes to these, merges and collects, until it is killed
 *     node worker.js DIRECTORY SHARDS             checks all rows and files, and ends
 *
 * It prints an empty line before it opens the store, and `LEDGER COUNT` for every count that it was told is committed, or has read.
 */
import { writeSync } from 'node:fs';
import { join } from 'node:path';
import { open } from '@clortho/engine';
import { batchOf, checkRows, LEDGERS, readCount } from './ledger.ts';

const COLLECT_EVERY = 10;

const [directory = '', shards, ...written] = process.argv.slice(2);
tell('');
const store = await open(`file:${join(directory, 'stores', 'one')}`, {
  shards: Number(shards),
  families: Object.fromEntries(LEDGERS.map((ledger) => [ledger, {}])),
  // Threads that merge write their outputs themselves only where no cache would keep them.
  ...(shards === '1'
    ? { cacheBytes: 0 }
    : { diskCache: { directory: join(directory, 'cache'), bytesMax: 32 * 1024 * 1024 } }),
  compaction: written.length === 0 ? 'manual' : 'auto',
});
await (written.length === 0 ? check() : Promise.all(written.map(write)));
await store.close();

async function write(ledger: string): Promise<never> {
  for (let count = (await readCount(store, ledger)) + 1; ; count += 1) {
    await store.write(batchOf(ledger, count));
    tell(`${ledger} ${count}`);
    const other = LEDGERS[count % LEDGERS.length] as string;
    tell(`${other} ${await readCount(store, other)}`);
    if (ledger === LEDGERS[0] && count % COLLECT_EVERY === 0) await store.gc();
  }
}

async function check(): Promise<void> {
  for (const ledger of LEDGERS) {
    const count = await readCount(store, ledger);
    await checkRows(store, ledger, count);
    tell(`${ledger} ${count}`);
  }
  const [finding] = (await store.verify()).findings;
  if (finding !== undefined) throw new Error(`${finding.problem}: ${finding.message}`);
}

function tell(line: string): void {
  writeSync(1, `${line}\n`);
}
