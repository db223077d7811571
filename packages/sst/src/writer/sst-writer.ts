/**
 * Writes one file from sorted rows, block by block, in bounded memory.
 *
 *     append -> builder --full--> stored block -> take()
 *                  |                   |
 *                  +-> key hashes      +-> index columns, statistics      ... finish() -> tail -> take()
 *
 * Besides the block in progress the writer holds eight bytes per distinct key for the filter and one index entry
 * per block.
 *
 * Invariants:
 * - Bytes depend on the rows and options alone (and on the LZ4 implementation, and for deflate on what is flushed in steps): equal calls give equal files.
 * - A row out of order is refused before it changes anything; the writer stays usable.
 * - A collector that throws ends the writer: its statistics would not be those of the rows.
 */
import {
  allSteps,
  type Blank,
  blankOf,
  ClorthoError,
  compareBytes,
  compareSlices,
  copyBytes,
  isBytes,
  type Steps,
} from '@clortho/base';
import { checkBytes } from '../arguments.ts';
import type { EncodedBlock } from '../assembly/block-workshop.ts';
import type { Block } from '../block/block.ts';
import { BlockBuilder } from '../block/block-builder.ts';
import type { ChosenRows } from '../block/chosen-rows.ts';
import type { Codec } from '../codec/codec.ts';
import { lz4 } from '../codec/lz4.ts';
import { none } from '../codec/none.ts';
import type { Collector } from '../collector/collector.ts';
import { untimed } from '../collector/untimed.ts';
import { fileFacts, type RowFacts } from '../file/file-facts.ts';
import {
  encodeFooter,
  FEATURE_INDEX_PARTITIONED,
  FEATURE_TIMESTAMPS_ABSENT,
  FOOTER_BYTES,
  type SectionSize,
} from '../file/footer.ts';
import { encodeProperties } from '../file/properties.ts';
import { compareRangeDeletes, encodeRangeDeletes } from '../file/range-deletes.ts';
import {
  ENVELOPE_BYTES,
  type Payload,
  payloadInSteps,
  payloadOf,
  sealStoredBlock,
} from '../file/stored-block.ts';
import { KeyHashes } from '../filter/key-hashes.ts';
import {
  BLOCK_BYTES_MAX,
  BLOCKS_MAX,
  BOUND_BYTES_MAX,
  KEY_BYTES_MAX,
  RANGE_DELETES_MAX,
  VALUE_BYTES_MAX,
} from '../limits.ts';
import {
  DELETE,
  MERGE,
  NEVER,
  PUT,
  type RangeDelete,
  type Row,
  type RowKind,
  type RowPosition,
} from '../row.ts';
import { ByteSink } from '../sink.ts';
import { type SstSummary, summaryOf } from '../summary.ts';
import { FileOutput } from './file-output.ts';
import { IndexBuilder } from './index-builder.ts';
import { ReusedPosition } from './reused-position.ts';
import { type ResolvedWriterOptions, resolveWriterOptions, type SstWriterOptions } from './writer-options.ts';

/** What a key and its row take in a file, about: room for their hashes is made from that. */
const BYTES_PER_KEY = 64;
/** Deflate takes a few milliseconds for so much. */
const LARGE_BLOCK_BYTES = 64 * 1024;
const PROPERTIES_BYTES_ESTIMATE = 300;
const ABSENT: SectionSize = { stored: 0, raw: 0 };

/**
 * Builders of finished files, for the next ones: a small file costs more to allocate columns for than to encode.
 * A finished writer never touches its builder again.
 */
const spareBuilders: BlockBuilder[] = [];
const SPARE_BUILDERS_MAX = 16;
const SPARE_BYTES_MAX = 256 * 1024;

/** Writes one file. Not to be shared between callers that interleave. */
export class SstWriter {
  static #blank: Blank;
  readonly #options: ResolvedWriterOptions;
  readonly #builder: BlockBuilder = spareBuilders.pop() ?? new BlockBuilder();
  readonly #index: IndexBuilder;
  readonly #sink: ByteSink = new ByteSink();
  readonly #hashes: KeyHashes | undefined;
  readonly #collectors: readonly Collector[];
  readonly #position: ReusedPosition = new ReusedPosition();
  readonly #ranges: RangeDelete[] = [];
  #rangesBytes = 0;
  readonly #output: FileOutput;
  #codecs = 0;
  #finished = false;
  /** The last row of the blocks before the one in progress. */
  #lastKey: Uint8Array | undefined;
  #lastTimestamp: number = NEVER;
  #firstKey: Uint8Array | undefined;
  #rows = 0;
  #deletes = 0;
  #merges = 0;
  #rawBytes = 0;

