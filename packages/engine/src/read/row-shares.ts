/**
 * Row caches that serve as one, which grows and shrinks by shares of one size: no row is moved for it.
 *
 *     first share   [ one cache                 ]      a key is looked for in every share,
 *     each other    [ piece | piece | … | piece ]      and in one piece of it, by its hash
 *
 * The others take the place of blocks. What those leave are holes, which the allocator keeps: only small pieces fit into them.
 *
 * Invariants:
 * - A key has a row in one share at most, so that no older row shows when a newer one goes.
 */
import { RowCache, type RowCacheStats } from '@clortho/block-cache';

/** As much as two blocks take. */
const PIECE_BYTES = 64 * 1024;
/** So many bits of a hash choose the piece, and the rest the share. */
const PIECE_BITS = 22;

/** Pieces are made for their first row: a share may have tens of thousands. */
interface Share {
  readonly pieces: (RowCache | undefined)[];
  made: number;
}

/** See the module. `low` and `high` are the halves of a key's hash. */
export class RowShares {
  readonly #first: RowCache;
  readonly #others: Share[] = [];
  readonly #piecesPerShare: number;
  readonly #pieceBytes: number;
  #insertedIntoOthers = 0;

  /** Begins with one share of so many bytes. */
  constructor(shareBytes: number) {
    this.#first = new RowCache({ bytesMax: shareBytes });
    this.#piecesPerShare = Math.max(1, Math.floor(shareBytes / PIECE_BYTES));
    this.#pieceBytes = Math.floor(shareBytes / this.#piecesPerShare);
  }

  /** How many shares there are. */
  get count(): number {
    return 1 + this.#others.length;
  }

  /** Whether rows that come take the place of others. The newest share fills last, and its pieces at about the same time. */
  get isFull(): boolean {
    const others = this.#others;
    return others.length === 0 ? this.#first.isFull : others.at(-1)?.pieces[0]?.isFull === true;
  }

  /** The sums of all shares. */
  get stats(): Omit<RowCacheStats, 'hits' | 'misses'> {
    const { inserted, bytes, bytesMax } = this.#first.stats();
    return {
      inserted: inserted + this.#insertedIntoOthers,
      bytes: this.#others.reduce((sum, { made }) => sum + made * this.#pieceBytes, bytes),
      bytesMax: bytesMax + this.#others.length * this.#piecesPerShare * this.#pieceBytes,
    };
  }

  /** Adds empty shares, or drops the newest with their rows, until there are so many; one at least. */
  resize(count: number): void {
    while (this.count > count) this.#others.pop();
    while (this.count < count)
      this.#others.push({ pieces: new Array<undefined>(this.#piecesPerShare), made: 0 });
  }

  /** See {@link RowCache.prefetch}; of the first share, which is mostly the only one. */
  prefetch(low: number): void {
    this.#first.prefetch(low);
  }

  /** See {@link RowCache.prefetchMany}; of the first share. */
  prefetchMany(hashes: Int32Array, count: number, found: Int32Array): void {
    this.#first.prefetchMany(hashes, count, found);
  }

  /** See {@link RowCache.findAt}; returns the first share if it shows the row. */
  findAt(slot: number, space: number, keys: DataView, start: number, length: number): RowCache | undefined {
    return this.#first.findAt(slot, space, keys, start, length) ? this.#first : undefined;
  }

  /** Returns the cache that has the row of a key, and shows it. */
  find(space: number, key: Uint8Array, low: number, high: number): RowCache | undefined {
    if (this.#first.find(space, key, low, high)) return this.#first;
    return this.#others.length === 0 ? undefined : this.#findInOthers(space, key, low, high);
  }

  /** See {@link RowCache.mayHold}. */
  mayHold(low: number, high: number): boolean {
    for (let share = 0; share < this.count; share += 1)
      if (this.#cacheOf(share, high)?.mayHold(low, high) === true) return true;
    return false;
  }

  /** Takes the row of a key away, from this share on. */
  remove(space: number, key: Uint8Array, low: number, high: number, from = 0): void {
    for (let share = from; share < this.count; share += 1)
      this.#cacheOf(share, high)?.remove(space, key, low, high);
  }

  /** Returns the cache into which the caller puts the row of a key; no other has one then. */
  homeOf(space: number, key: Uint8Array, low: number, high: number): RowCache {
    if (this.count === 1) return this.#first;
    const share = this.#shareFor(low, high);
    // What that one holds may be another key of the same hash.
    this.remove(space, key, low, high, share + 1);
    if (share > 0) this.#insertedIntoOthers += 1;
    return this.#cacheOf(share, high) ?? this.#newPiece(this.#others[share - 1] as Share, high);
  }

  #findInOthers(space: number, key: Uint8Array, low: number, high: number): RowCache | undefined {
    for (let share = 1; share < this.count; share += 1) {
      const cache = this.#cacheOf(share, high);
      if (cache?.find(space, key, low, high) === true) return cache;
    }
    return undefined;
  }

  /** Returns the first share that may hold a key, or else the first with room, or else any. */
  #shareFor(low: number, high: number): number {
    let withRoom: number | undefined;
    for (let share = 0; share < this.count; share += 1) {
      const cache = this.#cacheOf(share, high);
      if (cache?.mayHold(low, high) === true) return share;
      if (cache?.isFull !== true) withRoom ??= share;
    }
    return withRoom ?? (high >>> PIECE_BITS) % this.count;
  }

  #cacheOf(share: number, high: number): RowCache | undefined {
    return share === 0 ? this.#first : (this.#others[share - 1] as Share).pieces[this.#pieceOf(high)];
  }

  #newPiece(share: Share, high: number): RowCache {
    const piece = new RowCache({ bytesMax: this.#pieceBytes, rowFraction: 1 / 4 });
    share.pieces[this.#pieceOf(high)] = piece;
    share.made += 1;
    return piece;
  }

  #pieceOf(high: number): number {
    return (high & (2 ** PIECE_BITS - 1)) % this.#piecesPerShare;
  }
}
