/** What open files leave behind. */
import { encodeUtf8 } from '@clortho/base';
import type { FileEntry } from '@clortho/manifest';
import { encodeBatch, encodeSst, PUT, type Row } from '@clortho/sst';
import { expect, it } from 'vitest';
import { newTables } from '../support/new-tables.ts';

it('files that are neither listed nor open are forgotten once they are many; the others keep their blocks', async () => {
  const key = encodeUtf8('key');
  const { bytes: content, summary } = encodeBatch([{ key, timestamp: 1, kind: PUT, value: key }]);
  const tables = newTables(64 * 1024 * 1024, 100_000);
  const findsItsBlock = async (id: string): Promise<boolean> => {
    const file = { id, content, bytes: content.length, tailBytes: summary.tailBytes, blocks: 1 } as FileEntry;
    const before = tables.blocks.stats.entries;
    await (await tables.openings.open(file)).get(key);
    return tables.blocks.stats.entries === before;
  };
  for (let id = 0; id < 2000; id += 1) await findsItsBlock(`${id}`);
  tables.forgetStrays(() => new Set(['500']));
  expect(await findsItsBlock('1999')).toBe(true);
  expect(await findsItsBlock('500')).toBe(true);
  expect(await findsItsBlock('501')).toBe(false);
});

/** Returns the entry of a file that brings so many blocks along. */
function fileOf(id: string, blocks: number): FileEntry {
  const value = new Uint8Array(2000);
  const rows = Array.from(
    { length: blocks },
    (_, row): Row => ({ key: Uint8Array.of(row), timestamp: 1, kind: PUT, value }),
  );
  const { bytes: content, summary } = encodeSst(rows, { blockBytes: 1024 });
  return {
    id,
    content,
    bytes: content.length,
    tailBytes: summary.tailBytes,
    blocks: summary.blocks,
  } as FileEntry;
}

it('to have a file opened ahead again and again does not make it outlast others', async () => {
  const tables = newTables(1 << 20, 100_000);
  const file = fileOf('ahead', 1);
  await tables.openings.open(file);
  for (let load = 0; load < 5; load += 1) tables.openings.openAhead(file, undefined);
  for (let id = 0; id < 200; id += 1) await tables.openings.open(fileOf(`${id}`, 1));
  expect(tables.get(file)).toBeUndefined();
});

it('no more files are opened again than stay open, a few at a time, and none once that is called off', async () => {
  const tables = newTables(64 << 20, 200_000);
  const files = Array.from({ length: 200 }, (_, id) => fileOf(`${id}`, 4));
  const stop = new AbortController();
  const calledOff = tables.openings.reopen(files, stop.signal);
  stop.abort();
  await calledOff;
  const { loads } = tables.openFiles.stats;
  expect(loads).toBe(8);
  tables.clear();
  await tables.openings.reopen(files, new AbortController().signal);
  expect(tables.isRead(files[8] as FileEntry)).toBe(true);
  expect(tables.openFiles.stats.loads - loads).toBe(files.filter((file) => tables.isRead(file)).length);
});
