/**
 * Uses every publishable package the way a stranger would: alone, from the tarball that would be published.
 *
 *     pack -+-> publint, attw
 *           +-> install, each in a project of its own -> run the README's first ```js example there
 *           +-> npm install, all of them in one project
 *
 * The projects lie in a temporary directory outside the workspace; all but the tarballs comes from the registry. The
 * projects of single packages are installed by pnpm without hoisting: a package finds there what it declares and
 * nothing else, while npm would put what its siblings need within its reach. An example may import the package and
 * what that declares; it passes when it exits with 0 within a minute and prints something. The engine is tried with its threads, and in a bundle,
 * as functions in a cloud are deployed: without a file but the bundle.
 *
 *     node scripts/packages.mjs [name …]          default: all; the packages must be built
 */
import { execFile } from 'node:child_process';
import {
  existsSync,
  mkdirSync,
  mkdtempSync,
  readdirSync,
  readFileSync,
  rmSync,
  writeFileSync,
} from 'node:fs';
import { availableParallelism, tmpdir } from 'node:os';
import { join } from 'node:path';
import { promisify } from 'node:util';
import { checkPackage, createPackageFromTarballData } from '@arethetypeswrong/core';
import { problemKindInfo } from '@arethetypeswrong/core/problems';
import { build } from 'esbuild';

const execute = promisify(execFile);

const EXAMPLE = /^```js\n([\s\S]*?)^```$/m;
const EXAMPLE_MS_MAX = 60_000;
/** Writes until runs are merged, for which there are no threads in a bundle. */
const BUNDLED = `
import { open } from '@clortho/engine';
async function main() {
  const store = await open('memory:');
  const rows = (round) => Array.from({ length: 500 }, (_, row) => ({ type: 'put', key: \`\${row}\`, value: \`\${round}\` }));
  for (let round = 0; round < 40; round += 1) await store.write(rows(round));
  const value = new TextDecoder().decode(await store.get('7'));
  const { jobs, failures } = (await store.stats()).compaction;
  await store.close();
  if (value !== '39' || jobs === 0 || failures > 0) throw new Error(JSON.stringify({ value, jobs, failures }));
  console.log(value);
}
void main();
`;
/** Needs the files of both threads: that of the registers, and that of a merge which is too large to run without one. */
const THREADED = `
import { randomBytes } from 'node:crypto';
import { open } from '@clortho/engine';
process.on('warning', (warning) => { throw warning; });
let threads = 0;
process.on('worker', () => { threads += 1; });
const store = await open('file:threaded');
for (const key of ['a', 'b', 'a']) await store.put(key, randomBytes(3_000_000));
const { jobs } = await store.compact();
await store.close();
if (jobs === 0 || threads !== 2) throw new Error(JSON.stringify({ jobs, threads }));
`;
/** A package that is ESM only has no types for those who cannot import it. */
const RESOLUTIONS_IGNORED = ['node10', 'node16-cjs'];
const SHIPPED = /^package\/(?:dist\/|src\/|package\.json$|README\.md$|FORMAT\.md$|LICENSE$)/;

process.chdir(join(import.meta.dirname, '..'));

const packages = new Map();
for (const name of readdirSync('packages')) {
  const fields = JSON.parse(readFileSync(join('packages', name, 'package.json'), 'utf8'));
  if (fields.private !== true) packages.set(fields.name, { name, folder: join('packages', name), fields });
}
const wanted = process.argv.slice(2);
const chosen = [...packages.values()].filter(({ name }) => wanted.length === 0 || wanted.includes(name));

const workshop = mkdtempSync(join(tmpdir(), 'clortho-packages-'));
let failed = 0;
try {
  await inParallel([...packages.values()], pack);
  const alone = installAlone();
  // A failure is reported by every package; until one waits for it, it must not count as unhandled.
  alone.catch(() => undefined);
  await Promise.all([
    report('all of them together', installTogether),
    inParallel(chosen, (one) => report(one.fields.name, () => use(one, alone))),
  ]);
} finally {
  rmSync(workshop, { recursive: true, force: true });
}
process.exitCode = failed === 0 ? 0 : 1;

async function report(name, check) {
  try {
    console.log(`ok      ${name}: ${await check()}`);
  } catch (error) {
    failed += 1;
    console.log(`FAILED  ${name}: ${reasonOf(error)}`);
  }
}

/** Packs into a folder of its own, so that nobody has to guess the name of the file. */
async function pack(one) {
  const destination = join(workshop, 'tarballs', one.name);
  mkdirSync(destination, { recursive: true });
  await execute('pnpm', ['pack', '--pack-destination', destination], { cwd: one.folder });
  one.tarball = join(destination, readdirSync(destination)[0]);
  const { stdout } = await execute('tar', ['-xzOf', one.tarball, 'package/package.json']);
  one.published = JSON.parse(stdout);
}

