/** Registers read from the file itself: what LMDB would have said, or nothing. */
import { mkdtemp, readFile, rm, writeFile } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { dirname, join } from 'node:path';
import { systemClock } from '@clortho/base';
import * as fc from 'fast-check';
import { describe, expect, it, onTestFinished } from 'vitest';
import { decodeEnvelope } from '../../src/envelope.ts';
import { databaseKey } from '../../src/lmdb/database-keys.ts';
import { lmdbRegisterStore } from '../../src/lmdb/lmdb.ts';
import { RegisterFile } from '../../src/lmdb/register-file.ts';
import type { Register, RegisterStore } from '../../src/register-store.ts';

async function newStore(): Promise<{ readonly store: RegisterStore; readonly path: string }> {
  const directory = await mkdtemp(join(tmpdir(), 'clortho-registers-'));
  onTestFinished(() => rm(directory, { recursive: true, force: true }));
  const store = await lmdbRegisterStore(directory, { create: true });
  onTestFinished(() => store.close());
  return { store, path: join(directory, 'registers.mdb') };
}

async function readAll(
  file: RegisterFile,
  keys: readonly string[],
): Promise<(Register | undefined)[] | undefined> {
  const found = await file.read(keys.map(databaseKey));
  return found?.map((bytes, at) => (bytes === null ? undefined : decodeEnvelope(keys[at] as string, bytes)));
}

/** To compare long values as text is a hundred times faster. */
function asText(register: Register | undefined): string {
  if (register === undefined) return 'none';
  return `${register.version} ${Buffer.from(register.value).toString('latin1')}`;
}

const keys = fc.array(fc.string({ minLength: 1, maxLength: 200 }), { minLength: 30, maxLength: 90 });

describe('a file of registers', () => {
  it('tells what LMDB tells, whatever their number and size', async () => {
    const { store, path } = await newStore();
    const file = new RegisterFile(path);
    const known = new Map<string, number>();
    await fc.assert(
      fc.property(keys, fc.integer({ min: 0, max: 9000 }), async (drawn, bytes) => {
        const distinct = [...new Set(drawn)];
        const value = new Uint8Array(bytes).fill(bytes);
        await store.compareAndSwap(distinct.map((key) => ({ key, expect: known.get(key) ?? 0, value })));
        for (const key of distinct) known.set(key, (known.get(key) ?? 0) + 1);
        const asked = [...known.keys()].slice(-60).concat('absent', '\u{10ffff}');
        expect((await readAll(file, asked))?.map(asText)).toEqual((await store.read(asked)).map(asText));
      }),
      { numRuns: 60 },
    );
    expect(known.size).toBeGreaterThan(1000);
  });

  it('tells one moment, and never an older one, while it is written to', async () => {
    const { store, path } = await newStore();
    const pair = ['left', 'right'];
    const padding = 'x'.repeat(180);
    // Enough of them that a page is not where it was before.
    for (let at = 0; at < 40; at += 1)
      await store.compareAndSwap(
        Array.from({ length: 50 }, (_, one) => ({
          key: `${at}/${one}/${padding}`,
          expect: 0,
          value: new Uint8Array(99),
        })),
      );
    let isOver = false;
    const write = async (): Promise<void> => {
      for (let expect = 0; !isOver; expect += 1)
        await store.compareAndSwap(
          pair.map((key) => ({ key, expect, value: new Uint8Array(expect % 9000).fill(expect) })),
        );
    };
    const writing = write();
    const file = new RegisterFile(path);
    let newest = 0;
    let answers = 0;
    const end = systemClock.monotonic() + 1500;
    // On a busy machine, reads meet commits more often than not, and it takes longer.
    while (systemClock.monotonic() < end || answers <= 50 || newest <= 50) {
      const found = await readAll(file, pair);
      if (found === undefined) continue;
      const [left, right] = found;
      expect(left?.version).toBe(right?.version);
      expect(asText(left)).toBe(asText(right));
      expect(left?.version ?? 0).toBeGreaterThanOrEqual(newest);
      newest = left?.version ?? 0;
      answers += 1;
    }
    isOver = true;
    await writing;
    // Whatever it met, it finds its way back.
    expect((await readAll(file, pair))?.[0]?.version).toBeGreaterThanOrEqual(newest);
  });

  it('tells nothing of a commit that readers of LMDB do not see yet', async () => {
    const { store, path } = await newStore();
    const commit = (expected: number): Promise<unknown> =>
      store.compareAndSwap([{ key: 'a', expect: expected, value: new Uint8Array(9) }]);
    await commit(0);
    const mark = join(dirname(path), 'registers.commit');
    const before = await readFile(mark);
    await commit(1);
    const file = new RegisterFile(path);
    expect((await readAll(file, ['a']))?.[0]?.version).toBe(2);
    const after = await readFile(mark);
    // As if the writer had stopped between the file and its mark.
    await writeFile(mark, before);
    expect(await readAll(file, ['a'])).toBeUndefined();
    await writeFile(mark, after);
    expect((await readAll(file, ['a']))?.[0]?.version).toBe(2);
    await rm(mark);
    expect(await readAll(file, ['a'])).toBeUndefined();
  });

  it('gives no answer, or the right one, if it is damaged, cut short, foreign or not there', async () => {
    const { store, path } = await newStore();
    const names = Array.from({ length: 80 }, (_, at) => `register/${at}`);
    await store.compareAndSwap(names.map((key, at) => ({ key, expect: 0, value: new Uint8Array(100 * at) })));
    const right = (await store.read(names)).map(asText);
    const bytes = await readFile(path);
    const other = `${path}.damaged`; // The mark is of the directory.
    const isSafe = async (): Promise<void> => {
      const found = await new RegisterFile(other).read(names.map(databaseKey));
      for (const [at, value] of (found ?? []).entries()) {
        // The envelope tells a wrong value from the right one.
        const decode = (): Register | undefined =>
          value === null ? undefined : decodeEnvelope(names[at] as string, value);
        try {
          const register = decode();
          if (register !== undefined) expect(asText(register)).toBe(right[at]);
        } catch (error) {
          expect(error).toMatchObject({ code: 'CLORTHO_CORRUPT' });
        }
      }
    };
    await fc.assert(
      fc.property(fc.nat(bytes.length - 1), fc.integer({ min: 1, max: 255 }), async (at, change) => {
        const damaged = new Uint8Array(bytes);
        damaged[at] = (damaged[at] as number) ^ change;
        await writeFile(other, damaged);
        await isSafe();
      }),
      { numRuns: 300 },
    );
    for (const length of [0, 100, 4096, 8191, 8192, 12_288, bytes.length - 4096]) {
      await writeFile(other, bytes.subarray(0, length));
      await isSafe();
    }
    await writeFile(other, 'not a database'.repeat(1000));
    expect(await new RegisterFile(other).read([databaseKey('a')])).toBeUndefined();
    expect(await new RegisterFile(`${path}.absent`).read([databaseKey('a')])).toBeUndefined();
  });
});
