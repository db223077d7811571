/**
 * The registers of one file, through a thread that does everything which may wait for another process.
 *
 *     store ──▶ reads, pages ───────────────▶ thread link ──▶ LMDB thread
 *           └─▶ swaps ──▶ swap queue ──▶ group ──┘
 *
 * A thread takes a tenth of a second to start, and begins when it is needed, or in the first lull after the store was opened. Until it
 * answers, and while it waits for another process that writes, registers are read from the file itself.
 *
 * Invariants:
 * - The calling thread makes no LMDB call, so nothing that LMDB waits for holds up its event loop.
 * - A thread that died is replaced by the next call; calls it had say so. After the end none is started.
 * - Once another file is at the path, or none, every call fails.
 */
import { performance } from 'node:perf_hooks';
import { type Clock, ClorthoError, equalBytes, isBytes, isClorthoError } from '@clortho/base';
import { decodeEnvelope } from '../envelope.ts';
import type { Register, RegisterChange, SwapResult } from '../register-store.ts';
import { databaseKey, MARKER, MARKER_KEY } from './database-keys.ts';
import { deadlines } from './deadlines.ts';
import { GROUP_BEGUN } from './messages.ts';
import { RegisterFile } from './register-file.ts';
import { sameFileCheck } from './same-file.ts';
import { swapQueue } from './swap-queue.ts';
import { type StartWorker, type ThreadLink, type ThreadState, threadLink } from './thread-link.ts';

/** The registers of one file. Every call ends within the time-out. */
export interface LmdbThread {
  /** Checks that the file holds registers; with `create` an empty one will. Does not wait for the thread if the file tells. */
  prepare(create: boolean): Promise<void>;
  /** Returns the registers in the order of `keys`, all of one moment. */
  read(keys: readonly string[], signal: AbortSignal | undefined): Promise<readonly (Register | undefined)[]>;
  /** Returns the first registers below `prefix`, above the key `after` if there is one. */
  page(
    prefix: string,
    after: string | undefined,
    signal: AbortSignal | undefined,
  ): Promise<readonly Register[]>;
  /** Applies all changes or none. */
  swap(changes: readonly RegisterChange[], signal: AbortSignal | undefined): Promise<SwapResult>;
  /** Resolves when every swap has ended. */
  drained(): Promise<void>;
  /** What the thread is doing; one that was not started is idle. */
  state(): ThreadState;
  /** Resolves when the state of a thread that is not idle may be another. */
  changed(): Promise<void>;
  /** Closes the file and ends the thread. */
  end(): Promise<void>;
}

/** A thread that nobody needs yet is started after so long a lull: whoever opens a store to read a few rows is faster without. */
const LULL_MS = 50;
/** How long a lull is waited for. */
const START_MS_MAX = 250;

/** Where several processes open a new file at the same moment, LMDB fails now and then: its thread ends, and another one is started. */
const TRIES_MAX = 3;

/** What an LMDB thread needs from outside. */
export interface LmdbThreadOptions {
  readonly clock: Clock;
  readonly timeoutMs: number;
  readonly startWorker: StartWorker;
}

/** Starts the thread for the file at `path`. */
export function lmdbThread(path: string, { clock, timeoutMs, startWorker }: LmdbThreadOptions): LmdbThread {
  const limits = deadlines(clock, timeoutMs);
  const groupState = new Int32Array(new SharedArrayBuffer(Int32Array.BYTES_PER_ELEMENT));
  const file = new RegisterFile(path);
  /** Whether the thread has answered. */
  let isThere = false;
  let isSwapping = false;
  let checkSameFile: (() => void) | undefined;
  const ended = new AbortController();
  let link: ThreadLink | undefined;
  const living = (): ThreadLink => {
    if (ended.signal.aborted)
      throw new ClorthoError('CLORTHO_CLOSED', `the registers are closed: file=${path}`);
    if (link?.alive !== true) link = threadLink({ path, groupState }, limits, startWorker);
    return link;
  };
  const prepare = async (create: boolean): Promise<void> => {
    for (let tries = 1; !isThere; tries += 1) {
      const opening = living();
      try {
        await opening.call({ kind: 'prepare', create });
        isThere = true;
      } catch (error) {
        if (opening.alive || tries === TRIES_MAX || !isClorthoError(error, 'CLORTHO_UNAVAILABLE'))
          throw error;
      }
    }
  };
  const queue = swapQueue(path, clock, limits, groupState, async (swaps) => {
    isSwapping = true;
    try {
      return await living().call({ kind: 'swap', swaps }, { patient: true });
    } finally {
      isSwapping = false;
    }
  });
  return {
    async prepare(create) {
      checkSameFile?.();
      if (isThere) return;
      if (await holdsRegisters(file)) {
        // Should this fail, the next call that needs the thread meets the same, and says so.
        lull(clock, ended.signal)
          .then(() => {
            checkSameFile?.();
            return prepare(create);
          })
          .catch(() => undefined);
      } else await prepare(create);
      checkSameFile ??= sameFileCheck(path);
    },
    async read(keys, signal) {
      checkSameFile?.();
      const isFree = isThere && !(isSwapping && Atomics.load(groupState, 0) !== GROUP_BEGUN);
      const found = isFree ? undefined : await file.read(keys.map(databaseKey));
      if (found === undefined) return living().call({ kind: 'read', keys }, { signal });
      return found.map((bytes, at) =>
        bytes === null ? undefined : decodeEnvelope(keys[at] as string, bytes),
      );
    },
    async page(prefix, after, signal) {
      checkSameFile?.();
      return living().call({ kind: 'page', prefix, after }, { signal });
    },
    async swap(changes, signal) {
      checkSameFile?.();
      return queue.swap(changes, signal);
    },
    drained: () => queue.drained(),
    state: () => link?.state() ?? 'idle',
    changed: async () => link?.changed(),
    async end() {
      ended.abort();
      await link?.end();
      limits.rest();
    },
  };
}

/** Waits until the event loop is idle for most of the time. A fixed delay would end amid the first reads of a slow machine. */
async function lull(clock: Clock, signal: AbortSignal): Promise<void> {
  const latest = clock.monotonic() + START_MS_MAX;
  while (clock.monotonic() < latest) {
    const idleBefore = performance.nodeTiming.idleTime;
    await clock.sleep(LULL_MS, signal, { background: true });
    if (performance.nodeTiming.idleTime - idleBefore > LULL_MS / 2) return;
  }
}

async function holdsRegisters(file: RegisterFile): Promise<boolean> {
  const [marker] = (await file.read([MARKER_KEY])) ?? [];
  return isBytes(marker) && equalBytes(marker, MARKER);
}
