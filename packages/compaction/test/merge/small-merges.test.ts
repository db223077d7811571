/** A commit to many shards is followed by as many merges of a few rows, side by side: none may take what a large one does. */
import { encodeUtf8, seededRandom } from '@clortho/base';
import { PUT, SparePieces } from '@clortho/sst';
import { expect, onTestFinished, test, vi } from 'vitest';
import { executeMerge, type MergeJob, type MergeResult, manualStrategy } from '../../src/index.ts';
import { FileStore } from '../file-store.ts';

function smallMerge(): { readonly store: FileStore; readonly job: MergeJob } {
  const store = new FileStore();
  const random = seededRandom(1);
  const noise = (): Uint8Array => Uint8Array.from({ length: 50 }, () => random.uint32());
  for (let timestamp = 1; timestamp <= 6; timestamp += 1) {
    const keys = Array.from({ length: 100 }, (_, index) => encodeUtf8(`${1000 + index}-${timestamp}`));
    store.commit(
      timestamp,
      keys.map((key) => ({ key, timestamp, kind: PUT, value: noise() })),
    );
  }
  const plan = manualStrategy()({ files: store.files, horizon: 6, pins: [], upper: 6 });
  if (plan.kind !== 'merge') throw new Error(`expected a merge: ${plan.kind}`);
  return { store, job: { plan } };
}

test('those that wait for their outputs to be stored share an instance of WebAssembly', async () => {
  const { store, job } = smallMerge();
  const { WebAssembly } = globalThis as unknown as { WebAssembly: { Memory: new (size: object) => object } };
  const { Memory } = WebAssembly;
  let memories = 0;
  WebAssembly.Memory = class extends Memory {
    readonly ordinal = memories++;
  };
  onTestFinished(() => {
    WebAssembly.Memory = Memory;
  });
  const stored: (() => void)[] = [];
  const merges: Promise<MergeResult>[] = [];
  while (merges.length < 20) {
    await new Promise<void>((onEmit, onFailure) => {
      const emit = (): Promise<void> => {
        onEmit();
        return new Promise((resolve) => void stored.push(resolve));
      };
      merges.push(executeMerge(job, { open: store.io.open, emit }));
      merges.at(-1)?.catch(onFailure);
    });
  }
  for (const resolve of stored) resolve();
  for (const result of await Promise.all(merges)) expect(result.rowsWritten).toBe(600);
  expect(memories).toBeLessThanOrEqual(1);
});

test('the memory that is set aside for an output is in proportion to the inputs', async () => {
  const { store, job } = smallMerge();
  const spare = new SparePieces();
  const asked = vi.spyOn(spare, 'take');
  await executeMerge(job, store.io, { spare });
  const inputBytes = store.files.reduce((sum, { bytes }) => sum + bytes, 0);
  expect(asked).toHaveBeenCalledOnce();
  expect(asked.mock.calls[0]?.[0]).toBeLessThan(4 * inputBytes);
});

test('an output comes in memory of its own size, for it may be kept', async () => {
  const { store, job } = smallMerge();
  const chunks: Uint8Array[] = [];
  await executeMerge(job, {
    open: store.io.open,
    emit: async (output) => void chunks.push(...output.chunks),
  });
  expect(chunks.map(({ buffer, length }) => buffer.byteLength - length)).toEqual([0]);
});
