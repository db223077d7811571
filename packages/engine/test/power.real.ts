/** Power cuts, one run on each file system; `pnpm sim:power` does as many as it is told. */
import { execFile } from 'node:child_process';
import { fileURLToPath } from 'node:url';
import { promisify } from 'node:util';
import { beforeAll, expect, it } from 'vitest';
import { Disk } from '../sim/power/disk.ts';
import { FILE_SYSTEMS } from '../sim/power/run-power.ts';

const execute = promisify(execFile);
const pathOf = (relative: string): string => fileURLToPath(new URL(relative, import.meta.url));

beforeAll(() => execute(pathOf('../../../node_modules/.bin/tsc'), ['-b', pathOf('../sim')]));

it.for(FILE_SYSTEMS)('a store on %s loses nothing with its power', async (fileSystem, { skip }) => {
  await Disk.with(fileSystem, (disk) => disk.cut('nothing')).catch((error: unknown) =>
    skip(`this machine cannot cut it: ${String(error)}`),
  );
  const options = ['--runs', '1', '--seed', String(FILE_SYSTEMS.indexOf(fileSystem))];
  const { stdout } = await execute(process.execPath, [pathOf('../.run/sim/power/main.js'), ...options]);
  expect(stdout).toContain(': 0 gave a wrong answer');
});
