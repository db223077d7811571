/**
 * In whose asynchronous context work is done that is not one caller's: tracers and loggers take it for part of that request.
 *
 * A loop stays in the context in which it was begun, long after that request has ended. So work that callers share is done in the
 * context of the first of them, round by round, and work that nobody waits for in that of nobody.
 */
import { AsyncResource } from 'node:async_hooks';

/** The context in which it was made. */
export type AsyncContext = Pick<AsyncResource, 'runInAsyncScope'>;

/** Returns the context of the caller, and keeps alive what `AsyncLocalStorage` has for it. */
export function callersContext(): AsyncContext {
  return new AsyncResource('clortho');
}

/** That of the import of this package, for Node offers no empty one. */
export const BACKGROUND: AsyncContext = callersContext();
