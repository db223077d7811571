import { execFileSync } from 'node:child_process';
import { once } from 'node:events';
import { open, truncate, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { openSource } from '../../src/input/open-source.ts';
import { type RecordFormat, readRecords } from '../../src/input/read-records.ts';
import { withDirectory } from '../cli.ts';

test.each<[RecordFormat, string]>([
  ['csv', 'v\n12345\n12345\n'],
  ['ndjson', '{"v":"12345"}\n{"v":"12345"}\n'],
])('of %s that shrinks while it is read, the record that was cut is not given out', (format, text) =>
  withDirectory(async (directory) => {
    const path = join(directory, 'rows');
    await writeFile(path, text);
    const { stream } = await openSource(path);
    await truncate(path, text.length - 3);
    const read = async (): Promise<void> => {
      for await (const { fields } of readRecords(stream, format, ',')) expect(fields).toEqual({ v: '12345' });
    };
    await expect(read()).rejects.toThrow('the file shrank while it was read');
  }),
);

test.skipIf(process.platform === 'win32')('a pipe is let go of although its writer keeps silent', () =>
  withDirectory(async (directory) => {
    const path = join(directory, 'pipe');
    execFileSync('mkfifo', [path]);
    const [writer, { stream, total }] = await Promise.all([open(path, 'w'), openSource(path)]);
    await writer.write('first');
    expect([String(await once(stream, 'data')), total]).toEqual(['first', undefined]);
    await once(stream.destroy(), 'close');
    await writer.close();
  }),
);
