/**
 * Merging block by block, for what most merges are: puts and deletes, and no rule that looks into rows.
 *
 *     chain of files ──▶ stored blocks ──▶ BlockMerge ──▶ stored blocks ──▶ outputs
 *
 * Invariants:
 * - The outputs have the rows that {@link RowSteps} would give them.
 */
import { allEnded, copyBytes, invariant } from '@clortho/base';
import {
  BLOCK,
  BLOCKED,
  BlockMerge,
  ENCODED_BLOCK_BYTES_MAX,
  END,
  KEY,
  LANES_MAX,
  MERGED,
  NEEDS,
  NEVER,
  ROW,
  type Step,
  type StoredBlocks,
  SUPERSEDED,
} from '@clortho/sst';
import type { CompactionFile } from '../strategy/compaction-file.ts';
import type { Input } from './input-cursor.ts';
import { type MergeJob, type MergeOutput, TARGET_FILE_BYTES } from './merge-job.ts';
import type { MergeOutputs } from './merge-outputs.ts';
import type { MergeSteps } from './merge-steps.ts';
import { boundsWithin } from './open-inputs.ts';

/** The clock is read once per so many stops, of which most are blocks. */
const STOPS_PER_LOOK = 16;
const BLOCK_BYTES = 32 * 1024;
/** Whether a file is full shows when a block ends: blocks of small files are smaller, so that they end in time. */
const BLOCKS_PER_FILE_MIN = 8;

/** See the module. */
export class PlainSteps implements MergeSteps {
  read = 0;
  isAtEnd = false;
  readonly #merge: BlockMerge;
  readonly #lanes: readonly Lane[];
  readonly #outputs: MergeOutputs;
  /** The lanes that wait to be loaded. */
  #waiting: number[];
  /** The key of the last row that went to History. */
  #superseded: Uint8Array | undefined;
  /** That row is still to be appended. */
  #isHeld = false;

  private constructor(merge: BlockMerge, lanes: readonly Lane[], outputs: MergeOutputs) {
    this.#merge = merge;
    this.#lanes = lanes;
    this.#outputs = outputs;
    this.#waiting = lanes.map((_, lane) => lane);
  }

  /** Begins a merge of disjoint files in chains; `undefined` if the job asks for more than this can do. */
  static begin(
    job: MergeJob,
    chains: readonly (readonly Input[])[],
    outputs: MergeOutputs,
    readAheadBytes: number,
  ): PlainSteps | undefined {
    const { plan, writer = {} } = job;
    const { codec = 'lz4' } = writer;
    const blockBytes = Math.min(
      writer.blockBytes ?? BLOCK_BYTES,
      Math.max(1, Math.floor((job.targetFileBytes ?? TARGET_FILE_BYTES) / BLOCKS_PER_FILE_MIN)),
    );
    const isWritable =
      (codec === 'lz4' || codec === 'none') && blockBytes <= ENCODED_BLOCK_BYTES_MAX && blockBytes >= 1;
    if (!isPlain(job) || !isWritable || chains.length === 0 || chains.length > LANES_MAX) return undefined;
    const { horizon, pins } = plan.readable;
    const intoBase = plan.output === 'base';
    const merge = BlockMerge.begin({ lanes: chains.length, blockBytes, codec, intoBase, horizon, pins });
    const lanes = chains.map((chain) => new Lane(chain, readAheadBytes));
    return merge && new PlainSteps(merge, lanes, outputs);
  }

