/**
 * What it costs to compact rows that were written again, by what is asked of them. The plans are the store's own.
 *
 *     load, compact │ write × 3, compact │ write × 3, compact      the last two are timed, for each row that they read
 */
import { seededRandom } from '@clortho/base';
import { type FamilyOptions, type Operation, open } from '@clortho/engine';
import type { Figure } from '../report/figure.ts';
import type { Progress } from '../report/progress.ts';
import { keyOf, valueOf } from '../workload/rows.ts';
import { median } from '../workload/statistics.ts';
import type { MergeRows } from './merge-rows.ts';

interface Kind {
  readonly name: string;
  readonly family?: FamilyOptions;
  /** Returns a batch after the load, which was batch 0; by default, the rows of that once more. */
  readonly batch?: (values: readonly Uint8Array[], number: number) => Operation[];
}

const BATCHES = 7;
const BATCHES_PER_COMPACTION = 3;
const ROWS_PER_KEY = 20;
/** Current is several files, and merges run where they are timed. */
const TUNING = { fileBytes: 1024 * 1024, threads: 0 };
const TIMES_MOST = 2;

const NEW_KEYS: Kind = { name: 'new keys', batch: putsOf };
const KINDS: readonly Kind[] = [
  { name: 'the same keys, with their history' },
  { name: 'a quarter of them', batch: (values) => putsOf(values.slice(0, Math.ceil(values.length / 4))) },
  { name: 'with a time to live', family: { ttlMs: 3_600_000 } },
  { name: 'with three versions kept', family: { retention: { versions: 3 } } },
  {
    name: 'with a range delete in each batch',
    batch: (values) => [...putsOf(values), { type: 'deleteRange', start: keyOf(100), end: keyOf(200) }],
  },
];

/** Measures each kind in `rounds` rounds, after one that does not count, in turns with rows that are written once. */
export async function overwrites(
  { seed, rows }: MergeRows,
  rounds: number,
  progress: Progress,
): Promise<Figure[]> {
  const random = seededRandom(seed);
  const values = Array.from({ length: Math.ceil(rows / ROWS_PER_KEY) }, () => valueOf(random));
  const once: number[] = [];
  const kinds = KINDS.map((kind) => ({ kind, times: [] as number[] }));
  for (let round = 0; round <= rounds; round += 1) {
    progress.update(round, rounds + 1);
    const micros = await microsPerRow(NEW_KEYS, values);
    once.push(micros);
    for (const { kind, times } of kinds) times.push((await microsPerRow(kind, values)) / micros);
  }
  return [
    { name: NEW_KEYS.name, value: median(once.slice(1)), unit: 'µs' },
    ...kinds.map(({ kind, times }) => ({
      name: kind.name,
      value: median(times.slice(1)),
      unit: '×',
      bar: { most: TIMES_MOST },
    })),
  ];
}

async function microsPerRow({ family = {}, batch }: Kind, values: readonly Uint8Array[]): Promise<number> {
  const store = await open('memory:', {
    families: { default: family },
    compaction: 'manual',
    tuning: TUNING,
  });
  try {
    await store.write(putsOf(values));
    await store.compact();
    const before = (await store.stats()).compaction.rowsRead;
    let ms = 0;
    for (let number = 1; number < BATCHES; number += 1) {
      await store.write(batch?.(values, number) ?? putsOf(values));
      if (number % BATCHES_PER_COMPACTION !== 0) continue;
      const began = performance.now();
      await store.compact();
      ms += performance.now() - began;
    }
    return (1000 * ms) / ((await store.stats()).compaction.rowsRead - before);
  } finally {
    await store.close();
  }
}

/** The keys of different batches alternate. */
function putsOf(values: readonly Uint8Array[], batch = 0): Operation[] {
  return values.map((value, row) => ({ type: 'put', key: keyOf(BATCHES * row + batch), value }));
}
