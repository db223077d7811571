/** Backends that are the caller's: they stay open, so closing the store cannot end what waits for them by closing them. */
import { ClorthoError } from '@clortho/base';
import type { Backends } from './backends.ts';

/** Returns backends whose reads that are under way fail with `CLORTHO_CLOSED` once they are closed. The methods of `backends` must be their own properties. */
export function borrowed({ objects, registers, close }: Backends): Backends {
  const waiting = new Set<(error: unknown) => void>();
  const untilClosed = <T>(answer: Promise<T>): Promise<T> =>
    new Promise((resolve, reject) => {
      waiting.add(reject);
      answer.finally(() => waiting.delete(reject)).then(resolve, reject);
    });
  return {
    objects: { ...objects, get: (key, options) => untilClosed(objects.get(key, options)) },
    registers: { ...registers, read: (keys, options) => untilClosed(registers.read(keys, options)) },
    close() {
      for (const reject of waiting) reject(new ClorthoError('CLORTHO_CLOSED', 'the store is closed'));
      waiting.clear();
      return close();
    },
  };
}
