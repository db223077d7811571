/**
 * Access keys for the clients of the AWS SDK: a caller's, those of its function, or those that the SDK finds.
 *
 *     looked up ──── the SDK keeps it ────┬── five minutes: still used, and the next is looked up beside ──┬── requests wait for the next
 *
 * Invariants:
 * - Every wait for a look-up ends: by itself, the SDK waits for ever for a container's agent. The look-up cannot be ended; a late key is taken.
 * - One that fails is a `CredentialsProviderError`, and never taken for the answer to a request: nothing was sent.
 * - While a key is good, no request waits for a look-up or fails with it.
 */
import { homedir } from 'node:os';
import { basename, dirname } from 'node:path';
import { abortable } from './abort.ts';
import { type Clock, systemClock } from './clock.ts';
import { isError } from './realms.ts';

/** An AWS access key. */
interface Credentials {
  readonly accessKeyId: string;
  readonly secretAccessKey: string;
  readonly sessionToken?: string | undefined;
  readonly expiration?: Date | undefined;
}

/** The same, without fields that are `undefined`. */
type SdkCredentials = { readonly [Name in keyof Credentials]: NonNullable<Credentials[Name]> };

/** `caller` tells of the client that asks: a role is assumed in its region. */
type Provider = (caller?: Record<string, unknown>) => Promise<SdkCredentials>;

/** Imports `@aws-sdk/credential-provider-node`. */
type LoadChain = () => Promise<{ defaultProvider(options: ReturnType<typeof filesReadAnew>): Provider }>;

/** A part of the options of a client. */
export interface CredentialsOption {
  readonly credentials: SdkCredentials | Provider;
}

interface SdkClient {
  readonly config: { readonly credentials: () => Promise<unknown> };
  send(command: never, options?: { readonly abortSignal?: AbortSignal }): Promise<unknown>;
}

/** Requests that wait for a look-up have no time-out running. */
const LOOK_UP_MS_MAX = 30_000;
/** A key that ends sooner might not last until a request has arrived. */
const LEFT_MS_MIN = 10_000;
/** Between look-ups while a key is good: sources keep theirs, too, and give the same one again. */
const REST_MS = 5000;
/** A container's agent answers within milliseconds, and the SDK means to give it a second. */
const AGENT_MS_MAX = 2000;
/** All that the chain says of an instance's metadata service, be it absent or throttled. */
const NO_SOURCE = 'Could not load credentials from any providers';

/** Returns the option of one client for `credentials`; without any, the chain of the SDK looks for some. */
export function credentialsOption(
  credentials: Credentials | (() => Promise<Credentials>) | undefined,
  loadChain: LoadChain,
  clock: Clock = systemClock,
): CredentialsOption {
  if (typeof credentials === 'object') return { credentials: defined(credentials) };
  const find =
    credentials === undefined ? searchOfSdk(loadChain, clock) : async () => defined(await credentials());
  return { credentials: renewedAhead(find, clock) };
}

/** Searches by a new chain each time: one that hangs stays so. The last key tells what can be expected of its source. */
function searchOfSdk(loadChain: LoadChain, clock: Clock): Provider {
  let last: (SdkCredentials & { readonly $source?: object }) | undefined;
  return async (caller) => {
    const search = async (): Promise<SdkCredentials> =>
      (await loadChain()).defaultProvider(filesReadAnew())(caller);
    // Other sources may be waiting for a person.
    const isOfAgent = 'CREDENTIALS_HTTP' in (last?.$source ?? {});
    try {
      const first = search();
      last = await (isOfAgent
        ? orAfter(AGENT_MS_MAX, first, () => search().catch(() => first), clock)
        : first);
      return last;
    } catch (cause) {
      if (last === undefined || !isError(cause) || cause.message !== NO_SOURCE) throw cause;
      throw Object.assign(new Error(NO_SOURCE, { cause }), { code: 'EAGAIN' });
    }
  };
}

/** Lets the signal of a request end its wait for keys, with `CLORTHO_ABORTED`. The SDK heeds it only from the signature on. */
export function abortWaitsForKeys(client: SdkClient): void {
  const send = client.send.bind(client);
  client.send = async (command, options) => {
    if (options?.abortSignal !== undefined) await abortable(client.config.credentials(), options.abortSignal);
    return send(command, options);
  };
}

