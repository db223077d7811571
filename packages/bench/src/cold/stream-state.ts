/** The state of a stream: the same scattered keys are read step after step, while others are written. Counted in reads of files. */
import { randomBelow, seededRandom } from '@clortho/base';
import { type FamilyOptions, type OpenOptions, type Operation, open } from '@clortho/engine';
import { memoryObjectStore } from '@clortho/object-store';
import { memoryRegisterStore } from '@clortho/registers';
import { checkValue, keyOfNumber, valueOfNumber } from '../peers/run/dataset.ts';
import type { Figure, Section } from '../report/figure.ts';
import { cacheBytesFor, load } from './places.ts';

/** Of all rows: those that are read, and those of one step. */
const STATE_SHARE = 0.02;
const STEP_SHARE = 0.005;
/** So many count, after as many. */
const STEPS = 40;
const READS_MOST = 0.05;

/** How the state is kept. */
interface Way {
  readonly name: string;
  readonly family?: FamilyOptions;
  readonly isTransaction?: boolean;
  readonly isFollower?: boolean;
  /** What every commit has beside its rows. */
  readonly beside?: readonly Operation[];
}

const WAYS: readonly Way[] = [
  { name: 'reads of files for a key, those of merges included' },
  { name: '… with a time to live', family: { ttlMs: 86_400_000 } },
  {
    name: '… with a range delete of other keys in each commit',
    beside: [{ type: 'deleteRange', start: 'timer/', end: 'timer0' }],
  },
  { name: '… in transactions', isTransaction: true },
  { name: '… where another handle writes and merges', isFollower: true },
];

/** Runs each way on a store of its own, with so many rows. */
export async function streamState(rows: number, seed: number): Promise<Section> {
  const figures: Figure[] = [];
  for (const way of WAYS)
    figures.push({
      name: way.name,
      value: await readsOf(way, rows, seed),
      unit: '',
      bar: { most: READS_MOST },
    });
  return { title: 'getMany among the same 2 % of the rows, each after a commit of as many of any', figures };
}

async function readsOf(
  { family = {}, isTransaction, isFollower, beside = [] }: Way,
  rows: number,
  seed: number,
): Promise<number> {
  const options: OpenOptions = {
    objects: memoryObjectStore(),
    registers: memoryRegisterStore(),
    families: { default: family },
  };
  await load('memory:', options, rows, seed);
  await using store = await open('memory:', {
    ...options,
    cacheBytes: cacheBytesFor(rows),
    readOnly: isFollower,
  });
  await using other = isFollower ? await open('memory:', options) : undefined;
  const random = seededRandom(seed);
  const some = (share: number, below: number): number[] =>
    Array.from({ length: Math.ceil(share * rows) }, () => randomBelow(random, below));
  const state = some(STATE_SHARE, rows);
  let before = 0;
  for (let step = -STEPS; step < STEPS; step += 1) {
    if (step === 0) before = (await store.stats()).objects.gets;
    const puts = some(STEP_SHARE, rows).map(
      (row): Operation => ({
        type: 'put',
        key: keyOfNumber(row, 'bytes'),
        value: valueOfNumber(row, random),
      }),
    );
    const { token } = await (other ?? store).write([...puts, ...beside]);
    const numbers = some(STEP_SHARE, state.length).map((at) => state[at] as number);
    const keys = numbers.map((number) => keyOfNumber(number, 'bytes'));
    const values = isTransaction
      ? (await store.transact((transaction) => transaction.getMany(keys))).value
      : await store.getMany(keys, { atLeast: token });
    for (const [at, number] of numbers.entries()) checkValue(values[at], number);
  }
  return ((await store.stats()).objects.gets - before) / (STEPS * Math.ceil(STEP_SHARE * rows));
}
