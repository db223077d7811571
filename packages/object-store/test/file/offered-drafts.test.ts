/** Blobs whose first bytes are written before the last are made: stored as by `put`, whenever those were offered. */
import fs, { existsSync, readdirSync, readFileSync, rmSync } from 'node:fs';
import { syncBuiltinESMExports } from 'node:module';
import { dirname, join } from 'node:path';
import { setImmediate } from 'node:timers/promises';
import type { ErrorCode } from '@clortho/base';
import * as fc from 'fast-check';
import { expect, onTestFinished, test, vi } from 'vitest';
import { type Draft, fileObjectStore, type ObjectStore } from '../../src/index.ts';
import { failure, temporaryDirectory } from '../fixture.ts';

type Done = (error: Error | null, written: number) => void;
type Write = [descriptor: number, bytes: Uint8Array, start: number, length: number, position: number | null];

/** Writes of parts: how many are under way, whether the answer to the first is held back, and the position of one that fails. */
const parts = { underway: 0, holds: false, held: undefined as (() => void) | undefined, failsAt: -1 };

/** Has {@link parts} count and steer the writes that name their position, until the test ends. */
function watchParts(): void {
  const { write } = fs;
  const watched = (...[descriptor, bytes, start, length, position, done]: [...Write, Done]): void => {
    if (position === null) return write(descriptor, bytes, start, length, position, done);
    if (position === parts.failsAt) return done(new Error('the disk fails'), 0);
    parts.underway += 1;
    write(descriptor, bytes, start, length, position, (error, written) => {
      const answer = (): void => {
        parts.underway -= 1;
        done(error, written);
      };
      if (position === 0 && parts.holds) parts.held = answer;
      else answer();
    });
  };
  Object.assign(fs, { write: watched });
  syncBuiltinESMExports();
  onTestFinished(() => {
    Object.assign(parts, { holds: false, held: undefined, failsAt: -1 });
    Object.assign(fs, { write });
    syncBuiltinESMExports();
  });
}

const KIB = 1024;
const BLOB = Buffer.from(Uint32Array.from({ length: 900 * KIB }, (_, word) => word).buffer);

async function newScene() {
  const directory = await temporaryDirectory();
  const store = fileObjectStore(directory);
  watchParts();
  onTestFinished(() => store.close());
  const newDraft = async (): Promise<Draft> => (await store.draft?.()) as Draft;
  const isStored = async (key: string, bytes: Buffer): Promise<boolean> => bytes.equals(await store.get(key));
  return { store, directory, newDraft, isStored };
}

const rested = (): Promise<void> => vi.waitFor(() => expect(parts.underway).toBe(0));

test('a blob is whole, whatever was offered of it and when', async () => {
  const { store, directory, newDraft, isStored } = await newScene();
  const offers = fc.array(
    fc.tuple(
      fc.nat(400).map((some) => some * 1021),
      fc.boolean(),
    ),
    { maxLength: 5 },
  );
  await fc.assert(
    fc.asyncProperty(offers, fc.constantFrom(0, 1, 100_000, 1_500_000), async (steps, rest) => {
      const draft = await newDraft();
      let end = 0;
      for (const [more, pauses] of steps) {
        end += more;
        draft.offer(BLOB.subarray(0, end));
        if (pauses) await setImmediate();
      }
      const whole = BLOB.subarray(0, end + rest);
      const { puts, bytesPut } = store.counters;
      await draft.put('a/b', whole);
      expect(await isStored('a/b', whole)).toBe(true);
      expect(store.counters).toMatchObject({ puts: puts + 1, bytesPut: bytesPut + whole.length });
    }),
    { numRuns: 40 },
  );
  await store.close();
  expect(readdirSync(join(directory, '.tmp'))).toEqual([]);
});

test('what is offered is written meanwhile, in whole pages and three parts at a time', async () => {
  const draft = await (await newScene()).newDraft();
  for (const kib of [100, 201, 250, 401, 601, 801]) draft.offer(BLOB.subarray(0, kib * KIB));
  expect(parts.underway).toBe(3);
  await rested();
  expect(readFileSync(draft.path).equals(BLOB.subarray(0, 600 * KIB))).toBe(true);
});

test.each<[string, (draft: Draft, store: ObjectStore) => Promise<void>]>([
  ['stored', (draft) => draft.put('k', BLOB)],
  ['discarded', (draft) => draft.discard()],
  ['closed with its store', (_, store) => store.close()],
])('one is not %s before its first part is written', async (_, end) => {
  const { store, directory, newDraft } = await newScene();
  parts.holds = true;
  const draft = await newDraft();
  draft.offer(BLOB.subarray(0, 200 * KIB));
  const onEnd = vi.fn();
  const ended = end(draft, store).then(onEnd);
  await expect(vi.waitFor(() => expect(onEnd).toHaveBeenCalled(), 300)).rejects.toThrow();
  expect(readdirSync(directory)).toEqual(['.tmp']);
  parts.holds = false;
  parts.held?.();
  await ended;
});

test.each([0, 200 * KIB])(
  'one whose part at %i cannot be written is stored all the same',
  async (failsAt) => {
    const { newDraft, isStored } = await newScene();
    parts.failsAt = failsAt;
    const draft = await newDraft();
    draft.offer(BLOB.subarray(0, 200 * KIB));
    await draft.put('k', BLOB);
    expect(await isStored('k', BLOB)).toBe(true);
  },
);

test.each<[string, ErrorCode, (draft: Draft) => Promise<void>]>([
  ['has fewer bytes than were offered', 'CLORTHO_INVALID', (draft) => draft.put('k', BLOB.subarray(0, 9))],
  ['is given no key', 'CLORTHO_INVALID', (draft) => draft.put('../k', BLOB)],
  ['is given up', 'CLORTHO_ABORTED', (draft) => draft.put('k', BLOB, { signal: AbortSignal.abort() })],
  ['was discarded', 'CLORTHO_CLOSED', (draft) => draft.discard().then(() => draft.put('k', BLOB))],
])('one that %s is refused, and gone', async (_, code, put) => {
  const { store, newDraft } = await newScene();
  const draft = await newDraft();
  draft.offer(BLOB.subarray(0, 200 * KIB));
  await failure(put(draft), code);
  draft.offer(BLOB);
  expect([parts.underway, await store.head('k'), existsSync(draft.path)]).toEqual([0, undefined, false]);
});

test('one that somebody has removed, with its directory, is written again', async () => {
  const { newDraft, isStored } = await newScene();
  const draft = await newDraft();
  draft.offer(BLOB.subarray(0, 200 * KIB));
  rmSync(dirname(draft.path), { recursive: true });
  await draft.put('k', BLOB);
  expect(await isStored('k', BLOB)).toBe(true);
});
