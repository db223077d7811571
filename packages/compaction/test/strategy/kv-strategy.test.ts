import { encodeUtf8 } from '@clortho/base';
import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import {
  CONTENT_RUNS_EXTRA,
  type CompactionFile,
  type CompactionState,
  inputsOf,
  kvStrategy,
  manualStrategy,
  type Plan,
  wereDeletesInVain,
} from '../../src/index.ts';
import { current, delta, history, stateOf } from './files.ts';

const plan = kvStrategy({
  deltaRuns: 3,
  deltaRunsMax: 6,
  baseBytesMin: 1000,
  windowMicros: 10,
});

const COMMITS = 1500;

function ids(decided: Plan): string[] {
  if (decided.kind === 'nothing') return [];
  return inputsOf(decided)
    .map((file) => file.id)
    .sort();
}

function runs(...levels: number[]): CompactionFile[] {
  return levels.map((level, index) => delta({ id: `d${index}`, run: index + 1, level }));
}

/** Runs of these sizes, oldest first. */
function sized(...sizes: number[]): CompactionFile[] {
  return sizes.map((bytes, index) => delta({ id: `d${index}`, run: index + 1, bytes }));
}

describe('the delta tier', () => {
  it('is left alone until there are more than so many runs', () => {
    expect(plan(stateOf(runs(0, 0, 0)))).toEqual({ kind: 'nothing' });
    const merge = plan(stateOf(runs(0, 2, 1, 0)));
    expect(merge).toMatchObject({ kind: 'merge', output: 'delta', level: 1, run: 4 });
    expect(ids(merge)).toEqual(['d0', 'd1', 'd2', 'd3']);
  });

  it.each([
    [
      [900, 90, 80, 10],
      ['d1', 'd2', 'd3'],
    ],
    [
      [900, 90, 30, 29],
      ['d2', 'd3'],
    ],
    [
      [100, 90, 30, 29],
      ['d0', 'd1', 'd2', 'd3'],
    ],
  ])('of %j merges the run that weighs least against what is newer with that', (sizes, taken) => {
    expect(ids(kvStrategy({ deltaRuns: 3 })(stateOf(sized(...sizes))))).toEqual(taken);
  });

  it('takes what runs under way become for one run, and does not reach across them', () => {
    const files = runs(0, 0, 0, 0, 0, 0);
    expect(plan(stateOf(files.slice(1), { busy: new Set(['d2', 'd3', 'd4']) }))).toEqual({ kind: 'nothing' });
    expect(ids(plan(stateOf(files, { busy: new Set(['d2', 'd3']) })))).toEqual(['d0', 'd1']);
    const newest = sized(200, 100, 100, 100, 100, 100);
    expect(ids(plan(stateOf(newest, { busy: new Set(['d2', 'd3']) })))).toEqual(['d4', 'd5']);
  });

  it('takes what fits the input bound, but two runs at least', () => {
    const bounded = kvStrategy({ deltaRuns: 3, inputBytesMax: 350 });
    expect(ids(bounded(stateOf(runs(0, 0, 0, 0))))).toEqual(['d1', 'd2', 'd3']);
    expect(ids(bounded(stateOf(sized(500, 500, 500, 500))))).toEqual(['d2', 'd3']);
  });

  it('stays short at little cost, however many commits there were', () => {
    const strategy = kvStrategy({ baseBytesMin: Number.POSITIVE_INFINITY, deltaRunsMax: 99 });
    let files: CompactionFile[] = [];
    let written = 0;
    let most = 0;
    for (let run = 1; run <= COMMITS; run += 1) {
      files.push(delta({ id: `commit ${run}`, run, bytes: 100 }));
      const decided = strategy(stateOf(files));
      if (decided.kind === 'merge') {
        const bytes = decided.inputs.reduce((sum, file) => sum + file.bytes, 0);
        files = files.filter((file) => !decided.inputs.includes(file));
        files.push(delta({ id: `merge ${run}`, run: decided.run, bytes }));
        files.sort((left, right) => left.run - right.run);
        written += bytes;
      }
      most = Math.max(most, files.length);
    }
    expect(most).toBe(6);
    expect(written / (COMMITS * 100)).toBeLessThan(8);
  });
});

