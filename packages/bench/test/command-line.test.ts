/** The benchmarks as commands: asked for help, mistyped, interrupted. */
import { spawn, spawnSync } from 'node:child_process';
import { once } from 'node:events';
import { readdirSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { expect, test } from 'vitest';
import type { Report } from '../src/report/report.ts';
import { withTemporaryFolder } from '../src/workload/temporary-folder.ts';

const ENDLESS_RUN = `
  import { withTemporaryFolder } from '${new URL('../dist/workload/temporary-folder.js', import.meta.url).href}';
  await withTemporaryFolder(() => new Promise(() => setInterval(() => console.error('running'), 10)));`;

const mainOf = (name: string): string => fileURLToPath(new URL(`../dist/${name}/main.js`, import.meta.url));
const run = (name: string, ...words: string[]) =>
  spawnSync(process.execPath, [mainOf(name), ...words], { encoding: 'utf8' });

test.each([
  ['peers', /--only.*classic-level.*ycsb-b/s],
  ['steady', /--minutes N +10/],
])('the help of %s names what can be chosen', (name, wanted) => {
  expect(run(name, '--help')).toMatchObject({ status: 0, stdout: expect.stringMatching(wanted) });
});

test.each([
  ['peers', ['--typo']],
  ['peers', ['--only', 'typo']],
  ['peers', ['--peers', 'typo']],
  ['peers', ['--from', 'typo']],
  ['steady', ['--rows', 'typo']],
  ['turns', ['--only', 'get', '--against', './typo']],
])('%s %j is refused in one line', (name, words) => {
  const stderr = expect.stringMatching(/^.*typo.*\(see --help\)\n$/);
  expect(run(name, ...words)).toMatchObject({ status: 2, stderr });
});

test.each(['null', '{}', '{"lines":[],"skipped":[]}'])('%s is no earlier run that could pass', (json) =>
  withTemporaryFolder(async (folder) => {
    const path = join(folder, 'run.json');
    writeFileSync(path, json);
    expect(run('peers', '--check', '--from', path).status).toBe(2);
  }),
);

test.each([
  ['sst', '--rows 10000 --rounds 1'],
  ['compaction', '--rows 2000 --rounds 1'],
])('a short run of %s comes to its figures', { timeout: 120_000 }, (name, words) => {
  const { status, stdout, stderr } = run(name, '--json', ...words.split(' '));
  expect(status, stderr).toBe(0);
  const figures = (JSON.parse(stdout) as Report).sections.flatMap((section) => section.figures);
  expect(figures).not.toEqual([]);
  expect(figures.filter(({ value }) => !Number.isFinite(value))).toEqual([]);
});

test('a run that is interrupted leaves no folder behind', () =>
  withTemporaryFolder(async (folder) => {
    const env = { ...process.env, TMPDIR: folder };
    const child = spawn(process.execPath, ['--input-type=module', '-e', ENDLESS_RUN], { env });
    const exited = once(child, 'exit');
    await once(child.stderr, 'data');
    const during = readdirSync(folder);
    child.kill('SIGINT');
    expect(await exited).toEqual([null, 'SIGINT']);
    expect([during.length, readdirSync(folder)]).toEqual([1, []]);
  }));
