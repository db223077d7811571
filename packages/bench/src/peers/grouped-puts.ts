/**
 * Group commit for stores that have none: puts that come while a batch is on its way leave together with the next one, and with them
 * those of callers whose puts were in that batch, if they go on at once.
 *
 *     callers    p p p      p p p p p p      p p …
 *     batches    [first]──▶ [the rest ]────▶ [   ]
 *
 * Somebody who serves many callers from one of these stores would do this, so the comparison does it, too.
 */
import { systemClock } from '@clortho/base';
import type { Key, Row } from './driver.ts';

/** Returns a `put` that writes through `write`. */
export function groupedPuts(
  write: (rows: readonly Row[]) => Promise<unknown>,
): (key: Key, value: Uint8Array) => Promise<unknown> {
  let waiting: Row[] = [];
  let next: Promise<unknown> | undefined;
  let current: Promise<unknown> = Promise.resolve();
  const send = async (): Promise<unknown> => {
    for (let count = 0; count < waiting.length;) {
      count = waiting.length;
      await systemClock.sleep(0);
    }
    const rows = waiting;
    waiting = [];
    next = undefined;
    current = write(rows);
    return current;
  };
  return (key, value) => {
    waiting.push({ key, value });
    next ??= current.then(send, send);
    return next;
  };
}
