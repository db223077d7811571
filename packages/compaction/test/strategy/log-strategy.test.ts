import { describe, expect, it } from 'vitest';
import { type CompactionFile, inputsOf, type LogOptions, logStrategy, type Plan } from '../../src/index.ts';
import { delta, stateOf } from './files.ts';

const FINAL = 15;

const plan = logStrategy({ windowMicros: 100, levelZeroRuns: 4, retentionMicros: 500 });

function ids(decided: Plan): string[] {
  if (decided.kind === 'nothing') return [];
  return inputsOf(decided).map((file) => file.id);
}

function arrivals(...timestamps: number[]): CompactionFile[] {
  return timestamps.map((run) => delta({ id: `f${run}`, run }));
}

interface Commit {
  readonly run: number;
  readonly bytes: number;
}

const steady = (commit: number): Commit => ({ run: commit, bytes: 100 });

/** Commits `count` times within a window, and does all that is planned. Returns the most runs there were, and how often a row was written again. */
function appended(
  options: Partial<LogOptions>,
  count: number,
  commitOf = steady,
): Record<'runs' | 'rewrites' | 'bytes' | 'micros', number> {
  const strategy = logStrategy({ windowMicros: 1e9, ...options });
  let files: CompactionFile[] = [];
  const seen = { runs: 0, rewrites: 0, bytes: 0, micros: 0 };
  for (let commit = 1; commit <= count; commit += 1) {
    const upper = commitOf(commit).run;
    files.push(delta({ id: `f${upper}`, ...commitOf(commit) }));
    for (let due = strategy(stateOf(files, { upper })); due.kind !== 'nothing';) {
      const inputs = inputsOf(due);
      files = files.filter((file) => !inputs.includes(file));
      if (due.kind === 'merge') {
        const { run, level } = due;
        const bytes = inputs.reduce((sum, file) => sum + file.bytes, 0);
        const minTimestamp = Math.min(...inputs.map((file) => file.minTimestamp));
        files.push(delta({ id: `${level} ${run} ${bytes}`, run, level, bytes, minTimestamp }));
        seen.rewrites += bytes / 100 / count;
        seen.bytes = Math.max(seen.bytes, bytes);
        seen.micros = Math.max(seen.micros, run - minTimestamp);
      }
      due = strategy(stateOf(files, { upper }));
    }
    seen.runs = Math.max(seen.runs, files.length);
  }
  return seen;
}

describe('an open window of many commits', () => {
  const fours = { levelZeroRuns: 4, levelRuns: 4 };

  it('has few runs of every level, and a row is rewritten once for each', () => {
    const { runs, rewrites } = appended(fours, 4 ** 6);
    expect(runs).toBe(6 * 3);
    expect(rewrites).toBe(6);
  });

  it('has few runs, none of which takes more than an eighth of a limit with it, however uneven commits are', () => {
    const limits = { ...fours, bytesMax: 800_000, retentionMicros: 8000 };
    const bursts = (commit: number): Commit => ({
      run: commit + 100 * Math.floor((commit - 1) / 4),
      bytes: 100,
    });
    const pauses = (commit: number): Commit => ({ run: commit + 300 * Math.floor(commit / 50), bytes: 100 });
    const large = (commit: number): Commit => ({ run: commit, bytes: commit % 10 === 0 ? 30_000 : 100 });
    for (const commitOf of [steady, bursts, pauses, large]) {
      const { runs, bytes, micros } = appended(limits, 3000, commitOf);
      expect(runs).toBeLessThan(32);
      expect(bytes).toBeLessThanOrEqual(100_000);
      expect(micros).toBeLessThanOrEqual(1000);
    }
  });

  it('makes nothing final among the newest commits: one that was left alone would never be merged', () => {
    const files = [100, 900, 200, 100, 900].map((bytes, run) => delta({ id: `f${run}`, run, bytes }));
    expect(logStrategy({ levelRuns: 4, inputBytesMax: 950 })(stateOf(files)).kind).toBe('nothing');
  });

  it.each([1, 0, Number.NaN])('is refused levels of %d runs, which would be merged for ever', (levelRuns) => {
    expect(() => logStrategy({ levelRuns })).toThrow(`at least two runs: levelRuns=${levelRuns}`);
  });

  it('leaves large runs of higher levels as they are when it closes', () => {
    const files = [810, 820].map((run) => delta({ id: `f${run}`, run, level: 2 }));
    expect(logStrategy({ windowMicros: 100, bytesMax: 1500 })(stateOf(files)).kind).toBe('nothing');
    expect(logStrategy({ windowMicros: 100, bytesMax: 1600 })(stateOf(files)).kind).toBe('merge');
  });

  it('merges what was left among the runs of a level, and not what came behind them', () => {
    const files = [1, 1, 0, 1, 1, 0].map((level, run) => delta({ id: `f${run}`, run, level }));
    const merge = logStrategy(fours)(stateOf(files));
    expect(merge).toMatchObject({ level: 2, run: 4 });
    expect(ids(merge)).toEqual(['f0', 'f1', 'f2', 'f3', 'f4']);
  });
});

