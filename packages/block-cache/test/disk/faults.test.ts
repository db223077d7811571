/** A disk that is full, broken, read-only or gone: the cache is off for a while, says so once, and reads go on. */
import { describe, expect, it } from 'vitest';
import { bytesOf, expectBytes, fetchOf, gateAt, objectOf, opened, PAGE, wayAt, wayOf } from './fixture.ts';
import { type Call, MemoryFiles } from './memory-files.ts';

const object = objectOf('sst/one.sst', 4 * PAGE);
const other = objectOf('sst/two.sst', 4 * PAGE);
const PAGE_OF_OTHER = bytesOf(other, 0, PAGE);
const failing =
  (code: string, ...calls: Call[]) =>
  (call: Call) =>
    calls.includes(call) ? code : undefined;

/** Returns the files of a cache with all of `object`, which can only be read from now on, and what opened them before. */
async function filledAndReadOnly(
  code: string,
): Promise<{ readonly files: MemoryFiles; readonly open: MemoryFiles['open'] }> {
  const { cache, files } = await opened(16);
  await cache.put(object, 0, bytesOf(object, 0, object.bytes));
  await cache.close();
  const open = files.open.bind(files);
  files.open = (path, flags) =>
    flags === 'r' ? open(path, flags) : Promise.reject(Object.assign(new Error('no'), { code }));
  return { files, open };
}

