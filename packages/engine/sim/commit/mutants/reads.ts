/** Broken rules of transactions, times, snapshots and reads. */
import type { Mutant } from './mutant.ts';

const SWAPPER = 'engine/dist/commit/swapper.js';
const SNAPSHOT = 'engine/dist/snapshot/snapshot.js';
const KNOWN_ROWS = 'engine/dist/read/known-rows.js';
const PLAIN_LOOKUP = 'engine/dist/read/plain-lookup.js';
const TIME_CLOSER = 'engine/dist/maintenance/time-closer.js';
const CLOSING = 'return this.#closeOn(open, closing, signal).finally(() => (this.#reads -= 1));';

/** What a snapshot does when a file of it is gone. */
const EXPIRED = `this.#check(undefined);
                    // This machine may have slept through its lease, which its clock need not show.
                    await session.renew();
                    this.#check(undefined);
                    context.reader.tables.files.tellLost(lost);
                    throw lost;`;

/** See the module. */
export const READ_MUTANTS: readonly Mutant[] = [
  {
    name: 'a transaction swaps only the shards that it wrote',
    edits: [
      {
        file: SWAPPER,
        find: '[...writes, ...raises]',
        replace: '[...writes]',
      },
    ],
    runsMax: 600,
  },
  {
    name: 'a transaction does not raise the floor of what it read',
    edits: [{ file: SWAPPER, find: 'patch: { floor: timestamp }', replace: 'patch: {}' }],
    runsMax: 600,
  },
  {
    name: 'a transaction raises the floor of what it read without a check that it has not moved',
    edits: [
      {
        file: SWAPPER,
        find: 'const prepared = await this.#prepare(view, written, reads, token, timestamp);',
        replace: `const all = await this.#prepare(view, written, reads, token, timestamp);
        const shardsWritten = new Set([...written.keys()].map((position) => stateAt(view, position).head.shard));
        const shardsRead = new Set([...reads].map((position) => stateAt(view, position).head.shard));
        const prepared = all?.filter(({ shard }) => shardsWritten.has(shard));`,
      },
      {
        file: SWAPPER,
        find: "if ((await swapHeads(manifest, prepared)) === 'lost')",
        replace: `for (let isRaised = false; !isRaised; ) {
            const { shards } = await keeper.refresh();
            const raises = shards
                .filter(({ head }) => shardsRead.has(head.shard) && !shardsWritten.has(head.shard) && head.floor < timestamp)
                .map((state) => ({ state, edit: { token, timestamp: 0, added: [], removed: [] }, patch: { floor: timestamp } }));
            const changes = raises.length === 0 ? [] : await keeper.prepare(raises);
            isRaised = raises.length === 0 || (changes !== undefined && (await swapHeads(manifest, changes)) === 'applied');
        }
        if ((await swapHeads(manifest, prepared)) === 'lost')`,
      },
    ],
    runsMax: 600,
  },
  {
    name: 'a transaction commits without looking at its reads again',
    edits: [
      {
        file: SWAPPER,
        find: 'await condition(view, timestamp);',
        replace: '',
      },
    ],
    runsMax: 600,
  },
  {
    name: 'a time is closed on whatever the head is, and read on what it was',
    edits: [
      {
        file: TIME_CLOSER,
        find: CLOSING,
        replace: `{
        const { view } = keeper;
        await keeper.refresh();
        await changeShards(this.#manifest, keeper, ({ head }) => head.floor < timestamp ? { floor: timestamp } : undefined);
        return view;
        }`,
      },
    ],
    runsMax: 600,
  },
  {
    name: 'of the times that are closed together, only the first one is',
    edits: [
      {
        file: TIME_CLOSER,
        find: 'floorsOf(keeper.view, closings);\n        const',
        replace: 'floorsOf(keeper.view, closings.slice(0, 1));\n        const',
      },
    ],
    runsMax: 3000,
  },
  {
    name: 'a time is read without being closed',
    edits: [{ file: TIME_CLOSER, find: CLOSING, replace: 'return keeper.view;' }],
    runsMax: 600,
  },
  {
    name: 'a snapshot reads all shards at the newest time of any',
    edits: [
      {
        file: SNAPSHOT,
        find: 'this.#reader.scan(ownedScan(ofSnapshot(options))',
        replace: 'this.#reader.scan({ ...ownedScan(options), asOf: options.asOf ?? this.timestamp }',
      },
      {
        file: SNAPSHOT,
        find: `                view: () => view,
                atLeast: async () => view,`,
        replace: `                view: () => context.keeper.view,
                atLeast: async () => context.keeper.view,`,
      },
      {
        file: SNAPSHOT,
        find: '(await settle?.(Math.min(newestCommit(known), limit))) ?? known',
        replace: 'known',
      },
      {
        file: SNAPSHOT,
        find: 'return settledEverywhere(this.#view);',
        replace: 'return newestCommit(this.#view);',
      },
      {
        file: SNAPSHOT,
        find: 'close: async (timestamp) => {',
        replace: 'close: async (timestamp) => {\n                    return context.keeper.view;',
      },
    ],
    runsMax: 600,
  },
  {
    name: "a read with `atLeast: 'latest'` does not look at the heads",
    edits: [
      {
        file: 'engine/dist/view/view-keeper.js',
        find: 'if (token === undefined)',
        replace: "if (token === undefined || token === 'latest')",
      },
    ],
    runsMax: 600,
  },
  {
    name: 'a scan that loses a file goes on with a newer version',
    edits: [
      {
        file: 'engine/dist/read/range-scan.js',
        find: 'const isNewest = timestamp === undefined && state.head.upper <= settled;',
        replace: 'const isNewest = timestamp === undefined;',
      },
    ],
    runsMax: 4000, // One run in some 600 catches it.
  },
  {
    name: 'a snapshot whose pin has expired goes on with a newer version',
    edits: [
      {
        file: SNAPSHOT,
        find: EXPIRED,
        replace: 'return context.keeper.refresh();',
      },
      { file: SNAPSHOT, find: 'this.#context.session.assertValid();', replace: '' },
    ],
    runsMax: 1500,
  },
  {
    name: 'a row that is known is not looked for in runs that came later',
    edits: [
      {
        file: KNOWN_ROWS,
        find: '?.mayContain(hash.low | 0, hash.high | 0) !== false',
        replace: ' === undefined',
      },
    ],
    runsMax: 600,
  },
  {
    name: 'a key that others wrote is not looked for in the runs that have it',
    edits: [
      { file: KNOWN_ROWS, find: 'Math.max(toldFrom, this.#written', replace: 'Math.max(0, this.#written' },
    ],
    runsMax: 600,
  },
  {
    name: 'a lookup of the newest row takes a delete for a value',
    edits: [{ file: PLAIN_LOOKUP, find: 'this.found.kind !== PUT', replace: 'false' }],
    runsMax: 600,
  },
  {
    name: 'a row stays known although runs went into base',
    edits: [
      {
        file: 'engine/dist/read/lineages.js',
        find: "if ([...came, ...went].some(({ tier }) => tier !== 'delta'))",
        replace: 'if (false)',
      },
    ],
    runsMax: 600,
  },
];
