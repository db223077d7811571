/** What node:zlib returns may be a part of a pool of 64 KiB: a cached block would keep all of it alive. */
import { copyBytes } from '@clortho/base';

/** Returns bytes as a plain array, in memory of their own unless they are `passing`. */
export function inOwnMemory(raw: Uint8Array, passing: boolean | undefined): Uint8Array {
  const isShared = raw.buffer.byteLength > raw.length && passing !== true;
  return isShared ? copyBytes(raw) : new Uint8Array(raw.buffer, raw.byteOffset, raw.length);
}
