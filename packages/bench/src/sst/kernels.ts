/** The bare kernels: the least that any implementation has to do, with the data laid out for it and nothing kept safe. */
import { crc32 } from 'node:zlib';
import { hashBytes } from '@clortho/base';
import { BareFilter } from '../workload/bare-filter.ts';
import { KEY_BYTES, VALUE_BYTES } from '../workload/rows.ts';
import type { PackedRows } from './packed-rows.ts';

const BLOCK_BYTES = 32 * 1024;
/** So many bytes at the end of a key make a number that a double holds. */
const NUMBER_BYTES = 6;

/** Writing: copies every row into a block, adds its key to a filter, and checksums full blocks. Returns how many rows there were. */
export function encodeKernel({ keys, values, count }: PackedRows): number {
  const block = new Uint8Array(BLOCK_BYTES + KEY_BYTES + VALUE_BYTES);
  const filter = new BareFilter(count);
  const hash = { low: 0, high: 0 };
  let at = 0;
  let check = 0;
  for (let row = 0; row < count; row += 1) {
    const key = row * KEY_BYTES;
    const value = row * VALUE_BYTES;
    for (let index = 0; index < KEY_BYTES; index += 1) block[at + index] = keys[key + index] as number;
    block.set(values.subarray(value, value + VALUE_BYTES), at + KEY_BYTES);
    at += KEY_BYTES + VALUE_BYTES;
    hashBytes(keys, key, key + KEY_BYTES, hash);
    filter.add(hash.low, hash.high);
    if (at < BLOCK_BYTES) continue;
    check ^= crc32(block.subarray(0, at));
    at = 0;
  }
  if (check === 0) throw new Error('the kernel wrote nothing');
  return count;
}

/** Reading: asks a filter, finds the key in one array of the numbers that all keys end in, compares it, and returns a copy of the value. */
export function getKernel({ keys, values, count }: PackedRows): (key: Uint8Array) => Uint8Array | undefined {
  const filter = new BareFilter(count);
  const hash = { low: 0, high: 0 };
  const numbers = new Float64Array(count);
  for (let row = 0; row < count; row += 1) {
    hashBytes(keys, row * KEY_BYTES, (row + 1) * KEY_BYTES, hash);
    filter.add(hash.low, hash.high);
    numbers[row] = numberBefore(keys, (row + 1) * KEY_BYTES);
  }
  return (key) => {
    hashBytes(key, 0, KEY_BYTES, hash);
    if (!filter.has(hash.low, hash.high)) return undefined;
    const number = numberBefore(key, KEY_BYTES);
    let low = 0;
    for (let high = count; low < high;) {
      const middle = (low + high) >>> 1;
      if ((numbers[middle] as number) < number) low = middle + 1;
      else high = middle;
    }
    for (let index = 0; index < KEY_BYTES; index += 1)
      if (keys[low * KEY_BYTES + index] !== key[index]) return undefined;
    const value = new Uint8Array(VALUE_BYTES);
    value.set(values.subarray(low * VALUE_BYTES, (low + 1) * VALUE_BYTES));
    return value;
  };
}

function numberBefore(bytes: Uint8Array, end: number): number {
  let number = 0;
  for (let at = end - NUMBER_BYTES; at < end; at += 1) number = number * 256 + (bytes[at] as number);
  return number;
}
