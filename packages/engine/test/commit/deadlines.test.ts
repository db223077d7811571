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

  it('lets those go who have given up, once it has lost its race', async () => {
    const race = ({ far, other }: Scene): unknown => far.puts === 3 && other.put('z', '');
    expect(await backlog(['a', 'b', 'c', 'd'], false, race)).toEqual({
      codes: [ABORTED, ABORTED, ABORTED, 'none'],
      puts: 4,
      rows: ['d=3'],
    });
  });
});
