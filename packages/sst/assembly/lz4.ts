/**
 * LZ4 blocks in WebAssembly: the hot loops of `src/codec/lz4.ts`, which gives them memory and checks what they return.
 *
 *     sequence   token  [literal length 255…]  literals  offset u16 LE  [match length 255…]
 *     token      literal length (high 4 bits) | match length - 4 (low 4 bits), 15 = more bytes follow
 *
 * The block format is Yann Collet's (lz4 block format description): the last five bytes are literals, and no match starts
 * within the last twelve. Written in AssemblyScript; `pnpm wasm` compiles it to `src/assembly/module.ts`.
 *
 * Invariants:
 * - The compressed bytes depend on the input alone.
 * - The table has only places before the one from which the search goes on: it would find that one itself.
 * - Copies go in steps of up to 32 bytes: up to `SLACK_BYTES` behind each buffer are read and written over.
 * - `decompress` trusts nothing: every length is checked before it is used.
 */
import { commonLength, copyOver } from './memory';

/** Where the table of positions is: 2^12 of them, the first bytes of the memory. */
const TABLE: usize = 0;
const TABLE_BITS: u32 = 12;
const MATCH_BYTES_MIN: usize = 4;
const LITERALS_LAST: usize = 5;
const MATCH_START_LIMIT: usize = 12;
const OFFSET_MAX: usize = 65535;
/** After 2^5 misses in a row the step grows: bytes that do not compress are passed quickly. */
const SKIP_BITS: usize = 5;
/**
 * Records of one layout have their noise (an id, a hash, measurements) in the same place. Once so many literals in a row were about as long
 * as each other, the search leaps over the next ones, but for one of as many again: the records may have changed.
 */
const ALIKE_COUNT: usize = 8;
const ALIKE_BYTES: usize = 2;
const LEAP_BYTES_MIN: usize = 12;
const FAILED: usize = 0xffffffff;

/** Compresses `length` bytes at `from` to `to`, where `length + length / 255 + 16` and the slack are free. Returns how many it wrote. */
export function compress(from: usize, length: usize, to: usize): usize {
  // Places in a short input fit 16 bits, and are all within reach of an offset.
  return length <= OFFSET_MAX ? compressWith<u16>(from, length, to) : compressWith<u32>(from, length, to);
}

function compressWith<Place>(from: usize, length: usize, target: usize): usize {
  memory.fill(TABLE, 0, sizeof<Place>() << TABLE_BITS);
  const end = from + length;
  let to = target;
  let anchor = from;
  if (length > MATCH_START_LIMIT) {
    const startMax = end - MATCH_START_LIMIT;
    const endMax = end - LITERALS_LAST;
    let next = from + 1;
    let word = load<u64>(next);
    let slot = slotOf<Place>(word);
    let usual: usize = 0;
    let alike: usize = 0;
    let noiseEnd = from;
    while (true) {
      let at: usize;
      let other: usize;
      let step: usize = 1 << SKIP_BITS;
      // The next word is on its way while this one is compared. An empty slot is the first place: it is compared like any other.
      do {
        at = next;
        if (at > startMax) break;
        next += step++ >> SKIP_BITS;
        const first = <u32>word;
        other = from + <usize>load<Place>(slot);
        store<Place>(slot, <Place>(at - from));
        word = load<u64>(min(next, startMax)); // A step may be longer than the slack.
        slot = slotOf<Place>(word);
        if (load<u32>(other) == first && (sizeof<Place>() == 2 || at - other <= OFFSET_MAX)) break;
      } while (true);
      if (at > startMax) break;
      while (at > anchor && other > from && load<u8>(at - 1) == load<u8>(other - 1)) {
        at -= 1;
        other -= 1;
      }
      const literals = at - anchor;
      let matched = commonLength(at, other, endMax - at);
      if (literals >= LEAP_BYTES_MIN) {
        // The table has the last place of these bytes, which may lie amid what follows the last noise: one match would become two, for good.
        if (noiseEnd != other && load<u32>(noiseEnd) == load<u32>(at) && at - noiseEnd <= OFFSET_MAX) {
          const whole = commonLength(at, noiseEnd, endMax - at);
          if (whole >= matched) {
            matched = whole;
            other = noiseEnd;
          }
        }
        noiseEnd = at;
      }
      const distance = at - other;
      to = inline.always(writeSequence(to, anchor, literals, distance, matched));
      at += matched;
      anchor = at;
      if (at > startMax) break;
      // One place inside the match is remembered as well, and repeats of it are found; but in a run its beginning is the better one.
      const inside = load<u64>(at - 2);
      if (<u32>inside != load<u32>(other)) store<Place>(slotOf<Place>(inside), <Place>(at - 2 - from));
      next = at;
      if (literals < LEAP_BYTES_MIN) usual = 0;
      else {
        alike = literals + ALIKE_BYTES - usual <= 2 * ALIKE_BYTES ? alike + 1 : 0;
        usual = alike > 0 ? min(usual, literals) : literals;
        if (alike > 0 && alike % ALIKE_COUNT == 0 && distance == literals + matched) {
          const repeats = countRepeats<Place>(from, at, literals, matched, startMax);
          to = writeRepeats(to, at, literals, matched, repeats);
          next = anchor = at + repeats * distance;
          noiseEnd = anchor - matched;
          alike += repeats;
        } else if (alike > ALIKE_COUNT && alike % ALIKE_COUNT != 0) next = min(at + usual, startMax);
      }
      word = load<u64>(next);
      slot = slotOf<Place>(word);
    }
  }
  const last = end - anchor;
  store<u8>(to++, <u8>(min<usize>(last, 15) << 4));
  if (last >= 15) to = writeLength(to, last - 15);
  memory.copy(to, anchor, last);
  return to + last - target;
}

