import { execFile } from 'node:child_process';
import { mkdtemp, readdir, rm } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { promisify } from 'node:util';
import { expect, onTestFinished, test } from 'vitest';

// In a process of its own: the module takes `close` when it is loaded, and tests share modules.
test('a spare file is removed although the system reports an error on closing it', async () => {
  const directory = await mkdtemp(join(tmpdir(), 'clortho-spare-'));
  onTestFinished(() => rm(directory, { recursive: true }));
  const script = `
    import fs from 'node:fs';
    import { syncBuiltinESMExports } from 'node:module';
    const { close } = fs;
    fs.close = (descriptor, done) => close(descriptor, () => {
      console.log('failed');
      done(new Error('EIO'));
    });
    syncBuiltinESMExports();
    const { NewFiles } = await import(${JSON.stringify(new URL('../../dist/file/new-files.js', import.meta.url).href)});
    const files = new NewFiles({ uint32: () => 1 });
    files.prepare(${JSON.stringify(directory)});
    await files.close();`;
  const { stdout } = await promisify(execFile)(process.execPath, ['--input-type=module', '--eval', script]);
  expect([stdout, await readdir(directory)]).toEqual(['failed\n', []]);
});
