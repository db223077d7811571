/**
 * Keeps a range warm: every file that comes to it is brought near, whoever wrote it.
 *
 *     the view changes ──▶ new files of the tiers that did ──▶ brought ──▶ a rest
 *                                     ├─ no room, in a log ──▶ at once again, in the room of its oldest files (`log-end.ts`)
 *                                     └─ no room, or failed ──▶ once more, when the files that they replace have left the disk
 *
 * Invariants:
 * - A file has two rounds at most, unless the disk has been off or has failed since (`disk-outages.ts`), and none once it has been replaced; one that is in memory as a whole is left at that.
 * - Rounds overlap: the files of a commit wait neither for those of a large merge nor for a request that hangs.
 * - A look costs nothing for a tier that has not changed.
 * - On disk, a range that fits is never so long idle that warming takes its room, as long as the view is refreshed.
 */
import { intersectIntervals, isEmptyInterval } from '@clortho/base';
import { type FileEntry, NO_FILES, type ShardState } from '@clortho/manifest';
import { idsIn } from '../view/ids-in.ts';
import { shardInterval, stateOfShard } from '../view/store-view.ts';
import type { ViewKeeper } from '../view/view-keeper.ts';
import { DiskOutages } from './disk-outages.ts';
import { LINGER_MS } from './forgotten-files.ts';
import { LogEnd } from './log-end.ts';
import type { Tables } from './tables.ts';
import {
  type Brought,
  type Destination,
  isAtHand,
  type Part,
  toDisk,
  toMemory,
} from './warm-destinations.ts';
import { bringAll, partsIn, partsOf, type WarmContext, type WarmRange } from './warm-range.ts';

/** Between two looks: commits may come by the thousand. */
const REST_MS = 100;
const ROUNDS_MAX = 3;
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

/** A part that is not all there, and for how much of it there was no room: for none, if it has failed. */
interface Left {
  readonly part: ListedPart;
  readonly lacksBytes: number;
}

const NOTHING: Brought = { bytes: 0, missingBytes: 0 };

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
  readonly #outages: DiskOutages;
  /** Of any other family than a log, it gives nothing up. */
  readonly #end: LogEnd;

  /** The files that are there now are somebody else's to warm. */
  constructor(context: WarmContext, keeper: Pick<ViewKeeper, 'view' | 'viewOtherThan'>, range: WarmRange) {
    this.#context = context;
    this.#keeper = keeper;
    this.#range = range;
    this.#protectedMs = context.clock.monotonic();
    this.#outages = new DiskOutages(context.clock);
    this.#end = new LogEnd(context.tables);
    this.#look(() => undefined);
  }

  /**
   * Follows until `signal` aborts.
   *
   * @throws {ClorthoError} `CLORTHO_ABORTED` then.
   */
  async run(signal: AbortSignal): Promise<never> {
    const rounds = new Set<Promise<void>>();
    for (;;) {
      const { view } = this.#keeper;
      // A disk that is back has missed files, or has lost all: the range is looked at as if it were new.
      if (this.#outages.hasEnded(this.#context.tables.files.diskStats)) this.#seen.clear();
      const parts = [...this.#newParts(), ...this.#takeDue()];
      if (parts.length > 0 || this.#isProtectionDue()) {
        const round: Promise<void> = this.#round(parts, signal).then(() => void rounds.delete(round));
        // One that fails stays, and is thrown below.
        round.catch(() => undefined);
        rounds.add(round);
      }
      await this.#context.clock.sleep(REST_MS, signal, { background: true });
      await Promise.race(rounds.size < ROUNDS_MAX ? [...rounds, Promise.resolve()] : rounds);
      if (rounds.size + this.#again.length === 0) await this.#keeper.viewOtherThan(view, signal);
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

  async #round(parts: readonly ListedPart[], signal: AbortSignal): Promise<void> {
    const { clock, tables } = this.#context;
    const wasDiskOff = isDiskOff(tables);
    const protectsAll = this.#isProtectionDue();
    if (protectsAll) this.#protectedMs = clock.monotonic();
    // The oldest first: if not all fit, those are the ones that are there.
    let left = await this.#bring(parts, protectsAll ? this.#keptParts().reverse() : parts, signal);
    // What lacks room only while the disk is off is not worth the files that lie there.
    while (!wasDiskOff && !isDiskOff(tables) && (await this.#makesRoom(left, signal))) {
      const again = left.map(({ part }) => part);
      left = await this.#bring(again, again, signal);
    }
    // The next look may be long in coming.
    this.#outages.watch(tables.files.diskStats);
    for (const { part } of left)
      if (part.againMs === undefined) this.#again.push({ ...part, againMs: clock.monotonic() + AGAIN_MS });
  }

  /** Returns those that are not all there afterwards. Whoever needs one that has failed asks again, and is told what is wrong with it. */
  async #bring(parts: readonly ListedPart[], kept: readonly Part[], signal: AbortSignal): Promise<Left[]> {
    const destination = this.#destination(signal);
    const left: Left[] = [];
    await bringAll(this.#context, this.#keeper.view, parts, {
      destination: {
        ...destination,
        protect: (part) => destination.protect(part).catch(() => undefined),
        bring: async (part) => {
          if (!this.#isListed(part) || !this.#end.keeps(part.file)) return NOTHING;
          return destination.bring(part).catch(() => {
            left.push({ part, lacksBytes: 0 });
            return NOTHING;
          });
        },
      },
      kept,
      signal,
      onBrought: (part, { missingBytes }) => {
        if (missingBytes > 0) left.push({ part, lacksBytes: missingBytes });
      },
    });
    return left;
  }

  /** Tells whether a log has given up files for those that lack room. */
  async #makesRoom(left: readonly Left[], signal: AbortSignal): Promise<boolean> {
    const lacking = left.filter(({ lacksBytes }) => lacksBytes > 0);
    if (lacking.length === 0 || this.#range.family.record.kind !== 'log') return false;
    const timestamp = lacking.reduce((newest, { part }) => Math.max(newest, part.file.maxTimestamp), 0);
    const bytes = lacking.reduce((sum, { lacksBytes }) => sum + lacksBytes, 0);
    return this.#end.makeRoom({ timestamp, bytes }, this.#keptParts(), this.#destination(signal));
  }

  #keptParts(): Part[] {
    return partsOf(this.#context, this.#keeper.view, this.#range).filter(({ file }) => this.#end.keeps(file));
  }

  #destination(signal: AbortSignal): Destination {
    const { tables } = this.#context;
    return tables.files.diskRoom > 0 ? toDisk(tables, signal) : toMemory(tables, signal);
  }

  #isListed({ shard, file }: ListedPart): boolean {
    const files = stateOfShard(this.#keeper.view, shard)?.files.get(file.family) ?? NO_FILES;
    return idsIn(files[file.tier]).has(file.id);
  }
}

function isDiskOff({ files }: Tables): boolean {
  return files.diskStats !== undefined && files.diskRoom === 0;
}
