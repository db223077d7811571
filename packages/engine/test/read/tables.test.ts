/** What open files leave behind. */
import { encodeUtf8 } from '@clortho/base';
import type { FileEntry } from '@clortho/manifest';
import { encodeBatch, PUT } from '@clortho/sst';
import { expect, it } from 'vitest';
import { newTables } from '../support/new-tables.ts';

it('files that are neither listed nor open are forgotten once they are many; the others keep their blocks', async () => {
  const key = encodeUtf8('key');
  const { bytes: content, summary } = encodeBatch([{ key, timestamp: 1, kind: PUT, value: key }]);
  const tables = newTables(64 * 1024 * 1024, 100_000);
  const findsItsBlock = async (id: string): Promise<boolean> => {
    const file = { id, content, bytes: content.length, tailBytes: summary.tailBytes, blocks: 1 } as FileEntry;
    const before = tables.blockStats.entries;
    await (await tables.open(file)).get(key);
    return tables.blockStats.entries === before;
  };
  for (let id = 0; id < 2000; id += 1) await findsItsBlock(`${id}`);
  tables.forgetStrays(() => new Set(['500']));
  expect(await findsItsBlock('1999')).toBe(true);
  expect(await findsItsBlock('500')).toBe(true);
  expect(await findsItsBlock('501')).toBe(false);
});
