/** The public names of `@clortho/base`. */
export {
  abortable,
  abortedError,
  addAbortListener,
  removeAbortListener,
  sendOptions,
  shared,
  throwIfAborted,
  withEither,
} from './abort.ts';
export { allEnded } from './all-ended.ts';
export { type Blank, blankOf } from './blank.ts';
export { type Budget, budget } from './budget.ts';
export {
  compareBytes,
  compareSlices,
  concatBytes,
  copyBytes,
  decodeUtf8,
  EMPTY_BYTES,
  encodeAscii,
  encodeUtf8,
  equalBytes,
  equalSlices,
  keySuccessor,
  prefixSuccessor,
  sharedPrefixLength,
  startsWith,
  writeBytes,
} from './bytes.ts';
export { checksum } from './checksum.ts';
export { type Clock, type SleepOptions, systemClock } from './clock.ts';
export type { Cursor } from './cursor.ts';
export { arrayOf, arrayOfLength, emptyArray, filledArray } from './empty-array.ts';
export { ClorthoError, type ErrorCode, isClorthoError } from './errors.ts';
export { fetched } from './fetched.ts';
export { Flight } from './flight.ts';
export { FLUSH_BYTES_MAX, flushDirectory, flushFile, writeThrough } from './flush.ts';
export { freeMemory } from './free-memory.ts';
export { type Hash64, hash32, hashBytes, hashMany, hashWords } from './hash.ts';
export { ID_LENGTH, ID_MIN, type IdSource, idAtTime, idSource, isId, timeOfId } from './ids.ts';
export { InvariantError, invariant } from './invariant.ts';
export {
  intersectIntervals,
  intervalOf,
  isEmptyInterval,
  type KeyBounds,
  type KeyInterval,
  keyInterval,
} from './key-interval.ts';
export { LatencyHistogram, type LatencySummary } from './latency-histogram.ts';
export { type Limiter, limiter } from './limiter.ts';
export { closeLostConnections } from './lost-connections.ts';
export { copyInTurns, Pace } from './pace.ts';
export { partitionPoint } from './partition-point.ts';
export { CopyPool, pooledCopy } from './pooled-copy.ts';
export { isPortableKey, isPortableText, notPortable } from './portable.ts';
export { presentIds } from './present-ids.ts';
export { addressesLeft, checkDescriptors, THREAD_CODE_MIB } from './process-limits.ts';
export { isProxyPage, refuseProxyPages } from './proxy-pages.ts';
export { type Random, randomBelow, randomFraction, seededRandom, systemRandom } from './random.ts';
export { isBytes, isDate, isError } from './realms.ts';
export { type PagedFile, recentPages } from './recent-pages.ts';
export { type Renewable, type RenewableOptions, renewable } from './renewable.ts';
export { type RetryContext, type RetryPolicy, type RetryVerdict, retry } from './retry.ts';
export { Rounds } from './rounds.ts';
export {
  abortWaitsForKeys,
  type CredentialsOption,
  credentialsOption,
  mayFindKeysSoon,
} from './sdk-credentials.ts';
export { Slabs } from './slabs.ts';
export { allSteps, eachInSteps, type Steps, sortedInSteps } from './steps.ts';
export { endTricklingAnswers, type RequestHandler } from './trickling.ts';
export { unfilledMemory } from './unfilled-memory.ts';
export { decodeVarint, encodeVarint, VARINT_BYTES_MAX, varintBytes } from './varint.ts';
export { WaitingLine } from './waiting-line.ts';
export { bytesOf, equalWords, hasBytesAt, WORDS_BYTES_MAX, writeWords } from './words.ts';
export { zipf } from './zipf.ts';