describe('runs without objects', () => {
  const strategy = kvStrategy({ deltaRuns: 6, deltaRunsMax: 8 });
  /** Oldest first, `o` with an object and `h` in the head; the newer, the smaller by far. Capitals are busy. */
  const stateWith = (runs: string): CompactionState => {
    const files = Array.from(runs, (kind, index) => ({
      ...delta({ id: String.fromCharCode(97 + index), run: index + 1, bytes: 1000 / 4 ** index }),
      content: kind.toLowerCase() === 'h' ? new Uint8Array(1) : undefined,
    }));
    const busy = files.filter((_, index) => /[A-Z]/.test(runs.charAt(index)));
    return { ...stateOf(files), busy: new Set(busy.map(({ id }) => id)) };
  };

  it.each([
    ['hhhhhhhhh', ''],
    ['hhhhhhhhhh', 'abcdefghij'],
    ['ooooohhhh', ''],
    ['ooooohhhhh', 'fghij'],
    ['hhohhhhohh', 'defg'],
    ['OOOOOOhhhh', 'ghij'],
    ['oooooHHHHHh', ''],
    ['OOOOOOohoh', 'ghi'],
    ['OOOOOOOOOoh', 'jk'],
    ['OOOOOOOOoh', ''],
    ['OOOOOOoooo', ''],
  ])('make it so that of %s "%s" are merged', (runs, merged) => {
    expect(ids(strategy(stateWith(runs))).join('')).toBe(merged);
  });

  it('are merged with others where that alone would leave too many', () => {
    expect(strategy(stateWith('oooooohhh'))).toMatchObject({ reason: expect.stringContaining('too many') });
  });

  /** Runs with objects, of these sizes, then five without that have 100 bytes besides their tails; a head takes 99. */
  const stateBefore = (sizes: readonly number[], level = 0): CompactionState => {
    const files = sized(...sizes, 30, 30, 30, 30, 30).map((file, index) =>
      index < sizes.length ? file : { ...file, level, content: new Uint8Array(1) },
    );
    return { ...stateOf(files), contentBytesMax: 99 };
  };
  const alongIn = (state: CompactionState, chosen = strategy): string[] =>
    ids(chosen(state)).filter((id) => id < 'd5');

  it.each([
    ['a run of three times their size', [9000, 9000, 9000, 9000, 300], ['d4']],
    ['no larger one, nor what is before it', [9000, 9000, 9000, 100, 301], []],
    ['runs of eight times their size in all', [9000, 9000, 100, 500, 100], ['d2', 'd3', 'd4']],
    ['no more than that', [9000, 9000, 101, 500, 100], ['d3', 'd4']],
    ['no run that a head would take', [9000, 9000, 9000, 100, 99], []],
  ])('take along, where they need an object, %s', (_, sizes, along) => {
    expect(alongIn(stateBefore(sizes))).toEqual(along);
    expect(ids(strategy(stateBefore(sizes)))).toHaveLength(5 + along.length);
  });

  it('take none along where they may need no object, nor what is busy or too much for a merge', () => {
    const sizes = [9000, 9000, 9000, 100, 100];
    const state = stateBefore(sizes);
    expect(alongIn({ ...state, contentBytesMax: undefined })).toEqual([]);
    expect(alongIn({ ...stateBefore([9000, 9000, 9000, 200, 200]), contentBytesMax: 100 })).toEqual([]);
    expect(alongIn(stateBefore(sizes, 1))).toEqual([]);
    expect(alongIn({ ...state, busy: new Set(['d3']) })).toEqual(['d4']);
    expect(alongIn(state, kvStrategy({ inputBytesMax: 299 }))).toEqual(['d4']);
  });

  it('leave room for two beside any merge that may take long', () => {
    const state = stateWith('ohohohohoh');
    const files = state.files.map((file) => ({ ...file, bytes: 100 }));
    expect(ids(strategy({ ...state, files })).join('')).toBe('abcdefghi');
    const heavy = files.map((file, index) => ({ ...file, bytes: index < 9 ? 1e7 : 1e9 }));
    const intoBase = strategy({ ...state, files: heavy });
    expect(intoBase).toMatchObject({ output: 'base' });
    expect(ids(intoBase)).not.toContain('j');
  });

  it('do not go into base for their number', () => {
    expect(strategy(stateWith('h'.repeat(26)))).toMatchObject({ kind: 'merge', output: 'delta' });
  });

  it('make a merge due wherever there are too many in all', async () => {
    const runs = fc.string({ unit: fc.constantFrom('o', 'h'), minLength: 5, maxLength: 26, size: 'max' });
    await fc.assert(
      fc.property(runs, (runs) => {
        const deltaRuns = runs.length - CONTENT_RUNS_EXTRA - 1;
        expect(kvStrategy({ deltaRuns })(stateWith(runs)).kind).toBe('merge');
      }),
      { examples: [['ohohohohohohohohohoh']] },
    );
  });
});

