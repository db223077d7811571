/**
 * How large the files of a merge become. A merge holds the one that it writes, the one that is being stored, and memory for the next.
 *
 *     a store of   256 MiB and less ──────────── 2 GiB and more
 *     has files of   4 MiB ───────────────────── 32 MiB                where objects lie on this machine
 *
 * Elsewhere every file costs requests, so all are large. Here only their number costs, in manifests and in plans.
 */
import { bytesOf, type CompactionFile, TARGET_FILE_BYTES } from '@clortho/compaction';
import { allFiles, BOUND_BYTES_MAX } from '@clortho/manifest';
import type { StoreView } from '../view/store-view.ts';

const LOCAL_BYTES_MIN = 4 * 1024 * 1024;
/** Files grow with a store once it has so many: half of those that a folder keeps open. */
const LOCAL_FILES = 64;

/** Returns the size at which a merge of `inputs` begins a new file, in a store whose objects lie on this machine. */
export function localOutputBytes(
  { shards }: StoreView,
  inputs: readonly Pick<CompactionFile, 'bytes' | 'lower'>[],
): number {
  // Bounds that were shortened may tell no files apart: a read would ask all of them.
  if (inputs.some(({ lower }) => lower.length >= BOUND_BYTES_MAX)) return TARGET_FILE_BYTES;
  // Small merges may be thousands, and come to one file as a rule.
  if (bytesOf(inputs) <= LOCAL_BYTES_MIN) return LOCAL_BYTES_MIN;
  let storeBytes = 0;
  for (const { files } of shards) for (const { bytes } of allFiles(files)) storeBytes += bytes;
  return Math.min(TARGET_FILE_BYTES, Math.max(LOCAL_BYTES_MIN, Math.ceil(storeBytes / LOCAL_FILES)));
}
