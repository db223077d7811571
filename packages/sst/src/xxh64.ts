/**
 * XXH64 (Yann Collet, "xxHash fast digest algorithm", 0.1.1), as far as the `bloom-filters` library uses it: seeds and results of 32 bits.
 *
 * It allocates nothing: with BigInt it takes four times as long.
 */

const STRIPE_BYTES = 32;

/** A number modulo 2^64, which is changed in place. */
class Word {
  high = 0;
  low = 0;

  set(high: number, low: number): this {
    this.high = high | 0;
    this.low = low | 0;
    return this;
  }

  read(bytes: DataView, at: number): this {
    return this.set(bytes.getInt32(at + 4, true), bytes.getInt32(at, true));
  }

  xor({ high, low }: Word): this {
    return this.set(this.high ^ high, this.low ^ low);
  }

  add({ high, low }: Word): this {
    const sum = (this.low + low) | 0;
    return this.set(this.high + high + (sum >>> 0 < low >>> 0 ? 1 : 0), sum);
  }

  times({ high, low }: Word): this {
    const a0 = this.low & 0xffff;
    const a1 = this.low >>> 16;
    const b0 = low & 0xffff;
    const b1 = low >>> 16;
    const first = (Math.imul(a1, b0) + (Math.imul(a0, b0) >>> 16)) | 0;
    const second = (Math.imul(a0, b1) + (first & 0xffff)) | 0;
    const carried = (Math.imul(a1, b1) + (first >>> 16) + (second >>> 16)) | 0;
    return this.set(
      carried + Math.imul(this.high, low) + Math.imul(this.low, high),
      Math.imul(this.low, low),
    );
  }

  /** To the left, by 1 to 31 bits. */
  rotate(bits: number): this {
    const { high, low } = this;
    return this.set((high << bits) | (low >>> (32 - bits)), (low << bits) | (high >>> (32 - bits)));
  }
}

const PRIME_1 = new Word().set(0x9e3779b1, 0x85ebca87);
const PRIME_2 = new Word().set(0xc2b2ae3d, 0x27d4eb4f);
const PRIME_3 = new Word().set(0x165667b1, 0x9e3779f9);
const PRIME_4 = new Word().set(0x85ebca77, 0xc2b2ae63);
const PRIME_5 = new Word().set(0x27d4eb2f, 0x165667c5);

/** The four lanes of stripes: what each begins with beside the seed, and how it is rotated in the end. */
const LANES = [
  { start: new Word().add(PRIME_1).add(PRIME_2), bits: 1 },
  { start: PRIME_2, bits: 7 },
  { start: new Word(), bits: 12 },
  { start: new Word().set(-1, -1).times(PRIME_1), bits: 18 },
].map((facts, at) => ({ ...facts, offset: 8 * at, lane: new Word() }));

const hash = new Word();
const word = new Word();

/** Returns the low half of the hash of `bytes[0, length)`, unsigned. */
export function xxh64Low(bytes: DataView, length: number, seed: number): number {
  let at = length - (length % STRIPE_BYTES);
  if (at === 0) hash.set(0, seed).add(PRIME_5);
  else hashStripes(bytes, at, seed);
  hash.add(word.set(0, length));
  for (; at + 8 <= length; at += 8) {
    word.read(bytes, at).times(PRIME_2).rotate(31).times(PRIME_1);
    hash.xor(word).rotate(27).times(PRIME_1).add(PRIME_4);
  }
  for (; at + 4 <= length; at += 4) {
    word.set(0, bytes.getInt32(at, true)).times(PRIME_1);
    hash.xor(word).rotate(23).times(PRIME_2).add(PRIME_3);
  }
  for (; at < length; at += 1) {
    word.set(0, bytes.getUint8(at)).times(PRIME_5);
    hash.xor(word).rotate(11).times(PRIME_1);
  }
  hash.xor(word.set(0, hash.high >>> 1)).times(PRIME_2);
  hash.xor(word.set(hash.high >>> 29, (hash.low >>> 29) | (hash.high << 3))).times(PRIME_3);
  return (hash.low ^ hash.high) >>> 0;
}

function hashStripes(bytes: DataView, end: number, seed: number): void {
  hash.set(0, 0);
  for (const { lane, start, offset, bits } of LANES) {
    lane.set(0, seed).add(start);
    for (let at = offset; at < end; at += STRIPE_BYTES)
      lane.add(word.read(bytes, at).times(PRIME_2)).rotate(31).times(PRIME_1);
    hash.add(word.set(lane.high, lane.low).rotate(bits));
  }
  for (const { lane } of LANES)
    hash.xor(lane.times(PRIME_2).rotate(31).times(PRIME_1)).times(PRIME_1).add(PRIME_4);
}
