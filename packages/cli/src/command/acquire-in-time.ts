/**
 * A limited wait for a lease, by a process that has only just begun. That an owner has crashed shows to nobody who looks for less than a
 * duration: runs that all give up sooner would never get the resource again.
 */
import { isClorthoError } from '@clortho/base';
import type { Lease, LeaseSession, ListedLease } from '@clortho/lease';

/** How often the owner is looked at in its duration, and for how many of those at most. */
const LOOKS = 20;
const DURATIONS_MAX = 3;

/**
 * Returns the lease; gives up after `waitMs`, as soon as the owner has given a sign of life.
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
    const lease = await outlastOwner(session, resource, signal);
    if (lease === undefined) throw error;
    return lease;
  }
}

async function outlastOwner(
  session: LeaseSession,
  resource: string,
  signal: AbortSignal,
): Promise<Lease | undefined> {
  const owner = await ownerOf(session, resource, signal);
  if (owner === undefined) return session.tryAcquire(resource, { signal });
  let beat: number | undefined;
  for (let look = 0; look < DURATIONS_MAX * LOOKS; look += 1) {
    const { record } = await session.observer.look(owner.name, signal);
    const lease = await session.tryAcquire(resource, { signal });
    if (lease !== undefined || record === undefined || owner.generation < record.settled) return lease;
    beat ??= record.beat;
    if (record.generation === owner.generation && record.beat !== beat) return undefined;
    await session.clock.sleep(record.durationMs / LOOKS, signal);
  }
  return undefined;
}

async function ownerOf(
  session: LeaseSession,
  resource: string,
  signal: AbortSignal,
): Promise<ListedLease['owner']> {
  for await (const listed of session.list(resource, { signal }))
    return listed.resource === resource ? listed.owner : undefined;
  return undefined;
}
