/**
 * Keeps a range warm: every file that comes to it is brought near, whoever wrote it.
 *
 *     the view changes ──▶ new files of the tiers that did ──▶ brought ──▶ a rest
 *                                     └─ no room, or failed ──▶ once more, when the files that they replace have left the disk
 *
 * Invariants:
 * - A file is tried twice at most, and not once it has been replaced; one that is in memory as a whole is left at that.
 * - A look costs nothing for a tier that has not changed.
 * - On disk, a range that fits is never so long idle that warming takes its room, as long as the view is refreshed.
 */
import { intersectIntervals, isEmptyInterval } from '@clortho/base';
import { type FileEntry, NO_FILES, type ShardState } from '@clortho/manifest';
import { idsIn } from '../view/ids-in.ts';
import { shardInterval, stateOfShard } from '../view/store-view.ts';
import type { ViewKeeper } from '../view/view-keeper.ts';
import { LINGER_MS } from './forgotten-files.ts';
import { type Destination, isAtHand, type Part, toDisk, toMemory } from './warm-destinations.ts';
import { bringAll, partsIn, partsOf, type WarmContext, type WarmRange } from './warm-range.ts';

/** Between two looks: commits may come by the thousand. */
const REST_MS = 100;
const AGAIN_MS = 2 * LINGER_MS;
/** Pages on disk count as idle after ten minutes. */
const PROTECT_MS = 4 * 60_000;
const TIERS = ['delta', 'current'] as const;

/** A part, and where its file is listed. */
interface ListedPart extends Part {
  readonly shard: number;
  /** When it is tried the second time, by the monotonic clock. */
  readonly againMs?: number;
}

/** See the module. */
export class RangeFollower {
  readonly #context: WarmContext;
  readonly #keeper: Pick<ViewKeeper, 'view' | 'viewOtherThan'>;
  readonly #range: WarmRange;
  /** The files at the last look, by shard and tier. */
  #seen = new Map<string, readonly FileEntry[]>();
  /** In the order of their times. */
  #again: ListedPart[] = [];
  #protectedMs: number;

  /** The files that are there now are somebody else's to warm. */
  constructor(context: WarmContext, keeper: Pick<ViewKeeper, 'view' | 'viewOtherThan'>, range: WarmRange) {
    this.#context = context;
    this.#keeper = keeper;
    this.#range = range;
    this.#protectedMs = context.clock.monotonic();
    this.#look(() => undefined);
  }

  /**
   * Follows until `signal` aborts.
   *
   * @throws {ClorthoError} `CLORTHO_ABORTED` then.
   */
  async run(signal: AbortSignal): Promise<never> {
    for (;;) {
      const { view } = this.#keeper;
      const parts = [...this.#newParts(), ...this.#takeDue()];
      if (parts.length > 0 || this.#isProtectionDue()) await this.#bring(parts, signal);
      await this.#context.clock.sleep(REST_MS, signal, { background: true });
      if (this.#again.length === 0) await this.#keeper.viewOtherThan(view, signal);
    }
  }

  #newParts(): ListedPart[] {
    const parts: ListedPart[] = [];
    this.#look((state, files) => {
      for (const part of partsIn(this.#context, state, files, this.#range))
        if (!isAtHand(this.#context.tables, part.file)) parts.push({ ...part, shard: state.head.shard });
    });
    return parts;
  }

  /** Tells of the files that the shards of the range have got since the last look. */
  #look(onNew: (state: ShardState, files: readonly FileEntry[]) => void): void {
    const { view } = this.#keeper;
    const { family, interval } = this.#range;
    const seen = new Map<string, readonly FileEntry[]>();
    for (const [position, state] of view.shards.entries()) {
      if (isEmptyInterval(intersectIntervals(interval, shardInterval(view, position)))) continue;
      const { shard } = state.head;
      for (const tier of TIERS) {
        const files = (state.files.get(family.record.number) ?? NO_FILES)[tier];
        const before = this.#seen.get(`${shard} ${tier}`);
        seen.set(`${shard} ${tier}`, files);
        if (before === files) continue;
        const known = idsIn(before ?? NO_FILES[tier]);
        onNew(
          state,
          files.filter(({ id }) => !known.has(id)),
        );
      }
    }
    this.#seen = seen;
  }

  #takeDue(): ListedPart[] {
    const nowMs = this.#context.clock.monotonic();
    const later = this.#again.findIndex(({ againMs = 0 }) => againMs > nowMs);
    return this.#again.splice(0, later < 0 ? this.#again.length : later);
  }

  #isProtectionDue(): boolean {
    const { tables, clock } = this.#context;
    return clock.monotonic() >= this.#protectedMs + PROTECT_MS && tables.files.diskRoom > 0;
  }

  async #bring(parts: readonly ListedPart[], signal: AbortSignal): Promise<void> {
    const { tables, clock } = this.#context;
    const { view } = this.#keeper;
    const isToDisk = tables.files.diskRoom > 0;
    const protectsAll = this.#isProtectionDue();
    if (protectsAll) this.#protectedMs = clock.monotonic();
    await bringAll(this.#context, view, parts, {
      destination: this.#unawaited(isToDisk ? toDisk(tables, signal) : toMemory(tables, signal)),
      // The oldest first: if not all fit, those are the ones that are there.
      kept: protectsAll ? partsOf(this.#context, view, this.#range).reverse() : parts,
      signal,
      onBrought: (part, { missingBytes }) => {
        if (missingBytes > 0 && part.againMs === undefined)
          this.#again.push({ ...part, againMs: clock.monotonic() + AGAIN_MS });
      },
    });
  }

  /** For files that nobody waits for: whoever needs one that fails asks again, and is told what is wrong with it. */
  #unawaited(destination: Destination): Destination<ListedPart> {
    return {
      room: () => destination.room(),
      protect: (part) => destination.protect(part).catch(() => undefined),
      bring: async (part) =>
        this.#isListed(part)
          ? destination.bring(part).catch(() => ({ bytes: 0, missingBytes: part.file.bytes }))
          : { bytes: 0, missingBytes: 0 },
    };
  }

  #isListed({ shard, file }: ListedPart): boolean {
    const files = stateOfShard(this.#keeper.view, shard)?.files.get(file.family) ?? NO_FILES;
    return idsIn(files[file.tier]).has(file.id);
  }
}
