/**
 * The writes and merges of `bare-runs.ts`, with reads that cost nothing: a row is at the place that its key names, and is not even copied.
 * It keeps what it has acknowledged, and answers with what was written last.
 *
 * Invariants:
 * - It is loaded as `copied-commits.ts`, and its runs begin anew with every opening.
 */
import { mkdtempSync } from 'node:fs';
import { join } from 'node:path';
import type { Driver, Opening, Row } from '../driver.ts';
import { groupedPuts } from '../grouped-puts.ts';
import { openBareRuns } from './bare-runs.ts';
import { loadedRows, openCopiedCommits } from './copied-commits.ts';
import { readsOf } from './placed-rows.ts';

/** Opens it with what was loaded. */
export async function openPlacedRuns(opening: Opening): Promise<Driver> {
  if (!opening.durable) return openCopiedCommits(opening);
  const rows = await loadedRows(opening.folder);
  const runs = await openBareRuns({ ...opening, folder: mkdtempSync(join(opening.folder, 'runs-')) });
  const write = (written: readonly Row[]): Promise<unknown> => {
    const committed = runs.write(written);
    // While the thread would wait for the swap.
    setImmediate(() => {
      for (const { key, value } of written) rows.set(key, value);
    });
    return committed;
  };
  return { ...readsOf(rows), write, put: groupedPuts(write), close: () => runs.close() };
}
