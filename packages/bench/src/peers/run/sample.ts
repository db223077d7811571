/** What a round came to, and the measuring of it. */
import { existsSync, readFileSync, writeFileSync } from 'node:fs';
import { machineMs, type Span } from '../../workload/spans.ts';
import type { CloudRequests } from '../cloud/modelled-cloud.ts';

/** One round of one workload. */
export interface Sample {
  /** In the unit of the workload. */
  readonly value: number;
  readonly cpuMicrosPerOp: number;
  /** The most that the whole process had, the rows of the benchmark included; where the system does not count that, what it had at the end. */
  readonly rssBytes: number;
  /** How long the event loop was busy without a turn, at most: how late it wakes up is no matter of what it does. */
  readonly stallMs: number;
  /** How long the processors of a virtual machine, all together, had work and were not run; `undefined` where the system does not count it. */
  readonly stolenMs?: number | undefined;
  /** What the process gave the disk; `undefined` where the system does not count it. */
  readonly bytesWritten: number | undefined;
  /** When it was measured. */
  readonly span?: Span | undefined;
  /** What it asked of the modelled cloud, if it was there. */
  readonly cloud?: CloudUse;
}

/** A round in the modelled cloud. */
export interface CloudUse {
  readonly opsPerSecond: number;
  /** Of one operation. */
  readonly requests: CloudRequests;
  /** Of one operation. */
  readonly dollars: number;
}

/** What a child is told first. */
export interface RunSetup {
  readonly peer: string;
  readonly group: string;
  readonly folder: string;
  readonly durable: boolean;
  readonly entries: number;
  readonly seed: number;
  /** How long a round lasts, about. */
  readonly seconds: number;
}

/** Linux counts the time of processors in hundredths of a second. */
const TICK_MS = 10;
/** A 5 that is written here has Linux count the peak of resident memory anew: proc_pid_clear_refs(5). */
const CLEAR_REFS = '/proc/self/clear_refs';

/** Measures `work`, which returns how many operations it did; the sample is a rate per second. */
export async function measured(work: () => Promise<number>): Promise<Sample> {
  const bytesBefore = bytesWritten();
  const stolenBefore = stolenTicks();
  const mostMemory = watchMemory();
  const longestStretch = watchLoop();
  const cpu = process.cpuUsage();
  const began = machineMs();
  const ops = await work();
  const ended = machineMs();
  const { user, system } = process.cpuUsage(cpu);
  // A turn of the loop, so that the last stretch counts.
  await new Promise((resolve) => setTimeout(resolve, 2));
  const stallMs = longestStretch();
  return {
    value: (1000 * ops) / (ended - began),
    span: { began, ended },
    cpuMicrosPerOp: (user + system) / Math.max(1, ops),
    rssBytes: mostMemory(),
    stallMs,
    stolenMs: stolenBefore === undefined ? undefined : ((stolenTicks() ?? 0) - stolenBefore) * TICK_MS,
    bytesWritten: bytesBefore === undefined ? undefined : (bytesWritten() ?? 0) - bytesBefore,
  };
}

/** Begins to watch the event loop; returns what ends that, and tells the longest stretch without a turn. */
function watchLoop(): () => number {
  let longest = 0;
  let turned = performance.now();
  let slept = performance.nodeTiming.idleTime;
  const look = (): void => {
    const now = performance.now();
    const sleptNow = performance.nodeTiming.idleTime;
    longest = Math.max(longest, now - turned - (sleptNow - slept));
    turned = now;
    slept = sleptNow;
  };
  const looking = setInterval(look, 1);
  return () => {
    clearInterval(looking);
    return longest;
  };
}

/** Returns what tells {@link Sample.rssBytes} from now on. */
function watchMemory(): () => number {
  if (!existsSync(CLEAR_REFS)) return process.memoryUsage.rss;
  writeFileSync(CLEAR_REFS, '5');
  return () => 1024 * (countIn('/proc/self/status', /^VmHWM:\s+(\d+) kB$/m) as number);
}

/** Returns what this process has given the disk, all its threads together. */
function bytesWritten(): number | undefined {
  return countIn('/proc/self/io', /^write_bytes: (\d+)$/m);
}

/** Returns the steal time of all processors, the eighth of their numbers in proc_stat(5). */
function stolenTicks(): number | undefined {
  return countIn('/proc/stat', /^cpu(?: +\d+){7} +(\d+)/);
}

function countIn(file: string, pattern: RegExp): number | undefined {
  const found = existsSync(file) ? pattern.exec(readFileSync(file, 'utf8')) : null;
  return found === null ? undefined : Number(found[1]);
}