/** Checks the tarball and runs its example where `alone` has installed it; returns what to report. */
async function use(one, alone) {
  const examples = [exampleOf(join(one.folder, 'README.md'))];
  // The front page shows the engine, so its example belongs to the engine's tarball.
  if (one.name === 'engine') examples.push(exampleOf('README.md'));
  const { stdout: listing } = await execute('tar', ['-tzf', one.tarball]);
  const files = listing.trim().split('\n');
  const strays = files.filter((file) => !SHIPPED.test(file));
  if (strays.length > 0) throw new Error(`the tarball has files that nobody needs: ${strays.join(', ')}`);
  for (const needed of ['package/LICENSE', 'package/README.md', 'package/dist/index.d.ts']) {
    if (!files.includes(needed)) throw new Error(`the tarball lacks ${needed}`);
  }
  await execute(join('node_modules', '.bin', 'publint'), ['run', one.tarball, '--strict']);
  await checkTypes(one);
  await alone;
  for (const example of examples) await runExample(projectOf(one), example);
  if (one.name === 'engine') {
    writeFileSync(join(projectOf(one), 'threaded.mjs'), THREADED);
    await run(projectOf(one), 'threaded.mjs');
    for (const format of ['cjs', 'esm']) await runBundle(projectOf(one), format);
  }
  return `${files.length} files, ${examples.length === 1 ? 'its example runs' : 'its examples run, its threads, and a bundle'}`;
}

/** What `attw --profile esm-only` checks: in this process, because loading its compiler takes longer than its work. */
async function checkTypes({ tarball }) {
  const analysis = await checkPackage(createPackageFromTarballData(new Uint8Array(readFileSync(tarball))));
  if (analysis.types === false) throw new Error('the tarball has no types');
  const problems = analysis.problems.filter(
    ({ resolutionKind }) => !RESOLUTIONS_IGNORED.includes(resolutionKind),
  );
  if (problems.length === 0) return;
  const lines = problems.map(
    (problem) => `${problemKindInfo[problem.kind].title}: ${JSON.stringify(problem)}`,
  );
  throw new Error(`the types are wrong\n${lines.join('\n')}`);
}

function exampleOf(readme) {
  if (!existsSync(readme)) throw new Error(`there is no ${readme}`);
  const code = EXAMPLE.exec(readFileSync(readme, 'utf8'))?.[1];
  if (code === undefined) throw new Error(`${readme} has no \`\`\`js example`);
  return { readme, code };
}

async function runExample(project, { readme, code }) {
  writeFileSync(join(project, 'example.mjs'), code);
  if ((await run(project, 'example.mjs')) === '') throw new Error(`the example of ${readme} prints nothing`);
}

async function runBundle(project, format) {
  const folder = join(project, format);
  const file = format === 'cjs' ? 'bundle.cjs' : 'bundle.mjs';
  await build({
    stdin: { contents: BUNDLED, resolveDir: project },
    outfile: join(folder, file),
    bundle: true,
    platform: 'node',
    format,
    logLevel: 'error',
  });
  // Applications have such a file, and so has the pool of threads.
  writeFileSync(
    join(folder, 'worker.js'),
    "import('node:fs').then((fs) => fs.writeFileSync('started', ''));",
  );
  await run(folder, file);
  if (existsSync(join(folder, 'started')))
    throw new Error("a bundle has started the application's worker.js");
}

/** Runs a file and returns what it prints. */
async function run(cwd, file) {
  const { stdout } = await execute(process.execPath, [file], {
    cwd,
    timeout: EXAMPLE_MS_MAX,
  });
  return stdout.trim();
}

function projectOf({ name }) {
  return join(workshop, 'alone', name);
}

/** Installs each of the chosen packages in a project of its own. */
async function installAlone() {
  for (const one of chosen) {
    const { dependencies } = one.published;
    writeProject(projectOf(one), { ...dependencies, [one.fields.name]: `file:${one.tarball}` });
  }
  // What a tarball names of its siblings is not published yet.
  const overrides = Object.fromEntries([...packages].map(([name, { tarball }]) => [name, `file:${tarball}`]));
  const settings = { packages: ['*'], hoist: false, overrides };
  // A line for each: pnpm notes here what was published within the last day, and cannot add to a file that is one JSON object.
  const lines = Object.entries(settings).map(([name, value]) => `${name}: ${JSON.stringify(value)}\n`);
  writeFileSync(join(workshop, 'alone', 'pnpm-workspace.yaml'), lines.join(''));
  // No scripts: an example must run with what the tarballs hold.
  const options = ['--ignore-scripts', '--no-frozen-lockfile', '--reporter=append-only'];
  await execute('pnpm', ['install', ...options], { cwd: join(workshop, 'alone') });
}

/** Installs all tarballs in one project, as npm lays them out; returns what to report. */
async function installTogether() {
  const project = join(workshop, 'together');
  writeProject(
    project,
    Object.fromEntries([...packages].map(([name, { tarball }]) => [name, `file:${tarball}`])),
  );
  // Not `--prefer-offline`: npm would believe a cached list of versions, however old, and miss those that a newer dependency needs.
  const quiet = ['--ignore-scripts', '--no-audit', '--no-fund', '--loglevel=error'];
  await execute('npm', ['install', ...quiet], { cwd: project });
  return 'npm installs them';
}

function writeProject(folder, dependencies) {
  mkdirSync(folder, { recursive: true });
  writeFileSync(
    join(folder, 'package.json'),
    JSON.stringify({ private: true, type: 'module', dependencies }),
  );
}

async function inParallel(items, task) {
  const rest = [...items];
  const worker = async () => {
    for (let item = rest.shift(); item !== undefined; item = rest.shift()) await task(item);
  };
  await Promise.all(Array.from({ length: Math.min(4, availableParallelism()) }, worker));
}

function reasonOf(error) {
  const output = [error.stdout, error.stderr].filter((text) => text?.trim()).join('\n');
  return output === ''
    ? error.message
    : `${error.message.split('\n')[0]}\n${output.replace(/^/gm, '        ')}`;
}
