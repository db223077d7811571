/** What the early seeks of a lookup load. */
import { encodeUtf8, systemClock } from '@clortho/base';
import type { FileEntry } from '@clortho/manifest';
import { encodeSst, MERGE, NEVER } from '@clortho/sst';
import { expect, it } from 'vitest';
import { EarlySeeks } from '../../src/read/early-seeks.ts';
import { newTables } from '../support/new-tables.ts';

it.each([
  ['b', 1],
  ['a', 0],
])(
  'a block that begins with b is loaded for no key below it, whatever a filter says: %s',
  async (key, loads) => {
    const row = { key: encodeUtf8('b'), timestamp: 1, kind: MERGE, value: new Uint8Array(100) } as const;
    const { bytes: content, summary } = encodeSst([row], { filter: { family: 'none' } });
    const { bytes, tailBytes, blocks, rows, merges } = summary;
    const file = { id: 'file', content, bytes, tailBytes, blocks, rows, merges } as FileEntry;
    const tables = newTables(1024 * 1024, 1024 * 1024);
    await tables.openings.open(file);
    const seeks = new EarlySeeks(tables, encodeUtf8(key), { low: 0, high: 0 }, NEVER);
    seeks.begin(file, [file], 1, undefined);
    await systemClock.sleep(0);
    seeks.end();
    expect(tables.blocks.stats.loads).toBe(loads);
  },
);
