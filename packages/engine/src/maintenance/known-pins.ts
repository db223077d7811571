/**
 * The pins that jobs have to heed. One read of them serves many jobs: a pin that is made later lies at or above every horizon that was in a head
 * before the read, and keeps nothing that the horizon does not.
 *
 * Invariants:
 * - Pins are told of a place only if they were read after its horizon.
 * - A snapshot that is being made may come to pin any time below a horizon, and none where there is no horizon.
 */
import type { Clock } from '@clortho/base';
import { type ShardState } from '@clortho/manifest';
import { type Held, type HeldReader, pinnedTimes } from '../snapshot/held.ts';
import { type StoreView, stateOfShard } from '../view/store-view.ts';

/** How long everything may be held before it is looked at again, … */
export const HELD_MS = 50;
/** … and for how long pins may be heeded that are gone. */
const KNOWN_MS = 1000;

/** Returns the time below which a place may drop what no pin needs; 0 if it may drop nothing. */
export type HorizonIn = (state: ShardState) => number;

/** See the module. */
export class KnownPins {
  readonly #reader: HeldReader;
  readonly #clock: Clock;
  #last: { readonly view: StoreView; readonly held: Held; readonly untilMs: number } | undefined;

  /** Begins without knowing any. */
  constructor(reader: HeldReader, clock: Clock) {
    this.#reader = reader;
    this.#clock = clock;
  }

  /** Reads them anew, for the horizons of `view`. */
  async read(view: StoreView, signal: AbortSignal): Promise<void> {
    const held = await this.#reader.read(signal);
    this.#last = { view, held, untilMs: this.#clock.monotonic() + (held.everything ? HELD_MS : KNOWN_MS) };
  }

  /** Tells whether they were read lately, and after the horizon that a state has. */
  areKnown(state: ShardState, horizonIn: HorizonIn): boolean {
    const last = this.#last;
    if (last === undefined || this.#clock.monotonic() >= last.untilMs) return false;
    const before = stateOfShard(last.view, state.head.shard);
    return before !== undefined && horizonIn(before) >= horizonIn(state);
  }

  /** Returns the pinned times of a shard as they were last read, or that any time may be. */
  of(state: ShardState, horizonIn: HorizonIn): readonly number[] | 'all' {
    const held = this.#last?.held;
    if (held === undefined || (held.everything && horizonIn(state) > 0)) return 'all';
    return pinnedTimes(held, state.head.shard);
  }
}
