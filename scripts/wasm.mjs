/**
 * Compiles the WebAssembly of the sst package from `packages/sst/assembly` to a module that has it as text.
 *
 *     node scripts/wasm.mjs              writes packages/sst/src/assembly/module.ts
 *     node scripts/wasm.mjs --check      compares it; exits with 1 if the sources say something else
 *
 * With CLORTHO_TOTALS=FILE the outcome is written there as well, as `scripts/check.mjs` does.
 *
 * The compiler is installed beside the sources when this runs first. The same sources give the same bytes.
 */
import { spawnSync } from 'node:child_process';
import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';

const FOLDER = join(import.meta.dirname, '..', 'packages', 'sst');
const ASSEMBLY = join(FOLDER, 'assembly');
const TARGET = join(FOLDER, 'src', 'assembly', 'module.ts');

run('pnpm', ['install', '--frozen-lockfile', '--prefer-offline', '--reporter=silent']);
const binary = join('node_modules', 'module.wasm');
const features = ['--enable', 'simd', '--enable', 'bulk-memory'];
// The first 16 KiB are the table of lz4.ts.
const environment = ['--runtime', 'stub', '--importMemory', '--noAssert', '--memoryBase', '16384'];
run('pnpm', ['exec', 'asc', 'index.ts', '-O3', ...features, ...environment, '-o', binary]);
const text = readFileSync(join(ASSEMBLY, binary)).toString('base64');
const module = `/** What \`assembly/\` compiles to, as Base64: written by \`pnpm wasm\`. */

/** The bytes of the module. */
export const MODULE =
  '${text}';
`;
if (!process.argv.includes('--check')) writeFileSync(TARGET, module);
else {
  const isSame = readFileSync(TARGET, 'utf8') === module;
  const problem = 'packages/sst/src/assembly/module.ts is not what its source compiles to: run pnpm wasm';
  console.log(isSame ? 'the WebAssembly is what its source compiles to' : problem);
  const totals = { passed: isSame ? 1 : 0, failed: isSame ? 0 : 1, failures: isSame ? [] : [problem] };
  const { CLORTHO_TOTALS } = process.env;
  if (CLORTHO_TOTALS !== undefined) writeFileSync(CLORTHO_TOTALS, JSON.stringify(totals));
  process.exitCode = isSame ? 0 : 1;
}

function run(command, parameters) {
  const { status, error } = spawnSync(command, parameters, { cwd: ASSEMBLY, stdio: 'inherit' });
  if (error !== undefined) throw error;
  if (status !== 0) process.exit(status ?? 1);
}
