import { describe, expect, it } from 'vitest';
import { openDiskCache } from '../../src/index.ts';
import { budgetOf, bytesOf, expectBytes, fetchOf, gateAt, objectOf, opened, PAGE } from './fixture.ts';

const object = objectOf('sst/one.sst', 5 * PAGE + 1000);

describe('ranges', () => {
  it('come back from whichever pages hold them, after a restart too', async () => {
    const { cache, files } = await opened(16);
    expect(await cache.put(object, 0, bytesOf(object, 0, object.bytes))).toBe(object.bytes);
    const ranges = [
      [0, object.bytes],
      [0, 0],
      [PAGE - 1, 2],
      [PAGE, PAGE],
      [5 * PAGE + 999, 1],
      [object.bytes, 0],
      [100, 3 * PAGE],
    ] as const;
    for (const [offset, length] of ranges) {
      expectBytes(await cache.get(object, offset, length), bytesOf(object, offset, length));
    }
    await cache.close();
    const again = await opened(16, {}, files);
    for (const [offset, length] of ranges) {
      expectBytes(await again.cache.get(object, offset, length), bytesOf(object, offset, length));
    }
    expect(again.events).toEqual([]);
  });

  it('are not fetched if they are empty, or nobody waits for them', async () => {
    for (const pages of [0, 16]) {
      const { cache } = await opened(pages);
      const { fetch, asked } = fetchOf(object);
      expect(await cache.get(object, 5, 0)).toHaveLength(0);
      expect(await cache.read(object, 5, 0, fetch)).toHaveLength(0);
      const aborted = cache.read(object, 5, 1, fetch, AbortSignal.abort());
      await expect(aborted).rejects.toMatchObject({ code: 'CLORTHO_ABORTED' });
      expect(asked).toEqual([]);
    }
  });

  it('are fetched 8 MiB at a time', async () => {
    const { cache } = await opened(16);
    const large = objectOf('large', 2 ** 23 + 1);
    const { fetch, asked } = fetchOf(large);
    expectBytes(await cache.read(large, 0, large.bytes, fetch), bytesOf(large, 0, large.bytes));
    expect(asked).toEqual([
      [0, 2 ** 23],
      [2 ** 23, 1],
    ]);
  });

  it('belong to the caller, also while they wait for the disk as what a fetch returned', async () => {
    const { cache } = await opened(16);
    const fetch = async (offset: number, length: number) => Buffer.from(bytesOf(object, offset, length));
    for (let read = 0; read < 3; read += 1) {
      const bytes = await cache.read(object, 0, PAGE, fetch);
      expectBytes(bytes, bytesOf(object, 0, PAGE));
      bytes.fill(0);
    }
  });

  it('are cached in whole pages only', async () => {
    const { cache } = await opened(16);
    expect(await cache.put(object, 10, bytesOf(object, 10, 2 * PAGE))).toBe(PAGE);
    expectBytes(await cache.get(object, PAGE, PAGE), bytesOf(object, PAGE, PAGE));
    expect(await cache.get(object, PAGE - 1, 2)).toBeUndefined();
    expect(await cache.put(object, 5 * PAGE, bytesOf(object, 5 * PAGE, 1000))).toBe(1000);
    expectBytes(await cache.get(object, 5 * PAGE, 1000), bytesOf(object, 5 * PAGE, 1000));
  });

  it('must lie within their object', async () => {
    const { cache } = await opened(4);
    for (const [offset, length] of [
      [-1, 2],
      [0, object.bytes + 1],
      [1, -1],
      [0.5, 1],
    ] as const) {
      await expect(cache.get(object, offset, length)).rejects.toMatchObject({ code: 'CLORTHO_INVALID' });
    }
    await expect(cache.get(objectOf('', 10), 0, 1)).rejects.toMatchObject({ code: 'CLORTHO_INVALID' });
    await expect(cache.get(objectOf('é'.repeat(513), 10), 0, 1)).rejects.toMatchObject({
      code: 'CLORTHO_INVALID',
    });
  });

  it('of the longest name and the largest page are kept', async () => {
    const large = objectOf('é'.repeat(512), 4 * 1024 * 1024);
    const { cache } = await opened(0, { bytesMax: 10 * 1024 * 1024, pageBytes: 4 * 1024 * 1024 });
    const bytes = bytesOf(large, 0, large.bytes);
    expect(await cache.put(large, 0, bytes)).toBe(large.bytes);
    expectBytes(await cache.get(large, 1_000_000, 10), bytes.slice(1_000_000, 1_000_010));
  });

  it('that are small cost the disk little more than they are', async () => {
    const large = objectOf('large', 1024 * 1024);
    const { cache, files } = await opened(0, { bytesMax: 4 * 1024 * 1024, pageBytes: 1024 * 1024 });
    await cache.put(large, 0, bytesOf(large, 0, large.bytes));
    const before = files.bytesRead;
    let calls = 0;
    files.fault = () => void (calls += 1);
    await cache.get(large, 500_000, 1000);
    expect([calls, files.bytesRead - before]).toEqual([1, 4096]);
  });

  it('are not those of an object of the same name and another length, also while that waits for the disk', async () => {
    const { cache, files } = await opened(16);
    const gate = gateAt('write', files);
    const put = cache.put(objectOf('same', 100), 0, new Uint8Array(100));
    await gate.reached;
    expect(await cache.get(objectOf('same', 5000), 0, 5000)).toBeUndefined();
    gate.open();
    await put;
    expect(await cache.get(objectOf('same', 5000), 0, 50)).toBeUndefined();
  });

  it.each([[[]], ['lone \ud800']])('of what is named %j are refused', async (name) => {
    const { cache } = await opened(16);
    await expect(cache.get(objectOf(name as string, 1), 0, 1)).rejects.toMatchObject({
      code: 'CLORTHO_INVALID',
    });
  });

  it('come from pages of any size', async () => {
    for (const pageBytes of [PAGE + 1, 5 * 4064, 5 * 4064 + 1]) {
      const { cache } = await opened(16, { pageBytes });
      await cache.put(object, 0, bytesOf(object, 0, object.bytes));
      expectBytes(await cache.get(object, 7, object.bytes - 9), bytesOf(object, 7, object.bytes - 9));
    }
  });

  it('come in the memory of the caller, who is asked for it once, and not for a miss', async () => {
    const { cache } = await opened(16);
    const given: Uint8Array[] = [];
    const allocate = (bytes: number): Uint8Array =>
      given[given.push(new Uint8Array(bytes + 9).subarray(9)) - 1] as Uint8Array;
    expect(await cache.get(object, 5, 2 * PAGE, { allocate })).toBeUndefined();
    await cache.put(object, 0, bytesOf(object, 0, object.bytes));
    const found = await cache.get(object, 5, 2 * PAGE, { allocate });
    expectBytes(found, bytesOf(object, 5, 2 * PAGE));
    expect([given.length, given[0] === found]).toEqual([1, true]);
  });

  it('are not written over by a read that was given up, and ends after all', async () => {
    const { cache, files, clock } = await opened(16);
    await cache.put(object, 0, bytesOf(object, 0, object.bytes));
    const gate = gateAt('read', files);
    const late = cache.get(object, 0, 100);
    await clock.pass(2500);
    expect(await late).toBeUndefined();
    const second = gateAt('read', files);
    const next = cache.get(object, PAGE, 100);
    await second.reached;
    second.open();
    gate.open();
    expectBytes(await next, bytesOf(object, PAGE, 100));
    expect(cache.stats().damaged).toBe(0);
  });
});