/**
 * Returns how many of the records that would be leapt over, from `at` on and before `end`, need no search at all: behind their noise they have
 * what the one before has, and their noise neither begins nor ends as any did before.
 */
function countRepeats<Place>(from: usize, at: usize, noise: usize, same: usize, end: usize): usize {
  const length = noise + same;
  let count: usize = 0;
  for (; count < ALIKE_COUNT - 1 && at + length <= end; count += 1, at += length) {
    if (inline.always(commonLength(at + noise, at - same, same)) < same) break;
    const last = at + noise - MATCH_BYTES_MIN;
    const firstSlot = slotOf<Place>(load<u64>(at));
    const lastSlot = slotOf<Place>(load<u64>(last));
    if (load<u32>(from + <usize>load<Place>(firstSlot)) == load<u32>(at)) break;
    if (load<u32>(from + <usize>load<Place>(lastSlot)) == load<u32>(last)) break;
    store<Place>(firstSlot, <Place>(at - from));
    store<Place>(lastSlot, <Place>(last - from));
  }
  return count;
}

function writeRepeats(to: usize, at: usize, noise: usize, same: usize, count: usize): usize {
  for (; count > 0; count -= 1, at += noise + same)
    to = inline.always(writeSequence(to, at, noise, noise + same, same));
  return to;
}

function writeSequence(to: usize, from: usize, literals: usize, distance: usize, matched: usize): usize {
  const extra = matched - MATCH_BYTES_MIN;
  store<u8>(to++, <u8>((min<usize>(literals, 15) << 4) | min<usize>(extra, 15)));
  if (literals >= 15) to = writeLength(to, literals - 15);
  copyOver(from, to, to + literals);
  to += literals;
  store<u16>(to, <u16>distance);
  return extra >= 15 ? writeLength(to + 2, extra - 15) : to + 2;
}

/** Where the last sequence that `decompressSome` came to is read from, and written to. */
export let lastFrom: usize = 0;
export let lastTo: usize = 0;

/** Decompresses `length` bytes at `from` to exactly `room` bytes at `to`. Returns `room`, or 2^32 - 1 if they are no such block. */
export function decompress(from: usize, length: usize, to: usize, room: usize): usize {
  return inline.always(takeSequences(from, from + length, to, to, to + room, false)) ? room : FAILED;
}

/**
 * Decompresses a part of a block that begins with a sequence, up to one that is the last, is cut off, has no room or is damaged: see
 * `lastFrom`. `length` is not 0. Matches may reach the `before` bytes in front of `to`.
 */
export function decompressSome(from: usize, length: usize, to: usize, room: usize, before: usize): void {
  inline.always(takeSequences(from, from + length, to - before, to, to + room, true));
}

/** Tells whether `[from, end)` has come to exactly `[to, toEnd)`. */
function takeSequences(from: usize, end: usize, start: usize, to: usize, toEnd: usize, notes: bool): bool {
  while (from < end) {
    if (notes) {
      lastFrom = from;
      lastTo = to;
    }
    const token = <usize>load<u8>(from++);
    let count = token >> 4;
    if (count == 15) {
      let more: usize;
      do {
        if (from >= end) return false;
        more = load<u8>(from++);
        count += more;
      } while (more == 255);
    }
    if (count > end - from || count > toEnd - to) return false;
    copyOver(from, to, to + count);
    from += count;
    to += count;
    if (from == end) break;
    if (end - from < 2) return false;
    const distance = <usize>load<u16>(from);
    from += 2;
    if (distance == 0 || distance > to - start) return false;
    count = token & 15;
    if (count == 15) {
      let more: usize;
      do {
        if (from >= end) return false;
        more = load<u8>(from++);
        count += more;
      } while (more == 255);
    }
    count += MATCH_BYTES_MIN;
    if (count > toEnd - to) return false;
    inline.always(repeat(to, distance, to + count));
    to += count;
  }
  return to == toEnd;
}

/** Writes the bytes that begin `distance` before `to` from there to `end`; they may overlap what they are copied to. */
function repeat(to: usize, distance: usize, end: usize): void {
  let period = distance;
  if (distance < 16) {
    // What repeats within a step is written out until several repeats are as long as one.
    while (period < 16) period += distance;
    const ready = min(end, to + period - distance);
    for (; to < ready; to += 1) store<u8>(to, load<u8>(to - distance));
  }
  if (to < end) copyOver(to - period, to, end);
}

function writeLength(to: usize, rest: usize): usize {
  for (; rest >= 255; rest -= 255) store<u8>(to++, 255);
  store<u8>(to++, <u8>rest);
  return to;
}

/** Returns the slot of the table for the first five bytes of a word. */
function slotOf<Place>(word: u64): usize {
  return TABLE + <usize>(((word << 24) * 889523592379) >> (64 - TABLE_BITS)) * sizeof<Place>();
}
