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

/** So many items are sorted in a step: that takes as many comparisons as to merge ten times as many. */
const SORTED_AT_ONCE = 512;

/** Returns the items in a stable `order`, which takes a fraction of a microsecond. Up to 512 are one step. The items are borrowed until the last. */
export function* sortedInSteps<T>(items: readonly T[], order: (left: T, right: T) => number): Steps<T[]> {
  if (items.length <= SORTED_AT_ONCE) return items.toSorted(order);
  const half = items.length >>> 1;
  const left = yield* sortedInSteps(items.slice(0, half), order);
  yield;
  const right = yield* sortedInSteps(items.slice(half), order);
  yield;
  let [inLeft, inRight] = [0, 0];
  const merged: T[] = [];
  yield* eachInSteps(items, () => {
    const isLeft =
      inRight === right.length ||
      (inLeft < left.length && order(left[inLeft] as T, right[inRight] as T) <= 0);
    merged.push((isLeft ? left[inLeft++] : right[inRight++]) as T);
  });
  return merged;
}
