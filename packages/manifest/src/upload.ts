/**
 * Uploads of objects that nothing names yet. One that is not answered would hold up every commit behind it, so it is hedged.
 *
 *     id a   |──────────────────────────────── (aborted; garbage if it lands)
 *     id b                  |──────| durable: this one is named
 *
 * Invariants:
 * - The two never share a key: whatever a server makes of the loser, and however late, does not touch what is committed.
 * - The second id is above the first, and so above the floor that this was minted for.
 */
import type { Clock } from '@clortho/base';
import { type Hedge, hedge } from '@clortho/object-store';
import type { ManifestContext } from './manifest-context.ts';

/** What "Timeouts and retries for latency-sensitive applications" of S3's design patterns gives a small request. */
const DELAY_MS_MIN = 2000;
/** Uploads share a line: one that is merely among the slowest is not helped by another. */
const SLACK = 3;

/** An object that is to be stored. */
export interface NewObject {
  /** Just minted. */
  readonly id: string;
  readonly keyOf: (id: string) => string;
  /** They must not change afterwards, unless the store `releasesBytes`. */
  readonly bytes: Uint8Array;
}

/** Returns what sends an upload again that has taken 2 s, and three times as long as nearly all of its size. */
export function uploadHedge(clock: Clock): Hedge {
  return hedge({ delayMsMin: DELAY_MS_MIN }, clock, {}, SLACK);
}

/**
 * Stores an object, and returns the id that it is durable under: its own, or a later one.
 *
 * @throws {ClorthoError} what the object store throws.
 */
export async function uploadObject(
  { objects, ids, uploads }: Pick<ManifestContext, 'objects' | 'ids' | 'uploads'>,
  { id, keyOf, bytes }: NewObject,
  signal?: AbortSignal,
): Promise<string> {
  // A disk is no faster the second time, and a loser would go on reading bytes that are used again.
  if (uploads === undefined || objects.isLocal === true || objects.releasesBytes === true) {
    await objects.put(keyOf(id), bytes, { signal });
    return id;
  }
  return uploads.run(
    signal,
    async (stop, first) => {
      const own = first === undefined ? ids.mint(id) : id;
      first?.onSend();
      await objects.put(keyOf(own), bytes, { signal: stop });
      return own;
    },
    bytes.length,
  );
}
