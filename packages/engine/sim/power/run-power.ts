/**
 * One run: a `file:` store and its disk cache lose power, again and again, from the moment in which they are made.
 *
 *     one or two writers ──▶ stopped, power cut, killed ──▶ mounted again ──▶ checked ──▶ …
 *
 * The store must open without repair, with every batch that anybody was told of or has read, and with no part of any other. A seed decides the
 * file system, the writers and what survives, but not what they are doing just then.
 */
import { type ChildProcess, spawn } from 'node:child_process';
import { once } from 'node:events';
import { text } from 'node:stream/consumers';
import { fileURLToPath } from 'node:url';
import { type Random, randomBelow, seededRandom, systemClock } from '@clortho/base';
import { Disk } from './disk.ts';
import { LEDGERS } from './ledger.ts';

/** Seeds take them in turns. */
export const FILE_SYSTEMS: readonly string[] = ['ext4', 'xfs', 'btrfs'];

const WORKER = fileURLToPath(new URL('worker.js', import.meta.url));
/** The power lasts until a writer has told so many lines, and a moment more. The first is before it opens the store; large merges begin at about 60. */
const LIVES_LINES = [1, 120, 1, 20];
const MOMENT_MS_MAX = 300;
const WORKER_MS_MAX = 120_000;

interface Report {
  /** The highest count that was told of each ledger, in their order. */
  readonly counts: readonly number[];
  readonly problem: string | undefined;
}

interface Worker {
  readonly child: ChildProcess;
  told(lines: number): Promise<void>;
  readonly report: Promise<Report>;
}

/** Runs a seed and returns what was wrong first, if anything was. */
export function runPower(seed: number): Promise<string | undefined> {
  const random = seededRandom(seed);
  const fileSystem = FILE_SYSTEMS[seed % FILE_SYSTEMS.length] as string;
  const shards = 1 + randomBelow(random, 2);
  return Disk.with(fileSystem, async (disk) => {
    const start = (ledgers: readonly string[]): Worker => startWorker(disk, shards, ledgers);
    const told: Report[] = [];
    for (const [life, lines] of LIVES_LINES.entries()) {
      const shares =
        randomBelow(random, 2) === 0 ? [LEDGERS.slice(0, 1)] : [LEDGERS.slice(0, 2), LEDGERS.slice(2)];
      told.push(...(await liveUntilCut(disk, shares.map(start), lines, random)));
      disk.restart();
      const found = await start([]).report;
      told.push(found);
      const problem = told.find((report) => report.problem !== undefined)?.problem ?? lossOf(told, found);
      if (problem !== undefined) return `fileSystem=${fileSystem} life=${life} ${problem}`;
    }
    return undefined;
  });
}

async function liveUntilCut(
  disk: Disk,
  workers: readonly Worker[],
  lines: number,
  random: Random,
): Promise<Report[]> {
  const reports = Promise.all(workers.map(({ report }) => report));
  try {
    await Promise.race([reports, ...workers.map((worker) => worker.told(lines))]);
    await systemClock.sleep(randomBelow(random, MOMENT_MS_MAX));
    // Killed, they would close their files, which makes some file systems write them.
    for (const { child } of workers) child.kill('SIGSTOP');
    disk.cut(randomBelow(random, 2) === 0 ? 'nothing' : 'journal');
  } finally {
    for (const { child } of workers) child.kill('SIGKILL');
    await reports;
  }
  return reports;
}

function lossOf(told: readonly Report[], found: Report): string | undefined {
  for (const [index, count] of found.counts.entries()) {
    const known = Math.max(...told.map(({ counts }) => counts[index] as number));
    if (count < known) return `batches are lost: ledger=${LEDGERS[index]} told=${known} found=${count}`;
  }
  return undefined;
}

function startWorker(disk: Disk, shards: number, ledgers: readonly string[]): Worker {
  const child = spawn(process.execPath, [WORKER, disk.directory, String(shards), ...ledgers], {
    timeout: WORKER_MS_MAX,
  });
  let lines = '';
  child.stdout.on('data', (chunk: Buffer) => {
    lines += chunk.toString();
  });
  const countOf = (ledger: string): number =>
    Math.max(0, ...(lines.match(new RegExp(`(?<=^${ledger} )\\d+`, 'gm')) ?? []).map(Number));
  const report = Promise.all([text(child.stderr), once(child, 'close')]).then(([errors]): Report => {
    const ending = child.signalCode ?? child.exitCode;
    const isSound = errors === '' && ending === (ledgers.length === 0 ? 0 : 'SIGKILL');
    return {
      counts: LEDGERS.map(countOf),
      problem: isSound ? undefined : `a process ended with ${ending}: ${errors}`,
    };
  });
  const told = async (count: number): Promise<void> => {
    while (lines.split('\n').length <= count) await once(child.stdout, 'data');
  };
  return { child, told, report };
}
