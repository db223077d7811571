/** A backlog of writers with deadlines, of whom one gives up during every upload. */
import { describe, expect, it } from 'vitest';
import { codeOf, rowsOf } from '../support/answers.ts';
import { newScene } from '../support/condition-scene.ts';

const ABORTED = 'CLORTHO_ABORTED';

/** Writes to keys, each with a signal; the nth upload aborts the nth of them, and then waits for `meanwhile`. */
async function backlog(keys: readonly string[], ifAbsent: boolean, meanwhile?: (scene: Scene) => unknown) {
  const scene = await newScene();
  const { store, far } = scene;
  const stops = keys.map(() => new AbortController());
  far.onPut = () => {
    stops[far.puts - 1]?.abort();
    return meanwhile?.(scene);
  };
  const codes = await Promise.all(
    keys.map((key, at) => codeOf(() => store.put(key, `${at}`, { ifAbsent, signal: stops[at]?.signal }))),
  );
  return { codes, puts: far.puts, rows: await rowsOf(store.scan({ lt: 't' })) };
}

type Scene = Awaited<ReturnType<typeof newScene>>;

describe('the third upload of a group', () => {
  it.each([false, true])(
    'is committed with all who were there when it began; conditions: %s',
    async (ifAbsent) => {
      expect(await backlog(['a', 'b', 'c', 'd'], ifAbsent)).toEqual({
        codes: [ABORTED, ABORTED, 'none', 'none'],
        puts: 3,
        rows: ['c=2', 'd=3'],
      });
    },
  );

  it('is committed with the next of rivals', async () => {
    expect(await backlog(['k', 'k', 'k', 'k'], true)).toEqual({
      codes: [ABORTED, ABORTED, 'none', 'CLORTHO_CONFLICT'],
      puts: 3,
      rows: ['k=2'],
    });
  });

  it('is committed also where conditions have to be read again', async () => {
    const { store, other, far } = await newScene({
      families: { default: { ttlMs: 1e7 } },
      cacheBytes: 0,
      tableBytes: 0,
    });
    const keys = ['a', 'b', 'c', 'd'];
    const { timestamp: ifVersion } = await other.write(keys.map((key) => ({ type: 'put', key, value: '' })));
    await store.get('', { atLeast: 'latest' });
    const stops = keys.map(() => new AbortController());
    far.onPut = () => stops[far.puts - 1]?.abort();
    const renew = (key: string, at: number): Promise<string> =>
      codeOf(() => store.put(key, '', { ifVersion, signal: stops[at]?.signal }));
    expect(await Promise.all(keys.map(renew))).toEqual([ABORTED, ABORTED, 'none', 'none']);
  });

  it('lets those go who have given up, once it has lost its race', async () => {
    const race = ({ far, other }: Scene): unknown => far.puts === 3 && other.put('z', '');
    expect(await backlog(['a', 'b', 'c', 'd'], false, race)).toEqual({
      codes: [ABORTED, ABORTED, ABORTED, 'none'],
      puts: 4,
      rows: ['d=3'],
    });
  });
});

it('a group that is cut in halves before its third upload lets go who gives up while the first half is committed', async () => {
  const merge = {
    name: 'picky',
    version: 1,
    merge: (older: Uint8Array, newer: Uint8Array): Uint8Array => {
      if (older.length === 0) throw new Error('refused');
      return newer;
    },
  };
  const { store, far } = await newScene({ families: { picky: { merge } } });
  const stops = [new AbortController(), new AbortController(), new AbortController()];
  far.onPut = () => stops[far.puts - 1]?.abort();
  const write = (
    type: 'put' | 'merge',
    key: string,
    value: string,
    stop?: AbortController,
  ): Promise<string> =>
    codeOf(() => store.write([{ type, key, value, family: 'picky' }], { signal: stop?.signal }));
  // The operands meet once the put between them has gone.
  const codes = await Promise.all([
    write('put', 'other', 'v', stops[0]),
    write('merge', 'k', ''),
    write('put', 'k', 'v', stops[1]),
    write('merge', 'k', 'v', stops[2]),
  ]);
  expect(codes).toEqual([ABORTED, 'none', ABORTED, ABORTED]);
});
