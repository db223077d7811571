/**
 * The least of commits and merges (`merged-commits.ts`) with the least of reads that sorted files need: one search in one file whose
 * blocks are all decoded, and a copy. There is no engine: no view, no run to ask before, no filter, no budget.
 */

import { FoundRow, ROW } from '@clortho/sst';
import type { Driver, Key, Opening, Value } from '../driver.ts';
import { decodedFile } from './decoded-file.ts';
import { openMergedCommits } from './merged-commits.ts';
import { ownValue } from './own-value.ts';

/** Opens it. The file has the rows that were there before, and is not even told of writes; other keys are not searched for. */
export async function openSearchedCommits(opening: Opening): Promise<Driver> {
  const driver = await openMergedCommits(opening);
  const { sst } = await decodedFile(driver);
  const found = new FoundRow();
  const get = (key: Key): Value | Promise<Value> =>
    sst.findNewest(key as Uint8Array, found) === ROW
      ? ownValue(found.valueWords, found.valueStart)
      : driver.get(key);
  return { ...driver, get };
}
