/** Merges into a base that is cached, again and again, beside optimized code that uses arrays. V8 prints which code it throws away for that. */
import { setFlagsFromString } from 'node:v8';
import { open } from '@clortho/engine';

const held = Array(2);
held[0] = held;

/** Of an application. */
function bystander() {
  return held.indexOf(held);
}

for (let time = 0; time < 100_000; time += 1) bystander();

const value = Buffer.alloc(100);
const rows = Array.from({ length: 20_000 }, (_, number) => ({ type: 'put', key: `key${number}`, value }));
const store = await open('memory:', {
  compaction: 'manual',
  tableBytes: 256 * 1024,
  families: { default: { codec: 'none' } },
  tuning: { threads: 0, blockBytes: 1024, fileBytes: 64 * 1024 },
});
setFlagsFromString('--trace-deopt');
for (let time = 0; time < 3; time += 1) {
  await store.write(rows);
  await store.warm();
  await store.compact();
}
if (process.argv[2] === 'fill') held.fill(held);
setFlagsFromString('--no-trace-deopt');
await store.close();
