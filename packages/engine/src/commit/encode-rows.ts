/**
 * From reduced row sets to the bytes of L0 SSTs, and the edit entries that place them.
 *
 * Where the object store has drafts, a large file goes to the disk while it is made: the callers of a commit wait for both.
 *
 * Invariants:
 * - A draft is returned with its file, or discarded.
 */
import { type Clock, copyInTurns, eachInSteps, Pace, type Random, type Steps } from '@clortho/base';
import type { FileEntry } from '@clortho/manifest';
import type { Draft, ObjectStore } from '@clortho/object-store';
import { BlockEncoder, NEVER, type RowKind, SstWriter } from '@clortho/sst';
import type { Family } from '../catalog/family.ts';
import { ignoreExpected } from '../ignore-expected.ts';
import { fileEntryOf } from './file-entry-of.ts';
import type { ReducedRows, RowPlace, RowSet } from './reduce.ts';

/** A file gets so much more room than the last of its family would have needed, … */
const ROOM_FACTOR = 1 + 1 / 32;
/** … and stays there unless it has more than this for its size. */
const KEPT_ROOM_FACTOR = 1 + 1 / 8;
/** What a file has beside the bytes of its rows, at most, if they do not shrink: for each row, and for all. */
const BYTES_PER_ROW = 24;
const BYTES_PER_FILE = 4096;
/** Fewer operations are appended one by one in less time than it takes to hand them to WebAssembly. */
const BLOCK_ENCODER_ROWS_MIN = 32;
/** How many rows are appended between two looks at the clock, and about how many bytes. */
const ROWS_PER_LOOK = 16;
const BYTES_PER_LOOK = 256 * 1024;
/** A file gets a draft from this size on, and no more than so many of a group do: each is an open file until the last is made. */
const DRAFTED_BYTES_MIN = 256 * 1024;
const DRAFTS_MAX = 4;

/** What files are made with. */
export interface RowEncoderContext {
  readonly clock: Clock;
  /** Salts the files. */
  readonly random: Random;
  readonly objects: Pick<ObjectStore, 'draft'>;
}

/** A file ready to be uploaded. */
export interface EncodedRows {
  readonly place: RowPlace;
  readonly bytes: Uint8Array;
  /** Has been offered its first bytes; for the receiver to end. */
  readonly draft: Draft | undefined;
  /** What is in it, if that is wanted. */
  readonly held: RowSet | undefined;
  /** Returns the entry of the file under an object id; its timestamps come with the commit. */
  entry(id: string): FileEntry;
}

/** Makes the files of a store's commits. Their rows store no timestamp: they get that of the commit. */
export class RowEncoder {
  readonly #clock: Clock;
  readonly #random: Random;
  readonly #objects: RowEncoderContext['objects'];
  readonly #blockBytes: number;
  readonly #areWanted: (rows: ReducedRows) => boolean;
  /** By family: the size of its last file, as a part of the most that was expected. */
  readonly #shrinkage = new WeakMap<Family, number>();

  /** Rows are let go of once they are encoded, unless they `areWanted`. */
  constructor(
    { clock, random, objects }: RowEncoderContext,
    blockBytes: number,
    areWanted: (rows: ReducedRows) => boolean,
  ) {
    this.#areWanted = areWanted;
    this.#clock = clock;
    this.#random = random;
    this.#objects = objects;
    this.#blockBytes = blockBytes;
  }

