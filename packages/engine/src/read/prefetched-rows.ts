/**
 * Where the rows of many keys seem to lie, found stage by stage: the waits of all keys for memory overlap, where those of one follow each other
 * (group prefetching; Chen et al., ICDE 2004).
 *
 *     hashes ──▶ known rows ──the others──▶ recently written keys, hash index ──▶ the rest
 *                    │                                      │
 *                  known                                 indexed                   places and slots: nobody looks for those again
 *
 * Each stage is a short loop of its own: a processor waits side by side only for what is asked within some hundred instructions.
 *
 * Invariants:
 * - A slot is a guess from a hash. Who reads by it compares the key, so it changes no answer, whatever has happened since.
 */
import type { FamilyFiles } from '@clortho/manifest';
import type { HashIndex } from '../cache/hash-index.ts';
import type { Family } from '../catalog/family.ts';
import type { KeyHashes } from './key-hashes.ts';
import type { KnownRows } from './known-rows.ts';
import type { WaveKeys } from './wave-keys.ts';

/** The rows of so many keys are prefetched together. */
export const PREFETCHED_MAX = 64;

/** The keys that seem to have a row in one table. */
export class Candidates {
  count = 0;
  /** Of each its place among the keys, … */
  readonly places: Int32Array = new Int32Array(PREFETCHED_MAX);
  /** … and its slot in the table. */
  readonly slots: Int32Array = new Int32Array(PREFETCHED_MAX);

  /** Exchanges two of them. */
  swap(left: number, right: number): void {
    if (left === right) return;
    const { places, slots } = this;
    const place = places[left] as number;
    const slot = slots[left] as number;
    places[left] = places[right] as number;
    slots[left] = slots[right] as number;
    places[right] = place;
    slots[right] = slot;
  }
}

/** The candidates `[from, to)` of a wave, which read the same files as of the same time. */
export interface SlotRead {
  readonly family: Family;
  readonly files: FamilyFiles;
  readonly asOf: number;
  readonly now: number;
  readonly keys: WaveKeys;
  readonly candidates: Candidates;
  readonly from: number;
  readonly to: number;
}

/** See the module. Fields are of the last fetch. */
export class PrefetchedRows {
  readonly known: Candidates = new Candidates();
  readonly indexed: Candidates = new Candidates();
  /** Of the keys that are left: their places, and the halves of their hashes. */
  readonly #places = new Int32Array(PREFETCHED_MAX);
  readonly #hashes = new Int32Array(2 * PREFETCHED_MAX);

  /** Has the processor fetch the rows of so many keys, {@link PREFETCHED_MAX} at most. Returns how many seem to have one. */
  fetch({ halves }: KeyHashes, count: number, known: KnownRows, index: HashIndex): number {
    const hashes = this.#hashes;
    for (let place = 0; place < count; place += 1) this.#places[place] = place;
    for (let at = 0; at < 2 * count; at += 1) hashes[at] = halves[at] as number;
    known.prefetchMany(hashes, count, this.known.slots);
    const unknown = this.#sortOut(this.known, count);
    known.prefetchWritten(hashes, unknown);
    index.places.prefetchMany(hashes, unknown, this.indexed.slots);
    return count - this.#sortOut(this.indexed, unknown);
  }

  /** Makes candidates of those of the keys that are left for which there is a slot. Returns how many are left then. */
  #sortOut(candidates: Candidates, count: number): number {
    const { places, slots } = candidates;
    const [leftPlaces, hashes] = [this.#places, this.#hashes];
    let left = 0;
    for (let at = 0; at < count; at += 1) {
      // Each is written to both lists, and counted in one: a branch would be guessed wrong half of the time.
      const slot = slots[at] as number;
      const place = leftPlaces[at] as number;
      slots[at - left] = slot;
      places[at - left] = place;
      leftPlaces[left] = place;
      hashes[2 * left] = hashes[2 * at] as number;
      hashes[2 * left + 1] = hashes[2 * at + 1] as number;
      left += slot >>> 31;
    }
    candidates.count = count - left;
    return left;
  }
}
