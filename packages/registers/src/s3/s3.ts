/**
 * Registers as S3 objects, by conditional writes: for stores without a database, one register per call.
 *
 *     create    PUT, If-None-Match: *           read     GET
 *     change    PUT, If-Match: the ETag         list     ListObjectsV2, then GET each
 *
 * The object is the register's envelope, so its version travels with its value and equal ETags mean equal
 * versions. A change needs the ETag of the version that it expects: from the last read or write of this store,
 * else from a GET.
 *
 * Invariants:
 * - No object is replaced without a condition, and none is deleted.
 * - No register is written before the service was seen to heed conditions: see `condition-probe.ts`.
 * - 412 is a refusal, 409 and 503 SlowDown are tried again, anything that may have landed is unknown.
 */

import { abortable, ClorthoError, EMPTY_BYTES, sendOptions } from '@clortho/base';
import { attemptRead, attemptWrite, type Failure, outcomeUnknown } from '../attempts.ts';
import { awsErrorName, awsFailure, awsStatus } from '../aws-failure.ts';
import { type RegisterBackend, registerStore, zeroCounters } from '../backend.ts';
import { attemptContext } from '../cloud-options.ts';
import { lostSwap } from '../compare.ts';
import { decodeEnvelope, encodeEnvelope } from '../envelope.ts';
import type { Register, RegisterChange, RegisterStore, SwapResult } from '../register-store.ts';
import { s3Client } from './client.ts';
import { type Condition, ConditionProbe, ifMatch, PROBE_KEY } from './condition-probe.ts';
import { etagCache } from './etag-cache.ts';
import { objectKey, type S3RegisterOptions } from './options.ts';

type Write = RegisterChange & { readonly value: Uint8Array };

/** How many listed objects are read at a time. */
const GETS_AT_ONCE = 16;
/** A register that a proxy has kept would go back to an older version. */
const CACHE_CONTROL = 'no-store';

/**
 * Opens the registers in a bucket. Nothing is sent until the first call, so a missing bucket or refused
 * credentials show there. On a service that ignores conditions, swaps that would write throw `CLORTHO_UNSUPPORTED`.
 *
 * Keys must be plain object keys: no control characters, no `.`, `..` or empty segments, at most 1,024 bytes
 * with the prefix.
 */
export function s3RegisterStore(options: S3RegisterOptions): RegisterStore {
  return registerStore(s3Backend(options));
}

