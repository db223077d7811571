/**
 * Memory for one merge: taken from the front to the back, and all given up at once.
 *
 *     [ table of lz4.ts, 16 KiB | what was reserved, one behind the other | free ]
 *
 * Invariants:
 * - Behind everything that is reserved there are `SLACK_BYTES` that may be read and written over: copies and loads go in
 *   steps of up to 32 bytes.
 */

const SLACK_BYTES: usize = 32;
const PAGE_BITS: usize = 16;

let end: usize = 0;

/** Gives up all that was reserved. */
export function releaseAll(): void {
  end = __heap_base;
}

/** Returns where `length` bytes are free, a multiple of 8; what is there is left over. The memory grows as needed. */
export function reserve(length: usize): usize {
  const start = (end + 7) & ~7;
  end = start + length + SLACK_BYTES;
  const pages = (end + (1 << PAGE_BITS) - 1) >> PAGE_BITS;
  const missing = <i32>pages - memory.size();
  // A memory that cannot grow ends the merge: V8 throws at the first byte beyond.
  if (missing > 0 && memory.grow(max(missing, memory.size() >> 1)) < 0) memory.grow(missing);
  return start;
}

/**
 * Returns how much room to reserve for blocks of which one has `length` bytes: few sizes, so that little is given up on the way to the
 * largest. What nobody writes to is no memory.
 */
export function roomOf(length: usize): usize {
  for (let room: usize = 64 << 10; room <= 16 << 20; room <<= 2) if (length <= room) return room;
  return max(length, 128 << 20);
}

/** Copies to `[to, end)` and up to 31 bytes more, always at least 16. Source and target are the same, or 16 bytes apart at least. */
export function copyOver(from: usize, to: usize, end: usize): void {
  v128.store(to, v128.load(from));
  // Every round of a loop checks the stack: most keys take none.
  for (; to + 16 < end; to += 32, from += 32) {
    v128.store(to, v128.load(from, 16), 16);
    v128.store(to, v128.load(from, 32), 32);
  }
}

/** Returns how many leading bytes two places have in common, at most `most`. Reads up to 15 bytes more. */
export function commonLength(left: usize, right: usize, most: usize): usize {
  for (let at: usize = 0; at < most; at += 16) {
    const differing = i8x16.bitmask(i8x16.eq(v128.load(left + at), v128.load(right + at))) ^ 0xffff;
    if (differing != 0) return min(most, at + <usize>ctz(differing));
  }
  return most;
}
