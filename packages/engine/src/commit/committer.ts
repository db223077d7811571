/**
 * The commit path: batches queue, a group of them becomes whole SSTs, one compare-and-swap makes them visible.
 *
 *               commit-queue.ts     uploader.ts        swapper.ts
 *     write ──► queue ──► group ──► encode, upload ──► swap heads ──► publish
 *                           ▲           group n+1         group n
 *                           └── whatever waits when the uploader is free
 *
 * Swaps are one at a time and in order. Groups that can take no further batch are uploaded several at a time; a small one that
 * could take more waits for the commit before it and for the callers of that, so that the same callers make fewer and larger ones (`gathering.ts`).
 *
 * Invariants:
 * - A batch is acknowledged only after its files are durable, as objects or in the heads, and its heads were swapped; it is visible
 *   here then.
 * - Every accepted batch is settled: by its commit, or when it is abandoned, after which none is sent any more.
 * - A batch whose caller was told of an abort is not committed. Only one that has not been aborted is bound, and then its caller is told the outcome.
 */
import { type Clock, ClorthoError, Pace, type Random, Rounds, shared } from '@clortho/base';
import { mintToken } from '@clortho/manifest';
import type { RowKind } from '@clortho/sst';
import type { WriteResult } from '../api.ts';
import type { Family } from '../catalog/family.ts';
import type { BatchMemory } from '../input/batch-memory.ts';
import type { Metrics } from '../metrics/metrics.ts';
import { noteCommit } from '../metrics/observed-write.ts';
import { LOST, RACES_AT_ONCE } from '../view/races.ts';
import { Answers } from './answers.ts';
import { type BackPressure, COMMITS_AHEAD_MAX } from './back-pressure.ts';
import { CatchUp } from './catch-up.ts';
import { CommitQueue } from './commit-queue.ts';
import { allHold, askConditions, contends, sharesConditions } from './condition.ts';
import type { EncodedRows } from './encode-rows.ts';
import { Gathering } from './gathering.ts';
import {
  type CommitRequest,
  callsOf,
  isWaitedFor,
  isWanted,
  notCommitted,
  type Pending,
  stillWanted,
} from './pending.ts';
import { beaten, failReserves } from './reserves.ts';
import { splitRivals } from './rivals.ts';
import { Swapper, type SwapperContext, shardsOf } from './swapper.ts';
import { type Upload, Uploader, type UploaderContext } from './uploader.ts';

/** What the commit path needs. */
export interface CommitterContext extends UploaderContext, SwapperContext {
  readonly metrics: Metrics;
  readonly queueBytes: number;
  readonly batchMemory: BatchMemory;
  readonly pressure: BackPressure;
}

/** After so many uploads of a group in vain, signals wait for the next one: in a backlog of callers with deadlines, one would give up during each. */
const VAIN_UPLOADS_MAX = 2;

/** Commits batches in order of arrival. */
export class Committer {
  readonly #context: CommitterContext;
  readonly #clock: Clock;
  readonly #random: Random;
  readonly #pace: Pace;
  readonly #queue: CommitQueue;
  readonly #gathering: Gathering;
  readonly #uploader: Uploader;
  readonly #swapper: Swapper;
  readonly #rounds = new Rounds(
    () => this.#queue.batches.length > 0,
    () => (this.#queue.batches[0] as Pending).context.runInAsyncScope(() => this.#round()),
  );
  /** The last commit that was begun; never rejects. */
  #committing: Promise<void> = Promise.resolve();
  readonly #answers: Answers;
  /** The commits of groups that could not share one, oldest first: their uploads go on side by side. */
  readonly #ahead: Promise<void>[] = [];
  /** The groups that left the queue and are not settled. */
  readonly #underway = new Set<readonly Pending[]>();
  /** Whether the last group had conditions, and left batches behind that could not join: those wait for nothing of it before their upload. */
  #wasCut = false;
  readonly #abandoned = new AbortController();

  /** Creates an idle committer. */
  constructor(context: CommitterContext) {
    this.#context = context;
    this.#clock = context.manifest.clock;
    this.#random = context.manifest.random;
    this.#pace = new Pace(this.#clock, 1);
    this.#answers = new Answers(this.#clock);
    const { signal } = this.#abandoned;
    shared(signal); // Every upload listens to it.
    this.#queue = new CommitQueue(context.queueBytes, context.batchMemory, signal, () => this.#rounds.wake());
    this.#gathering = new Gathering(this.#queue, this.#clock, this.#pace);
    this.#uploader = new Uploader(context, signal);
    this.#swapper = new Swapper(context, signal);
  }

  /** The bytes of all files that were committed. */
  get committedBytes(): number {
    return this.#swapper.committedBytes;
  }

