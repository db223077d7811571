/**
 * One compaction job: a plan is carried out, its outputs uploaded, and one edit puts them in place of the inputs.
 *
 * Invariants:
 * - Whether a job is still valid is asked of the newest state before every swap: a lost race costs another swap, never
 *   another merge. What becomes of the inputs is `replacementOf`'s to say.
 * - Outputs stay committable however long a merge takes: see `job-outputs.ts`.
 * - Inputs are read past the caches, from memory or disk where they are there: a merge reads every byte once. What had most
 *   of its inputs there goes to disk as well.
 * - Large outputs that memory would not keep do not come to this thread, if the object store has drafts.
 */
import { copyBytes, copyInTurns, isClorthoError, Pace } from '@clortho/base';
import {
  bytesOf,
  type DropPlan,
  inputsOf,
  type MergeIo,
  type MergeJob,
  type MergeOutputFacts,
  type MergePlan,
  type MergeResult,
  type MergeRunOptions,
  type MovePlan,
  type OutputDraft,
  type Replacement,
  replacementOf,
  type Work,
  wereDeletesInVain,
} from '@clortho/compaction';
import {
  allFiles,
  type FileEntry,
  fileWith,
  lowerBound,
  type ManifestContext,
  mintToken,
  NO_FILES,
  objectKey,
  type ShardState,
  shortenUpper,
  type Tier,
} from '@clortho/manifest';
import { VanishedFile } from '../cache/stored-files.ts';
import { Succession } from '../cache/succession.ts';
import type { Tables } from '../cache/tables.ts';
import type { Family } from '../catalog/family.ts';
import { fileEntryOf } from '../commit/file-entry-of.ts';
import type { HeadRoom } from '../commit/head-room.ts';
import type { Tuning } from '../options.ts';
import { LOST } from '../view/races.ts';
import { stateOfShard } from '../view/store-view.ts';
import type { ViewKeeper } from '../view/view-keeper.ts';
import type { ByteRate } from './byte-rate.ts';
import { DiskWaits } from './disk-waits.ts';
import { JobOutputs } from './job-outputs.ts';
import { localOutputBytes } from './output-bytes.ts';

/** Executes merges, on this thread or in a pool. */
export type MergeRunner = (job: MergeJob, io: MergeIo, options: MergeRunOptions) => Promise<MergeResult>;

/** What a job needs. */
export interface JobContext {
  readonly manifest: ManifestContext;
  readonly keeper: ViewKeeper;
  readonly tables: Tables;
  readonly heads: HeadRoom;
  readonly run: MergeRunner;
  readonly rate: ByteRate;
  readonly tuning: Tuning;
  /** Tells whether commits wait for compaction. */
  isBehind(): boolean;
}

/** What a job came to; `undefined` where another process was faster. */
export interface JobResult {
  /** Its inputs were merged in a range of keys only. */
  readonly isPartial: boolean;
  /** Its deletes have freed much less than they were counted for; `undefined` if it cannot tell. */
  readonly wereDeletesInVain: boolean | undefined;
  readonly bytesRead: number;
  readonly bytesWritten: number;
  readonly rowsRead: number;
  readonly rowsWritten: number;
}

/** A merge of runs in the head and no more than this waits neither for its share of the rate nor for the disk: commits wait for it. */
const URGENT_BYTES_MAX = 1024 * 1024;
/** Where reads cost no request. They are allocated on this thread, among cached blocks, whose gaps larger ones do not fit into. */
const LOCAL_READ_BYTES = 1024 * 1024;

/**
 * Merges the inputs of a plan that was made of `planned` and commits the outputs. Returns `undefined` if another process
 * was faster.
 */
