/**
 * Blocks that were evicted, those of forgotten files, and such files that were kept whole, on their way out of memory: by epochs (Fraser, "Practical lock-freedom", 2004). Left to V8, some 70 MiB of
 * them would wait for a full collection, and the allocator would keep that much for good.
 *
 *     epoch      1            2                 3
 *     reads      ├─── a ──────┼──┤   ├── b ─────┼────┤
 *     retired                 ▲  freed          ▲    freed
 *
 * A stand-in is retired long after the views have dropped it. Scans of later views cannot find it, and it does not wait for them.
 * A scan goes from one epoch to the next between its chunks, and names the few blocks that it takes along: those are left to V8.
 *
 * Invariants:
 * - Whoever has a cached block, or a view of one, while anything else may run has entered an epoch before, and leaves it afterwards.
 *   Who is handed one by another read joins the epoch of that. Who renews an epoch names all that it still has.
 * - A block is freed only after it has left the cache and the index, and all have left who had entered by then and could find it; never on the stack of a read.
 * - No block is kept alive here. A read that is never ended counts until it is collected; what waits for it is V8's to free meanwhile.
 */

/** So many files, or sets of evicted blocks, wait; older ones are left to V8, … */
const WAITING_MAX = 256;
/** … and so are blocks beyond so many at a time: each takes 1–2 µs. */
const FREED_MAX = 2048;

/** In place of the epoch in which a view was the newest, if that is not known. */
export const ANY_VIEW = -1;

/** A block, or a whole file. */
export interface Freeable {
  free(): void;
}

/** How many reads of an epoch have not left it. */
interface Tally {
  readonly number: number;
  reads: number;
}

/** What a read holds between {@link RetiredMemory.enter} and {@link RetiredMemory.leave}. Once it is over, nobody else does. */
export interface Epoch {
  readonly tally: Tally;
  readonly of: Reads;
}

/** What was retired together. */
interface Retired {
  /** The epoch that ended with that, … */
  readonly added: number;
  /** … the last one in which a read that has it may be, and the last if that is of the newest view. */
  found: number;
  listed: number;
  readonly pieces: WeakRef<Freeable[]>;
  /** A read that goes on without a whole file would have to fetch it. */
  readonly isWhole: boolean;
}

/** See the module. */
export class RetiredMemory {
  readonly #ofAnyView = new Reads(() => this.#freeSoon());
  /** Their views had no stand-in that was dropped when they entered. */
  readonly #ofLaterViews = new Reads(() => this.#freeSoon());
  #now = 0;
  #lastDrop = ANY_VIEW;
  #lastAdded = -1;
  /** The oldest first. */
  #waiting: Retired[] = [];
  #isDue = false;

  /** The number of this epoch. */
  get now(): number {
    return this.#now;
  }

