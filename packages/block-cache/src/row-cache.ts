/**
 * Small rows that were read lately, and for how long each is known to have been the truth.
 *
 *     buckets   [ tag place | tag place | tag place | tag place ]   by the hash of the key: four slots, next to each other
 *                                │
 *     ring      [ . . . . | since until mark … key value | since until mark … key value | . . . . ]
 *                         ▲ oldest                                                       ▲ next
 *
 * A block cache finds a row by searching: an index, a table of blocks, the keys of a block, each in memory of its own. Here it is
 * two places: what a processor waits for is not the search but the memory.
 *
 * Rows leave in the order in which they came; one that was found meanwhile goes round once more.
 *
 * Invariants:
 * - A slot points to a whole entry whose key has its hash, or to nothing.
 * - Memory is never more than the budget. A little is set aside with the first row, all of it once that is full, for nothing: to set
 *   aside tens of megabytes takes longer than a thousand reads, and to move rows there longer than to read them again.
 */
import { ClorthoError, equalWords, fetched, hasBytesAt, unfilledMemory, writeBytes } from '@clortho/base';

/** The limits of a row cache. */
export interface RowCacheOptions {
  /** The memory that it takes in all, of which it uses 1 GiB at most; 0 keeps nothing. */
  readonly bytesMax: number;
  /** The part of the memory for rows that one of them may take, up to a half; a 64th by default. */
  readonly rowFraction?: number | undefined;
}

/** What a row cache did, and what it holds. */
export interface RowCacheStats {
  readonly hits: number;
  readonly misses: number;
  /** Rows that were taken in. */
  readonly inserted: number;
  /** Of the budget: memory that has held a row. */
  readonly bytes: number;
  readonly bytesMax: number;
}

/*
 * An entry begins at a multiple of eight bytes:
 *
 *     since f64 | until f64 | sizes u32 | hash u32 | space u32 | mark u32 | key | padding to 8 | value | padding to 8
 *     sizes: key length, 12 bits; value length, 16 bits; found since it came or went round, 1 bit; has no value, 1 bit
 */
const HEADER_BYTES = 32;
const SIZES = 4;
const HASH = 5;
const SPACE = 6;
const MARK = 7;
const KEY_BYTES_MAX = 0xfff;
const VALUE_BYTES_MAX = 0xffff;
const VALUE_SHIFT = 12;
const FOUND = 2 ** 28;
const ABSENT = 2 ** 29;
/** In the place of sizes: the ring goes on at its beginning. */
const WRAP = 0xffff_ffff;

/** Places are 32-bit integers, with a sign. */
const BYTES_MAX = 2 ** 30;
const SLOTS_PER_BUCKET = 4;
const WORDS_PER_SLOT = 2;
const BUCKET_WORDS = SLOTS_PER_BUCKET * WORDS_PER_SLOT;
/** How many bytes of the ring a slot is there for: fewer slots than rows would waste rows, more waste memory. */
const BYTES_PER_SLOT = 40;
/** The memory that is set aside first. */
const FIRST_BYTES = 1024 * 1024;
/** So many rows go round for one that comes: else one call could move all of them. */
const ROUNDS_PER_PUT = 8;

/** Of the processor's cache. */
const LINE_WORDS = 16;
/** So much of an entry is prefetched: a key and a value of 128 bytes together. */
const PREFETCHED_WORDS = 40;

/** The first words of the entries that are being prefetched: more would push each other out of the processor's cache. */
const entries = new Int32Array(256);

/** A cache of rows by space and key; see the module. */
export class RowCache {
  /** Of the row that was found: the timestamp from which on it is known to be the truth, … */
  since = 0;
  /** … that up to which it is, … */
  until = 0;
  /** … the mark that it was put with, … */
  mark = 0;
  /**
   * … and its value, `bytes[valueStart, valueEnd)`, which starts at a multiple of eight, until the next call. If the row is one that is
   * not there, the end lies before the start.
   */
  valueStart = 0;
  valueEnd = 0;
  readonly #all: Sizes;
  readonly #rowBytesMax: number;
  #ringBytes = 0;
  #buckets = 0;
  #slots: Int32Array = new Int32Array(0);
  #bytes: Uint8Array = new Uint8Array(0);
  #words: Uint32Array = new Uint32Array(0);
  #view: DataView = new DataView(new ArrayBuffer(0));
  #doubles: Float64Array = new Float64Array(0);
  #oldest = 0;
  #next = 0;
  #used = 0;
  #highest = 0;
  #isFull = false;
  #found = -1;
  #hits = 0;
  #misses = 0;
  #inserted = 0;

