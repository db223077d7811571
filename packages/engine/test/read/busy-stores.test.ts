/** Many stores on one event loop. */
import { type Clock, systemClock } from '@clortho/base';
import { expect, it, onTestFinished } from 'vitest';
import { open, type Store } from '../../src/index.ts';
import { countTurns } from '../support/turns.ts';

const ROWS = 4000;
const ROW_MS = 0.002;

/** Reads all rows, and tells of each. */
type Read = (store: Store, onRow: () => void) => Promise<void>;

const gets: Read = async (store, onRow) => {
  for (let row = 0; row < ROWS; row += 1) await store.get(`${row}`).then(onRow);
};
const scan: Read = async (store, onRow) => {
  for await (const _ of store.scan()) onRow();
};

/** Returns stores on a clock that only rows move, and what tells how long a turn takes on average while some of them are read. */
async function newScene(): Promise<[Store[], (some: readonly Store[], read: Read) => Promise<number>]> {
  let now = 0;
  const clock: Clock = { ...systemClock, monotonic: () => now };
  const stores = await Promise.all(
    Array.from({ length: 24 }, () => open('memory:', { clock, compaction: 'manual', refreshMs: 1e9 })),
  );
  for (const store of stores) {
    onTestFinished(() => store.close());
    await store.write(Array.from({ length: ROWS }, (_, row) => ({ type: 'put', key: `${row}`, value: 'v' })));
  }
  const turnMsOf = async (some: readonly Store[], read: Read): Promise<number> => {
    const [began, counter] = [now, countTurns()];
    await Promise.all(some.map((store) => read(store, () => (now += ROW_MS))));
    counter.stop();
    return (now - began) / counter.turns;
  };
  return [stores, turnMsOf];
}

it.each(Object.entries({ gets, scan }))('share its turns while they are busy: %s', async (_, read) => {
  const [stores, turnMsOf] = await newScene();
  expect(await turnMsOf(stores, read)).toBeLessThan(10);
  expect(await turnMsOf(stores.slice(0, 1), read)).toBeGreaterThan(0.8);
});

it('leave a whole turn to the one that is busy if they read little', async () => {
  const [stores, turnMsOf] = await newScene();
  let isOver = false;
  const others = stores.slice(1).map(async (store) => {
    while (!isOver) await store.get('0').then(() => systemClock.sleep(0));
  });
  const turnMs = await turnMsOf(stores.slice(0, 1), gets);
  isOver = true;
  await Promise.all(others);
  expect(turnMs).toBeGreaterThan(0.8);
});

it('hand out whole chunks however many are busy', async () => {
  const [stores, turnMsOf] = await newScene();
  const beside = turnMsOf(stores.slice(1), gets);
  await systemClock.sleep(0);
  let chunks = 0;
  for await (const _ of (stores[0] as Store).scan({ limit: ROWS }).chunks()) chunks += 1;
  await beside;
  expect(chunks).toBeLessThan(8);
});
