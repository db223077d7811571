/** Snapshots have most of their files in common: what goes through all of them does that work once. */
import { expect, it } from 'vitest';
import { open } from '../src/index.ts';
import { hookedObjects, newBackends } from './support/backends.ts';
import { noise } from './support/noise.ts';

const SNAPSHOTS = 40;

async function newScene() {
  const backends = newBackends();
  const fetched = { checkpoints: 0 };
  const objects = hookedObjects(backends.objects, (call, key) => {
    if (call === 'get' && key.startsWith('checkpoint/')) fetched.checkpoints += 1;
  });
  const tuning = { headFileBytes: 0 };
  const store = await open('memory:', { ...backends, objects, compaction: 'manual', tuning });
  for (let row = 0; row < 20; row += 1) await store.put(`${row}`, noise(row, 100));
  for (let count = 0; count < SNAPSHOTS; count += 1) await store.snapshot();
  fetched.checkpoints = 0;
  return { store, fetched };
}

it.each(['gc', 'verify'] as const)('%s fetches no checkpoint for each of them', async (call) => {
  const { store, fetched } = await newScene();
  await store[call]();
  expect(fetched.checkpoints).toBeGreaterThan(0);
  expect(fetched.checkpoints).toBeLessThan(SNAPSHOTS / 2);
  await store.close();
});
