/** Batches that are written at once come to what they would one after the other, however they share commits. */
import { systemClock } from '@clortho/base';
import type { MergeOperator } from '@clortho/compaction';
import * as fc from 'fast-check';
import { expect, it } from 'vitest';
import { type Operation, open } from '../../src/index.ts';
import { rowsOf } from '../support/answers.ts';
import { hookedObjects, newBackends } from '../support/backends.ts';
import { quiet } from '../support/condition-scene.ts';

const KEYS = ['a', 'b', 'c', 'd', 'e', 'f', 'g', 'h'];
const FIRST = 'first';

const refusing: MergeOperator = {
  name: 'refusing',
  version: 1,
  merge: () => {
    throw new Error('refused');
  },
};
/** No file can be made of a batch that has these. */
const unfit = (key: string): Operation[] => [
  { type: 'put', key, value: '', family: 'refusing' },
  { type: 'merge', key, value: '', family: 'refusing' },
];

/** A key is expected to be absent, to have the version that the store began with, or one that it never had. */
type Step =
  | { readonly type: 'put'; readonly key: string; readonly expects: 'absent' | 'first' | 'other' | undefined }
  | { readonly type: 'del' | 'merge' | 'deleteRange'; readonly key: string };

interface Batch {
  readonly steps: readonly Step[];
  /** It is given up during the first upload, or cannot be made into a file. */
  readonly fate: 'aborted' | 'unfit' | undefined;
}

const anyBurst = fc.constantFrom(2, 4, 8).chain((count) => {
  const keys = KEYS.filter((_, at) => at % (KEYS.length / count) === 0);
  const key = fc.constantFrom(...keys);
  const expects = fc.constantFrom('absent', 'absent', 'first', 'first', 'other', undefined);
  const step: fc.Arbitrary<Step> = fc.oneof(
    { weight: 12, arbitrary: fc.record({ type: fc.constant('put'), key, expects }) },
    { weight: 3, arbitrary: fc.record({ type: fc.constant('del'), key }) },
    { weight: 5, arbitrary: fc.record({ type: fc.constant('merge'), key }) },
    { weight: 1, arbitrary: fc.record({ type: fc.constant('deleteRange'), key }) },
  );
  const batch: fc.Arbitrary<Batch> = fc.record({
    steps: fc.array(step, { minLength: 1, maxLength: 2 }),
    fate: fc.option(fc.constantFrom('aborted', 'aborted', 'unfit'), { nil: undefined, freq: 2 }),
  });
  return fc.record({
    present: fc.subarray(keys),
    /** What another handle puts during the first upload. */
    theirs: fc.subarray(keys, { maxLength: 1 }),
    batches: fc.array(batch, { maxLength: 30, size: 'max' }),
  });
});

function operationOf(step: Step, value: string, first: number): Operation {
  const { key } = step;
  if (step.type === 'merge') return { type: 'merge', key, value };
  if (step.type !== 'put')
    return step.type === 'del' ? { type: 'del', key } : { type: 'deleteRange', start: key, end: 'x' };
  const conditions = {
    absent: { ifAbsent: true },
    first: { ifVersion: first },
    other: { ifVersion: first - 1 },
  };
  return { type: 'put', key, value, ...(step.expects && conditions[step.expects]) };
}

function keysOf(steps: readonly Step[]): string[] {
  return steps.flatMap(({ type, key }) =>
    type === 'deleteRange' ? KEYS.filter((one) => one >= key) : [key],
  );
}

/** Applies a batch to rows, and tells whether it could. */
function applied(rows: Map<string, string>, { steps, fate }: Batch, value: string): boolean {
  const holds = (step: Step): boolean =>
    step.type !== 'put' || step.expects === undefined || step.expects === (rows.get(step.key) ?? 'absent');
  if (fate !== undefined || !steps.every(holds)) return false;
  for (const step of steps)
    for (const key of keysOf([step]))
      if (step.type === 'put') rows.set(key, value);
      else if (step.type === 'merge') rows.set(key, (rows.get(key) ?? '') + value);
      else rows.delete(key);
  return true;
}

it('a burst of batches comes to what they do in their order, and a condition has what it puts or deletes alone at its timestamp', async () => {
  await fc.assert(
    fc.property(anyBurst, async ({ present, theirs, batches }) => {
      const backends = newBackends();
      const options = {
        ...quiet,
        ...backends,
        shards: ['d'],
        families: { default: { merge: 'append' as const }, refusing: { merge: refusing } },
      };
      await using other = await open('memory:', options);
      const puts = (keys: readonly string[], value: string): Operation[] =>
        [...keys, 'z'].map((key) => ({ type: 'put', key, value }));
      const { timestamp: first } = await other.write(puts(present, FIRST));
      const stop = new AbortController();
      let meanwhile: Promise<unknown> | undefined;
      const comeBetween = (): Promise<unknown> => {
        stop.abort();
        return (meanwhile ??= other.write(puts(theirs, 'theirs')));
      };
      const objects = hookedObjects(backends.objects, (call) => call === 'put' && comeBetween());
      await using store = await open('memory:', { ...options, objects });

      const outcomes = await Promise.allSettled(
        batches.map(({ steps, fate }, at) =>
          store.write(
            [
              ...steps.map((step) => operationOf(step, `${at}`, first)),
              ...(fate === 'unfit' ? unfit(`${at}`) : []),
            ],
            { signal: fate === 'aborted' ? stop.signal : undefined },
          ),
        ),
      );
      await comeBetween();

      const rows = new Map([
        ...present.map((key) => [key, FIRST] as const),
        ...theirs.map((key) => [key, 'theirs'] as const),
      ]);
      const times = outcomes.map((outcome) => (outcome.status === 'fulfilled' ? outcome.value.timestamp : 0));
      expect(times.map((time) => time > 0)).toEqual(
        batches.map((batch, at) => applied(rows, batch, `${at}`)),
      );
      expect(await rowsOf(store.scan({ lt: 'z', atLeast: 'latest' }))).toEqual(
        [...rows].map(([key, value]) => `${key}=${value}`).sort(),
      );
      const committed = times.filter((time) => time > 0);
      expect(committed).toEqual(committed.toSorted((one, two) => one - two));
      for (const [at, { steps, fate }] of batches.entries()) {
        if (fate === undefined && times[at] === 0)
          expect(outcomes[at]).toMatchObject({ reason: { code: 'CLORTHO_CONFLICT' } });
        if (times[at] === 0 || !steps.some((step) => step.type === 'put' && step.expects !== undefined))
          continue;
        const owned = keysOf(steps.filter(({ type }) => type !== 'merge'));
        const beside = batches.filter((_, one) => one !== at && times[one] === times[at]);
        expect(beside.flatMap((one) => keysOf(one.steps)).filter((key) => owned.includes(key))).toEqual([]);
      }
      await systemClock.sleep(0); // Who is refused is told before the group gives up its room.
      expect((await store.stats()).queued).toEqual({ batches: 0, bytes: 0 });
    }),
    { numRuns: 400 },
  );
});
