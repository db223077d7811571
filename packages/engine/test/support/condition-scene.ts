/** Two handles of one store, for tests of conditions. */
import { onTestFinished } from 'vitest';
import { type OpenOptions, open, type Store } from '../../src/index.ts';
import { codeOf } from './answers.ts';
import { hookedObjects, hookedRegisters, newBackends } from './backends.ts';

/** Every commit uploads an object, and nothing else does. */
export const quiet: OpenOptions = {
  compaction: 'manual',
  refreshMs: 1e9,
  tuning: { threads: 0, headFileBytes: 0 },
};

/** Returns a store whose calls of the backends are counted and can be held up, and another handle, which has put the key `taken`. */
export async function newScene(own: OpenOptions = {}) {
  const backends = newBackends();
  const other = await open('memory:', { ...quiet, ...backends, ...own });
  await other.put('taken', 'before');
  const far = {
    puts: 0,
    gets: 0,
    swaps: 0,
    onPut: (): unknown => undefined,
    onGet: (): unknown => undefined,
    onSwap: (): unknown => undefined,
    /** Registers were read, and the reply is on its way. */
    onReply: (): unknown => undefined,
  };
  const objects = hookedObjects(backends.objects, (call) => {
    if (call === 'put') far.puts += 1;
    if (call === 'get') far.gets += 1;
    return call === 'put' ? far.onPut() : far.onGet();
  });
  const registers = hookedRegisters(backends.registers, (call, _, when) => {
    if (call === 'read' && when === 'after') return far.onReply();
    if (call !== 'swap' || when !== 'before') return undefined;
    far.swaps += 1;
    return far.onSwap();
  });
  const store = await open('memory:', { ...quiet, objects, registers, ...own });
  onTestFinished(() =>
    store
      .close()
      .catch(() => undefined)
      .then(() => other.close()),
  );
  return { store, other, far };
}

/** Puts a key if it is absent, and returns the code of the error. */
export const take = (store: Store, key: string, signal?: AbortSignal): Promise<string> =>
  codeOf(() => store.put(key, 'mine', { ifAbsent: true, signal }));
