/** What a reader needs from the place where a file lies. */

/** Reads parts of one immutable file. Calls may run at the same time. */
export interface SstSource {
  /**
   * Returns exactly `length` bytes from `offset`; the reader keeps views of them. Rejects where there are fewer. A read that `isBulk` is one of
   * many of its caller: where reads queue, others may go first.
   */
  read(offset: number, length: number, signal?: AbortSignal, isBulk?: boolean): Promise<Uint8Array>;
  /** As {@link read} where that costs so little that it may as well be done again, as from a local disk; else `undefined`, at once if it can tell. */
  readNear?(
    offset: number,
    length: number,
    signal?: AbortSignal,
    isBulk?: boolean,
  ): Promise<Uint8Array | undefined> | undefined;
  /** As {@link read}, at once, where that takes no waiting; else `undefined`. */
  peek?(offset: number, length: number): Uint8Array | undefined;
  /** Tells whether a read may be begun now that is not needed yet; by default it may. */
  mayReadEarly?(): boolean;
  /** Told that bytes which it returned are damaged, with the place of the data block if they are one: a source that keeps copies forgets them, and reads again. */
  distrust?(block?: { readonly offset: number; readonly bytes: number }): void;
  /** Told that nobody looks at the bytes of a read any more; of most of those for `storedBlocks()`, `loadBlocks()` or one row, and of stretches that a cursor has read ahead, which are `scanned`. */
  done?(bytes: Uint8Array, scanned?: boolean): void;
}
