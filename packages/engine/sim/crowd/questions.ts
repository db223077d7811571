/** Reads as they are drawn: how the store is asked, and what the model answers. */
import { compareBytes, decodeUtf8 } from '@clortho/base';
import {
  type HistoryEntry,
  type MinMax,
  NOT_RESIDENT,
  type Prune,
  type ReadOptions,
  type Scan,
  type Store,
} from '@clortho/engine';
import type { ModelHistoryEntry, ModelRow, ModelScan, ModelSnapshot } from '@clortho/testkit';
import { between, isHeads, pick } from '../commit/draw.ts';
import type { FamilyName, ReadKind } from './scenario.ts';
import type { World } from './world.ts';

/** Values begin with a byte from 0 to this. */
export const FIRST_BYTE_MAX = 3;

/** What an answer is made of. It is looked at when the run is over: bytes that the caller owns must not have changed by then. */
export type Answer = readonly (Uint8Array | number | undefined)[];

/** See the module. */
export interface Question {
  readonly text: string;
  /** `undefined` is no answer. */
  ask(store: Store, options: ReadOptions): Promise<Answer | undefined>;
  /** Returns the answer in a state of the model. */
  answerIn(state: ModelSnapshot): Answer;
}

/** Returns a question of a kind; a history begins at `asOf`. */
export function drawQuestion(world: World, kind: ReadKind, family: FamilyName, asOf: number): Question {
  if (kind === 'get' || kind === 'peek') return ofKey(world, kind, family);
  if (kind === 'getMany') return ofKeys(world, family);
  return kind === 'history' ? ofHistory(world, family, asOf) : ofRange(world, kind, family);
}

/** Returns rows as an answer. */
export function answerOf(rows: readonly ModelRow[]): Answer {
  return rows.flatMap(({ key, value, timestamp }) => [key, value, timestamp]);
}

function ofKey(world: World, kind: 'get' | 'peek', family: FamilyName): Question {
  // A few keys are asked for again and again.
  const key = isHeads(world.random) ? world.key() : world.key(between(world.random, 0, 3));
  return {
    text: `${kind} ${textOf(key)}`,
    async ask(store, options) {
      const value = kind === 'get' ? await store.get(key, options) : store.peek(key, { family });
      return value === NOT_RESIDENT ? undefined : [value];
    },
    answerIn: (state) => [state.get(family, key)],
  };
}

function ofKeys(world: World, family: FamilyName): Question {
  const keys = Array.from({ length: between(world.random, 1, 20) }, () => world.key());
  return {
    text: `getMany ${keys.map(textOf).join()}`,
    ask: (store, options) => store.getMany(keys, options),
    answerIn: (state) => keys.map((key) => state.get(family, key)),
  };
}

function ofHistory(world: World, family: FamilyName, from: number): Question {
  const key = world.key();
  const to = world.model.lastTimestamp + 1;
  const listed = (entries: readonly (HistoryEntry | ModelHistoryEntry)[]): Answer =>
    entries.flatMap(({ timestamp, value }) => [timestamp, value]);
  return {
    text: `history ${textOf(key)} to=${to}`,
    async ask(store, { signal, atLeast }) {
      const entries: HistoryEntry[] = [];
      for await (const entry of store.history(key, { family, from, to, signal, atLeast }))
        entries.push(entry);
      // A delete at the very horizon is not listed.
      return from > world.horizon ? listed(entries) : undefined;
    },
    answerIn: () => listed(world.model.history(family, key, from, to)),
  };
}

function ofRange(world: World, kind: ReadKind, family: FamilyName): Question {
  const { random } = world;
  const [low, high] = [world.key(), world.key()].sort(compareBytes);
  const range: ModelScan = {
    gte: pick(random, [low, low, undefined]),
    lt: pick(random, [high, undefined]),
    reverse: isHeads(random),
  };
  const limit = pick(random, [1, 3, 50, undefined]);
  const taken = pick(random, [limit, limit, 2]) ?? Number.POSITIVE_INFINITY;
  const firstByte = kind === 'pruned' ? between(random, 0, FIRST_BYTE_MAX) : undefined;
  const prune = firstByte === undefined ? undefined : beginningWith(firstByte);
  // Long enough, at times, for its files to be merged and collected.
  const restsAt = pick(random, [0, 1, 2]);
  const rowsOf = async (source: Pick<Store, 'scan'>, options: ReadOptions): Promise<Answer> => {
    const scan = source.scan({ ...options, ...range, limit, prune });
    const rows: ModelRow[] = [];
    for await (const row of kind === 'chunks' ? rowsOfChunks(scan, isHeads(random)) : scan) {
      if (rows.push(row) === taken) break;
      if (rows.length === restsAt) await world.rest(pick(random, [1, 40]));
    }
    return answerOf(rows);
  };
  return {
    text: `${kind} from ${textOf(range.gte)} to ${textOf(range.lt)} reverse=${range.reverse} limit=${limit}`,
    async ask(store, options) {
      if (kind !== 'snapshot') return rowsOf(store, options);
      const { signal } = options;
      await using snapshot = await store.snapshot({ signal });
      await world.rest(10);
      return await rowsOf(snapshot, { family, signal });
    },
    answerIn(state) {
      const rows = state
        .scan(family, range)
        .filter(({ value }) => firstByte === undefined || value[0] === firstByte);
      return answerOf(rows.slice(0, limit).slice(0, taken));
    },
  };
}

function beginningWith(byte: number): Prune {
  return {
    mayMatch: (known) => {
      const range = known['first'] as MinMax | undefined;
      return range === undefined || (range.min <= byte && byte <= range.max);
    },
    where: ({ value }) => value[0] === byte,
  };
}

async function* rowsOfChunks(scan: Scan, reuse: boolean): AsyncGenerator<ModelRow> {
  const kept = (bytes: Uint8Array): Uint8Array => (reuse ? bytes.slice() : bytes);
  for await (const chunk of scan.chunks({ reuse })) {
    for (let row = 0; row < chunk.length; row += 1)
      yield {
        key: kept(chunk.key(row)),
        value: kept(chunk.value(row)),
        timestamp: chunk.timestamps[row] as number,
      };
  }
}

function textOf(key: Uint8Array | undefined): string {
  return key === undefined ? 'any' : decodeUtf8(key.subarray(-3));
}
