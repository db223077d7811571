/** Scans of keys that are written again and again: what they read does not grow with the versions. */
import { expect, it } from 'vitest';
import { type OpenOptions, open } from '../src/index.ts';
import { text } from './support/answers.ts';
import { newBackends } from './support/backends.ts';
import { noise } from './support/noise.ts';

const KEYS = ['a', 'b', 'c'];
const COMMITS = 200;
const VALUE_BYTES = 50_000;

it.each(['delta', 'history'])('a scan passes over the blocks of old versions in %s', async (tier) => {
  const backends = newBackends();
  const options: OpenOptions = {
    ...backends,
    time: 'external',
    tuning: { threads: 0, baseBytes: 2 ** 30, deltaRuns: 2, headFileBytes: 0 },
  };
  const writer = await open('memory:', options);
  for (let timestamp = 1; timestamp <= COMMITS; timestamp += 1) {
    const rows = KEYS.map((key, at) => ({ key, value: noise(at * COMMITS + timestamp, VALUE_BYTES) }));
    await writer.write(
      rows.map((row) => ({ type: 'put', ...row })),
      { timestamp },
    );
  }
  if (tier === 'history') await writer.compact();
  await writer.close();

  for (const reverse of [false, true]) {
    for (const asOf of [COMMITS, COMMITS / 2, 1]) {
      const store = await open('memory:', { ...options, compaction: 'manual', cacheBytes: 0 });
      const scan = async (): Promise<string[]> => {
        const found: string[] = [];
        for await (const row of store.scan({ asOf, reverse }))
          found.push(`${text(row.key)}@${row.timestamp}`);
        return found.sort();
      };
      // The first one opens the files.
      await scan();
      const before = backends.objects.counters.bytesGot;
      expect(await scan()).toEqual(KEYS.map((key) => `${key}@${asOf}`));
      expect(backends.objects.counters.bytesGot - before).toBeLessThan(
        (KEYS.length * COMMITS * VALUE_BYTES) / 4,
      );
      await store.close();
    }
  }
});
