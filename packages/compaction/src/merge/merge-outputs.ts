/**
 * The outputs of one merge: which rows go to which stream of files.
 *
 *     into delta      one stream, with the range deletes
 *     into base       one stream for Current, one per window of end timestamps for History
 *     into History    one stream per window
 */
import { ChosenRows, type MergingCursor, NEVER, type RangeDelete, type SstWriterOptions } from '@clortho/sst';
import { windowOf } from '../strategy/history-window.ts';
import type { MergePlan } from '../strategy/plan.ts';
import type { VersionGroup } from '../versions/version-group.ts';
import type { InputCursor } from './input-cursor.ts';
import { type MergeJob, type MergeOutput, TARGET_FILE_BYTES } from './merge-job.ts';
import type { MergeRules, RowSink } from './merge-rules.ts';
import { OutputStream, type StreamSettings } from './output-stream.ts';
import { leavesLonePuts, reduceBase } from './reduce-base.ts';
import { reduceDelta } from './reduce-delta.ts';
import { reduceHistory } from './reduce-history.ts';

/** The last moment of all: what is visible then has not ended. */
const AT_THE_END = NEVER - 1;

const SALT_STEP = 0x9e37_79b9; // 2^32 / golden ratio: salts of neighbours have nothing in common.

/** Takes the groups of a merge in key order and gives the files they come to. */
export class MergeOutputs {
  /** The stream for delta or Current rows. */
  readonly main: OutputStream;
  readonly #plan: MergePlan;
  readonly #salt: number | undefined;
  readonly #rules: MergeRules;
  readonly #isBase: boolean;
  /** Whether a row that is alone of its key is copied as it is; into base, only a put. */
  readonly #copiesLone: boolean;
  readonly #chosen = new ChosenRows();
  readonly #settings: StreamSettings;
  readonly #streams: OutputStream[] = [];
  readonly #historyStreams = new Map<number, OutputStream>();
  readonly #history: RowSink;

  /** Creates the streams that `job.plan` asks for. `rangeDeletes` go into delta outputs. */
  constructor(
    job: MergeJob,
    rules: MergeRules,
    writerOptions: SstWriterOptions,
    rangeDeletes: readonly RangeDelete[],
  ) {
    const { plan, targetFileBytes = TARGET_FILE_BYTES, salt = 0 } = job;
    let writers = 0;
    let files = 0;
    this.#plan = plan;
    this.#salt = job.salt;
    this.#rules = rules;
    this.#isBase = plan.output === 'base';
    this.#copiesLone =
      plan.output === 'delta' || (this.#isBase && leavesLonePuts(rules) && rules.forgetUpTo === undefined);
    this.#settings = {
      targetFileBytes,
      writerOptions: () => ({ ...writerOptions, salt: (salt + SALT_STEP * writers++) >>> 0 }),
      nextOrdinal: () => files++,
    };
    const isDelta = plan.output === 'delta';
    this.main = this.#open({
      tier: isDelta ? 'delta' : 'current',
      level: isDelta ? plan.level : 0,
      run: isDelta ? plan.run : 0,
      rangeDeletes: isDelta ? rangeDeletes : [],
      fences: plan.fences ?? [],
      expectedBytes: plan.inputs.reduce((sum, { bytes }) => sum + bytes, 0),
    });
    this.#history = {
      append: (keyBytes, keyStart, keyEnd, timestamp, end, kind, valueBytes, valueStart, valueEnd) => {
        const stream = this.historyStream(end);
        stream.append(keyBytes, keyStart, keyEnd, timestamp, end, kind, valueBytes, valueStart, valueEnd);
      },
    };
  }

  /** Writes what remains of the versions of a key. */
  add(group: VersionGroup): void {
    const rules = this.#rules;
    if (this.#plan.output === 'delta') reduceDelta(group, rules, this.main);
    else if (this.#plan.output === 'base') reduceBase(group, rules, this.main, this.#history);
    else reduceHistory(group, rules, this.#history);
  }

  /**
   * Copies rows from the current one on, for as long as the rules leave them as they are, no file has to end before them, and
   * they are not too many: rows that are alone of their key, as most are in most merges. Returns how much, until the next call; what the last
   * move came to is `cursor.step`.
   */
  copyLone(cursor: MergingCursor<InputCursor>): Pick<ChosenRows, 'length' | 'bytes'> {
    const { main } = this;
    const chosen = this.#chosen;
    chosen.clear();
    if (!this.#copiesLone || main.endsBefore(cursor)) return chosen;
    cursor.chooseLone(chosen, this.#isBase ? AT_THE_END : undefined, main.fenceAbove(cursor));
    if (chosen.length > 0) main.appendChosen(chosen);
    return chosen;
  }

  /** Returns a file that is full, ended before the group about to be added; `undefined` if there is none. */
  takeFull(next: VersionGroup): MergeOutput | undefined {
    for (const stream of this.#streams) if (stream.endsBefore(next)) return stream.finish(next.key());
    return undefined;
  }

  /** Ends all files. Each is made when it is asked for, so the ones before can be let go of. */
  *finish(): Generator<MergeOutput> {
    for (const stream of this.#streams) {
      for (let output = stream.finish(undefined); output !== undefined; output = stream.finish(undefined))
        yield output;
    }
  }

  /** Returns the stream for rows that ended at `end`. */
  historyStream(end: number): OutputStream {
    const { level, output } = this.#plan;
    const { start } = windowOf(end, this.#plan);
    let stream = this.#historyStreams.get(start);
    if (stream === undefined) {
      stream = this.#open({
        tier: 'history',
        level: output === 'history' ? level : 0,
        run: this.#historyRun(),
        rangeDeletes: [],
        fences: [],
        expectedBytes: 0,
      });
      this.#historyStreams.set(start, stream);
    }
    return stream;
  }

  /** Returns what tells the files of the next stream from those of others: their bounds cannot, where long keys begin alike. */
  #historyRun(): number {
    return this.#salt === undefined ? 0 : 1 + ((this.#salt + SALT_STEP * this.#historyStreams.size) >>> 0);
  }

  #open(identity: ConstructorParameters<typeof OutputStream>[1]): OutputStream {
    const stream = new OutputStream(this.#settings, identity);
    this.#streams.push(stream);
    return stream;
  }
}