export async function runMerge(
  context: JobContext,
  planned: ShardState,
  family: Family,
  plan: MergePlan,
  options: MergeRunOptions & { readonly signal: AbortSignal },
): Promise<JobResult | undefined> {
  const { manifest, keeper, heads, tuning, run, rate, isBehind } = context;
  const { signal } = options;
  const { shard } = planned.head;
  const outputs = new JobOutputs(manifest, () => gcFloorOf(context, shard));
  let bytesRead = 0;
  let bytesNear = 0;
  let headBytes =
    plan.output === 'delta' ? heads.forMerge(family.record.number, plan.inputs, planned, keeper.view) : 0;
  const kept: FileEntry[] = [];
  let committed: readonly FileEntry[] = [];
  const { clock } = manifest;
  const disk = new DiskWaits({ clock, files: context.tables.files, isBehind });
  const isUrgent =
    plan.inputs.some(({ content }) => content !== undefined) && bytesOf(plan.inputs) <= URGENT_BYTES_MAX;
  const spend = async (bytes: number, until: AbortSignal): Promise<unknown> =>
    isUrgent ? rate.charge(bytes) : rate.spend(bytes, until);
  const succession = new Succession({ tables: context.tables, clock, isBehind, spend }, inputsOf(plan));
  // An output takes the room that its inputs leave, if they were there. Reads of the newest state want no history.
  const isWanted = (tier: Tier): boolean => tier !== 'history' && 2 * bytesNear >= bytesRead;
  const draftFor = async (output: MergeOutputFacts): Promise<OutputDraft | undefined> => {
    const { file } = output;
    if (isWanted(file.tier) && context.tables.written.wouldKeep(file, bytesOf(kept), plan.inputs))
      return undefined;
    const draft = await manifest.objects.draft?.();
    if (draft === undefined) return undefined;
    const publish = (id: string): Promise<string> =>
      draft.publish(objectKey(id), file.bytes, { signal }).then(() => id);
    const emit = async (footer: Uint8Array): Promise<void> => {
      await spend(file.bytes, signal);
      const entry = await outputs.addBy(publish, footer, (id) => entryOf(output, family, id), signal);
      if (file.tier !== 'history') await succession.add(entry, undefined);
    };
    return { path: draft.path, emit, discard: () => draft.discard() };
  };
  const io: MergeIo = {
    open: (file) => ({
      read: async (offset, length, until) => {
        await spend(length, until ?? signal);
        const { bytes, nearBytes } = await context.tables.written.readOnce(
          file,
          offset,
          length,
          until ?? signal,
        );
        bytesRead += bytes.length;
        // A merged run that was left to this machine's disk for want of readers must not leave base cold, too.
        const isLocalRun = context.tables.files.isLocal && file.tier === 'delta' && file.level > 0;
        bytesNear += isLocalRun ? bytes.length : nearBytes;
        return bytes;
      },
    }),
    givesReads: true,
    draft: manifest.objects.draft && draftFor,
    emit: async (output) => {
      const { chunks, summary } = output;
      const { tier } = output.file;
      await spend(summary.bytes, signal);
      const [first] = chunks;
      const whole =
        first !== undefined && chunks.length === 1 ? first : await copyInTurns(chunks, new Pace(clock, 1));
      // In memory of its own size: it stays for as long as its entry.
      const content = whole.length <= headBytes ? copyBytes(whole) : undefined;
      headBytes -= content?.length ?? 0;
      const bytes = content ?? whole;
      const entry = await outputs.add(bytes, (id) => entryOf(output, family, id, content), signal);
      const keep = (): boolean => context.tables.written.keep(entry, bytes, bytesOf(kept), plan.inputs);
      const isKept = isWanted(tier) && (isUrgent ? keep() : await disk.whenRoom(bytes.length, signal, keep));
      if (isKept) kept.push(entry);
      const isHeld = tier !== 'history' && (await succession.add(entry, bytes));
      if (content !== undefined) return [whole];
      return isKept || isHeld || manifest.objects.releasesBytes !== true ? [] : [bytes];
    },
  };
  const job: MergeJob = {
    plan,
    operator: family.operatorReference,
    takesOperands: family.record.merge !== undefined,
    filter: family.filterReference,
    ttlMicros: family.record.ttlMs === 0 ? undefined : family.record.ttlMs * 1000,
    collectors: family.collectorReferences,
    writer: { codec: family.record.codec, blockBytes: tuning.blockBytes },
    targetFileBytes:
      tuning.fileBytes ??
      (context.tables.files.isLocal ? localOutputBytes(keeper.view, plan.inputs) : undefined),
    readAheadBytes: context.tables.files.isLocal ? LOCAL_READ_BYTES : undefined,
    salt: manifest.random.uint32(),
  };
  // What could not be written again is tried again when the floor rises once more, or when it is committed.
  const stopRenewing = keeper.onChange(() => void outputs.renew(signal).catch(() => undefined));
  try {
    succession.reopenInputs(planned.files.get(family.record.number) ?? NO_FILES);
    const result = await run(job, io, options);
    succession.holdInputs();
    const added = await commitPlan(context, planned, family, plan, outputs, signal);
    if (added === undefined) return undefined;
    committed = added;
    heads.note(committed);
    await succession.complete(committed, signal);
    return {
      isPartial: plan.range !== undefined,
      wereDeletesInVain: wereDeletesInVain(plan, bytesRead, committed),
      bytesRead,
      bytesWritten: result.bytesWritten,
      rowsRead: result.rowsRead,
      rowsWritten: result.rowsWritten,
    };
  } catch (error) {
    if (isClorthoError(error, 'CLORTHO_CORRUPT'))
      for (const input of inputsOf(plan)) context.tables.files.distrust(input);
    if (!(error instanceof VanishedFile)) throw error;
    await keeper.refresh();
    if (!isLiveIn(context, shard, error.file)) return undefined;
    context.tables.files.tellLost(error);
    throw error;
  } finally {
    stopRenewing();
    // All of them if the job was not committed; otherwise those that were written again.
    succession.end(committed);
    context.tables.forget(kept.filter(({ id }) => !committed.some((file) => file.id === id)));
  }
}

