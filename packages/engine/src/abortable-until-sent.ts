/** Changes that their caller can give up, as long as nothing was sent. */
import { abortable, throwIfAborted } from '@clortho/base';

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
