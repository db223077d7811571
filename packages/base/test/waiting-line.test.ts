import { execFileSync } from 'node:child_process';
import { getEventListeners } from 'node:events';
import * as fc from 'fast-check';
import { expect, it } from 'vitest';
import { WaitingLine } from '../src/index.ts';

it('is a list of who has come, and was neither admitted nor has given up', async () => {
  const steps = fc.array(fc.oneof(fc.constantFrom('come', 'come', 'admit'), fc.nat(12)), {
    maxLength: 60,
    size: 'max',
  });
  await fc.assert(
    fc.property(steps, async (taken) => {
      let gaveUp = 0;
      const line = new WaitingLine<number>(() => (gaveUp += 1));
      const callers: { stop: AbortController; told: Promise<unknown> }[] = [];
      const [admitted, entered]: [number[], number[]] = [[], []];
      let waiting: number[] = [];
      for (const step of taken) {
        if (step === 'come') {
          const [number, stop] = [callers.length, new AbortController()];
          callers.push({
            stop,
            told: line.wait(number, stop.signal, () => entered.push(number)).catch(({ code }) => code),
          });
          waiting.push(number);
        } else if (step === 'admit') {
          line.admit();
          admitted.push(...waiting.splice(0, 1));
        } else {
          callers[step]?.stop.abort();
          waiting = waiting.filter((number) => number !== step);
        }
        expect([line.length, line.next, entered]).toEqual([waiting.length, waiting[0], admitted]);
      }
      expect(gaveUp).toBe(callers.length - waiting.length - admitted.length);
      for (const [number, { stop, told }] of callers.entries()) {
        if (waiting.includes(number)) continue;
        expect(await told).toBe(admitted.includes(number) ? undefined : 'CLORTHO_ABORTED');
        expect(getEventListeners(stop.signal, 'abort')).toEqual([]);
      }
    }),
  );
});

it('does not take who has given up before', async () => {
  const line = new WaitingLine();
  await expect(line.wait(undefined, AbortSignal.abort())).rejects.toMatchObject({ code: 'CLORTHO_ABORTED' });
  expect(line.length).toBe(0);
});

/** Prints the bytes that old space has grown by for each caller who passed a line that was never empty. */
const PASSING = `
  import { getHeapSpaceStatistics } from 'node:v8';
  import { WaitingLine } from '${new URL('../dist/waiting-line.js', import.meta.url).href}';
  const old = () => getHeapSpaceStatistics().find((space) => space.space_name === 'old_space').space_used_size;
  const line = new WaitingLine();
  line.wait();
  gc();
  gc();
  const before = old();
  for (let caller = 0; caller < 50_000; caller += 1) {
    line.wait();
    line.admit();
    if (caller % 1000 === 0) gc({ type: 'minor' });
  }
  console.log(String((old() - before) / 50_000));`;

it('lets callers die young behind one who had grown old', () => {
  const flags = ['--expose-gc', '--initial-old-space-size=256', '--input-type=module'];
  expect(
    Number.parseFloat(execFileSync(process.execPath, [...flags, '-e', PASSING], { encoding: 'utf8' })),
  ).toBeLessThan(40);
});
