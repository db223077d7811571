/** Folds that changes do not wait for: when one begins, who names its segment, and who must not. */
import { abortable, ClorthoError, idAtTime, systemClock } from '@clortho/base';
import type { ObjectStore } from '@clortho/object-store';
import { expect, it } from 'vitest';
import { BackgroundFolds } from '../src/background-folds.ts';
import type { Edit } from '../src/edit.ts';
import { TAIL_BYTES_MAX } from '../src/fold.ts';
import type { HeadPatch } from '../src/head.ts';
import type { ManifestContext } from '../src/manifest-context.ts';
import { prepareChange } from '../src/prepare-change.ts';
import { allFiles } from '../src/shard-files.ts';
import { loadState, type ShardState } from '../src/shard-state.ts';
import { swapHeads } from '../src/swap-heads.ts';
import { editOf, entryOf, STORE } from './support/entries.ts';
import { commit, createShards, headBytes, memoryContext } from './support/store.ts';

/** A shard and a process whose puts end when they are let; `plain` is another one, without folds of its own. */
class Rig {
  readonly plain = memoryContext();
  readonly folds = new BackgroundFolds();
  readonly context: ManifestContext;
  readonly puts: { readonly end: () => void; readonly fail: (error: Error) => void }[] = [];
  state!: ShardState;
  #edits = 0;

  constructor() {
    const { objects } = this.plain;
    const put: ObjectStore['put'] = async (key, bytes, options) => {
      await abortable(new Promise<void>((end, fail) => this.puts.push({ end, fail })), options?.signal);
      await objects.put(key, bytes);
    };
    const slow = { put, get: objects.get.bind(objects) } as ObjectStore;
    this.context = { ...this.plain, objects: slow, tailEditsMax: 4, folds: this.folds };
  }

  /** Returns one with a full tail. */
  static async full(): Promise<Rig> {
    const rig = new Rig();
    [rig.state] = (await createShards(rig.plain.registers)) as [ShardState];
    await rig.add(3);
    return rig;
  }

