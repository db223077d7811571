/** A merge that garbage collection overtakes writes its outputs again from what it reads back: damage on that way must not be committed. */
import { equalBytes } from '@clortho/base';
import { type ManifestContext, objectKey } from '@clortho/manifest';
import { encodeSst, PUT } from '@clortho/sst';
import { virtualClock } from '@clortho/testkit';
import { expect, it, vi } from 'vitest';
import { fileEntryOf } from '../src/commit/file-entry-of.ts';
import { type OpenOptions, open } from '../src/index.ts';
import { JobOutputs } from '../src/maintenance/job-outputs.ts';
import { rowsOf } from './support/answers.ts';
import { hookedObjects, newBackends } from './support/backends.ts';

/** Returns what comes of the bytes of an output when they are read back; `reads` counts how often, from 1. */
type Damage = (bytes: Uint8Array, reads: number) => Uint8Array;

/** Merges two commits while the floor of garbage rises. Returns how many merges that took and the bytes of an output; the rows are there in any case. */
async function mergeWith(damage: Damage): Promise<{ merges: number; bytes: number }> {
  const clock = virtualClock();
  const backends = newBackends();
  const options: OpenOptions = {
    ...backends,
    clock,
    compaction: 'manual',
    tuning: { threads: 0, blockBytes: 64 },
    families: {
      default: { statistics: [{ type: 'minMax', name: 'first', column: { type: 'uint8', offset: 0 } }] },
    },
  };
  const readsOfOutputs = new Map<string, number>();
  let isMerging = false;
  let first = new Uint8Array(0);
  await using collector = await open('memory:', options);
  const hooked = hookedObjects(backends.objects, async (call, key) => {
    if (!isMerging || call !== 'put' || !key.startsWith('sst/')) return;
    isMerging = false;
    readsOfOutputs.set(key, 0);
    for (let pass = 0; pass < 2; pass += 1) {
      await clock.advance(1000);
      await collector.gc();
    }
  });
  await using merging = await open('memory:', {
    ...options,
    objects: {
      ...hooked,
      async get(key, range) {
        const found = await hooked.get(key, range);
        const reads = readsOfOutputs.get(key);
        if (reads === undefined) return found;
        readsOfOutputs.set(key, reads + 1);
        first = found.slice();
        return damage(found.slice(), reads + 1);
      },
    },
  });
  const rows = (from: number): string[] => Array.from({ length: 8 }, (_, at) => `key ${from + at}`);
  for (const from of [10, 18])
    await merging.write(rows(from).map((key) => ({ type: 'put', key, value: key })));
  isMerging = true;
  await merging.compact();
  await using reader = await open('memory:', { ...options, readOnly: true });
  expect(await rowsOf(reader.scan())).toEqual([...rows(10), ...rows(18)].map((key) => `${key}=${key}`));
  expect((await reader.verify()).findings).toEqual([]);
  const { shards } = await reader.stats();
  const [{ id } = { id: '' }] = shards.flatMap(({ families }) => families.flatMap(({ entries }) => entries));
  // Every merge has a salt of its own.
  const isOfFirst = equalBytes(await backends.objects.get(objectKey(id)), first);
  return { merges: isOfFirst ? 1 : 2, bytes: first.length };
}

const flipped = (bytes: Uint8Array, at: number): Uint8Array => bytes.with(at, (bytes[at] as number) ^ 1);

it('an output is read back once more if it came with any byte changed, or short', async () => {
  const { bytes } = await mergeWith((sound) => sound);
  expect(bytes).toBeGreaterThan(300);
  for (let at = 0; at < bytes; at += 1) {
    const changed = await mergeWith((sound, reads) => (reads === 1 ? flipped(sound, at) : sound));
    expect(changed.merges, `byte ${at}`).toBe(1);
  }
  for (const length of [0, bytes >> 1, bytes - 1]) {
    const short = await mergeWith((sound, reads) => (reads === 1 ? sound.subarray(0, length) : sound));
    expect(short.merges, `${length} bytes`).toBe(1);
  }
});

it('an output is read back once more if another file came in its place', async () => {
  const other = encodeSst([
    { key: Uint8Array.of(1), timestamp: 1, kind: PUT, value: Uint8Array.of(1) },
  ]).bytes;
  expect((await mergeWith((sound, reads) => (reads === 1 ? other : sound))).merges).toBe(1);
});

it('a merge whose output is damaged where it lies leaves its inputs, which are merged again', async () => {
  expect((await mergeWith((sound) => flipped(sound, 0))).merges).toBe(2);
});

it('an output gets its new id at once though it came damaged: the next pass may come before the commit', async () => {
  const { objects } = newBackends();
  const context = { objects, clock: virtualClock(), ids: { mint: (floor: string) => floor } };
  let floor = 'a';
  const outputs = new JobOutputs(context as unknown as ManifestContext, () => floor);
  const { bytes, summary } = encodeSst([
    { key: Uint8Array.of(1), timestamp: 1, kind: PUT, value: Uint8Array.of(1) },
  ]);
  const place = { family: 0, tier: 'current', level: 0, run: 0, uniform: false } as const;
  const { signal } = new AbortController();
  await outputs.add(bytes, (id) => fileEntryOf(summary, { id, ...place }), signal);
  floor = 'b';
  vi.spyOn(objects, 'get').mockResolvedValueOnce(flipped(bytes, 0));
  await outputs.renew(signal);
  expect(await objects.get(objectKey('b'))).toEqual(bytes);
});