  /** Keeps all blocks that are cached from now on intact, until the epoch is left: for a read of a view that was the newest in `viewEpoch`, or of later ones. */
  enter(viewEpoch: number = ANY_VIEW): Epoch {
    return (viewEpoch > this.#lastDrop ? this.#ofLaterViews : this.#ofAnyView).enter();
  }

  /** Returns the earlier of two epochs of one kind in place of its `own`, for a read that takes a block from one that is in the `other`. */
  join(own: Epoch, other: Epoch): Epoch {
    if (own.tally.number <= other.tally.number) return own;
    other.tally.reads += 1;
    this.leave(own);
    return other;
  }

  /** Tells whether anything was retired since an epoch began. */
  isStale({ tally }: Epoch): boolean {
    return tally.number <= this.#lastAdded;
  }

  /**
   * Returns this epoch in place of another, for a read that has no blocks but those `inUse`. It has entered the one with the number `first`, and with
   * `viewEpoch`: whole files that were retired since go on waiting for it.
   */
  renew(epoch: Epoch, first: number, viewEpoch: number, inUse: readonly Freeable[]): Epoch {
    const renewed = this.enter(viewEpoch);
    const spared = new Set(inUse);
    for (const retired of this.#waiting) {
      if (retired.found < epoch.tally.number) continue;
      if (!retired.isWhole) removeFrom(retired.pieces.deref() ?? [], spared);
      else if (retired.added >= first) retired.found = retired.listed = renewed.tally.number;
    }
    // Only the end of an epoch that is over frees anything.
    if (this.#waiting.some(({ found }) => found === this.#now)) this.#turn();
    this.leave(epoch);
    return renewed;
  }

  /** Once for each {@link enter}. */
  leave(epoch: Epoch): void {
    epoch.of.leave(epoch);
  }

  /** Hears that the newest view does not list a file any more that is retired later. Returns `listed` for {@link add}. */
  noteDrop(): number {
    this.#lastDrop = this.#turn();
    return this.#lastDrop;
  }

  /** Takes blocks that nobody can find any more, and their list. */
  add(blocks: Freeable[], listed?: number): void {
    if (blocks.length > 0) this.#add(blocks, listed, false);
  }

  /** The same of a whole file. */
  addWhole(file: Freeable, listed?: number): void {
    this.#add([file], listed, true);
  }

  #add(pieces: Freeable[], listed: number | undefined, isWhole: boolean): void {
    const found = this.#turn();
    this.#lastAdded = found;
    const retired = { added: found, found, listed: listed ?? found, pieces: new WeakRef(pieces), isWhole };
    if (this.#waiting.push(retired) > WAITING_MAX) this.#waiting.shift();
    this.#freeSoon();
  }

  /** Returns the epoch that it has ended. */
  #turn(): number {
    this.#now += 1;
    this.#ofAnyView.turnTo(this.#now);
    this.#ofLaterViews.turnTo(this.#now);
    return this.#now - 1;
  }

  /** A read that does not wait has entered nothing, and its merge operator may end a scan. */
  #freeSoon(): void {
    if (!this.#isDue) queueMicrotask(() => this.#free());
    this.#isDue = true;
  }

  #free(): void {
    this.#isDue = false;
    const [any, later] = [this.#ofAnyView.oldest, this.#ofLaterViews.oldest];
    const isHeld = ({ found, listed }: Retired): boolean => any <= found || later <= listed;
    const due = this.#waiting.filter((retired) => !isHeld(retired));
    this.#waiting = this.#waiting.filter(isHeld);
    let left = FREED_MAX;
    for (const { pieces } of due) {
      const some = pieces.deref()?.slice(0, left) ?? [];
      for (const piece of some) piece.free();
      left -= some.length;
    }
  }
}

function removeFrom(pieces: Freeable[], spared: ReadonlySet<Freeable>): void {
  let end = 0;
  for (const piece of pieces) if (!spared.has(piece)) pieces[end++] = piece;
  pieces.length = end;
}

/** Reads of one kind that are under way, by their epochs. */
class Reads {
  #now: Epoch = { tally: { number: 0, reads: 0 }, of: this };
  /** Of epochs that are over and have reads, the oldest first. */
  readonly #over = new Set<Tally>();
  readonly #abandoned = new FinalizationRegistry<Tally>((tally) => this.#end(tally));
  readonly #onEnd: () => void;

  /** `onEnd` hears that the last read has left an epoch that is over. */
  constructor(onEnd: () => void) {
    this.#onEnd = onEnd;
  }

  /** The first epoch that has reads, or else this one. */
  get oldest(): number {
    const [oldest = this.#now.tally] = this.#over;
    return oldest.number;
  }

  enter(): Epoch {
    this.#now.tally.reads += 1;
    return this.#now;
  }

  leave(epoch: Epoch): void {
    epoch.tally.reads -= 1;
    if (epoch !== this.#now && epoch.tally.reads === 0) this.#end(epoch.tally);
  }

  turnTo(number: number): void {
    const { tally } = this.#now;
    if (tally.reads > 0) {
      this.#over.add(tally);
      this.#abandoned.register(this.#now, tally);
    }
    this.#now = { tally: { number, reads: 0 }, of: this };
  }

  #end(tally: Tally): void {
    if (this.#over.delete(tally)) this.#onEnd();
  }
}
