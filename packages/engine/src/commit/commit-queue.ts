/**
 * Batches that wait for a commit, and which of them share one.
 *
 *     outside ──room──► [ a b c │ d │ e f ] ──take──► group ──encoded──► its room is released
 *
 * Invariants:
 * - Accepted bytes are bounded: beyond the limit `submit` waits, and no later batch overtakes one that does.
 * - Only the last batch takes further calls (`shared-batch.ts`), and only until the next group is asked for.
 * - Batches that name their timestamp, and transactions, are a group of their own. Those with conditions share one as `group-keys.ts` says.
 */
import { abortable, type Budget, budget } from '@clortho/base';
import type { RowKind } from '@clortho/sst';
import type { WriteResult } from '../api.ts';
import type { Family } from '../catalog/family.ts';
import type { BatchMemory } from '../input/batch-memory.ts';
import { GroupKeys } from './group-keys.ts';
import { type CommitRequest, callsOf, isAborted, notCommitted, Pending, stillWanted } from './pending.ts';
import { SharedBatch } from './shared-batch.ts';

/** The bytes after which a group takes no further batch. */
const GROUP_BYTES_MAX = 32 * 1024 * 1024;

/** See the module. */
export class CommitQueue {
  readonly #room: Budget;
  readonly #memory: BatchMemory;
  readonly #abandoned: AbortSignal;
  readonly #onArrival: () => void;
  #queue: Pending[] = [];
  /** The last batch, while it takes further calls, and how many the one before had. */
  #shared: SharedBatch | undefined;
  #callsBefore = 0;
  /** Batches that were given up since the queue was last rid of them. */
  #aborts = 0;

  /** Has room for `bytesMax`, and takes nothing once `abandoned` has aborted. */
  constructor(bytesMax: number, memory: BatchMemory, abandoned: AbortSignal, onArrival: () => void) {
    this.#memory = memory;
    this.#room = budget(bytesMax);
    this.#abandoned = abandoned;
    this.#onArrival = onArrival;
  }

  /** What was accepted and waits, in order. */
  get batches(): readonly Pending[] {
    return this.#queue;
  }

  /** For how many calls those stand. */
  get calls(): number {
    return callsOf(this.#queue);
  }

  /** Of those, and of the ones that were taken and not released. */
  get bytes(): number {
    return this.#room.used;
  }

  /** How many more wait for room. */
  get outside(): number {
    return this.#room.waiting;
  }

  /** Accepts a batch once there is room, and returns its outcome. */
  submit(request: CommitRequest): Promise<WriteResult> {
    const { batch, signal } = request;
    let pending: Pending | undefined;
    const committed = new Promise<WriteResult>((resolve, reject) => {
      const own = new Pending(request, resolve, reject);
      pending = own;
      this.#room.take(batch.bytes, signal, () => this.#admit(own))?.catch(reject);
    });
    return abortable(committed, signal, () => pending?.isSent !== true && this.#noteAbort());
  }

  /** The same of one row, which is copied, in a batch that it shares with others. */
  submitRow(family: Family, kind: RowKind, key: Uint8Array, value: Uint8Array): Promise<WriteResult> {
    const bytes = key.length + value.length;
    if (this.#shared?.takes(family, bytes) === true && this.#room.tryTake(bytes))
      return this.#shared.add(kind, key, value);
    this.#closeShared();
    // Nobody joins one that waits for room.
    const batch = new SharedBatch(family, bytes, this.outside > 0 ? 0 : this.#callsBefore, this.#memory);
    const committed = batch.add(kind, key, value);
    const pending = batch.together();
    this.#room.take(bytes, undefined, () => this.#admit(pending))?.catch(pending.reject);
    return committed;
  }

  /** Returns the batches of which the next group is made, and drops those that were given up. */
  next(): readonly Pending[] {
    this.#closeShared();
    if (this.#aborts > 0) this.#dropAborted();
    const [first] = this.#queue;
    if (first?.isAlone === true) return [first];
    return first?.isLetThrough === true
      ? this.#queue.filter(({ isLetThrough }) => isLetThrough)
      : this.#queue;
  }

  /** Takes what waits, up to the size of a group. */
  takeGroup(): Pending[] {
    this.#closeShared();
    const group = this.#nextGroup();
    this.#queue = this.#queue.slice(group.length);
    return group;
  }

  /** Tells whether a batch that comes now might join the next group. */
  isOpen(): boolean {
    return this.#queue[0]?.isAlone === false && this.#nextGroup().length === this.#queue.length;
  }

  /** Puts a group of several batches back in front, to be taken as two. */
  putBackHalved(group: readonly Pending[]): void {
    (group[(group.length >> 1) - 1] as Pending).isLast = true;
    this.#queue = [...group, ...this.#queue];
  }

  /** Gives up the room of batches that left the queue. */
  release(batches: readonly Pending[]): void {
    this.#room.give(batches.reduce((sum, { batch }) => sum + batch.bytes, 0));
  }

  /** Fails some batches with `error` and lets the others through; returns whether there are any. */
  refuse(isRefused: (pending: Pending) => boolean, error: unknown): boolean {
    const refused: Pending[] = [];
    const left: Pending[] = [];
    this.#closeShared();
    for (const whole of this.#queue) {
      const parts = whole.batch instanceof SharedBatch && isRefused(whole) ? whole.batch.apart() : [whole];
      for (const pending of parts) (isRefused(pending) ? refused : left).push(pending);
    }
    for (const pending of left) pending.isLetThrough = true;
    const areLeft = left.length > 0;
    this.#queue = left;
    // Lets those in who wait for room: they come behind, and were not looked at.
    this.release(refused);
    for (const pending of refused) pending.reject(error);
    return areLeft;
  }

  /** Lets go of all batches, whose callers are told nothing. Who waits for room is let in by this. */
  clear(): void {
    this.#closeShared();
    this.release(this.#queue.splice(0));
  }

  #nextGroup(): Pending[] {
    const group: Pending[] = [];
    const keys = new GroupKeys();
    let bytes = 0;
    const isLetThrough = this.#queue[0]?.isLetThrough;
    for (const pending of this.#queue) {
      const { batch } = pending;
      if (group.length > 0 && (pending.isAlone || bytes + batch.bytes > GROUP_BYTES_MAX)) break;
      if (pending.isLetThrough !== isLetThrough || !(pending.isAlone || keys.admits(batch))) break;
      bytes += batch.bytes;
      group.push(pending);
      if (pending.isLast || pending.isAlone) break;
    }
    return group;
  }

  #admit(pending: Pending): void {
    if (this.#abandoned.aborted) {
      this.release([pending]);
      pending.reject(notCommitted());
      return;
    }
    this.#closeShared();
    if (pending.batch instanceof SharedBatch) this.#shared = pending.batch;
    this.#queue.push(pending);
    this.#onArrival();
  }

  #closeShared(): void {
    if (this.#shared === undefined) return;
    this.#shared.close();
    this.#callsBefore = this.#shared.calls;
    this.#shared = undefined;
  }

  /** What was given up leaves the queue before it is most of it, also while a commit hangs: a batch takes far more memory than its bytes. */
  #noteAbort(): true {
    this.#aborts += 1;
    if (2 * this.#aborts > this.#queue.length) this.#dropAborted();
    return true;
  }

  /** Who has gone keeps neither places nor room from others. */
  #dropAborted(): void {
    this.#aborts = 0;
    const aborted = this.#queue.filter(isAborted);
    if (aborted.length === 0) return;
    this.#queue = stillWanted(this.#queue);
    // Lets those in who wait for room, behind the others.
    this.release(aborted);
  }
}
