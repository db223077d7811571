/** The world of a run: one store, its handles, and what the model knows of it. */
import {
  type Clock,
  encodeUtf8,
  type Random,
  randomBelow,
  randomFraction,
  seededRandom,
} from '@clortho/base';
import { type CommitToken, type OpenOptions, open, type Store } from '@clortho/engine';
import { memoryObjectStore } from '@clortho/object-store';
import { memoryRegisterStore } from '@clortho/registers';
import {
  faultyObjectStore,
  faultyRegisterStore,
  type ModelSnapshot,
  type ReferenceModel,
  referenceModel,
  type VirtualClock,
  virtualClock,
} from '@clortho/testkit';
import { happens, pick } from '../commit/draw.ts';
import { damagingObjects, rottingFiles } from './rough-places.ts';
import { drawScenario, type Scenario } from './scenario.ts';

const TTL_MS = 100;
/** More than any turn of the engine. */
const PAUSE_MS = 5;
const statistics = [{ type: 'minMax', name: 'first', column: { type: 'uint8', offset: 0 } }] as const;
const append = (older: Uint8Array, newer: Uint8Array): Uint8Array => Buffer.concat([older, newer]);

/** The store as one process has it. */
export interface Handle {
  readonly store: Store;
  /** How many commits it is known to have seen. */
  seen: number;
  isClosed: boolean;
}

/** See the module. */
export class World {
  readonly clock: VirtualClock = virtualClock();
  readonly random: Random;
  readonly scenario: Scenario;
  /** Whether what is warmed is followed. Not drawn: that would make other runs of the seeds that are kept. */
  readonly follows: boolean;
  /** The first one writes. */
  readonly handles: Handle[] = [];
  /** It is never truncated: a read that is answered has to be right. */
  readonly model: ReferenceModel = referenceModel({
    families: {
      default: {},
      folded: { merge: append },
      fleeting: { ttlMs: TTL_MS },
      events: { kind: 'log' },
    },
  });
  /** The state after so many commits. */
  readonly states: ModelSnapshot[] = [this.model.snapshot()];
  /** Names all commits that were acknowledged. */
  token: CommitToken = {};
  /** The highest that was asked for. */
  horizon = 0;
  /** The keys of objects that came damaged. */
  readonly damaged: Set<string> = new Set();
  readonly #rates: { delay: number; errorBeforeEffect: number; errorAfterEffect: number };
  #damageChance: number;
  readonly #objects = memoryObjectStore();
  readonly #registers = memoryRegisterStore();
  readonly #directory: string;

  /** Makes the world of a seed, whose caches lie in `directory`. */
  constructor(seed: number, directory: string) {
    this.random = seededRandom(seed);
    this.scenario = drawScenario(this.random);
    this.follows = seed % 8 === 7;
    this.#directory = directory;
    const each = this.scenario.failureChance / 2;
    this.#rates = { delay: 0.5, errorBeforeEffect: each, errorAfterEffect: each };
    this.#damageChance = this.scenario.damageChance;
  }

  /** From now on objects neither fail nor come damaged. */
  heal(): void {
    Object.assign(this.#rates, { errorBeforeEffect: 0, errorAfterEffect: 0 });
    this.#damageChance = 0;
  }

  /** Opens the store with the faults of the scenario. */
  openRough(): Promise<Handle> {
    const { clock, random, scenario } = this;
    const { delayMsMax, rotChance } = scenario;
    const plan = { clock, random, delayMsMax, hopsMax: 4 };
    const objects = faultyObjectStore(this.#objects, { ...plan, rates: this.#rates });
    const files = rottingFiles(clock, random, rotChance);
    return this.#open({
      ...scenario.options,
      objects: damagingObjects(objects, random, () => this.#damageChance, this.damaged),
      // Swaps whose outcome is not known are for the simulation of commits.
      registers: faultyRegisterStore(this.#registers, { ...plan, rates: { delay: 0.5 } }),
      clock: this.#restlessClock(),
      diskCache: scenario.hasDisk ? { directory: this.#directory, bytesMax: 8e6, files } : undefined,
    });
  }

  /** Opens the store as it lies, to be read. */
  openSound(): Promise<Handle> {
    return this.#open({
      objects: this.#objects,
      registers: this.#registers,
      clock: this.clock,
      readOnly: true,
    });
  }

  /** Returns a key by its number, or any. */
  key(number: number = randomBelow(this.random, this.scenario.keys)): Uint8Array {
    return encodeUtf8(this.scenario.keyPrefix + String(number).padStart(3, '0'));
  }

  /** Returns the time of a commit, more often of a late one. */
  pastTime(): number {
    const commits = this.model.commits.slice(-pick(this.random, [2, 1000]));
    return pick(this.random, commits).timestamp;
  }

  /** Waits up to so many times as long as a call may be delayed. */
  rest(times = 1): Promise<void> {
    return this.clock.sleep(1 + randomFraction(this.random) * times * this.scenario.delayMsMax);
  }

  async #open(options: OpenOptions): Promise<Handle> {
    const seen = this.states.length - 1;
    const store = await open('memory:', {
      ...options,
      random: seededRandom(this.random.uint32()),
      families: {
        default: { statistics },
        folded: { statistics, merge: 'append', codec: 'none' },
        fleeting: { statistics, ttlMs: TTL_MS },
        events: { statistics, kind: 'log', log: { windowMs: TTL_MS } },
      },
    });
    return { store, seen, isClosed: false };
  }

  #restlessClock(): Clock {
    const { clock, random, scenario } = this;
    let aheadMs = 0;
    return {
      now: () => clock.now(),
      sleep: (ms, signal) => clock.sleep(ms, signal),
      monotonic: () => {
        if (happens(random, scenario.pauseChance)) aheadMs += PAUSE_MS;
        return clock.monotonic() + aheadMs;
      },
    };
  }
}
