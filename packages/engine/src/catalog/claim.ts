/**
 * Whose files these are: the empty object `store/<id>`. Files do not tell, and registers may lie anywhere: two stores in one place would
 * each take the files of the other for garbage.
 *
 * Invariants:
 * - A claim is made only for a store that exists, and never deleted.
 */
import { ClorthoError, EMPTY_BYTES } from '@clortho/base';
import type { ObjectStore } from '@clortho/object-store';

/** Where claims lie. */
export const CLAIMS = 'store/';

/** Says that a store has its files here. */
export function claimPlace(objects: ObjectStore, store: string, signal?: AbortSignal): Promise<void> {
  return objects.put(CLAIMS + store, EMPTY_BYTES, { signal });
}

/**
 * Claims the place if that was not done, and returns normally if no other store has.
 *
 * @throws {ClorthoError} `CLORTHO_INVALID` naming the claim of another one.
 */
export async function checkSoleClaim(
  objects: ObjectStore,
  store: string,
  signal?: AbortSignal,
): Promise<void> {
  let isClaimed = false;
  let other: string | undefined;
  for await (const { key } of objects.list(CLAIMS, { signal })) {
    if (key === CLAIMS + store) isClaimed = true;
    else other = key;
  }
  // Also beside another one, which would go on collecting otherwise.
  if (!isClaimed) await claimPlace(objects, store, signal);
  if (other === undefined) return;
  throw new ClorthoError(
    'CLORTHO_INVALID',
    `another store has its files here too, nothing is collected; if it is gone, delete its claim: at=${objects.name} claim=${other}`,
  );
}