function s3Backend(options: S3RegisterOptions): RegisterBackend {
  const { bucket: Bucket, prefix = '' } = options;
  let { unquotedEtags } = options;
  const name = `s3://${Bucket}/${prefix}`;
  const counters = zeroCounters();
  const s3 = s3Client(options);
  const seen = etagCache();
  let closed = false;
  const context = attemptContext(name, options, () => closed);

  const get = (
    key: string,
    signal: AbortSignal | undefined,
  ): Promise<{ readonly register: Register; readonly etag: string } | undefined> => {
    const Key = objectKey(prefix, key);
    return attemptRead(
      context,
      signal,
      (error) => awsFailure(name, error),
      () =>
        s3.use(async ({ sdk, client }) => {
          try {
            const object = await client.send(new sdk.GetObjectCommand({ Bucket, Key }), sendOptions(signal));
            const register = decodeEnvelope(
              key,
              (await object.Body?.transformToByteArray()) ?? new Uint8Array(0),
            );
            const etag = object.ETag ?? '';
            seen.set(key, { version: register.version, etag });
            return { register, etag };
          } catch (error) {
            if (awsErrorName(error) === 'NoSuchKey') return undefined;
            throw error;
          }
        }),
    );
  };

  const read = async (key: string, signal: AbortSignal | undefined): Promise<Register | undefined> =>
    (await get(key, signal))?.register;

  const getForSwap: typeof get = (key, signal) => {
    counters.reads += 1;
    counters.registersRead += 1;
    return get(key, signal);
  };

  // As a read: whether it has landed does not matter.
  const probe = new ConditionProbe(name, (condition) =>
    attemptRead(
      context,
      undefined,
      (error) => awsFailure(name, error),
      () =>
        s3.use(async ({ sdk, client }) => {
          const input = { Bucket, Key: prefix + PROBE_KEY, Body: EMPTY_BYTES, ...condition };
          try {
            storedAs(await client.send(new sdk.PutObjectCommand(input)));
            return false;
          } catch (error) {
            if (isLost(error)) return true;
            throw error;
          }
        }),
    ),
  );

  /** Writes a register in place of the object with `etag`; without one, where there is none. */
  const put = async (
    change: Write,
    etag: string | undefined,
    isUnquoted: boolean,
    signal: AbortSignal | undefined,
  ): Promise<SwapResult> => {
    const { key, expect, value } = change;
    const version = expect + 1;
    const Key = objectKey(prefix, key);
    const Body = encodeEnvelope({ key, version, value });
    const condition: Condition = etag === undefined ? { IfNoneMatch: '*' } : ifMatch(etag, isUnquoted);
    await abortable(probe.check(isUnquoted), signal);
    seen.delete(key);
    const current = await attemptWrite(
      context,
      signal,
      (error) => putFailure(name, error),
      () =>
        s3.use(async ({ sdk, client }) => {
          const command = new sdk.PutObjectCommand({
            Bucket,
            Key,
            Body,
            CacheControl: CACHE_CONTROL,
            ...condition,
          });
          seen.set(key, { version, etag: storedAs(await client.send(command, sendOptions(signal))) });
        }),
    );
    return current === undefined ? { applied: true } : { applied: false, current };
  };

  /** Until a form of ETags has won once, a refusal may be for the quotes: then the object is still the same. */
  const replace = async (
    change: Write,
    etag: string,
    signal: AbortSignal | undefined,
  ): Promise<SwapResult> => {
    if (unquotedEtags !== undefined) return put(change, etag, unquotedEtags, signal);
    let result = await put(change, etag, false, signal);
    // It may also be for a copy that a proxy has sent before.
    const undecided = (error: unknown): never => {
      throw outcomeUnknown(context, error);
    };
    const isForQuotes =
      !result.applied && (await getForSwap(change.key, signal).catch(undecided))?.etag === etag;
    if (isForQuotes) result = await put(change, etag, true, signal);
    if (result.applied) unquotedEtags = isForQuotes;
    return result;
  };

  const swapOne = async (change: RegisterChange, signal: AbortSignal | undefined): Promise<SwapResult> => {
    const { key, expect, value } = change;
    if (value !== undefined && expect === 0)
      return put({ ...change, value }, undefined, unquotedEtags === true, signal);
    let etag = seen.get(key)?.version === expect ? seen.get(key)?.etag : undefined;
    if (value === undefined || etag === undefined) {
      const found = await getForSwap(key, signal);
      const lost = lostSwap([change], [found?.register]);
      if (lost !== undefined) return lost;
      // Not what `seen` has by now: the condition is of what was compared.
      etag = found?.etag ?? '';
    }
    if (value === undefined) return { applied: true };
    if (etag === '') throw new ClorthoError('CLORTHO_UNSUPPORTED', `the service sends no ETags: at=${name}`);
    return replace({ ...change, value }, etag, signal);
  };

  /** None is ever deleted: a name that leads nowhere may stand for another, which whoever lists would miss. */
  const readListed = async (key: string, signal: AbortSignal | undefined): Promise<Register> => {
    const register = await read(key, signal);
    if (register !== undefined) return register;
    throw new ClorthoError('CLORTHO_UNAVAILABLE', `a listed register is not there: store=${name} key=${key}`);
  };

  async function* list(below: string, signal: AbortSignal | undefined): AsyncGenerator<Register> {
    let token: string | undefined;
    do {
      const ContinuationToken = token;
      const page = await attemptRead(
        context,
        signal,
        (error) => awsFailure(name, error),
        () =>
          s3.use(async ({ sdk, client }) => {
            const command = new sdk.ListObjectsV2Command({
              Bucket,
              Prefix: prefix + below,
              ContinuationToken,
            });
            const answer = await client.send(command, sendOptions(signal));
            // The SDK takes an empty body for an empty listing.
            if (answer.IsTruncated !== false && answer.NextContinuationToken === undefined)
              throw new Error('the listing does not say whether it goes on');
            return answer;
          }),
      );
      // Consoles make folders as empty objects.
      const keys = (page.Contents ?? [])
        .map(({ Key = '' }) => Key.slice(prefix.length))
        .filter((key) => key !== '' && key !== PROBE_KEY && !key.endsWith('/'));
      for (let index = 0; index < keys.length; index += GETS_AT_ONCE) {
        const chunk = keys.slice(index, index + GETS_AT_ONCE);
        counters.reads += chunk.length;
        yield* await Promise.all(chunk.map((key) => readListed(key, signal)));
      }
      token = page.NextContinuationToken;
    } while (token !== undefined);
  }

  return {
    name,
    supports: { atomicMany: false, cheapBytes: 64 * 1024 },
    counters,
    read: (keys, signal) => Promise.all(keys.map((key) => read(key, signal))),
    swap: (changes, signal) => swapOne(changes[0] as RegisterChange, signal),
    list,
    close() {
      closed = true;
      return s3.close();
    },
  };
}

/** Returns the ETag in the answer to a PUT. Throws if there is none: the SDK takes any 200 for success. */
function storedAs({ ETag }: { readonly ETag?: string | undefined }): string {
  if (ETag === undefined) throw new Error('the answer has no ETag, and may be that of a proxy');
  return ETag;
}

function putFailure(store: string, error: unknown): Failure {
  return isLost(error) ? { kind: 'lost', current: [undefined] } : awsFailure(store, error);
}

/** The status is enough. NoSuchKey: If-Match on an object that is not there, which therefore has another version. */
function isLost(error: unknown): boolean {
  return awsStatus(error) === 412 || awsErrorName(error) === 'NoSuchKey';
}
