import { execFile } from 'node:child_process';
import { existsSync } from 'node:fs';
import { promisify } from 'node:util';
import { expect, test } from 'vitest';

const BYTES = 256 * 2 ** 20;
/** For a process of its own: that of the tests may have as much to spare. */
const TWO_ROUNDS = `
  import { freeMemory } from '@clortho/base';
  import { measured } from './dist/peers/run/sample.js';
  const greedy = await measured(async () => freeMemory(new Uint8Array(${BYTES}).fill(1)) ?? 1);
  const next = await measured(async () => 1);
  process.stdout.write(String(greedy.rssBytes - next.rssBytes));
`;

test.skipIf(!existsSync('/proc/self/clear_refs'))(
  'memory that was given back before the end counts for its round, and not for the next',
  async () => {
    const { stdout } = await promisify(execFile)(
      process.execPath,
      ['--input-type=module', '-e', TWO_ROUNDS],
      {
        cwd: new URL('..', import.meta.url),
      },
    );
    expect(Number(stdout)).toBeGreaterThan(BYTES / 2);
  },
);
