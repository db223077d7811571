/**
 * The commit path: batches queue, a group of them becomes whole SSTs, one compare-and-swap makes them visible.
 *
 *     write ──► queue ──► group ──► encode, upload ──► swap heads ──► publish
 *                           ▲           group n+1         group n
 *                           └── whatever waits when the uploader is free
 *
 * Swaps are one at a time and in order. Groups that can take no further batch are uploaded several at a time; a small one that
 * could take more waits for the commit before it and for the callers of that, so that the same callers make fewer and larger ones.
 *
 * Invariants:
 * - A batch is acknowledged only after its files are durable, as objects or in the heads, and its heads were swapped; it is visible
 *   here then.
 * - All batches of a group get one timestamp, above everything settled on every shard that the group touches.
 * - Batches that name their timestamp or carry conditions are a group of their own.
 * - A shard that a batch only read takes part in its swap: its floor rises to the commit timestamp.
 * - Rows go to the shards of the view that the swap is made on: where a shard was split meanwhile, they are sorted and
 *   uploaded again.
 * - Accepted bytes are bounded: beyond the limit `submit` waits, and no later batch overtakes one that does.
 * - Every accepted batch is settled: by its commit, or when it is abandoned, after which none is sent any more.
 */
import {
  abortable,
  type Budget,
  budget,
  type Clock,
  ClorthoError,
  type Random,
  Rounds,
  randomFraction,
  type Steps,
  shared,
  throwIfAborted,
} from '@clortho/base';
import {
  type FileEntry,
  fileWith,
  type ManifestContext,
  mintToken,
  objectKey,
  type PreparedChange,
  prepareChanges,
  type ShardState,
  settledTimestamp,
  stampEdit,
  swapHeads,
} from '@clortho/manifest';
import type { CommitToken, WriteResult } from '../api.ts';
import type { ParsedBatch } from '../input/batch.ts';
import type { Metrics } from '../metrics/metrics.ts';
import { noteCommit } from '../metrics/observed-write.ts';
import type { TimeMode } from '../options.ts';
import { Pace } from '../pace.ts';
import type { KnownRows } from '../read/known-rows.ts';
import { newestCommit, type StoreView, stateOfShard } from '../view/store-view.ts';
import type { Tables } from '../view/tables.ts';
import type { ViewKeeper } from '../view/view-keeper.ts';
import { Answers } from './answers.ts';
import { type BackPressure, COMMITS_AHEAD_MAX } from './back-pressure.ts';
import type { Condition } from './condition.ts';
import { type EncodedRows, RowEncoder } from './encode-rows.ts';
import type { HeadRoom } from './head-room.ts';
import { type RowPlace, type RowSet, reduceBatches } from './reduce.ts';
import { tellReaders } from './tell-readers.ts';

/** What a batch asks of its commit. */
export interface CommitRequest {
  readonly batch: ParsedBatch;
  /** The commit timestamp, with external time. */
  readonly timestamp?: number | undefined;
  /** The shards of a view that the batch depends on: none may change before it commits, nor below it after. */
  readonly reads?: ((view: StoreView) => ReadonlySet<number>) | undefined;
  /** Throws unless the batch may commit on top of `view`; asked again after every lost race. */
  readonly condition?: Condition | undefined;
  readonly signal?: AbortSignal | undefined;
}

/** What the commit path needs. */
export interface CommitterContext {
  readonly manifest: ManifestContext;
  readonly metrics: Metrics;
  readonly keeper: ViewKeeper;
  readonly tables: Tables;
  readonly known: KnownRows;
  readonly time: TimeMode;
  readonly blockBytes: number;
  readonly heads: HeadRoom;
  readonly queueBytes: number;
  readonly pressure: BackPressure;
}

