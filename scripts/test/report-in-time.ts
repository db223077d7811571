/**
 * Runs around every test, and ends its properties shortly before its time is up.
 *
 * To shrink a long schedule can take longer than any test may. A test that times out tells neither seed nor counterexample, and its
 * property goes on in the background, among the tests that come after it.
 *
 * Invariant: a property that was ended fails, whether it had found something or not.
 */
import * as fc from 'fast-check';
import { beforeEach } from 'vitest';

/** For the case that is under way, which cannot be interrupted unless it waits. A test that has no more than this is left alone. */
const SPARE_MS = 10_000;
/** Tests may replace the clock. */
const now = performance.now.bind(performance);
/** Files share processes, and so the library, from which no plugin can be removed. */
const shared: typeof globalThis & { endOfProperties?: End } = globalThis;
shared.endOfProperties ??= install();
const end = shared.endOfProperties;

/** When the properties of the running test end; never, outside of one. */
interface End {
  atMs?: number | undefined;
}

beforeEach(({ task }) => {
  if (task.timeout > SPARE_MS) end.atMs = now() + task.timeout - SPARE_MS;
  return () => {
    end.atMs = undefined;
  };
});

function install(): End {
  const end: End = {};
  fc.installGlobalPlugin((...given: Parameters<fc.Plugin<unknown>>) =>
    end.atMs === undefined
      ? {}
      : fc.interruptAfterTimeLimit(Math.max(0, end.atMs - now()), { failOnInterrupt: true })(...given),
  );
  return end;
}
