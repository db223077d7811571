/**
 * The lookups of many keys, run in rounds: all go as far as memory lets them, then what they wait for is loaded, by file and block.
 *
 *     keys       a  b  c  d  e  f
 *     wait for   7  2  7  3  9  2        loaded   | 2: b f | 3: d |  | 7: a c |  | 9: e |        neighbours in one request
 *
 * Keys are taken as they come: of many, most find their blocks in memory by then. Where blocks have to be loaded again instead, the keys that are left are sorted.
 *
 * Invariants:
 * - Those that wait for the same block share one load, however small the cache is; two, if the key of the first lies behind its last row.
 * - No more than {@link GETS_IN_FLIGHT_MAX} loads are on their way; once a call has failed, none is.
 */
import { abortable, allEnded, type Clock, EMPTY_BYTES, throwIfAborted } from '@clortho/base';
import { BLOCKED, sortKeysInSteps } from '@clortho/sst';
import { overlapping } from '../overlapping.ts';
import { Pace } from '../pace.ts';
import { Lookup, type LookupTarget } from './lookup.ts';
import { resolveLookup, type UseFound } from './run-lookup.ts';
import type { Turns } from './turns.ts';

/** How many loads of one call are on their way at the same time. */
export const GETS_IN_FLIGHT_MAX = 64;
/** To ask for a block and decode it takes as long as so many lookups in memory, at least. */
const KEYS_PER_LOAD = 32;
/** So many lookups wait at a time. */
const BLOCKED_MAX = 1000;
/** Sorting pays once this part of the loads are repeated ones. */
const REPEATED_FRACTION = 1 / 16;

/** Returns what is to be read for the key of a place; `undefined` if it has set the value itself. */
type TargetOf = (key: Uint8Array, place: number) => LookupTarget | undefined;

/** Returns what a lookup that has all its versions comes to. */
export type Conclude<T> = (
  lookup: Lookup,
  target: LookupTarget,
  key: Uint8Array,
  signal: AbortSignal | undefined,
) => T | undefined | Promise<T | undefined>;

/** Concludes with what `use` makes of the version that is found, or with `undefined`. */
export function resolvingTo<T>(use: UseFound<T>): Conclude<T> {
  return (lookup, target, key, signal) => resolveLookup(lookup, target, key, use, signal);
}

/** A lookup, and where its value belongs. */
class Running {
  readonly lookup = new Lookup();
  target: LookupTarget | undefined;
  key: Uint8Array = EMPTY_BYTES;
  place = 0;
}

/** Lookups that wait for the same. */
interface Group {
  readonly waiting: readonly Running[];
  /** It is one, and none waits for a block next to its own. */
  readonly isAlone: boolean;
}

/** See the module. One call at a time. */
export class Lookups<T> {
  readonly #values: (T | undefined)[];
  readonly #conclude: Conclude<T>;
  readonly #turns: Turns;
  readonly #clock: Clock;
  readonly #signal: AbortSignal | undefined;
  readonly #all: Running[] = [];
  readonly #spare: Running[] = [];
  #blocked: Running[] = [];
  /** The blocks that were loaded, by file; how many loads there were, and how many of them repeated another. */
  readonly #loaded = new Map<string | undefined, Set<number>>();
  #loads = 0;
  #repeats = 0;

  /** Sets places of `values` to what the lookups come to. */
  constructor(
    values: (T | undefined)[],
    conclude: Conclude<T>,
    { turns, clock }: { readonly turns: Turns; readonly clock: Clock },
    signal: AbortSignal | undefined,
  ) {
    this.#values = values;
    this.#conclude = conclude;
    this.#turns = turns;
    this.#clock = clock;
    this.#signal = signal;
  }

  /** Whether memory could not answer all of them. */
  get haveLoaded(): boolean {
    return this.#loads > 0;
  }

