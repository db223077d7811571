import * as fc from 'fast-check';
import { describe, expect, it, onTestFinished } from 'vitest';
import {
  type ModelFamily,
  type ModelOperation,
  referenceModel,
  runStoreCommands,
  type StoreCommand,
  type StoreUnderTest,
  storeCommands,
  virtualClock,
} from '../src/index.ts';
import { type Fault, type ModelStoreOptions, modelStore } from './model-store.ts';

const append = (older: Uint8Array, newer: Uint8Array): Uint8Array => Uint8Array.from([...older, ...newer]);
const families: Record<string, ModelFamily> = {
  default: { merge: append },
  events: { kind: 'log' },
  sessions: { ttlMs: 1, merge: append },
};
const splits = [Uint8Array.of(0x61), Uint8Array.of(0xff)];

describe('store commands', () => {
  it('are as long and as large as is asked for, with the settings that fast-check comes with', async () => {
    const settings = fc.readConfigureGlobal();
    onTestFinished(() => fc.configureGlobal(settings));
    fc.resetConfigureGlobal();
    const drawn = await fc.sample(storeCommands({ commandsMax: 80, operationsMax: 40 }), {
      numRuns: 50,
      seed: 1,
    });
    const batches = drawn.flat().flatMap((command) => (command.type === 'write' ? [command.operations] : []));
    expect(Math.max(...drawn.map(({ length }) => length))).toBeGreaterThan(60);
    expect(Math.max(...batches.map(({ length }) => length))).toBe(40);
  });

  it('find nothing wrong with a right store with external time', async () => {
    await fc.assert(
      fc.property(storeCommands({ families }), async (commands) => {
        const model = referenceModel({ families, splits });
        await runStoreCommands(commands, { open: modelStore({ families, splits }), model, time: 'external' });
      }),
      { numRuns: 200 },
    );
  });

  it('find nothing wrong with a right store with clock time', async () => {
    await fc.assert(
      fc.property(storeCommands({ families, advanceMsMax: 2 }), async (commands) => {
        const clock = virtualClock();
        const now = (): number => clock.now();
        await runStoreCommands(commands, {
          open: modelStore({ families, now }),
          model: referenceModel({ families, now }),
          time: 'clock',
          advance: (ms) => clock.advance(ms),
        });
      }),
      { numRuns: 200 },
    );
  });

  it('are of every kind asked for, and of no other', async () => {
    const typesOf = async (arbitrary: fc.Arbitrary<StoreCommand[]>): Promise<string[]> => {
      const drawn = await fc.sample(arbitrary, { numRuns: 200, seed: 1 });
      const types = drawn.flat().map(({ type }) => type);
      return [...new Set(types)].sort();
    };
    expect(await typesOf(storeCommands({ without: ['reopen', 'compact', 'snapshot'] }))).toEqual([
      'get',
      'getMany',
      'history',
      'scan',
      'snapshotClose',
      'snapshotGet',
      'snapshotScan',
      'split',
      'truncate',
      'write',
    ]);
    expect(await typesOf(storeCommands({ advanceMsMax: 1 }))).toHaveLength(14);
  });
});

