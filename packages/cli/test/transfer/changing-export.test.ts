/** An export is read twice. Whatever happens to it in between, no row is written that was not checked. */
import { readFile, rename, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { open } from '@clortho/engine';
import { expect, test } from 'vitest';
import { exportFile, exportSsts } from '../../src/transfer/export-store.ts';
import { importRows } from '../../src/transfer/import-store.ts';
import { checkExport } from '../../src/transfer/read-export.ts';
import { LineSealer } from '../../src/transfer/sealed-lines.ts';
import { withDirectory } from '../cli.ts';
import { call } from '../in-process.ts';

/** They take three MiB. */
const ROWS = 3000;
const VALUE_BYTES = 1000;

async function write(
  path: string,
  letter: string,
  rows = ROWS,
  exporter: typeof exportFile | typeof exportSsts = exportFile,
) {
  await using store = await open('memory:', { time: 'external', compaction: 'manual' });
  const value = letter.repeat(VALUE_BYTES);
  const put = (_: unknown, row: number) => ({ type: 'put' as const, key: `k${1000 + row}`, value });
  await store.write(Array.from({ length: rows }, put), { timestamp: 1 });
  await exporter(store, path, {});
}

/** Imports what was checked before `change`, which has to fail. Returns the message, and how many rows are there: all as they were checked. */
async function importAfter(path: string, change: () => Promise<void>): Promise<[string, number]> {
  const checked = await checkExport(path);
  await change();
  await using store = await open('memory:', { compaction: 'manual' });
  const error = await importRows(store, checked, { batchRows: 100, onProgress: () => undefined }).catch(
    (thrown: unknown) => thrown,
  );
  expect(error).toMatchObject({ code: 'CLORTHO_CORRUPT' });
  let rows = 0;
  for await (const { value } of store.scan()) {
    expect(Buffer.from(value).toString()).toBe('a'.repeat(VALUE_BYTES));
    rows += 1;
  }
  return [(error as Error).message, rows];
}

test.each([0.1, 0.5, 0.999])('a value changes at %f of the file', (share) =>
  withDirectory(async (directory) => {
    const path = join(directory, 'out');
    await write(path, 'a');
    const bytes = await readFile(path);
    bytes.write('b', bytes.indexOf('aaaa', Math.floor(share * bytes.length)));
    const [message, rows] = await importAfter(path, () => writeFile(path, bytes));
    expect(message).toContain('it has changed since it was checked');
    expect(/ imported=(\d+)$/.exec(message)?.[1] ?? '0').toBe(String(rows));
    expect(rows > 0).toBe(share > 0.1);
  }),
);

test.each([1, ROWS, 2 * ROWS])('another export of %i rows takes its place', (rows) =>
  withDirectory(async (directory) => {
    const [path, other] = [join(directory, 'out'), join(directory, 'other')];
    await write(path, 'a');
    await write(other, 'b', rows);
    expect(await importAfter(path, () => rename(other, path))).toEqual([
      expect.stringContaining('it has changed'),
      0,
    ]);
  }),
);

test('rows are added, and sealed', () =>
  withDirectory(async (directory) => {
    const path = join(directory, 'out');
    await write(path, 'a', 2);
    const lines = (await readFile(path, 'utf8')).trimEnd().split('\n').slice(0, -1);
    const more = { family: 'default', key: 'z', value: 'b', timestamp: 1 };
    const sealer = new LineSealer();
    const text = [...lines.map((line) => JSON.parse(line)), more].map((value) => sealer.add(value));
    await importAfter(path, () => writeFile(path, text.join('') + sealer.seal()));
  }));

test('a file with the same keys and size takes the place of one that is listed', () =>
  withDirectory(async (directory) => {
    const [path, other] = [join(directory, 'out'), join(directory, 'other')];
    await write(path, 'a', 10, exportSsts);
    await write(other, 'b', 10, exportSsts);
    expect(
      await importAfter(path, () => rename(join(other, '000001.sst'), join(path, '000001.sst'))),
    ).toEqual(['the export is damaged, the file is another one: file=000001.sst', 0]);
  }));

test('a line that is null is no row, and standard input no export', () =>
  withDirectory(async (directory) => {
    const [path, url] = [join(directory, 'out'), `file:${directory}/store`];
    await write(path, 'a', 1);
    const [header] = (await readFile(path, 'utf8')).split('\n');
    await writeFile(path, `${header}\nnull\n`);
    expect((await call(['import', path, '--url', url])).error).toContain('not a row');
    expect(await call(['import', '-', '--url', url])).toMatchObject({
      code: 2,
      error: expect.stringContaining('an export is read twice'),
    });
  }));
