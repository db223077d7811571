import { spawnSync } from 'node:child_process';
import { fileURLToPath } from 'node:url';
import { describe, expect, test } from 'vitest';
import { roundInTurns } from '../src/turns/round-in-turns.ts';
import { shareIn } from '../src/workload/spans.ts';
import { meanRatio } from '../src/workload/statistics.ts';
import { startSubject } from '../src/workload/subject.ts';

const ticking = (ticks?: number) =>
  startSubject<number[]>('./support/ticking-subject.js', import.meta.url, { ticks });

test('only the turns within a span count, and of those at its ends a part', () => {
  const turns = [0, 20, 40, 60].map((began) => ({ began, ended: began + 10 }));
  expect(shareIn({ began: 8, ended: 48 }, turns)).toBe((2 + 10 + 8) / 40);
});

test('twice and half cancel out', () => {
  expect(meanRatio([2, 0.5])).toEqual({ mean: 1, error: expect.closeTo(Math.LN2) });
  expect(meanRatio([3, 3, 3])).toEqual({ mean: expect.closeTo(3), error: expect.closeTo(0) });
});

describe.skipIf(process.platform === 'win32')('in turns', () => {
  test('a subject works in its own turns only', async () => {
    const subjects = await Promise.all([ticking(80), ticking(120)]);
    const taken = await roundInTurns(subjects, 'round', 3);
    await Promise.all(subjects.map((subject) => subject.end()));
    expect(taken.map(({ outcome }) => outcome.length)).toEqual([80, 120]);
    expect(taken[1]?.turns[0]?.ended).toBeLessThanOrEqual(Number(taken[0]?.turns[0]?.began));
    for (const { outcome, turns } of taken) {
      const outside = outcome.filter(
        (moment) => !turns.some(({ began, ended }) => began <= moment && moment <= ended),
      );
      // A signal takes a moment to arrive.
      expect(outside.length).toBeLessThanOrEqual(turns.length);
    }
  });

  test('one that dies leaves no other stopped', async () => {
    const subjects = await Promise.all([ticking(100_000), ticking()]);
    await expect(roundInTurns(subjects, 'round', 0)).rejects.toThrow('code=3');
    await Promise.all(subjects.map((subject) => subject.end()));
  });

  test('the command compares with a checkout', { timeout: 120_000 }, () => {
    const cwd = fileURLToPath(new URL('../../..', import.meta.url));
    const words = 'packages/bench/dist/turns/main.js --against . --only durable-8 --entries 3000 --rounds 2';
    const stdout = expect.stringMatching(/durable-8 +clortho .*\ndurable-8 .* \d+\.\d\d ± \d+\.\d\d\n$/);
    expect(spawnSync(process.execPath, words.split(' '), { cwd, encoding: 'utf8' })).toMatchObject({
      status: 0,
      stdout,
    });
  });
});
