import { once } from 'node:events';
import { writeFile } from 'node:fs/promises';
import { createServer } from 'node:net';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { clortho, jsonOf, withDirectory } from '../cli.ts';
import { type CallResult, call } from '../in-process.ts';

async function loadText(
  name: string,
  text: string | Buffer,
  ...parameters: string[]
): Promise<[CallResult, string]> {
  return withDirectory(async (directory) => {
    const url = `file:${directory}/store`;
    await call(['create', '--url', url]);
    await writeFile(join(directory, name), text);
    const loaded = await call(['load', join(directory, name), '--url', url, ...parameters]);
    const { out } = await call(['scan', '--url', url]);
    return [loaded, out];
  });
}

test('CSV with quotes, a byte-order mark and another delimiter', async () => {
  const text = '\ufeffid;name\n1;"Ann; ""A"""\n\n2;Bob\n';
  const [loaded, rows] = await loadText(
    'people.csv',
    text,
    '--key',
    'id',
    '--value',
    'name',
    '--delimiter',
    ';',
  );
  expect(loaded).toMatchObject({ code: 0, error: '' });
  expect(loaded.out).toMatch(/^2 rows in /);
  expect(rows).toBe('1\tAnn; "A"\n2\tBob\n');
});

test('NDJSON with values of any type', async () => {
  const text = '{"id":7,"tags":["x"]}\n{"id":"b","tags":null}\n';
  const [loaded, rows] = await loadText('rows.ndjson', text, '--key', 'id', '--value', 'tags', '--json');
  expect(jsonOf(loaded)).toMatchObject({ rows: 2 });
  expect(rows).toBe('7\t["x"]\nb\tnull\n');
});

test('NDJSON stays as it was written, and so do keys that a double cannot hold', async () => {
  const lines = ['{"id":"a","n":1234567890123456789}', '{"id":"b", "n": 1.0}'];
  const [, rows] = await loadText('rows.ndjson', lines.join('\n'), '--key', 'id');
  expect(rows).toBe(`a\t${lines[0]}\nb\t${lines[1]}\n`);
  const [, byNumber] = await loadText('rows.ndjson', lines.join('\n'), '--key', 'n', '--value', 'id');
  expect(byNumber).toBe('1\tb\n1234567890123456789\ta\n');
});

test.each([
  '0.12345678901234567891',
  '[{"a":12345678901.123456789}]',
  '1.00000000000000000001',
  '1e-400',
  '1e400',
  '1000000000000000000000',
])('a value of %s would be changed, and is taken as it was written', async (value) => {
  const [, rows] = await loadText(
    'rows.ndjson',
    `{"k":"a","v": ${value} ,"w":"\\""}`,
    '--key',
    'k',
    '--value',
    'v',
  );
  expect(rows).toBe(`a\t${value}\n`);
});

test('a key is not taken for rounded because another column is rounded to it', async () => {
  const [, rows] = await loadText(
    'rows.ndjson',
    '{"k":1.0,"v":1.00000000000000001}',
    '--key',
    'k',
    '--value',
    'v',
  );
  expect(rows).toBe('1\t1.00000000000000001\n');
});

test('a directory is no file to load', () =>
  withDirectory(async (directory) => {
    const { code, error } = await call([
      'load',
      directory,
      '--format',
      'csv',
      '--key',
      'k',
      '--url',
      'memory:',
    ]);
    expect([code, error]).toEqual([
      3,
      `clortho: the file cannot be read: file=${directory} error=EISDIR (CLORTHO_NOT_FOUND)\n`,
    ]);
  }));

test('numbers that keep their digits are taken, whatever other columns and strings hold', async () => {
  const line =
    '{"k":"a","v":[0.30000000000000004,1.50e-7,-0.100,0.0],"s":"\\" 0.10000000000000000001","n":2.00000000000000000001}';
  const [, rows] = await loadText('rows.ndjson', line, '--key', 'k', '--value', 'v');
  expect(rows).toBe('a\t[0.30000000000000004,1.5e-7,-0.1,0]\n');
});

test('a column that would be left out is refused, if it is wanted', async () => {
  const text = 'k,__proto__,v\na,1,2\n';
  const [refused] = await loadText('rows.csv', text, '--key', 'k');
  expect(refused).toMatchObject({ code: 2, error: expect.stringContaining('column=__proto__') });
  expect((await loadText('rows.csv', text, '--key', 'k', '--value', 'v'))[1]).toBe('a\t2\n');
});

