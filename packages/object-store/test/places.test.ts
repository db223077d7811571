/** Lanes to the same places. */
import { virtualClock } from '@clortho/testkit';
import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { HEDGES, type Lane, NO_GET, places } from '../src/backend/places.ts';

test('slow requests of one lane leave half of the places to quick ones of the other', async () => {
  const clock = virtualClock();
  const inPlace = places(8);
  const quick = Array.from({ length: 200 }, () => inPlace('get', () => clock.sleep(20), undefined));
  const slow = Array.from({ length: 80 }, () => inPlace('other', () => clock.sleep(400), undefined));
  expect(await clock.advanceUntil(Promise.all(quick), (200 / 4) * 20 + 100)).toBe(true);
  expect(await clock.advanceUntil(Promise.all(slow), (80 / 8) * 400)).toBe(true);
});

test('lanes take turns at one place, also with those that begin anew for every request', async () => {
  const clock = virtualClock();
  const inPlace = places(1);
  let order = '';
  const request = (lane: string): Promise<void> => {
    const task = (): Promise<void> => {
      order += lane;
      return clock.sleep(10);
    };
    return inPlace(lane, task, undefined);
  };
  const oneByOne = async (lane: string): Promise<void> => {
    for (let count = 0; count < 5; count += 1) await request(lane).then(() => clock.sleep(1));
  };
  const all = [...Array.from({ length: 5 }, () => request('a')), oneByOne('b'), oneByOne('c')];
  expect(await clock.advanceUntil(Promise.all(all), 1000)).toBe(true);
  for (const lane of 'abc') expect(order.slice(0, 7).split(lane).length - 1).toBeGreaterThanOrEqual(2);
});

test('no more than so many run, each lane in order, and who gave up takes no place', async () => {
  const request = fc.record({
    lane: fc.constantFrom('get', 'merge', 'other'),
    ms: fc.integer({ min: 1, max: 9 }),
    abortMs: fc.option(fc.nat(20)),
  });
  await fc.assert(
    fc.property(fc.integer({ min: 1, max: 4 }), fc.array(request), async (count, requests) => {
      const clock = virtualClock();
      const inPlace = places(count);
      const begun = { get: [] as number[], merge: [] as number[], other: [] as number[] };
      let running = 0;
      const all = requests.map(async ({ lane, ms, abortMs }, at) => {
        const abort = new AbortController();
        const task = async (): Promise<void> => {
          begun[lane].push(at);
          expect(++running).toBeLessThanOrEqual(count);
          await clock.sleep(ms);
          running -= 1;
        };
        const aborting = abortMs === null ? undefined : clock.sleep(abortMs).then(() => abort.abort());
        await inPlace(lane, task, abort.signal).catch((error: unknown) => {
          expect(error).toMatchObject({ code: 'CLORTHO_ABORTED' });
        });
        await aborting;
      });
      expect(await clock.advanceUntil(Promise.all(all), 1000)).toBe(true);
      for (const order of Object.values(begun)) expect(order).toEqual(order.toSorted((a, b) => a - b));
      const after = Array.from({ length: count }, () => inPlace('get', () => clock.sleep(10), undefined));
      expect(await clock.advanceUntil(Promise.all(after), 15)).toBe(true);
    }),
  );
});

test('lanes whose requests hang leave places to others, and take them when those are done', async () => {
  const clock = virtualClock();
  const inPlace = places(72);
  const begun: Record<string, number> = {};
  const requests = (lane: string, count: number, ms: number): Promise<unknown> => {
    const task = (): Promise<void> => {
      begun[lane] = (begun[lane] ?? 0) + 1;
      return clock.sleep(ms);
    };
    return Promise.all(Array.from({ length: count }, () => inPlace(lane, task, undefined)));
  };
  const quick = requests('quick', 64, 10);
  const hanging = requests('hanging', 100, 10_000);
  expect(await clock.advanceUntil(quick, 15)).toBe(true);
  await clock.advance(1);
  expect(begun).toEqual({ quick: 64, hanging: 64 });
  expect(await clock.advanceUntil(requests('late', 7, 10), 15)).toBe(true);
  expect(await clock.advanceUntil(hanging, 20_000)).toBe(true);
});

test('writes go on while the gets of all lanes hang', async () => {
  const clock = virtualClock();
  const inPlace = places(72);
  const gets = ['bulk', '', 'merge'].flatMap((lane) =>
    Array.from({ length: 100 }, () => inPlace(lane, () => clock.sleep(1000), undefined)),
  );
  const puts = Array.from({ length: 3 }, () => inPlace(NO_GET, () => clock.sleep(10), undefined));
  expect(await clock.advanceUntil(Promise.all(puts), 35)).toBe(true);
  expect(await clock.advanceUntil(Promise.all(gets), 5000)).toBe(true);
});

test('hedges of gets that hang, and hang as well, leave places to other gets and to writes', async () => {
  const inPlace = places(72);
  const begun = new Map<Lane, number>();
  const hang = (lane: Lane): Promise<never> => {
    begun.set(lane, (begun.get(lane) ?? 0) + 1);
    return new Promise(() => undefined);
  };
  const requests: Promise<never>[] = [];
  for (const lane of ['', HEDGES, 'merge', NO_GET] as const)
    for (let count = 0; count < 100; count += 1) requests.push(inPlace(lane, () => hang(lane), undefined));
  expect(await virtualClock().advanceUntil(Promise.race(requests), 1)).toBe(false);
  expect([...begun.values()]).toEqual([64, 6, 1, 1]);
});
