/** When a follower takes a cache on disk for being back. */
import { expect, it } from 'vitest';
import { type DiskHealth, DiskOutages } from '../src/cache/disk-outages.ts';

function newScene() {
  let nowMs = 0;
  const outages = new DiskOutages({ monotonic: () => nowMs });
  const disk = { state: 'on' as DiskHealth['state'], failures: 0 };
  const hasEndedAfter = (seconds: number): boolean => {
    nowMs += 1000 * seconds;
    return outages.hasEnded(disk);
  };
  /** Fails once, and returns after how many seconds that is over. */
  const fail = (): number => {
    disk.failures += 1;
    outages.watch(disk);
    let seconds = 1;
    while (seconds < 3600 && !hasEndedAfter(1)) seconds += 1;
    return seconds;
  };
  return { outages, disk, hasEndedAfter, fail };
}

it('knows of none without a disk, or with one that is well', () => {
  const { outages, hasEndedAfter } = newScene();
  expect([outages.hasEnded(undefined), hasEndedAfter(0), hasEndedAfter(3600)]).toEqual([false, false, false]);
});

it('ends once when a disk that was seen off is on', () => {
  const { outages, disk, hasEndedAfter } = newScene();
  disk.state = 'off';
  outages.watch(disk);
  disk.state = 'on';
  expect([hasEndedAfter(1), hasEndedAfter(60)]).toEqual([true, false]);
});

it('ends a pause after the last failure, and not while the disk is off', () => {
  const { disk, hasEndedAfter } = newScene();
  for (const seconds of [0, 20, 20]) {
    disk.failures += 1;
    expect(hasEndedAfter(seconds)).toBe(false);
  }
  expect(hasEndedAfter(29)).toBe(false);
  disk.state = 'read-only';
  expect(hasEndedAfter(1)).toBe(false);
  disk.state = 'on';
  expect([hasEndedAfter(0), hasEndedAfter(60)]).toEqual([true, false]);
});

it('waits ever longer for a disk that stays full, and as at first once it has been well', () => {
  const { hasEndedAfter, fail } = newScene();
  expect(Array.from({ length: 7 }, fail)).toEqual([30, 60, 120, 240, 480, 600, 600]);
  hasEndedAfter(600);
  expect(fail()).toBe(30);
});
