/** For work that others do without, or that is done again anyway. */
import { isClorthoError } from '@clortho/base';

/** Passes over what a backend may throw, and throws anything else: that is a bug. */
export function ignoreExpected(error: unknown): undefined {
  if (!isClorthoError(error)) throw error;
}