describe('a full disk', () => {
  it('stops writes, keeps reads, is told once, and is tried again after the pause', async () => {
    const { cache, files, clock, kinds, events } = await opened(16);
    await cache.put(object, 0, bytesOf(object, 0, object.bytes));
    files.fault = failing('ENOSPC', 'write');
    for (let round = 0; round < 9; round += 1) {
      await cache.read(other, 0, other.bytes, fetchOf(other).fetch);
      await cache.settled();
      expectBytes(await cache.get(object, 0, object.bytes), bytesOf(object, 0, object.bytes));
      clock.ms += 10_000;
    }
    expect(kinds()).toEqual(['writes-stopped']);
    expect(events[0]?.cause).toMatchObject({ code: 'ENOSPC' });
    expect(cache.stats()).toMatchObject({ state: 'read-only', written: 4 });
    // Three failures, and one or two more after each pause: two writes may be under way.
    expect(cache.stats().failures).toBeLessThanOrEqual(10);

    files.fault = () => undefined;
    clock.ms += 30_000;
    expect(await cache.put(other, 0, bytesOf(other, 0, other.bytes))).toBe(other.bytes);
    expect(kinds()).toEqual(['writes-stopped', 'writes-resumed']);
  });

  it('that had no room for a moment is warmed again after the pause', async () => {
    const { cache, files, clock, kinds } = await opened(16);
    await cache.put(object, 0, bytesOf(object, 0, object.bytes));
    files.fault = failing('ENOSPC', 'write');
    await cache.put(other, 0, PAGE_OF_OTHER);
    files.fault = () => undefined;
    expect(await cache.warm(other, fetchOf(other).fetch)).toBe(0);
    clock.ms += 30_000;
    expect(await cache.warm(other, fetchOf(other).fetch)).toBe(other.bytes);
    expect(kinds()).toEqual([]);
  });

  it('is still full when pages that were there before are removed', async () => {
    const { cache, files, clock, kinds } = await opened(16, { failuresMax: 1 });
    await cache.put(object, 0, bytesOf(object, 0, object.bytes));
    // What is there can be written over, as where pages are named; new pages find no room.
    files.fault = (call, position) => (call === 'write' && position >= 8192 ? 'ENOSPC' : undefined);
    await cache.put(other, 0, PAGE_OF_OTHER);
    clock.ms += 30_000;
    await cache.delete(object);
    expect(await cache.get(object, 0, 10)).toBeUndefined();
    expect(kinds()).toEqual(['writes-stopped']);
  });

  it('does not bring back what was removed while nothing could be written', async () => {
    const { cache, files, clock } = await opened(16, { failuresMax: 1 });
    await cache.put(object, 0, bytesOf(object, 0, object.bytes));
    files.fault = failing('ENOSPC', 'write');
    await cache.put(other, 0, PAGE_OF_OTHER);
    await cache.delete(object);
    expect(await cache.get(object, 0, 10)).toBeUndefined();
    files.fault = () => undefined;
    clock.ms += 30_000;
    expect(await cache.get(object, 0, 10)).toBeUndefined();
    await cache.put(object, 0, bytesOf(object, 0, object.bytes));
    expectBytes(await cache.get(object, 0, object.bytes), bytesOf(object, 0, object.bytes));
  });

  it('has the room of what was removed while nothing could be written', async () => {
    const { cache, files, clock } = await opened(16, { failuresMax: 1 });
    const [removed, next] = [objectOf('sst/removed.sst', 12 * PAGE), objectOf('sst/next.sst', 12 * PAGE)];
    await cache.put(removed, 0, bytesOf(removed, 0, removed.bytes));
    files.fault = failing('ENOSPC', 'write');
    await cache.put(other, 0, PAGE_OF_OTHER);
    await cache.delete(removed);
    files.fault = () => undefined;
    clock.ms += 30_000;
    expect(await cache.warm(next, fetchOf(next).fetch)).toBe(next.bytes);
  });

  it('that has no room for more pages takes them in place of others, and more once it has', async () => {
    const { cache, files, kinds } = await opened(64);
    await cache.put(object, 0, bytesOf(object, 0, object.bytes));
    const written = new Set([-1, ...[0, 1, 2, 3].map((page) => wayOf(files, object, page))]);
    const { length } = files.content;
    files.fault = (call, position) =>
      call === 'write' && !written.has(wayAt(position)) ? 'ENOSPC' : undefined;
    const putAll = async (): Promise<number> => {
      let kept = 0;
      for (let each = 0; each < 40; each += 1) {
        const one = objectOf(`sst/${each}.sst`, PAGE);
        kept += await cache.put(one, 0, bytesOf(one, 0, PAGE));
      }
      return kept / PAGE;
    };
    expect(await putAll()).toBeGreaterThanOrEqual(20);
    expect(kinds()).toEqual([]);
    expect(files.content.length).toBe(length);

    files.fault = (call, position) => void (call === 'write' && written.add(wayAt(position)));
    for (let round = 0; round < 5; round += 1) await putAll();
    expect(await putAll()).toBe(40);
    expect(written.size).toBeGreaterThan(40);
  });

  it('leaves the places that it had no room for to warming, after a while', async () => {
    const { cache, files, clock } = await opened(4, { failuresMax: 100 });
    files.fault = failing('ENOSPC', 'write');
    expect(await cache.put(other, 0, bytesOf(other, 0, other.bytes))).toBe(0);
    files.fault = () => undefined;
    clock.ms += 60_000;
    expect(await cache.warm(object, fetchOf(object).fetch)).toBe(0);
    clock.ms += 600_000;
    expect(await cache.warm(object, fetchOf(object).fetch)).toBe(object.bytes);
  });

  it('does not fetch more than it is asked for while nothing is kept', async () => {
    const { cache, files } = await opened(16, { failuresMax: 1 });
    files.fault = failing('ENOSPC', 'write');
    await cache.put(object, 0, bytesOf(object, 0, PAGE));
    expect(cache.stats().state).toBe('read-only');
    const { fetch, asked } = fetchOf(object);
    await cache.read(object, 100, 10, fetch);
    expect(await cache.warm(object, fetch)).toBe(0);
    expect(asked).toEqual([[100, 10]]);
  });
});

