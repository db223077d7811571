/**
 * The checksum that DynamoDB sends with every answer, which the SDK for JavaScript does not compare. That also takes an empty body for `{}`:
 * no register, and an empty listing.
 *
 * Source: the header `x-amz-crc32` in the DynamoDB developer guide, "DynamoDB low-level API".
 */
import type { IncomingMessage } from 'node:http';
import type { DynamoDBClient } from '@aws-sdk/client-dynamodb';
import { checksum } from '@clortho/base';

/** An answer before the SDK has read it. */
interface Answer {
  readonly statusCode: number;
  readonly headers: Readonly<Record<string, string | undefined>>;
  body: IncomingMessage | Uint8Array;
}

/** Lets a request of `client` fail, as one without a reply does, if its answer is not what was sent. */
export function checkAnswers(client: DynamoDBClient): void {
  client.middlewareStack.add(
    (next) => async (request) => {
      const result = await next(request);
      const answer = result.response as Answer;
      const parts: Uint8Array[] = [];
      for await (const part of answer.body as IncomingMessage) parts.push(part as Uint8Array);
      const body = Buffer.concat(parts);
      const sent = answer.headers['x-amz-crc32'];
      // A proxy may send JSON of its own, in which the SDK misses nothing.
      const isOfService = body.length > 0 && answer.headers['content-type']?.includes('x-amz-json') === true;
      const isSound =
        sent === undefined ? isOfService || answer.statusCode !== 200 : Number(sent) === checksum(body);
      if (!isSound)
        throw new Error(`the answer is damaged: status=${answer.statusCode} bytes=${body.length}`);
      answer.body = body;
      return result;
    },
    { step: 'deserialize', priority: 'low' },
  );
}
