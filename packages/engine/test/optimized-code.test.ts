/** What V8 has optimized is still there after a rest; see decision 0135. */
import { execFileSync } from 'node:child_process';
import { fileURLToPath } from 'node:url';
import { expect, it } from 'vitest';

/** Shapes go with the first collection, as they do in a process that rests; the same functions are optimized in every run. */
const FLAGS = ['--expose-gc', '--retain-maps-for-n-gc=0', '--no-concurrent-recompilation'];

/** Returns the names of the functions that lose their code once calls of a kind have ended. */
function lostAfter(kind: string): string[] {
  const script = fileURLToPath(new URL('support/work-and-rest.js', import.meta.url));
  const trace = execFileSync(process.execPath, [...FLAGS, script, kind], { encoding: 'utf8' });
  return [...trace.matchAll(/<SharedFunctionInfo ?([^>]*)>.*weak objects/g)].map(([, name]) => String(name));
}

it('a class that keeps no shape costs its code, and the trace shows that', () => {
  expect(lostAfter('fleeting')).toContain('fleeting');
});

it.each(['put', 'get', 'getMany', 'scan', 'chunks', 'history', 'transact'])(
  'a full collection between calls takes no optimized code away: %s',
  (kind) => {
    expect(lostAfter(kind)).toEqual([]);
  },
);
