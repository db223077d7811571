/** The S3 client. */
import type { IncomingMessage } from 'node:http';
import type * as Sdk from '@aws-sdk/client-s3';
import { refuseProxyPages } from '@clortho/base';
import { clientOptions } from '../cloud-options.ts';
import { type LazyClient, lazyClient } from '../lazy-client.ts';
import type { S3RegisterOptions } from './options.ts';

/** Returns a client for `options` that is not loaded yet. */
export function s3Client(options: S3RegisterOptions): LazyClient<typeof Sdk, Sdk.S3Client> {
  const forcePathStyle = options.forcePathStyle ?? options.endpoint !== undefined;
  return lazyClient(options, async () => {
    const sdk = await import('@aws-sdk/client-s3');
    const client = new sdk.S3Client({ ...clientOptions(options), forcePathStyle });
    endDoomedConnections(client);
    refuseProxyPages(client.config.requestHandler);
    return { sdk, client };
  });
}

/** MinIO closes a connection after a 412 without saying so. Nobody could tell what has become of a write that was sent there next. */
function endDoomedConnections({ config: { requestHandler } }: Sdk.S3Client): void {
  const handle = requestHandler.handle.bind(requestHandler);
  requestHandler.handle = async (request, options) => {
    const answered = await handle(request, options);
    const { statusCode, headers, socket } = answered.response.body as IncomingMessage;
    if (statusCode === 412 && headers['server']?.includes('MinIO') === true) socket.destroy();
    return answered;
  };
}
