/** Cursors that have come far, or are told to, ask for stretches before they need them. */
import { abortable, ClorthoError, encodeUtf8, systemClock } from '@clortho/base';
import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import {
  BLOCKED,
  END,
  encodeSst,
  type MayMatch,
  type MinMax,
  minMax,
  PUT,
  type Row,
  Sst,
  type SstCursor,
  type Step,
} from '../../src/index.ts';

const ROWS = 4000;
const STRETCH_BYTES = 8 * 1024;

const keyOf = (row: number): Uint8Array => encodeUtf8(String(row).padStart(5, '0'));
/** The statistics of a block tell whether it has one of every hundred rows, and which rows. */
const collectors = [
  minMax('rare', { type: 'uint8', offset: 0 }),
  minMax('row', ({ keyBytes, keyStart, keyEnd }) => Number(Buffer.from(keyBytes.subarray(keyStart, keyEnd)))),
];
const valueOf = (row: number): Uint8Array => new Uint8Array(100).fill(row % 100 === 50 ? 1 : 0);
const { bytes } = encodeSst(
  Array.from(
    { length: ROWS },
    (_, row): Row => ({ key: keyOf(row), timestamp: 1, kind: PUT, value: valueOf(row) }),
  ),
  { blockBytes: 1024, codec: 'none', collectors },
);

/** A file without a cache, whose reads take a turn of the event loop, and what was asked of it since it is open. */
class Scene {
  reads = 0;
  bytes = 0;
  waiting = 0;
  atOnce = 0;
  isBusy = false;
  hook: (offset: number) => unknown = () => undefined;

  async cursor(): Promise<SstCursor> {
    return (await this.open()).cursor();
  }

  async open(): Promise<Sst> {
    const source = { read: this.#read, mayReadEarly: () => !this.isBusy };
    const sst = await Sst.open(source, { size: bytes.length, readAheadBytesMax: STRETCH_BYTES, collectors });
    [this.reads, this.bytes] = [0, 0];
    return sst;
  }

  readonly #read = async (offset: number, length: number, signal?: AbortSignal): Promise<Uint8Array> => {
    this.reads += 1;
    this.bytes += length;
    this.atOnce = Math.max(this.atOnce, ++this.waiting);
    try {
      await abortable(Promise.all([systemClock.sleep(0), this.hook(offset)]), signal);
    } finally {
      this.waiting -= 1;
    }
    return bytes.slice(offset, offset + length);
  };
}

/** Returns the row that a move comes to; -1 at an end. */
async function rowAfter(cursor: SstCursor, move: Step, signal?: AbortSignal): Promise<number> {
  let step = move;
  while (step === BLOCKED) step = await cursor.load(signal);
  return step === END ? -1 : Number(Buffer.from(cursor.keyBytes.subarray(cursor.keyStart, cursor.keyEnd)));
}

describe.each([1, -1])('a cursor that moves by %i', (direction) => {
  /** Moves through the rows `[from, to)`, counted from where it begins. */
  async function walk(cursor: SstCursor, from: number, to: number, signal?: AbortSignal): Promise<void> {
    for (let at = from; at < to; at += 1) {
      const begin = () => (direction === 1 ? cursor.seekFirst() : cursor.seekLast());
      const move = at === 0 ? begin() : direction === 1 ? cursor.next() : cursor.previous();
      expect(await rowAfter(cursor, move, signal)).toBe(direction === 1 ? at : ROWS - 1 - at);
    }
  }

  it('has four reads under way in the end, and reads nothing twice', async () => {
    const scene = new Scene();
    await walk(await scene.cursor(), 0, ROWS);
    expect(scene.atOnce).toBe(4);
    expect(scene.bytes).toBeLessThan(bytes.length);
  });

  it.each([30, 100, 200, 400, 800])(
    'reads about twice what %i rows need at most, and nothing once it is left',
    async (rows) => {
      const scene = new Scene();
      const cursor = await scene.cursor();
      await walk(cursor, 0, rows);
      const { reads } = scene;
      cursor.release();
      await expect.poll(() => scene.waiting).toBe(0);
      expect(scene.reads).toBe(reads);
      expect(scene.bytes).toBeLessThan((2 * rows * bytes.length) / ROWS + 1024);
    },
  );

  it.each([2, 8, 20, 40])(
    'asks for %i blocks between gaps side by side, and for twice as many at most',
    async (blocks) => {
      const scene = new Scene();
      const cursor = (await scene.open()).cursor({ mayMatch: ({ rare }) => (rare as MinMax).max === 1 });
      const found: number[] = [];
      let row = await rowAfter(cursor, direction === 1 ? cursor.seekFirst() : cursor.seekLast());
      while (row >= 0 && (row % 100 !== 50 || found.push(row) < blocks))
        row = await rowAfter(cursor, direction === 1 ? cursor.next() : cursor.previous());
      const wanted = Array.from({ length: blocks }, (_, at) => 100 * at + 50);
      expect(found).toEqual(direction === 1 ? wanted : wanted.map((at) => ROWS - at));
      expect(scene.reads).toBeLessThanOrEqual(Math.min(2 * blocks, ROWS / 100));
      expect(scene.bytes / scene.reads).toBeLessThan(1300);
      expect(scene.atOnce).toBeGreaterThanOrEqual(blocks / 4);
    },
  );

  it('does not search a gap whenever it is told to prefetch', async () => {
    let asked = 0;
    const wanted = direction === 1 ? [50, 150] : [ROWS - 50, ROWS - 150];
    const mayMatch: MayMatch = ({ row }) => {
      asked += 1;
      return wanted.some((at) => (row as MinMax).min <= at && at <= (row as MinMax).max);
    };
    const cursor = (await new Scene().open()).cursor({ mayMatch });
    let move = direction === 1 ? cursor.seekFirst() : cursor.seekLast();
    while ((await rowAfter(cursor, move)) >= 0 && cursor.blocksRead < 2)
      move = direction === 1 ? cursor.next() : cursor.previous();
    const before = asked;
    for (let times = 0; times < 10; times += 1) cursor.prefetch();
    expect(asked - before).toBeLessThanOrEqual(10);
  });

  it('asks for nothing early of a source that is busy', async () => {
    const scene = new Scene();
    scene.isBusy = true;
    await walk(await scene.cursor(), 0, ROWS);
    expect(scene.atOnce).toBe(1);
  });

  it('keeps to its limit with all its stretches together', async () => {
    const scene = new Scene();
    const cursor = await scene.cursor();
    cursor.limitReadAhead(2 * STRETCH_BYTES);
    await walk(cursor, 0, ROWS);
    expect(scene.atOnce).toBe(2);
  });

  it('prefetches once, and only what it will soon need', async () => {
    const scene = new Scene();
    const cursor = await scene.cursor();
    cursor.prefetch();
    await walk(cursor, 0, 1);
    cursor.prefetch();
    cursor.prefetch();
    expect(scene.reads).toBe(2);
    for (let at = 1; at < 150; at += 1) {
      await walk(cursor, at, at + 1);
      cursor.prefetch();
      expect(scene.bytes).toBeLessThan((3 * at * bytes.length) / ROWS + 4 * 1024);
    }
  });

  it('shares what it has prefetched with another, until both are done', async () => {
    const scene = new Scene();
    const sst = await scene.open();
    const cursors = [sst.cursor(), sst.cursor()];
    for (const cursor of cursors) {
      await walk(cursor, 0, 1);
      cursor.prefetch();
      await expect.poll(() => scene.waiting).toBe(0);
    }
    expect(scene.reads).toBe(3);
    for (const cursor of cursors) await walk(cursor, 1, 12);
    expect(scene.reads).toBe(3);
    for (const cursor of cursors) cursor.release();
    await walk(sst.cursor(), 0, 12);
    expect(scene.reads).toBe(5);
  });

  it.each(['fails', 'is given up'])('asks again for a prefetch that %s', async (fate) => {
    const scene = new Scene();
    const cursor = await scene.cursor();
    await walk(cursor, 0, 1);
    const stop = new AbortController();
    const failure = new ClorthoError('CLORTHO_UNAVAILABLE', 'down');
    scene.hook = () => (fate === 'fails' ? Promise.reject(failure) : new Promise(() => undefined));
    cursor.prefetch(stop.signal);
    scene.hook = () => undefined;
    await systemClock.sleep(1);
    const walking = walk(cursor, 1, 100);
    await systemClock.sleep(5);
    stop.abort();
    await walking;
  });
});

