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
import {
  clipRows,
  DELETE,
  KEY_BYTES_MAX,
  Lane,
  MERGE,
  NUMBER_MAX,
  newLane,
  nextRow,
  openBlock,
  roomFor,
} from './lane';
import { decompress } from './lz4';
import { commonLength, copyOver, releaseAll, reserve, roomOf } from './memory';
import { deletedAt, locate } from './range-deletes';
import { integerOf, isListed, isReadable, keepsAll, staysNewest } from './retention';
import { endsBefore, Stream, streamAt, streamOfEnd, unfinishedStream } from './streams';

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

let lanes: usize = 0;
let laneCount: i32 = 0;
/** By node: the lane that lost there; node 0 has the winner. */
let tree: usize = 0;
let isBuilt: bool = false;
/** The bytes that all keys in sight have in common. */
let stem: usize = 0;
let lastKey: usize = 0;
let lastKeyLength: usize = 0;
let lastWindow: u64 = 0;
let lastTimestamp: i64 = 0;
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
  lanes = reserve(4 * count);
  tree = reserve(4 * count);
  for (let lane = 0; lane < count; lane += 1) store<u32>(lanes + 4 * lane, <u32>changetype<usize>(newLane()));
  lastKey = reserve(KEY_BYTES_MAX);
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
  return laneAt(lane).key;
}

/** Returns how long that key is. */
export function keyLengthAt(lane: i32): usize {
  return laneAt(lane).keyLength;
}

/** Returns the timestamp of the row that a lane stands on. */
export function timestampAt(lane: i32): f64 {
  return <f64>laneAt(lane).timestamp;
}

/** Tells that nothing more comes on a lane. */
export function finishLane(lane: i32): void {
  laneAt(lane).isEnded = true;
  isBuilt = false;
}

/** Returns the lane that `run` returned for. */
export function winner(): i32 {
  return load<i32>(tree);
}

/** Merges until something has to be done outside. */
export function run(): i32 {
  if (!isBuilt) build();
  const main = streamAt(0);
  while (true) {
    const lane = laneAt(winner());
    if (isPassed) {
      isPassed = false;
      if (!nextRow(lane)) return NEEDS;
      lane.window = windowOf(lane.key, lane.keyLength, stem);
      play(winner());
      continue;
    }
    if (lane.isEnded) {
      const unfinished = unfinishedStream();
      return unfinished < 0 ? END : stopFor(streamAt(unfinished));
    }
    let isNewKey = keys == 0 || lane.window > lastWindow;
    if (!isNewKey) {
      const order =
        lane.window < lastWindow ? -1 : compareKeys(lane.key, lane.keyLength, lastKey, lastKeyLength, stem);
      if (order < 0 || (order == 0 && lane.timestamp >= lastTimestamp)) return DAMAGED;
      isNewKey = order != 0;
    }
    if (lane.kind == MERGE && !(into == DELTA && keepsAll())) return DAMAGED;
    if (isNewKey) locate(lane);
    const end =
      into == HISTORY ? lane.end : min(isNewKey ? NUMBER_MAX : lastTimestamp, deletedAt(lane.timestamp));
    if (!isNeeded(lane, isNewKey, end)) {
      pass(lane, isNewKey);
      continue;
    }
    const hasEnded = into == HISTORY || (into == BASE && (!isNewKey || end != NUMBER_MAX));
    const stream = hasEnded ? streamOfEnd(end) : main;
    const isFirst = isNewKey || stream.key != keys;
    if ((isFirst && endsBefore(stream, lane)) || isFullFor(stream.builder, lane.keyLength + lane.valueLength))
      return stopFor(stream);
    const timestamp = hasEnded ? lane.timestamp : max(lane.timestamp, timestampMin);
    appendRow(stream.builder, lane, timestamp, hasEnded ? end : lane.end, isFirst);
    pass(lane, isNewKey);
    stream.key = keys;
    if (isLarge(lane.valueLength)) return stopFor(stream);
  }
}

/** Tells whether the row of a lane stays, which is visible until `end`. */
function isNeeded(lane: Lane, isNewKey: bool, end: i64): bool {
  if (isNewKey && into == DELTA) return true;
  if (lane.kind == DELETE) return into != BASE && isReadable(lane.timestamp, end);
  if (end == NUMBER_MAX && into == BASE && staysNewest(lane.timestamp)) return true;
  return isListed(isNewKey ? 0 : puts) || isReadable(lane.timestamp, end);
}

/** Is done with the row of a lane. */
function pass(lane: Lane, isNewKey: bool): void {
  if (isNewKey) {
    copyOver(lane.key, lastKey, lastKey + lane.keyLength);
    lastKeyLength = lane.keyLength;
    lastWindow = lane.window;
    keys += 1;
    puts = 0;
  }
  puts += <i64>(lane.kind != DELETE);
  lastTimestamp = lane.timestamp;
  isPassed = true;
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
  stem = hasLast ? lastKeyLength : KEY_BYTES_MAX;
  let model = hasLast ? lastKey : 0;
  for (let index = 0; index < laneCount; index += 1) {
    const lane = laneAt(index);
    if (lane.isEnded) continue;
    stem = min(stem, lane.shared);
    if (model != 0) stem = commonLength(model, lane.key, stem);
    model = lane.key;
  }
  if (model == 0) stem = 0;
  if (hasLast) lastWindow = windowOf(lastKey, lastKeyLength, stem);
  for (let index = 0; index < laneCount; index += 1) {
    const lane = laneAt(index);
    lane.window = lane.isEnded ? u64.MAX_VALUE : windowOf(lane.key, lane.keyLength, stem);
    store<i32>(tree + 4 * index, -1);
  }
  for (let index = 0; index < laneCount; index += 1) {
    let best = index;
    let node = (laneCount + index) >> 1;
    // The first to arrive at a node waits there for the other side.
    while (node > 0) {
      const keeper = load<i32>(tree + 4 * node);
      if (keeper == -1) break;
      if (isBefore(keeper, best)) {
        store<i32>(tree + 4 * node, best);
        best = keeper;
      }
      node >>= 1;
    }
    store<i32>(tree + 4 * node, best);
  }
  isBuilt = true;
}

/** Plays the path of a lane that moved. Who wins cannot be foreseen, so that is calculated: a branch would be mistaken every other time. */
function play(index: i32): void {
  let best = index;
  let window = laneAt(index).window;
  for (let node = (laneCount + index) >> 1; node > 0; node >>= 1) {
    const keeper = load<i32>(tree + 4 * node);
    const other = laneAt(keeper).window;
    const wins = other == window ? isBefore(keeper, best) : other < window;
    const change = (keeper ^ best) & -(<i32>wins);
    store<i32>(tree + 4 * node, keeper ^ change);
    best ^= change;
    window = min(window, other);
  }
  store<i32>(tree, best);
}

/** Orders the rows of two lanes: key ascending, timestamp descending, then the earlier lane. */
function isBefore(left: i32, right: i32): bool {
  const a = laneAt(left);
  const b = laneAt(right);
  if (a.window != b.window) return a.window < b.window;
  if (a.isEnded || b.isEnded) return a.isEnded ? b.isEnded && left < right : true;
  const order = compareKeys(a.key, a.keyLength, b.key, b.keyLength, stem);
  if (order != 0) return order < 0;
  return a.timestamp != b.timestamp ? a.timestamp > b.timestamp : left < right;
}

function laneAt(index: i32): Lane {
  return changetype<Lane>(<usize>load<u32>(lanes + 4 * index));
}