  /** How many batches and bytes were accepted and wait. */
  get queued(): { readonly batches: number; readonly bytes: number } {
    return { batches: this.#queue.calls, bytes: this.#queue.bytes };
  }

  /** Whether a batch that comes now has to wait for the files of others. */
  get hasQueue(): boolean {
    return this.#queue.bytes > 0;
  }

  /**
   * Commits a batch and returns its timestamp and token.
   *
   * @throws {ClorthoError} `CLORTHO_CONFLICT` if a named timestamp is not above what is settled, or a condition does
   *   not hold; `CLORTHO_UNAVAILABLE`, also if races were lost too often; `CLORTHO_OUTCOME_UNKNOWN`, `CLORTHO_ABORTED`.
   */
  submit(request: CommitRequest): Promise<WriteResult> {
    return this.#queue.submit(request);
  }

  /** The same of a put or a delete that asks for nothing else, on a family of which `maySharePuts` holds. Key and value are copied. */
  submitRow(family: Family, kind: RowKind, key: Uint8Array, value: Uint8Array): Promise<WriteResult> {
    return this.#queue.submitRow(family, kind, key, value);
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
    const given = [...[...this.#underway].flat(), ...this.#queue.batches].filter(isWaitedFor);
    const count = callsOf(given) + this.#queue.outside;
    const cause = notCommitted();
    this.#abandoned.abort(cause);
    this.#queue.clear();
    const { inSwap } = this.#swapper;
    const sent = callsOf(inSwap);
    for (const { reject } of inSwap) {
      const problem = 'the store was closed while the batch was being committed';
      reject(new ClorthoError('CLORTHO_OUTCOME_UNKNOWN', `${problem}: batches=${sent}`));
    }
    for (const { reject } of given) reject(cause);
    return count;
  }

  /** Takes a group and begins its commit; with the last group, ends with it. */
  async #round(): Promise<void> {
    await this.#gather();
    if (!(await this.#passPressure())) return;
    const group = this.#queue.takeGroup();
    const beganMs = this.#clock.monotonic();
    const isShared = sharesConditions(group);
    this.#wasCut = isShared && this.#queue.batches.length > 0;
    const goesAhead = this.#wasCut || group[0]?.isAlone === true;
    if (isShared) await this.#dropBroken(group);
    const files = await this.#encodeGroup(group);
    if (files !== undefined) {
      const uploaded = this.#uploader.upload(files);
      // A failed upload is reported by the commit below; until then it must not count as unhandled.
      const settled = uploaded.catch(() => undefined);
      if (this.#pace.isDue()) await this.#pace.pause();
      if (goesAhead) {
        this.#committing = this.#committing.then(() => this.#commit(group, uploaded, beganMs));
        this.#ahead.push(this.#committing);
        if (this.#ahead.length >= COMMITS_AHEAD_MAX) await this.#ahead.shift();
      } else {
        // What arrives until then shares the next commit.
        await Promise.all([settled, this.#committing]);
        this.#committing = this.#commit(group, uploaded, beganMs);
      }
    }
    if (this.#queue.batches.length === 0) await this.#committing;
  }

  /** Lets a small group wait for the commit before it, and for those who were told of that and go on at once. */
  async #gather(): Promise<void> {
    const gathers = (): boolean => this.#gathering.isSmall && this.#queue.isOpen();
    if (this.#underway.size > 0 && !this.#wasCut && gathers()) await this.#committing;
    if ((await this.#answers.given()) && gathers()) await this.#gathering.wait();
  }

  /** Waits where compaction has fallen behind. If it does not catch up, refuses all that would go there; returns whether others are left. */
  async #passPressure(): Promise<boolean> {
    const { pressure } = this.#context;
    const next = (): readonly Pending[] => this.#queue.next();
    if (pressure.loadOf(next(), this.#underway.size) === 0) return true;
    // Their runs count, too: a limit is one for what is there once everything that was begun is committed.
    await this.#committing;
    if (pressure.loadOf(next()) === 0) return true;
    try {
      await pressure.wait(next);
      return true;
    } catch (error) {
      return this.#queue.refuse((pending) => pressure.loadOf([pending]) >= 1, error);
    }
  }

  /**
   * Takes those out of a group whose conditions do not hold after the commits before it: at its swap, each would have the others make their files again.
   * It does not wait for those commits if all conditions hold without them, unless they are about to break one of several.
   */
  async #dropBroken(group: Pending[]): Promise<void> {
    const { keeper } = this.#context;
    const ahead = [...this.#underway];
    const isHopeful =
      ahead.length > 0 && (group.length === 1 || !ahead.some((other) => contends(group, other)));
    this.#underway.add(group);
    if (isHopeful && (await allHold(group, keeper.view, this.#clock.now()))) return;
    await this.#committing;
    await askConditions(group, keeper.view, this.#clock.now());
    this.#queue.release(group.filter((pending) => !isWanted(pending)));
    group.splice(0, group.length, ...stillWanted(group));
    if (group.length === 0) this.#underway.delete(group);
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
      const files = await this.#uploader.encode(splitRivals(group).entrants);
      this.#queue.release(group);
      return files;
    } catch (error) {
      this.#underway.delete(group);
      if (group.length > 1 && !this.#abandoned.signal.aborted) {
        this.#queue.putBackHalved(group);
        return undefined;
      }
      this.#queue.release(group);
      for (const pending of group) pending.reject(error);
      return undefined;
    }
  }

  /** Commits a group and settles its batches; never rejects. */
  async #commit(
    group: readonly Pending[],
    uploaded: Promise<readonly Upload[]>,
    beganMs: number,
    vainUploads = 0,
  ): Promise<void> {
    const { keeper, metrics } = this.#context;
    const token = mintToken(this.#random);
    let uploads: readonly Upload[] = [];
    const { entrants, reserves } = splitRivals(group);
    let races = 0;
    let isCommitted = false;
    let catchUp: CatchUp | undefined;
    const attempt = async (lost: number): Promise<undefined | typeof LOST> => {
      races = lost;
      if (lost > RACES_AT_ONCE) catchUp ??= new CatchUp();
      for (; ; await keeper.refresh()) {
        if (stillWanted(entrants).length < entrants.length) return undefined;
        for (const pending of entrants) pending.isSent = true;
        uploads = await this.#uploader.fit(entrants, uploads, keeper.view);
        const result = await this.#swapper.tryCommit(entrants, uploads, token, catchUp);
        if (result === 'behind') continue;
        if (result === undefined) {
          // Nothing is on its way: who has given up meanwhile, or does before the next attempt, is told at once.
          for (const pending of entrants) pending.setBound(false);
          const isOver = stillWanted(entrants).length === 0 || entrants.some(({ isRefused }) => isRefused);
          return isOver ? undefined : LOST;
        }
        for (const { batch } of group) batch.done();
        // At once: a change that has starved goes on to say that it does no more, and must not be abandoned meanwhile.
        this.#underway.delete(group);
        isCommitted = true;
        this.#gathering.commitMs = this.#clock.monotonic() - beganMs;
        this.#answers.give([...entrants, ...reserves.map(beaten)], result);
        noteCommit(metrics, { beganMs, batches: callsOf(entrants), uploads, races });
        return undefined;
      }
    };
    try {
      uploads = await uploaded;
      const shards = (): Set<number> => shardsOf(entrants, uploads, keeper.view);
      await keeper.races.run({ name: 'the commit', shards, attempt });
    } catch (error) {
      for (const pending of entrants) pending.refuse(error);
      failReserves(reserves, error);
      noteCommit(metrics, { beganMs, batches: callsOf(entrants), uploads: [], races, error });
    }
    if (!isCommitted && !this.#abandoned.signal.aborted) {
      // They are likely to fail where their rival has, and each would have the others make their files again.
      await askConditions(reserves.filter(isWanted), keeper.view, this.#clock.now());
      await this.#commitRest(group, beganMs, vainUploads + 1);
    }
    this.#underway.delete(group);
  }

  /** Commits what aborts and conditions have left of a group; never rejects. Rows may meet now that did not before: if they are refused, in halves. */
  async #commitRest(group: readonly Pending[], beganMs: number, vainUploads: number): Promise<void> {
    if (group.some(isWanted) && this.#pace.isDue()) await this.#pace.pause();
    const rest = stillWanted(group);
    if (rest.length === 0) return;
    const { entrants } = splitRivals(rest);
    if (vainUploads >= VAIN_UPLOADS_MAX) for (const pending of entrants) pending.setBound(true);
    const encoded = this.#uploader.encode(entrants);
    const isRefused = await encoded.then(
      () => false,
      () => true, // The commit of a batch that is alone has the error.
    );
    if (isRefused && rest.length > 1 && !this.#abandoned.signal.aborted) {
      for (const pending of entrants) pending.setBound(false);
      await this.#commitRest(rest.slice(0, rest.length >> 1), beganMs, vainUploads);
      await this.#commitRest(rest.slice(rest.length >> 1), beganMs, vainUploads);
      return;
    }
    const uploaded = encoded.then((files) => this.#uploader.upload(files));
    await this.#commit(rest, uploaded, beganMs, vainUploads);
  }
}
