/**
 * How a change that starves gets its shards to stand still: it puts itself on a list in a register, at which busy processes look now and then.
 *
 *     busy       ▪▪▪▪▪▪▪▪▪▪▪▪▪▪▪▪▪▪ looks ─ ─ ─ gives way ─ ─ ─ ─ sees it gone ▪▪▪▪▪▪▪▪▪▪
 *     starving   ✕ ✕ ✕  ✕   asks  ✕     ✕       wins, withdraws
 *
 * Invariants:
 * - No promise rests on the list: where it cannot be read or changed, changes race as if there were none, and no caller is told.
 * - A process that is not busy reads nothing, and no change waits for a look.
 * - A change is waited for once, for two seconds at most, and then struck off: its process may be gone.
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
interface Heard extends StarvingChange {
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
    if (this.#looks.isAtRest) void this.#looks.ask(undefined);
  }

  /** Returns what a change has to wait for, if others are known by now to starve on one of its shards: how many milliseconds that took. */
  give(shardsOf: () => Iterable<number>): Promise<number> | undefined {
    if (this.#heard.length === 0 || this.#context.clock.monotonic() < this.#goesOnUntilMs) return undefined;
    const mine = new Set(shardsOf());
    const first = this.#heard.filter(
      ({ shards, isOverdue }) => !isOverdue && shards.some((shard) => mine.has(shard)),
    );
    return first.length === 0 ? undefined : this.#waitFor(first);
  }

  /** Puts a change of this process on the list, unless it stands there with these shards. */
  async ask(change: StarvingChange): Promise<void> {
    this.#own.add(change.token);
    const editing = this.#edit((changes) => {
      const listed = changes.find(({ token }) => token === change.token);
      if (listed?.shards.join() === change.shards.join()) return undefined;
      return [...changes.filter((other) => other !== listed), change].slice(-LISTED_MAX);
    });
    await finishesWithin(this.#context.clock, WAIT_MS_MAX, editing);
  }

  /** Takes a change of this process off the list. */
  async withdraw(token: string): Promise<void> {
    const striking = this.#strike([token]).finally(() => this.#own.delete(token));
    await finishesWithin(this.#context.clock, WAIT_MS_MAX, striking);
  }

  async #waitFor(first: readonly Heard[]): Promise<number> {
    const { clock } = this.#context;
    const beganMs = clock.monotonic();
    const untilMs = Math.max(...first.map((change) => change.untilMs));
    const left = (): Heard[] => first.filter((change) => !change.isOverdue && this.#heard.includes(change));
    while (left().length > 0 && clock.monotonic() < untilMs) {
      await clock.sleep(POLL_MS);
      await finishesWithin(clock, Math.max(0, untilMs - clock.monotonic()), this.#looks.ask(undefined));
    }
    const overdue = left();
    for (const change of overdue) change.isOverdue = true;
    if (overdue.length > 0) void this.#strike(overdue.map(({ token }) => token));
    this.#goesOnUntilMs = clock.monotonic() + LOOK_MS;
    return clock.monotonic() - beganMs;
  }

  async #look(): Promise<void> {
    const changes = (await this.#read().catch(ignoreExpected))?.changes ?? [];
    const fresh = { untilMs: this.#context.clock.monotonic() + WAIT_MS_MAX, isOverdue: false };
    this.#heard = changes
      .filter(({ token }) => !this.#own.has(token))
      .map((change) => this.#heard.find(({ token }) => token === change.token) ?? { ...change, ...fresh });
  }

  /** One that comes back after that has asked anew. */
  async #strike(tokens: readonly string[]): Promise<void> {
    const isLeft = ({ token }: StarvingChange): boolean => !tokens.includes(token);
    if (await this.#edit((changes) => (changes.every(isLeft) ? undefined : changes.filter(isLeft))))
      this.#heard = this.#heard.filter(isLeft);
  }

  /** Writes what `next` makes of the list, if anything, and tells whether the list is known to be so. */
  async #edit(next: (changes: List['changes']) => List['changes'] | undefined): Promise<boolean> {
    try {
      for (let attempt = 0; attempt < ATTEMPTS_MAX; attempt += 1) {
        const { version, changes } = await this.#read();
        const edited = next(changes);
        if (edited === undefined) return true;
        const change = { key: STARVING_KEY, expect: version, value: encodeStarving(edited) };
        if ((await this.#context.registers.compareAndSwap([change])).applied) return true;
      }
    } catch (error) {
      ignoreExpected(error);
    }
    return false;
  }

  /** A list that is damaged is an empty one, which the next to ask replaces. */
  async #read(): Promise<List> {
    const [register] = await this.#context.registers.read([STARVING_KEY]);
    if (register === undefined) return { version: 0, changes: [] };
    try {
      return { version: register.version, changes: decodeStarving(register.value) };
    } catch (error) {
      if (!isClorthoError(error, 'CLORTHO_CORRUPT')) throw error;
      return { version: register.version, changes: [] };
    }
  }
}
