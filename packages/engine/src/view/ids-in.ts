/** The ids of the files of a tier, which outlasts many views. */
import type { FileEntry } from '@clortho/manifest';

const idsOfTiers = new WeakMap<readonly FileEntry[], ReadonlySet<string>>();

/** Returns them; they are gathered once, so `tier` must not change. */
export function idsIn(tier: readonly FileEntry[]): ReadonlySet<string> {
  let ids = idsOfTiers.get(tier);
  if (ids === undefined) {
    ids = new Set(tier.map(({ id }) => id));
    idsOfTiers.set(tier, ids);
  }
  return ids;
}
