/**
 * Access to the cache file that never fails a caller: what cannot be read is not there, what cannot be written is not
 * kept. A file that is gone, a disk that is full, broken or slow stop reads, or writes, or both, for a while.
 *
 *     reading(task) --breaker allows?--> no file? open it --> task --> its result, or undefined
 *     writing(task) --breaker allows?--> the file still has its name? ---'
 *
 * Invariants:
 * - `reading` and `writing` reject only for bugs of ours, or for a signal, and end even if the disk never answers.
 * - What waits for others has not failed: only tasks under way are late. But reads do not wait for long: then all that wait are given up.
 * - Where pages failed or were slow, only pages show that this is over: tags are few, and the system has them in memory.
 * - Each kind tells that it stopped once, and that it goes on once.
 * - Nothing is written to a file that another process removed, replaced, emptied or overwrote.
 */
import {
  type Clock,
  ClorthoError,
  InvariantError,
  isClorthoError,
  type Limiter,
  limiter,
} from '@clortho/base';
import { type Breaker, breaker } from './breaker.ts';
import { hasMagic } from './geometry.ts';
import type { FileIo, SharedFile } from './shared-file.ts';
import { Slowness } from './slowness.ts';
import { stallWatch } from './stall-watch.ts';

/** How many tasks of a kind are under way: a disk with much to do is slow, and each of them would seem to hang. */
const TASKS_MAX = 3;
/** A read that waited so long for others would have been faster past the cache, and so would those behind it. */
const WAIT_MS_MAX = 2000;
/**
 * Where callers give up sooner, the disk would serve only reads that are about to be given up. So after one has that had waited so long, reads wait
 * a quarter as long, for a while: a page may take three turns.
 */
const GIVEN_UP_MS_MIN = 200;
const HASTY_FRACTION = 1 / 4;
const HASTY_MS = 10_000;
const TOO_SLOW =
  'reads take too long for a cache: the disk is slow, or the thread pool of the process is busy';

/** What happened to the disk tier as a whole; each is told once until its contrary happens. */
export interface DiskCacheEvent {
  /**
   * `set-aside`: what was in the directory was not usable and was removed. `damaged`: a page did not match its checksum
   * (told once only; `stats().damaged` counts). The others: reads or writes of the cache stopped, or go on.
   */
  readonly kind:
    | 'reads-stopped'
    | 'writes-stopped'
    | 'reads-resumed'
    | 'writes-resumed'
    | 'set-aside'
    | 'damaged';
  /** Why it stopped. */
  readonly cause?: unknown;
}

/** What {@link diskAccess} needs. */
export interface DiskAccessOptions {
  readonly clock: Clock;
  readonly failuresMax: number;
  readonly pauseMs: number;
  readonly onEvent: (event: DiskCacheEvent) => void;
  readonly slowMs: number;
  readonly idleMs: () => number;
  /** Opens the file; `isFirst` until that has worked once. `signal` aborts when nobody waits for it any more. */
  readonly open: (isFirst: boolean, signal: AbortSignal) => Promise<SharedFile>;
}

/** See the module. */
export interface DiskAccess {
  /** How many calls of the file system failed. */
  readonly failures: number;
  /** Tells whether calls were given up and have not ended: that says nothing about the places they were for. */
  readonly isStalled: boolean;
  /** Tells whether `reading` is worth a try. */
  canRead(): boolean;
  /** Tells whether pages can be written: what cannot be read again is not worth it. */
  canWrite(): boolean;
  /** Runs a task that reads; `undefined` if it could not, or failed. If `signal` aborts before its turn, it is `CLORTHO_ABORTED` instead. */
  reading<T>(task: (io: FileIo) => Promise<T>, signal?: AbortSignal): Promise<T | undefined>;
  /** As `reading`, of a task that reads a page. */
  readingPage<T>(task: (io: FileIo) => Promise<T>, signal?: AbortSignal): Promise<T | undefined>;
  /** Fills `target` with a part of a page at once, if that takes no waiting and nothing is wrong with the disk. Tells whether it did. */
  peek(target: Uint8Array, position: number): boolean;
  /** Runs a task that writes; `undefined` if it could not, or failed. */
  writing<T>(task: (io: FileIo) => Promise<T>): Promise<T | undefined>;
  /** As `writing`, of a task that overwrites what is there: that works on a full disk, too, and says nothing about it. */
  clearing<T>(task: (io: FileIo) => Promise<T>): Promise<T | undefined>;
  /** Waits for tasks, unless they are late, and closes the file; nothing is done from now on. */
  close(): Promise<void>;
}

