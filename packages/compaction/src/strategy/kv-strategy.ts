/**
 * The strategy of `kv` families: a lazily leveled tree (Dayan and Idreos, "Dostoevsky", 2018) whose bottom is split into
 * Current and History.
 *
 * Order of decisions: what costs nothing (drops, moves), what keeps reads bounded (base when delta is half of it, then the
 * runs of delta), what keeps old reads bounded (History windows), what frees space that a row filter has let go, what is worth doing while
 * nobody writes.
 *
 * A backlog is merged with itself before all other merges: base would be written again for every part of it.
 */
import { KV_DEFAULTS, type KvOptions } from './options.ts';
import { pickAtRest } from './pick-at-rest.ts';
import { pickBase, planWholeBase } from './pick-base.ts';
import { backlogOf, pickContent, pickDelta, pickPass } from './pick-delta.ts';
import { pickDrops } from './pick-drops.ts';
import { pickFiltered } from './pick-filtered.ts';
import { pickHistory } from './pick-history.ts';
import { pickMoves } from './pick-moves.ts';
import { type CompactionState, type DropPlan, type MergePlan, NOTHING, type Strategy } from './plan.ts';

/** Returns the strategy of a `kv` family. */
export function kvStrategy(options: Partial<KvOptions> = {}): Strategy {
  const settings = { ...KV_DEFAULTS, ...options };
  const pickMerge = (state: CompactionState): MergePlan | undefined => {
    const backlog = backlogOf(state, settings);
    if (backlog !== undefined) return pickPass(state, settings, backlog) ?? pickDelta(state, settings);
    return (
      pickBase(state, settings) ??
      pickDelta(state, settings) ??
      pickHistory(state, settings) ??
      pickFiltered(state, settings) ??
      pickAtRest(state, settings)
    );
  };
  return (state) => planDrops(state, settings) ?? pickMoves(state, settings) ?? pickMerge(state) ?? NOTHING;
}

/** Returns what {@link kvStrategy} does to keep the runs of delta few, and nothing else; a backlog is left to that one. */
export function deltaStrategy(options: Partial<KvOptions> = {}): Strategy {
  const settings = { ...KV_DEFAULTS, ...options };
  return (state) => (backlogOf(state, settings) ? undefined : pickDelta(state, settings)) ?? NOTHING;
}

/** Returns what merges the runs of delta that have no objects, however few. It never comes to rest while outputs have none either. */
export function contentStrategy(options: Partial<KvOptions> = {}): Strategy {
  const settings = { ...KV_DEFAULTS, ...options };
  return (state) => pickContent(state, settings) ?? NOTHING;
}

/**
 * Returns the strategy of an explicit compaction of a `kv` family: drops, then everything in delta goes into base,
 * then what is due in History and for a row filter, then nothing. With `full`, all Current files are rewritten along with the delta, not
 * only the overlapping ones.
 */
export function manualStrategy(options: Partial<KvOptions> & { readonly full?: boolean } = {}): Strategy {
  const settings = { ...KV_DEFAULTS, ...options };
  const { full = false } = options;
  const pickMerge = (state: CompactionState): MergePlan | undefined => {
    const backlog = backlogOf(state, settings);
    if (backlog !== undefined) return pickPass(state, settings, backlog);
    return (
      planWholeBase(state, settings, full) ?? pickHistory(state, settings) ?? pickFiltered(state, settings)
    );
  };
  return (state) =>
    planDrops(state, settings) ??
    (full ? undefined : pickMoves(state, settings)) ??
    pickMerge(state) ??
    NOTHING;
}

function planDrops(state: CompactionState, options: KvOptions): DropPlan | undefined {
  const files = pickDrops(state, options);
  if (files.length === 0) return undefined;
  return {
    kind: 'drop',
    files,
    reason: `no readable time from ${state.horizon} on needs ${files.length} files`,
  };
}
