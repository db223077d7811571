/**
 * Merging row by row, with all the rules of versions.
 *
 * What is done per row is out of the asynchronous function that drives it: V8 compiles the loop of such a one anew for every call.
 */
import { type Blank, blankOf } from '@clortho/base';
import { BLOCKED, END, type MergingCursor, ROW, type Step } from '@clortho/sst';
import { collectGroup } from '../versions/collect-group.ts';
import { VersionGroup } from '../versions/version-group.ts';
import type { InputCursor } from './input-cursor.ts';
import type { MergeOutput } from './merge-job.ts';
import type { MergeOutputs } from './merge-outputs.ts';
import type { MergeSteps } from './merge-steps.ts';

/** The clock is read once per so many rows, or bytes of them. */
const ROWS_PER_LOOK = 256;
const BYTES_PER_LOOK = 128 * 1024;

/** See the module. */
export class RowSteps implements MergeSteps {
  static #blank: Blank;
  read = 0;
  readonly #cursor: MergingCursor<InputCursor>;
  readonly #outputs: MergeOutputs;
  readonly #group = new VersionGroup();
  #step: Step;
  /** The group is complete, and files that are full end before it. */
  #isComplete = false;

  /** Begins with the first row. */
  constructor(cursor: MergingCursor<InputCursor>, outputs: MergeOutputs) {
    if (!RowSteps.#blank) RowSteps.#blank = blankOf(RowSteps, this);
    this.#cursor = cursor;
    this.#outputs = outputs;
    this.#step = cursor.seekFirst();
  }

  get isAtEnd(): boolean {
    return this.#step === END && !this.#group.begun;
  }

  advance(): 'rows' | 'blocked' | MergeOutput {
    const cursor = this.#cursor;
    const group = this.#group;
    const until = this.read + ROWS_PER_LOOK;
    for (let bytes = 0; this.read < until && bytes < BYTES_PER_LOOK && !this.isAtEnd;) {
      if (this.#step === ROW && !group.begun) {
        const lone = this.#outputs.copyLone(cursor);
        this.read += lone.length;
        bytes += lone.bytes;
        this.#step = cursor.step;
      }
      if (!this.#isComplete) {
        if (this.#step === BLOCKED) return 'blocked';
        if (this.isAtEnd) break;
        this.#step = collectGroup(cursor, group, this.#step);
        if (this.#step === BLOCKED) return 'blocked';
        this.#isComplete = true;
      }
      const full = this.#outputs.takeFull(group);
      if (full !== undefined) return full;
      bytes += group.bytesPassed;
      this.#outputs.add(group);
      this.read += group.length;
      group.clear();
      this.#isComplete = false;
    }
    return 'rows';
  }

  async load(signal: AbortSignal | undefined): Promise<void> {
    this.#step = await this.#cursor.load(signal);
  }

  release(): void {
    // The memory of rows is collected with them.
  }
}
