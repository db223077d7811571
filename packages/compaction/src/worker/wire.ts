/**
 * What the caller's thread and a merge worker say to each other over a MessagePort.
 *
 *     worker                                        caller
 *       │  read { call, file, offset, length }  ──▶   │  io.open(file).read(…)
 *       │  ◀── done { call, bytes }                   │
 *       │  emit { call, facts, chunks }         ──▶   │  io.emit(…)
 *       │  ◀── done { call, bytes }  or  failed { … } │
 *       │  draft { call, facts }                ──▶   │  io.draft(…)                    in place of emit, where the task says so
 *       │  ◀── done { call, path }                    │
 *       │  drafted { call, footer }             ──▶   │  draft.emit(…)
 *       │  progress { … }                       ──▶   │
 *       │  ◀── (closes the port to abort)             │
 *
 * Invariants:
 * - Every call is answered once, by `done` or `failed` with its `call`, unless the merge is aborted.
 * - Bytes of outputs are transferred in one piece, and come back the same way if they are spent. Bytes of inputs are transferred,
 *   too: a copy of them, unless the caller gives them away.
 * - Files are put together here and not on the caller's thread: one of 30 MB takes a tenth of a second.
 */
import type { MessagePort } from 'node:worker_threads';
import { ClorthoError, type ErrorCode, isClorthoError, isError } from '@clortho/base';
import type { MergeJob, MergeOutputFacts, MergeProgress, MergeResult } from '../merge/merge-job.ts';

/** An error as it crosses threads: structured cloning drops the code. */
export interface WireError {
  readonly code: ErrorCode | undefined;
  readonly message: string;
  readonly stack: string | undefined;
  /** The call of the caller's thread that failed, if the error comes from there. */
  readonly call: number | undefined;
}

/** From the worker. */
export type WorkerMessage =
  | {
      readonly type: 'read';
      readonly call: number;
      readonly file: string;
      readonly offset: number;
      readonly length: number;
    }
  | {
      readonly type: 'emit';
      readonly call: number;
      readonly facts: MergeOutputFacts;
      readonly chunks: readonly Uint8Array[];
    }
  | { readonly type: 'draft'; readonly call: number; readonly facts: MergeOutputFacts }
  | { readonly type: 'drafted'; readonly call: number; readonly footer: Uint8Array }
  | { readonly type: 'progress'; readonly progress: MergeProgress };

/** What a call came to. */
export interface Answer {
  /** What was read, or chunks of the output that are spent. */
  readonly bytes: readonly Uint8Array[];
  /** Of a draft; none if there is none to be had. */
  readonly path?: string | undefined;
}

/** To the worker. */
export type CallerMessage =
  | ({ readonly type: 'done'; readonly call: number } & Answer)
  | { readonly type: 'failed'; readonly call: number; readonly error: WireError };

/** The task of a worker. */
export interface WorkerTask {
  readonly job: MergeJob;
  readonly port: MessagePort;
  /** Whether the caller may be asked for drafts. */
  readonly hasDrafts: boolean;
}

/** What a task comes to; failures are data, so that their codes survive. */
export type WorkerOutcome = { readonly result: MergeResult } | { readonly error: WireError };

/** Returns `error` as plain data. */
export function encodeError(error: unknown, call?: number): WireError {
  const code = isClorthoError(error) ? error.code : undefined;
  const origin = call ?? (error instanceof RemoteError ? error.call : undefined);
  if (!isError(error)) return { code, message: String(error), stack: undefined, call: origin };
  return { code, message: error.message, stack: error.stack, call: origin };
}

/** Returns an error of this thread for one of another. */
export function decodeError(wire: WireError): Error {
  if (wire.code === undefined) return new Error(wire.message, { cause: wire.stack });
  return new ClorthoError(wire.code, wire.message, { cause: wire.stack });
}

/** In a worker: a call to the caller's thread failed there. */
export class RemoteError extends Error {
  /** The call that failed. */
  readonly call: number;

  /** Creates the error for a failed call. */
  constructor(wire: WireError) {
    super(wire.message);
    this.name = 'RemoteError';
    this.call = wire.call as number;
  }
}
