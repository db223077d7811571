/**
 * Where cursors over one file have been, to tell the next page of a scan from another use of a block.
 *
 *     block    [ · · · came ────── left · · · · ]
 *                          └─── goes on ───┘         whoever comes in here
 *
 * Invariants:
 * - Of the last cursor, whatever it did, the place is known at which it came in. Only one that has moved on leaves a bookmark, so point reads
 *   in between take none away, unless they come to its block.
 * - A bookmark is for the next who comes to its block, and for nobody after that.
 */

/** So many scans of a file are told apart. */
const BOOKMARKS = 16;
/** The next page may begin behind older versions of the last key. */
const PASSED_ROWS_MAX = 8;
const FREE = -1;
/** Ordinals, then rows at which cursors came, then rows at which they left. */
const CAME = BOOKMARKS;
const LEFT = 2 * BOOKMARKS;

/** See the module. */
export class Bookmarks {
  #lastOrdinal = FREE;
  #lastRow = 0;
  #marks: Int32Array | undefined;
  #replaced = 0;

  /** Hears at which row a cursor has come into a block. Tells whether it goes on from another one. */
  arrive(ordinal: number, row: number, direction: 1 | -1): boolean {
    const followsLast = ordinal === this.#lastOrdinal && direction * (row - this.#lastRow) > 0;
    this.#lastOrdinal = ordinal;
    this.#lastRow = row;
    const marks = this.#marks;
    if (marks === undefined) return followsLast;
    const at = placeOf(marks, ordinal);
    if (at < 0) return followsLast;
    marks[at] = FREE;
    const isBehindStart = direction * (row - (marks[CAME + at] as number)) > 0;
    return (
      followsLast || (isBehindStart && direction * (row - (marks[LEFT + at] as number)) <= PASSED_ROWS_MAX)
    );
  }

  /** Hears that a scan has ended in a block, and between which rows it was there. */
  leave(ordinal: number, came: number, left: number): void {
    const marks = (this.#marks ??= new Int32Array(3 * BOOKMARKS).fill(FREE));
    let at = placeOf(marks, FREE);
    if (at < 0) at = this.#replaced = (this.#replaced + 1) % BOOKMARKS;
    marks[at] = ordinal;
    marks[CAME + at] = came;
    marks[LEFT + at] = left;
  }
}

function placeOf(marks: Int32Array, ordinal: number): number {
  for (let at = 0; at < BOOKMARKS; at += 1) if (marks[at] === ordinal) return at;
  return -1;
}