  /**
   * Creates a writer of an empty file.
   *
   * @throws {ClorthoError} `CLORTHO_INVALID` for options out of bounds, `CLORTHO_UNSUPPORTED` for a codec of an unknown name.
   */
  constructor(options: SstWriterOptions = {}) {
    if (!SstWriter.#blank) SstWriter.#blank = blankOf(SstWriter, this);
    this.#options = resolveWriterOptions(options);
    this.#output = new FileOutput(this.#options.expectedBytes, this.#options.spare);
    const keys = Math.floor(this.#options.expectedBytes / BYTES_PER_KEY);
    this.#hashes = this.#options.filter === undefined ? undefined : new KeyHashes(keys);
    const collectors = this.#options.collectors.map((definition) => definition.create());
    this.#collectors = this.#options.timestampsAbsent ? collectors.map(untimed) : collectors;
    const { codec, indexPartitionBytes } = this.#options;
    this.#index = new IndexBuilder(this.#collectors.length, codec, indexPartitionBytes);
  }

  /**
   * Appends a row, copying its bytes: key `keyBytes[keyStart, keyEnd)`, value `valueBytes[valueStart, valueEnd)`.
   * A file without timestamps ignores `timestamp`.
   *
   * @throws {ClorthoError} `CLORTHO_INVALID` if the row does not sort after the one before (key ascending, timestamp
   *   descending; without timestamps: key ascending), a timestamp is not a safe integer, the kind is none, or key or
   *   value are too long or not within their bytes; `CLORTHO_CLOSED` after {@link finish}; what a collector throws.
   */
  append(
    keyBytes: Uint8Array,
    keyStart: number,
    keyEnd: number,
    timestamp: number,
    endTimestamp: number,
    kind: RowKind,
    valueBytes: Uint8Array,
    valueStart: number,
    valueEnd: number,
  ): void {
    if (this.#finished) throw finishedError();
    const time = this.#options.timestampsAbsent ? 0 : timestamp;
    const keyLength = keyEnd - keyStart;
    const valueLength = valueEnd - valueStart;
    if (keyLength > KEY_BYTES_MAX || valueLength > VALUE_BYTES_MAX) throw tooLong(keyLength, valueLength);
    if (!Number.isSafeInteger(time) || !Number.isSafeInteger(endTimestamp)) throw badTime(time, endTimestamp);
    if (kind !== PUT && kind !== DELETE && kind !== MERGE) throw badKind(kind);
    if (!isSlice(keyBytes, keyStart, keyEnd)) throw badSlice('key', keyBytes, keyStart, keyEnd);
    if (!isSlice(valueBytes, valueStart, valueEnd)) throw badSlice('value', valueBytes, valueStart, valueEnd);
    const order = this.#compareWithLast(keyBytes, keyStart, keyEnd);
    if (order < 0 || (order === 0 && time >= this.#lastTimestamp)) throw outOfOrder(this.#rows, order, time);

    this.#makeRoom(keyLength + valueLength);
    this.#builder.push(
      keyBytes,
      keyStart,
      keyEnd,
      time,
      endTimestamp,
      kind,
      valueBytes,
      valueStart,
      valueEnd,
    );
    if (order > 0) this.#hash(keyLength);
    if (this.#rows === 0) this.#firstKey = copyBytes(keyBytes, keyStart, keyEnd);
    this.#lastTimestamp = time;
    this.#count(kind, keyLength + valueLength);
    if (this.#collectors.length > 0)
      this.#collect(keyBytes, keyStart, keyEnd, time, endTimestamp, kind, valueBytes, valueStart, valueEnd);
  }

  /**
   * Appends rows of blocks, copying their bytes. The caller knows them to sort after the one before and one after the other,
   * because a merge has just compared their keys; that is not checked again. Not for rows of a key that the file has already.
   *
   * @throws {ClorthoError} `CLORTHO_CLOSED` after {@link finish}.
   */
  appendChosen(chosen: ChosenRows): void {
    if (this.#finished) throw finishedError();
    if (chosen.length === 0) return;
    for (let from = 0; from < chosen.length;) {
      const to = this.#fitting(chosen, from);
      this.#push(chosen, from, to);
      from = to;
      if (from < chosen.length) this.#flush();
    }
    this.#lastTimestamp = Number.NEGATIVE_INFINITY;
  }

  /**
   * Appends a block as it is, copying its bytes. It was made by a {@link BlockMerge}, or for a file without timestamps
   * by a {@link BlockEncoder}. Its rows come after all that were appended, which is not checked again.
   *
   * @throws {ClorthoError} `CLORTHO_CLOSED` after {@link finish}; `CLORTHO_INVALID` if the file has collectors, or too many blocks, or
   * no timestamps where the block has some.
   */
  appendBlock(block: EncodedBlock): void {
    if (this.#finished) throw finishedError();
    if (this.#collectors.length > 0)
      throw new ClorthoError('CLORTHO_INVALID', 'collectors cannot see the rows of a whole block');
    if (this.#options.timestampsAbsent && block.maxTimestamp !== 0)
      throw new ClorthoError('CLORTHO_INVALID', 'a block with timestamps does not go into a file without');
    this.#flush();
    this.#checkBlocks();
    const codec = block.isCompressed ? lz4 : none;
    const stored = this.#store({ bytes: block.payload, codec });
    this.#index.add(block, { stored, raw: block.rawBytes }, []);
    this.#hashes?.addPairs(block.hashes);
    this.#firstKey ??= copyBytes(block.firstKey);
    this.#lastKey = copyBytes(block.lastKey);
    this.#lastTimestamp = Number.NEGATIVE_INFINITY;
    this.#rows += block.rows;
    this.#deletes += block.deletes;
    this.#merges += block.merges;
    this.#rawBytes += block.rowBytes;
  }

  /** Appends a row given as an object; see {@link append}. */
  appendRow(row: Row): void {
    const { key, timestamp, endTimestamp = NEVER, kind, value } = row;
    checkBytes('key', key);
    checkBytes('value', value);
    this.append(key, 0, key.length, timestamp, endTimestamp, kind, value, 0, value.length);
  }

  /** Appends the row that a cursor stands on; see {@link append}. */
  appendFrom(position: RowPosition): void {
    this.append(
      position.keyBytes,
      position.keyStart,
      position.keyEnd,
      position.timestamp,
      position.endTimestamp,
      position.kind,
      position.valueBytes,
      position.valueStart,
      position.valueEnd,
    );
  }

  /** Whether the block in progress is one row that is larger than a block, and than 64 KiB: then {@link flushInSteps} is worth it. */
  get hasLargeBlock(): boolean {
    return this.#builder.weight > Math.max(LARGE_BLOCK_BYTES, this.#options.blockBytes) && !this.#finished;
  }

  /**
   * Ends the block in progress, as the next row would if it is full. A step copies the block at most once, or compresses for a few milliseconds;
   * zstd has one step for all. Until the last step the writer is closed, and it stays so if that is not taken.
   *
   * @throws {ClorthoError} `CLORTHO_CLOSED` after {@link finish}; `CLORTHO_INVALID` if the file has too many blocks; what a collector throws.
   */
  *flushInSteps(): Steps<void> {
    if (this.#finished) throw finishedError();
    if (this.#builder.rows === 0) return;
    this.#checkBlocks();
    this.#finished = true;
    yield;
    this.#builder.encode(this.#sink);
    yield;
    this.#endBlock(yield* payloadInSteps(this.#raw(), this.#options.codec));
    this.#finished = false;
  }

  /**
   * Adds a range delete, in any order, copying its bounds.
   *
   * @throws {ClorthoError} `CLORTHO_INVALID` if the range is empty, a bound too long, the timestamp not a safe integer,
   *   or the file has 2^20 of them; `CLORTHO_CLOSED` after {@link finish}.
   */
  addRangeDelete(range: RangeDelete): void {
    if (this.#finished) throw finishedError();
    const timestamp = this.#options.timestampsAbsent ? 0 : range.timestamp;
    if (!Number.isSafeInteger(timestamp)) throw badTime(timestamp, NEVER);
    checkBytes('start', range.start);
    checkBytes('end', range.end);
    if (compareBytes(range.start, range.end) >= 0) {
      throw new ClorthoError('CLORTHO_INVALID', `range delete is empty: timestamp=${timestamp}`);
    }
    if (Math.max(range.start.length, range.end.length) > BOUND_BYTES_MAX) {
      throw tooLong(Math.max(range.start.length, range.end.length), 0);
    }
    if (this.#ranges.length === RANGE_DELETES_MAX) {
      throw new ClorthoError(
        'CLORTHO_INVALID',
        `too many range deletes for one file: rangeDeletes=${RANGE_DELETES_MAX}`,
      );
    }
    this.#ranges.push({ start: copyBytes(range.start), end: copyBytes(range.end), timestamp });
    this.#rangesBytes += range.start.length + range.end.length + 8;
  }

  /** How large the file would be if it were finished at this point, roughly: the block in progress counts uncompressed. */
  get estimatedBytes(): number {
    const filter = this.#options.filter?.estimatedBytes(this.#hashes?.count ?? 0) ?? 0;
    const tail =
      this.#index.estimatedBytes + filter + this.#rangesBytes + PROPERTIES_BYTES_ESTIMATE + FOOTER_BYTES;
    return this.#output.length + (this.#finished ? 0 : this.#builder.weight) + tail;
  }

  /** How many bytes {@link take} would give. */
  get pendingBytes(): number {
    return this.#output.pending;
  }

  /**
   * Returns how the bytes begin that {@link take} would give: all of them while they are within `expectedBytes`. A view, valid until then; and
   * afterwards, if nothing more is written and the writer has no `spare` memory.
   */
  peek(): Uint8Array {
    return this.#output.peek();
  }

  /** Returns the bytes finished since the last call, in order, in memory that passes to the caller; there may be more of it. */
  take(): Uint8Array[] {
    return this.#output.take();
  }

  /**
   * Finishes the file and returns its facts; {@link take} then gives the rest. A file without rows is allowed.
   *
   * @throws {ClorthoError} `CLORTHO_CLOSED` if the file is finished; `CLORTHO_INVALID` if it has too many range
   *   deletes or blocks for one file.
   */
  finish(): SstSummary {
    return allSteps(this.finishInSteps());
  }

  /** As {@link finish}: the last block, the index, the filter and each pass over the range deletes are a step, however large. To compress those is one, too. */
  *finishInSteps(): Steps<SstSummary> {
    if (this.#finished) throw finishedError();
    this.#flush();
    this.#finished = true;
    const isSpare = this.#options.memory === undefined && spareBuilders.length < SPARE_BUILDERS_MAX;
    this.#builder.reset(isSpare ? SPARE_BYTES_MAX : 0);
    if (isSpare) spareBuilders.push(this.#builder);
    const { codec, filter, salt, timestampsAbsent, collectors } = this.#options;
    const dataBytes = this.#output.length;
    this.#ranges.sort(compareRangeDeletes);
    yield;
    const rowFacts: RowFacts = {
      rawBytes: this.#rawBytes,
      blocks: this.#index.blocks,
      rows: this.#rows,
      deletes: this.#deletes,
      merges: this.#merges,
      firstKey: this.#firstKey,
      lastKey: this.#lastKey,
      minTimestamp: this.#index.minTimestamp,
      maxTimestamp: this.#index.maxTimestamp,
      minEnd: this.#index.minEnd,
      maxEnd: this.#index.maxEnd,
    };
    const properties = {
      ...fileFacts(rowFacts, this.#ranges),
      collectors: collectors.map(({ name, version }, index) => ({
        name,
        version,
        bytes: statisticOf((this.#collectors[index] as Collector).finishFile()),
      })),
    };
    yield;
    const sink = this.#sink;
    const partitions = this.#index.finish(sink);
    for (const partition of partitions) this.#store(partition);
    const index = this.#section(codec);
    yield;
    if (filter !== undefined && this.#rows > 0) filter.encode(sink, this.#hashes as KeyHashes);
    // A good filter has no redundancy that a codec could find.
    const filterSize = sink.offset === 0 ? ABSENT : this.#section(none);
    yield;
    if (this.#ranges.length > 0) yield* encodeRangeDeletes(sink, this.#ranges);
    const rangeDeletes = sink.offset === 0 ? ABSENT : this.#section(codec);
    const packed = encodeProperties(properties);
    sink.copy(packed, 0, packed.length);
    const propertiesSize = this.#section(codec);
    const footer = encodeFooter({
      index,
      filter: filterSize,
      rangeDeletes,
      properties: propertiesSize,
      dataBytes,
      salt,
      required:
        (timestampsAbsent ? FEATURE_TIMESTAMPS_ABSENT : 0) |
        (partitions.length > 0 ? FEATURE_INDEX_PARTITIONED : 0),
      codecs: this.#codecs,
    });
    this.#output.append(footer);
    return summaryOf(properties, this.#output.length - dataBytes, this.#output.length);
  }

  /** Ends the block in progress if it has no room for a row of so many bytes. */
  #makeRoom(bytes: number): void {
    const builder = this.#builder;
    if (builder.rows > 0 && builder.weightWith(1, bytes) > this.#options.blockBytes) this.#flush();
  }

  /** Hashes the key that was gathered last. */
  #hash(keyLength: number): void {
    const { words, end } = this.#builder.keys;
    this.#hashes?.add(words, end - keyLength, end);
  }

  /** Returns up to which of the rows from `from` on they fit the block in progress; a row that is alone always fits. */
  #fitting(chosen: ChosenRows, from: number): number {
    const builder = this.#builder;
    const { blockBytes } = this.#options;
    let bytes = 0;
    let to = from;
    for (; to < chosen.length; to += 1) {
      bytes += chosen.bytesAt(to);
      const rows = to - from + 1;
      if (builder.weightWith(rows, bytes) > blockBytes && builder.rows + rows > 1) break;
    }
    return to;
  }

  /** Appends the rows `[from, to)` of the chosen, which fit the block in progress. */
  #push(chosen: ChosenRows, from: number, to: number): void {
    const builder = this.#builder;
    const { rows, keys } = builder;
    builder.pushChosen(chosen, from, to, !this.#options.timestampsAbsent);
    this.#hashes?.addAll(keys.words, keys.start, builder.keyOffsets, rows, builder.rows);
    if (this.#rows === 0 && builder.rows > 0)
      this.#firstKey = copyBytes(keys.view(), 0, builder.keyOffsets[1]);
    let bytes = 0;
    let deletes = 0;
    let merges = 0;
    for (let index = from, row = rows; index < to; index += 1, row += 1) {
      bytes += chosen.bytesAt(index);
      const kind = builder.kinds[row];
      if (kind === DELETE) deletes += 1;
      else if (kind === MERGE) merges += 1;
    }
    this.#rows += to - from;
    this.#rawBytes += bytes;
    this.#deletes += deletes;
    this.#merges += merges;
    if (this.#collectors.length > 0) this.#collectChosen(chosen, from, to);
  }

  #collectChosen(chosen: ChosenRows, from: number, to: number): void {
    for (let index = from; index < to; index += 1) {
      const block = chosen.blocks[index] as Block;
      const row = chosen.rows[index] as number;
      const time = this.#options.timestampsAbsent ? 0 : block.timestampAt(row);
      this.#collect(
        block.keyBytes,
        block.keyStartAt(row),
        block.keyStartAt(row + 1),
        time,
        block.endAt(row),
        block.kindAt(row),
        block.valueBytes,
        block.valueStartAt(row),
        block.valueStartAt(row + 1),
      );
    }
  }

  #collect(...row: Parameters<ReusedPosition['set']>): void {
    const position = this.#position;
    position.set(...row);
    try {
      for (const collector of this.#collectors) collector.add(position);
    } catch (error) {
      this.#fail(error);
    }
  }

  #blockStatistics(): Uint8Array[] {
    try {
      return this.#collectors.map((collector) => statisticOf(collector.finishBlock()));
    } catch (error) {
      this.#fail(error);
    }
  }

  #fail(error: unknown): never {
    this.#finished = true;
    throw error;
  }

  #count(kind: RowKind, bytes: number): void {
    this.#rows += 1;
    this.#rawBytes += bytes;
    if (kind === DELETE) this.#deletes += 1;
    else if (kind === MERGE) this.#merges += 1;
  }

  /** Compares a key with that of the last row; positive where there is none. */
  #compareWithLast(keyBytes: Uint8Array, keyStart: number, keyEnd: number): number {
    const builder = this.#builder;
    const { rows } = builder;
    if (rows > 0) {
      const { bytes, start, end } = builder.keys;
      return compareSlices(
        keyBytes,
        keyStart,
        keyEnd,
        bytes,
        start + (builder.keyOffsets[rows - 1] as number),
        end,
      );
    }
    const lastKey = this.#lastKey;
    if (lastKey === undefined) return 1;
    return compareSlices(keyBytes, keyStart, keyEnd, lastKey, 0, lastKey.length);
  }

  /** Turns the block in progress into stored bytes and an index entry. */
  #flush(): void {
    if (this.#builder.rows === 0) return;
    this.#checkBlocks();
    this.#builder.encode(this.#sink);
    this.#endBlock(payloadOf(this.#raw(), this.#options.codec));
  }

  /** `payload` is made of the block in progress, which the sink holds. */
  #endBlock(payload: Payload): void {
    const builder = this.#builder;
    const size = this.#endSection(payload);
    this.#index.add(builder.entry(), size, this.#blockStatistics());
    this.#lastKey = copyBytes(builder.keys.view(), builder.keyOffsets[builder.rows - 1]);
    builder.reset(Math.max(this.#options.blockBytes, 1024), this.#options.memory);
  }

  #checkBlocks(): void {
    if (this.#index.blocks === BLOCKS_MAX)
      throw new ClorthoError('CLORTHO_INVALID', `too many blocks for one file: blocks=${BLOCKS_MAX}`);
  }

  /** Stores what the sink holds as the next block of the file. */
  #section(codec: Codec): SectionSize {
    return this.#endSection(payloadOf(this.#raw(), codec));
  }

  /** Returns what the sink holds, a view. */
  #raw(): Uint8Array {
    const raw = this.#sink.view();
    if (raw.length <= BLOCK_BYTES_MAX) return raw;
    const problem = `file needs a section above ${BLOCK_BYTES_MAX} bytes`;
    throw new ClorthoError('CLORTHO_INVALID', `${problem}: bytes=${raw.length}`);
  }

  #endSection(payload: Payload): SectionSize {
    const size = { stored: this.#store(payload), raw: this.#sink.offset };
    this.#sink.reset(4 * this.#options.blockBytes);
    return size;
  }

  /** Appends a stored block to the file and returns its size. */
  #store({ bytes, codec }: Payload): number {
    const offset = this.#output.length;
    const stored = this.#output.append(bytes, ENVELOPE_BYTES);
    sealStoredBlock(stored, codec, this.#options.salt, offset);
    this.#codecs |= 1 << codec.id;
    return stored.length;
  }
}

function outOfOrder(row: number, order: number, timestamp: number): ClorthoError {
  const problem =
    order < 0 ? 'key sorts before the last one' : 'timestamp is not below the last one of the key';
  return new ClorthoError(
    'CLORTHO_INVALID',
    `row out of order: ${problem}: row=${row} timestamp=${timestamp}`,
  );
}

function isSlice(bytes: Uint8Array, start: number, end: number): boolean {
  return start >= 0 && start <= end && end <= bytes.length;
}

function badSlice(name: string, bytes: Uint8Array, start: number, end: number): ClorthoError {
  const facts = `start=${start} end=${end} length=${bytes.length}`;
  return new ClorthoError('CLORTHO_INVALID', `the ${name} is not within its bytes: ${facts}`);
}

function badKind(kind: unknown): ClorthoError {
  return new ClorthoError('CLORTHO_INVALID', `a row is a PUT, a DELETE or a MERGE: kind=${String(kind)}`);
}

function badTime(timestamp: number, endTimestamp: number): ClorthoError {
  return new ClorthoError(
    'CLORTHO_INVALID',
    `timestamp is not a safe integer: timestamp=${timestamp} endTimestamp=${endTimestamp}`,
  );
}

function tooLong(keyBytes: number, valueBytes: number): ClorthoError {
  return new ClorthoError(
    'CLORTHO_INVALID',
    `key or value too long: keyBytes=${keyBytes} valueBytes=${valueBytes}`,
  );
}

function finishedError(): ClorthoError {
  return new ClorthoError(
    'CLORTHO_CLOSED',
    'the file is finished, is amid a flush, or one of its collectors has failed',
  );
}

/** Returns a copy of what a collector has come to. Other numbers than bytes would be cut, and rule out rows that match. */
function statisticOf(bytes: Uint8Array): Uint8Array {
  if (isBytes(bytes)) return copyBytes(bytes);
  throw new ClorthoError('CLORTHO_INVALID', `a collector returns a Uint8Array: found=${typeof bytes}`);
}
