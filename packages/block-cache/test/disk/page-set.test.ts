/** What a set keeps: pages that are read again, whatever is scanned meanwhile. */
import { randomBelow, randomFraction, seededRandom } from '@clortho/base';
import { describe, expect, it } from 'vitest';
import {
  countUse,
  failWay,
  freeWay,
  openWay,
  type PageSet,
  pageSet,
  refreshTags,
  settleWay,
  spendPage,
  takeBackWay,
  takeWay,
} from '../../src/disk/page-set.ts';

const WAYS = 128;

/** Reads a page, taking it in if that is allowed; tells whether it was there, and counts what was written. */
function read(set: PageSet, tag: number, onlyKnown: boolean, counts: { written: number }): boolean {
  const way = set.tags.indexOf(tag);
  if (way >= 0) {
    countUse(set, way);
    return true;
  }
  const taken = takeWay(set, tag, onlyKnown ? [0, 1] : undefined);
  if (taken !== undefined) {
    settleWay(set, taken.way, tag);
    counts.written += 1;
  }
  return false;
}

/** Least recently used, to compare with. */
function lru(): (tag: number) => boolean {
  const kept = new Map<number, true>();
  return (tag) => {
    const isHit = kept.delete(tag);
    kept.set(tag, true);
    if (kept.size > WAYS) kept.delete(kept.keys().next().value as number);
    return isHit;
  };
}

/** Ranks drawn with weight 1 / rank, as skewed as what caches are measured with, and scans of new pages in between. */
function* trace(scanEvery: number): Generator<{ readonly tag: number; readonly isScan: boolean }> {
  const random = seededRandom(11);
  const pages = 2000;
  let scanned = 100_000;
  for (let step = 0; step < 60_000; step += 1) {
    yield { tag: 1 + Math.floor(pages ** randomFraction(random)), isScan: false };
    if (scanEvery > 0 && step % scanEvery === 0) {
      for (let page = 0; page < 200; page += 1) yield { tag: (scanned += 1), isScan: true };
    }
  }
}

function hitRatios(scanEvery: number) {
  const ratio = { known: 0, always: 0, lru: 0 };
  const written = { known: { written: 0 }, always: { written: 0 } };
  const known = pageSet(WAYS);
  const always = pageSet(WAYS);
  const recent = lru();
  let reads = 0;
  for (const { tag, isScan } of trace(scanEvery)) {
    const hits = [
      read(known, tag, true, written.known),
      read(always, tag, false, written.always),
      recent(tag),
    ].map(Number) as [number, number, number];
    if (isScan) continue;
    reads += 1;
    ratio.known += hits[0];
    ratio.always += hits[1];
    ratio.lru += hits[2];
  }
  const share = (hits: number): number => hits / reads;
  return {
    known: share(ratio.known),
    always: share(ratio.always),
    lru: share(ratio.lru),
    writes: written.known.written / written.always.written,
  };
}

describe('on a skewed trace', () => {
  it('hits more than least recently used, and writes a third', () => {
    const { known, always, lru, writes } = hitRatios(0);
    expect(always).toBeGreaterThan(lru);
    expect(known).toBeGreaterThan(always);
    expect(writes).toBeLessThan(0.5);
  });

  it('with scans in between keeps what is read again, and writes a tenth', () => {
    const { known, always, lru, writes } = hitRatios(500);
    expect(known).toBeGreaterThan(hitRatios(0).known - 0.02);
    expect(known).toBeGreaterThan(always + 0.1);
    expect(known).toBeGreaterThan(lru + 0.1);
    expect(writes).toBeLessThan(0.1);
  });
});

it('a way is open while no page has it, and on a full disk only while there is no page', () => {
  const set = pageSet(2);
  expect([openWay(set, 2, true), openWay(set, 2, false)]).toEqual([0, 0]);
  settleWay(set, takeWay(set, 2)?.way as number, 2);
  expect([openWay(set, 4, true), openWay(set, 4, false)]).toEqual([1, -1]);
  settleWay(set, takeWay(set, 4)?.way as number, 4);
  expect(openWay(set, 6, true)).toBe(-1);
});

it('pages that come and go take no more ways than are there at a time: the rest of the file stays a hole', () => {
  const set = pageSet(WAYS);
  const used = new Set<number>();
  for (let tag = 1; tag < 1000; tag += 1) {
    const way = takeWay(set, tag)?.way as number;
    settleWay(set, way, tag);
    used.add(way);
    const gone = set.tags.indexOf(tag - 10);
    if (tag > 10 && takeBackWay(set, gone, tag - 10)) settleWay(set, gone, 0);
  }
  expect(used.size).toBe(11);
});

it('a process that knows nothing of the file keeps to its lowest free ways', () => {
  const ways = Array.from({ length: 1000 }, (_, tag) => takeWay(pageSet(WAYS), tag + 1)?.way as number);
  expect(Math.max(...ways)).toBe(15);
});

it.each([
  ['a free way', 0, undefined],
  ['an idle page', 1, 'nothing'],
  ['a victim', 1, undefined],
] as const)(
  'two processes with the same tags and other pages seldom choose the same: %s',
  (_, held, missed) => {
    const random = seededRandom(5);
    const choice = (): number | undefined => {
      const set = pageSet(WAYS);
      refreshTags(set, new Uint32Array(WAYS).fill(held), 0);
      return takeWay(set, random.uint32(), missed)?.way;
    };
    expect(Array.from({ length: 200 }, () => choice() === choice()).filter(Boolean).length).toBeLessThan(
      held === 0 ? 25 : 10,
    );
  },
);