describe('a difference', () => {
  const key = Uint8Array.of(0x61);
  const write: StoreCommand = {
    type: 'write',
    operations: [{ type: 'put', key, value: Uint8Array.of(1) }],
    stepMicros: 5,
  };

  it('names the command and both answers', async () => {
    const open = modelStore({ fault: () => ({ get: async () => Uint8Array.of(0xbe, 0xef) }) });
    const run = runStoreCommands([write, { type: 'get', family: 'default', key }], {
      open,
      model: referenceModel(),
      time: 'external',
    });
    await expect(run).rejects.toThrow(
      'store and model disagree at command 1: { type: "get", family: "default", key: <61> }\n' +
        '  expected <01>\n' +
        '  found    <beef>',
    );
  });

  it('keeps the error of a store that threw, and closes the store', async () => {
    const broken = new Error('broken');
    let closed = 0;
    const open = modelStore({
      fault: () => ({
        write: () => Promise.reject(broken),
        close: async () => {
          closed += 1;
        },
      }),
    });
    const run = runStoreCommands([write], { open, model: referenceModel(), time: 'external' });
    await expect(run).rejects.toMatchObject({
      message: expect.stringContaining('found    an error without a code: Error: broken'),
      cause: broken,
    });
    expect(closed).toBe(1);
  });

  it('is a commit that changes what was read before, which a store may refuse', async () => {
    const onOtherShard = Uint8Array.of(0x62);
    const commands: StoreCommand[] = [
      write,
      { type: 'get', family: 'default', key: onOtherShard, at: { commit: 0, offset: 0 } },
      { ...write, operations: [{ type: 'put', key: onOtherShard, value: key }], stepMicros: 0 },
    ];
    const sharded = { splits: [onOtherShard] };
    const run = (fault?: Fault): Promise<void> => {
      const open = modelStore({ ...sharded, fault });
      return runStoreCommands(commands, { open, model: referenceModel(sharded), time: 'external' });
    };
    await run();
    const takesAll: Fault = (_, model) => ({
      write: async (operations, { timestamp = 0 } = {}) => {
        model.apply(timestamp, operations);
        return { timestamp };
      },
    });
    await expect(run(takesAll)).rejects.toThrow(
      /command 2: .*, which changes what was read before\n {2}expected undefined\n {2}found {4}<61>/,
    );
  });

  it('is a scan that never ends', async () => {
    const endless: Fault = () => ({
      async *scan() {
        for (;;) yield { key, value: key, timestamp: 5 };
      },
    });
    const run = runStoreCommands([write], {
      open: modelStore({ fault: endless }),
      model: referenceModel(),
      time: 'external',
    });
    await expect(run).rejects.toThrow('disagree at audit: the latest of default');
  });

  it('is a snapshot that does not outlast truncation, whether or not a command reads it', async () => {
    const unpinned: Fault = (store, model) => ({
      async snapshot() {
        const asOf = model.lastTimestamp;
        return { ...(await store.snapshot()), scan: (given) => store.scan({ ...given, asOf }) };
      },
    });
    const commands: StoreCommand[] = [write, { type: 'snapshot' }, write, { type: 'truncate' }];
    const run = runStoreCommands(commands, {
      open: modelStore({ fault: unpinned }),
      model: referenceModel(),
      time: 'external',
    });
    await expect(run).rejects.toThrow(/command 3: .*, after which default in snapshot 0/);
  });

  it('leaves the commands as they were, whatever the store does to them', async () => {
    const commands = structuredClone([write]);
    const open = modelStore({ rewrite: (operations) => (operations as ModelOperation[]).splice(0) });
    await runStoreCommands(commands, { open, model: referenceModel(), time: 'external' });
    expect(commands).toEqual([write]);
  });

  it('is a timestamp that does not move on', async () => {
    const open = modelStore({ fault: () => ({ write: async () => ({ timestamp: 7 }) }) });
    const run = runStoreCommands([write, write], {
      open,
      model: referenceModel(),
      time: 'clock',
      audit: false,
    });
    await expect(run).rejects.toThrow(/command 1: .*\n {2}expected CLORTHO_CONFLICT\n {2}found {4}7/);
  });
});

