/** From a reduced row set to the bytes of an L0 SST, and the edit entry that places it. */
import { concatBytes, type Random } from '@clortho/base';
import type { FileEntry } from '@clortho/manifest';
import { NEVER, type RowKind, type SparePieces, SstWriter } from '@clortho/sst';
import type { Pace } from '../pace.ts';
import { fileEntryOf } from './file-entry-of.ts';
import type { ReducedRows, RowPlace, RowSet } from './reduce.ts';

/** Memory for less is not worth keeping, for more too much to keep. */
const SPARE_BYTES_MIN = 64 * 1024;
const SPARE_BYTES_MAX = 2 * 1024 * 1024;
/** The rows of larger files are let go of once they are encoded. */
const HELD_ROWS_MAX = 1024;
/** What a file has beside the bytes of its rows, at most, if they do not shrink: for each row, and for all. */
const BYTES_PER_ROW = 24;
const BYTES_PER_FILE = 4096;

/** A file ready to be uploaded. */
export interface EncodedRows {
  readonly place: RowPlace;
  readonly bytes: Uint8Array;
  /** What is in it, if it is small and no range delete is. */
  readonly rows: ReducedRows | undefined;
  /** Returns the entry of the file under an object id; its timestamps come with the commit. */
  entry(id: string): FileEntry;
}

/**
 * Returns the SST of a row set. Its rows store no timestamp: they get that of the commit. A large one lets the event loop turn on
 * the way; `pace` counts its rows. It is made in memory out of `spares`, which gets that back.
 */
export async function encodeRows(
  set: RowSet,
  random: Random,
  blockBytes: number,
  pace: Pace,
  spares: SparePieces,
): Promise<EncodedRows> {
  const { shard, family, rows, rangeDeletes } = set;
  const expectedBytes = expectedOf(rows);
  const isKept = expectedBytes >= SPARE_BYTES_MIN && expectedBytes <= SPARE_BYTES_MAX;
  const spare = isKept ? spares : undefined;
  const writer = new SstWriter({
    expectedBytes,
    spare,
    timestamps: 'absent',
    blockBytes,
    codec: family.record.codec,
    collectors: family.collectors,
    salt: random.uint32(),
  });
  const { order, kinds, values, columns } = rows;
  const { bytes, keyStarts, keyEnds, valueEnds } = columns;
  for (let row = 0; row < order.length; row += 1) {
    const operation = order[row] as number;
    const keyStart = keyStarts[operation] as number;
    const keyEnd = keyEnds[operation] as number;
    const kind = kinds[row] as RowKind;
    const folded = values.size === 0 ? undefined : values.get(operation);
    if (folded === undefined) {
      const valueEnd = valueEnds[operation] as number;
      writer.append(bytes, keyStart, keyEnd, 0, NEVER, kind, bytes, keyEnd, valueEnd);
    } else {
      writer.append(bytes, keyStart, keyEnd, 0, NEVER, kind, folded, 0, folded.length);
    }
    if (pace.isDue()) await pace.pause();
  }
  for (const { start, end } of rangeDeletes) writer.addRangeDelete({ start, end, timestamp: 0 });
  const summary = writer.finish();
  const file = inOnePiece(writer.take(), spare);
  const tree = { family: family.record.number, tier: 'delta', level: 0, run: 0, uniform: true } as const;
  return {
    place: { shard, family },
    bytes: file,
    rows: order.length <= HELD_ROWS_MAX && rangeDeletes.length === 0 ? rows : undefined,
    entry: (id) => fileEntryOf(summary, { id, ...tree }),
  };
}

/** Returns how large a file may become, about; it is smaller where its codec finds something. */
function expectedOf({ columns, order }: ReducedRows): number {
  const share = order.length / Math.max(1, columns.kinds.length);
  return Math.ceil(share * columns.length) + order.length * BYTES_PER_ROW + BYTES_PER_FILE;
}

/** Returns the bytes of a file in memory that has no room for more; that of `pieces` goes to `spare`. */
function inOnePiece(pieces: readonly Uint8Array[], spare: SparePieces | undefined): Uint8Array {
  const [only] = pieces;
  if (only !== undefined && pieces.length === 1 && only.length === only.buffer.byteLength) return only;
  const bytes = concatBytes(pieces);
  if (spare !== undefined) for (const piece of pieces) spare.give(piece);
  return bytes;
}
