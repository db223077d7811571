/** Waiting that its caller can end: the work goes on, and nobody hears of it. */
import { abortedError, shared, throwIfAborted } from '@clortho/base';

/**
 * Returns what `work` comes to. If `signal` aborts before, and the caller may still be told so, rejects at once.
 *
 * @throws {ClorthoError} `CLORTHO_ABORTED`.
 */
export function abortable<T>(
  work: Promise<T>,
  signal: AbortSignal | undefined,
  mayAbort: () => boolean = () => true,
): Promise<T> {
  if (signal === undefined) return work;
  return new Promise((resolve, reject) => {
    const onAbort = (): void => {
      if (mayAbort()) reject(abortedError(signal));
    };
    if (signal.aborted) onAbort();
    shared(signal).addEventListener('abort', onAbort, { once: true });
    work.then(resolve, reject).finally(() => signal.removeEventListener('abort', onAbort));
  });
}

/**
 * Returns what a change comes to that can be given up until it is sent. `change` calls `send` right before: that throws if the caller
 * has gone, and from then on only the outcome is told.
 *
 * @throws {ClorthoError} `CLORTHO_ABORTED`: nothing was sent, and nothing will be.
 */
export function abortableUntilSent<T>(
  signal: AbortSignal | undefined,
  change: (send: () => void) => Promise<T>,
): Promise<T> {
  throwIfAborted(signal);
  let isSent = false;
  const send = (): void => {
    if (!isSent) throwIfAborted(signal);
    isSent = true;
  };
  return abortable(change(send), signal, () => !isSent);
}
