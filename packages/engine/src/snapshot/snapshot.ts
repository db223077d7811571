/**
 * Snapshots: a pinned view, consistent across shards.
 *
 * Invariants:
 * - Everything that the view references stays until the snapshot is closed, whatever compaction, truncation and
 *   garbage collection do.
 * - A snapshot whose pin was lost throws; it never reads on something newer.
 * - Up to its timestamp every shard of the view is settled: reads as of then agree with those of the store, for ever, but for what
 *   the limits of a log have removed from that.
 */
import { ClorthoError, throwIfAborted } from '@clortho/base';
import {
  encodeHead,
  encodePinObject,
  type ManifestContext,
  type Pin,
  pinObjectKey,
  settledTimestamp,
  uploadObject,
} from '@clortho/manifest';
import type { Bytes, HistoryEntry, HistoryOptions, OwnBytes, ReadOptions, ScanOptions } from '../api.ts';
import { owned } from '../input/bytes.ts';
import { ownedHistory, ownedScan } from '../input/range.ts';
import type { Metrics } from '../metrics/metrics.ts';
import { ObservedReader } from '../metrics/observed-reader.ts';
import { Reader, type ReaderContext } from '../read/reader.ts';
import type { ReadCheck, Scan } from '../read/scan.ts';
import { forgetDropped } from '../view/forget-dropped.ts';
import { newestCommit, type StoreView } from '../view/store-view.ts';
import type { ViewKeeper } from '../view/view-keeper.ts';
import type { PinSession } from './pin-session.ts';

/** What a snapshot needs of its store. */
export interface SnapshotContext {
  readonly manifest: ManifestContext;
  readonly metrics: Metrics;
  readonly keeper: ViewKeeper;
  readonly session: PinSession;
  readonly reader: Omit<ReaderContext, 'source'>;
  /** Returns a view that is settled up to `timestamp` on every shard; absent where nothing may be changed. */
  readonly settle?: ((timestamp: number) => Promise<StoreView>) | undefined;
}

/** A read-only, pinned view of a store. */
export class Snapshot {
  readonly #context: SnapshotContext;
  readonly #view: StoreView;
  readonly #pin: Pin;
  readonly #reader: ObservedReader;
  #closed = false;

  /** Pins the newest state of all shards. Once `signal` has aborted, it begins neither to close a time nor to put anything. */
  static async take(context: SnapshotContext, signal: AbortSignal): Promise<Snapshot> {
    const { manifest, keeper, session, settle } = context;
    const { view, pin } = await session.pin(async () => {
      throwIfAborted(signal);
      const known = await keeper.refresh(signal);
      // Not beyond now: a commit of a process whose clock runs ahead must not carry all shards along.
      const limit = context.reader.time === 'clock' ? context.reader.clock.now() : Number.MAX_SAFE_INTEGER;
      const newest = (await settle?.(Math.min(newestCommit(known), limit))) ?? known;
      const heads = newest.shards.map((state) => encodeHead(state.head));
      throwIfAborted(signal);
      const object = {
        id: manifest.ids.mint(gcFloorOf(newest)),
        keyOf: pinObjectKey,
        bytes: encodePinObject(heads),
      };
      const id = await uploadObject(manifest, object, signal);
      const times = newest.shards.map(({ head }) => [head.shard, settledTimestamp(head)] as const);
      return { view: newest, pin: { id, times } };
    });
    return new Snapshot(context, view, pin);
  }

  private constructor(context: SnapshotContext, view: StoreView, pin: Pin) {
    this.#context = context;
    this.#view = view;
    this.#pin = pin;
    const { session } = context;
    const { clock } = context.reader;
    const takenAt = clock.now();
    const reader = new Reader({
      ...context.reader,
      // What had not expired when the snapshot was taken stays visible in it.
      clock: {
        now: () => takenAt,
        monotonic: () => clock.monotonic(),
        sleep: (ms, signal, options) => clock.sleep(ms, signal, options),
      },
      source: {
        view: () => view,
        atLeast: async () => view,
        close: async (timestamp) => {
          const facts = `asOf=${timestamp} snapshot=${settledEverywhere(view)}`;
          throw new ClorthoError('CLORTHO_INVALID', `asOf lies beyond the snapshot: ${facts}`);
        },
        replace: async (lost) => {
          this.#check(undefined);
          // This machine may have slept through its lease, which its clock need not show.
          await session.renew();
          this.#check(undefined);
          context.reader.tables.files.tellLost(lost);
          throw lost;
        },
      },
    });
    this.#reader = new ObservedReader(reader, context.metrics);
  }

  /**
   * Everything committed up to this timestamp is in the snapshot, and nothing will be added below it: `asOf` reaches so
   * far. Later commits may be in it, too: those of other processes that came while it was taken, or whose clocks run ahead.
   * A read-only handle closes no time: there it is the earliest last commit of any shard, 0 if one has none.
   */
  get timestamp(): number {
    return settledEverywhere(this.#view);
  }

  /** Reads a key; see {@link Store.get}. */
  async get(key: Bytes, options: Omit<ReadOptions, 'atLeast'> = {}): Promise<OwnBytes | undefined> {
    this.#check(undefined);
    return this.#reader.get(key, ofSnapshot(options));
  }

  /** Reads several keys; see {@link Store.getMany}. */
  async getMany(
    keys: readonly Bytes[],
    options: Omit<ReadOptions, 'atLeast'> = {},
  ): Promise<(OwnBytes | undefined)[]> {
    this.#check(undefined);
    return this.#reader.getMany(keys, ofSnapshot(options));
  }

  /** Scans a range; see {@link Store.scan}. */
  scan(options: Omit<ScanOptions, 'atLeast'> = {}): Scan {
    return this.#reader.scan(ownedScan(ofSnapshot(options)), this.#check);
  }

  /** Lists the versions of a key; see {@link Store.history}. */
  history(key: Bytes, options: Omit<HistoryOptions, 'atLeast'> = {}): AsyncGenerator<HistoryEntry> {
    return this.#reader.history(owned(key), ownedHistory(ofSnapshot(options)), this.#check);
  }

  /** Lets go of the pin. Idempotent. */
  async close(): Promise<void> {
    if (this.#closed) return;
    this.#closed = true;
    const { reader, keeper, session } = this.#context;
    // It may have opened files again that the store was done with. While other snapshots may read them, they leave as caches fill.
    if (session.size <= 1) forgetDropped(reader.tables, this.#view, keeper.view);
    await session.unpin(this.#pin.id);
  }

  /** Closes the snapshot at the end of an `await using` block. */
  async [Symbol.asyncDispose](): Promise<void> {
    await this.close();
  }

  readonly #check: ReadCheck = (signal) => {
    throwIfAborted(signal);
    if (this.#closed) throw new ClorthoError('CLORTHO_CLOSED', 'the snapshot is closed');
    this.#context.session.assertValid();
  };
}

/** Returns the highest time that is settled on every shard. */
function settledEverywhere({ shards }: StoreView): number {
  return Math.min(...shards.map(({ head }) => settledTimestamp(head)));
}

/** Returns the id below which garbage collection deletes: the pin's object must not be born under it. */
function gcFloorOf(view: StoreView): string {
  return view.shards.reduce((highest, { head }) => (head.gcFloor > highest ? head.gcFloor : highest), '');
}

/** Returns options that do not ask for a newer view, which a snapshot would not give. */
function ofSnapshot<Options extends object>(options: Options): Options {
  if ((options as ReadOptions | null)?.atLeast === undefined) return options;
  throw new ClorthoError('CLORTHO_INVALID', 'a snapshot shows its own moment, and takes no atLeast');
}
