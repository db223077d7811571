/**
 * A client of the AWS SDK, loaded when the first request needs it: loading takes a quarter second.
 *
 * A client keeps the credentials that it found for as long as it thinks they are good. When a service refuses them
 * the client is retired, and the next request makes one that looks for credentials again: a store recovers from
 * keys that expired or were rotated without being reopened.
 */
import {
  abortWaitsForKeys,
  checkDescriptors,
  closeLostConnections,
  endTricklingAnswers,
  type Renewable,
  type RequestHandler,
  renewable,
} from '@clortho/base';
import { refusesCredentials } from './aws-failure.ts';
import { type CloudOptions, REQUEST_TIMEOUT_MS } from './cloud-options.ts';

/** The SDK's module and a client of it. */
export interface LoadedClient<Sdk, Client> {
  readonly sdk: Sdk;
  readonly client: Client;
}

/** A client that is there when it is needed. */
export type LazyClient<Sdk, Client> = Renewable<LoadedClient<Sdk, Client>>;

type SdkClient = Parameters<typeof abortWaitsForKeys>[0] & {
  readonly config: { readonly requestHandler: RequestHandler };
  destroy(): void;
};

/** Returns a client that `load` makes when it is first used. */
export function lazyClient<Sdk, Client extends SdkClient>(
  { requestTimeoutMs = REQUEST_TIMEOUT_MS }: CloudOptions,
  load: () => Promise<LoadedClient<Sdk, Client>>,
): LazyClient<Sdk, Client> {
  const open = async (): Promise<LoadedClient<Sdk, Client>> => {
    checkDescriptors();
    const loaded = await load();
    endTricklingAnswers(loaded.client.config.requestHandler, requestTimeoutMs);
    closeLostConnections(loaded.client.config.requestHandler);
    abortWaitsForKeys(loaded.client);
    return loaded;
  };
  return renewable({ open, close: ({ client }) => client.destroy(), isSpent: refusesCredentials });
}
