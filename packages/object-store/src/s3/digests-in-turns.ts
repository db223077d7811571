/**
 * The SHA-256 and the CRC-32 of a large body, a piece in each turn of the event loop. The SDK computes them in one stretch, a millisecond for each
 * megabyte where the processor helps, and leaves them alone where they are there.
 *
 * Invariants:
 * - A request has the headers that the SDK would have given it.
 * - Nothing is sent for a store that was closed meanwhile.
 */
import { createHash } from 'node:crypto';
import type { S3Client } from '@aws-sdk/client-s3';
import { ClorthoError, checksum, isBytes, systemClock } from '@clortho/base';

/** Four parts of an upload take their turns together. */
export const DIGESTED_BYTES_MAX: number = 1024 * 1024;

/** Has `client` digest bodies of more than one piece in turns. */
export function digestInTurns(client: S3Client, closing: AbortSignal): void {
  client.middlewareStack.add(
    (next) => async (call) => {
      const { body, headers } = call.request as {
        readonly body: unknown;
        readonly headers: Record<string, string>;
      };
      if (!isBytes(body) || body.length <= DIGESTED_BYTES_MAX) return next(call);
      const { sha256, crc32 } = await digestsOf(body, closing);
      headers['x-amz-content-sha256'] = sha256;
      // Users of servers that know no checksums tell the SDK so.
      if ((await client.config.requestChecksumCalculation()) === 'WHEN_SUPPORTED') {
        headers['x-amz-sdk-checksum-algorithm'] = 'CRC32';
        headers['x-amz-checksum-crc32'] = crc32;
      }
      return next(call);
    },
    { step: 'build', priority: 'high' },
  );
}

async function digestsOf(body: Uint8Array, closing: AbortSignal): Promise<{ sha256: string; crc32: string }> {
  const hash = createHash('sha256');
  let sum = 0;
  for (let start = 0; start < body.length; start += DIGESTED_BYTES_MAX) {
    const piece = body.subarray(start, start + DIGESTED_BYTES_MAX);
    hash.update(piece);
    sum = checksum(piece, sum);
    // Not by the clock of a store, which may stand still while requests are made.
    await systemClock.sleep(0);
    if (closing.aborted) throw new ClorthoError('CLORTHO_CLOSED', 'the object store is closed');
  }
  const crc32 = Buffer.alloc(4);
  crc32.writeUInt32BE(sum);
  return { sha256: hash.digest('hex'), crc32: crc32.toString('base64') };
}