it('a file without an object does not move into base as it is', () => {
  const strategy = kvStrategy({ moveBytesMin: 1 });
  const file = { ...delta({ id: 'd1', run: 1, bytes: 100 }), uniform: true };
  expect(strategy(stateOf([file])).kind).toBe('move');
  expect(strategy(stateOf([{ ...file, content: new Uint8Array(1) }])).kind).toBe('nothing');
});

describe('base', () => {
  const alone = kvStrategy({ deltaRuns: 99, deltaRunsMax: 6 });

  it('takes all delta runs and the current files they overlap', () => {
    const files = [
      delta({ id: 'd1', run: 1, bytes: 600, keys: ['a', 'c'] }),
      delta({ id: 'd2', run: 2, bytes: 600, keys: ['b', 'd'] }),
      current({ id: 'c1', keys: ['a', 'b'], bytes: 1000 }),
      current({ id: 'c2', keys: ['d', 'e'], bytes: 1000 }),
    ];
    const merge = plan(stateOf(files, { horizon: 5, pins: [3] }));
    expect(merge).toMatchObject({ output: 'base', level: 0, run: 2, readable: { horizon: 5, pins: [3] } });
    expect(ids(merge)).toEqual(['c1', 'd1', 'd2']);
  });

  it('is not written again for a backlog of small runs: they are merged with each other', () => {
    const backlog = sized(...new Array<number>(60).fill(100_000));
    const base = Array.from({ length: 100 }, (_, index) =>
      current({ id: `c${index}`, bytes: 32 * 2 ** 20, keys: [`k${100 + index}`, `k${101 + index}`] }),
    );
    expect(kvStrategy()(stateOf([...backlog, ...base]))).toMatchObject({ kind: 'merge', output: 'delta' });
    const busy = new Set(backlog.slice(1).map(({ id }) => id));
    expect(kvStrategy()(stateOf([...backlog, ...base], { busy })).kind).toBe('nothing');
  });

  it('leaves the newest runs alone that come to less than a tenth', () => {
    const files = [2000, 900, 200, 50].map((bytes, index) =>
      delta({ id: `d${index}`, run: index + 1, bytes }),
    );
    expect(ids(plan(stateOf(files)))).toEqual(['d0', 'd1']);
    expect(ids(manualStrategy()(stateOf(files)))).toEqual(['d0', 'd1', 'd2', 'd3']);
  });

  it.each([
    ['half of what it overlaps', 5000, {}, {}],
    ['a quarter of it where they fill a cache', 2500, { fillsCache: true }, {}],
    ['no more for a cache than without one', 1000, { fillsCache: true }, { baseFraction: 0.1 }],
    ['of the least size for a cache, too', 3000, { fillsCache: true }, { baseBytesMin: 3000 }],
  ])('waits until delta is %s', (_, due, facts, options) => {
    const strategy = kvStrategy({ baseBytesMin: 1, ...options });
    const base = current({ id: 'c1', bytes: 10_000 });
    const planned = (bytes: number): string[] =>
      ids(strategy(stateOf([delta({ id: 'd1', run: 1, bytes }), base], facts)));
    expect([planned(due - 1), planned(due)]).toEqual([[], ['c1', 'd1']]);
  });

  it('bounds the number of delta runs', () => {
    expect(alone(stateOf(runs(6, 5, 4, 3, 2, 1)))).toEqual({ kind: 'nothing' });
    expect(alone(stateOf(runs(7, 6, 5, 4, 3, 2, 1)))).toMatchObject({ output: 'base' });
  });

  it('begins with the oldest run or not at all', () => {
    const files = runs(7, 6, 5, 4, 3, 2, 1);
    expect(ids(alone(stateOf(files, { busy: new Set(['d3']) })))).toEqual(['d0', 'd1', 'd2']);
    expect(alone(stateOf(files, { busy: new Set(['d0']) }))).toEqual({ kind: 'nothing' });
  });

  it('does not touch current files of a running job', () => {
    const files = [delta({ id: 'd1', run: 1, bytes: 2000 }), current({ id: 'c1' })];
    expect(plan(stateOf(files, { busy: new Set(['c1']) }))).toEqual({ kind: 'nothing' });
  });

  it('takes a part that is heavy although the whole is light', () => {
    const files = [
      delta({ id: 'd1', run: 1, keys: ['a', 'f'], bytes: 300 }),
      delta({ id: 'd2', run: 1, keys: ['f', 'z'], bytes: 10 }),
      current({ id: 'c1', keys: ['a', 'f'], bytes: 400 }),
      current({ id: 'c2', keys: ['f', 'z'], bytes: 400 }),
    ];
    expect(ids(kvStrategy({ baseBytesMin: 1 })(stateOf(files)))).toEqual([]);
    expect(ids(kvStrategy({ baseBytesMin: 1, partBytesMax: 600 })(stateOf(files)))).toEqual(['c1', 'd1']);
  });

  it('takes far too many runs although they are less than half of it', () => {
    const files = [...runs(100, 100, 100, 100, 100, 100, 100), current({ id: 'c1', bytes: 4000 })];
    expect(plan(stateOf(files))).toMatchObject({ output: 'base' });
  });

  it('cuts a large merge where a current file begins', () => {
    const cutting = manualStrategy({ partBytesMax: 500 });
    const files = [
      delta({ id: 'd1', run: 1, bytes: 100 }),
      current({ id: 'c1', keys: ['a', 'f'], bytes: 400 }),
      current({ id: 'c2', keys: ['f', 'p'], bytes: 400 }),
      current({ id: 'c3', keys: ['p', 'z'], bytes: 400 }),
    ];
    const merge = cutting(stateOf(files));
    expect(merge).toMatchObject({ range: { upper: encodeUtf8('f') } });
    expect(ids(merge)).toEqual(['c1', 'd1']);
  });

  it('takes every current file when a manual compaction is full', () => {
    const files = [delta({ id: 'd1', run: 1, keys: ['a', 'b'] }), current({ id: 'c1', keys: ['x', 'y'] })];
    expect(ids(manualStrategy()(stateOf(files)))).toEqual(['d1']);
    expect(ids(manualStrategy({ full: true })(stateOf(files)))).toEqual(['c1', 'd1']);
    expect(manualStrategy({ full: true })(stateOf(files.slice(1)))).toEqual({ kind: 'nothing' });
  });
});

