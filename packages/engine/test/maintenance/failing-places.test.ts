import type { CompactionFile, Work } from '@clortho/compaction';
import { virtualClock } from '@clortho/testkit';
import { expect, it } from 'vitest';
import { FAILURES_MAX, FailingPlaces } from '../../src/maintenance/failing-places.ts';
import type { Place } from '../../src/maintenance/place.ts';

const placeOf = (shard: number): Place =>
  ({ shard, family: { record: { number: 0, name: 'default' } } }) as unknown as Place;
const filesOf = (...ids: string[]): readonly CompactionFile[] =>
  ids.map((id) => ({ id })) as unknown as readonly CompactionFile[];
const mergeOf = (...ids: string[]): Work => ({ kind: 'merge', inputs: filesOf(...ids) }) as unknown as Work;

function failing(place: Place, work: Work): FailingPlaces {
  const places = new FailingPlaces(virtualClock());
  for (let failure = 0; failure < FAILURES_MAX; failure += 1) places.note(place, work, new Error('away'));
  expect(places.list()).toHaveLength(1);
  return places;
}

it('a place stops failing when others merged the files away on which it failed', () => {
  const place = placeOf(1);
  const places = failing(place, mergeOf('a', 'b'));
  expect(places.noteFiles(() => filesOf('b', 'c'))).toEqual([]);
  expect(places.list()).toHaveLength(1);
  expect(places.noteFiles(() => filesOf('c', 'd'))).toMatchObject([{ shard: 1, error: 'away' }]);
  expect(places.list()).toEqual([]);
  expect(places.isDue(place)).toBe(true);
});

it('a place of a shard that was split is forgotten', () => {
  const places = failing(placeOf(1), mergeOf('a'));
  expect(places.noteFiles(() => filesOf('a', 'b'))).toEqual([]);
  expect(places.list()).toHaveLength(1);
  expect(places.noteFiles(() => undefined)).toEqual([]);
  expect(places.list()).toEqual([]);
});