test('standard input needs a format', () =>
  withDirectory(async (directory) => {
    const url = `file:${directory}`;
    await call(['create', '--url', url]);
    const input = '{"id":"a"}\n';
    expect((await clortho(['load', '-', '--key', 'id', '--url', url], { input })).code).toBe(2);
    expect(
      (await clortho(['load', '-', '--key', 'id', '--format', 'ndjson', '--url', url], { input })).code,
    ).toBe(0);
    expect((await call(['get', 'a', '--url', url])).out).toBe('{"id":"a"}\n');
  }));

test('a bad record names its line; batches before it are loaded', async () => {
  const text = '{"id":"a"}\n{"id":"b"}\nnot json\n';
  const [loaded, rows] = await loadText('rows.ndjson', text, '--key', 'id', '--batch', '1');
  expect(loaded).toMatchObject({
    code: 2,
    out: '',
    error: 'clortho: not JSON: line=3 loaded=2 (CLORTHO_INVALID)\n',
  });
  expect(rows).toBe('a\t{"id":"a"}\nb\t{"id":"b"}\n');
});

test('a missing column is named, with those that there are', async () => {
  const [loaded, rows] = await loadText('rows.csv', 'id,n\n1,2\n', '--key', 'nr');
  expect(loaded.code).toBe(2);
  expect(loaded.error).toContain('column=nr line=2 has=id, n');
  expect(rows).toBe('');
});

test('a missing file is not found', async () => {
  expect((await call(['load', '/no/such.csv', '--key', 'id', '--url', 'file:/nowhere'])).code).toBe(3);
});

test('a key that is null is refused', async () => {
  const [loaded, rows] = await loadText(
    'rows.ndjson',
    '{"id":null,"n":1}\n{"id":null,"n":2}\n',
    '--key',
    'id',
  );
  expect(loaded).toMatchObject({ code: 2, error: expect.stringContaining('column=id line=1') });
  expect(rows).toBe('');
});

test('lines of NDJSON end at line feeds, and at nothing else that JSON may have', async () => {
  const values = ['a\u2028b', 'a\u2029b', 'ü'.repeat(100_000), 'last'];
  const text = values.map((value, id) => JSON.stringify({ id, value }).replace(',', ',\r')).join('\r\n');
  const [loaded, rows] = await loadText('rows.ndjson', text, '--key', 'id', '--value', 'value');
  expect(loaded).toMatchObject({ code: 0, error: '' });
  expect(rows).toBe(values.map((value, id) => `${id}\t${value}\n`).join(''));
});

test('a file that is there and cannot be opened is an error in one line', () =>
  withDirectory(async (directory) => {
    const url = `file:${directory}/store`;
    await call(['create', '--url', url]);
    const file = join(directory, 'socket.csv');
    const server = createServer().listen(file);
    await once(server, 'listening');
    const { code, error } = await clortho(['load', file, '--key', 'id', '--url', url]);
    server.close();
    expect({ code, error }).toEqual({
      code: 3,
      error: `clortho: the file cannot be read: file=${file} error=ENXIO (CLORTHO_NOT_FOUND)\n`,
    });
  }));

test.each([
  ['rows.csv', 'id\nMeier\nMüller\nMöller\n'],
  ['rows.ndjson', '{"id":"Meier"}\n\n{"id":"Müller"}\n{"id":"Möller"}\n'],
])('%s in Latin-1 is refused: its keys would become one', async (name, text) => {
  const [loaded, rows] = await loadText(name, Buffer.from(text, 'latin1'), '--key', 'id');
  expect(loaded).toMatchObject({
    code: 2,
    error: expect.stringContaining('not UTF-8, convert it first: line=3'),
  });
  expect(rows).toBe('');
});

test.each([
  ['tabs in a .tsv', 'rows.tsv', 'id\tn\nü\t1\n'],
  ['lines that end in two ways', 'rows.csv', 'id,n\nü,1\r\n'],
  ['two columns of one name that are not wanted', 'rows.csv', 'id,n,x,x\nü,1,2,3\n'],
  ['UTF-16 with its mark', 'rows.csv', Buffer.from('\ufeffid,n\nü,1\n', 'utf16le')],
])('CSV with %s', async (_, name, text) => {
  expect((await loadText(name, text, '--key', 'id', '--value', 'n'))[1]).toBe('ü\t1\n');
});

test('two columns of one name are refused', async () => {
  const [loaded] = await loadText('rows.csv', 'id,n,n\n1,2,3\n', '--key', 'id');
  expect(loaded).toMatchObject({ code: 2, error: expect.stringContaining('column=n') });
});
