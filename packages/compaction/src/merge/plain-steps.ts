/**
 * Merging block by block, for what most merges are: no operands to fold, and no rule that looks into rows.
 *
 *     chain of files ──▶ stored blocks ──▶ BlockMerge ──▶ stored blocks ──▶ outputs
 *
 * Invariants:
 * - The outputs have the rows that {@link RowSteps} would give them; but an operand right above a delete stays one.
 */
import { allEnded, type Blank, blankOf, copyBytes, EMPTY_BYTES, invariant } from '@clortho/base';
import {
  BLOCK,
  BLOCKED,
  BlockMerge,
  END,
  KEY,
  MERGED,
  NEEDS,
  ROW,
  type Step,
  type StoredBlocks,
} from '@clortho/sst';
import type { Input } from './input-cursor.ts';
import type { MergeJob, MergeOutput } from './merge-job.ts';
import type { MergeOutputs } from './merge-outputs.ts';
import type { MergeRules } from './merge-rules.ts';
import type { MergeSteps } from './merge-steps.ts';
import { boundsWithin } from './open-inputs.ts';
import type { OutputStream } from './output-stream.ts';
import { plainOptionsOf } from './plain-options.ts';

/** The clock is read once per so many stops, of which most are blocks, or bytes of these. */
const STOPS_PER_LOOK = 16;
const BYTES_PER_LOOK = 512 * 1024;

/** See the module. */
export class PlainSteps implements MergeSteps {
  static #blank: Blank;
  read = 0;
  isAtEnd = false;
  readonly #merge: BlockMerge;
  readonly #lanes: readonly Lane[];
  readonly #outputs: MergeOutputs;
  readonly #windows: readonly number[];
  /** The lanes that wait to be loaded. */
  #waiting: number[];

  private constructor(
    merge: BlockMerge,
    lanes: readonly Lane[],
    outputs: MergeOutputs,
    windows: readonly number[],
  ) {
    if (!PlainSteps.#blank) PlainSteps.#blank = blankOf(PlainSteps, this);
    this.#merge = merge;
    this.#lanes = lanes;
    this.#outputs = outputs;
    this.#windows = windows;
    this.#waiting = lanes.map((_, lane) => lane);
  }

  /** Begins a merge of disjoint files in chains; `undefined` if the job asks for more than this can do. */
  static begin(
    job: MergeJob,
    rules: MergeRules,
    chains: readonly (readonly Input[])[],
    outputs: MergeOutputs,
    readAheadBytes: number,
  ): PlainSteps | undefined {
    const options = plainOptionsOf(job, rules, chains.length);
    const merge = options && BlockMerge.begin(options);
    if (options === undefined || merge === undefined) return undefined;
    fenceOff(merge, outputs.main, EMPTY_BYTES);
    const lanes = chains.map((chain) => new Lane(chain, readAheadBytes));
    return new PlainSteps(merge, lanes, outputs, options.windows);
  }

  advance(): 'rows' | 'blocked' | MergeOutput {
    const merge = this.#merge;
    if (this.#waiting.length > 0) return 'blocked';
    for (let stops = 0, bytes = 0; stops < STOPS_PER_LOOK && bytes < BYTES_PER_LOOK; stops += 1) {
      const stop = merge.run();
      if (stop === BLOCK) {
        const { block } = merge;
        bytes += block.rawBytes;
        if (this.#stream().appendBlock(block)) merge.endFile();
      } else if (stop === NEEDS) {
        if (!this.#feed(merge.lane)) return 'blocked';
        bytes += this.#lane(merge.lane).blocks?.rawBytes ?? 0;
      } else if (stop === KEY) {
        const output = this.#nextFile();
        if (output !== undefined) return output;
      } else {
        invariant(stop === MERGED, 'a merge of blocks stops for what is known', stop);
        this.isAtEnd = true;
        // Its outputs may take long to be stored, and meanwhile every other merge would need an instance of its own.
        merge.release();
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

  /** Ends a file before the next key, and returns it unless it is empty. */
  #nextFile(): MergeOutput | undefined {
    const stream = this.#stream();
    const next = copyBytes(this.#merge.nextKey);
    const output = stream.finish(next);
    this.#merge.beginFile();
    fenceOff(this.#merge, stream, next);
    return output;
  }

  /** Returns the stream that the merge has stopped for. */
  #stream(): OutputStream {
    const { stream } = this.#merge;
    return stream === 0
      ? this.#outputs.main
      : this.#outputs.historyStream(this.#windows[stream - 1] as number);
  }

  #lane(number: number): Lane {
    return this.#lanes[number] as Lane;
  }
}

/** Has the file that begins with `first` end at its fence, if it has one. */
function fenceOff(merge: BlockMerge, stream: OutputStream, first: Uint8Array): void {
  const fence = stream.fenceAbove({ keyBytes: first, keyStart: 0, keyEnd: first.length });
  if (fence !== undefined) merge.endFileAt(fence);
}

/** Disjoint files, opened one after the other. */
class Lane {
  static #blank: Blank;
  /** Shows the block that {@link next} came to. */
  blocks: StoredBlocks | undefined;
  readonly #inputs: readonly Input[];
  readonly #readAheadBytes: number;
  #index = 0;
  #close: (() => void) | undefined;

  constructor(inputs: readonly Input[], readAheadBytes: number) {
    if (!Lane.#blank) Lane.#blank = blankOf(Lane, this);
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
