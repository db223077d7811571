/**
 * Sharing the event loop: says when a stretch of work that never waits has lasted long enough.
 *
 * Promises that are settled at once never leave the current turn of the event loop, so a loop over them starves
 * timers, sockets and worker threads although it awaits on every step.
 *
 * Pieces of work that have paused all go on in the next turn, one after the other. So where there are many, each has a shorter stretch.
 */

import { type Blank, blankOf } from './blank.ts';
import type { Clock } from './clock.ts';
import type { Steps } from './steps.ts';
import { unfilledMemory } from './unfilled-memory.ts';

/** The longest such stretch in milliseconds, unless told otherwise. */
const SLICE_MS = 4;

/** An event loop, and how many pieces of work wait for its next turn. */
interface Loop {
  paused: number;
}

const loops = new WeakMap<Clock, Loop>();

/** Measures one piece of work. */
export class Pace {
  static #blank: Blank;
  readonly #clock: Clock;
  readonly #loop: Loop;
  readonly #stepsPerLook: number;
  readonly #sliceMs: number;
  #steps = 0;
  #started: number;
  #pausing: Promise<void> | undefined;

  /** Begins to measure; the clock is read once per `stepsPerLook` steps. */
  constructor(clock: Clock, stepsPerLook: number, sliceMs: number = SLICE_MS) {
    if (!Pace.#blank) Pace.#blank = blankOf(Pace, this);
    this.#clock = clock;
    this.#loop = loopOf(clock);
    this.#stepsPerLook = stepsPerLook;
    this.#sliceMs = sliceMs;
    this.#started = clock.monotonic();
  }

  /** Counts so many steps; tells whether {@link Pace.pause} is due. */
  isDue(steps = 1): boolean {
    this.#steps += steps;
    if (this.#steps < this.#stepsPerLook) return false;
    this.#steps = 0;
    return this.#clock.monotonic() - this.#started > this.#sliceMs / (1 + this.#loop.paused);
  }

  /** Lets everything else that is ready run. Those who work side by side share the pause, and the stretch after it: theirs would add up. */
  pause(): Promise<void> {
    if (this.#pausing !== undefined) return this.#pausing;
    this.#loop.paused += 1;
    this.#pausing = this.#clock.sleep(0).finally(() => {
      this.#loop.paused -= 1;
      this.#pausing = undefined;
      this.#started = this.#clock.monotonic();
    });
    return this.#pausing;
  }

  /** Counts a step; returns the pause, if one is due. */
  step(): Promise<void> | undefined {
    return this.isDue() ? this.pause() : undefined;
  }

  /** Runs all steps, with the pauses that are due, and returns what they come to. */
  async run<T>(steps: Steps<T>): Promise<T> {
    for (;;) {
      const step = steps.next();
      if (step.done === true) return step.value;
      if (this.isDue()) await this.pause();
    }
  }
}

function loopOf(clock: Clock): Loop {
  let loop = loops.get(clock);
  if (loop === undefined) loops.set(clock, (loop = { paused: 0 }));
  return loop;
}

/** How much is copied between two looks at the clock: fresh memory takes a page fault for every 4 KiB. */
const COPY_BYTES = 128 * 1024;

/**
 * Returns the bytes of `parts` in memory of their own, and lets the event loop turn on the way. Copies that are made side by side share
 * a `pace`, or their stretches add up. One of less than 128 KiB never pauses.
 */
export async function copyInTurns(parts: readonly Uint8Array[], pace: Pace): Promise<Uint8Array> {
  const copy = new Uint8Array(unfilledMemory(parts.reduce((sum, part) => sum + part.length, 0)));
  const isLarge = copy.length >= COPY_BYTES;
  let end = 0;
  for (const part of parts) {
    for (let start = 0; start < part.length; start += COPY_BYTES) {
      if (isLarge && pace.isDue()) await pace.pause();
      copy.set(part.subarray(start, start + COPY_BYTES), end + start);
    }
    end += part.length;
  }
  return copy;
}