describe('deletes', () => {
  const base = current({ id: 'c1', bytes: 50_000, rows: 500 });

  it('count as what they free in base', () => {
    expect(plan(stateOf([delta({ id: 'd1', run: 1, bytes: 2000, rows: 300 }), base]))).toEqual({
      kind: 'nothing',
    });
    const unmerged = delta({ id: 'd1', run: 1, bytes: 2000, rows: 300, deletes: 250 });
    expect(plan(stateOf([unmerged, base]))).toEqual({ kind: 'nothing' });
    const deletes = delta({ id: 'd1', run: 1, level: 1, bytes: 2000, rows: 300, deletes: 250 });
    expect(ids(plan(stateOf([deletes, base])))).toEqual(['c1', 'd1']);
  });

  it('free rows of a file that is ordered before others which begin like it and end earlier', () => {
    const alike = [
      { ...base, id: 'c1' },
      current({ id: 'c2', keys: ['a', 'b'] }),
      current({ id: 'c3', keys: ['a', 'b'] }),
    ];
    const deletes = delta({ id: 'd1', run: 1, level: 1, bytes: 2000, deletes: 250, keys: ['p', 'q'] });
    expect(ids(plan(stateOf([deletes, ...alike])))).toEqual(['c1', 'd1']);
  });

  it('of ranges bring a merge forward when there are many', () => {
    const few = delta({ id: 'd1', run: 1, level: 1, bytes: 2000, rangeDeletes: 10 });
    expect(plan(stateOf([few, base]))).toEqual({ kind: 'nothing' });
    const many = delta({ id: 'd1', run: 1, level: 1, bytes: 2000, rangeDeletes: 60 });
    expect(ids(plan(stateOf([many, base])))).toEqual(['c1', 'd1']);
  });

  describe('that were in vain in the last merge', () => {
    const large = current({ id: 'c1', bytes: 100e6, rows: 10_000 });
    const planned = (facts: Partial<CompactionFile>, wereDeletesInVain = true): string[] => {
      const queue = delta({ id: 'd1', run: 1, level: 1, ...facts });
      return ids(plan(stateOf([queue, large], { wereDeletesInVain })));
    };

    it('count for small rows', () => {
      expect(planned({ deletes: 5000 }, false)).toEqual(['c1', 'd1']);
      expect(planned({ deletes: 380_000 })).toEqual([]);
      expect(planned({ deletes: 400_000 })).toEqual(['c1', 'd1']);
    });

    it('count in full while nobody writes', () => {
      const queue = delta({ id: 'd1', run: 1, level: 1, deletes: 1000 });
      expect(ids(plan(stateOf([queue, large], { wereDeletesInVain: true, restMicros: 60e6 })))).toEqual([
        'c1',
        'd1',
      ]);
    });

    it('are no reason to doubt what a range delete is known to cover', () => {
      expect(planned({ rows: 0, rangeDeletes: 1 })).toEqual(['c1', 'd1']);
    });

    it.each([
      [5000, 99e6, true],
      [5000, 80e6, false],
      [2000, 99e6, undefined],
    ])('a merge of %i deletes that leaves %i bytes says %s', (deletes, bytes, said) => {
      const merge = manualStrategy()(stateOf([delta({ id: 'd1', run: 1, level: 1, deletes }), large]));
      const outputs = [current({ id: 'c2', bytes }), history({ id: 'h1', bytes: 20e6, ends: [1, 1] })];
      expect(merge.kind === 'merge' && wereDeletesInVain(merge, 100e6, outputs)).toBe(said);
    });
  });

  describe('of ranges that may free nothing of a large base', () => {
    const large = current({ id: 'c1', bytes: 200e6, rows: 1e6 });
    const MINUTE = 60e6;
    const planned = (facts: Partial<CompactionFile>, upper: number): string[] => {
      const trims = delta({ id: 'd1', run: upper, minTimestamp: 0, level: 1, rangeDeletes: 60, ...facts });
      return ids(plan(stateOf([trims, large], { upper })));
    };

    it('have it written again in an hour, not at once', () => {
      expect(planned({}, 30 * MINUTE)).toEqual([]);
      expect(planned({}, 60 * MINUTE)).toEqual(['c1', 'd1']);
      expect(planned({ rangeDeletes: 10 }, 600 * MINUTE)).toEqual([]);
    });

    it('do not wait while nobody writes', () => {
      const trims = delta({ id: 'd1', run: 1000, level: 1, rangeDeletes: 10 });
      expect(ids(plan(stateOf([trims, large], { restMicros: MINUTE })))).toEqual(['c1', 'd1']);
    });

    it('do not wait where they, or the rows beside them, burden readers', () => {
      expect(planned({ rangeDeletes: 25_000 }, 1)).toEqual(['c1', 'd1']);
      expect(planned({ rows: 3_200_000 }, 1)).toEqual(['c1', 'd1']);
    });
  });
});

