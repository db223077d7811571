/**
 * The streams of a merge: each is a sequence of files, and has a block in progress.
 *
 *     stream 0       rows that have not ended, or all of delta      its file may have to end at a fence
 *     stream 1 + i   rows that ended in window i
 *
 * Invariants:
 * - A stream takes memory once it is asked for.
 */
import { Builder, newBuilder } from './block';
import { compareKeys } from './keys';
import { reserve } from './memory';
import { KEY_BYTES_MAX, Row } from './row';

/** One of them. */
@unmanaged
export class Stream {
  number: i32;
  builder: Builder;
  /** Which key of the merge it was given last, counted from 1. */
  key: u64;
  /** Its file ends with that key. */
  isEnding: bool;
}

/** Where each stream is, or 0. */
let streams: usize = 0;
let windows: usize = 0;
let windowCount: i32 = 0;
let fence: usize = 0;
let fenceLength: usize = 0;
let hasFence: bool = false;

/** Begins those of a merge that has begun, with one window at least. Returns where the least end of each goes, as a double. */
export function beginStreams(count: i32): usize {
  streams = reserve(4 * (count + 1));
  memory.fill(streams, 0, 4 * (count + 1));
  fence = reserve(KEY_BYTES_MAX + 1);
  hasFence = false;
  windowCount = count;
  windows = reserve(8 * count);
  return windows;
}

/** Returns a stream by its number. */
export function streamAt(number: i32): Stream {
  const known = load<usize>(streams + 4 * number);
  return known != 0 ? changetype<Stream>(known) : openStream(number);
}

/** Returns the stream of what ended at `end`. Most have ended lately. */
export function streamOfEnd(end: i64): Stream {
  let number = windowCount;
  while (number > 1 && <f64>end < load<f64>(windows + 8 * (number - 1))) number -= 1;
  return streamAt(number);
}

/** Returns the number of a stream that has rows in progress, or -1. */
export function unfinishedStream(): i32 {
  for (let number = 0; number <= windowCount; number += 1)
    if (load<usize>(streams + 4 * number) != 0 && streamAt(number).builder.rows > 0) return number;
  return -1;
}

/** Tells whether the file of a stream ends before the key of a row, which it does not have. */
export function endsBefore(stream: Stream, row: Row): bool {
  if (stream.isEnding) return true;
  return hasFence && stream.number == 0 && compareKeys(row.key, row.keyLength, fence, fenceLength, 0) >= 0;
}

/** Has the file of a stream end with the key in progress. */
export function endFile(number: i32): void {
  streamAt(number).isEnding = true;
}

/** Begins the next file of a stream, without a fence. */
export function beginFile(number: i32): void {
  streamAt(number).isEnding = false;
  if (number == 0) hasFence = false;
}

/** Has the file of stream 0 end before a key, of one byte more than the longest at most. Returns where that goes. */
export function roomForFence(length: usize): usize {
  hasFence = true;
  fenceLength = length;
  return fence;
}

function openStream(number: i32): Stream {
  const stream = changetype<Stream>(reserve(offsetof<Stream>()));
  stream.number = number;
  stream.builder = newBuilder();
  stream.key = 0;
  stream.isEnding = false;
  store<usize>(streams + 4 * number, changetype<usize>(stream));
  return stream;
}
