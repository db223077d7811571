/** The least that it takes to give callers a value of their own, as every store does: a copy into memory that is set aside for many. */
import { writeWords } from '@clortho/base';
import { VALUE_BYTES } from '../../workload/rows.ts';

const SLAB_BYTES = 640 * VALUE_BYTES;

let memory = new ArrayBuffer(SLAB_BYTES);
let slab = new DataView(memory);
let used = 0;

/** Returns a copy of the value that begins at `start`. */
export function ownValue(words: DataView, start: number): Uint8Array {
  if (used === SLAB_BYTES) {
    memory = new ArrayBuffer(SLAB_BYTES);
    slab = new DataView(memory);
    used = 0;
  }
  writeWords(slab, used, words, start, start + VALUE_BYTES);
  used += VALUE_BYTES;
  return new Uint8Array(memory, used - VALUE_BYTES, VALUE_BYTES);
}