  edit(files = 1): Edit {
    this.#edits += 1;
    const { context, state } = this;
    const entries = Array.from({ length: files }, () =>
      entryOf(0, { id: context.ids.mint(state.head.gcFloor) }),
    );
    return editOf(this.#edits, entries);
  }

  async add(count = 1, context = this.context, patch: HeadPatch = {}): Promise<void> {
    for (let index = 0; index < count; index += 1)
      this.state = await commit(context, this.state, this.edit(), patch);
  }

  /** Ends the n-th put, which must have begun by now. */
  async end(index: number): Promise<void> {
    await systemClock.sleep(0);
    expect(this.puts).toHaveLength(index + 1);
    this.puts[index]?.end();
    await systemClock.sleep(0);
  }

  /** Checks the versions at which the segments end, and that a new process finds the files of the state. */
  async expectSegments(...ends: number[]): Promise<void> {
    const { registers } = this.plain;
    const loaded = await loadState(
      this.plain,
      { store: STORE, shard: 0 },
      await headBytes(registers),
      undefined,
    );
    expect(loaded.head.segments.map(({ to }) => to)).toEqual(ends);
    const idsOf = ({ files }: ShardState): string[] => [...allFiles(files)].map(({ id }) => id).sort();
    expect(idsOf(loaded)).toEqual(idsOf(this.state));
    for (const [id, files] of this.state.folded) expect(files).toEqual(loaded.folded.get(id));
  }
}

it('changes go on beside a fold, and the first one after it names its segment', async () => {
  const rig = await Rig.full();
  await rig.add(2);
  await rig.expectSegments();
  await rig.end(0);
  await rig.add();
  await rig.expectSegments(4);
  expect([rig.state.head.tail.length, rig.puts.length]).toEqual([3, 1]);
});

it('they wait for it where the tail is twice as long, and the next fold begins', async () => {
  const rig = await Rig.full();
  await rig.add(4);
  const waiting = rig.add();
  await systemClock.sleep(0);
  expect(rig.state.head.tail).toHaveLength(8);
  await rig.end(0);
  await waiting;
  await rig.expectSegments(4);
  await rig.end(1);
  await rig.add();
  await rig.expectSegments(8);
});

it('or half as large again as it may be', async () => {
  const rig = await Rig.full();
  const context = { ...rig.context, tailEditsMax: 1000 };
  let largest = 0;
  const adding = (async () => {
    for (; rig.state.head.segments.length === 0; await rig.add(1, context))
      largest = Math.max(largest, rig.state.headBytes);
  })();
  await systemClock.sleep(50);
  await rig.end(0);
  await adding;
  expect(largest / TAIL_BYTES_MAX).toBeCloseTo(1.5, 1);
});

it('a lost race does not spoil the segment', async () => {
  const rig = await Rig.full();
  await rig.add();
  await rig.end(0);
  const late = await prepareChange(rig.context, rig.state, rig.edit(), {});
  await rig.add(1, rig.plain);
  expect(await swapHeads(rig.context, [late])).toBe('lost');
  await rig.add();
  await rig.expectSegments(4);
  expect(rig.puts).toHaveLength(1);
});

it('who has lost a race tries again without folding, as long as there is room', async () => {
  const rig = await Rig.full();
  const guest = { ...rig.plain, tailEditsMax: 4, folds: new BackgroundFolds() };
  const loseAndRetry = async (): Promise<void> => {
    const late = await prepareChange(guest, rig.state, rig.edit(), {});
    await rig.add();
    expect(await swapHeads(guest, [late])).toBe('lost');
    await rig.add(1, guest);
  };
  await loseAndRetry();
  await rig.expectSegments();
  await rig.add();
  await loseAndRetry();
  await rig.expectSegments(8);
});

it('a follower that has seen every change knows the files after the segment', async () => {
  const rig = await Rig.full();
  const { objects, registers } = rig.plain;
  let follower: ShardState | undefined;
  for (let change = 0; change < 40; change += 1) {
    await rig.add();
    if (change % 3 === 2) rig.puts.at(-1)?.end();
    await systemClock.sleep(0);
    const { gets } = objects.counters;
    follower = await loadState(rig.plain, { store: STORE, shard: 0 }, await headBytes(registers), follower);
    expect(objects.counters.gets).toBe(gets);
    expect(follower.folded).toEqual(rig.state.folded);
  }
  expect(follower?.folded.size).toBeGreaterThan(1);
});

it('a segment below the floor of garbage is not named', async () => {
  const rig = await Rig.full();
  await rig.add();
  await rig.end(0);
  await rig.add(1, rig.plain, { gcFloor: idAtTime(2 ** 45) });
  await Promise.all([rig.add(), rig.end(1)]);
  await rig.expectSegments(6);
});

it('nor is one that follows a segment which was never named, though another one ends at the same version', async () => {
  const rig = await Rig.full();
  const other = { ...rig.context, objects: rig.plain.objects, folds: new BackgroundFolds() };
  other.folds.note(0, rig.state.head.tail.at(-1)?.token ?? '');
  await prepareChange(other, rig.state, rig.edit(), {});
  await rig.add(4);
  await rig.end(0);
  // Begins the second fold, and loses to a change that names the other's first one.
  await prepareChange(rig.context, rig.state, rig.edit(), {});
  await rig.end(1);
  await rig.add(1, { ...other, tailEditsMax: 5 });
  expect(rig.state.head.segments.map(({ to }) => to)).toEqual([4]);
  expect(rig.folds.of(rig.state.head)).toBeUndefined();
});

it('nor is one named by a state from before its end', async () => {
  const rig = await Rig.full();
  const older = rig.state;
  await rig.add(1, rig.plain);
  rig.folds.note(0, rig.state.head.tail.at(-1)?.token ?? '');
  await rig.add();
  expect(rig.folds.of(rig.state.head)).toBeDefined();
  expect(rig.folds.of(older.head)).toBeUndefined();
});

it('the change after a fold that failed folds again, and is told why it cannot', async () => {
  const rig = await Rig.full();
  await rig.add();
  const full = new ClorthoError('CLORTHO_UNAVAILABLE', 'the disk is full');
  rig.puts[0]?.fail(full);
  await systemClock.sleep(0);
  const failing = rig.add();
  await systemClock.sleep(0);
  rig.puts[1]?.fail(full);
  await expect(failing).rejects.toBe(full);
  await Promise.all([rig.add(), rig.end(2)]);
  await rig.expectSegments(5);
});

it.each<[string, (rig: Rig) => Promise<Edit>]>([
  ['comes after that of another process', (rig) => rig.add(1, rig.plain).then(() => rig.edit())],
  ['adds no file', async (rig) => rig.edit(0)],
  ['comes after the end', (rig) => rig.folds.close().then(() => rig.edit())],
])('a change that %s folds by itself', async (_, editIn) => {
  const rig = await Rig.full();
  const edit = await editIn(rig);
  const [{ next }] = await Promise.all([prepareChange(rig.context, rig.state, edit, {}), rig.end(0)]);
  expect(next.head.tail).toEqual([edit]);
});

it('closing ends a fold that is under way', async () => {
  const rig = await Rig.full();
  await rig.add();
  await rig.folds.close();
  expect(rig.folds.of(rig.state.head)?.isOver).toBe(true);
  expect(rig.plain.objects.counters.puts).toBe(0);
});
