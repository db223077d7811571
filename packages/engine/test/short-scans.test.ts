/** What short scans leave behind once V8 has seen many long ones; see decisions 0037 and 0043. */
import { execFileSync } from 'node:child_process';
import { fileURLToPath } from 'node:url';
import { expect, it } from 'vitest';

const script = fileURLToPath(new URL('support/long-and-short-scans.js', import.meta.url));

it('short scans leave next to nothing in old space, however long those before them or their rows have lasted', () => {
  const flags = ['--expose-gc', '--min-semi-space-size=1', '--max-semi-space-size=1'];
  const bytes = Number(execFileSync(process.execPath, [...flags, script], { encoding: 'utf8' }));
  // One literal that lasts makes it 170 and more.
  expect(bytes).toBeLessThan(100);
});
