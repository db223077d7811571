/** Closing a descriptor through which nothing was written that has to last. */
import { closeSync } from 'node:fs';

/** Closes it; never throws. */
export function letGo(descriptor: number): void {
  try {
    closeSync(descriptor);
  } catch {
    // It is closed whatever the system says, and who closes it has others to close.
  }
}