describe('a broken disk', () => {
  it('stops reads, is told once, and goes on where it was when it works again', async () => {
    const { cache, files, clock, kinds } = await opened(16);
    await cache.put(object, 0, bytesOf(object, 0, object.bytes));
    files.fault = failing('EIO', 'read', 'write', 'links');
    const { fetch } = fetchOf(object);
    for (let round = 0; round < 20; round += 1) {
      expectBytes(await cache.read(object, 5, 100, fetch), bytesOf(object, 5, 100));
      expect(await cache.get(object, PAGE, 100)).toBeUndefined();
      await cache.settled();
    }
    expect(cache.stats()).toMatchObject({ state: 'off' });
    expect(kinds()).toEqual(['reads-stopped']);
    files.fault = () => undefined;
    clock.ms += 30_000;
    expectBytes(await cache.get(object, 3 * PAGE, PAGE), bytesOf(object, 3 * PAGE, PAGE));
    await cache.put(other, 0, bytesOf(other, 0, other.bytes));
    expect(kinds()).toEqual(['reads-stopped', 'reads-resumed']);
    expect(cache.stats().state).toBe('on');
  });

  it('whose tags can still be read stops reads all the same', async () => {
    const { cache, files, kinds } = await opened(16);
    await cache.put(object, 0, bytesOf(object, 0, object.bytes));
    files.fault = (call, position) => (call === 'read' && wayAt(position) >= 0 ? 'EIO' : undefined);
    const { fetch } = fetchOf(object);
    for (let round = 0; round < 10; round += 1) {
      expectBytes(await cache.read(object, 5, 100, fetch), bytesOf(object, 5, 100));
      await cache.settled();
    }
    expect(cache.stats()).toMatchObject({ state: 'off', failures: 3 });
    expect(kinds()).toEqual(['reads-stopped']);
  });

  it('is not said to work for a page that was under way when reads stopped', async () => {
    const { cache, files, clock, kinds } = await opened(16);
    await cache.put(object, 0, bytesOf(object, 0, object.bytes));
    const gate = gateAt('read', files);
    const early = cache.get(object, 0, 10);
    await gate.reached;
    files.gate = () => Promise.resolve();
    const good = [-1, wayOf(files, object, 0)];
    files.fault = (call, position) =>
      call === 'read' && !good.includes(wayAt(position)) ? 'EIO' : undefined;
    for (const page of [1, 2, 3]) await cache.get(object, page * PAGE, 10);
    gate.open();
    expectBytes(await early, bytesOf(object, 0, 10));
    clock.ms += 30_000;
    await cache.get(other, 0, 10);
    expect(kinds()).toEqual(['reads-stopped']);
  });

  it('with one bad spot is left alone there', async () => {
    const { cache, files, kinds } = await opened(16);
    await cache.put(object, 0, bytesOf(object, 0, object.bytes));
    const bad = wayOf(files, object, 2);
    files.fault = (call, position) => (call === 'read' && wayAt(position) === bad ? 'EIO' : undefined);
    for (let round = 0; round < 10; round += 1) {
      for (let offset = 0; offset < object.bytes; offset += PAGE) {
        const found = await cache.get(object, offset, PAGE);
        if (found !== undefined) expectBytes(found, bytesOf(object, offset, PAGE));
      }
    }
    expect(cache.stats()).toMatchObject({ failures: 1, hits: 30, state: 'on' });
    expect(kinds()).toEqual([]);
  });

  it('with one spot that cannot be written uses the others', async () => {
    const { cache, files, kinds } = await opened(16);
    let bad: number | undefined;
    files.fault = (call, position) =>
      call === 'write' && wayAt(position) >= 0 && wayAt(position) === (bad ??= wayAt(position))
        ? 'EIO'
        : undefined;
    for (let round = 0; round < 5; round += 1) {
      await cache.put(object, 0, bytesOf(object, 0, object.bytes));
    }
    expectBytes(await cache.get(object, 0, object.bytes), bytesOf(object, 0, object.bytes));
    expect(cache.stats().failures).toBe(1);
    expect(kinds()).toEqual([]);
  });

  it('that returns less than it should is a miss', async () => {
    const { cache, files } = await opened(16);
    await cache.put(object, 0, bytesOf(object, 0, object.bytes));
    files.fault = (call) => (call === 'read' ? { bytes: 100 } : undefined);
    expectBytes(await cache.get(object, 0, 50), bytesOf(object, 0, 50));
    files.fault = (call) => (call === 'read' ? { bytes: 0 } : undefined);
    expect(await cache.get(object, 0, 50)).toBeUndefined();
  });

  it('that writes a little at a time writes all', async () => {
    const { cache, files } = await opened(16);
    files.fault = (call) => (call === 'write' ? { bytes: 1000 } : undefined);
    await cache.put(object, 0, bytesOf(object, 0, object.bytes));
    expectBytes(await cache.get(object, 0, object.bytes), bytesOf(object, 0, object.bytes));
  });
});

