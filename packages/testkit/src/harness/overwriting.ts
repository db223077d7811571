/**
 * A caller that uses its memory again as early as it may.
 *
 * Invariants:
 * - What a store is given is overwritten when the call returns, before it is waited for.
 * - Every key and value that a store returns is overwritten before the next one is looked at.
 */
import { isBytes } from '@clortho/base';
import type { SnapshotUnderTest, StoreUnderTest } from './store-under-test.ts';

/** Is in none of the keys that are drawn by default. */
const OVERWRITTEN = 0xee;

/** Returns a store that answers as `store` does, unless that shares bytes with its callers. */
export function overwriting(store: StoreUnderTest): StoreUnderTest {
  const { split } = store;
  return {
    ...readsOf(store),
    write: (...given) => lend(given, (lent) => store.write(...lent)),
    get: (...given) => lend(given, (lent) => store.get(...lent)).then(take),
    async *history(...given) {
      for await (const { timestamp, kind, value } of lend(given, (lent) => store.history(...lent)))
        yield kind === 'put' ? { timestamp, kind, value: take(value) } : { timestamp, kind, value };
    },
    snapshot: async () => readsOf(await store.snapshot()),
    truncateHistory: (timestamp) => store.truncateHistory(timestamp),
    compact: () => store.compact(),
    ...(split && { split: (key: Uint8Array) => lend(key, (lent) => split.call(store, lent)) }),
  };
}

function readsOf(reader: SnapshotUnderTest): SnapshotUnderTest {
  return {
    getMany: (...given) => lend(given, (lent) => reader.getMany(...lent)).then(take),
    async *scan(...given) {
      for await (const { key, value, timestamp } of lend(given, (lent) => reader.scan(...lent)))
        yield take({ key, value, timestamp });
    },
    close: () => reader.close(),
  };
}

function lend<Given, Result>(given: Given, call: (lent: Given) => Result): Result {
  const lent = mapBytes(given, (bytes) => Uint8Array.from(bytes));
  const result = call(lent);
  take(lent);
  return result;
}

/** Returns a copy, and overwrites the bytes of the original. */
function take<T>(original: T): T {
  return mapBytes(original, (bytes) => {
    const copy = Uint8Array.from(bytes);
    bytes.fill(OVERWRITTEN);
    return copy;
  });
}

function mapBytes<T>(value: T, map: (bytes: Uint8Array) => Uint8Array): T {
  if (isBytes(value)) return map(value) as T;
  if (Array.isArray(value)) return value.map((item: unknown) => mapBytes(item, map)) as T;
  if (typeof value !== 'object' || value === null) return value;
  return Object.fromEntries(Object.entries(value).map(([name, field]) => [name, mapBytes(field, map)])) as T;
}
