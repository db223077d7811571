/** Large commits to a folder, whose files go to the disk while they are made. */
import { readdirSync } from 'node:fs';
import { join } from 'node:path';
import { expect, it } from 'vitest';
import { open } from '../../src/index.ts';
import { noise } from '../support/noise.ts';
import { temporaryDirectory } from '../support/temporary-directory.ts';

const ROWS = 1000;
const VALUE_BYTES = 700;

it('they are whole and leave no draft, also if they come out larger than expected, or fit the head', async () => {
  const directory = await temporaryDirectory();
  const valueOf = (row: number, noiseBytes: number): Uint8Array =>
    noise(row, VALUE_BYTES).fill(0, noiseBytes);
  const commits = [700, 0, 350, 700, 0, 700, 0, 700, 0];
  const puts: number[] = [];
  {
    await using store = await open(`file:${directory}`, { compaction: 'manual' });
    for (const [commit, noiseBytes] of commits.entries()) {
      const before = (await store.stats()).objects.puts;
      await store.write(
        Array.from({ length: ROWS }, (_, row) => ({
          type: 'put',
          key: Uint8Array.of(commit, row >> 8, row),
          value: valueOf(row, noiseBytes),
        })),
      );
      puts.push((await store.stats()).objects.puts - before);
    }
    // One file is made ahead.
    expect(readdirSync(join(directory, 'objects', '.tmp')).length).toBeLessThanOrEqual(1);
  }
  expect(puts).toEqual(commits.map((noiseBytes) => Math.sign(noiseBytes)));
  await using store = await open(`file:${directory}`, { readOnly: true });
  const found = (await Array.fromAsync(store.scan())).map(({ value }) => value);
  const written = commits.flatMap((noiseBytes) =>
    Array.from({ length: ROWS }, (_, row) => valueOf(row, noiseBytes)),
  );
  expect(Buffer.concat(found).equals(Buffer.concat(written))).toBe(true);
});
