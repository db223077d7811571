/** A write that shares its commit with no other, and whose upload goes on beside those of the next ones. */
import type { Bytes, Store, WriteOptions, WriteResult } from '../../src/index.ts';

/** Puts a key that is absent, in a batch that begins with a range delete of that key. */
export function putAlone(
  store: Store,
  key: string,
  { family, value = 'v', signal }: Pick<WriteOptions, 'signal'> & { family?: string; value?: Bytes } = {},
): Promise<WriteResult> {
  return store.write(
    [
      { type: 'deleteRange', start: key, end: `${key}\0`, family },
      { type: 'put', key, value, family, ifAbsent: true },
    ],
    { signal },
  );
}