it('warming takes the way of a page that was spent only if its object is gone', () => {
  const set = pageSet(1);
  settleWay(set, takeWay(set, 1)?.way as number, 1);
  spendPage(set, 1);
  expect(takeWay(set, 2, 'nothing')).toBeUndefined();
  spendPage(set, 1, true);
  expect(takeWay(set, 2, 'nothing')).toBeDefined();
});

describe('a page that a scan comes to', () => {
  const full = (): PageSet => {
    const set = pageSet(4);
    for (const tag of [1, 2, 3, 4]) settleWay(set, takeWay(set, tag)?.way as number, tag);
    return set;
  };

  it('in two reads was missed once, and is taken in when another scan comes, or more reads of the same', () => {
    for (const third of [
      [0, 20],
      [50, 90],
    ] as const) {
      const set = full();
      expect(takeWay(set, 9, [10, 20])).toBeUndefined();
      expect(takeWay(set, 9, [20, 50])).toBeUndefined();
      expect(takeWay(set, 9, third)).toBeDefined();
    }
  });

  it('and that a write has pushed out is taken in at once', () => {
    const set = full();
    const before = [...set.tags];
    const { way } = takeWay(set, 5) as { way: number };
    expect(takeWay(set, before[way] as number, [0, 10])).toBeDefined();
  });

  it('again and again, of a little more than fits, mostly stays', () => {
    const set = pageSet(WAYS);
    const counts = { written: 0 };
    const pages = Array.from({ length: 1.125 * WAYS }, (_, page) => page + 1);
    for (let scan = 0; scan < 30; scan += 1) {
      const hits = pages.filter((tag) => read(set, tag, true, counts)).length;
      if (scan > 0) expect(hits).toBeGreaterThan(0.7 * pages.length);
    }
  });
});

describe('ways', () => {
  it('that are being written have no tag, and nobody else takes them', () => {
    const set = pageSet(3);
    const taken = [1, 2, 3].map((tag) => takeWay(set, tag)?.way);
    expect(new Set(taken)).toEqual(new Set([0, 1, 2]));
    expect(takeWay(set, 4)).toBeUndefined();
    refreshTags(set, Uint32Array.of(7, 8, 9), 0);
    expect([...set.tags]).toEqual([0, 0, 0]);
    for (const [index, way] of taken.entries()) settleWay(set, way as number, index + 1);
    expect(taken.map((way) => set.tags[way as number])).toEqual([1, 2, 3]);
  });

  it('keep what was written while the tags were being read', () => {
    const set = pageSet(4);
    const since = set.changes;
    const taken = takeWay(set, 4);
    settleWay(set, taken?.way as number, 4);
    refreshTags(set, Uint32Array.of(0, 6, 0, 0), since);
    expect([...set.tags]).toEqual([4, 6, 0, 0]);
    refreshTags(set, Uint32Array.of(0, 6, 0, 0), set.changes);
    expect([...set.tags]).toEqual([0, 6, 0, 0]);
  });

  it('are freed and taken back for their own tag only', () => {
    const set = pageSet(2);
    settleWay(set, takeWay(set, 4)?.way as number, 4);
    freeWay(set, 0, 6);
    expect(takeBackWay(set, 0, 6)).toBe(false);
    expect(set.tags[0]).toBe(4);
    expect(takeBackWay(set, 0, 4)).toBe(true);
    expect([set.tags[0], set.taken[0]]).toEqual([0, 1]);
  });

  it('that failed are passed over, and tried again after a few rounds', () => {
    const set = pageSet(3);
    for (const tag of [3, 4]) failWay(set, takeWay(set, tag)?.way as number, tag);
    const ways = [3, 4, 5, 6, 7, 8, 9, 10].map((tag) => {
      const way = takeWay(set, tag)?.way as number;
      settleWay(set, way, tag);
      return way;
    });
    expect(ways.slice(0, 4)).toEqual([2, 2, 2, 2]);
    expect(new Set(ways)).toEqual(new Set([0, 1, 2]));
  });

  it('that all failed are tried again, and leave no ghosts of nothing', () => {
    const set = pageSet(3);
    for (const tag of [1, 2, 3]) failWay(set, takeWay(set, tag)?.way as number, tag);
    expect(takeWay(set, 4)).toBeUndefined();
    expect(takeWay(set, 4)).toEqual({ way: 1, evicted: false });
    expect(set.ghostHand).toBe(0);
  });

  it('of random sets never hold one tag twice', () => {
    const set = pageSet(16);
    const random = seededRandom(3);
    for (let step = 0; step < 5000; step += 1) {
      read(set, 1 + randomBelow(random, 40), step % 3 === 0, { written: 0 });
      const held = [...set.tags].filter((tag) => tag !== 0);
      expect(new Set(held).size).toBe(held.length);
    }
  });
});

it('a page that was read for the last time goes before all others, unless it is read again', () => {
  const [set, counts] = [pageSet(4), { written: 0 }];
  for (const tag of [1, 2, 3, 4, 2, 3, 2, 3]) read(set, tag, false, counts);
  for (const tag of [2, 3, 9]) spendPage(set, tag);
  for (const tag of [2, 5]) read(set, tag, false, counts);
  expect(set.tags.toSorted()).toEqual(Uint32Array.of(1, 2, 4, 5));
  read(set, 6, false, counts);
  expect([...set.tags]).toEqual(expect.arrayContaining([2, 6]));
});
