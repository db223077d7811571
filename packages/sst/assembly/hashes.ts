/**
 * The hashes of keys, as `hash.ts` of base specifies them, four keys at a time; and the filter of `src/filter/split-block-bloom.ts` that is made of them.
 *
 *     key      [ word | word | rest ]      a step for each word, and one for the rest, also if that is empty
 *
 * Invariants:
 * - Nothing behind a key has a part in its hash, though up to 4 bytes of that are read.
 */

const C1: i32 = 0xcc9e2d51;
const C2: i32 = 0x1b873593;
const C3: i32 = 0x85ebca6b;
const C4: i32 = 0xc2b2ae35;
const LINE_BYTES: usize = 32;

/**
 * Replaces `count` pairs of 32 bits, where a key is and its length, by the low and the high half of its hash. All keys begin with the same `shared`
 * bytes, whose words are gone through once. Writes over 24 bytes more.
 */
export function hashKeys(pairs: usize, count: usize, shared: usize): void {
  if (count == 0) return;
  const end = pairs + 8 * count;
  const first = load<u64>(pairs);
  for (let at = end; at < end + 24; at += 8) store<u64>(at, first);
  const stem = shared & ~3;
  let stemLow = i32x4.splat(0x9747b28c);
  let stemHigh = i32x4.splat(0x3c6ef372);
  for (let at: usize = 0; at < stem; at += 4) {
    const words = v128.load32_splat(<usize>(<u32>first) + at);
    stemLow = step(stemLow, times(words, C1), C2);
    stemHigh = step(stemHigh, times(words, C4), C3);
  }
  for (let at = pairs; at < end; at += 32) {
    const lengths = i32x4.shuffle(v128.load(at), v128.load(at, 16), 1, 3, 5, 7);
    let places = i32x4.add(
      i32x4.shuffle(v128.load(at), v128.load(at, 16), 0, 2, 4, 6),
      i32x4.splat(<i32>stem),
    );
    let low = stemLow;
    let high = stemHigh;
    let left = i32x4.sub(lengths, i32x4.splat(<i32>stem));
    let areOpen = i32x4.splat(-1);
    do {
      const taken = i32x4.min_u(left, i32x4.splat(4));
      const words = wordsAt(places, taken);
      low = v128.bitselect(step(low, times(words, C1), C2), low, areOpen);
      high = v128.bitselect(step(high, times(words, C4), C3), high, areOpen);
      areOpen = i32x4.eq(taken, i32x4.splat(4));
      places = i32x4.add(places, taken);
      left = i32x4.sub(left, taken);
    } while (v128.any_true(areOpen));
    v128.store(at, v128.xor(low, lengths));
    v128.store(at, v128.xor(high, lengths), 16);
  }
  finishAll(pairs, end);
}

/** Each multiplication waits for the one before: in short loops the processor has those of the next keys in sight meanwhile. */
function finishAll(pairs: usize, end: usize): void {
  for (let at = pairs; at < end; at += 32) v128.store(at, finish(v128.load(at)));
  for (let at = pairs; at < end; at += 32)
    v128.store(at, finish(v128.xor(v128.load(at, 16), times(v128.load(at), C1))), 16);
  for (let at = pairs; at < end; at += 32) {
    const last = v128.load(at);
    const upper = v128.load(at, 16);
    const lower = finish(v128.xor(times(last, C3), upper));
    v128.store(at, i32x4.shuffle(lower, upper, 0, 4, 1, 5));
    v128.store(at, i32x4.shuffle(lower, upper, 2, 6, 3, 7), 16);
  }
}

/** Sets the bits of `count` hashes, pairs of halves, in a filter of so many lines. */
export function addToFilter(filter: usize, lines: u32, pairs: usize, count: usize): void {
  const front = i32x4(0x47b6137b, 0x44974d91, 0x8824ad5b, 0xa2b7289d);
  const back = i32x4(0x705495c7, 0x2df1424b, 0x9efc4947, 0x5c6bfb31);
  for (let at = pairs, end = pairs + 8 * count; at < end; at += 8) {
    const line = filter + LINE_BYTES * <usize>((<u64>load<u32>(at, 4) * lines) >> 32);
    const low = v128.load32_splat(at);
    v128.store(line, v128.or(v128.load(line), bitsOf(i32x4.mul(low, front))));
    v128.store(line, v128.or(v128.load(line, 16), bitsOf(i32x4.mul(low, back))), 16);
  }
}

/** Returns `1 << (mixed >>> 27)` of each. Lanes cannot be shifted by numbers of their own: each byte is looked up. */
function bitsOf(mixed: v128): v128 {
  const shifts = i8x16.sub(inEveryByte(i32x4.shr_u(mixed, 27)), i32x4.splat(0x18100800));
  return i8x16.swizzle(i32x4(0x08040201, 0x80402010, 0, 0), shifts);
}

/** Returns the first `lengths` bytes, 0 to 4, at each of four places. */
function wordsAt(places: v128, lengths: v128): v128 {
  let words = v128.load32_zero(i32x4.extract_lane(places, 0));
  words = v128.load32_lane(i32x4.extract_lane(places, 1), words, 1);
  words = v128.load32_lane(i32x4.extract_lane(places, 2), words, 2);
  words = v128.load32_lane(i32x4.extract_lane(places, 3), words, 3);
  return v128.and(words, i8x16.gt_s(inEveryByte(lengths), i32x4.splat(0x03020100)));
}

/** Returns the lowest byte of each lane in all four of that lane. */
function inEveryByte(lanes: v128): v128 {
  return i8x16.shuffle(lanes, lanes, 0, 0, 0, 0, 4, 4, 4, 4, 8, 8, 8, 8, 12, 12, 12, 12);
}

function step(lanes: v128, words: v128, multiplier: i32): v128 {
  const mixed = rotated(v128.xor(lanes, times(rotated(words, 15), multiplier)), 13);
  return i32x4.add(i32x4.add(mixed, i32x4.shl(mixed, 2)), i32x4.splat(0xe6546b64));
}

function finish(lanes: v128): v128 {
  return folded(times(folded(times(folded(lanes, 16), C3), 13), C4), 16);
}

function times(lanes: v128, factor: i32): v128 {
  return i32x4.mul(lanes, i32x4.splat(factor));
}

function rotated(lanes: v128, bits: i32): v128 {
  return v128.or(i32x4.shl(lanes, bits), i32x4.shr_u(lanes, 32 - bits));
}

function folded(lanes: v128, bits: i32): v128 {
  return v128.xor(lanes, i32x4.shr_u(lanes, bits));
}
