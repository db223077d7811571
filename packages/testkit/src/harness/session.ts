/**
 * A session: a store and a model that get the same commands, and the snapshots open on both.
 *
 * Invariants:
 * - After a command that threw, nothing but `close` is called.
 * - What was read as of a time stays as it was read. So a store may refuse a commit up to a time that was read, and where it takes one,
 *   every earlier answer has to outlast it.
 */
import { isClorthoError } from '@clortho/base';
import type { PastTime, StoreCommand } from '../arbitraries/store-command.ts';
import type {
  ModelHistoryEntry,
  ModelRow,
  ModelScan,
  ModelSnapshot,
  ReferenceModel,
} from '../model/reference-model.ts';
import { type Answer, answerOf, textOf } from './answer.ts';
import type { StoreCommandsRun } from './run-store-commands.ts';
import type { SnapshotUnderTest, StoreUnderTest } from './store-under-test.ts';

interface OpenSnapshot {
  readonly store: SnapshotUnderTest;
  readonly model: ModelSnapshot;
}

interface PastRead {
  readonly asOf: number;
  readonly expect: () => unknown;
}

/** So many rows more than expected show what is wrong: a broken scan may never end. */
const SURPLUS_MAX = 8;

/** One run: a store, its model, and the snapshots open on both. */
export class Session {
  readonly #run: StoreCommandsRun;
  readonly #model: ReferenceModel;
  #store: StoreUnderTest;
  #snapshots: OpenSnapshot[] = [];
  #pastReads: PastRead[] = [];
  /** The highest time that was read, pinned or truncated to. */
  #readUpTo = 0;

  constructor(run: StoreCommandsRun, store: StoreUnderTest) {
    this.#run = run;
    this.#model = run.model;
    this.#store = store;
  }

  /** Closes the snapshots and the store. */
  async close(): Promise<void> {
    try {
      for (const { store } of this.#snapshots.splice(0)) await store.close();
    } finally {
      await this.#store.close();
    }
  }

  /** Performs one command on both. @throws {Error} if they answer differently. */
  async perform(given: StoreCommand, what: string): Promise<void> {
    // Commands are run again as they shrink, and printed: a store may do as it likes with what it is given.
    const command = structuredClone(given);
    const model = this.#model;
    const store = this.#store;
    switch (command.type) {
      case 'write':
        return this.#write(command, what);
      case 'get': {
        const { family, key } = command;
        const asOf = this.#time(command.at);
        return this.#compareRead(
          what,
          asOf,
          () => model.get(family, key, asOf),
          () => store.get(key, { family, asOf }),
        );
      }
      case 'getMany': {
        const { family, keys } = command;
        const asOf = this.#time(command.at);
        return this.#compareRead(
          what,
          asOf,
          () => keys.map((key) => model.get(family, key, asOf)),
          () => store.getMany(keys, { family, asOf }),
        );
      }
      case 'scan': {
        const { family, scan } = command;
        return this.#scan(what, family, scan, this.#time(command.at));
      }
      case 'history': {
        const [from, to] = [this.#time(command.from), this.#time(command.to)];
        const isInverted = from !== undefined && to !== undefined && from > to;
        return this.#history(
          what,
          command.family,
          command.key,
          isInverted ? to : from,
          isInverted ? from : to,
        );
      }
      case 'snapshot':
        this.#readUpTo = model.lastTimestamp;
        return perform(what, async () => {
          this.#snapshots.push({ store: await store.snapshot(), model: model.snapshot() });
        });
      case 'snapshotGet': {
        const { family, keys } = command;
        const snapshot = this.#snapshot(command.snapshot);
        if (snapshot === undefined) return undefined;
        return compare(
          what,
          () => keys.map((key) => snapshot.model.get(family, key)),
          () => snapshot.store.getMany(keys, { family }),
        );
      }
      case 'snapshotScan': {
        const { family, scan } = command;
        const snapshot = this.#snapshot(command.snapshot);
        if (snapshot === undefined) return undefined;
        return compareScan(what, snapshot, family, scan);
      }
      case 'snapshotClose': {
        const snapshot = this.#snapshot(command.snapshot);
        if (snapshot === undefined) return undefined;
        this.#snapshots = this.#snapshots.filter((other) => other !== snapshot);
        return perform(what, () => snapshot.store.close());
      }
      case 'truncate': {
        const timestamp = this.#time(command.at) ?? model.lastTimestamp;
        this.#readUpTo = Math.max(this.#readUpTo, timestamp);
        await compare(
          what,
          () => model.truncate(timestamp),
          () => discard(store.truncateHistory(timestamp)),
        );
        return this.#auditSnapshots(`${what}, after which`);
      }
      case 'compact':
        await perform(what, () => store.compact());
        return this.#auditSnapshots(`${what}, after which`);
      case 'split': {
        const { split } = store;
        if (split === undefined) return undefined;
        model.split(command.key);
        return perform(what, () => split.call(store, command.key));
      }
      case 'reopen':
        return perform(what, async () => {
          await this.close();
          this.#store = await this.#run.open();
        });
      case 'advance':
        return perform(what, async () => this.#run.advance?.(command.ms));
    }
  }

