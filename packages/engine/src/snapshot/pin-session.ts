/**
 * This process's session of pins: made with the first snapshot, renewed while there is one.
 *
 * Invariants:
 * - The session is valid until one lease after the sending of its last successful renewal, by this process's own
 *   monotonic clock. An observer waits a full lease from its own first sight, so it never ends a valid session.
 * - Changes of the register are made one after another. One that has failed is made again: the register may hold too much, or the lease run out.
 * - A pin that would not fit in the register is never among those that are written.
 * - Registers cannot be deleted, so a session goes on in that of one that has ended, if there is any. It counts on from far above: who
 *   finds a count that it never came to knows that its register is another's.
 */
import { type Clock, ClorthoError, isClorthoError, limiter, type Random } from '@clortho/base';
import { decodePins, encodePins, PINS_PREFIX, type Pin, type Pins, pinsKey } from '@clortho/manifest';
import { REGISTER_BYTES_MAX, type RegisterStore } from '@clortho/registers';
import { Alarm } from '../alarm.ts';
import { BACKGROUND } from '../async-context.ts';
import { closedError } from '../closed-error.ts';

/** How long a session lives without being renewed. */
export const LEASE_MS = 60_000;
const RENEW_MS = LEASE_MS / 4;
/** How soon a write that has failed is made again while the lease lasts; later as renewals are, for about an hour in all. */
const REPEAT_MS = 2000;
const REPEATS_MAX = 256;
/** For how long snapshots that overlap hold everything, and how long it is free then: others look every 50 ms. */
const HOLD_MS_MAX = 250;
const RELEASE_MS = 120;
/** How often one write of the register is sent. */
const TRIES_MAX = 6;
/** So often a session tries to go on where another one has ended, before it takes a register of its own. */
const TAKE_OVERS_MAX = 2;
/** More than a session counts while it cannot tell that it was ended. */
const BEATS_APART = 2 ** 20;
/** A register is given up before its count is no safe integer any more. */
const BEATS_MAX = 2 ** 52;
/** What it takes beyond that of none to say how many pins there are. */
const COUNT_BYTES_MAX = 4;

/** See the module. */
export class PinSession {
  readonly #registers: RegisterStore;
  readonly #clock: Clock;
  readonly #random: Random;
  readonly #id: string;
  /** Chosen with the first write. */
  #key = '';
  /** The register was written by this session. */
  #isBegun = false;
  /** How often another session was faster. */
  #losses = 0;
  readonly #inOrder = limiter(1);
  /** The write that has not begun: it will have all changes that are made until then. */
  #nextWrite: Promise<void> | undefined;
  readonly #pins = new Map<string, Pin>();
  #holds = 0;
  #heldSinceMs = 0;
  /** New snapshots wait for it. */
  #release: Promise<void> | undefined;
  #version = 0;
  /** The count that this session began from, and where it is. */
  #beatBefore = 0;
  #beat = 0;
  #validUntil = Number.NEGATIVE_INFINITY;
  #lost: ClorthoError | undefined;
  #stop: AbortController | undefined;
  /** Of writes, in a row. */
  #failures = 0;
  readonly #repetition: Alarm;
  readonly #closing = new AbortController();