describe('a caller that overwrites its bytes', () => {
  async function* copies<T>(items: AsyncIterable<T>): AsyncGenerator<T> {
    for await (const item of items) yield structuredClone(item);
  }
  const copying = (store: StoreUnderTest): StoreUnderTest => ({
    ...store,
    write: (operations, given) => store.write(structuredClone(operations), given),
    get: async (key, given) => structuredClone(await store.get(key, given)),
    getMany: async (keys, given) => (await store.getMany(keys, given)).map((value) => value?.slice()),
    scan: (given) => copies(store.scan(structuredClone(given))),
    history: (key, given) => copies(store.history(key.slice(), given)),
  });
  const check = (shared: Fault, overwrite: boolean) =>
    outcomeOf(
      fc.property(storeCommands({ without: ['snapshot', 'split'] }), (commands) => {
        const open = modelStore({
          fault: (store, model) => ({ ...copying(store), ...shared(store, model) }),
        });
        return runStoreCommands(commands, { open, model: referenceModel(), time: 'external', overwrite });
      }),
      { numRuns: 200, endOnFailure: true, seed: 1 },
    );
  const sharing: Record<string, Fault> = {
    'keeps what it was given': (store) => ({ write: (...given) => store.write(...given) }),
    'gives its own value away': (store) => ({ get: (...given) => store.get(...given) }),
    'gives its own rows away': (store) => ({ scan: (given) => store.scan(structuredClone(given)) }),
    'gives its own versions away': (store) => ({
      history: (key, given) => store.history(key.slice(), given),
    }),
    'has one copy for a key that is asked twice': (store) => ({
      getMany: async (...given) => structuredClone(await store.getMany(...given)),
    }),
    'looks at the bounds of a scan late': (store) => ({ scan: (given) => copies(store.scan(given)) }),
  };

  it('finds nothing wrong with a store that copies', async () => {
    expect((await check(() => ({}), true)).errorInstance).toBeNull();
  });

  it.each(Object.entries(sharing))('alone catches a store that %s', async (_, fault) => {
    expect((await check(fault, false)).failed).toBe(false);
    expect(String((await check(fault, true)).errorInstance)).toContain('store and model disagree at ');
  });
});

/** Stores that are wrong in one way each; every one must be told from the model. */
const mutants: Record<string, Omit<ModelStoreOptions, 'families' | 'splits'>> = {
  'reads just below the time asked for': {
    fault: (store) => ({
      get: (key, given) => store.get(key, { ...given, asOf: given?.asOf && given.asOf - 1 }),
    }),
  },
  'ignores the time of a scan': {
    fault: (store) => ({ scan: (given) => store.scan({ ...given, asOf: undefined }) }),
  },
  'deletes the end of a range too': {
    rewrite: (operations) =>
      operations.map((operation) =>
        operation.type === 'deleteRange'
          ? { ...operation, end: Uint8Array.from([...operation.end, 0]) }
          : operation,
      ),
  },
  'deletes with a range what comes after it in the batch': {
    rewrite: (operations) => [
      ...operations.filter(({ type }) => type !== 'deleteRange'),
      ...operations.filter(({ type }) => type === 'deleteRange'),
    ],
  },
  'does not delete with a range what comes before it in the batch': {
    rewrite: (operations) => [
      ...operations.filter(({ type }) => type === 'deleteRange'),
      ...operations.filter(({ type }) => type !== 'deleteRange'),
    ],
  },
  'lets the first operation on a key win': { rewrite: (operations) => [...operations].reverse() },
  'takes a merge for a put': {
    rewrite: (operations) =>
      operations.map((operation) => (operation.type === 'merge' ? { ...operation, type: 'put' } : operation)),
  },
  'loses the second merge on a key in a batch': {
    rewrite: (operations) =>
      operations.filter(
        (operation, index) =>
          operation.type !== 'merge' ||
          !operations.slice(0, index).some((other) => other.type === 'merge' && isSameKey(other, operation)),
      ),
  },
  'ignores the limit of a reverse scan': {
    fault: (store) => ({
      scan: (given) => store.scan(given?.reverse ? { ...given, limit: undefined } : given),
    }),
  },
  'takes an open bound for a closed one': {
    fault: (store) => ({
      scan: (given) =>
        store.scan(given?.gt === undefined ? given : { ...given, gt: undefined, gte: given.gt }),
    }),
  },
  'forgets the duplicates of getMany': {
    fault: (store) => ({
      getMany: (keys, given) =>
        store.getMany(
          [...new Map(keys.map((key) => [Buffer.from(key).toString('hex'), key])).values()],
          given,
        ),
    }),
  },
  'takes from for exclusive': {
    fault: (store) => ({
      history: (key, given) =>
        store.history(key, given?.from === undefined ? given : { ...given, from: given.from + 1 }),
    }),
  },
  'takes to for inclusive': {
    fault: (store) => ({
      history: (key, given) =>
        store.history(key, given?.to === undefined ? given : { ...given, to: given.to + 1 }),
    }),
  },
  'lets later commits into snapshots': {
    fault: (store) => ({
      snapshot: async () => ({ ...store, close: async () => {} }),
    }),
  },
  'reads below the horizon as nothing': {
    fault: (store, model) => ({
      get: async (key, given) =>
        given?.asOf !== undefined && given.asOf < model.horizon ? undefined : store.get(key, given),
    }),
  },
  'does not truncate': { fault: () => ({ truncateHistory: async () => {} }) },
  'shows the oldest version once it was compacted': {
    fault: (store, model) => {
      let compactions = 0;
      return {
        compact: async () => {
          compactions += 1;
        },
        get: (key, given) =>
          store.get(
            key,
            compactions > 0 && given?.asOf === undefined ? { ...given, asOf: model.horizon } : given,
          ),
      };
    },
  },
};

