/** Cursors that can be moved within the block that they stand in. */
import type { Block } from '../block/block.ts';
import type { RowCursor, Step } from '../row.ts';

/** A cursor that shows the block in which it stands. */
export interface BlockCursor extends RowCursor {
  /** The block that the cursor stands in; `undefined` before the first row and after the last. */
  readonly block: Block | undefined;
  /** Which row of the block it stands on, and where those start and end that it may show. */
  readonly row: number;
  readonly rowStart: number;
  readonly rowEnd: number;
  /** As {@link RowCursor.seek}. Who tells how many rows are wanted from there on has them a little sooner. */
  seek(key: Uint8Array, timestamp?: number, rowsWanted?: number): Step;
  /** Moves to another row that it may show. */
  moveTo(row: number): Step;
}