describe('while nobody writes', () => {
  const resting = kvStrategy({ deltaRuns: 3, baseBytesMin: 1e12, restBytesPerSecond: 1e6 });
  const second = 1_000_000;
  const MB = 1_000_000;

  it('delta goes into base once a merge takes no longer than the rest was, if that is worth it', () => {
    const files = [
      delta({ id: 'd1', run: 1, bytes: 2 * MB }),
      delta({ id: 'd2', run: 2, bytes: MB }),
      current({ id: 'c1', bytes: 20 * MB }),
    ];
    expect(ids(resting(stateOf(files)))).toEqual([]);
    expect(ids(resting(stateOf(files, { restMicros: 22 * second })))).toEqual(['d1', 'd2']);
    expect(ids(resting(stateOf(files, { restMicros: 23 * second })))).toEqual(['c1', 'd1', 'd2']);
    const large = [...files, current({ id: 'c2', bytes: 60 * MB, keys: ['b', 'y'] })];
    expect(resting(stateOf(large, { restMicros: 1e12 }))).toMatchObject({ kind: 'merge', output: 'delta' });
  });

  it('a little of delta waits longer, one run stays, and nothing is done beside other work', () => {
    const little = [delta({ id: 'd1', run: 1, bytes: 2000 }), delta({ id: 'd2', run: 2, bytes: 2000 })];
    expect(ids(resting(stateOf(little, { restMicros: 29 * second })))).toEqual([]);
    expect(ids(resting(stateOf(little, { restMicros: 30 * second })))).toEqual(['d1', 'd2']);
    const base = current({ id: 'c1', bytes: 1000 * MB });
    const one = [delta({ id: 'd1', run: 1, bytes: 2 * MB }), base];
    expect(ids(resting(stateOf(one, { restMicros: 1e15 })))).toEqual([]);
    expect(ids(resting(stateOf([base], { restMicros: 1e15 })))).toEqual([]);
    const busy = { restMicros: 1e15, busy: new Set(['d1']) };
    expect(ids(resting(stateOf(little, busy)))).toEqual([]);
  });

  it.each([
    ['many rows', { rows: 100_000, deletes: 100_000, bytes: MB }, 100_000],
    ['a range of keys', { rows: 0, rangeDeletes: 1, bytes: 100 }, 100_000],
  ])('one commit that deletes %s frees their space once the horizon is past it', (_, facts, rows) => {
    const files = [delta({ id: 'd1', run: 5, ...facts }), current({ id: 'c1', bytes: 32 * MB, rows })];
    const rested = { restMicros: Number.POSITIVE_INFINITY };
    expect(ids(resting(stateOf(files, { ...rested, horizon: 4 })))).toEqual([]);
    expect(ids(resting(stateOf(files, { ...rested, horizon: 5 })))).toEqual(['c1', 'd1']);
    const many = Array.from({ length: 50 }, (_, at) =>
      current({ id: `c${at}`, bytes: 32 * MB, rows: rows / 50, keys: [`b${100 + at}`, `b${101 + at}`] }),
    );
    const inParts = kvStrategy({ baseBytesMin: 1e12, partBytesMax: 40 * MB });
    const part = inParts(stateOf([files[0] as CompactionFile, ...many], { ...rested, horizon: 5 }));
    expect(part).toMatchObject({ output: 'base', range: {} });
    const wider = current({ id: 'c1', bytes: 32 * MB, rows: 100 * rows, keys: ['A', 'z'] });
    expect(ids(resting(stateOf([files[0] as CompactionFile, wider], { ...rested, horizon: 5 })))).toEqual([]);
  });

  it('runs of which one outweighs the others by far stay', () => {
    const base = current({ id: 'c1', bytes: 1000 * MB });
    const uneven = [
      delta({ id: 'd1', run: 1, bytes: 20 * MB }),
      delta({ id: 'd2', run: 2, bytes: MB }),
      base,
    ];
    expect(ids(resting(stateOf(uneven, { restMicros: 1e15 })))).toEqual([]);
  });
});