/** Reads, or writes: whether to try, and in what order. */
interface Part extends Breaker {
  readonly places: Limiter;
}

/** What the end of a task says about the disk. */
interface Verdict {
  readonly succeeded: () => void;
  readonly failed?: () => void;
}

/** Returns access to the file that `open` opens. */
export function diskAccess(options: DiskAccessOptions): DiskAccess {
  const { onEvent, idleMs } = options;
  const partOf = (name: 'reads' | 'writes'): Part => ({
    ...breaker({
      clock: options.clock,
      failuresMax: options.failuresMax,
      pauseMs: options.pauseMs,
      onStop: (cause) => onEvent({ kind: `${name}-stopped`, cause }),
      onResume: () => onEvent({ kind: `${name}-resumed` }),
    }),
    places: limiter(TASKS_MAX),
  });
  const reads = partOf('reads');
  const writes = partOf('writes');
  const watch = stallWatch(options.clock);
  const allReads = new Slowness(options.slowMs);
  const pageReads = new Slowness(options.slowMs);
  let current: SharedFile | undefined;
  let opening: Promise<SharedFile | undefined> | undefined;
  /** Resolves once the files that were let go are closed. */
  let released: Promise<void> = Promise.resolve();
  let isFirst = true;
  let isClosed = false;
  let failures = 0;
  /** How long the read that began last had waited for its place. */
  let waitedMs = 0;
  /** How long reads wait since one was given up, and until when. */
  let haste = { waitMs: WAIT_MS_MAX, until: Number.NEGATIVE_INFINITY };
  let havePagesFailed = false;

  // Late calls hold memory and threads, so there are no more tries while there are many.
  const isHung = (): boolean => watch.late >= options.failuresMax;
  const mayTry = (part: Part): boolean => !isClosed && !isHung() && part.allows();
  const waitMsMax = (): number => (options.clock.monotonic() < haste.until ? haste.waitMs : WAIT_MS_MAX);
  const mayRead = (): boolean => mayTry(reads) && (reads.places.waiting === 0 || waitedMs < waitMsMax());

  const noteGivenUp = (since: number, idleSince: number): void => {
    // A process that was busy has not waited for the disk.
    if (idleMs() - idleSince < GIVEN_UP_MS_MIN) return;
    const now = options.clock.monotonic();
    haste = { waitMs: Math.min(WAIT_MS_MAX, HASTY_FRACTION * (now - since)), until: now + HASTY_MS };
  };

  const noteTime = (isPage: boolean, tookMs: number): void => {
    const arePagesSlow = isPage && pageReads.add(tookMs);
    if (allReads.add(tookMs) || arePagesSlow) reads.stop(new ClorthoError('CLORTHO_UNAVAILABLE', TOO_SLOW));
  };

  const verdictOfRead = (isPage: boolean, beganMs: number): Verdict => ({
    succeeded() {
      noteTime(isPage, idleMs() - beganMs);
      if (!reads.allows()) return;
      if (isPage) havePagesFailed = false;
      if (!havePagesFailed && pageReads.isWell && allReads.isWell) reads.succeeded();
    },
    failed() {
      havePagesFailed ||= isPage;
      // To fail fast makes up for nothing.
      noteTime(isPage, Math.max(options.slowMs, idleMs() - beganMs));
    },
  });

  const read = <T>(
    task: (io: FileIo) => Promise<T>,
    isPage: boolean,
    signal: AbortSignal | undefined,
  ): Promise<T | undefined> => {
    const since = options.clock.monotonic();
    const reading = reads.places.run(() => {
      waitedMs = options.clock.monotonic() - since;
      return mayRead()
        ? attempt(reads, task, () => true, verdictOfRead(isPage, idleMs()))
        : Promise.resolve(undefined);
    }, signal);
    // The caller is told.
    if (signal !== undefined) reading.catch(noteGivenUp.bind(undefined, since, idleMs()));
    return reading;
  };

  const openFile = async (): Promise<SharedFile | undefined> => {
    const givenUp = new AbortController();
    const opened = options.open(isFirst, givenUp.signal);
    try {
      current = await watch.answer(opened);
      isFirst = false;
      return current;
    } catch (error) {
      failures += 1;
      givenUp.abort();
      // A file that is open after all, but late, is of no use to anybody.
      opened.then((file) => file.close()).catch(() => undefined);
      stopAll(error);
      return undefined;
    } finally {
      opening = undefined;
    }
  };

  const stopAll = (error: unknown): void => {
    refuseBugs(error);
    reads.stop(error);
    writes.stop(error);
  };

  const attempt = async <T>(
    part: Part,
    task: (io: FileIo) => Promise<T>,
    usable: (file: SharedFile) => boolean,
    verdict: Verdict | undefined,
  ): Promise<T | undefined> => {
    if (!mayTry(part)) return undefined;
    if (current === undefined) opening ??= openFile();
    const open = current ?? (await opening);
    if (open === undefined || open.isClosed || !usable(open)) return undefined;
    try {
      const result = await watch.answer(open.use(task));
      verdict?.succeeded();
      return result;
    } catch (error) {
      refuseBugs(error);
      failures += 1;
      verdict?.failed?.();
      if (isClorthoError(error, 'CLORTHO_CONFLICT')) {
        release(open);
        stopAll(error);
      } else if (isHung()) part.stop(error);
      else part.failed(error);
      return undefined;
    }
  };

  const release = (open: SharedFile): void => {
    if (current === open) current = undefined;
    // A file that fails to close after reads and writes were judged one by one has nothing left to tell.
    const closed = watch.answer(open.close()).catch(() => {
      failures += 1;
    });
    released = released.then(() => closed);
  };

  const refuseReadOnly = (open: SharedFile): boolean => {
    if (!open.isWritable) {
      writes.stop(new ClorthoError('CLORTHO_UNAVAILABLE', 'the cache file can only be read'));
    }
    return open.isWritable;
  };

  const write = <T>(task: (io: FileIo) => Promise<T>, verdict?: Verdict): Promise<T | undefined> => {
    // A file that could only be read when it was opened may be writable by now.
    if (current?.isWritable === false && mayTry(writes)) release(current);
    const named = async (io: FileIo): Promise<T> => {
      const first = new Uint8Array(4);
      if ((await io.links()) === 0)
        throw new ClorthoError('CLORTHO_CONFLICT', 'the cache file was removed or replaced');
      await io.read(first, 0);
      // What is written behind a header that is gone would serve nobody who opens the file.
      if (!hasMagic(first))
        throw new ClorthoError('CLORTHO_CONFLICT', 'the cache file was emptied or overwritten');
      return task(io);
    };
    return writes.places.run(() => attempt(writes, named, refuseReadOnly, verdict));
  };

  return {
    get failures() {
      return failures;
    },
    get isStalled() {
      return watch.late > 0;
    },
    canRead: mayRead,
    canWrite: () => mayRead() && mayTry(writes),
    reading: (task, signal) => read(task, false, signal),
    readingPage: (task, signal) => read(task, true, signal),
    peek(target, position) {
      const isWell = watch.late === 0 && !havePagesFailed && pageReads.isWell && allReads.isWell;
      if (!isWell || !mayTry(reads) || current?.peek(target, position) !== true) return false;
      // Or the disk would be judged by its slow reads alone.
      noteTime(true, 0);
      return true;
    },
    writing: (task) => write(task, { succeeded: () => writes.succeeded() }),
    clearing: (task) => write(task),
    async close() {
      isClosed = true;
      await opening;
      if (current !== undefined) release(current);
      await released;
      watch.close();
    },
  };
}

function refuseBugs(error: unknown): void {
  if (error instanceof InvariantError) throw error;
}
