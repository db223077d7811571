import { ClorthoError, seededRandom } from '@clortho/base';
import type { Register } from '@clortho/registers';
import { describe, expect, it } from 'vitest';
import type { ManifestContext } from '../src/manifest-context.ts';
import { mintToken, prepareChange, prepareSeal } from '../src/prepare-change.ts';
import { segmentKey } from '../src/segment.ts';
import { headKey, loadState, type ShardState } from '../src/shard-state.ts';
import { editOf, entryOf, fileId, referenceOf, STORE } from './support/entries.ts';
import { commit, createShards, memoryContext } from './support/store.ts';

async function newShard(): Promise<{ context: ManifestContext; state: ShardState }> {
  const context = memoryContext();
  const [state] = (await createShards(context.registers)) as [ShardState];
  return { context, state };
}

async function withFullTail(context: ManifestContext, state: ShardState): Promise<ShardState> {
  let last = state;
  while (last.head.tail.length < 16) last = await commit(context, last, editOf(last.head.version, []));
  return last;
}

describe('preparing a change', () => {
  it('leaves the state and the registers as they were', async () => {
    const { context, state } = await newShard();
    const before = structuredClone(state.head);
    const prepared = await prepareChange(context, state, editOf(1, [entryOf(1)]), { epoch: 4 });
    expect(prepared).toMatchObject({ shard: 0, expect: 1, token: 'token-1' });
    expect(prepared.next.head).toMatchObject({ version: 2, epoch: 4 });
    expect(prepared.next.headBytes).toBe(prepared.value.length);
    expect(state.head).toEqual(before);
    expect(context.registers.counters.swaps).toBe(1);
  });

  it.each<[string, object, object, object]>([
    ['a fraction of a timestamp', { timestamp: 1.5 }, {}, {}],
    ['statistics that are no bytes', {}, { statistics: { count: 2 } }, {}],
    ['statistics under half a character', {}, { statistics: { '\ud800': Uint8Array.of(1) } }, {}],
    ['a token that would come back as another', { token: '\ufefftoken' }, {}, {}],
    ['a file without blocks', {}, { blocks: undefined }, {}],
    ['a family by its name', {}, { family: 'users' }, {}],
    ['a horizon of a name', {}, {}, { horizons: { users: 0 } }],
    ['no state', {}, {}, { state: undefined }],
  ])('refuses %s, with which nobody could read the shard again', async (_, edit, file, patch) => {
    const { context, state } = await newShard();
    const change = { ...editOf(1, [{ ...entryOf(1), ...file }]), ...edit };
    await expect(prepareChange(context, state, change, patch)).rejects.toMatchObject({
      code: 'CLORTHO_INVALID',
    });
  });

  it('raises the floor of garbage although no object can be written, as long as the tail has room', async () => {
    const { context, state } = await newShard();
    let last = await withFullTail(context, state);
    const put = (): Promise<never> =>
      Promise.reject(new ClorthoError('CLORTHO_UNAVAILABLE', 'the disk is full'));
    const full = { ...context, objects: Object.assign(Object.create(context.objects), { put }) };
    const empty = (number: number) => ({ ...editOf(number, []), timestamp: 0 });
    await expect(prepareChange(full, last, empty(20), { epoch: 1 })).rejects.toThrow('the disk is full');
    const raise = async (): Promise<void> => {
      for (let number = 20; ; number += 1)
        last = await commit(full, last, empty(number), { gcFloor: fileId(number) });
    };
    await expect(raise()).rejects.toThrow('the disk is full');
    expect([last.head.tail.length > 200, last.headBytes < 11_000]).toEqual([true, true]);
    expect((await commit(context, last, empty(9999))).head.tail).toHaveLength(1);
  });

  it('takes new files at or above the floor of garbage only, but moves older ones', async () => {
    const { context, state } = await newShard();
    const old = await commit(context, state, editOf(1, [entryOf(5)]));
    const floored = await commit(context, old, editOf(2, []), { gcFloor: fileId(10) });
    await expect(prepareChange(context, floored, editOf(3, [entryOf(9)]), {})).rejects.toMatchObject({
      code: 'CLORTHO_CONFLICT',
    });
    const atFloor = await prepareChange(context, floored, editOf(3, [entryOf(10)]), {});
    expect(atFloor.next.files.get(0)?.delta).toHaveLength(2);
    const edit = editOf(3, [entryOf(5, { level: 1 })], [referenceOf(entryOf(5))]);
    const moved = await prepareChange(context, floored, edit, {});
    expect(moved.next.files.get(0)?.delta[0]?.level).toBe(1);
  });

  it('carries the content of files for as long as they are there', async () => {
    const { context, state } = await newShard();
    const content = new Uint8Array(30_000).fill(7);
    const small = entryOf(1, { content });
    const one = await commit(context, state, editOf(1, [small]));
    const two = await commit(context, one, editOf(2, [entryOf(2, { content })]));
    expect(two.headBytes).toBeGreaterThan(60_000);
    expect(two.head.segments).toEqual([]);
    const clipped = entryOf(1, { content, upper: Uint8Array.of(97, 5) });
    const three = await commit(context, two, editOf(3, [clipped], [referenceOf(small)]));
    expect(three.headBytes).toBeLessThan(61_000);
    const merged = await commit(
      context,
      three,
      editOf(4, [entryOf(3)], [referenceOf(small), referenceOf(entryOf(2))]),
    );
    expect(merged.headBytes).toBeLessThan(1000);
    expect(context.objects.counters.puts).toBe(0);
    for (const known of [undefined, one, two, three]) {
      const [register] = await context.registers.read([headKey(0)]);
      const loaded = await loadState(
        context,
        { store: STORE, shard: 0 },
        (register as Register).value,
        known,
      );
      expect(loaded.files).toEqual(merged.files);
    }
  });

  it('folds an edit with several parts of a file that has content', async () => {
    const { context, state } = await newShard();
    const content = new Uint8Array(30_000);
    const small = entryOf(1, { content });
    const one = await commit(context, state, editOf(1, [small]));
    const middle = Uint8Array.of(97, 5);
    const parts = [entryOf(1, { content, upper: middle }), entryOf(1, { content, lower: middle })];
    const cut = await commit(context, one, editOf(2, parts, [referenceOf(small)]));
    expect(cut.files.get(0)?.delta).toHaveLength(2);
    expect(cut.headBytes).toBeLessThan(1000);
  });

  it('folds the tail before contents fill the register, and leaves none in a sealed head', async () => {
    const { context, state } = await newShard();
    const content = new Uint8Array(100_000);
    let last = state;
    for (let number = 1; number <= 3; number += 1)
      last = await commit(context, last, editOf(number, [entryOf(number, { content })]));
    expect(last.head.segments).toHaveLength(1);
    expect(last.head.tail).toHaveLength(1);
    expect(prepareSeal(last, 'sealed').value.length).toBeLessThan(1000);
  });

  it('names checkpoint segments above the floor of garbage, whatever the clock says', async () => {
    const { context, state } = await newShard();
    const future = fileId(10 ** 12);
    const full = await withFullTail(
      context,
      await commit(context, state, editOf(1, []), { gcFloor: future }),
    );
    const { next } = await prepareChange(context, full, editOf(2, []), {});
    expect((next.head.segments[0]?.id as string) > future).toBe(true);
  });

  it('refuses edits that do not fit the files, before it uploads anything', async () => {
    const { context, state } = await newShard();
    const full = await withFullTail(context, state);
    const edit = editOf(2, [], [referenceOf(entryOf(1))]);
    await expect(prepareChange(context, full, edit, {})).rejects.toMatchObject({ code: 'CLORTHO_CORRUPT' });
    expect(context.objects.counters.puts).toBe(0);
  });

  it('refuses a sealed shard as a conflict: its keys are elsewhere', async () => {
    const { context, state } = await newShard();
    const sealed = await commit(context, state, editOf(1, []), { state: 'sealed' });
    await expect(prepareChange(context, sealed, editOf(2, []), {})).rejects.toMatchObject({
      code: 'CLORTHO_CONFLICT',
    });
  });

  it('tells a state that fell behind the garbage collection from a damaged store', async () => {
    const { context, state } = await newShard();
    let last = await withFullTail(context, state);
    last = await withFullTail(context, await commit(context, last, editOf(20, [])));
    const keys = last.head.segments.map(({ id }) => segmentKey(id));
    await context.objects.delete(keys);
    const prepare = (): Promise<unknown> => prepareChange(context, last, editOf(99, []), {});
    await expect(prepare()).rejects.toMatchObject({ code: 'CLORTHO_CORRUPT' });
    const { registers } = context;
    const moved = {
      ...registers,
      read: async (names: readonly string[]) =>
        (await registers.read(names)).map(
          (register) => register && { ...register, version: register.version + 1 },
        ),
    };
    const behind = prepareChange({ ...context, registers: moved }, last, editOf(99, []), {});
    await expect(behind).rejects.toMatchObject({ code: 'CLORTHO_CONFLICT' });
  });
});

describe('tokens', () => {
  it('are short and do not repeat', () => {
    const random = seededRandom(1);
    const tokens = Array.from({ length: 10_000 }, () => mintToken(random));
    expect(new Set(tokens).size).toBe(tokens.length);
    expect(new Set(tokens.map((token) => token.length))).toEqual(new Set([21]));
  });
});
