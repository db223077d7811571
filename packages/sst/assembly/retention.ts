/**
 * Which versions a merge keeps; `BlockMergeOptions` in `src/merge/merge-options.ts` says what the rules mean.
 *
 *     time      ·····pin·········pin·····horizon━━━━━━━━━▶
 *     versions    [kept)[gone)[ kept )[   kept   )[ kept
 */

import { reserve } from './memory';
import { NUMBER_MAX } from './row';

let horizon: i64 = 0;
let newestHorizon: i64 = 0;
let ttl: i64 = 0;
let versions: i64 = 0;
let pins: usize = 0;
let pinCount: usize = 0;

/** Takes the rules of a merge that has begun. Returns where so many pins go, as doubles in ascending order. */
export function beginRetention(from: f64, newestFrom: f64, lifetime: f64, listed: f64, count: usize): usize {
  horizon = integerOf(from);
  newestHorizon = min(integerOf(newestFrom), NUMBER_MAX - 1);
  ttl = integerOf(lifetime);
  versions = integerOf(listed);
  pinCount = count;
  pins = reserve(8 * count);
  return pins;
}

/** Tells whether all times are readable. */
export function keepsAll(): bool {
  return horizon < -NUMBER_MAX;
}

/** Tells whether a put is among those that histories list, after so many newer ones of its key. */
export function isListed(newer: i64): bool {
  return newer < versions;
}

/** Tells whether a put that has not ended lives long enough for what may be laid over it. */
export function staysNewest(start: i64): bool {
  return start + ttl > newestHorizon;
}

/** Tells whether a read can find a version of `[start, end)` alive. */
export function isReadable(start: i64, end: i64): bool {
  const until = min(end, start + ttl);
  if (until > horizon) return start < until;
  let low: usize = 0;
  for (let high = pinCount; low < high;) {
    const middle = (low + high) >> 1;
    if (load<f64>(pins + 8 * middle) < <f64>start) low = middle + 1;
    else high = middle;
  }
  return low < pinCount && load<f64>(pins + 8 * low) < <f64>until;
}

/** Rounds down. Infinities become numbers beyond all timestamps, and beyond all distances between them. */
export function integerOf(number: f64): i64 {
  const beyond = 4 * <f64>NUMBER_MAX;
  return <i64>floor(max(-beyond, min(number, beyond)));
}
