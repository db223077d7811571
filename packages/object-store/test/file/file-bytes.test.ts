/** A file system that takes long: its callers wait, and nobody else. */
import { execFileSync } from 'node:child_process';
import { randomBytes } from 'node:crypto';
import { closeSync, fstatSync, openSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { Worker } from 'node:worker_threads';
import { systemClock } from '@clortho/base';
import { expect, test } from 'vitest';
import { writeDurably } from '../../src/file/file-bytes.ts';
import { OpenFiles } from '../../src/file/open-files.ts';
import { temporaryDirectory } from '../fixture.ts';

const PART = 1024 * 1024;

test.each([
  [0, [0]],
  [PART, [PART]],
  [2 * PART + 1, [PART, 2 * PART, 2 * PART + 1]],
])(
  'a file of %i bytes is flushed in parts, so that others wait for one part at most',
  async (size, sizes) => {
    const path = join(await temporaryDirectory(), 'file');
    const bytes = randomBytes(size);
    const flushed: number[] = [];
    await writeDurably(openSync(path, 'wx'), bytes, async (file) => void flushed.push(fstatSync(file).size));
    expect(flushed).toEqual(sizes);
    expect(readFileSync(path).equals(bytes)).toBe(true);
  },
);

/** To open a pipe for reading takes until somebody writes to it. This worker does if the test itself is held up, and says so. */
const RESCUE = `
const { pipe, wasHeldUp } = require('node:worker_threads').workerData;
setTimeout(() => {
  wasHeldUp[0] = 1;
  require('node:fs').openSync(pipe, 'r+');
}, 3000);`;

test('a file that takes long to open holds up nobody but who reads it', async () => {
  const pipe = join(await temporaryDirectory(), 'pipe');
  execFileSync('sh', ['-c', 'mkfifo "$0"', pipe]);
  const wasHeldUp = new Uint8Array(new SharedArrayBuffer(1));
  const rescue = new Worker(RESCUE, { eval: true, workerData: { pipe, wasHeldUp } });
  const called = new OpenFiles(systemClock, () => pipe).read('key', {
    offset: 0,
    endOf: (size) => size,
    isPart: false,
  });
  await new Promise(setImmediate);
  expect(wasHeldUp[0]).toBe(0);
  const writer = openSync(pipe, 'r+');
  expect(await called).toHaveLength(0);
  closeSync(writer);
  await rescue.terminate();
});
