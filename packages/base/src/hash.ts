/**
 * A 64-bit hash of byte strings as two 32-bit halves, for filters and tables.
 *
 * Two multiply-rotate lanes over 4-byte words, mixed with the finalizer of MurmurHash3 (Austin Appleby,
 * public domain). 64-bit arithmetic would need BigInt; two 32-bit lanes cost 12 to 22 ns for a 16-byte key.
 *
 * Invariants:
 * - The value is part of persisted formats (filters): it never changes.
 */
import { STAGED_BYTES_MAX, wordsOf } from './words.ts';

/** From so many bytes on it pays to copy a whole array, and hash its words. */
const STAGED_BYTES_MIN = 24;

const C1 = 0xcc9e2d51;
const C2 = 0x1b873593;
const C3 = 0x85ebca6b;
const C4 = 0xc2b2ae35;

/** The two halves of the last hash; see {@link hashBytes}. */
export interface Hash64 {
  low: number;
  high: number;
}

/** Hashes `bytes[start, end)` into `out` as two unsigned 32-bit halves. Allocates nothing. */
export function hashBytes(bytes: Uint8Array, start: number, end: number, out: Hash64): void {
  if (start === 0 && end >= STAGED_BYTES_MIN && end <= STAGED_BYTES_MAX && end === bytes.length) {
    hashWords(wordsOf(bytes), 0, end, out);
    return;
  }
  let low = 0x9747b28c | 0;
  let high = 0x3c6ef372;
  let offset = start;
  for (; offset + 4 <= end; offset += 4) {
    const word =
      (bytes[offset] as number) |
      ((bytes[offset + 1] as number) << 8) |
      ((bytes[offset + 2] as number) << 16) |
      ((bytes[offset + 3] as number) << 24);
    low = step(low, Math.imul(word, C1), C2);
    high = step(high, Math.imul(word, C4), C3);
  }
  let rest = 0;
  for (let shift = 0; offset < end; offset += 1, shift += 8) rest |= (bytes[offset] as number) << shift;
  finishInto(low, high, rest, end - start, out);
}

/** Hashes `bytes[start, end)` as {@link hashBytes} does, and faster: reads whole words. */
export function hashWords(bytes: DataView, start: number, end: number, out: Hash64): void {
  let low = 0x9747b28c | 0;
  let high = 0x3c6ef372;
  for (let offset = start; offset + 4 <= end; offset += 4) {
    const word = bytes.getInt32(offset, true);
    low = step(low, Math.imul(word, C1), C2);
    high = step(high, Math.imul(word, C4), C3);
  }
  finishInto(low, high, restOf(bytes, start, end), end - start, out);
}

/**
 * Hashes `count` slices as {@link hashWords} does, and faster: in one loop, and with no number that needs a box. `pairs` has the start and the length of each,
 * and gets the low and the high half of its hash in their place.
 */
export function hashMany(bytes: DataView, pairs: Int32Array, count: number): void {
  for (let at = 0; at < 2 * count; at += 2) {
    const start = pairs[at] as number;
    const length = pairs[at + 1] as number;
    const end = start + length;
    let low = 0x9747b28c | 0;
    let high = 0x3c6ef372;
    for (let offset = start; offset + 4 <= end; offset += 4) {
      const word = bytes.getInt32(offset, true);
      low = step(low, Math.imul(word, C1), C2);
      high = step(high, Math.imul(word, C4), C3);
    }
    const rest = restOf(bytes, start, end);
    const last = finish(step(low, Math.imul(rest, C1), C2) ^ length);
    high = finish(step(high, Math.imul(rest, C4), C3) ^ Math.imul(last, C1) ^ length);
    pairs[at] = finish(Math.imul(last, C3) ^ high);
    pairs[at + 1] = high;
  }
}

/** Returns the low half of the hash of `bytes`, an unsigned 32-bit number. */
export function hash32(bytes: Uint8Array): number {
  const out: Hash64 = { low: 0, high: 0 };
  hashBytes(bytes, 0, bytes.length, out);
  return out.low;
}

/** Returns the bytes behind the last whole word of a slice, the first one lowest. */
function restOf(bytes: DataView, start: number, end: number): number {
  const count = (end - start) & 3;
  if (count === 0) return 0;
  if (end - start > 4) return bytes.getInt32(end - 4, true) >>> (32 - 8 * count);
  let rest = 0;
  for (let offset = end - 1; offset >= start; offset -= 1) rest = (rest << 8) | bytes.getUint8(offset);
  return rest;
}

function finishInto(low: number, high: number, rest: number, length: number, out: Hash64): void {
  const last = finish(step(low, Math.imul(rest, C1), C2) ^ length);
  out.high = finish(step(high, Math.imul(rest, C4), C3) ^ Math.imul(last, C1) ^ length) >>> 0;
  out.low = finish(Math.imul(last, C3) ^ out.high) >>> 0;
}

function step(lane: number, word: number, multiplier: number): number {
  const mixed = lane ^ Math.imul((word << 15) | (word >>> 17), multiplier);
  return (Math.imul((mixed << 13) | (mixed >>> 19), 5) + 0xe6546b64) | 0;
}

function finish(lane: number): number {
  let mixed = lane ^ (lane >>> 16);
  mixed = Math.imul(mixed, C3);
  mixed ^= mixed >>> 13;
  mixed = Math.imul(mixed, C4);
  return mixed ^ (mixed >>> 16);
}