describe('reading through', () => {
  it('fetches each gap once, whoever asks, and the object no more', async () => {
    const { cache } = await opened(16);
    const { fetch, asked } = fetchOf(object);
    await cache.put(object, 2 * PAGE, bytesOf(object, 2 * PAGE, PAGE));
    const reads = [0, 10, 20].map((offset) => cache.read(object, offset, object.bytes - offset, fetch));
    for (const [index, bytes] of (await Promise.all(reads)).entries()) {
      expectBytes(bytes, bytesOf(object, index * 10, object.bytes - index * 10));
    }
    expect(asked).toEqual([
      [0, 2 * PAGE],
      [3 * PAGE, 2 * PAGE + 1000],
    ]);
    await cache.settled();
    await cache.read(object, 0, object.bytes, fetch);
    expect(asked).toHaveLength(2);
    expect(cache.stats()).toMatchObject({ fetches: 2, bytesFetched: 4 * PAGE + 1000, written: 6 });
  });

  it('tells every caller what a fetch threw, and tries again', async () => {
    const { cache } = await opened(16);
    const gone = (): Promise<Uint8Array> => Promise.reject(new Error('gone'));
    const reads = [cache.read(object, 0, 10, gone), cache.read(object, 5, 10, gone)];
    for (const read of reads) await expect(read).rejects.toThrow('gone');
    expectBytes(await cache.read(object, 0, 10, fetchOf(object).fetch), bytesOf(object, 0, 10));
  });

  it('tells what a fetch threw that has put the page itself', async () => {
    const { cache } = await opened(16);
    let put: Promise<number> | undefined;
    const fetch = (offset: number, length: number): Promise<Uint8Array> => {
      put = cache.put(object, offset, bytesOf(object, offset, length));
      return Promise.reject(new Error('no luck'));
    };
    await expect(cache.read(object, 0, 10, fetch)).rejects.toThrow('no luck');
    expect(await put).toBe(PAGE);
  });

  it('refuses an object that comes back short or long, and keeps nothing of it', async () => {
    const { cache } = await opened(16);
    for (const extra of [-1, 1]) {
      const fetch = async (offset: number, length: number) => bytesOf(object, offset, length + extra);
      await expect(cache.read(object, 0, 10, fetch)).rejects.toMatchObject({ code: 'CLORTHO_CORRUPT' });
    }
    await cache.settled();
    expect(await cache.get(object, 0, 10)).toBeUndefined();
  });

  it('gives callers bytes of their own', async () => {
    const { cache } = await opened(16);
    const { fetch } = fetchOf(object);
    const [one, two] = await Promise.all([
      cache.read(object, 0, 100, fetch),
      cache.read(object, 0, 100, fetch),
    ]);
    one.fill(0);
    expectBytes(two, bytesOf(object, 0, 100));
    await cache.settled();
    expectBytes(await cache.get(object, 0, 100), bytesOf(object, 0, 100));
  });
});

