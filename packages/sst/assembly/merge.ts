/**
 * Merging blocks of rows: the loop of `src/merge/block-merge.ts`, which says what it is for.
 *
 *     lanes ──▶ tree of losers ──▶ the least row ──▶ is it needed? ──▶ the block of its stream ──full──▶ BLOCK
 *
 * Of the versions of a key, newest first, each is judged when it comes by the one before it: it was
 * visible from its own timestamp to that of the other, or of a range delete. Rows of History say themselves when they ended.
 *
 * Invariants:
 * - What `run` returns for is not passed yet: it is looked at again by the next call, unless it is a row that fills a block alone.
 */
import { appendRow, beginBlocks, encodeBlock, isFullFor, isLarge } from './block';
import { compareKeys, windowOf } from './keys';
import { clipRows, Lane, nextBundle, nextInBundle, openBlock, roomFor, takeWindows } from './lane';
import { decompress } from './lz4';
import { commonLength, copyOver, releaseAll, reserve, roomOf } from './memory';
import { deletedAt, locate } from './range-deletes';
import { integerOf, isListed, isReadable, keepsAll, staysNewest } from './retention';
import { DELETE, KEY_BYTES_MAX, MERGE, NUMBER_MAX, Row } from './row';
import { endsBefore, Stream, streamAt, streamOfEnd, unfinishedStream } from './streams';
import { beginTree, laneAt, play, playAll } from './tree';

/** What `run` returns: see `src/merge/block-merge.ts`. */
const END: i32 = 0;
const NEEDS: i32 = 1;
const BLOCK: i32 = 2;
const KEY: i32 = 3;
const DAMAGED: i32 = 4;

/** What is merged into. */
const DELTA: i32 = 0;
const BASE: i32 = 1;
const HISTORY: i32 = 2;

const FAILED: usize = 0xffffffff;

let laneCount: i32 = 0;
/** The winner. */
let least: Lane = changetype<Lane>(0);
let isBuilt: bool = false;
/** The bytes that all keys in sight have in common. */
let stem: usize = 0;
/** The row that was passed last: in the bundle of its lane, or `kept` once the lane has left that. */
let last: Row = changetype<Row>(0);
let kept: Row = changetype<Row>(0);
/** How many keys have come, and how many puts of the last one. */
let keys: u64 = 0;
let puts: i64 = 0;
let into: i32 = DELTA;
let timestampMin: i64 = 0;
/** The row that the winner stands on is done with. */
let isPassed: bool = false;
let staging: usize = 0;
let stagingRoom: usize = 0;

/** The stream that `run` returned for. */
export let stoppedStream: i32 = 0;

/** Begins a merge of `count` lanes; its retention, streams and range deletes are begun next. */
export function begin(count: i32, blockBytes: usize, packs: bool, target: i32, raisedTo: f64): void {
  releaseAll();
  laneCount = count;
  beginTree(count);
  last = kept = changetype<Row>(reserve(offsetof<Row>()));
  kept.key = reserve(KEY_BYTES_MAX);
  keys = 0;
  stoppedStream = 0;
  isBuilt = false;
  isPassed = false;
  stagingRoom = 0;
  into = target;
  timestampMin = target == BASE ? integerOf(raisedTo) : i64.MIN_VALUE;
  beginBlocks(blockBytes, packs);
}

/** Returns where the stored bytes of a lane's next block go, which will have `rawBytes`. */
export function roomForBlock(lane: i32, length: usize, rawBytes: usize, isCompressed: bool): usize {
  const room = roomFor(laneAt(lane), rawBytes);
  if (!isCompressed) return room;
  if (length > stagingRoom) {
    stagingRoom = roomOf(length);
    staging = reserve(stagingRoom);
  }
  return staging;
}

/** Returns where `length` bytes are free until the next merge. */
export function roomForBytes(length: usize): usize {
  return reserve(length);
}

/**
 * Gives a lane the block that was written to its room. Only keys in `[lower, upper)` are wanted, where these are not 2^32 - 1 bytes long.
 * Returns how many rows the block has, 0 if it is damaged; {@link rowsLeft} tells how many are wanted.
 */
export function enter(
  lane: i32,
  length: usize,
  rawBytes: usize,
  isCompressed: bool,
  timestamp: f64,
  lower: usize,
  lowerLength: usize,
  upper: usize,
  upperLength: usize,
): usize {
  const target = laneAt(lane);
  if (isCompressed && decompress(staging, length, target.block, rawBytes) != rawBytes) return 0;
  const count = openBlock(target, rawBytes, <i64>timestamp);
  if (count == 0) return 0;
  const isClipped = lowerLength != FAILED || upperLength != FAILED;
  rowsLeft = isClipped ? clipRows(target, lower, lowerLength, upper, upperLength) : count;
  isBuilt = false;
  return count;
}

/** How many rows of the block that was entered last are wanted. */
export let rowsLeft: usize = 0;

