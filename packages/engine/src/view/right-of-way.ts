/**
 * How a change that starves gets its shards to stand still: it puts itself on a list in a register, at which busy processes look now and then.
 *
 *     busy       ▪▪▪▪▪▪▪▪▪▪▪▪▪▪▪▪▪▪ looks ─ ─ ─ gives way ─ ─ ─ ─ sees it gone ▪▪▪▪▪▪▪▪▪▪
 *     starving   ✕ ✕ ✕  ✕   asks  ✕     ✕       wins, withdraws
 *
 * Invariants:
 * - No promise rests on the list: where it cannot be read or changed, changes race as if there were none. Only who listens to requests is told.
 * - A process that is not busy reads nothing, and no change waits for a look.
 * - A change is waited for two seconds at most, and then struck off: its process may be gone. If not, it may ask again.
 * - After giving way a process goes on for half a second at least, however many others starve.
 */
import { isClorthoError } from '@clortho/base';
import {
  decodeStarving,
  encodeStarving,
  type ManifestContext,
  STARVING_KEY,
  type StarvingChange,
} from '@clortho/manifest';
import { BACKGROUND } from '../async-context.ts';
import { finishesWithin } from '../finishes-within.ts';
import { ignoreExpected } from '../ignore-expected.ts';
import { SharedRounds } from '../shared-rounds.ts';

/** A process looks at the list when it has made so many changes, and so much time has passed. For as long it goes on after giving way. */
const CHANGES_PER_LOOK = 8;
const LOOK_MS = 500;
/** While it gives way it looks so often, and for so long. */
const POLL_MS = 20;
const WAIT_MS_MAX = 2000;
/** The oldest go first: nobody strikes off those whose shards were split. */
const LISTED_MAX = 32;
/** So often a change of the list is tried. */
const ATTEMPTS_MAX = 3;

/** A change of another process, and until when it is waited for. */
interface Heard {
  readonly token: string;
  shards: readonly number[];
  readonly untilMs: number;
  isOverdue: boolean;
}

/** What the register says. */
interface List {
  readonly version: number;
  readonly changes: readonly StarvingChange[];
}

/** See the module. */
export class RightOfWay {
  readonly #context: Pick<ManifestContext, 'clock' | 'registers'>;
  /** The tokens of this process. */
  readonly #own = new Set<string>();
  readonly #looks = new SharedRounds(() => this.#look());
  #heard: readonly Heard[] = [];
  #changes = 0;
  #lookMs: number;
  #goesOnUntilMs = Number.NEGATIVE_INFINITY;
  #isClosed = false;

  /** Creates one that has heard of nobody. */
  constructor(context: Pick<ManifestContext, 'clock' | 'registers'>) {
    this.#context = context;
    this.#lookMs = context.clock.monotonic() + LOOK_MS;
  }