describe('log families', () => {
  it('concatenate a closed window once, never across windows', () => {
    const files = arrivals(810, 820, 905);
    const merge = plan(stateOf(files, { upper: 905 }));
    expect(ids(merge)).toEqual(['f810', 'f820']);
    expect(merge).toMatchObject({
      output: 'delta',
      level: FINAL,
      run: 820,
      readable: { horizon: Number.NEGATIVE_INFINITY },
    });
    const closed = delta({ id: 'closed', run: 820, level: FINAL, minTimestamp: 810 });
    expect(plan(stateOf([closed, ...files.slice(2)], { upper: 905 }))).toEqual({ kind: 'nothing' });
  });

  it('leave runs apart whose range deletes no file could hold', () => {
    const many = (run: number): CompactionFile => delta({ id: `f${run}`, run, rangeDeletes: 600_000 });
    expect(plan(stateOf([many(810), many(820)], { upper: 905 }))).toEqual({ kind: 'nothing' });
    const merge = plan(stateOf([many(810), ...arrivals(815), many(820)], { upper: 905 }));
    expect(ids(merge)).toEqual(['f810', 'f815']);
    // What lies behind them is merged all the same, in a window that is open as well.
    const files = [many(810), many(812), ...arrivals(820, 830, 840, 850)];
    expect(ids(plan(stateOf(files, { upper: 850 })))).toEqual(['f812', 'f820', 'f830', 'f840', 'f850']);
    const free = arrivals(820, 830, 840, 850);
    expect(ids(plan(stateOf([many(810), { ...many(812), level: 1 }, ...free], { upper: 850 })))).toEqual(
      free.map(({ id }) => id),
    );
  });

  it('leave an open window alone until it has many files', () => {
    expect(plan(stateOf(arrivals(810, 820, 830), { upper: 830 }))).toEqual({ kind: 'nothing' });
    expect(plan(stateOf(arrivals(810, 820, 830, 840), { upper: 840 }))).toMatchObject({ level: 1, run: 840 });
  });

  it('rewrite a row twice in a window of few commits', () => {
    const early = delta({ id: 'early', run: 840, level: 1 });
    expect(plan(stateOf([early, ...arrivals(850, 860, 870)], { upper: 870 }))).toEqual({ kind: 'nothing' });
    const merge = plan(stateOf([early, ...arrivals(850, 860, 870, 900)], { upper: 900 }));
    expect(merge).toMatchObject({ level: FINAL });
    expect(ids(merge)).toEqual(['early', 'f850', 'f860', 'f870']);
  });

  it('expire by the newest row of a file', () => {
    const straddling = delta({ id: 'straddling', run: 400, minTimestamp: 300, level: FINAL });
    const old = delta({ id: 'old', run: 290, minTimestamp: 210, level: FINAL });
    expect(ids(plan(stateOf([straddling, old], { upper: 850 })))).toEqual(['old']);
    expect(plan(stateOf([straddling, old], { upper: 850, pins: [250] }))).toEqual({ kind: 'nothing' });
    expect(ids(plan(stateOf([straddling, old], { upper: 901 })))).toEqual(['old', 'straddling']);
  });

  it('expire the oldest runs by size, but never the newest', () => {
    const bounded = logStrategy({ windowMicros: 100, bytesMax: 150 });
    const files = [1, 2, 3].map((index) => delta({ id: `r${index}`, run: index * 100, level: FINAL }));
    expect(ids(bounded(stateOf(files)))).toEqual(['r1', 'r2']);
    expect(bounded(stateOf(files.slice(2)))).toEqual({ kind: 'nothing' });
  });

  it('that are limited in size make no run that would take most of them with it', () => {
    const bounded = logStrategy({ windowMicros: 100, levelZeroRuns: 8, bytesMax: 2400 });
    const files = arrivals(...Array.from({ length: 20 }, (_, index) => 810 + index));
    for (const upper of [850, 905])
      expect(ids(bounded(stateOf(files, { upper })))).toEqual(['f810', 'f811', 'f812']);
  });

  it('lose nothing by a split of their shard that would have stayed without it', () => {
    const bounded = logStrategy({ windowMicros: 100, bytesMax: 350 });
    const runs = [1, 2, 3, 4, 5, 6].map((index) =>
      delta({ id: `r${index}`, run: index * 100, level: FINAL }),
    );
    const whole = ids(bounded(stateOf(runs)));
    expect(whole).toEqual(['r1', 'r2', 'r3']);
    // The first three were there before, and are in both parts; of the others, each part has its own.
    const parts = [1, 0].map((odd) => runs.filter((_, index) => index < 3 || index % 2 === odd));
    expect(parts.map((part) => ids(bounded(stateOf(part))))).toEqual([['r1', 'r2'], ['r1']]);
  });

  it('do not wait for a pin that sees nothing of a file', () => {
    expect(ids(plan(stateOf([delta({ id: 'old', run: 290 })], { upper: 850, pins: [289] })))).toEqual([
      'old',
    ]);
  });
});
