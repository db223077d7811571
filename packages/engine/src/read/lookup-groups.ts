/**
 * Lookups of one call that wait, grouped by what for, and the loads that end their wait.
 *
 *     keys       a  b  c  d  e  f
 *     wait for   7  2  7  3  9  2        loaded   | 2: b f | 3: d |  | 7: a c |  | 9: e |        neighbours in one request
 *
 * Invariants:
 * - Those that wait for the same block share one load, however small the cache is; two, if the key of the first lies behind its last row.
 * - No more than {@link GETS_IN_FLIGHT_MAX} loads are on their way; once a call has failed, none is.
 */
import { allEnded, type Blank, blankOf, budget, EMPTY_BYTES, throwIfAborted } from '@clortho/base';
import { Lookup, type LookupTarget } from './lookup.ts';

/** How many loads of one call are on their way at the same time. */
export const GETS_IN_FLIGHT_MAX = 64;
/** Up to so many neighbours wait until there is room for all of them: begun one by one, each would be a request. */
const NEIGHBOURS_MAX = GETS_IN_FLIGHT_MAX / 4;
/** More loads of one round are bulk. */
const FEW_LOADS = 8;

/** A lookup, and where its value belongs. */
export class Running {
  static #blank: Blank;
  readonly lookup: Lookup = new Lookup();
  target: LookupTarget | undefined;
  key: Uint8Array = EMPTY_BYTES;
  place = 0;
  /** The keys of its riders (see `lookups.ts`), and their places. */
  readonly riderKeys: Uint8Array[] = [];
  readonly riderPlaces: number[] = [];

  /** Looks for nothing yet. */
  constructor() {
    if (!Running.#blank) Running.#blank = blankOf(Running, this);
  }
}

/** Lookups that wait for the same. */
export interface Group {
  readonly waiting: readonly Running[];
  /** It is one, and none waits for a block next to its own. */
  readonly isAlone: boolean;
  /** The group before it waits for the block before its own. */
  readonly isAdjacent: boolean;
}

/** Returns those that wait for the same, file by file in the order of the blocks. */
export function byLoad(blocked: readonly Running[]): Group[] {
  const files = new Map<string | undefined, Map<number, Running[]>>();
  for (const running of blocked) {
    const { file, block } = running.lookup;
    const blocks = files.getOrInsertComputed(file?.id, () => new Map<number, Running[]>());
    blocks.getOrInsertComputed(block, () => []).push(running);
  }
  return [...files.values()].flatMap((blocks) =>
    [...blocks]
      .sort(([left], [right]) => left - right)
      .map(([block, waiting]) => ({
        waiting,
        isAlone: waiting.length === 1 && !blocks.has(block - 1) && !blocks.has(block + 1),
        isAdjacent: blocks.has(block - 1),
      })),
  );
}

/** Loads what each group waits for, and then calls `goOn`. After a failure no load is begun, and the error is thrown once the others have ended. */
export async function loadGroups(
  groups: readonly Group[],
  goOn: (group: Group) => Promise<void>,
  signal: AbortSignal | undefined,
): Promise<void> {
  if (groups.length > FEW_LOADS)
    for (const { waiting } of groups) for (const { lookup } of waiting) lookup.markBulk();
  const run = (group: Group): Promise<void> => loadGroup(group, signal).then(() => goOn(group));
  if (groups.length <= GETS_IN_FLIGHT_MAX) return allEnded(groups.map(run));
  const room = budget(GETS_IN_FLIGHT_MAX);
  const errors: unknown[] = [];
  const end = (): void => room.give(1);
  const fail = (error: unknown): void => {
    errors.push(error);
    end();
  };
  const loads: Promise<void>[] = [];
  for (const neighbours of byNeighbourhood(groups)) {
    const wait = room.take(neighbours.length);
    if (wait !== undefined) await wait;
    if (errors.length > 0) break;
    for (const group of neighbours) loads.push(run(group).then(end, fail));
  }
  await Promise.all(loads);
  if (errors.length > 0) throw errors[0];
}

async function loadGroup(group: Group, signal: AbortSignal | undefined): Promise<void> {
  throwIfAborted(signal);
  const load = (lookup: Lookup): Promise<void> => lookup.load(group.isAlone, signal);
  const lookups = group.waiting.map(({ lookup }) => lookup);
  // To wait for a load costs more than a lookup does.
  const [leader, ...followers] = lookups.filter((lookup) => lookup.mayFollow);
  await allEnded(lookups.filter((lookup) => lookup === leader || !lookup.mayFollow).map(load));
  const left = followers.filter((lookup) => !lookup.follow(leader as Lookup));
  if (left.length > 0) await allEnded(left.map(load));
}

/** Returns the groups in their order, cut where blocks are not adjacent, and after {@link NEIGHBOURS_MAX}. */
function byNeighbourhood(groups: readonly Group[]): Group[][] {
  const all: Group[][] = [];
  for (const group of groups) {
    const last = all.at(-1);
    if (group.isAdjacent && last !== undefined && last.length < NEIGHBOURS_MAX) last.push(group);
    else all.push([group]);
  }
  return all;
}