/** A batch on its way to its outcome. */
class Pending implements CommitRequest {
  readonly batch: ParsedBatch;
  readonly timestamp: CommitRequest['timestamp'];
  readonly reads: CommitRequest['reads'];
  readonly condition: CommitRequest['condition'];
  readonly signal: CommitRequest['signal'];
  readonly resolve: (result: WriteResult) => void;
  readonly reject: (error: unknown) => void;
  /** Must not share a group with others. */
  isAlone: boolean;
  /** Ends the group that it is part of: a larger one could not be committed as a whole. */
  isLast = false;
  /** Waited for places that are not its own: it goes before those who came later, in groups without them. */
  isLetThrough = false;
  /** Once it is part of what is sent, only the outcome can tell its caller. */
  isSent = false;

  constructor(request: CommitRequest, resolve: Pending['resolve'], reject: Pending['reject']) {
    this.batch = request.batch;
    this.timestamp = request.timestamp;
    this.reads = request.reads;
    this.condition = request.condition;
    this.signal = request.signal;
    this.isAlone = request.timestamp !== undefined || request.condition !== undefined;
    this.resolve = resolve;
    this.reject = reject;
  }
}

interface Upload {
  readonly file: EncodedRows;
  readonly entry: FileEntry;
}

/** The bytes after which a group takes no further batch. */
const GROUP_BYTES_MAX = 32 * 1024 * 1024;
/** A group of fewer bytes does not begin while another is on its way. */
const GATHER_BYTES_MAX = 64 * 1024;
/** A small group waits for others to join it, turn by turn while some do, and no longer than this. */
const GATHER_MS_MAX = 4;
/** How often a lost race is tried again before the caller is told. */
const RACES_MAX = 100;