describe('moves', () => {
  const moving = kvStrategy({ moveBytesMin: 100 });
  const fresh = (id: string, run: number, keys: readonly [string, string], facts = {}): CompactionFile =>
    delta({ id, run, keys, uniform: true, ...facts });

  it('take all files at once that have keys of their own', () => {
    const files = [
      fresh('d1', 1, ['n', 'o']),
      fresh('d2', 2, ['a', 'b']),
      fresh('d3', 3, ['n', 'p']),
      fresh('d4', 4, ['p', 'q']),
      current({ id: 'c1', keys: ['d', 'm'] }),
    ];
    const decided = moving(stateOf(files));
    expect(decided.kind).toBe('move');
    expect(ids(decided)).toEqual(['d1', 'd2', 'd4']);
  });

  it.each([
    ['is small', fresh('d1', 1, ['a', 'b'], { bytes: 99 })],
    ['has deletes', fresh('d1', 1, ['a', 'b'], { deletes: 1 })],
    ['has operands', fresh('d1', 1, ['a', 'b'], { merges: 1 })],
    ['has range deletes', fresh('d1', 1, ['a', 'b'], { rangeDeletes: 1 })],
    ['may have several rows of a key', fresh('d1', 1, ['a', 'b'], { uniform: false })],
    ['shares keys with Current', fresh('d1', 1, ['l', 'n'])],
  ])('leave a file that %s', (_, file) => {
    const files = [file, current({ id: 'c1', keys: ['d', 'm'] })];
    expect(moving(stateOf(files))).toEqual({ kind: 'nothing' });
  });

  it('leave keys that a job is about to write, and files that one reads', () => {
    const file = fresh('d1', 1, ['a', 'b']);
    const range = { lower: encodeUtf8('a'), upper: encodeUtf8('c') };
    const job = { range, inputs: new Set<string>() };
    expect(moving(stateOf([file], { intoBase: [job] }))).toEqual({ kind: 'nothing' });
    expect(moving(stateOf([file], { busy: new Set(['d1']) }))).toEqual({ kind: 'nothing' });
  });

  it('leave what was cut into parts', () => {
    const parts = [fresh('d1', 1, ['a', 'b']), fresh('d1', 1, ['c', 'd'])];
    expect(moving(stateOf(parts))).toEqual({ kind: 'nothing' });
  });
});