it('skips no block for which a predicate has no answer', async () => {
  const cursor = (await new Scene().open()).cursor({ mayMatch: () => undefined as never });
  expect(await rowAfter(cursor, cursor.seekFirst())).toBe(0);
});

it('shows the same rows whatever was asked for early, across seeks and turns', async () => {
  const move = fc.record({
    seek: fc.option(fc.nat(ROWS - 1), { freq: 2 }),
    by: fc.integer({ min: -900, max: 900 }),
    prefetches: fc.boolean(),
  });
  await fc.assert(
    fc.property(fc.array(move, { maxLength: 12 }), async (moves) => {
      const cursor = await new Scene().cursor();
      let row = await rowAfter(cursor, cursor.seekFirst());
      for (const { seek, by, prefetches } of moves) {
        if (seek !== null) expect(await rowAfter(cursor, cursor.seek(keyOf((row = seek))))).toBe(seek);
        for (const end = Math.max(0, Math.min(ROWS - 1, row + by)); row !== end;) {
          row += Math.sign(by);
          const step = by > 0 ? cursor.next() : cursor.previous();
          if (prefetches) cursor.prefetch();
          if ((await rowAfter(cursor, step)) !== row) expect.unreachable(`row ${row}`);
        }
      }
    }),
  );
});

describe('a cursor that is told what to expect', () => {
  it('knows what lies ahead once it has moved, which one out of the pool has not', async () => {
    const sst = await new Scene().open();
    const cursor = sst.cursor();
    expect(cursor.rowsAhead).toBeUndefined();
    cursor.seek(keyOf(3000));
    expect(Math.abs(Number(cursor.rowsAhead) - 1000)).toBeLessThan(20);
    cursor.limitReadAhead(STRETCH_BYTES, { start: keyOf(2900), end: keyOf(3100) });
    expect(Math.abs(Number(cursor.rowsAhead) - 100)).toBeLessThan(20);
    cursor.seekBefore(keyOf(3050));
    expect(Math.abs(Number(cursor.rowsAhead) - 150)).toBeLessThan(20);
    expect(cursor.seekBefore(keyOf(0))).toBe(END);
    expect(cursor.rowsAhead).toBe(0);
    cursor.release();
    expect(sst.cursor().rowsAhead).toBeUndefined();
  });

  it('asks once for the blocks behind its own, and knows when it has come to them', async () => {
    const scene = new Scene();
    const cursor = await scene.cursor();
    cursor.seekFirst();
    expect(cursor.awaitsAsked).toBe(false);
    await cursor.load();
    for (const rows of [1, 40, 40]) cursor.expect(rows);
    const awaited: boolean[] = [];
    for (let row = 0; row < 40; row += 1) {
      if (cursor.next() !== BLOCKED) continue;
      awaited.push(cursor.awaitsAsked);
      await cursor.load();
    }
    expect(awaited).toEqual([true]);
    expect(scene.reads).toBe(2);
  });
});
