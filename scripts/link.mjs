/**
 * Links the modules of a library into one file for each way into it. Node takes a millisecond to find, read and compile a module: as
 * 400 of them the engine took four times as long to import, and the thread that merges three times (decision 56).
 *
 *     src/NAME.ts           where `exports` names it ─┐
 *     src/…/NAME-worker.ts  where a thread begins ────┴──▶ dist/linked/NAME.js, and shared-*.js for what several of them need
 *
 * Invariants:
 * - Only types and comments are left out. Other packages are imported, never copied: there is one of each in a thread.
 * - Every module is in one file, so that the entries of a package share its classes and its state.
 * - A file is replaced in one step, and only if it has changed: processes that start meanwhile find all of them.
 *
 *     node scripts/link.mjs [name …]          default: every library that was compiled
 */
import {
  existsSync,
  globSync,
  mkdirSync,
  readdirSync,
  readFileSync,
  renameSync,
  rmSync,
  writeFileSync,
} from 'node:fs';
import { isAbsolute, join } from 'node:path';
import { build } from 'rolldown';

const ROOT = join(import.meta.dirname, '..');
const PACKAGES = join(ROOT, 'packages');
const LINKED = /^\.\/dist\/linked\/(.+)\.js$/;

const OPTIONS = {
  cwd: ROOT,
  platform: 'neutral',
  external: (id) => !id.startsWith('.') && !isAbsolute(id),
  treeshake: false,
  optimization: { inlineConst: false },
  write: false,
  // What it warns of, such as a name that nobody exports, would show only when the code runs.
  onLog: (level, log, handle) => handle(level === 'warn' ? 'error' : level, log),
};
const OUTPUT = {
  format: 'esm',
  chunkFileNames: 'shared-[name].js',
  sourcemap: true,
  sourcemapExcludeSources: true,
  comments: false,
  minify: false,
};

const wanted = process.argv.slice(2);
const compiled = readdirSync(PACKAGES).filter((name) => existsSync(join(PACKAGES, name, 'dist')));
for (const name of wanted.length > 0 ? wanted : compiled) await link(join(PACKAGES, name));

async function link(folder) {
  const { exports } = readJson(join(folder, 'package.json'));
  const exported = Object.values(exports).flatMap((target) => LINKED.exec(target.default)?.[1] ?? []);
  if (exported.length === 0) return;
  const source = join(folder, 'src');
  const workers = globSync('**/*-worker.ts', { cwd: source }).sort();
  const dir = join(folder, 'dist', 'linked');
  const { output } = await build({
    ...OPTIONS,
    input: [...exported.map((name) => `${name}.ts`), ...workers].map((file) => join(source, file)),
    output: { ...OUTPUT, dir },
  });
  replaceAll(dir, output);
}

/** Makes `files` all that is in `dir`. */
function replaceAll(dir, files) {
  mkdirSync(dir, { recursive: true });
  const left = readdirSync(dir).filter((name) => !files.some(({ fileName }) => fileName === name));
  for (const { fileName, code, source } of files) {
    const path = join(dir, fileName);
    const text = code ?? source;
    if (existsSync(path) && readFileSync(path, 'utf8') === text) continue;
    const temporary = join(dir, '..', `${fileName}.${process.pid}`);
    writeFileSync(temporary, text);
    renameSync(temporary, path);
  }
  for (const name of left) rmSync(join(dir, name), { force: true });
}

function readJson(path) {
  return JSON.parse(readFileSync(path, 'utf8'));
}
