/**
 * Turns of the event loop, for reads that memory answers: calls that never wait, made by callers that only wait for them, would
 * go on for ever while what writes, merges and sockets wait for lies ready.
 *
 *     get get get … get │ get: over, waits ─┐         others run         ┌─ get get …
 *     0              1 ms                   └── the next turn of the loop ┘
 *
 * Calls that wait go on in the order in which they came, some at a time and while the turn lasts: thousands may have come at once, and each may
 * have a block to decode. Scans have a queue of their own, for a chunk takes as long as a thousand keys, and so have reads that have begun.
 * All move in every turn.
 *
 * Stores on one event loop take their turns one after the other. Where many are busy, each has a shorter one.
 *
 * The first call of a turn also finds out whether what is read was to be refreshed long ago.
 */
import { type Blank, blankOf, type Clock, Rounds } from '@clortho/base';
import type { Turn } from '@clortho/sst';

/** How long calls go on without a turn. A commit takes about ten, one after the other. */
const TURN_MS = 1;
/** The clock is read once per so many keys, … */
const KEYS_PER_LOOK = 32;
/** … and after a value of so many bytes. */
export const BYTES_PER_LOOK: number = 32 * 1024;
/** A lookup among so many files takes as long as all those keys. */
export const FILES_PER_LOOK = 256;
/** So does one that folds so many operands. */
const VERSIONS_PER_LOOK = 32;

/** Rows that are taken one by one pass no clock, and many scans gather theirs before the first are taken: after so many, scans that wait do so until the next turn. */
const ROWS_PER_TURN = 2048;

/** So many busy stores have a whole turn each; more of them share as much. */
const WHOLE_TURNS_MAX = 2;

/** An event loop, and how many stores have used up their turn and wait for the next. */
interface Loop {
  busy: number;
}

const loops = new WeakMap<Clock, Loop>();

/** A call that waits. */
class Waiting {
  static #blank: Blank;
  readonly keys: number;
  readonly resume: () => void;
  next: Waiting | undefined;

  constructor(keys: number, resume: () => void) {
    if (!Waiting.#blank) Waiting.#blank = blankOf(Waiting, this);
    this.keys = Math.max(1, keys);
    this.resume = resume;
  }
}

/** Calls that wait, in the order in which they came. */
class Queue {
  readonly #look: Turn;
  #first: Waiting | undefined;
  #last: Waiting | undefined;
  /** For how many keys they go on next: twice as many from one look at the clock to the next, unless values are large. */
  releasedKeys = 1;
  readonly #releases = new Rounds(
    () => this.#first !== undefined,
    () => this.#releaseSome(),
  );

  constructor(look: Turn) {
    this.#look = look;
  }

  join(keys: number): Promise<void> {
    return new Promise((resume) => {
      const waiting = new Waiting(keys, resume);
      if (this.#first === undefined) this.#first = waiting;
      else (this.#last as Waiting).next = waiting;
      this.#last = waiting;
      this.#releases.wake();
    });
  }

  /** Lets some calls go on, in this turn or else in the next. They run before the next round does. */
  async #releaseSome(): Promise<void> {
    const turn = this.#look();
    if (turn !== undefined) await turn;
    for (
      let left = this.releasedKeys;
      left > 0 && this.#first !== undefined;
      this.#first = this.#first.next
    ) {
      left -= this.#first.keys;
      this.#first.resume();
    }
    this.releasedKeys = this.#first === undefined ? 1 : Math.min(KEYS_PER_LOOK, 2 * this.releasedKeys);
  }
}

/** See the module. */
export class Turns {
  /** As {@link Turns.goOn}, after work that may have taken long. */
  readonly look: Turn = () => this.goOn(KEYS_PER_LOOK);
  readonly #clock: Clock;
  readonly #loop: Loop;
  readonly #onTurn: () => void;
  /** Since the clock was read; from so many on, the next call looks. */
  #keys = KEYS_PER_LOOK;
  /** Resolves with the turn that lasts, once a call was made in it. */
  #turn: Promise<void> | undefined;
  #began = 0;
  #rows = 0;
  #isBusy = false;
  #refreshed: Promise<void> | undefined;
  readonly #calls = new Queue(this.look);
  readonly #begun = new Queue(this.look);
  readonly #scans = new Queue(
    () => this.look() ?? (this.#rows >= this.shareOf(ROWS_PER_TURN) ? this.#useUp() : undefined),
  );

