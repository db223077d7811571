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
