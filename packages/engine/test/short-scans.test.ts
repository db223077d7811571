/** What short scans leave behind: once they have ended, and once V8 has seen many long ones; see decisions 0037 and 0043. */
import { execFileSync } from 'node:child_process';
import { fileURLToPath } from 'node:url';
import { expect, it } from 'vitest';

function printedBy(name: string, ...flags: string[]): number {
  const script = fileURLToPath(new URL(`support/${name}`, import.meta.url));
  return Number(execFileSync(process.execPath, ['--expose-gc', ...flags, script], { encoding: 'utf8' }));
}

it('short scans leave next to nothing in old space, however long those before them or their rows have lasted', () => {
  const bytes = printedBy('long-and-short-scans.js', '--min-semi-space-size=1', '--max-semi-space-size=1');
  // One literal that lasts makes it 170 and more.
  expect(bytes).toBeLessThan(100);
});

it('a scan that has ended lets go of what it had gathered', () => {
  expect(printedBy('ended-scans.js')).toBeLessThan(16 * 1024);
});
