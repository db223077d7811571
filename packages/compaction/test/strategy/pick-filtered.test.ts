/** When files of Current are merged for what a row filter has let go. */
import { encodeUtf8 } from '@clortho/base';
import { describe, expect, it } from 'vitest';
import { kvStrategy, manualStrategy } from '../../src/strategy/kv-strategy.ts';
import type { Plan, Work } from '../../src/strategy/plan.ts';
import { inputsOf, underWay } from '../../src/strategy/replacement.ts';
import { current, delta, stateOf } from './files.ts';

const ids = (plan: Plan): string[] => (plan.kind === 'nothing' ? [] : inputsOf(plan).map(({ id }) => id));
const due = current({ id: 'due', keys: ['m', 'n'], minTimestamp: 10, medianExpiry: 50 });

describe('a file of which a row filter lets half go', () => {
  it.each([kvStrategy(), manualStrategy()])('is merged once no readable time needs that half', (strategy) => {
    expect(ids(strategy(stateOf([due], { horizon: 49 })))).toEqual([]);
    expect(ids(strategy(stateOf([due], { horizon: 60, pins: [49] })))).toEqual([]);
    expect(strategy(stateOf([due], { horizon: 50, pins: [9] }))).toMatchObject({
      output: 'base',
      inputs: [due],
      run: 0,
      range: { lower: encodeUtf8('m'), upper: encodeUtf8('n') },
    });
  });

  it('is not where versions are kept, which no merge would drop', () => {
    expect(ids(kvStrategy({ versions: 1 })(stateOf([due], { horizon: 50 })))).toEqual([]);
  });

  it('is not where the filter is not at hand', () => {
    expect(ids(kvStrategy({ mergesFiltered: false })(stateOf([due], { horizon: 50 })))).toEqual([]);
  });

  it('is merged with the next ones up to a size, one such merge at a time, and not by two', () => {
    const files = [due, current({ id: 'next', keys: ['n', 'o'], medianExpiry: 50 })];
    expect(ids(kvStrategy()(stateOf(files, { horizon: 50 })))).toEqual(['due', 'next']);
    const first = kvStrategy({ partBytesMax: 100 })(stateOf(files, { horizon: 50 })) as Work;
    expect(ids(first)).toEqual(['due']);
    expect(ids(kvStrategy({ partBytesMax: 0 })(stateOf(files, { horizon: 50 })))).toEqual(['due']);
    expect(ids(kvStrategy()(stateOf(files, { horizon: 50, ...underWay([first]) })))).toEqual([]);
    expect(ids(kvStrategy()(stateOf(files, { horizon: 50, busy: new Set(['due']) })))).toEqual(['next']);
  });

  it('is merged beside a merge of delta into other keys of base, whichever begins first', () => {
    const strategy = kvStrategy({ baseBytesMin: 0, moveBytesMin: Number.POSITIVE_INFINITY });
    const beside = (keys: readonly [string, string]): string[] => {
      const files = [due, delta({ id: 'new', run: 60, keys })];
      const first = strategy(stateOf(files, { horizon: 50 })) as Work;
      return ids(strategy(stateOf(files, { horizon: 50, ...underWay([first]) })));
    };
    expect(beside(['x', 'y'])).toEqual(['due']);
    expect(beside(['a', 'y'])).toEqual([]);
    const running = underWay([strategy(stateOf([due], { horizon: 50 })) as Work]);
    const files = [due, delta({ id: 'new', run: 60, keys: ['x', 'y'] })];
    expect(ids(strategy(stateOf(files, { horizon: 50, ...running })))).toEqual(['new']);
  });

  it('takes free neighbours along that come to half of it', () => {
    const files = [
      current({ id: 'too much', keys: ['a', 'b'], bytes: 30 }),
      current({ id: 'left', keys: ['b', 'c'], bytes: 30 }),
      due,
      current({ id: 'right', keys: ['n', 'o'], bytes: 20 }),
    ];
    expect(ids(kvStrategy()(stateOf(files, { horizon: 50 })))).toEqual(['left', 'due', 'right']);
    expect(ids(kvStrategy()(stateOf(files, { horizon: 50, busy: new Set(['left']) })))).toEqual([
      'due',
      'right',
    ]);
  });

  it('goes with all that overlap it by their bounds, when half of them are due', () => {
    const beside = (bytes: number) =>
      stateOf([due, current({ id: 'z', keys: ['m', 'n'], bytes })], { horizon: 50 });
    expect(ids(kvStrategy()(beside(100)))).toEqual(['due', 'z']);
    expect(ids(kvStrategy()(beside(101)))).toEqual([]);
  });
});
