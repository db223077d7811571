/**
 * Links the modules of a library into one file for each way into it. Node takes a millisecond to find, read and compile a module: as
 * 400 of them the engine took four times as long to import, and so did every thread of it to start (decision 56).
 *
 *     src/NAME.ts           where `exports` names it ─┐
 *     src/…/NAME-worker.ts  where a thread begins ────┼──▶ dist/linked/NAME.js, and shared-*.js for what several of them need
 *     src/…/NAME.cts        by itself ────────────────────▶ dist/linked/NAME.cjs
 *
 * Invariants:
 * - Only types and comments are left out. Other packages are imported, never copied: there is one of each in a thread.
 * - Every module is in one file, so that the entries of a package share its classes and its state.
 *
 *     node scripts/link.mjs [name …]          default: every package whose exports are linked
 */
import { readdirSync, readFileSync, rmSync } from 'node:fs';
import { basename, dirname, isAbsolute, join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { build } from 'rolldown';

const PACKAGES = join(dirname(fileURLToPath(import.meta.url)), '..', 'packages');
const LINKED = /^\.\/dist\/linked\/(.+)\.js$/;

const wanted = process.argv.slice(2);
for (const name of wanted.length > 0 ? wanted : readdirSync(PACKAGES)) await link(join(PACKAGES, name));

async function link(folder) {
  const { exports } = JSON.parse(readFileSync(join(folder, 'package.json'), 'utf8'));
  const exported = Object.values(exports).flatMap((target) => LINKED.exec(target.default)?.[1] ?? []);
  if (exported.length === 0) return;
  const source = join(folder, 'src');
  const ending = (end) =>
    readdirSync(source, { recursive: true })
      .filter((file) => file.endsWith(end))
      .map((file) => join(source, file));
  const dir = join(folder, 'dist', 'linked');
  rmSync(dir, { recursive: true, force: true });
  const common = {
    platform: 'neutral',
    treeshake: false,
    optimization: { inlineConst: false },
    onLog: refuseWarning,
  };
  const output = { dir, sourcemap: true, sourcemapExcludeSources: true, comments: false, minify: false };
  await build({
    ...common,
    input: [...exported.map((name) => join(source, `${name}.ts`)), ...ending('-worker.ts')],
    external: (id) => !id.startsWith('.') && !isAbsolute(id),
    output: { ...output, format: 'esm', chunkFileNames: 'shared-[name].js' },
  });
  for (const input of ending('.cts')) {
    const paths = (id) => `./${basename(id, '.ts')}.js`;
    await build({
      ...common,
      input,
      external: (id) => id !== input,
      output: { ...output, format: 'cjs', entryFileNames: '[name].cjs', paths },
    });
  }
}

/** What the linker warns of, such as a name that nobody exports, would show only when the code runs. */
function refuseWarning(level, log, handle) {
  handle(level === 'warn' ? 'error' : level, log);
}
