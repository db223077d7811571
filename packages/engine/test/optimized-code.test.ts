/** What V8 has optimized is still there after a rest; see decision 0135. */
import { execFileSync } from 'node:child_process';
import { fileURLToPath } from 'node:url';
import { expect, it } from 'vitest';

/** Shapes go with the first collection, as they do in a process that rests; the same functions are optimized in every run. */
const FLAGS = ['--expose-gc', '--retain-maps-for-n-gc=0', '--no-concurrent-recompilation'];

function printedBy(name: string, flags: readonly string[], ...words: string[]): string {
  const script = fileURLToPath(new URL(`support/${name}`, import.meta.url));
  return execFileSync(process.execPath, [...flags, script, ...words], { encoding: 'utf8' });
}

/** Returns the names of the functions that lose their code once calls of a kind have ended. */
function lostAfter(kind: string): string[] {
  const trace = printedBy('work-and-rest.js', FLAGS, kind);
  return [...trace.matchAll(/<SharedFunctionInfo ?([^>]*)>.*weak objects/g)].map(([, name]) => String(name));
}

it('a class that keeps no shape costs its code, and the trace shows that', () => {
  expect(lostAfter('fleeting')).toContain('fleeting');
});

it.each(['put', 'write', 'get', 'getMany', 'scan', 'chunks', 'history', 'transact'])(
  'a full collection between calls takes no optimized code away: %s',
  (kind) => {
    expect(lostAfter(kind)).toEqual([]);
  },
);

it('a succession takes no code away that uses arrays, as `fill` does', () => {
  const isLost = (...words: string[]): boolean =>
    /<SharedFunctionInfo bystander>.*prototype chain changed/.test(
      printedBy('merge-and-succeed.js', FLAGS, ...words),
    );
  expect([isLost(), isLost('fill')]).toEqual([false, true]);
});

it.each(['--async-context-frame', '--no-async-context-frame'])(
  'no blank keeps the request in which it was made: %s',
  (flag) => {
    expect(printedBy('first-request.js', ['--expose-gc', flag])).toBe('collected');
  },
);