/** Commits batches in order of arrival. */
export class Committer {
  readonly #context: CommitterContext;
  readonly #clock: Clock;
  readonly #random: Random;
  readonly #pace: Pace;
  #committedBytes = 0;
  /** The bytes of the queue, and of the group that is being encoded. */
  readonly #room: Budget;
  readonly #rounds = new Rounds(
    () => this.#queue.length > 0,
    () => this.#round(),
  );
  #queue: Pending[] = [];
  /** Batches that were given up since the queue was last rid of them. */
  #aborts = 0;
  /** The last commit that was begun; never rejects. */
  #committing: Promise<void> = Promise.resolve();
  readonly #answers: Answers;
  /** The commits of groups that could not share one, oldest first: their uploads go on side by side. */
  readonly #ahead: Promise<void>[] = [];
  #lastTimestamp = 0;
  readonly #encoder: RowEncoder;
  /** The groups that left the queue and are not settled, and what of them is in a swap. */
  readonly #underway = new Set<readonly Pending[]>();
  #inSwap: readonly Pending[] = [];
  readonly #abandoned = new AbortController();

  /** Creates an idle committer. */
  constructor(context: CommitterContext) {
    this.#context = context;
    this.#clock = context.manifest.clock;
    this.#random = context.manifest.random;
    this.#pace = new Pace(this.#clock, 1);
    this.#answers = new Answers(this.#clock);
    this.#encoder = new RowEncoder(this.#clock, this.#random, context.blockBytes, (rows) =>
      context.known.wants(rows),
    );
    this.#room = budget(context.queueBytes);
    shared(this.#abandoned.signal); // Every upload listens to it.
  }

  /** The bytes of all files that were committed. */
  get committedBytes(): number {
    return this.#committedBytes;
  }

  /** How many batches and bytes were accepted and wait. */
  get queued(): { readonly batches: number; readonly bytes: number } {
    return { batches: this.#queue.length, bytes: this.#room.used };
  }

  /**
   * Commits a batch and returns its timestamp and token.
   *
   * @throws {ClorthoError} `CLORTHO_CONFLICT` if a named timestamp is not above what is settled, a condition does
   *   not hold, or races were lost too often; `CLORTHO_OUTCOME_UNKNOWN`, `CLORTHO_UNAVAILABLE`, `CLORTHO_ABORTED`.
   */
  submit(request: CommitRequest): Promise<WriteResult> {
    const { batch, signal } = request;
    let pending: Pending | undefined;
    const committed = new Promise<WriteResult>((resolve, reject) => {
      const own = new Pending(request, resolve, reject);
      pending = own;
      this.#room.take(batch.bytes, signal, () => this.#admit(own))?.catch(reject);
    });
    return abortable(committed, signal, () => pending?.isSent !== true && this.#noteAbort());
  }

  /** What was given up leaves the queue before it is most of it, also while a commit hangs: a batch takes far more memory than its bytes. */
  #noteAbort(): true {
    this.#aborts += 1;
    if (2 * this.#aborts > this.#queue.length) this.#dropAborted();
    return true;
  }

  /** Waits until everything that was accepted is settled. */
  async drain(): Promise<void> {
    await this.#rounds.rest();
    // A round leaves its commit to the next one, which does not come if all who waited for it have given up.
    await this.#committing;
    this.#answers.giveAll();
  }

  /**
   * Gives up what is not settled and returns how many batches that are: one whose swap was sent fails with
   * `CLORTHO_OUTCOME_UNKNOWN`, all others with `CLORTHO_UNAVAILABLE`, and they will not be committed later either.
   */
  abandon(): number {
    this.#answers.giveAll();
    const given = [...[...this.#underway].flat(), ...this.#queue].filter(isWaitedFor);
    const count = given.length + this.#room.waiting;
    const cause = notCommitted();
    this.#abandoned.abort(cause);
    // Who waits for room is let in by this, and told the same.
    this.#release(this.#queue.splice(0));
    for (const { reject } of this.#inSwap) {
      const problem = 'the store was closed while the batch was being committed';
      reject(new ClorthoError('CLORTHO_OUTCOME_UNKNOWN', `${problem}: batches=${this.#inSwap.length}`));
    }
    for (const { reject } of given) reject(cause);
    return count;
  }

  #admit(pending: Pending): void {
    if (this.#abandoned.signal.aborted) {
      this.#release([pending]);
      pending.reject(notCommitted());
      return;
    }
    this.#queue.push(pending);
    this.#rounds.wake();
  }

  /** Takes a group and begins its commit; with the last group, ends with it. */
  async #round(): Promise<void> {
    await this.#gather();
    if (!(await this.#passPressure())) return;
    const group = this.#takeGroup();
    const beganMs = this.#clock.monotonic();
    const files = await this.#encodeGroup(group);
    if (files !== undefined) {
      const uploaded = this.#upload(files);
      // A failed upload is reported by the commit below; until then it must not count as unhandled.
      const settled = uploaded.catch(() => undefined);
      if (this.#pace.isDue()) await this.#pace.pause();
      if (group.some(({ isAlone }) => isAlone)) {
        this.#committing = this.#committing.then(() => this.#commit(group, uploaded, beganMs));
        this.#ahead.push(this.#committing);
        if (this.#ahead.length >= COMMITS_AHEAD_MAX) await this.#ahead.shift();
      } else {
        // What arrives until then shares the next commit.
        await Promise.all([settled, this.#committing]);
        this.#committing = this.#commit(group, uploaded, beganMs);
      }
    }
    if (this.#queue.length === 0) await this.#committing;
  }

  /**
   * Lets a small group wait for the commit before it, and for those who were told of that and go on at once: most of its cost is the
   * same for any size.
   */
  async #gather(): Promise<void> {
    const isSmall = (): boolean => this.#room.used < GATHER_BYTES_MAX && this.#queue[0]?.isAlone === false;
    if (isSmall() && this.#underway.size > 0) await this.#committing;
    if (!(await this.#answers.given())) return;
    const latest = this.#clock.monotonic() + GATHER_MS_MAX;
    for (let count = 0; isSmall() && count < this.#queue.length; ) {
      if (this.#clock.monotonic() >= latest) return;
      count = this.#queue.length;
      await this.#clock.sleep(0);
    }
  }

  /** Waits where compaction has fallen behind. If it does not catch up, refuses all that would go there; returns whether others are left. */
  async #passPressure(): Promise<boolean> {
    const { pressure } = this.#context;
    const next = (): readonly Pending[] => {
      this.#dropAborted();
      return this.#queue[0]?.isLetThrough === true
        ? this.#queue.filter(({ isLetThrough }) => isLetThrough)
        : this.#queue;
    };
    if (pressure.loadOf(next(), this.#underway.size) === 0) return true;
    // Their runs count, too: a limit is one for what is there once everything that was begun is committed.
    await this.#committing;
    if (pressure.loadOf(next()) === 0) return true;
    try {
      await pressure.wait(next);
      return true;
    } catch (error) {
      const refused: Pending[] = [];
      const left: Pending[] = [];
      for (const pending of this.#queue) (pressure.loadOf([pending]) >= 1 ? refused : left).push(pending);
      for (const pending of left) pending.isLetThrough = true;
      const areLeft = left.length > 0;
      this.#queue = left;
      // Lets those in who wait for room: they come behind, and were not looked at.
      this.#release(refused);
      for (const pending of refused) pending.reject(error);
      return areLeft;
    }
  }

  /** Who has gone keeps neither places nor room from others. */
  #dropAborted(): void {
    this.#aborts = 0;
    const aborted = this.#queue.filter(isAborted);
    if (aborted.length === 0) return;
    this.#queue = withoutAborted(this.#queue);
    // Lets those in who wait for room, behind the others.
    this.#release(aborted);
  }

  /** Takes what waits, up to the size of a group. */
  #takeGroup(): Pending[] {
    const group: Pending[] = [];
    let bytes = 0;
    const isLetThrough = this.#queue[0]?.isLetThrough;
    for (const pending of this.#queue) {
      const { batch } = pending;
      if (group.length > 0 && (pending.isAlone || bytes + batch.bytes > GROUP_BYTES_MAX)) break;
      if (pending.isLetThrough !== isLetThrough) break;
      bytes += batch.bytes;
      group.push(pending);
      if (pending.isLast || pending.isAlone) break;
    }
    this.#queue = this.#queue.slice(group.length);
    return group;
  }

  /**
   * Returns the files of a group, which is under way then. `undefined` if there are none to commit: an operand that its operator
   * refuses, or rows that a collector or the format does, fail their own batch, so the others go back to be committed as two
   * groups, until it is alone.
   */
  async #encodeGroup(group: readonly Pending[]): Promise<readonly EncodedRows[] | undefined> {
    if (group.length === 0) return undefined;
    this.#underway.add(group);
    try {
      const files = await this.#encoder.encode(rowsOf(group, this.#context.keeper.view));
      this.#release(group);
      return files;
    } catch (error) {
      this.#underway.delete(group);
      if (group.length > 1 && !this.#abandoned.signal.aborted) {
        (group[(group.length >> 1) - 1] as Pending).isLast = true;
        this.#queue = [...group, ...this.#queue];
        return undefined;
      }
      this.#release(group);
      for (const pending of group) pending.reject(error);
      return undefined;
    }
  }

  /** Gives up the room of batches that left the queue. */
  #release(batches: readonly Pending[]): void {
    this.#room.give(batches.reduce((sum, { batch }) => sum + batch.bytes, 0));
  }

  #upload(files: readonly EncodedRows[]): Promise<readonly Upload[]> {
    const { keeper, heads } = this.#context;
    const { view } = keeper;
    const inHeads = heads.forCommit(files, view);
    return Promise.all(
      files.map((file) => this.#put(file, gcFloorIn(view, file.place.shard), inHeads.has(file))),
    );
  }

  /** Uploads a file, unless it travels in a head. */
  async #put(file: EncodedRows, floor: string, isInHead: boolean): Promise<Upload> {
    const { ids, objects } = this.#context.manifest;
    const entry = file.entry(ids.mint(floor));
    if (isInHead) return { file, entry: fileWith(entry, { content: file.bytes }) };
    await objects.put(objectKey(entry.id), file.bytes, { signal: this.#abandoned.signal });
    return { file, entry };
  }

  /** Commits a group and settles its batches; never rejects. */
  async #commit(
    group: readonly Pending[],
    uploaded: Promise<readonly Upload[]>,
    beganMs: number,
  ): Promise<void> {
    const { keeper, metrics } = this.#context;
    const token = mintToken(this.#random);
    let race = 0;
    try {
      let uploads = await uploaded;
      for (; ; race += 1) {
        const left = withoutAborted(group);
        if (left.length === 0) return;
        for (const pending of left) pending.isSent = true;
        if (left.length < group.length) return await this.#commitRest(left, beganMs);
        uploads = await this.#fit(group, uploads, keeper.view);
        const result = await this.#tryCommit(group, uploads, token);
        if (result !== undefined) {
          for (const { batch } of group) batch.done();
          this.#answers.give(group, result);
          noteCommit(metrics, { beganMs, batches: group.length, uploads, races: race });
          return;
        }
        if (race >= RACES_MAX) {
          throw new ClorthoError('CLORTHO_CONFLICT', `the commit lost ${race} races in a row`);
        }
        if (race > 2) await this.#clock.sleep(randomFraction(this.#random) * Math.min(2 ** race, 250));
        await keeper.refresh();
      }
    } catch (error) {
      for (const pending of group) pending.reject(error);
      noteCommit(metrics, { beganMs, batches: group.length, uploads: [], races: race, error });
    } finally {
      this.#underway.delete(group);
    }
  }

  /** Commits what aborts have left of a group; never rejects. Rows may meet now that did not before: if they are refused, in halves. */
  async #commitRest(rest: readonly Pending[], beganMs: number): Promise<void> {
    const encoded = this.#encoder.encode(rowsOf(rest, this.#context.keeper.view));
    const isRefused = await encoded.then(
      () => false,
      () => true, // The commit of a batch that is alone has the error.
    );
    if (isRefused && rest.length > 1 && !this.#abandoned.signal.aborted) {
      await this.#commitRest(rest.slice(0, rest.length >> 1), beganMs);
      await this.#commitRest(rest.slice(rest.length >> 1), beganMs);
      return;
    }
    const uploaded = encoded.then((files) => this.#upload(files));
    await this.#commit(rest, uploaded, beganMs);
  }

  /** Returns the uploads as a swap on top of `view` takes them: rows in its shards, ids above its floors, heads that are not too full. */
  async #fit(
    group: readonly Pending[],
    uploads: readonly Upload[],
    view: StoreView,
  ): Promise<readonly Upload[]> {
    const isInPlace = (upload: Upload): boolean => stateOfShard(view, upload.file.place.shard) !== undefined;
    const kept = uploads.filter(isInPlace);
    const isKept = ({ shard, family }: RowPlace): boolean =>
      kept.some(({ file: { place } }) => place.shard === shard && place.family === family);
    const moved = kept.length === uploads.length ? [] : group;
    const added = await this.#upload(await this.#encoder.encode(rowsOf(moved, view), isKept));
    const all = [...kept, ...added];
    const carried = all.filter(({ entry }) => entry.content !== undefined).map(({ file }) => file);
    const inHeads = this.#context.heads.forCommit(carried, view);
    return Promise.all(
      all.map(async (upload) => {
        const { file, entry } = upload;
        const floor = gcFloorIn(view, file.place.shard);
        const isInHead = inHeads.has(file);
        const fits = entry.id >= floor && isInHead === (entry.content !== undefined);
        return fits ? upload : this.#put(file, floor, isInHead);
      }),
    );
  }

  /** Returns what the group gets, or `undefined` if another change came first. */
  async #tryCommit(
    group: readonly Pending[],
    uploads: readonly Upload[],
    token: string,
  ): Promise<WriteResult | undefined> {
    const { keeper } = this.#context;
    const { view } = keeper;
    const { condition, reads } = group[0] as Pending;
    const shards = new Set([...uploads.map(({ file }) => file.place.shard), ...(reads?.(view) ?? [])]);
    // A batch of range deletes over nothing changes nothing: it happens at the last commit.
    const isEmpty = uploads.length === 0;
    if (condition === undefined) {
      if (isEmpty) return resultOf(newestCommit(view), {});
      return keeper.inTurn(shards, () => this.#swap(group, uploads, token, keeper.view, undefined));
    }
    const decided = await this.#decide(group[0] as Pending, condition, shards, view);
    if (decided === undefined) return undefined;
    if (isEmpty) return resultOf(newestCommit(view), {});
    return keeper.inTurn(shards, async () => {
      const newest = keeper.view;
      if ([...shards].every((shard) => versionOf(newest, shard) === versionOf(view, shard)))
        return this.#swap(group, uploads, token, view, decided);
      // Now in its turn: other changes of this process, such as those of reads, may come first every time.
      const again = await this.#decide(group[0] as Pending, condition, shards, newest);
      return again === undefined ? undefined : this.#swap(group, uploads, token, newest, again);
    });
  }

  /** Returns a timestamp at which a condition holds on `view`; `undefined` if one of the shards is not there any more. */
  async #decide(
    { reads, timestamp: named }: Pending,
    condition: Condition,
    shards: ReadonlySet<number>,
    view: StoreView,
  ): Promise<number | undefined> {
    if ([...shards].some((shard) => stateOfShard(view, shard) === undefined)) return undefined;
    const timestamp = this.#timestampFor(view, shards, reads !== undefined, named);
    await condition(view, timestamp);
    return timestamp;
  }

  /** Puts a group on top of `view`, in its turn, at the timestamp for which its condition holds, if it has one. */
  async #swap(
    group: readonly Pending[],
    uploads: readonly Upload[],
    token: string,
    view: StoreView,
    decided: number | undefined,
  ): Promise<WriteResult | undefined> {
    const { manifest, keeper, tables, heads } = this.#context;
    const { reads: readsIn, timestamp: named } = group[0] as Pending;
    const written = groupByShard(uploads);
    const reads = readsIn?.(view) ?? [];
    const touched = new Set([...written.keys(), ...reads]);
    if ([...touched].some((shard) => stateOfShard(view, shard) === undefined)) return undefined;
    const timestamp = decided ?? this.#timestampFor(view, touched, readsIn !== undefined, named);
    const prepared = await this.#prepare(view, written, reads, token, timestamp);
    if (prepared === undefined) return undefined;
    if (group.length === 1) throwIfAborted(group[0]?.signal);
    if (this.#abandoned.signal.aborted) throw notCommitted();
    const states = prepared.map(({ next }) => next);
    this.#inSwap = group;
    try {
      if ((await swapHeads(manifest, prepared)) === 'lost') return undefined;
      // This may take turns of the event loop, in which nobody must be told that nothing was committed.
      await Promise.all(
        uploads.map(({ file, entry }) => tables.adopt(fileWith(entry, { run: timestamp }), file.bytes)),
      );
      // No `await` unless it is due: until the commit is seen, what it has replaced is not known.
      const pace = new Pace(manifest.clock, 1);
      for (const { file } of uploads)
        for (const _ of tellReaders(this.#context, file, timestamp, states))
          if (pace.isDue()) await pace.pause();
    } finally {
      this.#inSwap = [];
    }
    keeper.publish(states);
    for (const { entry } of uploads) this.#committedBytes += entry.bytes;
    heads.note(uploads.map(({ entry }) => entry));
    this.#lastTimestamp = Math.max(this.#lastTimestamp, timestamp);
    const versions = prepared.map(({ shard, next }) => [shard, next.head.version] as const);
    return resultOf(timestamp, Object.fromEntries(versions));
  }

  /** Returns the next heads, or `undefined` if the view is too old for that. */
  #prepare(
    view: StoreView,
    written: ReadonlyMap<number, readonly Upload[]>,
    reads: Iterable<number>,
    token: string,
    timestamp: number,
  ): Promise<readonly PreparedChange[] | undefined> {
    const writes = [...written].map(([shard, files]) => {
      const added = files.map(({ entry }) => entry);
      const edit = stampEdit({ token, timestamp, added, removed: [] }, timestamp);
      return { state: stateAt(view, shard), edit };
    });
    const raises = [...reads]
      .filter((shard) => !written.has(shard))
      .map((shard) => {
        const edit = { token, timestamp: 0, added: [], removed: [] };
        return { state: stateAt(view, shard), edit, patch: { floor: timestamp } };
      });
    return prepareChanges(this.#context.manifest, [...writes, ...raises]);
  }

  #timestampFor(
    view: StoreView,
    touched: ReadonlySet<number>,
    isTransaction: boolean,
    named: number | undefined,
  ): number {
    let settled = 0;
    for (const shard of touched) {
      settled = Math.max(settled, settledTimestamp(stateAt(view, shard).head));
    }
    if (named === undefined) {
      // A transaction comes after everything that this process has seen, on any shard.
      const seen = isTransaction ? newestCommit(view) : 0;
      return Math.max(this.#clock.now(), settled + 1, seen + 1, this.#lastTimestamp + 1);
    }
    if (named > settled) return named;
    throw new ClorthoError(
      'CLORTHO_CONFLICT',
      `the timestamp is not above what was committed or read: timestamp=${named} settled=${settled}`,
    );
  }
}

/** Comes to the rows of a group for the shards of a view. Throws what a merge operator throws. */
function rowsOf(group: readonly Pending[], view: StoreView): Steps<RowSet[]> {
  return reduceBatches(
    group.map(({ batch }) => batch),
    view.map,
  );
}

function stateAt(view: StoreView, shard: number): ShardState {
  const state = stateOfShard(view, shard);
  if (state === undefined) throw new TypeError('a routed batch has its shards');
  return state;
}

function versionOf(view: StoreView, shard: number): number | undefined {
  return stateOfShard(view, shard)?.head.version;
}

/** Returns what all callers of a group are told: one object, which none of them may change. */
function resultOf(timestamp: number, token: CommitToken): WriteResult {
  return Object.freeze({ timestamp, token: Object.freeze(token) });
}

/** Tells whether the caller of a batch was told nothing yet: an abort counts until the batch is sent. */
function isWaitedFor(pending: Pending): boolean {
  return pending.isSent || !isAborted(pending);
}

/** Returns the floor of new ids; none for a shard that is gone, whose rows will be uploaded again. */
function gcFloorIn(view: StoreView, shard: number): string {
  return stateOfShard(view, shard)?.head.gcFloor ?? '';
}

function groupByShard(uploads: readonly Upload[]): Map<number, Upload[]> {
  const groups = new Map<number, Upload[]>();
  for (const upload of uploads) {
    const { shard } = upload.file.place;
    const group = groups.get(shard);
    if (group === undefined) groups.set(shard, [upload]);
    else group.push(upload);
  }
  return groups;
}

/** Returns the batches that still want to be committed; the others are told that they were aborted. */
function withoutAborted(group: readonly Pending[]): Pending[] {
  for (const { signal, reject } of group) if (signal?.aborted) reject(abortReason(signal));
  return group.filter((pending) => !isAborted(pending));
}

function isAborted({ signal }: Pending): boolean {
  return signal?.aborted === true;
}

function notCommitted(): ClorthoError {
  return new ClorthoError('CLORTHO_UNAVAILABLE', 'the store was closed before the batch was committed');
}

function abortReason(signal: AbortSignal): ClorthoError {
  return new ClorthoError('CLORTHO_ABORTED', 'the write was aborted before its commit', {
    cause: signal.reason,
  });
}
