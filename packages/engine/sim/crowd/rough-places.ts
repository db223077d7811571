/** Objects, and a disk, that do not always return what was written. */
import * as fs from 'node:fs';
import { type Clock, type Random, randomBelow, randomFraction } from '@clortho/base';
import type { CacheFileSystem, ObjectStore } from '@clortho/engine';
import { happens, isHeads } from '../commit/draw.ts';

/** Returns objects whose answers come short, or with a bit changed, by chance. `damaged` gets their keys: the next answer of each is sound. */
export function damagingObjects(
  inner: ObjectStore,
  random: Random,
  chance: () => number,
  damaged: Set<string>,
): ObjectStore {
  return {
    ...inner,
    async get(key, options) {
      const bytes = await inner.get(key, options);
      if (bytes.length === 0 || damaged.has(key) || !happens(random, chance())) return bytes;
      damaged.add(key);
      const copy = new Uint8Array(bytes);
      if (isHeads(random)) return copy.subarray(0, randomBelow(random, copy.length));
      flipBit(random, copy);
      return copy;
    },
  };
}

/** Returns the file system of the machine on the time of `clock`, which has half of the pages at hand. By chance a read has a bit changed, and a write fails halfway. */
export function rottingFiles(clock: Clock, random: Random, chance: number): CacheFileSystem {
  const later = async <T>(call: () => T): Promise<T> => {
    await clock.sleep(randomFraction(random));
    return call();
  };
  return {
    async open(path, flags) {
      const descriptor = await later(() => fs.openSync(path, flags));
      const read = (target: Uint8Array, position: number): number => {
        const bytes = fs.readSync(descriptor, target, 0, target.length, position);
        if (bytes > 0 && happens(random, chance)) flipBit(random, target.subarray(0, bytes));
        return bytes;
      };
      return {
        read: (target, position) => later(() => read(target, position)),
        peek: (target, position) => isHeads(random) && read(target, position) === target.length,
        write: (bytes, position) =>
          later(() => {
            if (!happens(random, chance)) return fs.writeSync(descriptor, bytes, 0, bytes.length, position);
            fs.writeSync(descriptor, bytes, 0, bytes.length >> 1, position);
            throw Object.assign(new Error('the disk failed'), { code: 'EIO' });
          }),
        links: () => later(() => fs.fstatSync(descriptor).nlink),
        close: () => later(() => fs.closeSync(descriptor)),
      };
    },
    makeDirectory: (path) => later(() => void fs.mkdirSync(path, { recursive: true })),
    list: (path) => later(() => fs.readdirSync(path).sort()),
    link: (path, name) => later(() => fs.linkSync(path, name)),
    remove: (path) => later(() => fs.unlinkSync(path)),
  };
}

function flipBit(random: Random, bytes: Uint8Array): void {
  const at = randomBelow(random, bytes.length);
  bytes[at] = (bytes[at] as number) ^ (1 << randomBelow(random, 8));
}
