import { encodeUtf8, systemClock } from '@clortho/base';
import { expect, it } from 'vitest';
import { encodeHead, encodeSegment } from '../src/codec.ts';
import { initialHead } from '../src/head.ts';
import type { ManifestContext } from '../src/manifest-context.ts';
import { type Segment, segmentKey, segmentSize } from '../src/segment.ts';
import { allFiles } from '../src/shard-files.ts';
import { newShardMap } from '../src/shard-map.ts';
import { headKey, loadState, type ShardState } from '../src/shard-state.ts';
import { splitShard } from '../src/split-shard.ts';
import { editOf, entryOf, STORE } from './support/entries.ts';
import { commit, memoryContext } from './support/store.ts';

const FILES = 100_000;
const FEW = 1000;
const COMMITS = 256;
/** CPU time varies from run to run; what grew with the number of files would be beyond 20. */
const RATIO_MAX = 6;

it('costs the same to change and a moment to load with 100,000 files', async () => {
  const context = memoryContext();
  const { objects } = context;
  const head = await createLarge(context, FILES);
  const before = process.cpuUsage();
  const loaded = await loadState(context, { store: STORE, shard: 0 }, head, undefined);
  const { user, system } = process.cpuUsage(before);
  expect([...allFiles(loaded.files)]).toHaveLength(FILES);
  const megabytes = objects.counters.bytesGot / 2 ** 20;
  print(
    `${FILES} files: ${megabytes.toFixed(1)} MiB, loaded in ${((user + system) / 1000).toFixed(0)} ms of CPU`,
  );

  const few = async (): Promise<Costs> => {
    const other = memoryContext();
    const bytes = await createLarge(other, FEW);
    return usualCommits(other, await loadState(other, { store: STORE, shard: 0 }, bytes, undefined));
  };
  await few(); // The first run pays for what the others find compiled.
  const small = await few();
  const large = await usualCommits(context, loaded);
  const ratio = large.micros / small.micros;
  print(
    `a commit takes ${large.micros.toFixed(0)} µs of CPU, ${ratio.toFixed(2)} of what it takes with ${FEW}`,
  );
  print(`it writes ${large.headBytes} bytes to the head, ${small.headBytes} with ${FEW}`);
  expect(large.headBytes).toBeLessThan(small.headBytes + 128);
  expect(large.requests).toEqual(small.requests);
  expect(large.objectBytes).toBeLessThan(small.objectBytes * 1.1);
  expect(ratio).toBeLessThan(RATIO_MAX);
}, 60_000);

/** The files of a shard that takes many turns, and how many are gone through in a step at most. */
const MANY = 20_000;
const STEP_FILES_MAX = 2048;

/** Returns a context whose clock has moved by more than a stretch at every look, and how many turns it was asked for. */
function hurriedContext(): { context: ManifestContext; turns: () => number } {
  let [nowMs, turns] = [0, 0];
  const sleep = (ms: number): Promise<void> => {
    turns += 1;
    return systemClock.sleep(ms);
  };
  const clock = { ...systemClock, monotonic: () => (nowMs += 5), sleep };
  return { context: { ...memoryContext(), clock }, turns: () => turns };
}

it('lets the event loop turn while many files are loaded, folded and split, and never for few', async () => {
  for (const files of [100, MANY]) {
    const { context, turns } = hurriedContext();
    const turnsOf = async <T>(work: Promise<T>): Promise<[T, number]> => {
      const before = turns();
      return [await work, turns() - before];
    };
    const bytes = await createLarge(context, files);
    const [loaded, loading] = await turnsOf(loadState(context, { store: STORE, shard: 0 }, bytes, undefined));
    // A segment that is said to be small is merged by the next fold.
    const segments = loaded.head.segments.map((segment) => ({ ...segment, size: 1 }));
    const small = { ...loaded, head: { ...loaded.head, segments } };
    const edit = editOf(1, [entryOf(files)]);
    const [folded, folding] = await turnsOf(commit({ ...context, tailEditsMax: 0 }, small, edit));
    expect(folded.head.segments).toMatchObject([{ size: files + 2 }]);
    const map = { map: newShardMap([]), version: 0 };
    const [, splitting] = await turnsOf(splitShard(context, map, folded, encodeUtf8('b')));
    if (files < MANY) expect([loading, folding, splitting]).toEqual([0, 0, 0]);
    else expect(Math.min(loading, folding / 1.5, splitting)).toBeGreaterThan((5 * MANY) / STEP_FILES_MAX);
  }
});

it('shards that are loaded side by side share a stretch, and end with their signal', async () => {
  const { context, turns } = hurriedContext();
  const bytes = await createLarge(context, MANY);
  const stop = new AbortController();
  const load = () => loadState(context, { store: STORE, shard: 0 }, bytes, undefined, stop.signal);
  await load();
  const alone = turns();
  const loading = Promise.allSettled([load(), load(), load(), load()]);
  for (let looped = 0; looped < 2 * alone; looped += 1) await systemClock.sleep(0);
  stop.abort();
  expect((await loading).at(-1)).toMatchObject({ reason: { code: 'CLORTHO_ABORTED' } });
});

/** Creates a shard whose one segment lists `files` files, and returns the bytes of its head. */
async function createLarge({ objects, registers, ids }: ManifestContext, files: number): Promise<Uint8Array> {
  const key = (number: number): Uint8Array => encodeUtf8(`account/${String(number).padStart(12, '0')}`);
  const added = Array.from({ length: files }, (_, number) =>
    entryOf(number, { tier: 'current', lower: key(number), upper: key(number + 1) }),
  );
  const base: Segment = { from: 0, to: 1, added, removed: [], tokens: ['created'] };
  const id = ids.mint();
  await objects.put(segmentKey(id), encodeSegment(STORE, 0, base));
  const segments = [{ id, from: 0, to: 1, size: segmentSize(base) }];
  const head = encodeHead({ ...initialHead(STORE, 0, 'created'), segments, tail: [] });
  await registers.compareAndSwap([{ key: headKey(0), expect: 0, value: head }]);
  return head;
}

function print(line: string): void {
  process.stdout.write(`${line}\n`);
}

/** What commits of one file each cost on average, and the requests of all of them. */
interface Costs {
  readonly micros: number;
  readonly headBytes: number;
  readonly objectBytes: number;
  readonly requests: Readonly<Record<'puts' | 'gets' | 'swaps' | 'reads', number>>;
}

/** Commits one file at a time. */
async function usualCommits(context: ManifestContext, state: ShardState): Promise<Costs> {
  const { registers, objects } = context;
  let last = await commit(context, state, editOf(1_000_000, []));
  while (last.head.tail.length > 1) last = await commit(context, last, editOf(1_000_000, []));
  const before = { ...objects.counters, ...registers.counters };
  const cpu = process.cpuUsage();
  for (let step = 0; step < COMMITS; step += 1) {
    last = await commit(context, last, editOf(2_000_000 + step, [entryOf(FILES + last.head.version)]));
  }
  const { user, system } = process.cpuUsage(cpu);
  return {
    micros: (user + system) / COMMITS,
    headBytes: Math.round((registers.counters.bytesWritten - before.bytesWritten) / COMMITS),
    objectBytes: (objects.counters.bytesPut - before.bytesPut) / COMMITS,
    requests: {
      puts: objects.counters.puts - before.puts,
      gets: objects.counters.gets - before.gets,
      swaps: registers.counters.swaps - before.swaps,
      reads: registers.counters.reads - before.reads,
    },
  };
}
