/** Backends that are the caller's: they stay open, so closing the store cannot end what waits for them by closing them. */
import { abortable, shared, withEither } from '@clortho/base';
import { closedError } from '../closed-error.ts';
import type { Backends } from './backends.ts';

/** Returns backends whose reads are aborted once they are closed, and fail with `CLORTHO_CLOSED` whether they heed that or not. Methods must be own properties. */
export function borrowed({ objects, registers, close }: Backends): Backends {
  const closing = new AbortController();
  const closed = shared(closing.signal);
  const untilClosed = async <T>(
    signal: AbortSignal | undefined,
    read: (signal: AbortSignal) => Promise<T>,
  ): Promise<T> => {
    if (closed.aborted) throw closed.reason;
    try {
      return await abortable(withEither(closed, signal, read), closed);
    } catch (error) {
      throw closed.aborted ? closed.reason : error;
    }
  };
  return {
    objects: {
      ...objects,
      get: (key, options) =>
        untilClosed(options?.signal, (signal) => objects.get(key, { ...options, signal })),
    },
    registers: {
      ...registers,
      read: (keys, options) =>
        untilClosed(options?.signal, (signal) => registers.read(keys, { ...options, signal })),
    },
    close() {
      closing.abort(closedError());
      return close();
    },
  };
}