describe('the newest versions of every key', () => {
  const keeping = kvStrategy({ versions: 2, windowMicros: 10 });

  it('share a window below the horizon, and never go by whole files', () => {
    const files = [
      history({ id: 'h1', ends: [100, 110] }),
      history({ id: 'h2', ends: [500, 510] }),
      history({ id: 'h3', ends: [700, 710] }),
    ];
    const decided = keeping(stateOf(files, { horizon: 600 }));
    expect(decided).toMatchObject({ kind: 'merge', archivedUpTo: 600, readable: { versions: 2 } });
    expect(ids(decided)).toEqual(['h1', 'h2']);
  });
});

describe('forgotten timestamps', () => {
  const forgetting = manualStrategy({ forgetTimestamps: true });
  const upTo = (facts: Parameters<typeof stateOf>[1]): unknown => {
    const decided = forgetting(stateOf(runs(0, 0, 0), facts));
    return decided.kind === 'merge' ? decided.forgetUpTo : decided;
  };

  it('reach up to the horizon, to the newest input, and not past a pin', () => {
    expect(upTo({ horizon: 2 })).toBe(2);
    expect(upTo({ horizon: 50 })).toBe(3);
    expect(upTo({ horizon: 2, pins: [2] })).toBe(2);
    expect(upTo({ horizon: 2, pins: [1] })).toBeUndefined();
  });
});

describe('history', () => {
  it('tiers the open window', () => {
    const files = [1, 2, 3, 4].map((index) => history({ id: `h${index}`, ends: [1000, 1003] }));
    expect(plan(stateOf(files.slice(1)))).toEqual({ kind: 'nothing' });
    expect(plan(stateOf(files))).toMatchObject({ output: 'history', level: 1 });
  });

  it('merges a closed window whole, once', () => {
    const files = [
      history({ id: 'h1', ends: [970, 975] }),
      history({ id: 'h2', ends: [971, 972] }),
      history({ id: 'h3', ends: [985, 986] }),
    ];
    expect(ids(plan(stateOf(files)))).toEqual(['h1', 'h2']);
    const merged = [history({ id: 'm1', level: 1, ends: [970, 975], keys: ['a', 'm'] }), ...files.slice(2)];
    expect(
      plan(stateOf([...merged, history({ id: 'm2', level: 1, ends: [970, 975], keys: ['m', 'z'] })])),
    ).toEqual({
      kind: 'nothing',
    });
  });

  it('lets a small late addition to a closed window wait', () => {
    const merged = history({ id: 'm1', level: 1, bytes: 10_000, ends: [970, 975] });
    expect(plan(stateOf([merged, history({ id: 'late', bytes: 100, ends: [972, 972] })]))).toEqual({
      kind: 'nothing',
    });
    expect(ids(plan(stateOf([merged, history({ id: 'late', bytes: 5000, ends: [972, 972] })])))).toEqual([
      'late',
      'm1',
    ]);
  });
});