  /** Creates it for the event loop that a clock stands for. `onTurn` is called before the first read of every turn, and may {@link Turns.hold} it. */
  constructor(clock: Clock, onTurn: () => void) {
    this.#clock = clock;
    this.#loop = loops.get(clock) ?? { busy: 0 };
    loops.set(clock, this.#loop);
    this.#onTurn = onTurn;
  }

  /** What reads have to wait for before they look at anything, if there is something. */
  get refreshed(): Promise<void> | undefined {
    if (this.#turn === undefined) this.#begin();
    return this.#refreshed;
  }

  /** Has the reads from now on wait for a refresh, in place of any other; they fail if it does. */
  hold(refreshed: Promise<void>): void {
    this.#refreshed = refreshed;
    this.#keys = KEYS_PER_LOOK;
    const release = (): void => {
      if (this.#refreshed === refreshed) this.#refreshed = undefined;
    };
    refreshed.then(release, release);
  }

  /** Counts a call for so many keys. Returns what it has to wait for before it is made, `undefined` as long as the turn lasts. */
  wait(keys: number): Promise<void> | undefined {
    const turn = this.goOn(keys);
    if (this.#keys < KEYS_PER_LOOK) return undefined;
    return this.#refreshed?.then(() => this.#calls.join(keys)) ?? (turn && this.#calls.join(keys));
  }

  /** As {@link Turns.goOn}, behind all calls that wait already. */
  queue(keys: number): Promise<void> | undefined {
    return this.goOn(keys) && this.#calls.join(keys);
  }

  /** As {@link Turns.goOn}, where many go on at once with work that may take long: one after the other, and not behind calls that have not begun. */
  queueBegun(keys: number): Promise<void> | undefined {
    return this.goOn(keys) && this.#begun.join(keys);
  }

  /** Returns what a scan has to wait for before it gathers more rows, behind other scans. They go on one at a time. */
  queueScan(): Promise<void> | undefined {
    return this.look() && this.#scans.join(KEYS_PER_LOOK);
  }

  /** Returns how much is done in a turn of what a store alone would do in it. */
  shareOf(whole: number): number {
    return whole * Math.min(1, WHOLE_TURNS_MAX / (this.#loop.busy + (this.#isBusy ? 0 : 1)));
  }

  /** Counts a value that was copied. */
  noteValue(bytes: number): void {
    if (bytes >= BYTES_PER_LOOK) this.#noteLong();
  }

  /** Counts rows that a caller is about to take one by one. */
  noteRows(rows: number): void {
    this.#rows += rows;
  }

  /** Counts a block that was read from a file without a wait. */
  noteRead(): void {
    this.#noteLong();
  }

  /** Counts a lookup that may ask every one of so many files. */
  noteFiles(files: number): void {
    if (files >= FILES_PER_LOOK) this.#noteLong();
  }

  /** Counts a lookup that has come to so many versions. */
  noteVersions(versions: number): void {
    if (versions >= VERSIONS_PER_LOOK) this.#noteLong();
  }

  /** As {@link Turns.wait}, for more keys of a call that has begun: what it reads is not refreshed any more. */
  goOn(keys: number): Promise<void> | undefined {
    // A call for nothing takes its time, too.
    this.#keys += Math.max(1, keys);
    if (this.#keys < KEYS_PER_LOOK) return undefined;
    // Whoever begins a turn gets on, whatever the clock says.
    const isOver = this.#turn !== undefined && this.#clock.monotonic() - this.#began >= this.shareOf(TURN_MS);
    if (this.#turn === undefined) this.#begin();
    // Where one call waits, so do all that follow.
    this.#keys = isOver || this.#refreshed !== undefined ? KEYS_PER_LOOK : 0;
    return isOver ? this.#useUp() : undefined;
  }

  /** Returns the end of the turn, which has begun. */
  #useUp(): Promise<void> | undefined {
    if (!this.#isBusy) this.#loop.busy += 1;
    this.#isBusy = true;
    return this.#turn;
  }

  #noteLong(): void {
    this.#keys = KEYS_PER_LOOK;
    this.#calls.releasedKeys = 1;
    this.#begun.releasedKeys = 1;
  }

  #begin(): void {
    this.#began = this.#clock.monotonic();
    this.#rows = 0;
    this.#turn = this.#end();
    this.#onTurn();
  }

  async #end(): Promise<void> {
    try {
      await this.#clock.sleep(0);
    } finally {
      if (this.#isBusy) this.#loop.busy -= 1;
      this.#isBusy = false;
      this.#turn = undefined;
      this.#keys = KEYS_PER_LOOK;
    }
  }
}
