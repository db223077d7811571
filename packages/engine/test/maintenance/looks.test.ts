/** What compaction looks at: after a change only where something changed, later where time has brought something due. */
import { systemClock } from '@clortho/base';
import type { FamilyFiles, FileEntry, ShardState } from '@clortho/manifest';
import { memoryRegisterStore } from '@clortho/registers';
import { type VirtualClock, virtualClock } from '@clortho/testkit';
import { afterEach, beforeEach, describe, expect, it } from 'vitest';
import type { Family } from '../../src/catalog/family.ts';
import { HeadRoom } from '../../src/commit/head-room.ts';
import { Compactor, type CompactorContext } from '../../src/maintenance/compactor.ts';
import type { StoreView } from '../../src/view/store-view.ts';

const SHARDS = 20;
const WINDOW_MS = 1000;
const kv = { kind: 'kv', ttlMs: 0, keepMs: 0, keepSince: 0, keepVersions: 0, windowMs: 0 };
const log = { ...kv, kind: 'log', windowMs: WINDOW_MS, retainMs: 0, retainBytes: 0 };

/** The names of places whose files were asked for. */
let looks: string[];
/** How often something was due: what is held is asked for then, and here it is everything. */
let dues: number;
let clock: VirtualClock;
let compactor: Compactor;
let families: Family[];
let view: StoreView;
let wake: () => void;

function familyOf(number: number, record: object): Family {
  return { record: { number, name: `${number}`, ...record } } as unknown as Family;
}

/** Returns files that tell when they are looked at. */
function filesOf(name: string, delta: readonly Partial<FileEntry>[]): FamilyFiles {
  const entries = delta.map((file, index) => ({
    id: `${name}-${index}`,
    tier: 'delta',
    level: 0,
    bytes: 10,
    lower: new Uint8Array(),
    rangeDeletes: 0,
    deletes: 0,
    merges: 0,
    minTimestamp: file.run,
    ...file,
  }));
  return {
    get delta() {
      looks.push(name);
      return entries as unknown as FileEntry[];
    },
    current: [],
    history: [],
  };
}

function stateOf(shard: number, upper: number, trees: readonly FamilyFiles[]): ShardState {
  const files = new Map(trees.map((tree, number) => [number, tree]));
  return { head: { shard, upper, horizons: {} }, files } as unknown as ShardState;
}

/** Lets compaction come to rest and returns the places that it looked at. */
async function lookedAt(change: () => void | Promise<void>): Promise<string[]> {
  looks = [];
  await change();
  for (let turn = 0; turn < 3 * SHARDS; turn += 1) await systemClock.sleep(0);
  return [...new Set(looks)];
}

function replace(shard: number, state: ShardState): void {
  view = { ...view, shards: view.shards.map((known) => (known.head.shard === shard ? state : known)) };
  wake();
}

beforeEach(async () => {
  [looks, dues, clock] = [[], 0, virtualClock()];
  families = [familyOf(0, kv), familyOf(1, log)];
  const shards = Array.from({ length: SHARDS }, (_, shard) =>
    stateOf(shard, 100, [
      filesOf(`kv ${shard}`, [{ run: 100 }]),
      filesOf(`log ${shard}`, [{ run: 100 }, { run: 99 }]),
    ]),
  );
  view = { map: { splits: [], shards: shards.map(({ head }) => head.shard) }, shards };
  const keeper = {
    get view() {
      return view;
    },
    onChange: (listener: () => void) => (wake = listener),
  };
  const catalog = {
    get families() {
      return [...families];
    },
  };
  const held = {
    read: () => {
      dues += 1;
      return Promise.resolve({ everything: true, pins: [] });
    },
  };
  const heads = new HeadRoom(memoryRegisterStore(), 0);
  const tables = { blocks: { isShort: false } };
  const context = { manifest: { clock }, keeper, catalog, held, heads, tables, tuning: { threads: 0 } };
  compactor = new Compactor(context as unknown as CompactorContext);
  compactor.start();
  expect(await lookedAt(() => wake())).toHaveLength(2 * SHARDS);
});

afterEach(async () => {
  await compactor.close();
  expect(clock.pending).toBe(0);
});

describe('compaction looks', () => {
  it('at no place twice, and after a commit at what it changed', async () => {
    expect(await lookedAt(() => wake())).toEqual([]);
    const files = view.shards[3]?.files.get(1) as FamilyFiles;
    const committed = stateOf(3, 101, [filesOf('committed', [{ run: 101 }, { run: 100 }]), files]);
    expect(await lookedAt(() => replace(3, committed))).toEqual(['committed']);
    expect(await lookedAt(() => wake())).toEqual([]);
    expect(dues).toBe(0);
  });

  it('at a log again when its window closes', async () => {
    const files = view.shards[3]?.files;
    const trees = [files?.get(0), files?.get(1)] as FamilyFiles[];
    expect(await lookedAt(() => replace(3, stateOf(3, WINDOW_MS * 1000 - 1, trees)))).toEqual([]);
    expect(await lookedAt(() => replace(3, stateOf(3, WINDOW_MS * 1000, trees)))).toEqual(['log 3']);
    expect(dues).toBeGreaterThan(0);
  });

  it('at files of a family that it did not know', async () => {
    const files = view.shards[3]?.files;
    const trees = [files?.get(0), files?.get(1), filesOf('other', [{ run: 101 }])] as FamilyFiles[];
    expect(await lookedAt(() => replace(3, stateOf(3, 101, trees)))).toEqual([]);
    families.push(familyOf(2, kv));
    expect(await lookedAt(() => wake())).toEqual(['other']);
  });

  it('at shards that a shard was split into', async () => {
    const trees = [filesOf('left', [{ run: 100 }]), filesOf('right', [{ run: 100 }])] as const;
    const [left, right] = trees.map((tree, index) => stateOf(SHARDS + index, 100, [tree])) as [
      ShardState,
      ShardState,
    ];
    const split = (): void => {
      const shards = [left, right, ...view.shards.slice(1)];
      view = { map: { splits: [], shards: shards.map(({ head }) => head.shard) }, shards };
      wake();
    };
    expect(await lookedAt(split)).toEqual(['left', 'right']);
  });

  it('at each shard when it has rested for a second, though nothing else happens', async () => {
    await clock.advance(500);
    const committed = stateOf(3, 101, [filesOf('committed', [{ run: 101 }])]);
    expect(await lookedAt(() => replace(3, committed))).toEqual(['committed']);
    const others = await lookedAt(() => clock.advance(900));
    expect(others).toHaveLength(SHARDS - 1);
    expect(await lookedAt(() => clock.advance(200))).toEqual(['committed']);
  });

  it('at what rests ever more seldom, however often it is woken, until something is due', async () => {
    const halfSecond = async (): Promise<void> => {
      wake();
      await clock.advance(500);
    };
    const times: number[] = [];
    for (let ms = 500; ms < 30_000; ms += 500) if ((await lookedAt(halfSecond)).length > 0) times.push(ms);
    expect(times).toEqual([1000, 2000, 4000, 8000, 16_000]);
    expect(dues).toBe(0);
    await clock.advance(3000);
    expect(dues).toBeGreaterThan(0);
  });
});
