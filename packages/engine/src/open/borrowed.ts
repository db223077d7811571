/** Backends that are the caller's: they stay open, so closing the store cannot end what waits for them by closing them. */
import { ClorthoError } from '@clortho/base';
import type { Backends } from './backends.ts';

/** Returns backends whose reads fail with `CLORTHO_CLOSED` once they are closed, also those under way. Methods must be own properties. */
export function borrowed({ objects, registers, close }: Backends): Backends {
  const waiting = new Set<(error: unknown) => void>();
  let closed: ClorthoError | undefined;
  const untilClosed = <T>(read: () => Promise<T>): Promise<T> =>
    new Promise((resolve, reject) => {
      if (closed !== undefined) throw closed;
      const answer = read();
      waiting.add(reject);
      answer.finally(() => waiting.delete(reject)).then(resolve, reject);
    });
  return {
    objects: { ...objects, get: (key, options) => untilClosed(() => objects.get(key, options)) },
    registers: { ...registers, read: (keys, options) => untilClosed(() => registers.read(keys, options)) },
    close() {
      closed = new ClorthoError('CLORTHO_CLOSED', 'the store is closed');
      for (const reject of waiting) reject(closed);
      return close();
    },
  };
}
