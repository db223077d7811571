/**
 * A limited wait for a lease, by a process that has only just begun. That an owner has crashed, or that whom a resource is kept for will not
 * come, shows to nobody who looks for less than a duration: runs that all give up sooner would never get the resource again.
 */
import { isClorthoError } from '@clortho/base';
import type { Lease, LeaseSession, ListedLease } from '@clortho/lease';

/** How often the resource is looked at: so many times in a duration, and so often at least. */
const LOOKS = 20;
const PAUSE_MS_MAX = 500;
/** For so many durations at most. */
const DURATIONS_MAX = 3;

/**
 * Returns the lease; gives up after `waitMs`, as soon as the owner has given a sign of life. To give the lease back is one.
 *
 * @throws {ClorthoError} as `LeaseSession.acquire`.
 */
export async function acquireInTime(
  session: LeaseSession,
  resource: string,
  waitMs: number | undefined,
  signal: AbortSignal,
): Promise<Lease> {
  try {
    return await session.acquire(resource, { waitMs, signal });
  } catch (error) {
    // With a cause it is the registers that were not to be had.
    if (!isClorthoError(error, 'CLORTHO_UNAVAILABLE') || error.cause !== undefined) throw error;
    const lease = await outlast(session, resource, signal);
    if (lease === undefined) throw error;
    return lease;
  }
}

/** Returns the lease if nothing has happened to it, and its owner has been silent, for as long as it takes. */
async function outlast(
  session: LeaseSession,
  resource: string,
  signal: AbortSignal,
): Promise<Lease | undefined> {
  const { clock, observer, timing } = session;
  const { owner, next, version } = (await listed(session, resource, signal)) ?? {};
  if (owner === undefined && next === undefined) return session.tryAcquire(resource, { signal });
  const beganMs = clock.monotonic();
  let beat: number | undefined;
  for (;;) {
    const record = owner && (await observer.look(owner.name, signal)).record;
    if ((await listed(session, resource, signal))?.version !== version) return undefined;
    const lease = await session.tryAcquire(resource, { signal });
    if (lease !== undefined) return lease;
    beat ??= record?.beat;
    if (record?.generation === owner?.generation && record?.beat !== beat) return undefined;
    const { durationMs } = record ?? timing;
    if (clock.monotonic() - beganMs > DURATIONS_MAX * durationMs) return undefined;
    await clock.sleep(Math.min(durationMs / LOOKS, PAUSE_MS_MAX), signal);
  }
}

async function listed(
  session: LeaseSession,
  resource: string,
  signal: AbortSignal,
): Promise<ListedLease | undefined> {
  for await (const first of session.list(resource, { signal }))
    return first.resource === resource ? first : undefined;
  return undefined;
}