describe('store commands catch a store that', () => {
  for (const [name, mutant] of Object.entries(mutants)) {
    it(name, async () => {
      await expectCaught(() => modelStore({ families, splits, ...mutant }), splits);
    });
  }

  it('lets rows live on', async () => {
    await expectCaught(() => modelStore({ families: { ...families, sessions: { merge: append } } }));
  });

  it('truncates families of kind log', async () => {
    await expectCaught(() => modelStore({ families: { ...families, events: { kind: 'kv' } } }));
  });

  it('loses what was committed when reopened', async () => {
    await expectCaught(() => async () => modelStore({ families })());
  });

  it('shrinks to a handful of commands', async () => {
    const outcome = await outcomeOf(
      fc.property(storeCommands({ families }), async (commands) => {
        const open = modelStore({ families, ...mutants['takes a merge for a put'] });
        await runStoreCommands(commands, { open, model: referenceModel({ families }), time: 'external' });
      }),
      { numRuns: 300 },
    );
    expect(outcome.counterexample?.[0].length).toBeLessThanOrEqual(2);
  });
});

async function expectCaught(
  opener: () => () => Promise<StoreUnderTest>,
  shards: readonly Uint8Array[] = [],
): Promise<void> {
  const outcome = await outcomeOf(
    fc.property(storeCommands({ families }), async (commands) => {
      const model = referenceModel({ families, splits: shards });
      await runStoreCommands(commands, { open: opener(), model, time: 'external' });
    }),
    { numRuns: 300, endOnFailure: true },
  );
  expect(outcome.failed).toBe(true);
  expect(String(outcome.errorInstance)).toContain('store and model disagree at ');
}

function isSameKey(left: ModelOperation, right: ModelOperation): boolean {
  if (left.type === 'deleteRange' || right.type === 'deleteRange') return false;
  return left.family === right.family && Buffer.compare(left.key, right.key) === 0;
}

/** Runs a property and tells how it went, where `fc.assert` would throw. */
async function outcomeOf<T>(property: fc.Property<T>, options: fc.Parameters<T>): Promise<fc.RunDetails<T>> {
  const { promise, resolve } = Promise.withResolvers<fc.RunDetails<T>>();
  const plugins = [() => ({ onAllRunsComplete: resolve })];
  await fc.assert(property, { ...options, noDefaultPlugins: true, plugins });
  return promise;
}
