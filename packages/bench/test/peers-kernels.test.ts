/** Kernels bound a store only if they do what they say. */
import { existsSync, mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect, it, onTestFinished } from 'vitest';
import type { Key, Opening } from '../src/peers/driver.ts';
import { importPeer, PEERS, peerNamed } from '../src/peers/peers.ts';
import { keyOfNumber, rowsheet } from '../src/peers/run/dataset.ts';
import { writeRows } from '../src/peers/run/write-rows.ts';

const sheet = rowsheet(8000, 'bytes', 1);

async function loaded(name: string): Promise<Opening> {
  const opening = { folder: mkdtempSync(join(tmpdir(), 'clortho-kernel-')), durable: true, keepMs: 1 };
  onTestFinished(() => rmSync(opening.folder, { recursive: true, force: true }));
  const driver = await (await importPeer(peerNamed(name)))(opening);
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
