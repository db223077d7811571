/**
 * The blocks of forgotten files, and those that were kept whole, on their way out of memory: by epochs (Fraser, "Practical lock-freedom", 2004). Left to V8, some 70 MiB of
 * them would wait for a full collection, and the allocator would keep that much for good.
 *
 *     epoch      1            2                 3
 *     reads      ├─── a ──────┼──┤   ├── b ─────┼────┤
 *     retired                 ▲  freed          ▲    freed
 *
 * Invariants:
 * - Whoever has a cached block, or a view of one, while anything else may run has entered an epoch before, and leaves it afterwards.
 * - A block is freed only after it has left the cache and the index, and all who had entered by then have left; never on the stack of a read.
 * - No block is kept alive here. A read that is never ended counts until it is collected; what waits for it is V8's to free meanwhile.
 */

/** So many files wait; older ones are left to V8, … */
const WAITING_MAX = 256;
/** … and so are blocks beyond so many at a time: each takes 1–2 µs. */
const FREED_MAX = 2048;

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
}

/** What a file has left, and the last epoch in which that could be found. */
interface Retired {
  readonly epoch: number;
  readonly pieces: WeakRef<readonly Freeable[]>;
}

/** See the module. */
export class RetiredMemory {
  #now = epochOf(0);
  /** Of epochs that are over and have reads, the oldest first. */
  readonly #read = new Set<Tally>();
  readonly #abandoned = new FinalizationRegistry<Tally>((tally) => this.#end(tally));
  /** The oldest first. */
  readonly #waiting: Retired[] = [];
  #isDue = false;

  /** Keeps all blocks that are cached from now on intact, until the epoch is left. */
  enter(): Epoch {
    this.#now.tally.reads += 1;
    return this.#now;
  }

  /** Once for each {@link enter}. */
  leave(epoch: Epoch): void {
    epoch.tally.reads -= 1;
    if (epoch !== this.#now && epoch.tally.reads === 0) this.#end(epoch.tally);
  }

  /** Takes what a file has left, which nobody can find any more. */
  add(pieces: readonly Freeable[]): void {
    if (pieces.length === 0) return;
    const { tally } = this.#now;
    if (tally.reads > 0) {
      this.#read.add(tally);
      this.#abandoned.register(this.#now, tally);
    }
    this.#now = epochOf(tally.number + 1);
    if (this.#waiting.push({ epoch: tally.number, pieces: new WeakRef(pieces) }) > WAITING_MAX)
      this.#waiting.shift();
    this.#freeSoon();
  }

  #end(tally: Tally): void {
    if (this.#read.delete(tally)) this.#freeSoon();
  }

  /** A read that does not wait has entered nothing, and its merge operator may end a scan. */
  #freeSoon(): void {
    if (!this.#isDue) queueMicrotask(() => this.#free());
    this.#isDue = true;
  }

  #free(): void {
    this.#isDue = false;
    const [oldest = this.#now.tally] = this.#read;
    const held = this.#waiting.findIndex(({ epoch }) => epoch >= oldest.number);
    let left = FREED_MAX;
    for (const { pieces } of this.#waiting.splice(0, held < 0 ? WAITING_MAX : held)) {
      const some = pieces.deref()?.slice(0, left) ?? [];
      for (const piece of some) piece.free();
      left -= some.length;
    }
  }
}

function epochOf(number: number): Epoch {
  return { tally: { number, reads: 0 } };
}
