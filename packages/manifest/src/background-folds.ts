/**
 * Folds that changes do not wait for: a segment is written while the tail goes on growing, and a later change names it.
 *
 *     tail       1 ········· 16   17   18   19             19 names the segment, and keeps 17 and 18
 *     segment    └─── 1–16 ───┘   ├─written─┤
 *
 * Invariants:
 * - Such a segment covers committed versions only, so a lost race does not spoil it.
 * - It is named only by a head that has the same segments before it and those edits in its tail, and whose gcFloor is not above its id.
 * - Only who made the last change begins one: a process that makes one change and ends would leave garbage, and the tail as it was.
 * - Who has lost a race tries again without folding: a writer that does not pause for its folds would be faster every time.
 */
import { shared } from '@clortho/base';
import type { Head } from './head.ts';
import type { ShardState } from './shard-state.ts';

/** What folding changes of a state. */
export type Folded = Pick<ShardState, 'head' | 'folded'>;

/** The fold of a head's tail, under way or over. */
export class BackgroundFold {
  /** It came to something, or failed. */
  isOver = false;
  /** Never rejects: whoever finds nothing folds again, and gets the error then. */
  readonly written: Promise<Folded | undefined>;
  readonly #head: Head;

  /** Follows the fold of `head`. */
  constructor(head: Head, written: Promise<Folded>) {
    this.#head = head;
    this.written = written
      .catch(() => undefined)
      .finally(() => {
        this.isOver = true;
      });
  }

  /** Tells whether it covers the beginning of this head's tail. */
  isOf(head: Head): boolean {
    const { segments, tail } = this.#head;
    const isAfterSame = head.segments.at(-1)?.id === segments.at(-1)?.id;
    return isAfterSame && head.tail[tail.length - 1]?.token === tail.at(-1)?.token;
  }

  /** Returns a head that it {@link isOf} with the segment in place of those edits; `undefined` if there is none that it may name. */
  async applyTo(head: Head): Promise<Folded | undefined> {
    const written = await this.written;
    if (written === undefined) return undefined;
    const { segments } = written.head;
    if ((segments.at(-1)?.id ?? '') < head.gcFloor) return undefined;
    return {
      head: { ...head, segments, tail: head.tail.slice(this.#head.tail.length) },
      folded: written.folded,
    };
  }
}

/** The folds of one process in one store; see the module. */
export class BackgroundFolds {
  /** By shard, the last one that was begun, … */
  readonly #folds = new Map<number, BackgroundFold>();
  /** … and the token of the last change, unless that was lost. */
  readonly #tokens = new Map<number, string | undefined>();
  readonly #stop = new AbortController();

  /** Creates them, with none under way. */
  constructor() {
    shared(this.#stop.signal);
  }

  /** Notes a change that was applied, by its token, or that one was lost. */
  note(shard: number, token: string | undefined): void {
    this.#tokens.set(shard, token);
  }

  /** Tells whether the last change of a shard was lost. */
  hasLost(shard: number): boolean {
    return this.#tokens.has(shard) && this.#tokens.get(shard) === undefined;
  }

  /** Returns the fold of the beginning of this head's tail, if one was begun. */
  of(head: Head): BackgroundFold | undefined {
    const fold = this.#folds.get(head.shard);
    return fold?.isOf(head) === true ? fold : undefined;
  }

  /** Begins the fold of a head's tail, unless its last change is another's or one of its shard is under way. Returns whether it did. */
  begin(head: Head, write: (signal: AbortSignal) => Promise<Folded>): boolean {
    const { signal } = this.#stop;
    if (signal.aborted || this.#folds.get(head.shard)?.isOver === false) return false;
    if (head.tail.at(-1)?.token !== this.#tokens.get(head.shard)) return false;
    this.#folds.set(head.shard, new BackgroundFold(head, write(signal)));
    return true;
  }

  /** Aborts those that are under way and waits for their end. Changes fold by themselves from now on. */
  async close(): Promise<void> {
    this.#stop.abort();
    await Promise.all([...this.#folds.values()].map(({ written }) => written));
  }
}
