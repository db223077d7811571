/** Reads by the best index that decoded blocks can have (`places.ts`). It is complete from the start, and no engine stands before it. */
import type { Driver, Opening } from '../driver.ts';
import { openClortho } from '../drivers/clortho.ts';
import { decode, decodedFile } from './decoded-file.ts';
import { openMergedCommits } from './merged-commits.ts';
import { Places } from './places.ts';

/** Opens it over Clortho's writes and merges, of which it is not even told; other keys than those that were there are left to the store. */
export async function openIndexedReads(opening: Opening): Promise<Driver> {
  const driver = await openClortho(opening);
  const places = new Places((await decodedFile(driver)).blocks);
  return { ...driver, read: (key) => places.get(key as Uint8Array) ?? driver.get(key) };
}

/** Opens it over the least of commits and merges, and keeps it true: both halves of a store at their best. */
export async function openIndexedCommits(opening: Opening): Promise<Driver> {
  const driver = await openMergedCommits(opening, (bytes, run, merged) =>
    places.tell(decode(bytes).blocks, run, merged),
  );
  const places = new Places((await decodedFile(driver)).blocks);
  return { ...driver, get: (key) => places.get(key as Uint8Array) ?? driver.get(key) };
}
