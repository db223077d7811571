/**
 * The lookups of many keys, run in rounds: all go as far as memory lets them, then what they wait for is loaded, by file and block (`lookup-groups.ts`).
 *
 * Keys are taken as they come: of many, most find their blocks in memory by then. Where blocks have to be loaded again instead, the keys that are left are sorted.
 *
 * Keys that come right behind two that wait for their block of Current, or of a log, are riders: they are not begun before that is there. Then memory answers most of them,
 * for a third of what a lookup costs that waits, and so a round can have many more.
 *
 * Invariants:
 * - A rider is looked up like any other key, only later; unless it has to wait for another file, its block is not loaded again, however small the cache is.
 */
import { abortable, type Blank, blankOf, type Clock, emptyArray, Pace, throwIfAborted } from '@clortho/base';
import type { FileEntry } from '@clortho/manifest';
import { BLOCKED, sortKeysInSteps } from '@clortho/sst';
import type { Lookup, LookupTarget } from './lookup.ts';
import { byLoad, GETS_IN_FLIGHT_MAX, type Group, loadGroups, Running } from './lookup-groups.ts';
import { resolveLookup, type UseFound } from './run-lookup.ts';
import type { Turns } from './turns.ts';

/** To ask for a block and decode it takes as long as so many lookups in memory, at least. */
const KEYS_PER_LOAD = 32;
/** So many lookups wait at a time, beside riders that turn out to need another block. */
const BLOCKED_MAX = 1000;
/** A round has as many riders at first, and up to so many while few of them turn out to wait for other blocks. */
const RIDERS_MAX = 16 * BLOCKED_MAX;
/** With so many keys to a block, those that may wait leave most loads of a round unused. */
const DENSE_KEYS = 4 * (BLOCKED_MAX / GETS_IN_FLIGHT_MAX);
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

/** See the module. One call at a time. */
export class Lookups<T> {
  static #blank: Blank;
  readonly #values: (T | undefined)[];
  readonly #conclude: Conclude<T>;
  readonly #turns: Turns;
  readonly #clock: Clock;
  readonly #signal: AbortSignal | undefined;
  readonly #all = emptyArray<Running>();
  readonly #spare = emptyArray<Running>();
  #blocked = emptyArray<Running>();
  #targetOf: TargetOf = () => undefined;
  /** How many riders this round has, and may have. */
  #riders = 0;
  #ridersMax = BLOCKED_MAX;
  /** Whether the keys that were finished last were dense. */
  #isDense = false;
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
    if (!Lookups.#blank) Lookups.#blank = blankOf(Lookups, this);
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
    this.#targetOf = targetOf;
    try {
      await this.#run(keys);
    } catch (error) {
      for (const { lookup } of this.#all) lookup.end();
      throw error;
    }
  }

  async #run(keys: Iterable<Uint8Array>): Promise<void> {
    const rest = emptyArray<Uint8Array>();
    let begun = 0;
    for (const key of keys) {
      throwIfAborted(this.#signal);
      const isPutOff = this.#repeats > REPEATED_FRACTION * this.#loads;
      if (isPutOff) rest.push(key);
      const pause = isPutOff ? this.#turns.goOn(1) : this.#add(key, begun++);
      if (pause !== undefined) await pause;
    }
    if (rest.length > 0) await this.#addInOrder(rest, begun);
    await this.#finish();
  }

  async #addInOrder(keys: readonly Uint8Array[], firstPlace: number): Promise<void> {
    const order = await abortable(new Pace(this.#clock, 1).run(sortKeysInSteps(keys)), this.#signal);
    for (const at of order) {
      throwIfAborted(this.#signal);
      const pause = this.#add(keys[at] as Uint8Array, firstPlace + at);
      if (pause !== undefined) await pause;
    }
  }

  /** Takes in a key. Returns what to wait for before the next. */
  #add(key: Uint8Array, place: number): Promise<void> | undefined {
    const host = this.#host();
    if (host !== undefined && this.#takesRiders(host) && host.lookup.awaitsAround(key)) {
      this.#riders += 1;
      host.riderKeys.push(key);
      host.riderPlaces.push(place);
      return this.#turns.goOn(1);
    }
    const pause = this.#begin(key, place, undefined);
    return this.#blocked.length < BLOCKED_MAX ? pause : Promise.resolve(pause).then(() => this.#finish());
  }

  /** Returns the last that came to wait, if it is not alone with its block: then that is decoded anyway, whether or not riders need it. */
  #host(): Running | undefined {
    const [before, last] = [this.#blocked.at(-2)?.lookup, this.#blocked.at(-1)];
    return before?.file === last?.lookup.file && before?.block === last?.lookup.block ? last : undefined;
  }

  /** A rider that is in another file, as operands are, takes a round and a request more: far away, only where that saves many rounds. */
  #takesRiders({ lookup, target }: Running): boolean {
    const { tables, family, files } = target as LookupTarget;
    return (
      this.#riders < this.#ridersMax &&
      (lookup.file?.tier === 'current' || family.record.kind === 'log') &&
      (family.record.merge === undefined || !hasOperands(files.delta)) &&
      (tables.files.isLocal || this.#isDense)
    );
  }

  /** Begins the lookup of a key; `host` may have its block, which a cache need not have kept. */
  #begin(key: Uint8Array, place: number, host: Lookup | undefined): Promise<void> | undefined {
    const target = this.#targetOf(key, place);
    if (target === undefined) return this.#turns.goOn(1);
    const running = this.#spare.pop() ?? this.#newRunning();
    running.target = target;
    running.key = key;
    running.place = place;
    running.lookup.start(target, key);
    return this.#goOn(running, host);
  }

  #newRunning(): Running {
    const running = new Running();
    this.#all.push(running);
    return running;
  }

