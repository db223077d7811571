/**
 * The calls of one merge in a worker, carried out on the caller's thread.
 *
 * Invariants:
 * - The original of an error stays here, to be thrown if the merge fails of it.
 * - A merge has one draft at a time, and none once it has ended.
 */
import { ClorthoError, invariant } from '@clortho/base';
import type { MergeIo, MergeJob, OutputDraft } from '../merge/merge-job.ts';
import type { CompactionFile } from '../strategy/compaction-file.ts';
import {
  type Answer,
  type CallerMessage,
  decodeError,
  encodeError,
  type WireError,
  type WorkerMessage,
} from './wire.ts';

type Call = Exclude<WorkerMessage, { type: 'progress' }>;

/** See the module. */
export class WorkerCalls {
  readonly #inputs: ReadonlyMap<string, CompactionFile>;
  readonly #io: MergeIo;
  readonly #signal: AbortSignal | undefined;
  readonly #failures = new Map<number, unknown>();
  #draft: OutputDraft | undefined;
  #hasEnded = false;

  /** Nothing was called yet. */
  constructor({ plan }: MergeJob, io: MergeIo, signal: AbortSignal | undefined) {
    this.#inputs = new Map(plan.inputs.map((file) => [file.id, file]));
    this.#io = io;
    this.#signal = signal;
  }

  /** Returns the reply to a call; never rejects. */
  async answer(message: Call): Promise<CallerMessage> {
    const { call } = message;
    try {
      return { type: 'done', call, ...(await this.#carryOut(message)) };
    } catch (error) {
      this.#failures.set(call, error);
      return { type: 'failed', call, error: encodeError(error, call) };
    }
  }

  /** Returns the error that a merge has failed of. */
  errorOf(error: WireError): unknown {
    const { call } = error;
    return call !== undefined && this.#failures.has(call) ? this.#failures.get(call) : decodeError(error);
  }

  /** Discards what the merge has left; a draft that is on its way, when it comes. */
  end(): Promise<void> {
    this.#hasEnded = true;
    return this.#discard();
  }

  async #carryOut(message: Call): Promise<Answer> {
    switch (message.type) {
      case 'read':
        return { bytes: [await this.#read(message)] };
      case 'emit': {
        // One that could not be written may hold the last room on a disk.
        await this.#discard();
        const spent = await this.#io.emit({ ...message.facts, chunks: message.chunks });
        return { bytes: message.chunks.filter((chunk) => Array.isArray(spent) && spent.includes(chunk)) };
      }
      case 'draft':
        // What keeps the caller from making one keeps it from storing the output, too, and is told then.
        this.#draft = await this.#io.draft?.(message.facts).catch(() => undefined);
        if (this.#hasEnded) await this.#discard();
        return { bytes: [], path: this.#draft?.path };
      case 'drafted':
        invariant(
          this.#draft !== undefined || this.#hasEnded,
          'a worker hands back the draft that it was given',
        );
        await this.#draft?.emit(message.footer);
        await this.#discard();
        return { bytes: [] };
    }
  }

  async #read({ file: id, offset, length }: Extract<Call, { type: 'read' }>): Promise<Uint8Array> {
    const file = this.#inputs.get(id);
    if (file === undefined) throw new ClorthoError('CLORTHO_INVALID', `not an input: file=${id}`);
    const bytes = await this.#io.open(file).read(offset, length, this.#signal);
    // A small Buffer is part of memory that others use.
    const isGiven = this.#io.givesReads === true && bytes.length === bytes.buffer.byteLength;
    return isGiven ? bytes : new Uint8Array(bytes);
  }

  async #discard(): Promise<void> {
    const draft = this.#draft;
    this.#draft = undefined;
    await draft?.discard();
  }
}