  /**
   * Creates an empty cache.
   *
   * @throws {ClorthoError} `CLORTHO_INVALID` if the budget is not a safe integer from 0, or the fraction out of its range.
   */
  constructor({ bytesMax, rowFraction = 1 / 64 }: RowCacheOptions) {
    if (!Number.isSafeInteger(bytesMax) || bytesMax < 0) {
      throw new ClorthoError('CLORTHO_INVALID', `a budget is a safe integer from 0: bytesMax=${bytesMax}`);
    }
    if (!(rowFraction > 0 && rowFraction <= 1 / 2)) {
      throw new ClorthoError('CLORTHO_INVALID', `a row takes up to a half: rowFraction=${rowFraction}`);
    }
    this.#all = sizesOf(Math.min(bytesMax, BYTES_MAX));
    this.#rowBytesMax = Math.floor(this.#all.ringBytes * rowFraction);
  }

  /** Tells whether rows that come take the place of others. */
  get isFull(): boolean {
    return this.#isFull;
  }

  /** The array that has the values. */
  get bytes(): Uint8Array {
    return this.#bytes;
  }
  /** The same memory, for copying by words. */
  get words(): DataView {
    return this.#view;
  }

  /** Has the processor fetch what {@link find} begins with for a hash, beside whatever else the caller asks for right then. */
  prefetch(low: number): void {
    if (this.#buckets > 0) fetched[0] = this.#slots[this.#bucketOf(low)] as number;
  }

  /**
   * Has the processor fetch the rows of `count` hashes side by side: all buckets, then all rows. `hashes` has the low and the high half of each.
   * For each, `found` gets the slot that seems to have its row, for {@link findAt}, or -1.
   */
  prefetchMany(hashes: Int32Array, count: number, found: Int32Array): void {
    if (this.#buckets === 0) {
      found.fill(-1, 0, count);
      return;
    }
    const slots = this.#slots;
    let sum = 0;
    for (let at = 0; at < 2 * count; at += 2) {
      const first = this.#bucketOf(hashes[at] as number);
      sum ^= (slots[first] as number) ^ (slots[first + BUCKET_WORDS - 1] as number);
    }
    fetched[0] = sum;
    let rows = 0;
    for (let at = 0; at < count; at += 1) {
      const slot = this.#slotOf(hashes[2 * at] as number, hashes[2 * at + 1] as number);
      found[at] = slot >> 1;
      if (slot >= 0 && rows < entries.length) entries[rows++] = ((slots[slot + 1] as number) - 1) << 1;
    }
    this.#prefetchEntries(rows);
  }

  /** Looks for a row by its space and its key, whose `hashBytes` hash is `low` and `high`. Tells whether it is there. */
  find(space: number, key: Uint8Array, low: number, high: number): boolean {
    return this.#show(this.#placeOf(space, key, low, high));
  }

  /** As {@link find} of the key with `length` bytes at `start` of `keys`, in one slot only. Any integer will do for that, also an outdated one. */
  findAt(slot: number, space: number, keys: DataView, start: number, length: number): boolean {
    const place = ((this.#slots[WORDS_PER_SLOT * slot + 1] ?? 0) - 1) << 3;
    const isThere =
      place >= 0 &&
      this.#mayBe(place, space, length) &&
      equalWords(this.#view, place + HEADER_BYTES, keys, start, length);
    return this.#show(isThere ? place : -1);
  }

  /** Says of the row that was found last that it is the truth up to `until`, and may give it another mark. */
  extend(until: number, mark: number = this.mark): void {
    this.until = until;
    this.mark = mark;
    if (this.#found < 0) return;
    this.#doubles[(this.#found >>> 3) + 1] = until;
    this.#words[(this.#found >>> 2) + MARK] = mark;
  }

  /**
   * Takes in a copy of a row: the truth from `since` to `until`, with a mark of the caller's, an unsigned 32-bit number. It takes
   * the place of what is known of the key, which goes in any case; a row that is too large is left out. With an end before the start, the
   * truth is that there is no such row. `valueBytes` may be {@link bytes} itself, and no other view of that memory.
   *
   * @throws {ClorthoError} `CLORTHO_INVALID` unless `space` is an unsigned 32-bit number.
   */
  put(
    space: number,
    key: Uint8Array,
    low: number,
    high: number,
    since: number,
    until: number,
    mark: number,
    valueBytes: Uint8Array,
    valueStart: number,
    valueEnd: number,
  ): void {
    if (space >>> 0 !== space)
      throw new ClorthoError('CLORTHO_INVALID', `a space is an unsigned 32-bit number: space=${space}`);
    this.#found = -1;
    const known = this.#placeOf(space, key, low, high);
    const isAbsent = valueEnd < valueStart;
    const valueLength = isAbsent ? 0 : valueEnd - valueStart;
    const sizes = key.length | (valueLength << VALUE_SHIFT) | (isAbsent ? ABSENT : 0);
    const fits =
      key.length <= KEY_BYTES_MAX && valueLength <= VALUE_BYTES_MAX && entryBytes(sizes) <= this.#rowBytesMax;
    // A row that is written again and again stays where it is, and pushes out no others.
    const stays =
      fits && known >= 0 && entryBytes(this.#words[known / 4 + SIZES] as number) === entryBytes(sizes);
    if (known >= 0 && !stays) this.#clearSlot(low, known);
    if (!fits) return;
    // To make room moves rows.
    const own = valueBytes === this.#bytes && !isAbsent ? valueBytes.slice(valueStart, valueEnd) : undefined;
    const place = stays ? known : this.#append(space, key, low, high, sizes);
    const word = place >>> 2;
    this.#doubles[place >>> 3] = since;
    this.#doubles[(place >>> 3) + 1] = until;
    this.#words[word + SIZES] = sizes | ((this.#words[word + SIZES] as number) & FOUND);
    this.#words[word + MARK] = mark;
    if (own !== undefined) this.#bytes.set(own, valueStartOf(place, sizes));
    else if (!isAbsent) writeBytes(this.#bytes, valueStartOf(place, sizes), valueBytes, valueStart, valueEnd);
    this.#inserted += 1;
  }

  /** Tells whether a row whose key has this `hashBytes` hash may be there; one look, and no key is needed. */
  mayHold(low: number, high: number): boolean {
    return this.#buckets > 0 && this.#slotOf(low, high | 0) >= 0;
  }

  /** Takes the row of a key away. Returns whether there was one. */
  remove(space: number, key: Uint8Array, low: number, high: number): boolean {
    this.#found = -1;
    const place = this.#placeOf(space, key, low, high);
    if (place < 0) return false;
    this.#clearSlot(low, place);
    return true;
  }

  /** Returns counters and gauges. */
  stats(): RowCacheStats {
    return {
      hits: this.#hits,
      misses: this.#misses,
      inserted: this.#inserted,
      bytes: this.#highest + 4 * this.#slots.length,
      bytesMax: totalOf(this.#all),
    };
  }

  /** Makes an entry the row that was found; -1 says that none was. Tells whether one was. */
  #show(place: number): boolean {
    this.#found = place;
    if (place < 0) {
      this.#misses += 1;
      return false;
    }
    this.#hits += 1;
    const word = place >>> 2;
    const sizes = this.#words[word + SIZES] as number;
    if ((sizes & FOUND) === 0) this.#words[word + SIZES] = sizes | FOUND;
    this.since = this.#doubles[place >>> 3] as number;
    this.until = this.#doubles[(place >>> 3) + 1] as number;
    this.mark = this.#words[word + MARK] as number;
    this.valueStart = valueStartOf(place, sizes);
    this.valueEnd = (sizes & ABSENT) === 0 ? this.valueStart + valueLengthOf(sizes) : this.valueStart - 1;
    return true;
  }

  /** Makes the newest entry, with its key and its slot, and returns where it is. */
  #append(space: number, key: Uint8Array, low: number, high: number, sizes: number): number {
    const bytes = entryBytes(sizes);
    if (this.#ringBytes === 0) this.#allocate(sizesOf(Math.min(FIRST_BYTES, totalOf(this.#all))));
    this.#makeRoom(bytes);
    const place = this.#next;
    const word = place >>> 2;
    this.#words[word + SIZES] = sizes;
    this.#words[word + HASH] = low;
    this.#words[word + SPACE] = space;
    writeBytes(this.#bytes, place + HEADER_BYTES, key, 0, key.length);
    this.#advance(bytes);
    this.#setSlot(low, high, place);
    return place;
  }

  /** Sets memory aside, and begins anew. */
  #allocate({ ringBytes, buckets }: Sizes): void {
    const ring = unfilledMemory(ringBytes);
    this.#ringBytes = ringBytes;
    this.#buckets = buckets;
    this.#slots = new Int32Array(buckets * BUCKET_WORDS);
    this.#bytes = new Uint8Array(ring);
    this.#words = new Uint32Array(ring);
    this.#view = new DataView(ring);
    this.#doubles = new Float64Array(ring);
    this.#oldest = 0;
    this.#next = 0;
    this.#used = 0;
  }

  /** Returns where the entry of a key is; -1 if there is none. */
  #placeOf(space: number, key: Uint8Array, low: number, high: number): number {
    const slots = this.#slots;
    if (slots.length === 0) return -1;
    const first = this.#bucketOf(low);
    for (let slot = first; slot < first + BUCKET_WORDS; slot += WORDS_PER_SLOT) {
      if (slots[slot] !== (high | 0) || slots[slot + 1] === 0) continue;
      const place = ((slots[slot + 1] as number) - 1) << 3;
      if (this.#mayBe(place, space, key.length) && hasBytesAt(this.#view, place + HEADER_BYTES, key))
        return place;
    }
    return -1;
  }

  /** Tells whether an entry is of a space, and has a key of a length. */
  #mayBe(place: number, space: number, keyLength: number): boolean {
    const words = this.#words;
    const word = place >> 2;
    return ((words[word + SIZES] as number) & KEY_BYTES_MAX) === keyLength && words[word + SPACE] === space;
  }

  /** Returns the first slot that has a hash; -1 if none does. */
  #slotOf(low: number, high: number): number {
    const slots = this.#slots;
    const first = this.#bucketOf(low);
    for (let slot = first; slot < first + BUCKET_WORDS; slot += WORDS_PER_SLOT)
      if (slots[slot] === high && slots[slot + 1] !== 0) return slot;
    return -1;
  }

  /** Fetches the first lines of so many {@link entries}, whatever their sizes: to know those would be one more wait. */
  #prefetchEntries(count: number): void {
    const words = this.#words;
    const last = words.length - 1;
    let sum = 0;
    for (let at = 0; at < count; at += 1) {
      const word = entries[at] as number;
      sum ^=
        (words[word] as number) ^
        (words[Math.min(last, word + LINE_WORDS)] as number) ^
        (words[Math.min(last, word + 2 * LINE_WORDS)] as number) ^
        (words[Math.min(last, word + PREFETCHED_WORDS - 1)] as number);
    }
    fetched[0] = sum;
  }

  #bucketOf(low: number): number {
    return (low & (this.#buckets - 1)) * BUCKET_WORDS;
  }

  #setSlot(low: number, high: number, place: number): void {
    const slot = this.#spareSlot(this.#bucketOf(low));
    this.#slots[slot] = high;
    this.#slots[slot + 1] = place / 8 + 1;
  }

  /** Returns a free slot of a bucket, or that of the oldest of its entries, rather one that was not found. */
  #spareSlot(first: number): number {
    const slots = this.#slots;
    for (let slot = first; slot < first + BUCKET_WORDS; slot += WORDS_PER_SLOT)
      if (slots[slot + 1] === 0) return slot;
    let chosen = first;
    let least = Number.POSITIVE_INFINITY;
    for (let slot = first; slot < first + BUCKET_WORDS; slot += WORDS_PER_SLOT) {
      const worth = this.#worthOf(((slots[slot + 1] as number) - 1) * 8);
      if (worth >= least) continue;
      least = worth;
      chosen = slot;
    }
    return chosen;
  }

  /** Returns a number that is the higher the later an entry came, and positive if it was found. */
  #worthOf(place: number): number {
    const later = place < this.#next ? this.#next - place : this.#next + this.#ringBytes - place;
    const wasFound = ((this.#words[place / 4 + SIZES] as number) & FOUND) !== 0;
    return (wasFound ? 2 * this.#ringBytes : 0) - later;
  }

  /** Clears the slot that points to an entry. Returns which; -1 if none does, because the entry was replaced. */
  #clearSlot(low: number, place: number): number {
    const slots = this.#slots;
    const first = this.#bucketOf(low);
    for (let slot = first; slot < first + BUCKET_WORDS; slot += WORDS_PER_SLOT) {
      if (slots[slot + 1] !== place / 8 + 1) continue;
      slots[slot + 1] = 0;
      return slot;
    }
    return -1;
  }

  /** Lets rows go until `bytes` are free from `#next` on. */
  #makeRoom(bytes: number): void {
    let rounds = ROUNDS_PER_PUT;
    for (;;) {
      if (this.#used === 0) {
        this.#oldest = 0;
        this.#next = 0;
        return;
      }
      if (this.#next > this.#oldest) {
        // Free is what lies behind the newest row, and what lies before the oldest.
        if (this.#next + bytes <= this.#ringBytes) return;
        if (this.#ringBytes < this.#all.ringBytes) this.#allocate(this.#all);
        else this.#wrap();
      } else if (this.#next + bytes <= this.#oldest) return;
      else if (this.#dropOldest(rounds > 0)) rounds -= 1;
    }
  }

  /** Leaves the rest of the ring behind the newest row unused. */
  #wrap(): void {
    this.#isFull = true;
    const rest = this.#ringBytes - this.#next;
    if (rest >= HEADER_BYTES) this.#words[this.#next / 4 + SIZES] = WRAP;
    this.#used += rest;
    this.#next = 0;
  }

  /** Takes the oldest row away, or lets it go round if it was found and `mayGoRound`; tells whether it did. Rows have wrapped. */
  #dropOldest(mayGoRound: boolean): boolean {
    const place = this.#oldest;
    const word = place / 4;
    const isEnd = this.#ringBytes - place < HEADER_BYTES || (this.#words[word + SIZES] as number) === WRAP;
    if (isEnd) {
      this.#used -= this.#ringBytes - place;
      this.#oldest = 0;
      return false;
    }
    const sizes = this.#words[word + SIZES] as number;
    const bytes = entryBytes(sizes);
    const slot = this.#clearSlot(this.#words[word + HASH] as number, place);
    this.#oldest += bytes;
    this.#used -= bytes;
    if (slot < 0 || !mayGoRound || (sizes & FOUND) === 0) return false;
    // What is free reaches from the newest row to the end of this one.
    const to = this.#next;
    this.#bytes.copyWithin(to, place, place + bytes);
    this.#words[to / 4 + SIZES] = sizes & ~FOUND;
    this.#slots[slot + 1] = to / 8 + 1;
    this.#advance(bytes);
    return true;
  }

  #advance(bytes: number): void {
    this.#next += bytes;
    this.#used += bytes;
    if (this.#next > this.#highest) this.#highest = this.#next;
  }
}

/** How memory is divided. */
interface Sizes {
  readonly ringBytes: number;
  readonly buckets: number;
}

function sizesOf(bytes: number): Sizes {
  const slots = bytes / (BYTES_PER_SLOT + WORDS_PER_SLOT * 4);
  if (slots < SLOTS_PER_BUCKET) return { ringBytes: 0, buckets: 0 };
  const buckets = 2 ** Math.floor(Math.log2(slots / SLOTS_PER_BUCKET));
  return { ringBytes: Math.floor((bytes - 4 * buckets * BUCKET_WORDS) / 8) * 8, buckets };
}

function totalOf({ ringBytes, buckets }: Sizes): number {
  return ringBytes + 4 * buckets * BUCKET_WORDS;
}

function valueLengthOf(sizes: number): number {
  return (sizes >>> VALUE_SHIFT) & VALUE_BYTES_MAX;
}

function valueStartOf(place: number, sizes: number): number {
  return (place + HEADER_BYTES + (sizes & KEY_BYTES_MAX) + 7) & ~7;
}

function entryBytes(sizes: number): number {
  return (valueStartOf(0, sizes) + valueLengthOf(sizes) + 7) & ~7;
}
