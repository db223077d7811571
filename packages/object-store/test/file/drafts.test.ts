/** Blobs that somebody else writes: stored as by `put`, and nothing is left of those that are not. */
import { existsSync, readdirSync, rmSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import type { ErrorCode } from '@clortho/base';
import { expect, onTestFinished, test } from 'vitest';
import { type Draft, fileObjectStore } from '../../src/index.ts';
import { bytesOf, failure, temporaryDirectory } from '../fixture.ts';

/** A store, and a draft of it with five bytes. */
async function newScene() {
  const directory = await temporaryDirectory();
  const store = fileObjectStore(directory);
  onTestFinished(() => store.close());
  const written = async (): Promise<Draft> => {
    const draft = (await store.draft?.()) as Draft;
    writeFileSync(draft.path, 'hello', { flag: 'r+' });
    return draft;
  };
  const litter = async (): Promise<string[]> => {
    await store.close();
    return readdirSync(join(directory, '.tmp'));
  };
  return { store, directory, draft: await written(), written, litter };
}

test('a draft is no blob until it is published, and then counts as a put', async () => {
  const { store, draft, litter } = await newScene();
  for await (const entry of store.list('')) expect.unreachable(entry.key);
  await draft.publish('a/b', 5);
  await draft.discard();
  expect(await store.get('a/b')).toEqual(bytesOf('hello'));
  expect(store.counters).toMatchObject({ puts: 1, bytesPut: 5 });
  expect(await litter()).toEqual([]);
});

test.each<[string, ErrorCode, (draft: Draft) => Promise<void>]>([
  ['has other bytes than is said', 'CLORTHO_CORRUPT', (draft) => draft.publish('k', 6)],
  ['is given no key', 'CLORTHO_INVALID', (draft) => draft.publish('../k', 5)],
  ['is given up', 'CLORTHO_ABORTED', (draft) => draft.publish('k', 5, { signal: AbortSignal.abort() })],
  ['was discarded', 'CLORTHO_CLOSED', (draft) => draft.discard().then(() => draft.publish('k', 5))],
])('one that %s is refused, and gone', async (_, code, publish) => {
  const { store, draft } = await newScene();
  await failure(publish(draft), code);
  expect([await store.head('k'), existsSync(draft.path)]).toEqual([undefined, false]);
});

test('one is published once, and not discarded under that', async () => {
  const { store, draft } = await newScene();
  const outcomes = await Promise.allSettled([draft.publish('k', 5), draft.discard(), draft.publish('l', 5)]);
  expect(outcomes.map(({ status }) => status)).toEqual(['fulfilled', 'fulfilled', 'rejected']);
  expect(await store.get('k')).toEqual(bytesOf('hello'));
});

test('closing removes those that are left, and those that are on their way', async () => {
  const { store, draft, litter } = await newScene();
  const late = store.draft?.();
  expect(await litter()).toEqual([]);
  await late;
  await failure(draft.publish('k', 5), 'CLORTHO_CLOSED');
});

test('a directory that somebody has removed is made again for the next one', async () => {
  const { store, directory, draft, written } = await newScene();
  await store.put('a/first', bytesOf('1'));
  rmSync(join(directory, 'a'), { recursive: true });
  await failure(draft.publish('a/b', 5), 'CLORTHO_UNAVAILABLE');
  await (await written()).publish('a/b', 5);
  expect(await store.get('a/b')).toEqual(bytesOf('hello'));
});
