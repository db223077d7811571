/**
 * A process that writes all rows in random order to an empty store, anew in each round. A peer that is slow is stopped: its tree is smaller
 * than that of the others then, which is to its advantage.
 */
import { mkdirSync, rmSync } from 'node:fs';
import { join } from 'node:path';
import { beSubject } from '../../workload/subject.ts';
import { importPeer, peerNamed } from '../peers.ts';
import { rowsheet } from './dataset.ts';
import { KEEP_MS, ROUND_SECONDS_MOST, ROUNDS_MOST } from './opening.ts';
import { measured, type RunSetup, type Sample } from './sample.ts';
import { checkWritten, writeRows } from './write-rows.ts';

const WARM_UP_ROWS = 20_000;

await beSubject(async (given) => {
  const setup = given as RunSetup;
  const { peer: name, group, folder, durable, entries, seed, seconds } = setup;
  const open = await importPeer(peerNamed(name));
  const inFlight = group === 'durable-1' ? 1 : 8;
  const secondsMost = Math.max(ROUND_SECONDS_MOST, ROUNDS_MOST * seconds);
  let stores = 0;
  const write = async (rows: number): Promise<Sample> => {
    const place = join(folder, String(stores++));
    mkdirSync(place, { recursive: true });
    const driver = await open({ folder: place, durable, keepMs: KEEP_MS });
    const sheet = rowsheet(rows, driver.keys, seed + stores);
    const sample = await measured(() => writeRows(driver, sheet, inFlight, secondsMost));
    await checkWritten(driver, sheet, Math.min(rows, WARM_UP_ROWS / 10));
    await driver.close();
    rmSync(place, { recursive: true });
    return sample;
  };
  await write(Math.min(entries, WARM_UP_ROWS));
  return { round: () => write(entries), end: async () => undefined };
});