describe.each(['cached', 'missing'])(
  'who gives up behind other reads of the disk, for a page that is %s,',
  (page) => {
    it.each(['get', 'read'])('is told so at once by %s, and costs the disk nothing', async (call) => {
      const { cache, files } = await opened(16);
      await cache.put(object, 0, bytesOf(object, 0, 4 * PAGE));
      const gate = gateAt('read', files);
      const others = Promise.all([0, 1, 2].map((other) => cache.get(object, other * PAGE, 1)));
      await gate.reached;
      const stop = new AbortController();
      const offset = page === 'cached' ? 3 * PAGE : 4 * PAGE;
      const { signal } = stop;
      const late =
        call === 'get'
          ? cache.get(object, offset, 1, { signal })
          : cache.read(object, offset, 1, fetchOf(object).fetch, signal);
      await new Promise(setImmediate);
      stop.abort();
      await expect(late).rejects.toMatchObject({ code: 'CLORTHO_ABORTED' });
      gate.open();
      await others;
      expect(cache.stats()).toMatchObject({ hits: 3, misses: 0, failures: 0, state: 'on' });
    });
  },
);

describe('a scan through a full cache', () => {
  it('leaves no trace, though its reads end within pages; what is read again does', async () => {
    const { cache } = await opened(8);
    const kept = objectOf('kept', 8 * PAGE);
    await cache.put(kept, 0, bytesOf(kept, 0, kept.bytes));
    const stretch = 0.75 * PAGE;
    const scan = async (): Promise<void> => {
      for (let offset = 0; offset < object.bytes; offset += stretch) {
        await cache.read(object, offset, Math.min(stretch, object.bytes - offset), fetchOf(object).fetch);
        await cache.settled();
      }
    };
    await scan();
    expect(cache.stats()).toMatchObject({ written: 8, evictions: 0 });
    expectBytes(await cache.get(kept, 0, kept.bytes), bytesOf(kept, 0, kept.bytes));
    await scan();
    expect(cache.stats().evictions).toBeGreaterThan(0);
  });

  it.each([
    { pages: 0.75, direction: 'backwards', written: 0, left: 8 },
    { pages: 1.75, direction: 'backwards', written: 0, left: 8 },
    { pages: 0.125, direction: 'forwards', written: 20, left: 0 },
    { pages: 0.125, direction: 'backwards', written: 20, left: 0 },
  ])('$direction, by $pages pages, writes $written and leaves $left of 8', async (scan) => {
    const { cache } = await opened(8);
    const [kept, long] = [objectOf('kept', 8 * PAGE), objectOf('long', 20 * PAGE)];
    await cache.put(kept, 0, bytesOf(kept, 0, kept.bytes));
    const stretch = scan.pages * PAGE;
    const offsets = Array.from({ length: Math.ceil(long.bytes / stretch) }, (_, step) => step * stretch);
    const { fetch, asked } = fetchOf(long);
    for (const offset of scan.direction === 'forwards' ? offsets : offsets.reverse()) {
      const length = Math.min(stretch, long.bytes - offset);
      expectBytes(await cache.read(long, offset, length, fetch), bytesOf(long, offset, length));
      await cache.settled();
    }
    const pages = await Promise.all(Array.from({ length: 8 }, (_, page) => cache.get(kept, page * PAGE, 1)));
    expect(pages.filter((page) => page !== undefined)).toHaveLength(scan.left);
    expect(cache.stats().written - 8).toBe(scan.written);
    expect(asked.length).toBeLessThanOrEqual(3 * 20);
  });
});

