/** Which reads are made on the caller's thread: only of what was read lately, and seldom where the disk is asked all the same. */
import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { type PagedFile, RecentPages } from '../src/recent-pages.ts';
import { manualClock } from './manual-clock.ts';

const PAGE = 4096;
const FILE: PagedFile = { descriptor: 3, id: 1 };

/** Pages over a system whose reads take `tookMs`, and give what `gives` returns. */
function newScene() {
  const scene = { nowMs: 0, tookMs: 0.005, gives: (length: number) => length };
  const pages = new RecentPages({ ...manualClock(), monotonic: () => scene.nowMs }, (_, target) => {
    scene.nowMs += scene.tookMs;
    return scene.gives(target.byteLength);
  });
  /** Reads the first page at once if it may, and tells whether it did. */
  const peek = (): boolean => pages.has(FILE, 0, PAGE) && pages.read(FILE, 0, new Uint8Array(PAGE));
  pages.note(FILE, 0, PAGE);
  return { scene, pages, peek };
}

describe('a range is at hand', () => {
  it('only if each of its pages was read, of that file', async () => {
    // Pages that are 4 GiB apart share a slot.
    const position = fc.tuple(fc.nat(2), fc.nat(20 * PAGE)).map(([far, near]) => far * 2 ** 32 + near);
    const range = fc.tuple(fc.integer({ min: 2, max: 4 }), position, fc.integer({ min: 1, max: 5 * PAGE }));
    const pagesOf = ([id, start, length]: readonly [number, number, number]): string[] => {
      const [first, end] = [Math.floor(start / PAGE), Math.ceil((start + length) / PAGE)];
      return Array.from({ length: end - first }, (_, at) => `${id}:${first + at}`);
    };
    await fc.assert(
      fc.property(fc.array(range), fc.array(range), (noted, asked) => {
        const { pages } = newScene();
        for (const [id, start, length] of noted) {
          pages.note({ descriptor: 3, id }, start, length);
          expect(pages.has({ descriptor: 4, id }, start, length)).toBe(true);
        }
        const read = new Set(noted.flatMap(pagesOf));
        const atHand = asked.filter(([id, start, length]) => pages.has({ descriptor: 3, id }, start, length));
        expect(atHand.flatMap(pagesOf).filter((page) => !read.has(page))).toEqual([]);
      }),
      { numRuns: 500 },
    );
  });

  it('for a minute after its last read', () => {
    const { scene, peek } = newScene();
    const after = (ms: number): boolean => {
      scene.nowMs += ms;
      return peek();
    };
    expect([60_000, 60_000, 60_000, 65_000, 0].map(after)).toEqual([true, true, true, false, false]);
  });

  it('unless it is large', () => {
    const { pages } = newScene();
    for (let page = 0; page < 20; page += 1) pages.note(FILE, page * PAGE, PAGE);
    expect([16, 17].map((count) => pages.has(FILE, 0, count * PAGE))).toEqual([true, false]);
  });
});

describe('a read at once', () => {
  it.each([
    ['comes short', (length: number) => length - 1],
    [
      'fails',
      (): never => {
        throw new Error('the disk failed');
      },
    ],
  ])('that %s has no answer', (_, gives) => {
    const { scene, peek } = newScene();
    scene.gives = gives;
    expect(peek()).toBe(false);
  });

  it('that loses its processor now and then stops no others', () => {
    const { scene, peek } = newScene();
    let refused = 0;
    for (let read = 0; read < 10_000; read += 1) {
      scene.tookMs = read % 500 === 0 ? 100 : 0.005;
      if (!peek()) refused += 1;
    }
    expect(refused).toBe(0);
  });

  it.each([0.2, 5, 200])('takes a small part of the time where the disk takes %d ms', (tookMs) => {
    const { scene, pages, peek } = newScene();
    scene.tookMs = tookMs;
    let blockedMs = 0;
    while (scene.nowMs < 60_000) {
      if (peek()) blockedMs += tookMs;
      else pages.note(FILE, 0, PAGE);
      scene.nowMs += 0.1;
    }
    expect(blockedMs / scene.nowMs).toBeLessThan(1 / 14);
  });

  it('is made again once the pages stay in memory', () => {
    const { scene, peek } = newScene();
    scene.tookMs = 20;
    expect([peek(), peek(), peek()]).toEqual([true, true, false]);
    scene.tookMs = 0.005;
    scene.nowMs += 16 * 20;
    expect([peek(), peek(), peek()]).toEqual([true, true, true]);
  });
});
