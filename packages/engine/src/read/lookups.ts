/**
 * The lookups of one `getMany`, run in rounds: all go as far as memory lets them, then what they wait for is loaded, by file and block.
 *
 *     keys       a  b  c  d  e  f
 *     wait for   7  2  7  3  9  2        loaded   | 2: b f | 3: d |  | 7: a c |  | 9: e |        neighbours in one request
 *
 * More keys than may wait at a time are begun in their order, so that no block is come back to. Of those only the first waits for a block. The
 * others follow: they are begun again once it is in the cache, which takes a third of the time.
 *
 * Invariants:
 * - Those that wait for the same block share one load, however small the cache is. Once followers have missed theirs, there are no more.
 * - No more than {@link GETS_IN_FLIGHT_MAX} loads are on their way; once a call has failed, none is.
 */
import { type Clock, throwIfAborted } from '@clortho/base';
import { BLOCKED, sortKeysInSteps } from '@clortho/sst';
import { allEnded } from '../finishes-within.ts';
import { overlapping } from '../overlapping.ts';
import { Pace } from '../pace.ts';
import type { Tables } from '../view/tables.ts';
import { Lookup, type LookupTarget } from './lookup.ts';
import { resolveLookup, type UseFound } from './run-lookup.ts';
import type { Turns } from './turns.ts';

/** How many loads of one call are on their way at the same time. */
export const GETS_IN_FLIGHT_MAX = 64;
/** To ask for a block and decode it takes as long as so many lookups in memory, at least. */
const KEYS_PER_LOAD = 32;
/** No lookup is begun while so many wait, … */
const WAITING_MAX = 1000;
/** … or so many follow, each of which may come to wait for another file. */
const FOLLOWING_MAX = 16_000;
/** A smaller cache may have lost a block by the time that all loads which came with it are worked on. */
const FOLLOWING_CACHE_BYTES_MIN = 8 * 1024 * 1024;

/** What lookups stand on. */
export interface LookupsContext {
  readonly tables: Tables;
  readonly turns: Turns;
  readonly clock: Clock;
}

/** A lookup, and which of the keys it is for. */
class Running {
  readonly lookup = new Lookup();
  target: LookupTarget | undefined;
  at = 0;
}

/** Who needs one block, or the tail of a file. */
class Group {
  readonly waiting: Running[] = [];
  /** Which keys follow. */
  readonly following: number[] = [];
  /** One key needs it, and none a block next to it. */
  isAlone = false;
}

/** See the module. One call at a time. */
export class Lookups<T> {
  readonly #context: LookupsContext;
  readonly #targetOf: (key: Uint8Array) => LookupTarget;
  readonly #use: UseFound<T>;
  readonly #values: (T | undefined)[];
  readonly #signal: AbortSignal | undefined;
  /** The keys that were added, and where their values belong. */
  readonly #keys: Uint8Array[] = [];
  readonly #places: number[] = [];
  readonly #spare: Running[] = [];
  /** Those of the next round, by file and block, and how many wait and follow in them. */
  #groups = new Map<string | undefined, Map<number, Group>>();
  #waiting = 0;
  #following = 0;
  #mayFollow = false;

  /** Sets places of `values` to what `use` makes of the versions that are found in the targets of keys, or to `undefined`. */
  constructor(
    context: LookupsContext,
    targetOf: (key: Uint8Array) => LookupTarget,
    use: UseFound<T>,
    values: (T | undefined)[],
    signal: AbortSignal | undefined,
  ) {
    this.#context = context;
    this.#targetOf = targetOf;
    this.#use = use;
    this.#values = values;
    this.#signal = signal;
  }

  /** Adds a key, which must not change any more. */
  add(key: Uint8Array, place: number): void {
    this.#keys.push(key);
    this.#places.push(place);
  }

