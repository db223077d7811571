/** The first `get` of a handle in a `kv` family with many runs. */
import { expect, it } from 'vitest';
import { type OpenOptions, open } from '../../src/index.ts';
import { text } from '../support/answers.ts';
import { newBackends } from '../support/backends.ts';
import { inRounds } from '../support/rounds.ts';

const RUNS = 8;

/** Returns how many requests each round has. The key is in Current, in all runs, or in the head beneath another file there. */
async function roundsOf(
  key: 'base' | 'other' | 'head',
  more: OpenOptions = {},
  isLocal = false,
): Promise<number[]> {
  const backends = newBackends();
  const options: OpenOptions = {
    ...backends,
    compaction: 'manual',
    tuning: { threads: 0, headFileBytes: 0 },
  };
  await using writer = await open('memory:', options);
  for (let run = 0; run <= RUNS; run += 1) {
    await writer.write(
      ['a', run === 0 ? 'base' : 'other', 'z'].map((key) => ({ type: 'put', key, value: key })),
    );
    if (run === 0) await writer.compact();
  }
  await using last = await open('memory:', { ...options, tuning: { threads: 0, headFileBytes: 4096 } });
  if (key === 'head') {
    await last.put('head', 'head');
    await last.write(['a', 'z'].map((key) => ({ type: 'put', key, value: key })));
  }
  const { objects, rounds } = inRounds(backends.objects);
  await using store = await open('memory:', { ...options, objects: { ...objects, isLocal }, ...more });
  expect(text(await store.get(key))).toBe(key);
  return rounds;
}

it('waits for the first tail, once for all others, and for its block', async () => {
  expect(await roundsOf('base')).toEqual([1, RUNS, 1]);
});

it('asks for no other tail where the newest run has the key', async () => {
  expect(await roundsOf('other')).toEqual([1, 1]);
});

it('opens one file ahead, not all, where the head has the key', async () => {
  expect(await roundsOf('head')).toEqual([1]);
});

it('opens few at a time on this machine, and where there is no room for more', async () => {
  expect((await roundsOf('base', {}, true))[1]).toBe(2);
  expect((await roundsOf('base', { tableBytes: 0 }))[1]).toBe(1);
});
