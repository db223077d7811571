/** An access key of a caller, or a function that returns one, as the clients of the AWS SDK take it. */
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

/** A part of the options of a client. */
export interface CredentialsOption {
  readonly credentials?: SdkCredentials | (() => Promise<SdkCredentials>);
}

/** All requests of a client wait for the one call of the function, and no time-out of theirs has begun. */
const LOOK_UP_MS_MAX = 30_000;

/**
 * Returns the option for `credentials`; without any, the SDK looks for some. A function that fails, or has not answered in half a minute,
 * fails the request with the name that the SDK gives such errors of its own, `CredentialsProviderError`: nothing was sent.
 */
export function credentialsOption(
  credentials: Credentials | (() => Promise<Credentials>) | undefined,
  clock: Clock = systemClock,
): CredentialsOption {
  if (credentials === undefined) return {};
  if (typeof credentials === 'object') return { credentials: defined(credentials) };
  return { credentials: () => lookUp(credentials, clock) };
}

async function lookUp(credentials: () => Promise<Credentials>, clock: Clock): Promise<SdkCredentials> {
  const answered = new AbortController();
  const late = async (): Promise<never> => {
    await clock.sleep(LOOK_UP_MS_MAX, answered.signal, { background: true });
    throw new Error(`the function for credentials has not answered: waitedMs=${LOOK_UP_MS_MAX}`);
  };
  try {
    return defined(await Promise.race([credentials(), late()]));
  } catch (cause) {
    const reason = isError(cause) ? cause.message : String(cause);
    throw Object.assign(new Error(reason, { cause }), { name: 'CredentialsProviderError' });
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