  /** Runs all that were begun to their ends. */
  async #finish(): Promise<void> {
    const [keys, loads] = [this.#blocked.length + this.#riders, this.#loads];
    while (this.#blocked.length > 0) {
      const groups = byLoad(this.#blocked);
      this.#blocked = emptyArray();
      for (const { waiting } of groups) this.#count((waiting[0] as Running).lookup);
      // One after the other: loads that are begun side by side have no turn between them.
      const far: Group[] = [];
      for (const group of groups) {
        throwIfAborted(this.#signal);
        const { lookup } = group.waiting[0] as Running;
        if (group.isAlone && lookup.loadAtOnce()) await this.#goOnWith(group);
        else far.push(group);
      }
      await loadGroups(far, (group) => this.#goOnWith(group), this.#signal);
      this.#judgeRiders();
    }
    this.#isDense = keys >= DENSE_KEYS * (this.#loads - loads);
  }

  /** After a round, by how many have to wait again. */
  #judgeRiders(): void {
    if (this.#blocked.length > 2 * BLOCKED_MAX) this.#ridersMax = BLOCKED_MAX;
    else if (this.#riders === this.#ridersMax && this.#blocked.length <= BLOCKED_MAX / 2)
      this.#ridersMax = Math.min(RIDERS_MAX, 2 * this.#ridersMax);
    this.#riders = 0;
  }

  #count({ file, block }: Lookup): void {
    const blocks = this.#loaded.getOrInsertComputed(file?.id, () => new Set<number>());
    this.#loads += 1;
    if (blocks.has(block)) this.#repeats += 1;
    else blocks.add(block);
  }

  /** Goes on after a load. */
  async #goOnWith({ waiting }: Group): Promise<void> {
    const turn = this.#pause(waiting[0] as Running, KEYS_PER_LOAD);
    if (turn !== undefined) await turn;
    for (const running of waiting) {
      if (running.riderKeys.length > 0) await this.#beginRiders(running);
      const pause = this.#goOn(running, undefined);
      if (pause !== undefined) await pause;
    }
  }

  async #beginRiders({ lookup, riderKeys, riderPlaces }: Running): Promise<void> {
    for (let at = 0; at < riderKeys.length; at += 1) {
      throwIfAborted(this.#signal);
      const pause = this.#begin(riderKeys[at] as Uint8Array, riderPlaces[at] as number, lookup);
      if (pause !== undefined) await pause;
    }
    riderKeys.length = 0;
    riderPlaces.length = 0;
  }

  #goOn(running: Running, host: Lookup | undefined): Promise<void> | undefined {
    const { lookup, target, key } = running;
    this.#turns.noteFiles((target as LookupTarget).files.delta.length);
    let step = lookup.step();
    if (step === BLOCKED && host !== undefined && lookup.follow(host)) step = lookup.step();
    this.#turns.noteVersions(lookup.versions);
    if (step === BLOCKED) {
      lookup.detach();
      this.#blocked.push(running);
    } else {
      const value = this.#conclude(lookup, target as LookupTarget, key, this.#signal);
      if (value instanceof Promise) return value.then((found) => this.#end(running, found));
      this.#end(running, value);
    }
    return this.#pause(running, 1);
  }

  /** All groups that have waited for a turn go on in it with a key at least: where that may take long, they queue. */
  #pause({ target }: Running, keys: number): Promise<void> | undefined {
    return target?.mayFold === true ? this.#turns.queueBegun(keys) : this.#turns.goOn(keys);
  }

  #end(running: Running, value: T | undefined): void {
    this.#values[running.place] = value;
    running.lookup.end();
    this.#spare.push(running);
  }
}

const haveOperands = new WeakMap<readonly FileEntry[], boolean>();

function hasOperands(delta: readonly FileEntry[]): boolean {
  const has = haveOperands.get(delta) ?? delta.some(({ merges }) => merges > 0);
  haveOperands.set(delta, has);
  return has;
}