/** Tells whether a look-up has failed for what usually passes: its source is throttled, in trouble, or out of reach. */
export function mayFindKeysSoon(error: unknown): boolean {
  if (!isError(error) || error.name !== 'CredentialsProviderError' || !isError(error.cause)) return false;
  const { name, code, path, $metadata } = error.cause as NodeJS.ErrnoException & {
    $metadata?: { httpStatusCode?: number };
  };
  const status = $metadata?.httpStatusCode ?? 0;
  const isOfConnection = /^E[A-Z]+$|^EAI_/.test(code ?? '') && path === undefined;
  return (
    status >= 500 ||
    status === 429 ||
    isOfConnection ||
    /Throttl|Timeout|LimitExceeded|IDPCommunication/.test(name)
  );
}

/**
 * The SDK keeps its files for the whole process, by their paths. Read anew under the usual ones, an edited region or endpoint would move
 * open stores, and the application's own clients: so the paths are spelt differently.
 */
function filesReadAnew(): { ignoreCache: true; filepath: string; configFilepath: string } {
  const pathOf = (variable: string, name: string): string => {
    const path = (process.env[variable] || `~/.aws/${name}`).replace(
      /^~(?=\/)/,
      () => process.env['HOME'] || homedir(),
    );
    return `${dirname(path)}/./${basename(path)}`;
  };
  // Not before the chain comes to files: a process with keys in its environment need have no home.
  return {
    ignoreCache: true,
    get filepath() {
      return pathOf('AWS_SHARED_CREDENTIALS_FILE', 'credentials');
    },
    get configFilepath() {
      return pathOf('AWS_CONFIG_FILE', 'config');
    },
  };
}

/** The SDK asks once, and then for every request from five minutes before the key ends. */
function renewedAhead(find: Provider, clock: Clock): Provider {
  let key: SdkCredentials | undefined;
  let looking: Promise<SdkCredentials> | undefined;
  /** Ends the wait for the latest look-up, whichever has found the key. */
  let arrive: (found: SdkCredentials) => void;
  let foundMs = 0;
  let restedMs = 0;
  const look: Provider = async (caller) => {
    const before = key;
    const take = (found: SdkCredentials): void => {
      if (key !== before) return;
      key = found;
      foundMs = clock.monotonic();
      arrive(found);
    };
    const arrived = new Promise<SdkCredentials>((resolve, reject) => {
      arrive = resolve;
      find(caller).then(take, reject);
    });
    try {
      return await inTime(arrived, clock);
    } finally {
      looking = undefined;
      restedMs = clock.monotonic() + REST_MS;
    }
  };
  return async (caller) => {
    const endMs = key?.expiration?.getTime() ?? Number.POSITIVE_INFINITY;
    // One that was just found is as good as any: the clock of this machine may be ahead.
    const good =
      endMs - clock.now() / 1000 > LEFT_MS_MIN || clock.monotonic() - foundMs < REST_MS ? key : undefined;
    if (good !== undefined && (looking !== undefined || clock.monotonic() < restedMs)) return good;
    looking ??= look(caller);
    if (good === undefined) return looking;
    looking.catch(() => undefined); // If they go on failing, requests are told once the key has ended.
    return good;
  };
}

async function inTime(found: Promise<SdkCredentials>, clock: Clock): Promise<SdkCredentials> {
  const late = (): never => {
    throw new Error(`the source of credentials has not answered: waitedMs=${LOOK_UP_MS_MAX}`);
  };
  try {
    return await orAfter(LOOK_UP_MS_MAX, found, late, clock);
  } catch (cause) {
    const reason = isError(cause) ? cause.message : String(cause);
    throw Object.assign(new Error(reason, { cause }), { name: 'CredentialsProviderError' });
  }
}

/** Settles as `first` does, or as `second` if that is sooner, which is called after so long. */
async function orAfter<T>(ms: number, first: Promise<T>, second: () => Promise<T>, clock: Clock): Promise<T> {
  const answered = new AbortController();
  try {
    return await Promise.race([first, clock.sleep(ms, answered.signal, { background: true }).then(second)]);
  } finally {
    answered.abort();
  }
}

function defined({ accessKeyId, secretAccessKey, sessionToken, expiration }: Credentials): SdkCredentials {
  return {
    accessKeyId,
    secretAccessKey,
    ...(sessionToken !== undefined && { sessionToken }),
    ...(expiration !== undefined && { expiration }),
  };
}