describe('a directory', () => {
  it.each(['EROFS', 'EACCES', 'ENOSPC', 'EIO', 'ENOTDIR'])(
    'in which nothing can be made (%s) is no cache, told once, until it can',
    async (code) => {
      const files = new MemoryFiles();
      files.fault = failing(code, 'makeDirectory', 'write', 'list');
      const { cache, clock, kinds } = await opened(16, {}, files);
      for (let round = 0; round < 5; round += 1) {
        expectBytes(await cache.read(object, 0, 10, fetchOf(object).fetch), bytesOf(object, 0, 10));
        clock.ms += 20_000;
      }
      expect(kinds()).toEqual(['reads-stopped', 'writes-stopped']);
      files.fault = () => undefined;
      clock.ms += 30_000;
      await cache.put(object, 0, bytesOf(object, 0, object.bytes));
      expectBytes(await cache.get(object, 0, 10), bytesOf(object, 0, 10));
      expect(kinds().slice(2)).toEqual(['reads-resumed', 'writes-resumed']);
    },
  );

  it('that can only be read serves what is in it', async () => {
    const { files } = await filledAndReadOnly('EROFS');
    const { cache, kinds } = await opened(16, {}, files);
    expectBytes(await cache.get(object, 0, object.bytes), bytesOf(object, 0, object.bytes));
    expect(await cache.put(other, 0, bytesOf(other, 0, other.bytes))).toBe(0);
    expect(await cache.put(other, 0, bytesOf(other, 0, other.bytes))).toBe(0);
    expect(kinds()).toEqual(['writes-stopped']);
    expect(cache.stats().state).toBe('read-only');
  });

  it('that could only be read is written to once it can be, and what was removed stays so', async () => {
    const { files, open } = await filledAndReadOnly('EACCES');
    const { cache, clock, kinds } = await opened(16, {}, files);
    for (let round = 0; round < 3; round += 1) {
      expect(await cache.put(other, 0, PAGE_OF_OTHER)).toBe(0);
      clock.ms += 30_000;
    }
    await cache.delete(object);
    expect(kinds()).toEqual(['writes-stopped']);

    files.open = open;
    clock.ms += 30_000;
    expect(await cache.put(other, 0, PAGE_OF_OTHER)).toBe(PAGE);
    expectBytes(await cache.get(other, 0, PAGE), PAGE_OF_OTHER);
    expect(await cache.get(object, 0, PAGE)).toBeUndefined();
    expect(kinds()).toEqual(['writes-stopped', 'writes-resumed']);
    expect(files.openFiles).toBe(1);
  });

  it('that was emptied under the cache is made again', async () => {
    const { cache, files, clock, kinds } = await opened(16);
    await cache.put(object, 0, bytesOf(object, 0, object.bytes));
    await files.remove('/cache/pages.clortho-cache');
    expectBytes(await cache.get(object, 0, 10), bytesOf(object, 0, 10));
    expect(await cache.put(other, 0, bytesOf(other, 0, other.bytes))).toBe(0);
    clock.ms += 30_000;
    expect(await cache.put(other, 0, bytesOf(other, 0, other.bytes))).toBe(other.bytes);
    expect(await cache.get(object, 0, 10)).toBeUndefined();
    expect(kinds()).toEqual(['reads-stopped', 'writes-stopped', 'reads-resumed', 'writes-resumed']);
    expect(files.openFiles).toBe(1);
  });
});
