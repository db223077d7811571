/**
 * Which files travel in the heads of their shards, without objects of their own.
 *
 *     a small commit, a merge of a few     file ──────────────► head          one request
 *     any other                            file ──► object ───► head          two, one after the other
 *
 * The merge that makes a larger file of them writes an object, and there is room again. In a family that nobody writes to, no such merge is ever due:
 * it is asked for once others have been turned away again and again.
 *
 * Invariants:
 * - What heads hold stays within the limits of a register, and of the call that reads all of them: a merge takes no more than it frees.
 * - Every merge of a bystander writes an object, whichever of its runs it takes: so those come to an end.
 * - A store has an object with its first rows: a place without any is taken for a new one.
 */
import type { FileEntry, ShardState } from '@clortho/manifest';
import { CALL_BYTES_MAX, REGISTER_BYTES_MAX, type RegisterStore } from '@clortho/registers';
import { type StoreView, stateOfShard } from '../view/store-view.ts';
import { contentBytesOf, debtOf } from './debt.ts';
import type { EncodedRows } from './encode-rows.ts';

/**
 * What the heads of a store share. A head keeps what it took while the shards were fewer, and the n-th oldest was born among n or more: of
 * a hundred heads, each with half a register at most, all hold 4.4 times as much at worst. That leaves a quarter of a call for the rest.
 */
const SHARED_BYTES = CALL_BYTES_MAX / 6;

/** Up to which a merge fills a head: the commits until the next one need the rest. */
const MERGED_FRACTION = 1 / 4;

/** A family that is in none of so many is taken to rest. With fewer, those that are written now and then get an object for every commit. */
const REFUSALS_MAX = 32;

/** Commits and merges of a shard for which there was no room: how many, and of which families. */
interface Refusals {
  count: number;
  readonly families: Set<number>;
}

/** See the module. */
export class HeadRoom {
  readonly #bytesMax: number;
  #carriedBytes = 0;
  /** By shard. */
  readonly #refusals = new Map<number, Refusals>();
  /** The contents of bystanders, and the shards that may still have some. */
  readonly #unwanted = new WeakSet<Uint8Array>();
  readonly #crowded = new Set<number>();

  /** A head may hold as many bytes of files as were asked for, or as its register takes at no price. */
  constructor({ supports }: RegisterStore, asked: number | undefined) {
    this.#bytesMax = Math.min(asked ?? supports.cheapBytes ?? 0, REGISTER_BYTES_MAX / 2);
  }

  /** The bytes of all files that were noted and have no object. */
  get carriedBytes(): number {
    return this.#carriedBytes;
  }

  /** Notes files that were added to a shard. */
  note(files: readonly FileEntry[]): void {
    this.#carriedBytes += contentBytesOf(files);
  }

  /** Returns those of `files` for which there is room. What is committed to a log is not among them: it may never be merged. */
  forCommit(files: readonly EncodedRows[], view: StoreView): ReadonlySet<EncodedRows> {
    const chosen = new Set<EncodedRows>();
    if (this.#bytesMax === 0 || !view.shards.some(hasObjects)) return chosen;
    const most = this.#mostIn(view);
    const mergeable = files.filter(({ place }) => place.family.record.kind === 'kv');
    for (const [shard, own] of Map.groupBy(mergeable, ({ place }) => place.shard)) {
      const state = stateOfShard(view, shard);
      const bytes = own.reduce((sum, file) => sum + file.bytes.length, 0);
      // Several commits have room: one that takes all of it would send the next ones away.
      if (state === undefined || bytes > most / 2) continue;
      if (bytes + contentBytesIn(state) > most)
        this.#noteRefusal(
          shard,
          own.map(({ place }) => place.family.record.number),
        );
      else for (const file of own) chosen.add(file);
    }
    return chosen;
  }

  /** Returns the numbers of the families whose files in a head have kept those of others out, again and again, until those files are gone. */
  bystandersIn({ head: { shard }, files }: ShardState): readonly number[] {
    const refusals = this.#refusals.get(shard);
    if (refusals !== undefined && refusals.count >= REFUSALS_MAX) {
      this.#refusals.delete(shard);
      this.#crowded.add(shard);
      for (const [family, { delta }] of files) if (!refusals.families.has(family)) this.#markUnwanted(delta);
    }
    if (!this.#crowded.has(shard)) return [];
    const bystanders = [...files].flatMap(([family, { delta }]) =>
      this.#hasUnwanted(delta) ? [family] : [],
    );
    if (bystanders.length === 0) this.#crowded.delete(shard);
    return bystanders;
  }

  /** Returns up to how many bytes merges fill a head. */
  mergedBytesMax(view: StoreView): number {
    return MERGED_FRACTION * this.#mostIn(view);
  }

  /** Returns how many bytes a merge within the delta of a family may leave in the head: none if an input has an object, or the family is a bystander. */
  forMerge(
    family: number,
    inputs: readonly Pick<FileEntry, 'content'>[],
    state: ShardState,
    view: StoreView,
  ): number {
    if (inputs.some(({ content }) => content === undefined)) return 0;
    if (this.#hasUnwanted(state.files.get(family)?.delta ?? [])) return 0;
    const freed = contentBytesOf(inputs);
    const most = this.mergedBytesMax(view);
    const taken = contentBytesIn(state) - freed;
    if (taken > most / 2) this.#noteRefusal(state.head.shard, [family]);
    return Math.min(freed, most - taken);
  }

  /** A run of which a part has an object is not among those that are merged for this. */
  #markUnwanted(delta: readonly FileEntry[]): void {
    const stored = new Set(delta.filter(({ content }) => content === undefined).map(({ run }) => run));
    for (const { content, run } of delta)
      if (content !== undefined && !stored.has(run)) this.#unwanted.add(content);
  }

  #hasUnwanted(delta: readonly FileEntry[]): boolean {
    return delta.some(({ content }) => content !== undefined && this.#unwanted.has(content));
  }

  #noteRefusal(shard: number, families: readonly number[]): void {
    const refusals = this.#refusals.get(shard) ?? { count: 0, families: new Set() };
    this.#refusals.set(shard, refusals);
    refusals.count += 1;
    for (const family of families) refusals.families.add(family);
  }

  #mostIn({ shards }: StoreView): number {
    return Math.min(this.#bytesMax, SHARED_BYTES / shards.length);
  }
}

/** What was folded into a checkpoint counts as well: where nothing is merged, contents would gather there without end. */
function contentBytesIn({ files }: ShardState): number {
  let bytes = 0;
  for (const { delta } of files.values()) bytes += debtOf(delta).contentBytes;
  return bytes;
}

function hasObjects({ head, files }: ShardState): boolean {
  if (head.segments.length > 0) return true;
  for (const { delta, current } of files.values())
    if (current.length > 0 || delta.some(({ content }) => content === undefined)) return true;
  return false;
}
