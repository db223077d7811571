/** A property that outlasts its test says what it has found, and how to find it again. */
import * as fc from 'fast-check';
import { expect, test } from 'vitest';

const never = (): Promise<boolean> => new Promise(() => undefined);
/** Of which properties get two seconds. */
const options = { timeout: 12_000 };

test('one that is still shrinking tells its counterexample', options, async () => {
  let runs = 0;
  const property = fc.property(fc.nat(), async () => (runs++ === 0 ? false : never()));
  await expect(fc.assert(property, { examples: [[77]] })).rejects.toThrow(/seed: .*Counterexample: \[77\]/s);
});

test('one that has found nothing by then fails all the same', options, async () => {
  let runs = 0;
  const property = fc.property(fc.nat(), async () => runs++ < 3 || never());
  await expect(fc.assert(property)).rejects.toThrow(/interrupted after \d tests\n\{ seed: /);
});
