import { getEventListeners } from 'node:events';
import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { budget } from '../src/index.ts';

describe('a budget', () => {
  it('is tried in vain without room, and while others wait', async () => {
    const shared = budget(10);
    expect([shared.tryTake(6), shared.tryTake(5), shared.tryTake(1)]).toEqual([true, false, true]);
    const waiting = shared.take(5);
    expect([shared.tryTake(1), shared.used]).toEqual([false, 7]);
    shared.give(7);
    await waiting;
  });

  it('gives in order of arrival, and never more than it has', async () => {
    const amounts = fc.array(fc.integer({ min: 1, max: 14 }), { maxLength: 20 });
    await fc.assert(
      fc.property(amounts, fc.func(fc.nat(3)), async (takes, turnsOf) => {
        const shared = budget(10);
        const entered: number[] = [];
        let used = 0;
        await Promise.all(
          takes.map(async (amount, index) => {
            await shared.take(amount);
            entered.push(index);
            used += amount;
            expect(used <= 10 || used === amount).toBe(true);
            for (let turns = turnsOf(index); turns > 0; turns -= 1) await Promise.resolve();
            used -= amount;
            shared.give(amount);
          }),
        );
        expect(entered).toEqual(takes.map((_, index) => index));
        expect([shared.used, shared.waiting]).toEqual([0, 0]);
      }),
    );
  });

  it('gives at once what is there, unless somebody waits', () => {
    const shared = budget(10);
    expect(shared.take(6)).toBeUndefined();
    expect(shared.take(6)).toBeInstanceOf(Promise);
    expect(shared.take(1)).toBeInstanceOf(Promise);
    expect([shared.used, shared.waiting]).toEqual([6, 2]);
  });

  it('lets an amount above the whole limit in alone', async () => {
    const shared = budget(10);
    expect(shared.take(1)).toBeUndefined();
    let isIn = false;
    const large = (async (): Promise<void> => {
      await shared.take(100);
      isIn = true;
    })();
    await Promise.resolve();
    expect(isIn).toBe(false);
    shared.give(1);
    await large;
    expect(shared.used).toBe(100);
  });

  it('is not held up by who was aborted while waiting', async () => {
    const shared = budget(10);
    expect(shared.take(8)).toBeUndefined();
    const abort = new AbortController();
    const large = shared.take(9, abort.signal);
    const small = shared.take(2);
    abort.abort(new Error('enough'));
    await expect(large).rejects.toMatchObject({ code: 'CLORTHO_ABORTED' });
    await small;
    expect([shared.used, shared.waiting]).toEqual([10, 0]);
    expect(getEventListeners(abort.signal, 'abort')).toEqual([]);
    expect(() => shared.take(1, abort.signal)).toThrow(expect.objectContaining({ code: 'CLORTHO_ABORTED' }));
  });
});

it('a budget keeps the order of those who stay, whoever leaves from wherever', async () => {
  await fc.assert(
    fc.property(fc.array(fc.option(fc.nat(20)), { maxLength: 40 }), async (calls) => {
      const one = budget(1);
      await one.take(1);
      const leaving: AbortController[] = [];
      const entered: number[] = [];
      const ended: unknown[] = [];
      for (const call of calls) {
        if (call !== null) leaving[call]?.abort();
        else {
          const controller = new AbortController();
          const at = leaving.push(controller) - 1;
          ended.push(one.take(1, controller.signal, () => entered.push(at))?.catch(() => undefined));
        }
      }
      const staying = leaving.flatMap(({ signal }, at) => (signal.aborted ? [] : at));
      expect(one.waiting).toBe(staying.length);
      for (const _ of staying) one.give(1);
      expect([entered, one.waiting]).toEqual([staying, 0]);
      await Promise.all(ended);
    }),
  );
});
