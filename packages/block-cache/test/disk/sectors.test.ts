/** Bytes of a page are believed for what their sectors say of themselves, all of it. */
import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { type PageKey, type PageRange, pageKeys } from '../../src/disk/page-key.ts';
import { checkSectors, encodeSectors, joinSectors, storedRange } from '../../src/disk/sectors.ts';
import { bytesOf, expectBytes, objectOf, PAGE } from './fixture.ts';

const SECTOR = 4096;
const PAYLOAD = 4064;
const object = objectOf('sst/one.sst', 3 * PAGE);
const keyOf = (name: string, bytes: number, page: number): PageKey =>
  pageKeys(objectOf(name, bytes), page * PAGE, page * PAGE + 1, PAGE)[0] as PageKey;

const key = keyOf(object.name, object.bytes, 1);
const payload = bytesOf(object, PAGE, PAGE);
const ALL: PageRange = [0, PAGE];

/** Returns a slot that had other bytes before. */
const slotOf = (of: PageKey, bytes: Uint8Array, before = 0xee): Buffer =>
  Buffer.from(encodeSectors(of, bytes, Buffer.alloc(5 * SECTOR, before)));

describe('the sectors of a page', () => {
  it('give back any range of it, and are little more', async () => {
    const nearAnEnd = fc.tuple(fc.nat(4), fc.integer({ min: -1, max: 1 })).map(([n, by]) => n * PAYLOAD + by);
    const place = fc.oneof(fc.nat(PAGE), nearAnEnd).map((at) => Math.max(0, at));
    await fc.assert(
      fc.property(fc.tuple(place, place, place), (places) => {
        const [start, end, length] = places.toSorted((left, right) => left - right) as typeof places;
        fc.pre(start < end);
        const stored = slotOf(key, payload.subarray(0, length)).subarray(...storedRange([start, end]));
        expect(stored.length).toBeLessThan(((end - start) / PAYLOAD + 2) * SECTOR);
        expect(checkSectors(key, [start, end], stored)).toBeUndefined();
        expectBytes(joinSectors([start, end], stored), payload.subarray(start, end));
      }),
      { numRuns: 1000 },
    );
  });

  it('have nothing of what was in their memory before', () => {
    expectBytes(slotOf(key, payload.subarray(0, 5000), 1), slotOf(key, payload.subarray(0, 5000), 2));
  });

  it('are those of no other page, object or size, each by itself', () => {
    const others = [
      keyOf('sst/two.sst', 3 * PAGE, 1),
      keyOf('sst/one.ss', 3 * PAGE, 1),
      keyOf(object.name, 3 * PAGE, 0),
      keyOf(object.name, 3 * PAGE, 2),
      keyOf(object.name, 3 * PAGE + 1, 1),
    ];
    for (const other of others)
      for (let at = 0; at < 5 * SECTOR; at += SECTOR) {
        const mixed = slotOf(key, payload);
        slotOf(other, payload).copy(mixed, at, at, at + SECTOR);
        expect(checkSectors(key, ALL, mixed)).toBe('other');
      }
  });

  it('are told from those of a digest that differs in one byte', () => {
    for (let at = 0; at < 20; at += 1) {
      const digest = Buffer.from(key.digest, 'latin1');
      digest[at] = (digest[at] as number) ^ 0x80;
      const other = { ...key, digest: digest.toString('latin1') };
      expect(checkSectors(key, ALL, slotOf(other, payload))).toBe('other');
    }
  });

  it('are nothing with any byte changed, in another place, cut short or never written', () => {
    const slot = slotOf(key, payload);
    for (let at = 0; at < slot.length; at += 1) {
      const bit = 1 << (at % 8);
      slot[at] = (slot[at] as number) ^ bit;
      expect(checkSectors(key, ALL, slot)).toBe('damaged');
      slot[at] = (slot[at] as number) ^ bit;
    }
    expect(checkSectors(key, [0, 10], slot.subarray(SECTOR))).toBe('damaged');
    expect(checkSectors(key, ALL, slot.subarray(0, -1))).toBe('damaged');
    expect(checkSectors(key, ALL, Buffer.alloc(slot.length))).toBe('damaged');
  });
});
