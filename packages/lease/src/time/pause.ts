/** A wait that an abort cuts short: for loops that look at their signals themselves. */
import { type Clock, isClorthoError, withEither } from '@clortho/base';

/** Returns after `ms` milliseconds, or as soon as one of the signals aborts. */
export async function pause(
  clock: Clock,
  ms: number,
  first: AbortSignal,
  second: AbortSignal | undefined,
): Promise<void> {
  try {
    await withEither(first, second, (either) => clock.sleep(ms, either));
  } catch (error) {
    if (!isClorthoError(error, 'CLORTHO_ABORTED')) throw error;
  }
}
