/**
 * Merging blocks of rows: the loop of `src/merge/block-merge.ts`, which says what it is for.
 *
 *     lanes ──▶ tree of losers ──▶ the least row ──▶ is it needed? ──▶ block in progress ──full──▶ BLOCK
 *
 * Rows are puts and deletes. Of the versions of a key, newest first, each is judged when it comes by the one before it: it was
 * visible from its own timestamp to that of the other.
 *
 * Invariants:
 * - What `run` returns for is not passed yet: it is looked at again by the next call, unless it is a row that was told.
 */
import { appendRow, beginBlocks, encodeBlock, facts, isFullFor, rows } from './block';
import { compareKeys, windowOf } from './keys';
import { clipRows, DELETE, KEY_BYTES_MAX, Lane, MERGE, newLane, nextRow, openBlock, roomFor } from './lane';
import { decompress } from './lz4';
import { commonLength, copyOver, releaseAll, reserve, roomOf } from './memory';

/** What `run` returns: see `src/merge/block-merge.ts`. */
const END: i32 = 0;
const NEEDS: i32 = 1;
const BLOCK: i32 = 2;
const KEY: i32 = 3;
const SUPERSEDED: i32 = 4;
const DAMAGED: i32 = 5;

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
let hasLast: bool = false;
let intoBase: bool = false;
let horizon: i64 = 0;
let pins: usize = 0;
let pinCount: usize = 0;
let endsAtKey: bool = false;
/** The row that the winner stands on is done with. */
let isPassed: bool = false;
let staging: usize = 0;
let stagingRoom: usize = 0;

/**
 * Begins a merge of `count` lanes. Versions of a key that ended are needed if they were visible after `readableFrom`, or at a time that
 * is written to where this returns. Into base, deletes go, and ended versions are told one by one.
 */
export function begin(
  count: i32,
  blockBytes: usize,
  packs: bool,
  base: bool,
  readableFrom: f64,
  times: i32,
): usize {
  releaseAll();
  laneCount = count;
  lanes = reserve(4 * count);
  tree = reserve(4 * count);
  for (let lane = 0; lane < count; lane += 1) store<u32>(lanes + 4 * lane, <u32>changetype<usize>(newLane()));
  lastKey = reserve(KEY_BYTES_MAX);
  hasLast = false;
  isBuilt = false;
  isPassed = false;
  endsAtKey = false;
  stagingRoom = 0;
  intoBase = base;
  horizon = readableFrom < -9007199254740991 ? i64.MIN_VALUE : <i64>readableFrom;
  beginBlocks(blockBytes, packs);
  pinCount = times;
  pins = reserve(8 * times);
  return pins;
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

/** Ends the file in progress with the key in progress: `KEY` is returned before the next one. */
export function endFile(): void {
  endsAtKey = true;
}

/** Goes on after `KEY`. */
export function beginFile(): void {
  endsAtKey = false;
}

/** Returns the lane that `run` returned for. */
export function winner(): i32 {
  return load<i32>(tree);
}

/** Tells of the row that `SUPERSEDED` was returned for in {@link facts}, its end being the timestamp of its successor. */
function tellRow(lane: Lane, end: i64): void {
  store<f64>(facts, <f64>lane.key);
  store<f64>(facts + 8, <f64>lane.keyLength);
  store<f64>(facts + 16, <f64>lane.timestamp);
  store<f64>(facts + 24, <f64>end);
  store<f64>(facts + 32, <f64>lane.value);
  store<f64>(facts + 40, <f64>lane.valueLength);
}

/** Merges until something has to be done outside. */
export function run(): i32 {
  if (!isBuilt) build();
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
      if (rows == 0) return END;
      encodeBlock();
      return BLOCK;
    }
    let isNewKey = !hasLast || lane.window > lastWindow;
    if (!isNewKey) {
      const order =
        lane.window < lastWindow ? -1 : compareKeys(lane.key, lane.keyLength, lastKey, lastKeyLength, stem);
      if (order < 0 || (order == 0 && lane.timestamp >= lastTimestamp)) return DAMAGED;
      isNewKey = order != 0;
    }
    if (lane.kind == MERGE) return DAMAGED;
    if (isNewKey && endsAtKey) {
      if (rows == 0) return KEY;
      encodeBlock();
      return BLOCK;
    }
    const isNeeded = isNewKey || isReadable(lane.timestamp, lastTimestamp);
    if ((isNeeded && !intoBase) || (isNewKey && lane.kind != DELETE)) {
      if (isFullFor(lane.keyLength + lane.valueLength)) {
        encodeBlock();
        return BLOCK;
      }
      appendRow(lane, isNewKey);
    } else if (isNeeded && lane.kind != DELETE) {
      tellRow(lane, lastTimestamp);
      lastTimestamp = lane.timestamp;
      isPassed = true;
      return SUPERSEDED;
    }
    if (isNewKey) {
      copyOver(lane.key, lastKey, lastKey + lane.keyLength);
      lastKeyLength = lane.keyLength;
      lastWindow = lane.window;
      hasLast = true;
    }
    lastTimestamp = lane.timestamp;
    isPassed = true;
  }
}

/** Tells whether a read can fall into `[start, end)`. */
function isReadable(start: i64, end: i64): bool {
  if (end > horizon) return true;
  for (let pin: usize = 0; pin < pinCount; pin += 1) {
    const time = <i64>load<f64>(pins + 8 * pin);
    if (time >= start && time < end) return true;
  }
  return false;
}

/** Finds what all keys in sight have in common, and plays all games anew. */
function build(): void {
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