  /** Looks up keys, which must not change any more. */
  async run(keys: Iterable<Uint8Array>, targetOf: TargetOf): Promise<void> {
    try {
      await this.#run(keys, targetOf);
    } catch (error) {
      for (const { lookup } of this.#all) lookup.end();
      throw error;
    }
  }

  async #run(keys: Iterable<Uint8Array>, targetOf: TargetOf): Promise<void> {
    const rest: Uint8Array[] = [];
    let begun = 0;
    for (const key of keys) {
      throwIfAborted(this.#signal);
      const isPutOff = this.#repeats > REPEATED_FRACTION * this.#loads;
      if (isPutOff) rest.push(key);
      const pause = isPutOff ? this.#turns.goOn(1) : this.#add(key, begun++, targetOf);
      if (pause !== undefined) await pause;
    }
    if (rest.length > 0) await this.#addInOrder(rest, begun, targetOf);
    await this.#finish();
  }

  async #addInOrder(keys: readonly Uint8Array[], firstPlace: number, targetOf: TargetOf): Promise<void> {
    const order = await abortable(new Pace(this.#clock, 1).run(sortKeysInSteps(keys)), this.#signal);
    for (const at of order) {
      throwIfAborted(this.#signal);
      const pause = this.#add(keys[at] as Uint8Array, firstPlace + at, targetOf);
      if (pause !== undefined) await pause;
    }
  }

  /** Begins the lookup of a key. Returns what to wait for before the next. */
  #add(key: Uint8Array, place: number, targetOf: TargetOf): Promise<void> | undefined {
    const target = targetOf(key, place);
    if (target === undefined) return this.#turns.goOn(1);
    const running = this.#spare.pop() ?? this.#newRunning();
    running.target = target;
    running.key = key;
    running.place = place;
    running.lookup.start(target, key);
    const pause = this.#goOn(running);
    return this.#blocked.length < BLOCKED_MAX ? pause : Promise.resolve(pause).then(() => this.#finish());
  }

  #newRunning(): Running {
    const running = new Running();
    this.#all.push(running);
    return running;
  }

  /** Runs all that were begun to their ends. */
  async #finish(): Promise<void> {
    while (this.#blocked.length > 0) {
      const groups = byLoad(this.#blocked);
      this.#blocked = [];
      for (const { waiting } of groups) this.#count((waiting[0] as Running).lookup);
      // One after the other: loads that are begun side by side have no turn between them.
      const far: Group[] = [];
      for (const group of groups) {
        throwIfAborted(this.#signal);
        const { lookup } = group.waiting[0] as Running;
        if (group.isAlone && lookup.loadAtOnce()) await this.#goOnWith(group);
        else far.push(group);
      }
      await overlapping(far.length, GETS_IN_FLIGHT_MAX, (at) => this.#load(far[at] as Group));
    }
  }

  #count({ file, block }: Lookup): void {
    const blocks = this.#loaded.get(file?.id) ?? new Set<number>();
    this.#loaded.set(file?.id, blocks);
    this.#loads += 1;
    if (blocks.has(block)) this.#repeats += 1;
    else blocks.add(block);
  }

  /** Waits only where it has to: groups that were loaded together end together, and the next ones ask at one moment. */
  async #load(group: Group): Promise<void> {
    throwIfAborted(this.#signal);
    const load = (lookup: Lookup): Promise<void> => lookup.load(group.isAlone, this.#signal);
    const lookups = group.waiting.map(({ lookup }) => lookup);
    // To wait for a load costs more than a lookup does.
    const [leader, ...followers] = lookups.filter((lookup) => lookup.mayFollow);
    await allEnded(lookups.filter((lookup) => lookup === leader || !lookup.mayFollow).map(load));
    const left = followers.filter((lookup) => !lookup.follow(leader as Lookup));
    if (left.length > 0) await allEnded(left.map(load));
    await this.#goOnWith(group);
  }

  /** Goes on after a load. */
  async #goOnWith({ waiting }: Group): Promise<void> {
    const turn = this.#turns.goOn(KEYS_PER_LOAD);
    if (turn !== undefined) await turn;
    for (const running of waiting) {
      const pause = this.#goOn(running);
      if (pause !== undefined) await pause;
    }
  }

  #goOn(running: Running): Promise<void> | undefined {
    const { lookup, target, key } = running;
    this.#turns.noteFiles((target as LookupTarget).files.delta.length);
    if (lookup.step() === BLOCKED) this.#blocked.push(running);
    else {
      const value = this.#conclude(lookup, target as LookupTarget, key, this.#signal);
      if (value instanceof Promise) return value.then((found) => this.#end(running, found));
      this.#end(running, value);
    }
    return this.#turns.goOn(1);
  }

  #end(running: Running, value: T | undefined): void {
    this.#values[running.place] = value;
    this.#spare.push(running);
  }
}

/** Returns those that wait for the same, file by file in the order of the blocks. */
function byLoad(blocked: readonly Running[]): Group[] {
  const files = new Map<string | undefined, Map<number, Running[]>>();
  for (const running of blocked) {
    const { file, block } = running.lookup;
    const blocks = files.get(file?.id) ?? new Map<number, Running[]>();
    files.set(file?.id, blocks);
    const group = blocks.get(block);
    if (group === undefined) blocks.set(block, [running]);
    else group.push(running);
  }
  return [...files.values()].flatMap((blocks) =>
    [...blocks]
      .sort(([left], [right]) => left - right)
      .map(([block, waiting]) => ({
        waiting,
        isAlone: waiting.length === 1 && !blocks.has(block - 1) && !blocks.has(block + 1),
      })),
  );
}
