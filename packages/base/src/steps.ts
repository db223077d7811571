/** Long work that never waits, cut into steps: whoever runs it decides whether others get a turn in between. */

/** Work that comes to a `T`, and yields after each step of a few milliseconds at most. */
export type Steps<T> = Generator<void, T, void>;

/** Runs all steps at once, and returns what they come to. */
export function allSteps<T>(steps: Steps<T>): T {
  for (;;) {
    const step = steps.next();
    if (step.done === true) return step.value;
  }
}

const STEP_ITEMS = 2048;

/** Calls `each`, which takes a microsecond or so, for all items in order; two thousand are a step. The items are borrowed until the last. */
export function* eachInSteps<T>(items: ArrayLike<T>, each: (item: T, index: number) => void): Steps<void> {
  for (let from = 0; from < items.length; from += STEP_ITEMS) {
    eachWithin(items, from, Math.min(items.length, from + STEP_ITEMS), each);
    if (from + STEP_ITEMS < items.length) yield;
  }
}

function eachWithin<T>(
  items: ArrayLike<T>,
  from: number,
  to: number,
  each: (item: T, index: number) => void,
): void {
  for (let index = from; index < to; index += 1) each(items[index] as T, index);
}
