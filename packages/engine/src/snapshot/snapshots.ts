/**
 * The snapshots of a handle, and the session that pins them.
 *
 * Invariants:
 * - A session that was lost took its snapshots with it; those to come are pinned by another one.
 */
import { abortable, limiter } from '@clortho/base';
import { PinSession } from './pin-session.ts';
import { Snapshot, type SnapshotContext } from './snapshot.ts';

/** One that has begun goes on without its caller: while registers hang, no more than these pile up. */
const TAKES_MAX = 256;

/** See the module. */
export class Snapshots {
  readonly #context: Omit<SnapshotContext, 'session'>;
  readonly #takes = limiter(TAKES_MAX);
  #session: PinSession;

  /** Nothing is pinned yet. */
  constructor(context: Omit<SnapshotContext, 'session'>) {
    this.#context = context;
    this.#session = this.#newSession();
  }

  /** Does what `Store.snapshot` says. */
  async take(signal: AbortSignal): Promise<Snapshot> {
    const taken = this.#takes.run(() => this.#takeInAnySession(signal), signal);
    try {
      return await abortable(taken, signal);
    } catch (error) {
      // One that comes after its caller gave up is nobody's.
      taken.then((snapshot) => snapshot.close()).catch(() => undefined);
      throw error;
    }
  }

  /** Releases all pins. */
  close(): Promise<void> {
    return this.#session.close();
  }

  async #takeInAnySession(signal: AbortSignal): Promise<Snapshot> {
    const session = this.#liveSession();
    try {
      return await Snapshot.take({ ...this.#context, session }, signal);
    } catch (error) {
      // A session without snapshots is not renewed: that it was ended shows when it is used again.
      if (!session.isLost || signal.aborted) throw error;
      return Snapshot.take({ ...this.#context, session: this.#liveSession() }, signal);
    }
  }

  #liveSession(): PinSession {
    if (this.#session.isLost) this.#session = this.#newSession();
    return this.#session;
  }

  #newSession(): PinSession {
    const { registers, clock, random, ids } = this.#context.manifest;
    return new PinSession(registers, clock, random, ids.mint());
  }
}
