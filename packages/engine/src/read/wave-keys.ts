/** Copies of the keys of a wave, of gets or of a `getMany`, in one piece of memory: there they are hashed and compared several bytes at a time. */
import { arrayOfLength } from '@clortho/base';
import { KeyHashes } from './key-hashes.ts';
import { PREFETCHED_MAX } from './prefetched-rows.ts';
import { NOT_RESIDENT } from './run-lookup.ts';

/** The hash index has no longer keys. */
export const KEY_BYTES_MAX = 256;

/** So many bytes are copied faster one by one than by a call of the runtime. */
const LOOP_BYTES_MAX = 24;

const UNANSWERED = Array.from({ length: PREFETCHED_MAX }, (): typeof NOT_RESIDENT => NOT_RESIDENT);

/** See the module. */
export class WaveKeys {
  count = 0;
  /** The key of a place starts at that many times {@link KEY_BYTES_MAX}. */
  readonly words: DataView = new DataView(new ArrayBuffer(PREFETCHED_MAX * KEY_BYTES_MAX));
  readonly lengths: Int32Array = new Int32Array(PREFETCHED_MAX);
  /** As of the last {@link WaveKeys.hash}. */
  readonly hashes: KeyHashes = new KeyHashes(PREFETCHED_MAX);
  readonly #bytes = new Uint8Array(this.words.buffer);
  /** They serve again for keys of their lengths. */
  readonly #views = arrayOfLength<Uint8Array>(PREFETCHED_MAX);

  /** Takes in a key that there is room for, and returns its place. */
  add(key: Uint8Array): number {
    const place = this.count++;
    const { length } = key;
    const start = place * KEY_BYTES_MAX;
    const bytes = this.#bytes;
    this.lengths[place] = length;
    if (length > LOOP_BYTES_MAX) bytes.set(key, start);
    else for (let at = 0; at < length; at += 1) bytes[start + at] = key[at] as number;
    return place;
  }

  /** Returns a view of the key of a place. Most keys need none: it would be one more wait for memory. */
  keyAt(place: number): Uint8Array {
    const length = this.lengths[place] as number;
    if (this.#views[place]?.length !== length)
      this.#views[place] = new Uint8Array(this.words.buffer, place * KEY_BYTES_MAX, length);
    return this.#views[place];
  }

  /** Returns a new array for their values: V8 takes note of each new value that is put into an old one. */
  unanswered(): (typeof NOT_RESIDENT)[] {
    return UNANSWERED.slice(0, this.count);
  }

  /** Hashes all in one loop: the steps of a hash wait for each other, and those of several do not. */
  hash(): KeyHashes {
    for (let place = 0; place < this.count; place += 1) {
      const start = place * KEY_BYTES_MAX;
      this.hashes.setSlice(place, start, start + (this.lengths[place] as number));
    }
    this.hashes.hashSlices(this.words, this.count);
    return this.hashes;
  }
}
