/**
 * What a run is like. Each leaves out many kinds of calls and faults altogether, and has more of the rest: some mistakes show only where one
 * thing happens again and again (Groce et al., "Swarm Testing", 2012).
 */
import type { Random } from '@clortho/base';
import type { OpenOptions } from '@clortho/engine';
import { isHeads, pick } from '../commit/draw.ts';

/** Things, each as likely as its weight says. */
export type Mix<T> = readonly (readonly [weight: number, choice: T])[];

/** The families of the store: plain, with operands, with a time to live, and a log. */
export type FamilyName = 'default' | 'folded' | 'fleeting' | 'events';
/** The ways to read. */
export type ReadKind = 'get' | 'peek' | 'getMany' | 'scan' | 'chunks' | 'pruned' | 'history' | 'snapshot';
/** What is done beside reading and writing. */
export type Chore = 'rest' | 'compact' | 'gc' | 'split' | 'truncate' | 'warm' | 'verify' | 'reopen';

/** See the module. Chances are from 0 to 1. */
export interface Scenario {
  readonly options: OpenOptions;
  readonly handles: number;
  readonly readers: number;
  readonly keepers: number;
  readonly commits: number;
  readonly keys: number;
  readonly keyPrefix: string;
  readonly operationsMax: number;
  readonly valueBytesMax: number;
  readonly families: Mix<FamilyName>;
  readonly operations: Mix<'put' | 'merge' | 'del' | 'deleteRange'>;
  readonly reads: Mix<ReadKind>;
  readonly chores: Mix<Chore>;
  readonly hasDisk: boolean;
  readonly delayMsMax: number;
  /** That a read is given up, … */
  readonly abortChance: number;
  /** … that a call for an object fails, … */
  readonly failureChance: number;
  /** … that an object comes damaged, once at most, … */
  readonly damageChance: number;
  /** … that a call of the disk fails or reads what was not written, … */
  readonly rotChance: number;
  /** … and that work has lasted long enough for a pause when it looks at the clock. */
  readonly pauseChance: number;
}

/** Returns the scenario that comes next from `random`. */
export function drawScenario(random: Random): Scenario {
  const one = <T>(...list: T[]): T => pick(random, list);
  const mix = <T>(always: T, ...others: T[]): Mix<T> => [
    [1, always],
    ...others.map((other) => [one(0, 0, 1, 4), other] as const),
  ];
  const valueBytesMax = one(1, 20, 200, 3000);
  const isFew = valueBytesMax > 200;
  return {
    options: {
      time: one('clock', 'external'),
      compaction: one('auto', 'manual'),
      cacheBytes: one(0, 20_000, 120_000, 1e7),
      tableBytes: one(0, 20_000, 200_000, 1e7),
      refreshMs: one(20, 1000),
      tuning: {
        threads: 0,
        blockBytes: one(200, 1000, 32_768),
        fileBytes: one(3000, 30_000, 1e6),
        deltaRuns: one(1, 3, 6),
        runsMax: one(3, 32),
        baseBytes: one(1, 10_000, 1e7),
        partBytes: one(20_000, 1e8),
        moveBytes: one(1, 1e7),
        historyBucketMs: one(20, 1e6),
        headFileBytes: one(0, 0, 2000, 100_000),
        tailEdits: one(2, 16),
        jobs: one(1, 3),
      },
    },
    handles: one(1, 2, 2),
    readers: one(1, 3, 8),
    keepers: one(1, 2),
    commits: one(10, 25, 50),
    keys: one(8, 40, isFew ? 40 : 300),
    keyPrefix: one('', 'key/', 'long/'.repeat(12)),
    operationsMax: one(1, 5, isFew ? 5 : 60),
    valueBytesMax,
    families: isHeads(random)
      ? mix<FamilyName>('default', 'folded', 'fleeting', 'events')
      : [[1, one<FamilyName>('default', 'folded', 'fleeting', 'events')]],
    operations: mix('put', 'merge', 'merge', 'del', 'del', 'deleteRange'),
    reads: mix('get', 'peek', 'getMany', 'scan', 'scan', 'chunks', 'pruned', 'history', 'snapshot'),
    chores: mix('rest', 'compact', 'gc', 'gc', 'split', 'truncate', 'warm', 'verify', 'reopen'),
    hasDisk: one(false, false, true),
    delayMsMax: one(1, 10, 50),
    abortChance: one(0, 0.05, 0.3),
    failureChance: one(0, 0, 0.02),
    damageChance: one(0, 0.02, 0.2),
    rotChance: one(0, 0.02),
    pauseChance: one(0, 0.01, 0.2),
  };
}
