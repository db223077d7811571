/** The strategies of a family: what is remembered of it and how the store is tuned decide. */
import {
  type CompactionState,
  contentStrategy,
  deltaStrategy,
  inputsOf,
  KV_DEFAULTS,
  kvStrategy,
  logStrategy,
  manualStrategy,
  NOTHING,
  type Strategy,
  type Work,
} from '@clortho/compaction';
import type { Family } from '../catalog/family.ts';
import type { Tuning } from '../options.ts';

/** Returns the strategy for the background. */
export function strategyOf(family: Family, tuning: Tuning): Strategy {
  return family.record.kind === 'log' ? logStrategyOf(family) : kvStrategy(kvOptions(family, tuning));
}

/** Returns the strategy for a compaction on demand: everything goes to its final place. */
export function manualStrategyOf(family: Family, tuning: Tuning): Strategy {
  return family.record.kind === 'log' ? logStrategyOf(family) : manualStrategy(kvOptions(family, tuning));
}

/** Returns the strategy for a `kv` family whose files take room in the head that others want. */
export function contentStrategyOf(family: Family, tuning: Tuning): Strategy {
  return contentStrategy(kvOptions(family, tuning));
}

/**
 * Returns the strategy for a thread that is kept for small merges of what was just written: without it, these would wait for
 * large ones, and reads would look at every run that waits.
 */
export function smallStrategyOf(family: Family, tuning: Tuning): Strategy {
  const inputBytesMax = KV_DEFAULTS.baseBytesMin;
  const strategy =
    family.record.kind === 'log'
      ? logStrategyOf(family, { inputBytesMax, levelRuns: Number.POSITIVE_INFINITY })
      : deltaStrategy({ ...kvOptions(family, tuning), inputBytesMax });
  return (state) => {
    const plan = strategy(state);
    if (plan.kind !== 'merge') return plan;
    const bytes = inputsOf(plan).reduce((sum, file) => sum + file.bytes, 0);
    return bytes > inputBytesMax ? NOTHING : plan;
  };
}

/**
 * Returns what a strategy of a `kv` family does for the runs of delta where nothing may be dropped, if anything. History is left as it is: its
 * windows follow from the horizon. Operands stay in delta: base would get a whole value for each.
 */
export function keepingAll(
  strategy: Strategy,
  state: CompactionState,
  family: Family,
  tuning: Tuning,
): Work | undefined {
  const all = { ...state, horizon: 0, pins: [] };
  let plan = strategy(all);
  if (plan.kind === 'merge' && plan.output === 'base' && plan.inputs.some(({ merges }) => merges > 0))
    plan = deltaStrategy(kvOptions(family, tuning))(all);
  return plan.kind === 'move' || (plan.kind === 'merge' && plan.output !== 'history') ? plan : undefined;
}

function kvOptions({ record, hasFilter }: Family, tuning: Tuning): Parameters<typeof kvStrategy>[0] {
  const { deltaRuns, runsMax, historyBucketMs, baseBytes, partBytes, moveBytes, fileBytes = 0 } = tuning;
  return {
    ...(deltaRuns === undefined ? {} : { deltaRuns }),
    ...(runsMax === undefined ? {} : { deltaRunsMax: runsMax }),
    ...(historyBucketMs === undefined ? {} : { windowMicros: historyBucketMs * 1000 }),
    ...(baseBytes === undefined ? {} : { baseBytesMin: baseBytes }),
    ...(partBytes === undefined ? {} : { partBytesMax: partBytes }),
    ...(moveBytes === undefined ? {} : { moveBytesMin: moveBytes }),
    // Only a merge finds out when the rows of a file expire.
    ...(record.filter === undefined ? {} : { isFiltered: true, moveBytesMin: Number.POSITIVE_INFINITY }),
    historyFileBytesMax: Math.max(KV_DEFAULTS.historyFileBytesMax, 1.25 * fileBytes),
    mergesFiltered: hasFilter,
    versions: record.keepVersions,
    forgetTimestamps: record.forgetTimestamps,
    ...(record.ttlMs === 0 ? {} : { ttlMicros: record.ttlMs * 1000 }),
  };
}

function logStrategyOf({ record }: Family, options: Parameters<typeof logStrategy>[0] = {}): Strategy {
  return logStrategy({
    ...options,
    windowMicros: record.windowMs * 1000,
    ...(record.retainMs === 0 ? {} : { retentionMicros: record.retainMs * 1000 }),
    ...(record.retainBytes === 0 ? {} : { bytesMax: record.retainBytes }),
  });
}