  advance(): 'rows' | 'blocked' | MergeOutput {
    const merge = this.#merge;
    const outputs = this.#outputs;
    if (this.#waiting.length > 0) return 'blocked';
    for (let stops = 0; stops < STOPS_PER_LOOK; stops += 1) {
      const stop = this.#isHeld ? SUPERSEDED : merge.run();
      if (stop === BLOCK) {
        if (outputs.appendBlock(merge.block)) merge.endFile();
      } else if (stop === NEEDS) {
        if (!this.#feed(merge.lane)) return 'blocked';
      } else if (stop === SUPERSEDED) {
        const full = this.#supersede();
        if (full !== undefined) return full;
      } else if (stop === KEY) {
        const output = outputs.finishBlocks(copyBytes(merge.nextKey));
        merge.beginFile();
        if (output !== undefined) return output;
      } else {
        invariant(stop === MERGED, 'a merge of blocks stops for what is known', stop);
        this.isAtEnd = true;
        break;
      }
    }
    return 'rows';
  }

  async load(signal: AbortSignal | undefined): Promise<void> {
    const waiting = this.#waiting;
    await allEnded(waiting.map((lane) => this.#lane(lane).load(signal)));
    this.#waiting = [];
    for (const lane of waiting) this.#feed(lane);
  }

  release(): void {
    this.#merge.release();
  }

  /** Gives a lane its next block with rows, or its end. Returns false if that has to be loaded first. */
  #feed(number: number): boolean {
    const lane = this.#lane(number);
    for (;;) {
      const step = lane.next();
      if (step === BLOCKED) {
        this.#waiting.push(number);
        return false;
      }
      if (step === END) {
        this.#merge.finish(number);
        return true;
      }
      const rows = this.#merge.enter(number, lane.blocks as StoredBlocks);
      this.read += rows;
      if (rows > 0) return true;
    }
  }

  /** Appends a row to History. Returns a file that has to end before it, after which it is to be appended. */
  #supersede(): MergeOutput | undefined {
    const row = this.#merge.superseded;
    const key = row.bytes.subarray(row.keyStart, row.keyEnd);
    if (this.#superseded === undefined || Buffer.compare(this.#superseded, key) !== 0) {
      const next = copyBytes(key);
      const full = this.#outputs.takeFullHistory(next);
      this.#isHeld = full !== undefined;
      if (full !== undefined) return full;
      this.#superseded = next;
    }
    this.#outputs.appendSuperseded(this.#superseded, row);
    return undefined;
  }

  #lane(number: number): Lane {
    return this.#lanes[number] as Lane;
  }
}

/** Disjoint files, opened one after the other. */
class Lane {
  /** Shows the block that {@link next} came to. */
  blocks: StoredBlocks | undefined;
  readonly #inputs: readonly Input[];
  readonly #readAheadBytes: number;
  #index = 0;
  #close: (() => void) | undefined;

  constructor(inputs: readonly Input[], readAheadBytes: number) {
    this.#inputs = inputs;
    this.#readAheadBytes = readAheadBytes;
  }

  next(): Step {
    const step = this.blocks?.next();
    if (step === ROW || step === BLOCKED) return step;
    if (step === END) {
      this.blocks = undefined;
      this.#close?.();
      this.#close = undefined;
      this.#index += 1;
    }
    return this.#index < this.#inputs.length ? BLOCKED : END;
  }

  async load(signal: AbortSignal | undefined): Promise<void> {
    const input = this.#inputs[this.#index];
    if (this.blocks === undefined && input !== undefined) {
      const { sst, close } = await input.open(signal);
      this.#close = close;
      this.blocks = sst.storedBlocks({
        readAheadBytes: this.#readAheadBytes,
        ...boundsWithin(sst, input.range),
      });
    }
    await this.blocks?.load(signal);
  }
}

/** Tells whether a job is about puts and deletes alone, and leaves rows as they are or drops them. */
function isPlain({ plan, filter, ttlMicros, collectors = [], writer }: MergeJob): boolean {
  const { inputs, output, readable, forgetUpTo, fences = [] } = plan;
  return (
    output !== 'history' &&
    inputs.every(isPlainFile) &&
    (readable.versions ?? 0) === 0 &&
    forgetUpTo === undefined &&
    fences.length === 0 &&
    filter === undefined &&
    ttlMicros === undefined &&
    collectors.length === 0 &&
    writer?.filter === undefined
  );
}

/** Tells whether a file has puts and deletes alone, none of which has ended. */
function isPlainFile({ tier, merges, rangeDeletes, minEndTimestamp }: CompactionFile): boolean {
  return merges + rangeDeletes === 0 && tier !== 'history' && minEndTimestamp === NEVER;
}
