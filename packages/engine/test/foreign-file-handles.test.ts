/** Under Yarn's Plug'n'Play, `fs/promises` hands out file handles that cannot flush. */
import { open as openFile } from 'node:fs/promises';
import { join } from 'node:path';
import { writeSstFile } from '@clortho/sst';
import { expect, it, onTestFinished, vi } from 'vitest';
import { open } from '../src/index.ts';
import { temporaryDirectory } from './support/temporary-directory.ts';

it('a store and a file are made without `FileHandle.sync`', async () => {
  const directory = await temporaryDirectory();
  await using handle = await openFile(join(directory, 'any'), 'w');
  const sync = vi.spyOn(Object.getPrototypeOf(handle), 'sync');
  onTestFinished(() => sync.mockRestore());
  await using store = await open(`file:${join(directory, 'store')}`);
  await store.put('key', 'value');
  await writeSstFile(join(directory, 'empty.sst'), []);
  expect(sync).not.toHaveBeenCalled();
});
