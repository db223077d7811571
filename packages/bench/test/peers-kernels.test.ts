/** Kernels bound a store only if they do what they say. */
import { existsSync, mkdtempSync, readdirSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { randomBelow, seededRandom } from '@clortho/base';
import { expect, it, onTestFinished } from 'vitest';
import type { Key, Opening } from '../src/peers/driver.ts';
import { importPeer, PEERS, peerNamed } from '../src/peers/peers.ts';
import { keyOfNumber, rowsheet, valueOfNumber } from '../src/peers/run/dataset.ts';
import { writeRows } from '../src/peers/run/write-rows.ts';

const sheet = rowsheet(8000, 'bytes', 1);

async function loaded(name: string): Promise<Opening> {
  const opening = { folder: mkdtempSync(join(tmpdir(), 'clortho-kernel-')), durable: true, keepMs: 1 };
  onTestFinished(() => rmSync(opening.folder, { recursive: true, force: true }));
  const driver = await (await importPeer(peerNamed(name)))({ ...opening, durable: false });
  await writeRows(driver, sheet, 1);
  await driver.close();
  return opening;
}

it.each(PEERS.filter(({ isKernel }) => isKernel))('$name reads what was loaded', async (peer) => {
  const driver = await (await importPeer(peer))(await loaded(peer.name));
  for (const { key, value } of sheet.rows(0, 100)) {
    const found = await (driver.read?.(key) ?? driver.get(key));
    expect(Buffer.from(found ?? []).equals(value)).toBe(true);
  }
  await driver.close();
});

it('merged-commits merges although nothing was due with its first commit', async () => {
  const { folder } = await loaded('merged-commits');
  expect(existsSync(join(folder, 'merged'))).toBe(true);
});

it('bare-runs has all rows after merges of merges', async () => {
  const opening = await loaded('bare-runs');
  const driver = await (await importPeer(peerNamed('bare-runs')))(opening);
  const more = rowsheet(6000, 'bytes', 2);
  for (let from = 0; from < more.entries; from += 100) await driver.write(more.rows(from, from + 100));
  for (const { key, value } of more.rows(0, more.entries))
    expect(Buffer.from((await driver.get(key)) ?? []).equals(value)).toBe(true);
  await driver.close();
  expect(readdirSync(join(opening.folder, 'merged')).some((name) => name.includes('-2.'))).toBe(true);
});

it.each(['bare-runs', 'placed-runs'])(
  '%s answers with the last of the rows that a group has of a key',
  async (name) => {
    const driver = await (await importPeer(peerNamed(name)))(await loaded(name));
    const random = seededRandom(1);
    const model = new Map<number, Buffer>();
    const puts = Array.from({ length: 500 }, () => {
      const number = randomBelow(random, 120);
      model.set(number, valueOfNumber(number, random));
      return driver.put(keyOfNumber(number, 'bytes'), model.get(number) as Buffer);
    });
    await Promise.all(puts);
    for (const [number, value] of model)
      expect(value.equals((await driver.get(keyOfNumber(number, 'bytes'))) as Uint8Array)).toBe(true);
    await driver.close();
  },
);

it('threaded-runs has made sorted files of what it acknowledges', async () => {
  const opening = await loaded('threaded-runs');
  const driver = await (await importPeer(peerNamed('threaded-runs')))(opening);
  const more = rowsheet(8000, 'bytes', 2);
  await driver.write(more.rows(0, more.entries));
  await driver.close();
  const runs = readdirSync(opening.folder).find((name) => name.startsWith('runs-')) as string;
  const files = await (await importPeer(peerNamed('bare-runs')))({
    ...opening,
    folder: join(opening.folder, runs),
  });
  for (const { key, value } of more.rows(0, more.entries))
    expect(Buffer.from((await files.get(key)) ?? []).equals(value)).toBe(true);
  await files.close();
});

it('indexed-commits answers with what was written last, from its index, across merges of merges', async () => {
  const opening = await loaded('merged-commits');
  const driver = await (await importPeer(peerNamed('indexed-commits')))(opening);
  const random = seededRandom(1);
  const model = new Map<number, Buffer>();
  const isMergedTwice = (): boolean =>
    readdirSync(join(opening.folder, 'merged')).some((name) => name.includes('-2.'));
  for (let commits = 0; commits < 60 || !isMergedTwice(); commits += 1) {
    const rows = Array.from({ length: 20 }, () => {
      const number = randomBelow(random, 300);
      const value = valueOfNumber(number, random);
      model.set(number, value);
      return { key: keyOfNumber(number, 'bytes'), value };
    });
    await driver.write(rows);
    for (const [number, value] of model) {
      const found = (await driver.get(keyOfNumber(number, 'bytes'))) as Uint8Array;
      expect(value.equals(found)).toBe(true);
      // What the index leaves to the store is a view of all rows.
      expect(found.buffer.byteLength).toBeLessThan(2 ** 20);
    }
  }
  await driver.close();
});

it('searched-scans gives the rows that the store does, across blocks and at the end', async () => {
  const driver = await (await importPeer(peerNamed('searched-scans')))(await loaded('clortho'));
  const hex = (bytes: Key): string => Buffer.from(bytes).toString('hex');
  const all: string[] = [];
  await driver.scan((key, value) => all.push(hex(key) + hex(value)));
  for (let first = 0; first < all.length; first += 37) {
    const rows: string[] = [];
    await driver.scanFrom(keyOfNumber(first, 'bytes'), 50, (key, value) => rows.push(hex(key) + hex(value)));
    expect(rows).toEqual(all.slice(first, first + 50));
  }
  await driver.close();
});
