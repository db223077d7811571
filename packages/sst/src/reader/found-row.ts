/** A row where it lies in its block: a column is only touched by whoever asks for it, because each is a wait for memory. */
import type { Block } from '../block/block.ts';
import type { RowKind } from '../row.ts';

/** Where {@link Sst.findNewest} leaves what it finds; its fields are read after that, and before it is cleared. */
export class FoundRow {
  #block: Block | undefined;
  #row = 0;

  /** Shows a row of a block. */
  show(block: Block, row: number): void {
    this.#block = block;
    this.#row = row;
  }

  /** Lets go of the block. */
  clear(): void {
    this.#block = undefined;
  }

  /** The block that has it. */
  get block(): Block {
    return this.#block as Block;
  }

  /** Put, delete or merge operand. */
  get kind(): RowKind {
    return (this.#block as Block).kindAt(this.#row);
  }

  /** When the version began. */
  get timestamp(): number {
    return (this.#block as Block).timestampAt(this.#row);
  }

  /** The value is `valueBytes[valueStart, valueEnd)`, a view that nobody may change. */
  get valueBytes(): Uint8Array {
    return (this.#block as Block).valueBytes;
  }
  get valueStart(): number {
    return (this.#block as Block).valueStartAt(this.#row);
  }
  get valueEnd(): number {
    return (this.#block as Block).valueStartAt(this.#row + 1);
  }

  /** The memory of {@link valueBytes}, for copying by words. */
  get valueWords(): DataView {
    return (this.#block as Block).valueWords;
  }
}