describe('warming', () => {
  it('fetches what is missing, waits until it is written, and tells how much', async () => {
    const { cache } = await opened(16);
    const { fetch, asked } = fetchOf(object);
    await cache.put(object, 0, bytesOf(object, 0, PAGE));
    expect(await cache.missing(object)).toBe(object.bytes - PAGE);
    expect(await cache.missing(object, { offset: 10, length: object.bytes - 20 })).toBe(
      object.bytes - PAGE - 10,
    );
    expect(await cache.missing(object, { offset: PAGE + 10, length: 20 })).toBe(20);
    expect(await cache.warm(object, fetch)).toBe(object.bytes - PAGE);
    expect(await cache.missing(object)).toBe(0);
    expect(asked).toEqual([[PAGE, 4 * PAGE + 1000]]);
    expect(await cache.warm(object, fetch)).toBe(0);
    expectBytes(await cache.get(object, 0, object.bytes), bytesOf(object, 0, object.bytes));
  });

  it('fetches no more at a time than can wait to be written', async () => {
    const { cache } = await opened(64, { queueBytesMax: 2 * PAGE });
    expect(await cache.warm(object, fetchOf(object).fetch)).toBe(object.bytes);
    expect(cache.stats().overflows).toBe(0);
  });

  it('fetches no more than can wait, however many calls there are, and nothing where nothing can', async () => {
    const { cache } = await opened(64, { queueBytesMax: 2 * PAGE });
    const objects = ['a', 'b', 'c', 'd'].map((name) => objectOf(name, 4 * PAGE));
    const kept = await Promise.all(objects.map((each) => cache.warm(each, fetchOf(each).fetch)));
    expect(kept).toEqual(objects.map(({ bytes }) => bytes));
    const { cache: queueless } = await opened(64, { queueBytesMax: 0 });
    expect(await queueless.warm(object, fetchOf(object).fetch)).toBe(0);
    expect(queueless.stats().fetches).toBe(0);
  });

  it('does not pass for done when the cache is closed meanwhile', async () => {
    const { cache } = await opened(16);
    const warmed = cache.warm(object, async (offset, length) => {
      await cache.close();
      return bytesOf(object, offset, length);
    });
    await expect(warmed).rejects.toMatchObject({ code: 'CLORTHO_CLOSED' });
  });

  it('does not fetch what waits to be written', async () => {
    const { cache } = await opened(16);
    const { fetch, asked } = fetchOf(object);
    const written = cache.put(object, 0, bytesOf(object, 0, object.bytes));
    expect(await cache.warm(object, fetch)).toBe(0);
    expect(asked).toEqual([]);
    expect(await written).toBe(object.bytes);
  });

  it('pushes nothing out, and fetches nothing that finds no room', async () => {
    const { cache } = await opened(16);
    const large = { name: 'large', bytes: 40 * PAGE };
    const { fetch, asked } = fetchOf(large);
    await cache.put(object, 0, bytesOf(object, 0, object.bytes));
    expect(await cache.warm(large, fetch)).toBeGreaterThan(0);
    expect(cache.stats().evictions).toBe(0);
    expectBytes(await cache.get(object, 0, object.bytes), bytesOf(object, 0, object.bytes));
    asked.length = 0;
    expect(await cache.warm(large, fetch)).toBe(0);
    expect(asked).toEqual([]);
  });

  it('takes the room of what an earlier process left and this one has not asked for', async () => {
    const { cache: earlier, files } = await opened(16);
    const [read, warmed, gone] = [
      objectOf('read', 3 * PAGE),
      objectOf('warmed', 3 * PAGE),
      objectOf('gone', 40 * PAGE),
    ];
    for (const each of [read, warmed, gone]) await earlier.warm(each, fetchOf(each).fetch);
    await earlier.close();
    const { cache } = await opened(16, {}, files);
    const has = async (each: typeof read) => (await cache.get(each, 0, each.bytes)) !== undefined;
    expect(await has(read)).toBe(true);
    expect(await cache.warm(warmed, fetchOf(warmed).fetch)).toBe(0);
    const large = objectOf('large', 40 * PAGE);
    expect(await cache.warm(large, fetchOf(large).fetch)).toBe(10 * PAGE);
    expect(await cache.warm(large, fetchOf(large).fetch)).toBe(0);
    expect([await has(read), await has(warmed)]).toEqual([true, true]);
  });

  it('stops between fetches when aborted, and at once where nothing is cached', async () => {
    const { cache } = await opened(16);
    const { fetch, asked } = fetchOf(object);
    const signal = AbortSignal.abort();
    await expect(cache.warm(object, fetch, { signal })).rejects.toMatchObject({ code: 'CLORTHO_ABORTED' });
    const none = await opened(0);
    expect(await none.cache.warm(object, fetch)).toBe(0);
    expect(asked).toEqual([]);
  });
});

