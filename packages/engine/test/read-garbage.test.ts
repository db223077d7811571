/** What reads leave to the garbage collector; see decisions 0037, 0043, 0045, 0127 and 0128. */
import { execFileSync } from 'node:child_process';
import { fileURLToPath } from 'node:url';
import { expect, it } from 'vitest';

const LITTLE_NEW_SPACE = ['--min-semi-space-size=1', '--max-semi-space-size=1'];

/** `command` is the name of a script, and its arguments. */
function printedBy(command: string, ...flags: string[]): number {
  const [name, ...words] = command.split(' ');
  const script = fileURLToPath(new URL(`support/${name}`, import.meta.url));
  return Number(
    execFileSync(process.execPath, ['--expose-gc', ...flags, script, ...words], { encoding: 'utf8' }),
  );
}

it.each(['asOf', 'atLeast', 'signal', 'getMany'])(
  'reads leave next to nothing in old space, however long those before them have waited: %s',
  (kind) => {
    // Their options as a literal make it 70 and more.
    expect(printedBy(`slow-and-quick-reads.js ${kind}`, ...LITTLE_NEW_SPACE)).toBeLessThan(25);
  },
);

it('an arrayOfLength is made young, however long those before it have lasted', () => {
  // With `new Array` it is about 90. That a getMany uses it, the test above shows in one process of ten only.
  expect(printedBy('kept-arrays.js', ...LITTLE_NEW_SPACE)).toBeLessThan(25);
});

it.each(['family', 'history', 'prune', 'transact'])(
  'options are copied without a new shape for every call: %s',
  (kind) => {
    // With a property added behind a spread it is 200 and more, on Node 20.
    expect(printedBy(`calls-with-options.js ${kind}`)).toBeLessThan(50);
  },
);

it('short scans leave next to nothing in old space, however long those before them or their rows have lasted', () => {
  const bytes = printedBy('long-and-short-scans.js', ...LITTLE_NEW_SPACE);
  // One literal that lasts makes it 170 and more.
  expect(bytes).toBeLessThan(100);
});

it('a scan that has ended lets go of what it had gathered', () => {
  expect(printedBy('ended-scans.js')).toBeLessThan(16 * 1024);
});

it('a scan holds no more of a large store than of a small one', () => {
  // Of 64 MiB.
  expect(printedBy('running-scan.js')).toBeLessThan(8 * 2 ** 20);
});

it('dead chunks are collected young, before they are enough to begin a full collection', () => {
  const bytes = printedBy('dead-chunks.js', '--min-semi-space-size=16', '--max-semi-space-size=16');
  // They are 5 MiB; without ballast, 70.
  expect(bytes).toBeLessThan(16 * 2 ** 20);
});

it('the ballast of chunks does not outlive a full collection that is under way', () => {
  expect(printedBy('marked-chunks.js', '--stress-incremental-marking')).toBeLessThan(2 ** 20);
});
