/** More runs than a merge can have open: strategies are followed to their end, with several jobs at a time, on files that are only sizes. */
import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import {
  type CompactionFile,
  type CompactionState,
  deltaStrategy,
  kvStrategy,
  logStrategy,
  type MergePlan,
  manualStrategy,
  type Strategy,
  underWay,
} from '../../src/index.ts';
import { current, delta, stateOf } from './files.ts';

const MIB = 1024 * 1024;
const OPEN_BYTES_MAX = 64 * MIB;

const commits = (sizes: readonly number[]): CompactionFile[] =>
  sizes.map((bytes, at) => delta({ id: `${at}`, run: at + 1, bytes }));
const equal = (count: number, bytes: number): CompactionFile[] => commits(Array(count).fill(bytes));
const bytesOf = (files: readonly CompactionFile[]): number =>
  files.reduce((sum, { bytes }) => sum + bytes, 0);
const deltaOf = (files: readonly CompactionFile[]): CompactionFile[] =>
  files.filter(({ tier }) => tier === 'delta');
const openBytesOf = ({ inputs }: MergePlan): number =>
  deltaOf(inputs).reduce((sum, { bytes }) => sum + Math.min(bytes + MIB / 8, 2 * MIB), 0);

/** Returns all merges, and the files that are left. So many run at a time, and end in the order in which they began. */
function followed(
  strategy: Strategy,
  first: readonly CompactionFile[],
  jobs: number,
  facts: Partial<CompactionState> = { upper: 100_000 },
): { readonly merges: MergePlan[]; readonly files: readonly CompactionFile[] } {
  let files = first;
  const merges: MergePlan[] = [];
  for (let ended = 0; merges.length <= 2 * first.length;) {
    const running = merges.slice(ended);
    const plan = running.length < jobs && strategy(stateOf(files, { ...facts, ...underWay(running) }));
    if (plan && plan.kind === 'merge') {
      merges.push(plan);
      continue;
    }
    if (running[0] === undefined) return { merges, files };
    const { inputs, output, run, level } = running[0];
    const taken = new Set(inputs);
    const oldest = Math.min(...deltaOf(inputs).map((file) => file.run));
    expect(deltaOf(files).filter((file) => !taken.has(file) && file.run > oldest && file.run < run)).toEqual(
      [],
    );
    const made = { id: `merge ${ended++}`, bytes: bytesOf(inputs) };
    const left = files.filter((file) => !taken.has(file));
    files = [...left, output === 'base' ? current(made) : delta({ ...made, run, level })];
  }
  throw new Error('merges do not end');
}

const writtenBy = (merges: readonly MergePlan[]): number => bytesOf(merges.flatMap(({ inputs }) => inputs));

describe('of a kv family', () => {
  const whole = { partBytesMax: Number.POSITIVE_INFINITY };

  it('no merge has more open than it may, and rows are written a few times', async () => {
    const size = fc.oneof(fc.integer({ min: 100, max: 20_000 }), fc.integer({ min: 100, max: 30 * MIB }));
    const sizes = fc.array(size, { minLength: 40, maxLength: 600, size: 'max' });
    await fc.assert(
      fc.property(sizes, fc.boolean(), fc.integer({ min: 1, max: 3 }), (bytes, isManual, jobs) => {
        const first = commits(bytes);
        const { merges, files } = followed((isManual ? manualStrategy : kvStrategy)(whole), first, jobs);
        for (const merge of merges) expect(openBytesOf(merge)).toBeLessThanOrEqual(OPEN_BYTES_MAX);
        expect(deltaOf(files).length).toBeLessThanOrEqual(isManual ? 0 : 6);
        const passes = merges.filter(({ reason }) => reason.includes('backlog'));
        expect(writtenBy(passes) / bytesOf(first)).toBeLessThan(3);
      }),
    );
  });

  it.each([1, 2, 3])('base is written once, with %i jobs, and 2,000 commits once more', (jobs) => {
    const first = equal(2000, MIB / 2);
    const base = current({ id: 'base', bytes: 100 });
    const { merges } = followed(manualStrategy(whole), [...first, base], jobs);
    expect(merges.filter(({ output }) => output === 'base')).toHaveLength(1);
    expect(writtenBy(merges) / bytesOf(first)).toBeLessThan(2.01);
  });

  it('large runs from before are not written again', () => {
    const plan = kvStrategy()(stateOf(commits([900 * MIB, 300 * MIB, ...Array(200).fill(MIB)])));
    expect(plan).toMatchObject({ output: 'delta', reason: '56 of a backlog of 202 delta runs', run: 58 });
  });

  it('runs that share no keys go into base at once', () => {
    const key = (at: number): string => `${at}`.padStart(4, '0');
    const files = Array.from({ length: 2000 }, (_, at) =>
      delta({ id: `${at}`, run: at + 1, bytes: MIB / 2, keys: [key(at), key(at + 1)] }),
    );
    expect(manualStrategy(whole)(stateOf(files))).toMatchObject({ output: 'base', run: 2000 });
  });

  it('what was committed later, and is left alone, keeps nothing from base', () => {
    const files = equal(500, MIB);
    const later = underWay([{ kind: 'drop', files: files.slice(5), reason: 'was committed later' }]);
    expect(manualStrategy(whole)(stateOf(files, later))).toMatchObject({ output: 'base', run: 5 });
  });

  it('new commits are merged behind a pass that does not end', () => {
    const files = equal(45, 2 * MIB);
    const failing = underWay([{ kind: 'drop', files: files.slice(0, 32), reason: 'fails' }]);
    expect(kvStrategy()(stateOf(files, failing))).toMatchObject({ output: 'delta', run: 45 });
  });

  it('is not nibbled at by small merges', () => {
    expect(deltaStrategy({ inputBytesMax: 8 * MIB })(stateOf(equal(200, MIB))).kind).toBe('nothing');
  });

  it('a pass takes no more than a merge may', () => {
    expect(kvStrategy({ inputBytesMax: 8 * MIB })(stateOf(equal(200, MIB)))).toMatchObject({ run: 8 });
  });
});

describe('of a log', () => {
  it.each([
    ['an open window', 1, 5000, 20],
    ['a closed one', 1, 50_000, 1],
    ['a closed one', 3, 50_000, 1],
  ])('commits are merged some at a time in %s, by %i jobs', (_, jobs, upper, runs) => {
    const strategy = logStrategy({ windowMicros: 10_000 });
    const { merges, files } = followed(strategy, equal(2000, MIB / 2), jobs, { upper });
    for (const merge of merges) expect(openBytesOf(merge)).toBeLessThanOrEqual(2 * OPEN_BYTES_MAX);
    expect(merges[0]).toMatchObject({ level: 1, run: 102 });
    expect(files).toHaveLength(runs);
  });
});