/** Returns where the key is that a lane stands on. */
export function keyAt(lane: i32): usize {
  return laneAt(lane).row.key;
}

/** Returns how long that key is. */
export function keyLengthAt(lane: i32): usize {
  return laneAt(lane).row.keyLength;
}

/** Returns the timestamp of the row that a lane stands on. */
export function timestampAt(lane: i32): f64 {
  return <f64>laneAt(lane).row.timestamp;
}

/** Tells that nothing more comes on a lane. */
export function finishLane(lane: i32): void {
  laneAt(lane).isEnded = true;
  isBuilt = false;
}

/** Returns the lane that `run` returned for. */
export function winner(): i32 {
  return least.number;
}

/** Merges until something has to be done outside. */
export function run(): i32 {
  if (!isBuilt) build();
  const main = streamAt(0);
  let lane = least;
  while (true) {
    if (isPassed) {
      isPassed = false;
      if (!nextInBundle(lane) && !leaveBundle(lane)) return NEEDS;
      least = lane = play(lane);
    }
    if (lane.isEnded) {
      const unfinished = unfinishedStream();
      return unfinished < 0 ? END : stopFor(streamAt(unfinished));
    }
    const row = lane.row;
    let isNewKey = row.window > last.window || keys == 0;
    if (!isNewKey) {
      const order = compareKeys(row.key, row.keyLength, last.key, last.keyLength, stem);
      if (order < 0 || (order == 0 && row.timestamp >= last.timestamp)) return DAMAGED;
      isNewKey = order != 0;
    }
    if (row.kind == MERGE && !(into == DELTA && keepsAll())) return DAMAGED;
    if (isNewKey) locate(row);
    const end =
      into == HISTORY ? row.end : min(isNewKey ? NUMBER_MAX : last.timestamp, deletedAt(row.timestamp));
    if (!isNeeded(row, isNewKey, end)) {
      pass(row, isNewKey);
      continue;
    }
    const hasEnded = into == HISTORY || (into == BASE && (!isNewKey || end != NUMBER_MAX));
    const stream = hasEnded ? streamOfEnd(end) : main;
    const isFirst = isNewKey || stream.key != keys;
    if ((isFirst && endsBefore(stream, row)) || isFullFor(stream.builder, row.keyLength + row.valueLength))
      return stopFor(stream);
    const timestamp = hasEnded ? row.timestamp : max(row.timestamp, timestampMin);
    appendRow(stream.builder, row, timestamp, hasEnded ? end : row.end, isFirst);
    pass(row, isNewKey);
    stream.key = keys;
    if (isLarge(row.valueLength)) return stopFor(stream);
  }
}

/** Tells whether a row stays, which is visible until `end`. */
function isNeeded(row: Row, isNewKey: bool, end: i64): bool {
  if (isNewKey && into == DELTA) return true;
  if (row.kind == DELETE) return into != BASE && isReadable(row.timestamp, end);
  if (end == NUMBER_MAX && into == BASE && staysNewest(row.timestamp)) return true;
  return isListed(isNewKey ? 0 : puts) || isReadable(row.timestamp, end);
}

/** Is done with the row of the winner. */
function pass(row: Row, isNewKey: bool): void {
  if (isNewKey) {
    keys += 1;
    puts = 0;
  }
  puts += <i64>(row.kind != DELETE);
  last = row;
  isPassed = true;
}

/** Moves on to the next bundle of the lane that has the last row, which is kept. Returns false if its block has none. */
function leaveBundle(lane: Lane): bool {
  copyOver(last.key, kept.key, kept.key + last.keyLength);
  kept.keyLength = last.keyLength;
  kept.timestamp = last.timestamp;
  kept.window = last.window;
  last = kept;
  return nextBundle(lane);
}

/** Ends the block of a stream or, once that is done, its file. */
function stopFor(stream: Stream): i32 {
  stoppedStream = stream.number;
  if (stream.builder.rows == 0) return KEY;
  encodeBlock(stream.builder);
  return BLOCK;
}

/** Finds what all keys in sight have in common, and plays all games anew. */
function build(): void {
  const hasLast = keys > 0;
  stem = hasLast ? last.keyLength : KEY_BYTES_MAX;
  let model = hasLast ? last.key : 0;
  for (let index = 0; index < laneCount; index += 1) {
    const lane = laneAt(index);
    if (lane.isEnded) continue;
    stem = min(stem, lane.shared);
    if (model != 0) stem = commonLength(model, lane.row.key, stem);
    model = lane.row.key;
  }
  if (model == 0) stem = 0;
  if (hasLast) last.window = windowOf(last.key, last.keyLength, stem);
  for (let index = 0; index < laneCount; index += 1) {
    const lane = laneAt(index);
    if (!lane.isEnded && lane.stem != stem) takeWindows(lane, stem);
  }
  least = playAll();
  isBuilt = true;
}
