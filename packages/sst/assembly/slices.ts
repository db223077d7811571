/**
 * Blocks of rows that lie in one piece of memory: the loop of `src/writer/block-encoder.ts`, which says what it is for.
 *
 *     bytes    [ key value | key value | … ]      slice i: key start, key end, value end
 *     order    2 0 1 …                            ──▶ block in progress ──full──▶ encoded
 *
 * Invariants:
 * - Nothing is trusted: a row that names no slice, lies outside of the bytes, or does not sort after the one before is refused.
 */
import { appendRow, Builder, beginBlocks, encodeBlock, isFullFor, newBuilder } from './block';
import { compareKeys } from './keys';
import { releaseAll, reserve } from './memory';
import { KEY_BYTES_MAX, MERGE, NUMBER_MAX, Row } from './row';

/** So many rows are fetched side by side before they are copied. */
const FETCHED_ROWS: i32 = 32;
const LINE_BYTES: usize = 64;

let count: usize = 0;
let keyStarts: usize = 0;
let length: usize = 0;
/** Shows the row that was appended last. */
let shown: usize = 0;
let gathered: usize = 0;

/**
 * Begins with so many slices of so many bytes. Returns where they go, one behind the other: key starts, key ends, value ends and the
 * order, in 32 bits each; the kinds of the order, in 8; the bytes.
 */
export function beginSlices(slices: usize, bytes: usize, blockBytes: usize, packs: bool): usize {
  releaseAll();
  beginBlocks(blockBytes, packs);
  gathered = changetype<usize>(newBuilder());
  shown = reserve(offsetof<Row>());
  count = slices;
  length = bytes;
  keyStarts = reserve(17 * slices + bytes);
  return keyStarts;
}

/** Encodes one block of the rows `[from, to)` of the order, which are some. Returns where it ends, or `~row` for one that is refused. */
export function encodeSlices(from: i32, to: i32): i32 {
  const keyEnds = keyStarts + 4 * count;
  const valueEnds = keyEnds + 4 * count;
  const order = valueEnds + 4 * count;
  const kinds = order + 4 * count;
  const bytes = kinds + count;
  const last = changetype<Row>(shown);
  const builder = changetype<Builder>(gathered);
  let row = from;
  for (; row < to; row += 1) {
    if ((row - from) % FETCHED_ROWS == 0) fetchRows(row, min(row + FETCHED_ROWS, to));
    const slice = <usize>load<u32>(order + 4 * row);
    if (slice >= count) return ~row;
    const keyStart = <usize>load<u32>(keyStarts + 4 * slice);
    const keyEnd = <usize>load<u32>(keyEnds + 4 * slice);
    const valueEnd = <usize>load<u32>(valueEnds + 4 * slice);
    const kind = <i64>load<u8>(kinds + row);
    if (keyStart > keyEnd || keyEnd > valueEnd || valueEnd > length) return ~row;
    if (keyEnd - keyStart > KEY_BYTES_MAX || kind > MERGE) return ~row;
    if (isFullFor(builder, valueEnd - keyStart)) break;
    if (row > 0 && compareKeys(bytes + keyStart, keyEnd - keyStart, last.key, last.keyLength, 0) <= 0)
      return ~row;
    last.key = bytes + keyStart;
    last.keyLength = keyEnd - keyStart;
    last.value = bytes + keyEnd;
    last.valueLength = valueEnd - keyEnd;
    last.kind = kind;
    appendRow(builder, last, 0, NUMBER_MAX, true);
  }
  encodeBlock(builder);
  return row;
}

/** Touches the first lines of memory of the rows `[from, to)`: they lie anywhere, and one after the other each would be waited for. */
function fetchRows(from: i32, to: i32): void {
  const order = keyStarts + 12 * count;
  const bytes = keyStarts + 17 * count;
  let sum: u32 = 0;
  for (let row = from; row < to; row += 1) {
    const at = keyStarts + 4 * min(<usize>load<u32>(order + 4 * row), count - 1);
    const start = min(<usize>load<u32>(at), length);
    const end = min(<usize>load<u32>(at + 8 * count), length);
    sum += load<u8>(bytes + start) + load<u8>(bytes + min(start + LINE_BYTES, end)) + load<u8>(bytes + end);
    sum += load<u32>(at + 4 * count);
  }
  // Or nothing would be loaded. The table of `lz4.ts` is cleared before each use.
  store<u32>(0, sum);
}
