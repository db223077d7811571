/**
 * An index of range deletes in one piece of memory, for `assembly/range-deletes.ts`.
 *
 *     [ timestamps of all nodes, f64 | where those of each node begin, u32 | where each bound begins, u32 | bytes of the bounds ]
 *
 * Both lists of beginnings have one more number: where the last one ends.
 */
import type { RangeDeleteIndex } from '../reader/range-delete-index.ts';

/** See the module. */
export class FlatRangeDeletes {
  readonly timestampCount: number;
  readonly boundCount: number;
  readonly bytes: number;
  readonly #index: RangeDeleteIndex;

  /** Measures an index. */
  constructor(index: RangeDeleteIndex) {
    const { nodes, bounds } = index;
    this.#index = index;
    this.timestampCount = lengthOf(nodes);
    this.boundCount = bounds.length;
    this.bytes = 8 * this.timestampCount + 4 * (nodes.length + bounds.length + 2) + lengthOf(bounds);
  }

  /** Writes it to a multiple of 8. */
  writeTo(buffer: ArrayBufferLike, at: number): void {
    const { nodes, bounds } = this.#index;
    const timestamps = new Float64Array(buffer, at, this.timestampCount);
    const nodeStarts = new Uint32Array(buffer, endOf(timestamps), nodes.length + 1);
    const boundStarts = new Uint32Array(buffer, endOf(nodeStarts), bounds.length + 1);
    concatenate(nodes, timestamps, nodeStarts);
    concatenate(bounds, new Uint8Array(buffer, endOf(boundStarts)), boundStarts);
  }
}

type Lists = readonly (ArrayLike<number> | undefined)[];

function lengthOf(lists: Lists): number {
  return lists.reduce((sum, list) => sum + (list?.length ?? 0), 0);
}

function concatenate(lists: Lists, all: Float64Array | Uint8Array, starts: Uint32Array): void {
  let end = 0;
  starts[0] = end;
  lists.forEach((list, at) => {
    if (list !== undefined) all.set(list, end);
    end += list?.length ?? 0;
    starts[at + 1] = end;
  });
}

function endOf({ byteOffset, byteLength }: ArrayBufferView): number {
  return byteOffset + byteLength;
}