  /** Looks up all that were added. */
  async run(): Promise<void> {
    const keys = this.#keys;
    const areMany = keys.length > WAITING_MAX;
    const order = areMany ? await new Pace(this.#context.clock, 1).run(sortKeysInSteps(keys)) : keys.keys();
    this.#mayFollow = areMany && this.#context.tables.blockStats.bytesMax >= FOLLOWING_CACHE_BYTES_MIN;
    for (const at of order) {
      throwIfAborted(this.#signal);
      const pause = this.#goOn(this.#begin(at), this.#mayFollow);
      if (pause !== undefined) await pause;
      if (this.#waiting >= WAITING_MAX || this.#following >= FOLLOWING_MAX) await this.#finish();
    }
    await this.#finish();
  }

  /** Runs all that were begun to their ends. */
  async #finish(): Promise<void> {
    while (this.#waiting > 0) {
      const groups = [...this.#groups.values()].flatMap(inOrder);
      this.#groups = new Map();
      this.#waiting = 0;
      this.#following = 0;
      await overlapping(groups.length, GETS_IN_FLIGHT_MAX, (at) => this.#load(groups[at] as Group));
    }
  }

  /** Waits only where it has to: groups that were loaded together end together, and the next ones ask at one moment. */
  async #load({ waiting, following, isAlone }: Group): Promise<void> {
    throwIfAborted(this.#signal);
    const { file, block } = (waiting[0] as Running).lookup;
    await allEnded(waiting.map(({ lookup }) => lookup.load(isAlone, this.#signal)));
    const turn = this.#context.turns.goOn(KEYS_PER_LOAD);
    if (turn !== undefined) await turn;
    for (const one of [...following, ...waiting]) {
      const pause = this.#goOn(typeof one === 'number' ? this.#begin(one) : one, false);
      if (pause !== undefined) await pause;
    }
    if (following.length > 0 && this.#groups.get(file?.id)?.has(block) === true) this.#mayFollow = false;
  }

  #begin(at: number): Running {
    const running = this.#spare.pop() ?? new Running();
    const key = this.#keys[at] as Uint8Array;
    running.at = at;
    running.target = this.#targetOf(key);
    running.lookup.start(running.target, key);
    return running;
  }

  /** Runs a lookup as far as it goes. Returns what to wait for before the next. */
  #goOn(running: Running, mayFollow: boolean): Promise<void> | undefined {
    const { turns } = this.#context;
    const { lookup, at } = running;
    const target = running.target as LookupTarget;
    turns.noteFiles(target.files.delta.length);
    if (lookup.step() === BLOCKED) this.#join(running, mayFollow);
    else {
      const value = resolveLookup(lookup, target, this.#keys[at] as Uint8Array, this.#use, this.#signal);
      if (value instanceof Promise) return value.then((found) => this.#end(running, found));
      this.#end(running, value);
    }
    return turns.goOn(1);
  }

  #join(running: Running, mayFollow: boolean): void {
    const { lookup } = running;
    const { file, block } = lookup;
    const blocks = this.#groups.get(file?.id) ?? new Map<number, Group>();
    this.#groups.set(file?.id, blocks);
    const group = blocks.get(block) ?? new Group();
    blocks.set(block, group);
    if (mayFollow && block >= 0 && group.waiting.length > 0) {
      group.following.push(running.at);
      this.#following += 1;
      lookup.end();
      this.#spare.push(running);
    } else {
      group.waiting.push(running);
      this.#waiting += 1;
    }
  }

  #end(running: Running, value: T | undefined): void {
    this.#values[this.#places[running.at] as number] = value;
    this.#spare.push(running);
  }
}

/** Returns the groups of a file in the order of its blocks, and notes which are alone. */
function inOrder(blocks: ReadonlyMap<number, Group>): Group[] {
  for (const [block, group] of blocks) {
    const keys = group.waiting.length + group.following.length;
    group.isAlone = keys === 1 && !blocks.has(block - 1) && !blocks.has(block + 1);
  }
  return [...blocks].sort(([left], [right]) => left - right).map(([, group]) => group);
}
