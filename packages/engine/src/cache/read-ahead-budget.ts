/**
 * What the scans of a store hold of blocks that they have not come to yet. Each may have what the others leave, or else an equal part; one that
 * has too much gives way with its next requests.
 *
 * Invariants:
 * - Nobody waits for room, for whoever has it may never go on: every scan may have the least.
 * - A scan counts while it holds much, however long it rests. One that is dropped counts until it is collected, as its memory does.
 */

/** All scans share so much, or this part of the budget of blocks if that is more; the cursors of one of them so much, or that part. */
const ALL_BYTES = 64 * 1024 * 1024;
const ONE_BYTES = 16 * 1024 * 1024;
const CACHE_FRACTION = 1 / 4;
/** Whatever others have, a scan may have so much, and each of its cursors: a request takes half. With less, scans got slower; less than a page flushes a cache on disk. */
const SCAN_BYTES_MIN = 2 * 1024 * 1024;
const CURSOR_BYTES_MIN = 512 * 1024;
/** A scan that has no more is not counted: most are short. */
const COUNTED_BYTES_MIN = 64 * 1024;

/** What one scan was last known to hold. */
interface Claim {
  bytes: number;
}

/** See the module. */
export class ReadAheadBudget {
  readonly #allBytes: number;
  readonly #oneBytes: number;
  readonly #claims = new WeakMap<object, Claim>();
  readonly #dropped = new FinalizationRegistry<Claim>((claim) => this.#forget(claim));
  #bytes = 0;
  #scans = 0;

  /** Nothing is held yet. */
  constructor(cacheBytes: number) {
    this.#allBytes = Math.max(ALL_BYTES, CACHE_FRACTION * cacheBytes);
    this.#oneBytes = Math.max(ONE_BYTES, CACHE_FRACTION * cacheBytes);
  }

  /** Returns how much each of so many cursors of one read may have, where there is no other. */
  shareAlone(cursors: number): number {
    return this.#oneBytes / cursors;
  }

  /** Hears how many bytes the cursors of a scan hold or have asked for, and returns how much each may have from now on. */
  share(scan: object, held: readonly number[]): number {
    const bytes = held.reduce((sum, each) => sum + each, 0);
    const claim = this.#claims.get(scan) ?? (bytes > COUNTED_BYTES_MIN ? this.#enter(scan) : undefined);
    const others = this.#bytes - (claim?.bytes ?? 0);
    if (claim !== undefined) {
      claim.bytes = bytes;
      this.#bytes = others + bytes;
    }
    const room = Math.max(this.#allBytes - others, this.#allBytes / Math.max(1, this.#scans), SCAN_BYTES_MIN);
    // Most runs are small beside base, and would not use a part of their own.
    const large = held.filter((each) => each > CURSOR_BYTES_MIN / 4).length;
    return Math.min(this.shareAlone(held.length), Math.max(room / Math.max(1, large), CURSOR_BYTES_MIN));
  }

  /** Hears that a scan holds nothing any more. */
  leave(scan: object): void {
    const claim = this.#claims.get(scan);
    if (claim === undefined) return;
    this.#claims.delete(scan);
    this.#dropped.unregister(claim);
    this.#forget(claim);
  }

  #enter(scan: object): Claim {
    const claim = { bytes: 0 };
    this.#claims.set(scan, claim);
    this.#dropped.register(scan, claim, claim);
    this.#scans += 1;
    return claim;
  }

  #forget({ bytes }: Claim): void {
    this.#bytes -= bytes;
    this.#scans -= 1;
  }
}
