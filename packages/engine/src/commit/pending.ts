/** A batch between the call that wrote it and its outcome. */
import { type Blank, blankOf, ClorthoError } from '@clortho/base';
import type { WriteResult } from '../api.ts';
import { type AsyncContext, callersContext } from '../async-context.ts';
import type { ParsedBatch } from '../input/batch.ts';
import type { StoreView } from '../view/store-view.ts';
import type { Condition } from './condition.ts';
import { isTooLargeToShare } from './group-keys.ts';

/** What a batch asks of its commit. */
export interface CommitRequest {
  readonly batch: ParsedBatch;
  /** The commit timestamp, with external time. */
  readonly timestamp?: number | undefined;
  /** The shards of a view that the batch depends on: none may change before it commits, nor below it after. */
  readonly reads?: ((view: StoreView) => ReadonlySet<number>) | undefined;
  /** Throws unless the batch may commit on top of `view`; asked again after every lost race. */
  readonly condition?: Condition | undefined;
  readonly signal?: AbortSignal | undefined;
}

/** A batch on its way to its outcome. */
export class Pending implements CommitRequest {
  static #blank: Blank;
  readonly batch: ParsedBatch;
  readonly timestamp: CommitRequest['timestamp'];
  readonly reads: CommitRequest['reads'];
  readonly condition: CommitRequest['condition'];
  readonly signal: CommitRequest['signal'];
  readonly resolve: (result: WriteResult) => void;
  readonly reject: (error: unknown) => void;
  readonly context: AsyncContext;
  /** Must not share a group with others. */
  isAlone: boolean;
  /** Ends the group that it is part of: a larger one could not be committed as a whole. */
  isLast = false;
  /** Waited for places that are not its own: it goes before those who came later, in groups without them. */
  isLetThrough = false;
  /** Once it is part of what is sent, only the outcome can tell its caller. */
  isSent = false;
  /** It counts as sent before its upload already, and its signal for nothing. */
  isBound = false;
  /** Its caller was told that it has failed. */
  isRefused = false;

  /** `resolve` and `reject` tell its caller. */
  constructor(request: CommitRequest, resolve: Pending['resolve'], reject: Pending['reject']) {
    if (!Pending.#blank) Pending.#blank = blankOf(Pending, this);
    this.context = callersContext();
    this.batch = request.batch;
    this.timestamp = request.timestamp;
    this.reads = request.reads;
    this.condition = request.condition;
    this.signal = request.signal;
    this.isAlone =
      request.timestamp !== undefined ||
      request.reads !== undefined ||
      (request.condition !== undefined && isTooLargeToShare(request.batch));
    this.resolve = resolve;
    this.reject = reject;
  }

  /** Sets {@link Pending.isBound}, and with it {@link Pending.isSent}. */
  setBound(isBound: boolean): void {
    this.isBound = isBound;
    this.isSent = isBound;
  }

  /** Tells its caller, and takes it out of its group. */
  refuse(error: unknown): void {
    this.isRefused = true;
    this.reject(error);
  }
}

/** Returns for how many calls batches stand. */
export function callsOf(batches: readonly { readonly batch: Pick<ParsedBatch, 'calls'> }[]): number {
  return batches.reduce((sum, { batch }) => sum + batch.calls, 0);
}

/** Tells whether the caller of a batch was told nothing yet: an abort counts until the batch is sent. */
export function isWaitedFor(pending: Pending): boolean {
  return !pending.isRefused && (pending.isSent || !isAborted(pending));
}

/** Returns the batches that still want to be committed; those that were aborted are told so. */
export function stillWanted(group: readonly Pending[]): Pending[] {
  for (const pending of group) if (isAborted(pending)) pending.reject(abortReason(pending));
  return group.filter(isWanted);
}

/** Tells whether a batch is still to be committed. */
export function isWanted(pending: Pending): boolean {
  return !pending.isRefused && !isAborted(pending);
}

/** Tells whether the caller of a batch has given up. */
export function isAborted({ signal, isBound }: Pending): boolean {
  return signal?.aborted === true && !isBound;
}

/** Returns the error of a batch that was abandoned before it was sent. */
export function notCommitted(): ClorthoError {
  return new ClorthoError('CLORTHO_UNAVAILABLE', 'the store was closed before the batch was committed');
}

/** Returns the error of a batch whose caller has given up. */
export function abortReason({ signal }: Pending): ClorthoError {
  return new ClorthoError('CLORTHO_ABORTED', 'the write was aborted before its commit', {
    cause: signal?.reason,
  });
}