  /** Reads everything that can be read: every family in every snapshot and at every commit, and the history of every key. */
  async audit(): Promise<void> {
    await this.#auditSnapshots('audit:');
    const model = this.#model;
    for (const family of model.families) {
      await this.#scan(`audit: the latest of ${family}`, family, {}, undefined);
      for (const { timestamp } of model.commits) {
        await this.#scan(`audit: ${family} as of ${timestamp}`, family, {}, timestamp);
      }
      for (const key of model.keys(family)) {
        await this.#history(
          `audit: the history of ${textOf(key)} in ${family}`,
          family,
          key,
          undefined,
          undefined,
        );
      }
    }
  }

  async #auditSnapshots(when: string): Promise<void> {
    for (const [index, snapshot] of this.#snapshots.entries()) {
      for (const family of this.#model.families)
        await compareScan(`${when} ${family} in snapshot ${index}`, snapshot, family, {});
    }
  }

  async #write(command: StoreCommand & { readonly type: 'write' }, what: string): Promise<void> {
    const model = this.#model;
    // The model keeps its own: a store may do with what it is given as it likes, and must not change the past.
    const operations = structuredClone(command.operations);
    const isExternal = this.#run.time === 'external';
    const planned = model.lastTimestamp + command.stepMicros;
    let timestamp = planned;
    const found = await answerOf(async () => {
      ({ timestamp } = await this.#store.write(command.operations, isExternal ? { timestamp: planned } : {}));
      return timestamp;
    });
    const isAboveReads = timestamp > this.#readUpTo;
    if (isExternal && !isAboveReads && isClorthoError(found.cause, 'CLORTHO_CONFLICT')) return;
    const before = isAboveReads ? [] : await this.#readAgain(timestamp);
    // The model follows the timestamp that the store chose, and refuses one that is not above those before it.
    const expected = await answerOf(() => {
      model.apply(timestamp, operations);
      return isExternal ? planned : timestamp;
    });
    requireEqual(what, expected, found);
    const after = isAboveReads ? [] : await this.#readAgain(timestamp);
    for (const [index, { text }] of before.entries()) {
      requireEqual(`${what}, which changes what was read before`, { text }, after[index] as Answer);
    }
  }

  /** Returns what the model answers now to earlier reads as of `timestamp` and later. */
  #readAgain(timestamp: number): Promise<Answer[]> {
    const reads = this.#pastReads.filter(({ asOf }) => asOf >= timestamp);
    return Promise.all(reads.map(({ expect }) => answerOf(expect)));
  }

  async #compareRead(what: string, asOf: number | undefined, expect: () => unknown, ask: Ask): Promise<void> {
    await compare(what, expect, ask);
    if (asOf === undefined) return;
    this.#pastReads.push({ asOf, expect });
    this.#readUpTo = Math.max(this.#readUpTo, asOf);
  }

  #scan(what: string, family: string, scan: ModelScan, asOf?: number) {
    return this.#compareRead(
      what,
      asOf,
      () => this.#model.scan(family, scan, asOf),
      (expected) => rowsOf(this.#store.scan({ ...scan, family, asOf }), expected),
    );
  }

  #history(what: string, family: string, key: Uint8Array, from?: number, to?: number) {
    return compare(
      what,
      () => this.#model.history(family, key, from, to),
      (expected) => entriesOf(this.#store.history(key, { family, from, to }), expected),
    );
  }

  /** The timestamp that a past time stands for now: never in the future, never negative. */
  #time(at: PastTime | undefined): number | undefined {
    const { commits, lastTimestamp } = this.#model;
    const commit = at === undefined ? undefined : commits[at.commit % commits.length];
    if (at === undefined || commit === undefined) return undefined;
    return Math.min(commit.timestamp + at.offset, lastTimestamp);
  }

  #snapshot(index: number): OpenSnapshot | undefined {
    return this.#snapshots[index % this.#snapshots.length];
  }
}

/** Asks the store, knowing how many rows or entries the model has for it. */
type Ask = (expected: number) => Promise<unknown>;

async function compare(what: string, expect: () => unknown, ask: Ask): Promise<void> {
  let count = 0;
  const expected = await answerOf(() => {
    const answer = expect();
    if (Array.isArray(answer)) count = answer.length;
    return answer;
  });
  requireEqual(what, expected, await answerOf(() => ask(count)));
}

function compareScan(what: string, snapshot: OpenSnapshot, family: string, scan: ModelScan): Promise<void> {
  return compare(
    what,
    () => snapshot.model.scan(family, scan),
    (expected) => rowsOf(snapshot.store.scan({ ...scan, family }), expected),
  );
}

function requireEqual(what: string, expected: Answer, found: Answer): void {
  if (expected.text === found.text) return;
  const message = `store and model disagree at ${what}\n  expected ${expected.text}\n  found    ${found.text}`;
  throw new Error(message, { cause: found.cause });
}

/** Something that must succeed; what it returns does not matter. */
function perform(what: string, effect: () => Promise<unknown>): Promise<void> {
  return compare(
    what,
    () => undefined,
    () => discard(effect()),
  );
}

// A store may tell more than is compared.
function rowsOf(rows: AsyncIterable<ModelRow>, expected: number): Promise<object[]> {
  return collect(rows, expected, ({ key, value, timestamp }) => ({ key, value, timestamp }));
}

function entriesOf(entries: AsyncIterable<ModelHistoryEntry>, expected: number): Promise<object[]> {
  return collect(entries, expected, ({ timestamp, kind, value }) => ({ timestamp, kind, value }));
}

async function collect<T>(
  items: AsyncIterable<T>,
  expected: number,
  shown: (item: T) => object,
): Promise<object[]> {
  const collected: object[] = [];
  for await (const item of items) if (collected.push(shown(item)) >= expected + SURPLUS_MAX) break;
  return collected;
}

async function discard(effect: Promise<unknown>): Promise<void> {
  await effect;
}
