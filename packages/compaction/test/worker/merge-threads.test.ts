/** In a process of its own, on the built package: what goes wrong here ends it. */
import { execFile } from 'node:child_process';
import { promisify } from 'node:util';
import { expect, it } from 'vitest';

const SCRIPT = `(async () => {
  const { MergeThreads } = await import('${new URL('../../dist/worker/merge-threads.js', import.meta.url).href}');
  const endAfter = async (wait) => {
    const threads = await MergeThreads.start(1, 1, 512, () => undefined);
    const began = performance.now();
    await wait(threads.run({ job: { plan: { inputs: [] } }, port: new MessageChannel().port1 }));
    const ms = performance.now() - began;
    await threads.end();
    return ms;
  };
  const loadedMs = await endAfter((task) => task);
  const { existsSync, readdirSync, readlinkSync } = require('node:fs');
  const openFiles = () => (process.platform === 'win32' ? [] : readdirSync('/dev/fd').filter((fd) => existsSync('/dev/fd/' + fd)));
  const before = openFiles();
  for (let share = 0.6; share < 1; share += 0.04)
    await endAfter((task) => Promise.race([task, new Promise((resolve) => setTimeout(resolve, share * loadedMs))]));
  // What is left open stays so; any thread of the process may have a file open for a moment.
  const after = openFiles().filter((fd) => !before.includes(fd));
  await new Promise((resolve) => setTimeout(resolve, 100));
  const left = openFiles().filter((fd) => after.includes(fd));
  console.log('alive', ...left.map((fd) => (process.platform === 'linux' ? readlinkSync('/dev/fd/' + fd) : fd)));
})()`;

it('a thread that is ended while it loads does not take the process along, and leaves no file open', {
  timeout: 180_000,
}, async () => {
  const { stdout } = await promisify(execFile)(process.execPath, ['-e', SCRIPT]);
  expect(stdout).toBe('alive\n');
});