function entryOf(
  { file, summary }: MergeOutputFacts,
  { record }: Family,
  id: string,
  content?: Uint8Array,
): FileEntry {
  const { tier, level, run, uniform, medianExpiry } = file;
  const entry = fileEntryOf(summary, { id, family: record.number, tier, level, run, uniform });
  const bounds = { lower: lowerBound(file.lower), upper: file.upper && shortenUpper(file.upper) };
  return fileWith(entry, { ...bounds, medianExpiry, content });
}

/** Removes or moves files without reading them. Returns whether they were still where they had been. */
export async function changeFiles(
  context: JobContext,
  planned: ShardState,
  family: Family,
  plan: DropPlan | MovePlan,
): Promise<boolean> {
  return (await commitPlan(context, planned, family, plan, undefined)) !== undefined;
}

/** Puts the outputs in place of what the plan takes away, and returns them as they stand there; `undefined` if it was not valid any more. */
function commitPlan(
  context: JobContext,
  planned: ShardState,
  { record }: Family,
  plan: Work,
  outputs: JobOutputs | undefined,
  signal?: AbortSignal,
): Promise<readonly FileEntry[] | undefined> {
  const { manifest, keeper } = context;
  const { shard } = planned.head;
  const tiers = tiersOf(plan);
  const before = filesIn(planned, record.number, tiers.keys());
  const replacementIn = (state: ShardState): Replacement<FileEntry> | undefined =>
    replacementOf(plan, before, filesIn(state, record.number, tiers.keys()));
  const attempt = async (): Promise<readonly FileEntry[] | undefined | typeof LOST> => {
    const known = stateOfShard(keeper.view, shard);
    if (known === undefined || replacementIn(known) === undefined) return undefined;
    // To write outputs again may take long: not in a turn that commits wait for.
    const added = (await outputs?.above(known.head.gcFloor, signal)) ?? [];
    let isValid = false;
    const isDone = await keeper.tryChange([shard], (view) => {
      const state = stateOfShard(view, shard);
      const replacement = state && replacementIn(state);
      isValid = replacement !== undefined;
      if (state === undefined || replacement === undefined) return [];
      const removed = [...tiers].flatMap(([tier, ids]) =>
        [...ids].map((id) => ({ id, family: record.number, tier })),
      );
      const token = mintToken(manifest.random);
      return [
        {
          state,
          edit: {
            token,
            timestamp: 0,
            added: [...added, ...replacement.left.map((file) => fileWith(file))],
            removed,
          },
        },
      ];
    });
    if (!isDone) return LOST;
    return isValid ? added : undefined;
  };
  return keeper.races.run({ name: 'a compaction', shards: () => [shard], attempt });
}

/**
 * Returns the ids of the inputs by tier, with Current for what goes into base, even if no input is from there: others may
 * write to it.
 */
function tiersOf(plan: Work): Map<Tier, Set<string>> {
  const tiers = new Map<Tier, Set<string>>();
  if (plan.kind === 'move' || (plan.kind === 'merge' && plan.output === 'base'))
    tiers.set('current', new Set());
  for (const { id, tier } of inputsOf(plan)) {
    const ids = tiers.get(tier);
    if (ids === undefined) tiers.set(tier, new Set([id]));
    else ids.add(id);
  }
  return tiers;
}

/** Looks only where the files stand, so that a merge within delta costs nothing for what lies below it. */
function filesIn({ files }: ShardState, family: number, tiers: Iterable<Tier>): FileEntry[] {
  const tree = files.get(family) ?? NO_FILES;
  return [...tiers].flatMap((tier) => tree[tier]);
}

function gcFloorOf({ keeper }: JobContext, shard: number): string {
  return stateOfShard(keeper.view, shard)?.head.gcFloor ?? '';
}

function isLiveIn({ keeper }: JobContext, shard: number, id: string): boolean {
  const state = stateOfShard(keeper.view, shard);
  if (state !== undefined) for (const file of allFiles(state.files)) if (file.id === id) return true;
  return false;
}