describe('drops', () => {
  it('removes history that ended at or below the horizon, unless a pin sees it', () => {
    const file = history({ id: 'h1', minTimestamp: 10, ends: [20, 30] });
    const newer = history({ id: 'h2', ends: [40, 60], keys: ['z', undefined] });
    const dropped = (facts: Parameters<typeof stateOf>[1]): string[] =>
      ids(plan(stateOf([file, newer], facts)));
    expect(dropped({ horizon: 29 })).toEqual([]);
    expect(dropped({ horizon: 30 })).toEqual(['h1']);
    expect(dropped({ horizon: 30, pins: [9, 30] })).toEqual(['h1']);
    expect(dropped({ horizon: 30, pins: [10] })).toEqual([]);
    expect(dropped({ horizon: 30, pins: [29] })).toEqual([]);
    expect(dropped({ horizon: 30, busy: new Set(['h1']) })).toEqual([]);
  });

  it('removes expired files of families with a time to live, unless an operand may rest on them', () => {
    const expiring = kvStrategy({ ttlMicros: 20 });
    const old = current({ id: 'c1', minTimestamp: 10, maxTimestamp: 20 });
    expect(plan(stateOf([old], { horizon: 50 }))).toEqual({ kind: 'nothing' });
    expect(ids(expiring(stateOf([old], { horizon: 50 })))).toEqual(['c1']);
    expect(expiring(stateOf([old], { horizon: 39 }))).toEqual({ kind: 'nothing' });
    expect(expiring(stateOf([old], { horizon: 50, pins: [25] }))).toEqual({ kind: 'nothing' });
    const operands = delta({ id: 'd1', run: 39, merges: 1 });
    expect(expiring(stateOf([old, operands], { horizon: 50 }))).toEqual({ kind: 'nothing' });
  });
});

describe.each([
  ['merges', 8192],
  ['rangeDeletes', 8192],
  ['deletes', 65_536],
] as const)('thousands of %s in a few bytes', (kind, enough) => {
  const planned = (count: number, level: number, ...below: CompactionFile[]): Plan =>
    kvStrategy()(stateOf([delta({ id: 'many', run: 5, level, [kind]: count }), ...below]));

  it('go into base, once they have been merged', () => {
    expect(planned(enough, 1)).toMatchObject({ kind: 'merge', output: 'base' });
    expect(planned(enough - 1, 1).kind).toBe('nothing');
    expect(planned(enough, 0).kind).toBe('nothing');
  });

  it('do not have much more than themselves rewritten', () => {
    expect(planned(enough, 1, current({ id: 'large', bytes: 1e6, rows: 0 })).kind).toBe('nothing');
  });
});

it('rows that a filter may have ended count as those of Current do, up to 32 bytes', () => {
  const planned = (rows: number, rowsBelow: number, isFiltered = true): Plan['kind'] => {
    const below = current({ id: 'c1', bytes: 100e6, rows: rowsBelow });
    return kvStrategy({ isFiltered })(
      stateOf([delta({ id: 'd1', run: 5, level: 1, bytes: 1e6, rows }), below]),
    ).kind;
  };
  expect([planned(1.5e6, 1e4), planned(1.6e6, 1e4), planned(9e6, 1e4, false)]).toEqual([
    'nothing',
    'merge',
    'nothing',
  ]);
  expect([planned(4.9e6, 1e7), planned(5.1e6, 1e7)]).toEqual(['nothing', 'merge']);
});

it('rows that were merged count for 32 bytes each, until delta is large enough for base', () => {
  const planned = (rows: number, level: number, ...below: CompactionFile[]): Plan['kind'] =>
    kvStrategy()(stateOf([delta({ id: 'many', run: 5, level, rows }), ...below])).kind;
  expect([planned(270_000, 1), planned(250_000, 1), planned(270_000, 0)]).toEqual([
    'merge',
    'nothing',
    'nothing',
  ]);
  expect(planned(270_000, 1, current({ id: 'large', bytes: 1e6 }))).toBe('nothing');
});

it('many rows in a few bytes go into base if a range delete or a row filter may have ended them', () => {
  const planned = (rows: number, rangeDeletes: number, isFiltered: boolean): Plan['kind'] =>
    kvStrategy({ isFiltered, baseBytesMin: 2 ** 30 })(
      stateOf([delta({ id: 'many', run: 5, level: 1, rows, rangeDeletes })]),
    ).kind;
  expect([planned(270_000, 1, false), planned(270_000, 0, true)]).toEqual(['merge', 'merge']);
  expect([planned(250_000, 1, true), planned(3_000_000, 0, false)]).toEqual(['nothing', 'nothing']);
});
