/** `pnpm bench:turns`: what a change gains, to a few hundredths, on a machine whose speed changes by a third. */
import { resolve } from 'node:path';
import { systemClock } from '@clortho/base';
import { whyNotLoaded } from '../peers/load-peer.ts';
import { CLORTHO, type Peer, peerNamed } from '../peers/peers.ts';
import { Processes, takesPart } from '../peers/processes.ts';
import type { Sample } from '../peers/run/sample.ts';
import { chosen } from '../peers/schedule.ts';
import { alignedText } from '../peers/table.ts';
import { GROUPS, type Group } from '../peers/workloads.ts';
import { givenOptions, orRefuse, positive, refuse } from '../report/command-line.ts';
import { progressLines } from '../report/progress.ts';
import { shareIn } from '../workload/spans.ts';
import { meanRatio, median } from '../workload/statistics.ts';
import type { Subject } from '../workload/subject.ts';
import { withTemporaryFolder } from '../workload/temporary-folder.ts';
import { roundInTurns, type Taken } from './round-in-turns.ts';

/** A latency would count the turns of others, and the delays of a cloud pass during them. */
const isRate = ({ needsCloud, workloads }: Group): boolean =>
  !needsCloud && workloads.every(({ unit }) => unit === 'ops/s');

const USAGE = `pnpm bench:turns: this checkout against others, in processes that are stopped and continued in turns. It judges no bar.

  --against A,B  stores and kernels of pnpm bench, or paths of checkouts that are built: ../before
  --only A,B     groups of pnpm bench, or workloads of them: ${GROUPS.filter(isRate)
    .map(({ name }) => name)
    .join(', ')}
  --rounds N     9, after one that does not count
  --entries N    1,000,000
  --seconds S    of a round, for each store, 1.5
  --rest S       in which all stores rest before each round, none; after 10, V8 has shrunk its heap
  --seed S       what rows are drawn from`;

const options = givenOptions(USAGE, {
  options: {
    against: { type: 'string' },
    only: { type: 'string' },
    rounds: { type: 'string', default: '9' },
    entries: { type: 'string', default: '1000000' },
    seconds: { type: 'string', default: '1.5' },
    rest: { type: 'string' },
    seed: { type: 'string', default: '1' },
  },
});
if (process.platform === 'win32') refuse('Windows has no signal that stops a process');
const only = options.only?.split(',') ?? refuse('--only names what is measured');
const groups = orRefuse(() => chosen(only));
for (const group of groups) if (!isRate(group)) refuse(`cannot be measured in turns: ${group.name}`);
const stores = await storesNamed(
  options.against?.split(',') ?? refuse('--against names what to compare with'),
);
const rounds = positive('rounds', options.rounds);
if (rounds < 2) refuse(`--rounds is 2 at least: ${rounds}`);
const restMs = options.rest === undefined ? 0 : 1000 * positive('rest', options.rest);
const plan = {
  entries: positive('entries', options.entries),
  seed: positive('seed', options.seed),
  seconds: positive('seconds', options.seconds) * stores.length,
  only,
  profile: undefined,
};
const progress = progressLines();
const headings = ['workload', 'store', 'per second', 'processor µs', 'clortho, times it'];
process.stdout.write(`${alignedText({ headings, rows: await withTemporaryFolder(compare) })}\n`);

async function storesNamed(names: readonly string[]): Promise<Peer[]> {
  const all = new Set([CLORTHO, ...names.map((name) => (/[./]/.test(name) ? resolve(name) : name))]);
  const peers = orRefuse(() => [...all].map(peerNamed));
  for (const { name, module } of peers) {
    const why = module && (await whyNotLoaded(module));
    if (why) refuse(`${name}: ${why}`);
  }
  return peers;
}

async function compare(folder: string): Promise<string[][]> {
  const processes = new Processes(plan, folder);
  const needsRows = groups.some(({ loaded }) => loaded !== 'no');
  for (const store of stores.filter(({ persistent }) => persistent && needsRows)) {
    progress.begin(`loading ${store.name}`);
    await processes.load(store);
  }
  const rows: string[][] = [];
  for (const group of groups) {
    const subjects = new Map<string, Subject<Sample | undefined>>();
    try {
      for (const store of stores)
        if (takesPart(store, group)) subjects.set(store.name, await processes.start(store, group));
      for (const { name } of group.workloads) rows.push(...(await measure(name, subjects)));
    } finally {
      for (const subject of subjects.values()) await subject.end();
    }
    processes.clear(group);
  }
  return rows;
}

/** Returns a row for each store that has the workload; Clortho is the first. */
async function measure(
  workload: string,
  subjects: ReadonlyMap<string, Subject<Sample | undefined>>,
): Promise<string[][]> {
  const taken: (Sample | undefined)[][] = [];
  for (let round = 0; round <= rounds; round += 1) {
    progress.begin(`${workload}: round ${round} of ${rounds}`);
    if (round > 0) await systemClock.sleep(restMs);
    const all = await roundInTurns([...subjects.values()], workload, round);
    if (round > 0) taken.push(all.map(whileRunning));
  }
  return [...subjects.keys()].flatMap((name, place) => {
    const samples = taken.flatMap((round) => round[place] ?? []);
    if (samples.length === 0) return [];
    const { mean, error } = meanRatio(
      samples.map(({ value }, round) => Number(taken[round]?.[0]?.value) / value),
    );
    const rate = Math.round(median(samples.map(({ value }) => value))).toLocaleString('en-US');
    const micros = median(samples.map(({ cpuMicrosPerOp }) => cpuMicrosPerOp)).toFixed(2);
    return [[workload, name, rate, micros, place === 0 ? '' : `${mean.toFixed(2)} ± ${error.toFixed(2)}`]];
  });
}

/** A subject measures by the clock, which goes on while it is stopped. */
function whileRunning({ outcome, turns }: Taken<Sample | undefined>): Sample | undefined {
  return outcome?.span && { ...outcome, value: outcome.value / shareIn(outcome.span, turns) };
}
