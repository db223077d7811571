/** The rough map of range deletes, against the list of all of them. */
import { encodeUtf8 } from '@clortho/base';
import * as fc from 'fast-check';
import { expect, it } from 'vitest';
import { DeletedRanges } from '../../src/read/deleted-ranges.ts';

const KEYS = 300;
const keyOf = (number: number, prefix = ''): Uint8Array =>
  encodeUtf8(prefix + String(number).padStart(5, '0'));

/** Commits, each as the ascending bounds of its ranges. */
function commits(commitsMax: number, boundsMax: number): fc.Arbitrary<number[][]> {
  const bounds = fc.uniqueArray(fc.nat(KEYS), { maxLength: boundsMax, size: 'max' });
  return fc.array(
    bounds.map((some) => some.sort((left, right) => left - right)),
    { maxLength: commitsMax, size: 'max' },
  );
}

/** Returns the map after commits at 1, 2, …, and when each key was deleted last. */
function after(all: readonly number[][]): { deleted: DeletedRanges; exact: number[] } {
  const deleted = new DeletedRanges();
  const exact = new Array<number>(KEYS + 1).fill(0);
  for (const [index, bounds] of all.entries()) {
    const ranges = bounds.flatMap((end, at) =>
      at % 2 === 1 ? [{ start: bounds[at - 1] as number, end }] : [],
    );
    for (const { start, end } of ranges) exact.fill(index + 1, start, end);
    deleted.add(
      ranges.map(({ start, end }) => ({ start: keyOf(start), end: keyOf(end) })),
      index + 1,
    );
  }
  return { deleted, exact };
}

it('is exact for a few ranges', async () => {
  await fc.assert(
    fc.property(commits(8, 4), (all) => {
      const { deleted, exact } = after(all);
      expect(exact.map((_, key) => deleted.upTo(keyOf(key)))).toEqual(exact);
    }),
  );
});

it('forgets no range delete, however many there are', async () => {
  await fc.assert(
    fc.property(commits(20, 90), (all) => {
      const { deleted, exact } = after(all);
      expect(exact.findIndex((timestamp, key) => !deleted.mayCover(keyOf(key), timestamp - 1))).toBe(-1);
    }),
  );
});

it('spares the keys beside and between two kinds that are deleted without end', () => {
  const deleted = new DeletedRanges();
  for (let step = 1; step < 2000; step += 1) {
    const first = (step * 7919) % 99_991;
    deleted.add(
      ['key/b', 'key/d'].map((kind) => ({ start: keyOf(first, kind), end: keyOf(first + 1, kind) })),
      step,
    );
  }
  expect(['key/a', 'key/c', 'key/e'].map((kind) => deleted.upTo(keyOf(1, kind)))).toEqual([0, 0, 0]);
});
