/**
 * Shortening a message without changing its CRC-32: the loop of `src/file/block-checksum.ts`.
 *
 * The polynomial of the CRC divides x^300 + x^155 + x^117 + x^89 + 1, and so its 8th power, in which these exponents count bytes. A byte may
 * therefore be taken out of a message and added, by exclusive or, to those 145, 183, 211 and 300 bytes behind it (Russell, "Chorba: A novel CRC32
 * implementation", 2024). That is done from the front, until 300 bytes are left.
 *
 * Invariants:
 * - It writes from `REST_BYTES` before the message up to its end, and nowhere else.
 */

const REST_BYTES: usize = 300;

/**
 * Shortens the `length` bytes at `from`, 16 more than `REST_BYTES` at least, whose CRC continues from `seed`. Returns where the rest begins, which
 * ends where they did, and continues from 2^32 - 1.
 */
export function shortenMessage(from: usize, length: usize, seed: u32): usize {
  const rest = from + ((length - REST_BYTES) & ~15);
  memory.fill(from - REST_BYTES, 0, REST_BYTES);
  store<u32>(from, load<u32>(from) ^ ~seed);
  let behind = from - REST_BYTES;
  for (; behind < rest - REST_BYTES; behind += 16) {
    const far = v128.xor(v128.load(behind), v128.load(behind, 89));
    const near = v128.xor(v128.load(behind, 117), v128.load(behind, 155));
    v128.store(behind, v128.xor(v128.xor(far, near), v128.load(behind, REST_BYTES)), REST_BYTES);
  }
  addLast(rest, 300);
  addLast(rest, 300 - 89);
  addLast(rest, 300 - 117);
  addLast(rest, 300 - 155);
  return rest;
}

/** Adds the last bytes that were taken out to as many at the front of the rest, which passes nothing on. */
function addLast(rest: usize, distance: usize): void {
  const end = rest + distance;
  let at = rest;
  for (; at + 16 <= end; at += 16) v128.store(at, v128.xor(v128.load(at), v128.load(at - distance)));
  for (; at < end; at += 1) store<u8>(at, load<u8>(at) ^ load<u8>(at - distance));
}
