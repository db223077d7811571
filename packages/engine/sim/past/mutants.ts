/** Broken rules of reading the past, each of which the runs must catch. */
import type { Mutant } from '../commit/mutants/mutant.ts';

const SHARD_CURSOR = 'engine/dist/read/shard-cursor.js';
const PRUNING = 'engine/dist/read/pruning.js';
const SCAN_LEG = 'engine/dist/read/scan-leg.js';
const LOOKUP = 'engine/dist/read/lookup.js';
const TIME_OF_READ = 'engine/dist/read/time-of-read.js';
const OWN_TIME =
  '(file.tier === "history" ? file.minEndTimestamp - (file.minEndTimestamp % 10) : file.minTimestamp)';

/** Seeds in which mutants show: between them, all of them. */
export const KEPT_SEEDS: readonly number[] = [1, 15, 32, 105];

/** See the module. */
export const PAST_MUTANTS: readonly Mutant[] = [
  {
    name: 'a delta file that statistics skip hides its keys',
    edits: [
      {
        file: 'engine/dist/read/matching-rows.js',
        find: 'skipped.file.maxTimestamp > row.timestamp && holdsKey(skipped, row.key)',
        replace: 'false',
      },
    ],
    runsMax: 400,
  },
  {
    name: 'statistics skip a delta file of operands',
    edits: [
      {
        file: PRUNING,
        find: 'if (hasOperands(file))\n            return false;',
        replace: '',
      },
    ],
    runsMax: 400,
  },
  {
    name: 'scans prune History by its buckets',
    edits: [
      { file: SHARD_CURSOR, find: 'file.minTimestamp <= time.asOf', replace: `${OWN_TIME} <= time.asOf` },
    ],
    runsMax: 400,
  },
  {
    name: 'lookups prune History by its buckets',
    edits: [
      {
        file: LOOKUP,
        find: 'file.minTimestamp > this.#latest',
        replace: `${OWN_TIME} > this.#open().time.asOf`,
      },
    ],
    runsMax: 400,
  },
  {
    name: 'a file of History has ended one microsecond early',
    edits: [
      {
        file: 'engine/dist/read/history-order.js',
        find: 'file.maxEndTimestamp <= timestamp',
        replace: 'file.maxEndTimestamp <= timestamp + 1',
      },
    ],
    runsMax: 400,
  },
  {
    name: 'a row of History is alive at its end',
    edits: [
      { file: LOOKUP, find: 'cursor.endTimestamp <= time.asOf', replace: 'cursor.endTimestamp < time.asOf' },
    ],
    runsMax: 400,
  },
  {
    name: 'a read of the past judges expiry by the last commit',
    edits: [
      {
        file: TIME_OF_READ,
        find: 'ReadTime(asOf, asOf, asOf',
        replace: 'ReadTime(asOf, state.head.upper, asOf',
      },
    ],
    runsMax: 400,
  },
  {
    name: 'a time below the horizon is read',
    edits: [{ file: TIME_OF_READ, find: 'if (asOf < horizon)', replace: 'if (false)' }],
    runsMax: 400,
  },
  {
    name: 'a scan of the past takes all puts that have no end',
    edits: [{ file: SCAN_LEG, find: 'this.#time.latest ? NEVER : this.#time.asOf', replace: 'NEVER' }],
    runsMax: 400,
  },
  {
    name: 'a block that begins at the time of a scan is too new',
    edits: [{ file: SHARD_CURSOR, find: 'upTo: asOf', replace: 'upTo: asOf - 1' }],
    runsMax: 400,
  },
  {
    name: 'a block that ends right after the time of a scan is over',
    edits: [{ file: SHARD_CURSOR, find: "'history' ? asOf :", replace: "'history' ? asOf + 1 :" }],
    runsMax: 400,
  },
  {
    name: 'a history lists a delete at the horizon',
    edits: [
      {
        file: 'compaction/dist/versions/history-of.js',
        find: 'isDeleted && life.end > horizon',
        replace: 'isDeleted',
      },
    ],
    runsMax: 400,
  },
];
