import { mkdtemp, readdir, rm } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { seededRandom } from '@clortho/base';
import { expect, onTestFinished, test, vi } from 'vitest';
import { NewFiles } from '../../src/file/new-files.ts';

const failed = vi.hoisted(() => ({ closes: 0 }));

vi.mock('node:fs', async (original) => {
  const fs = await original<typeof import('node:fs')>();
  const close = (descriptor: number, done: (error: Error) => void): void => {
    failed.closes += 1;
    fs.close(descriptor, () => done(new Error('EIO')));
  };
  return { ...fs, close };
});

test('a spare file is removed although the system reports an error on closing it', async () => {
  const directory = await mkdtemp(join(tmpdir(), 'clortho-spare-'));
  onTestFinished(() => rm(directory, { recursive: true }));
  const files = new NewFiles(seededRandom(1));
  files.prepare(directory);
  await files.close();
  expect([failed.closes, await readdir(directory)]).toEqual([1, []]);
});
