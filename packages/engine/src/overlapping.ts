/** Work on many things of which several may wait at the same time. */
import { allEnded } from '@clortho/base';

/**
 * Calls `work` for 0 to `count - 1`, in order, with `atOnce` of the calls under way at most. After one has failed none is begun any
 * more, and it is thrown once the others have ended: whoever tries again would add to what is still under way.
 */
export async function overlapping(
  count: number,
  atOnce: number,
  work: (index: number) => Promise<void> | undefined,
): Promise<void> {
  let next = 0;
  const lane = async (): Promise<void> => {
    while (next < count) {
      try {
        const done = work(next++);
        if (done !== undefined) await done;
      } catch (error) {
        next = count;
        throw error;
      }
    }
  };
  await allEnded(Array.from({ length: Math.min(atOnce, count) }, lane));
}
