/** When files of Current are merged for what a row filter has let go. */
import { encodeUtf8 } from '@clortho/base';
import { describe, expect, it } from 'vitest';
import { kvStrategy, manualStrategy } from '../../src/strategy/kv-strategy.ts';
import type { Plan, Work } from '../../src/strategy/plan.ts';
import { inputsOf, underWay } from '../../src/strategy/replacement.ts';
import { current, stateOf } from './files.ts';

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

  it('waits for other merges into base, and for who replaces it', () => {
    const files = [due, current({ id: 'next', keys: ['n', 'o'], medianExpiry: 50 })];
    const first = kvStrategy()(stateOf(files, { horizon: 50 })) as Work;
    expect(ids(first)).toEqual(['due']);
    expect(ids(kvStrategy()(stateOf(files, { horizon: 50, ...underWay([first]) })))).toEqual([]);
    expect(ids(kvStrategy()(stateOf(files, { horizon: 50, busy: new Set(['due']) })))).toEqual(['next']);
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

  it('goes alone where by their bounds another file may lie between', () => {
    const files = [
      current({ id: 'a', keys: ['m', 'n'], bytes: 1 }),
      due,
      current({ id: 'z', keys: ['m', 'n'] }),
    ];
    expect(ids(kvStrategy()(stateOf(files, { horizon: 50 })))).toEqual(['due']);
  });
});
