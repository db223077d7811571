/** What the strategies of a family make of its files. */
import type { CompactionState } from '@clortho/compaction';
import { expect, it } from 'vitest';
import type { Family } from '../../src/catalog/family.ts';
import { smallStrategyOf } from '../../src/maintenance/strategies.ts';

it('the thread for small merges takes a part of a log that has fallen far behind', () => {
  const family = { record: { kind: 'log', windowMs: 1000, retainMs: 0, retainBytes: 0 } } as Family;
  const files = Array.from({ length: 256 }, (_, run) => ({
    id: `${run}`,
    tier: 'delta',
    level: 0,
    run,
    bytes: 1024 * 1024,
    rangeDeletes: 0,
    lower: new Uint8Array(),
    minTimestamp: run,
    maxTimestamp: run,
  }));
  const state = { files, upper: 256, pins: [] } as unknown as CompactionState;
  expect(smallStrategyOf(family, {})(state)).toMatchObject({ kind: 'merge', inputs: files.slice(0, 8) });
});