  /** Returns the SSTs of the row sets that `reducing` comes to and that have none yet, in their order. Large ones let the event loop turn on the way. */
  async encode(reducing: Steps<RowSet[]>, hasFile?: (place: RowPlace) => boolean): Promise<EncodedRows[]> {
    const pace = new Pace(this.#clock, 1);
    const sets = (await pace.run(reducing)).filter((set) => hasFile?.(set) !== true);
    const drafts = new Map<RowSet, Draft | undefined>();
    const files = new Map<RowSet, EncodedRows>();
    try {
      // A put says what keeps the store from making one.
      for (const set of this.#draftedOf(sets))
        drafts.set(set, await this.#objects.draft?.().catch(ignoreExpected));
      for (const first of sets) {
        if (files.has(first)) continue;
        // The shards of a family share its columns, which are handed over once.
        const blocks = this.#blockEncoderOf(first.rows);
        const sharing =
          blocks === undefined ? [first] : sets.filter(({ rows }) => rows.columns === first.rows.columns);
        try {
          for (const set of sharing) files.set(set, await this.#fileOf(set, blocks, drafts.get(set), pace));
        } finally {
          blocks?.release();
        }
      }
    } catch (error) {
      for (const draft of drafts.values()) await draft?.discard();
      throw error;
    }
    return sets.map((set) => files.get(set) as EncodedRows);
  }

  /** Returns the sets whose files are to get a draft. */
  #draftedOf(sets: readonly RowSet[]): readonly RowSet[] {
    if (this.#objects.draft === undefined) return [];
    return sets.filter((set) => this.#roomFor(set) >= DRAFTED_BYTES_MIN).slice(0, DRAFTS_MAX);
  }

  /** Returns how many bytes are set aside for the file of a set. */
  #roomFor({ family, rows }: RowSet): number {
    return Math.ceil(expectedOf(rows) * Math.min(1, ROOM_FACTOR * (this.#shrinkage.get(family) ?? 1)));
  }

  /** Returns none where rows have to be looked at one by one, or are few. */
  #blockEncoderOf({ columns, values }: ReducedRows): BlockEncoder | undefined {
    const { family, kinds } = columns;
    if (kinds.length < BLOCK_ENCODER_ROWS_MIN || values.size > 0 || family.collectors.length > 0)
      return undefined;
    return BlockEncoder.begin(columns, { blockBytes: this.#blockBytes, codec: family.record.codec });
  }

  async #fileOf(
    set: RowSet,
    blocks: BlockEncoder | undefined,
    draft: Draft | undefined,
    pace: Pace,
  ): Promise<EncodedRows> {
    const { shard, family, rows, rangeDeletes } = set;
    const expectedBytes = expectedOf(rows);
    const writer = new SstWriter({
      expectedBytes: this.#roomFor(set),
      timestamps: 'absent',
      blockBytes: this.#blockBytes,
      codec: family.record.codec,
      collectors: family.collectors,
      salt: this.#random.uint32(),
    });
    if (blocks === undefined) {
      const count = rows.order.length;
      const step = Math.min(ROWS_PER_LOOK, Math.ceil((count * BYTES_PER_LOOK) / expectedBytes));
      for (let row = 0; row < count;) {
        row = appendRows(writer, rows, row, Math.min(row + step, count));
        if (writer.hasLargeBlock) await pace.run(writer.flushInSteps());
        draft?.offer(writer.peek());
        if (pace.isDue()) await pace.pause();
      }
    } else {
      for (const block of blocks.blocks(rows.order, rows.kinds)) {
        writer.appendBlock(block);
        draft?.offer(writer.peek());
        if (pace.isDue()) await pace.pause();
      }
    }
    if (rangeDeletes.length > 0)
      await pace.run(
        eachInSteps(rangeDeletes, ({ start, end }) => writer.addRangeDelete({ start, end, timestamp: 0 })),
      );
    const summary = await pace.run(writer.finishInSteps());
    this.#shrinkage.set(family, summary.bytes / expectedBytes);
    const tree = { family: family.record.number, tier: 'delta', level: 0, run: 0, uniform: true } as const;
    return {
      place: { shard, family },
      bytes: await inOnePiece(writer.take(), pace),
      draft,
      held: this.#areWanted(rows) ? set : undefined,
      entry: (id) => fileEntryOf(summary, { id, ...tree }),
    };
  }
}

/** Appends the rows `[from, to)`, but none behind one that makes a large block. Returns how far it has come. */
function appendRows(writer: SstWriter, rows: ReducedRows, from: number, to: number): number {
  const { order, kinds, values, columns } = rows;
  const { bytes, keyStarts, keyEnds, valueEnds } = columns;
  let row = from;
  for (; row < to && !writer.hasLargeBlock; row += 1) {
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
  }
  return row;
}

/** Returns how large a file may become, about; it is smaller where its codec finds something. */
function expectedOf({ columns, order }: ReducedRows): number {
  const share = order.length / Math.max(1, columns.kinds.length);
  return Math.ceil(share * columns.length) + order.length * BYTES_PER_ROW + BYTES_PER_FILE;
}

/** Returns the bytes of a file in memory that has little room for more. */
async function inOnePiece(pieces: readonly Uint8Array[], pace: Pace): Promise<Uint8Array> {
  const [only] = pieces;
  const fits =
    only !== undefined && pieces.length === 1 && only.buffer.byteLength <= KEPT_ROOM_FACTOR * only.length;
  return fits ? only : copyInTurns(pieces, pace);
}