describe('deleting', () => {
  it('removes an object, for those who open the cache later too', async () => {
    const { cache, files } = await opened(16);
    const other = objectOf('sst/two.sst', PAGE);
    await cache.put(object, 0, bytesOf(object, 0, object.bytes));
    await cache.put(other, 0, bytesOf(other, 0, PAGE));
    await cache.delete(object);
    for (const each of [cache, (await opened(16, {}, files)).cache]) {
      for (let page = 0; page < 6; page += 1) expect(await each.get(object, page * PAGE, 10)).toBeUndefined();
      expectBytes(await each.get(other, 0, PAGE), bytesOf(other, 0, PAGE));
    }
  });

  it('a range removes the pages that it lies in, and no others', async () => {
    const { cache } = await opened(16);
    await cache.put(object, 0, bytesOf(object, 0, object.bytes));
    await cache.delete(object, { offset: 2 * PAGE - 1, length: 2 });
    const found = await Promise.all([0, 1, 2, 3].map((page) => cache.get(object, page * PAGE, 10)));
    expect(found.map((bytes) => bytes !== undefined)).toEqual([true, false, false, true]);
  });

  it('reaches what is being fetched or written', async () => {
    const { cache } = await opened(16);
    const put = cache.put(object, 0, bytesOf(object, 0, object.bytes));
    const other = objectOf('sst/two.sst', PAGE);
    let arrive = (_: Uint8Array): void => undefined;
    const read = cache.read(other, 0, 10, () => new Promise((resolve) => (arrive = resolve)));
    while (cache.stats().fetches === 0) await Promise.resolve();
    await Promise.all([cache.delete(object), cache.delete(other)]);
    arrive(bytesOf(other, 0, PAGE));
    expectBytes(await read, bytesOf(other, 0, 10));
    await put;
    await cache.settled();
    for (let page = 0; page < 6; page += 1) expect(await cache.get(object, page * PAGE, 10)).toBeUndefined();
    expect(await cache.get(other, 0, 10)).toBeUndefined();
  });
});