  /** Hears that this process has changed a head. */
  noteChange(): void {
    this.#changes += 1;
    if (this.#changes < CHANGES_PER_LOOK) return;
    const nowMs = this.#context.clock.monotonic();
    if (nowMs < this.#lookMs) return;
    this.#changes = 0;
    this.#lookMs = nowMs + LOOK_MS;
    if (this.#looks.isAtRest)
      BACKGROUND.runInAsyncScope(() => this.#looks.ask(undefined)).catch(ignoreExpected);
  }

  /** Returns what a change has to wait for, if others are known by now to starve on one of its shards: how many milliseconds that took. */
  give(shardsOf: () => Iterable<number>): Promise<number> | undefined {
    if (this.#heard.length === 0 || this.#context.clock.monotonic() < this.#goesOnUntilMs) return undefined;
    const mine = new Set(shardsOf());
    const known = this.#heard;
    const isFirst = (change: Heard): boolean =>
      !change.isOverdue && this.#heard.includes(change) && change.shards.some((shard) => mine.has(shard));
    return known.some(isFirst) ? this.#waitFor(() => known.filter(isFirst)) : undefined;
  }

  /** Puts a change of this process on the list, or has that name these shards. Tells whether it was missing there. */
  async ask(change: StarvingChange): Promise<boolean> {
    if (this.#isClosed) return false;
    this.#own.add(change.token);
    let wasMissing = false;
    const editing = this.#edit((changes) => {
      const listed = changes.find(({ token }) => token === change.token);
      wasMissing = listed === undefined;
      if (listed?.shards.join() === change.shards.join()) return undefined;
      return [...changes.filter((other) => other !== listed), change].slice(-LISTED_MAX);
    }).then((isListed) => (wasMissing &&= isListed));
    return (await finishesWithin(this.#context.clock, WAIT_MS_MAX, editing)) && wasMissing;
  }

  /** Takes a change of this process off the list. */
  async withdraw(token: string): Promise<void> {
    const striking = this.#strike([token]).finally(() => this.#own.delete(token));
    await finishesWithin(this.#context.clock, WAIT_MS_MAX, striking);
  }

  /** Takes all changes of this process off the list, and lists none any more. */
  async close(): Promise<void> {
    this.#isClosed = true;
    if (this.#own.size > 0)
      await finishesWithin(this.#context.clock, WAIT_MS_MAX, this.#strike([...this.#own]));
  }

  async #waitFor(first: () => readonly Heard[]): Promise<number> {
    const { clock } = this.#context;
    const beganMs = clock.monotonic();
    const untilMs = Math.max(...first().map((change) => change.untilMs));
    while (first().length > 0 && clock.monotonic() < untilMs) {
      await clock.sleep(POLL_MS);
      await finishesWithin(clock, Math.max(0, untilMs - clock.monotonic()), this.#looks.ask(undefined));
    }
    const overdue = first();
    for (const change of overdue) change.isOverdue = true;
    if (overdue.length > 0) this.#strike(overdue.map(({ token }) => token)).catch(ignoreExpected);
    this.#goesOnUntilMs = clock.monotonic() + LOOK_MS;
    return clock.monotonic() - beganMs;
  }

  async #look(): Promise<void> {
    const changes = (await this.#read())?.changes ?? [];
    const untilMs = this.#context.clock.monotonic() + WAIT_MS_MAX;
    this.#heard = changes
      .filter(({ token }) => !this.#own.has(token))
      .map(({ token, shards }) => {
        const known = this.#heard.find((change) => change.token === token);
        return Object.assign(known ?? { token, untilMs, isOverdue: false }, { shards });
      });
  }

  /** One that comes back after that has asked anew. */
  async #strike(tokens: readonly string[]): Promise<void> {
    const isLeft = ({ token }: StarvingChange): boolean => !tokens.includes(token);
    if (await this.#edit((changes) => (changes.every(isLeft) ? undefined : changes.filter(isLeft))))
      this.#heard = this.#heard.filter(isLeft);
  }

  /** Writes what `next` makes of the list, if anything, and tells whether the list is known to be so. */
  async #edit(next: (changes: List['changes']) => List['changes'] | undefined): Promise<boolean> {
    for (let attempt = 0; attempt < ATTEMPTS_MAX; attempt += 1) {
      const list = await this.#read();
      if (list === undefined) return false;
      const edited = next(list.changes);
      if (edited === undefined) return true;
      const change = { key: STARVING_KEY, expect: list.version, value: encodeStarving(edited) };
      try {
        if ((await this.#context.registers.compareAndSwap([change])).applied) return true;
      } catch {
        return false; // Whatever it is, it must not pass for the outcome of a change.
      }
    }
    return false;
  }

  /** Returns nothing of a list that is out of reach, or of a later format. One that is damaged is empty: the next to ask replaces it. */
  async #read(): Promise<List | undefined> {
    let version = 0;
    try {
      const [register] = await this.#context.registers.read([STARVING_KEY]);
      version = register?.version ?? 0;
      const changes = register === undefined ? [] : decodeStarving(register.value);
      return { version, changes: changes.slice(-LISTED_MAX) };
    } catch (error) {
      return version > 0 && isClorthoError(error, 'CLORTHO_CORRUPT') ? { version, changes: [] } : undefined;
    }
  }
}
