/** Statistics of a store as JSON: keys and encoded statistics as hexadecimal. */
import type { StoreStats } from '@clortho/engine';

/** Returns the JSON text of `value`, with byte arrays as hexadecimal strings, and without the rows of files that are in the manifest. */
export function jsonText(value: unknown): string {
  return JSON.stringify(value, (_, each: unknown) => {
    if (each instanceof Uint8Array) return each.toHex();
    return isFileEntry(each) ? { ...each, content: undefined } : each;
  });
}

function isFileEntry(value: unknown): value is object {
  return typeof value === 'object' && value !== null && 'tailBytes' in value && 'content' in value;
}

/** Returns the statistics without the list of files, which may be very long. */
export function withoutFiles(stats: StoreStats): unknown {
  return {
    ...stats,
    shards: stats.shards.map((shard) => ({
      ...shard,
      families: shard.families.map(({ entries: _, ...family }) => family),
    })),
  };
}