describe('while a page is being written', () => {
  it('its bytes are served, and its deletion holds', async () => {
    const { cache, files } = await opened(16);
    const gate = gateAt('write', files);
    const put = cache.put(object, 0, bytesOf(object, 0, PAGE));
    await gate.reached;
    expectBytes(await cache.get(object, 5, 10), bytesOf(object, 5, 10));
    await cache.delete(object);
    expect(await cache.get(object, 5, 10)).toBeUndefined();
    gate.open();
    expect(await put).toBe(0);
    expect(await cache.get(object, 5, 10)).toBeUndefined();
  });
});

describe('closing', () => {
  it('lets reads end before it closes the file', async () => {
    const { cache, files } = await opened(16);
    await cache.put(object, 0, bytesOf(object, 0, object.bytes));
    const gate = gateAt('read', files);
    const get = cache.get(object, 0, PAGE);
    await gate.reached;
    const close = cache.close();
    await new Promise(setImmediate);
    gate.open();
    expectBytes(await get, bytesOf(object, 0, PAGE));
    await close;
    expect(cache.stats().failures).toBe(0);
    expect(files.openFiles).toBe(0);
  });

  it('is said to those who come later', async () => {
    const { cache, files } = await opened(16);
    const put = cache.put(object, 0, bytesOf(object, 0, object.bytes));
    await Promise.all([cache.close(), cache.close(), put]);
    expect(files.openFiles).toBe(0);
    await expect(cache.get(object, 0, 1)).rejects.toMatchObject({ code: 'CLORTHO_CLOSED' });
  });
});

