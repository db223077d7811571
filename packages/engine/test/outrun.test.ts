/** Reads that lose what they need again and again to others who replace it: the store is not corrupt for that. */
import { virtualClock } from '@clortho/testkit';
import { describe, expect, it } from 'vitest';
import { type OpenOptions, open, type Store, type StoreEvent } from '../src/index.ts';
import { codeOf, text } from './support/answers.ts';
import { hookedObjects, hookedRegisters, newBackends, objectKeys } from './support/backends.ts';

const EPOCH_MICROS = 1_700_000_000_000_000;
/** So often a read starts over. */
const RESTARTS = 8;

/** Returns a writer, and a reader before whose requests for files `race.before` is called. */
async function newRace() {
  const clock = virtualClock({ epochMicros: EPOCH_MICROS });
  const backends = newBackends();
  const options: OpenOptions = {
    ...backends,
    clock,
    compaction: 'manual',
    refreshMs: 1e9,
    tuning: { threads: 0, headFileBytes: 0, tailEdits: 2 },
  };
  const writer = await open('memory:', options);
  const replaceFiles = async (): Promise<void> => {
    // New keys on both sides: all rows stay in one file, and there is no history.
    await writer.write(['j', 'l'].map((side) => ({ type: 'put', key: `${side}${clock.now()}`, value: 'v' })));
    await writer.compact();
    for (let pass = 0; pass < 2; pass += 1) {
      await clock.advance(1000);
      await writer.gc();
    }
  };
  await writer.put('k', 'v');
  await replaceFiles();
  const events: StoreEvent[] = [];
  const race = { before: async (_key: string): Promise<unknown> => undefined };
  const objects = hookedObjects(backends.objects, (_, key) => key.startsWith('sst/') && race.before(key));
  const reader = await open('memory:', { ...options, objects, onEvent: (event) => events.push(event) });
  const close = () => Promise.all([writer.close(), reader.close()]).then(() => undefined);
  return {
    backends,
    options,
    writer,
    reader,
    race,
    events,
    replaceFiles,
    [Symbol.asyncDispose]: close,
  };
}

describe.each<[string, (store: Store) => Promise<unknown>]>([
  ['get', (store) => store.get('k')],
  ['getMany', (store) => store.getMany(['k'])],
  ['scan', (store) => store.scan({ prefix: 'k' }).next()],
  ['history', (store) => store.history('k').next()],
  ['warm', (store) => store.warm()],
])('%s', (_, read) => {
  /** Has the files of the read replaced so many times; then `last` comes before its request. */
  async function lose(times: number, last: 'replaced' | 'deleted') {
    await using scene = await newRace();
    let left = times;
    let turn: Promise<unknown> = Promise.resolve();
    const take = async (key: string): Promise<void> => {
      if ((await scene.backends.objects.head(key)) === undefined || left < 0) return;
      left -= 1;
      await (left < 0 && last === 'deleted' ? scene.backends.objects.delete([key]) : scene.replaceFiles());
    };
    scene.race.before = (key) => (turn = turn.then(() => take(key)));
    const code = await read(scene.reader).then(
      () => undefined,
      (error: { code: string }) => error.code,
    );
    return { code, events: scene.events.map(({ type }) => type) };
  }

  it('starts over eight times', async () => {
    expect(await lose(RESTARTS - 1, 'replaced')).toEqual({ code: undefined, events: [] });
  });

  it('then gives up, and does not call the store corrupt', async () => {
    expect(await lose(RESTARTS, 'replaced')).toEqual({ code: 'CLORTHO_UNAVAILABLE', events: [] });
  });

  it('tells of a file that is really lost, also if it is the last one that it tries', async () => {
    expect(await lose(RESTARTS, 'deleted')).toEqual({ code: 'CLORTHO_CORRUPT', events: ['objectLost'] });
  });
});

describe('a refresh', () => {
  it('that finds a shard split every time gives up, and the next one succeeds', async () => {
    await using scene = await newRace();
    let splitsLeft = 0;
    const registers = hookedRegisters(scene.backends.registers, async (call, keys, when) => {
      if (splitsLeft === 0 || call !== 'read' || when !== 'before' || !keys[0]?.endsWith('/head')) return;
      splitsLeft -= 1;
      const { shards } = await scene.writer.stats();
      await scene.writer.splitShard(shards[0]?.shard as number, `a${100 + splitsLeft}`);
    });
    await using reader = await open('memory:', { ...scene.options, registers });
    splitsLeft = 100;
    expect(await codeOf(() => reader.get('k', { atLeast: 'latest' }))).toBe('CLORTHO_UNAVAILABLE');
    splitsLeft = 0;
    expect(text(await reader.get('k', { atLeast: 'latest' }))).toBe('v');
  });

  it('that loses another checkpoint every time gives up', async () => {
    await using scene = await newRace();
    const { objects: inner } = scene.backends;
    let turn: Promise<void> = Promise.resolve();
    const lose = async (key: string): Promise<void> => {
      const newest = (await objectKeys(inner, 'checkpoint')).at(-1);
      while (key === newest && (await inner.head(key)) !== undefined) await scene.replaceFiles();
    };
    const objects = hookedObjects(inner, (_, key) => (turn = turn.then(() => lose(key))));
    expect(await codeOf(() => open('memory:', { ...scene.options, objects }))).toBe('CLORTHO_UNAVAILABLE');
  });

  it('tells of heads that come damaged every time, each in another way', async () => {
    await using scene = await newRace();
    const inner = scene.backends.registers;
    const read: typeof inner.read = async (keys) => {
      await scene.writer.put('k', 'again');
      const found = await inner.read(keys);
      const flip = (byte: number, at: number): number => (at === 40 ? byte ^ 1 : byte);
      return found.map((one) => (one?.key.endsWith('/head') ? { ...one, value: one.value.map(flip) } : one));
    };
    const registers = { ...hookedRegisters(inner, () => undefined), read };
    expect(await codeOf(() => open('memory:', { ...scene.options, registers }))).toBe('CLORTHO_CORRUPT');
  });

  it('tells of a checkpoint that is really lost, although the head moves on', async () => {
    await using scene = await newRace();
    const { objects, registers: inner } = scene.backends;
    // It folds nothing, which would take that checkpoint.
    await using mover = await open('memory:', { ...scene.options, tuning: { threads: 0, tailEdits: 64 } });
    await objects.delete(await objectKeys(objects, 'checkpoint'));
    const registers = hookedRegisters(inner, async (call, keys, when) => {
      if (call !== 'read' || when !== 'before' || !keys[0]?.endsWith('/head')) return;
      await mover.put('k', 'again');
    });
    expect(await codeOf(() => open('memory:', { ...scene.options, registers }))).toBe('CLORTHO_CORRUPT');
  });
});