  /** Creates a session that is not in the registers yet; `id` is unique. */
  constructor(registers: RegisterStore, clock: Clock, random: Random, id: string) {
    this.#registers = registers;
    this.#clock = clock;
    this.#random = random;
    this.#id = id;
    this.#repetition = new Alarm(clock, () => {
      // A failure sets the alarm again.
      if (this.#failures > 0) this.#write().catch(() => undefined);
    });
  }

  /** How many snapshots are pinned. */
  get size(): number {
    return this.#pins.size;
  }

  /** Holds everything while `make` runs, then holds the pin that it returns. */
  async pin<T extends { readonly pin: Pin }>(make: () => Promise<T>): Promise<T> {
    let made: T;
    await this.#turnToHold();
    this.#holds += 1;
    try {
      await this.#write();
      made = await make();
      this.#checkRoom(made.pin);
    } catch (error) {
      this.#holds -= 1;
      // What could not be taken back now is taken back later.
      if (this.#lost === undefined) await this.#write().catch(() => undefined);
      throw error;
    }
    const { pin } = made;
    this.#holds -= 1;
    this.#pins.set(pin.id, pin);
    try {
      await this.#write();
    } catch (error) {
      this.#pins.delete(pin.id);
      if (this.#pins.size === 0) this.#stopRenewing();
      // The register may still hold everything.
      if (this.#lost === undefined) await this.#write().catch(() => undefined);
      throw error;
    }
    this.#renewWhilePinned();
    return made;
  }

  /**
   * Waits if snapshots that overlap have held everything for long: nothing can be dropped or deleted anywhere meanwhile, and callers who
   * take one after the other would go on like that for ever.
   */
  #turnToHold(): Promise<void> | undefined {
    const now = this.#clock.monotonic();
    if (this.#holds === 0) this.#heldSinceMs = now;
    else if (now - this.#heldSinceMs > HOLD_MS_MAX) this.#release ??= this.#releaseForAWhile();
    return this.#release;
  }

  async #releaseForAWhile(): Promise<void> {
    try {
      // One that does not come to an end keeps everything anyway: the others need not wait for it.
      const latest = this.#clock.monotonic() + 4 * HOLD_MS_MAX;
      while (this.#holds > 0 && this.#clock.monotonic() < latest) await this.#clock.sleep(1);
      // Whoever was last has let go already; this makes sure.
      await this.#write().catch(ignoreUnavailable);
      await this.#clock.sleep(RELEASE_MS, this.#closing.signal);
    } finally {
      this.#release = undefined;
      this.#heldSinceMs = this.#clock.monotonic();
    }
  }

  /** Makes sure that a pin fits in the register, with all that are in it or on their way. */
  #checkRoom(pin: Pin): void {
    const pins = [...this.#pins.values(), pin];
    const length = pins.reduce((sum, each) => sum + bytesOfPin(each), bytesWith([]) + COUNT_BYTES_MAX);
    if (length <= REGISTER_BYTES_MAX) return;
    const facts = `snapshots=${pins.length} bytes=${length} max=${REGISTER_BYTES_MAX}`;
    throw new ClorthoError('CLORTHO_INVALID', `too many snapshots are open in this process: ${facts}`);
  }

  /** Whether the session ended against its will: its snapshots throw, and it takes no new one. */
  get isLost(): boolean {
    return this.#lost !== undefined;
  }

  /** Lets go of a pin; one that was lost is gone already. */
  async unpin(id: string): Promise<void> {
    if (!this.#pins.delete(id)) return;
    if (this.#pins.size === 0) this.#stopRenewing();
    try {
      await this.#write();
    } catch (error) {
      if (error !== this.#lost) throw error;
    }
  }

  /**
   * Returns normally while the session is valid.
   *
   * @throws {ClorthoError} `CLORTHO_CLOSED` once it has expired or was ended by an observer.
   */
  assertValid(): void {
    if (this.#lost !== undefined) throw this.#lost;
    if (this.#clock.monotonic() < this.#validUntil) return;
    throw this.#lose('its lease ran out before it could be renewed', undefined);
  }

  /**
   * Renews the lease at once.
   *
   * @throws {ClorthoError} `CLORTHO_CLOSED` if the session was ended by an observer.
   */
  async renew(): Promise<void> {
    await this.#write().catch(ignoreUnavailable);
  }

  /** Ends the session and its renewals. */
  async close(): Promise<void> {
    this.#stopRenewing();
    this.#repetition.stop();
    this.#closing.abort();
    this.#pins.clear();
    // After a first write that is under way: what it held is let go, and no pin comes after it.
    this.#nextWrite = undefined;
    await this.#inOrder.run(async () => {
      const isWritten = this.#key !== '' && this.#lost === undefined;
      // Out of reach or in registers that are gone, it ends by itself when its lease has run out; an observer may have ended it already.
      if (isWritten)
        await this.#writeNow(true).catch((error: unknown) => {
          if (error !== this.#lost && !isClorthoError(error, 'CLORTHO_CORRUPT')) ignoreUnavailable(error);
        });
      this.#lost ??= closedError();
    });
  }

  #stopRenewing(): void {
    this.#stop?.abort();
    // Its reason has a stack, and that holds the snapshot which was closed.
    this.#stop = undefined;
  }

  #renewWhilePinned(): void {
    if (this.#pins.size === 0 || this.#stop !== undefined) return;
    this.#stop = new AbortController();
    const { signal } = this.#stop;
    const renew = async (): Promise<void> => {
      while (this.#lost === undefined) {
        await this.#clock.sleep(RENEW_MS, signal, { background: true });
        // Not renewed this time; `assertValid` speaks up if no later renewal makes it before the lease ends.
        await this.#write().catch(ignoreUnavailable);
      }
    };
    BACKGROUND.runInAsyncScope(renew).catch((error: unknown) => {
      if (!signal.aborted) this.#lose('it could not be renewed', error);
    });
  }

  /** Writes the register after the write under way, once for all who ask meanwhile; an unknown outcome is settled by reading it back. */
  #write(): Promise<void> {
    // A failure is that of whoever asked first: the others ask again, and are fewer each time.
    if (this.#nextWrite !== undefined) return this.#nextWrite.catch(() => this.#write());
    this.#nextWrite = this.#inOrder.run(() => {
      this.#nextWrite = undefined;
      return this.#writeNow(false).catch((error: unknown) => {
        this.#repeatLater();
        throw error;
      });
    });
    return this.#nextWrite;
  }

  #repeatLater(): void {
    this.#failures += 1;
    if (this.#lost !== undefined || this.#key === '') return;
    if (this.#clock.monotonic() < this.#validUntil) this.#repetition.set(REPEAT_MS);
    else if (this.#failures <= REPEATS_MAX) this.#repetition.set(RENEW_MS);
  }

  async #writeNow(ended: boolean): Promise<void> {
    if (this.#lost !== undefined) throw this.#lost;
    if (this.#key === '') await this.#choosePlace();
    const sent = this.#clock.monotonic();
    for (let tries = 0; tries < TRIES_MAX; tries += 1) {
      this.#beat += 1;
      const value: Pins = { beat: this.#beat, ended, hold: this.#holds > 0, pins: [...this.#pins.values()] };
      const outcome = await this.#swap(encodePins(value));
      if (outcome === 'applied') {
        this.#isBegun = true;
        this.#failures = 0;
        this.#validUntil = sent + LEASE_MS;
        return;
      }
      if (outcome === 'again') continue;
      if (ended) return;
      if (this.#isBegun) throw this.#lose('an observer ended it', undefined);
      this.#losses += 1;
      await this.#choosePlace();
    }
    throw new ClorthoError('CLORTHO_UNAVAILABLE', 'the pins of this session could not be written');
  }

  /** Chooses a register to begin in: one of a session that has ended, if there is any, or a new one. */
  async #choosePlace(): Promise<void> {
    this.#key = '';
    const ended = this.#losses < TAKE_OVERS_MAX ? await this.#endedSessions() : [];
    // By chance: others may be choosing, too.
    const found = ended[this.#random.uint32() % Math.max(1, ended.length)];
    this.#key = found?.key ?? pinsKey(`${this.#id}-${this.#losses}`);
    this.#version = found?.version ?? 0;
    // Nor do two who have chosen the same one come to the same count.
    this.#beatBefore = found === undefined ? 0 : found.beat + BEATS_APART + this.#random.uint32();
    this.#beat = this.#beatBefore;
  }

  async #endedSessions(): Promise<
    { readonly key: string; readonly version: number; readonly beat: number }[]
  > {
    const found = [];
    for await (const { key, version, value } of this.#registers.list(PINS_PREFIX)) {
      const pins = pinsIn(value, key);
      if (pins?.ended === true && pins.beat <= BEATS_MAX) found.push({ key, version, beat: pins.beat });
    }
    return found;
  }

  /**
   * Sends one swap and keeps `#version` in step. Refused or without a reply, the register tells: it holds these bytes, or
   * the end of the session, or an earlier write of this session that has arrived late and must be written over.
   */
  async #swap(value: Uint8Array): Promise<'applied' | 'gone' | 'again'> {
    try {
      const result = await this.#registers.compareAndSwap([{ key: this.#key, expect: this.#version, value }]);
      if (result.applied) {
        this.#version += 1;
        return 'applied';
      }
    } catch (error) {
      if (!isClorthoError(error, 'CLORTHO_OUTCOME_UNKNOWN')) throw error;
    }
    const [register] = await this.#registers.read([this.#key]);
    if (register === undefined || register.version === this.#version) return 'again';
    const isApplied = Buffer.compare(register.value, value) === 0;
    // What cannot be read is of a newer process: certainly another session.
    const { ended = true, beat = 0 } = pinsIn(register.value, register.key) ?? {};
    const isOwn = beat > this.#beatBefore && beat <= this.#beat;
    if (!isApplied && (ended || !isOwn)) return 'gone';
    this.#version = register.version;
    return isApplied ? 'applied' : 'again';
  }

  #lose(reason: string, cause: unknown): ClorthoError {
    this.#stopRenewing();
    this.#lost ??= new ClorthoError(
      'CLORTHO_CLOSED',
      `the snapshot's pin was lost, open a new one: ${reason}`,
      { cause },
    );
    return this.#lost;
  }
}

const bytesOfPins = new WeakMap<Pin, number>();

/** Returns what a pin adds to a register. */
function bytesOfPin(pin: Pin): number {
  const bytes = bytesOfPins.get(pin) ?? bytesWith([pin]) - bytesWith([]);
  bytesOfPins.set(pin, bytes);
  return bytes;
}

function bytesWith(pins: readonly Pin[]): number {
  return encodePins({ beat: Number.MAX_SAFE_INTEGER, ended: false, hold: false, pins }).length;
}

/** `undefined` if this cannot be read, which is no matter of a session that only looks for a place. */
function pinsIn(value: Uint8Array, key: string): Pins | undefined {
  try {
    return decodePins(value, key);
  } catch (error) {
    if (isClorthoError(error)) return undefined;
    throw error;
  }
}

function ignoreUnavailable(error: unknown): void {
  if (!isClorthoError(error, 'CLORTHO_UNAVAILABLE')) throw error;
}