describe('limits', () => {
  it('a queue that is full keeps no more', async () => {
    const { cache } = await opened(16, { queueBytesMax: 2 * PAGE });
    expect(await cache.put(object, 0, bytesOf(object, 0, object.bytes))).toBe(2 * PAGE);
    expect(cache.stats()).toMatchObject({ overflows: 4, queuedBytes: 0 });
  });

  it('reads of one range share a fetch although nothing is kept, until one gives up or the object is deleted', async () => {
    const { cache } = await opened(0, { bytesMax: 0 });
    const { fetch, asked } = fetchOf(object);
    let answer = (): void => undefined;
    const answered = new Promise<void>((resolve) => {
      answer = resolve;
    });
    const slow: typeof fetch = (...range) => fetch(...range).then((bytes) => answered.then(() => bytes));
    const stop = new AbortController();
    const leaving = cache.read(object, 5, 10, slow, stop.signal);
    const reads = [10, 10, 11].map((length) => cache.read(object, 5, length, slow));
    await expect.poll(() => asked.length).toBe(2);
    stop.abort();
    await expect(leaving).rejects.toMatchObject({ code: 'CLORTHO_ABORTED' });
    await cache.read(object, 5, 10, fetch);
    await cache.delete(object);
    await cache.read(object, 5, 11, fetch);
    answer();
    const [first, second] = await Promise.all(reads);
    first?.fill(0);
    expectBytes(second, bytesOf(object, 5, 10));
    await cache.read(object, 5, 10, fetch);
    expect(asked).toHaveLength(5);
    await cache.close();
  });

  it('a budget of nothing caches nothing, leaves no file and reads all the same', async () => {
    const before = await opened(16);
    await before.cache.put(object, 0, bytesOf(object, 0, object.bytes));
    await before.cache.close();
    for (const bytesMax of [0, 1, budgetOf(1) - 1]) {
      const { cache, events } = await opened(0, { bytesMax }, before.files);
      const { fetch, asked } = fetchOf(object);
      expectBytes(await cache.read(object, 5, 10, fetch), bytesOf(object, 5, 10));
      expect(asked).toEqual([[5, 10]]);
      expect(await cache.put(object, 0, bytesOf(object, 0, object.bytes))).toBe(0);
      expect(await cache.get(object, 0, 1)).toBeUndefined();
      await cache.delete(object);
      expect(before.files.names.size).toBe(0);
      expect(events).toEqual([]);
      expect(cache.stats()).toMatchObject({ state: 'off', fileBytes: 0 });
      await cache.close();
    }
  });

  it('options out of their range are refused', async () => {
    const good = { directory: '/cache', bytesMax: 0 };
    for (const bad of [
      { bytesMax: -1 },
      { pageBytes: 1000 },
      { pageBytes: 8 * 1024 * 1024 },
      { failuresMax: 0 },
    ]) {
      await expect(openDiskCache({ ...good, ...bad })).rejects.toMatchObject({ code: 'CLORTHO_INVALID' });
    }
  });
});

describe('a cache that is full', () => {
  it('fetches just the range of a page that it will not keep, and the page at its second miss', async () => {
    const { cache } = await opened(16);
    const filler = objectOf('filler', 16 * PAGE);
    await cache.put(filler, 0, bytesOf(filler, 0, filler.bytes));
    const { fetch, asked } = fetchOf(object);
    for (let round = 0; round < 3; round += 1) {
      expectBytes(await cache.read(object, 5, 10, fetch), bytesOf(object, 5, 10));
      await cache.settled();
    }
    expect(asked).toEqual([
      [5, 10],
      [0, PAGE],
    ]);
    expect(cache.stats()).toMatchObject({ refused: 1, evictions: 1, hits: 1 });
  });
});

describe('a cache that takes nothing in', () => {
  it('returns copies all the same', async () => {
    const { cache } = await opened(16, { bytesMax: 0 });
    const source = bytesOf(object, 0, 10);
    (await cache.read(object, 0, 10, async () => source)).fill(0);
    expectBytes(source, bytesOf(object, 0, 10));
  });

  it('lets go of a caller whose fetch does not hear the abort', async () => {
    const { cache } = await opened(16, { bytesMax: 0 });
    const read = cache.read(object, 0, 10, () => new Promise(() => undefined), AbortSignal.timeout(10));
    await expect(read).rejects.toMatchObject({ code: 'CLORTHO_ABORTED' });
  });
});

it('refuses an admission that there is not', async () => {
  const misspelt = opened(16, { admission: 'second_miss' as never });
  await expect(misspelt).rejects.toThrow('admission=second_miss choices=second-miss, always');
});

it('warming takes the place of an object that is spent as such, and not of a range that is', async () => {
  const { cache } = await opened(4);
  const [old, next] = [objectOf('old', 4 * PAGE), objectOf('next', 4 * PAGE)];
  await cache.put(old, 0, bytesOf(old, 0, old.bytes));
  cache.spend(old, { offset: 0, length: old.bytes });
  expect(await cache.warm(next, fetchOf(next).fetch)).toBe(0);
  cache.spend(old);
  expect(await cache.warm(next, fetchOf(next).fetch)).toBe(next.bytes);
});
