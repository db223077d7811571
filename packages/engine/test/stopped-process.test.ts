/** A process that its host stopped, between two requests or as a laptop sleeps: what it knew is old when it goes on. */
import { ClorthoError } from '@clortho/base';
import { type VirtualClock, virtualClock } from '@clortho/testkit';
import { describe, expect, it } from 'vitest';
import { NOT_RESIDENT, type OpenOptions, open, type Store, type StoreEvent } from '../src/index.ts';
import { Turns } from '../src/read/turns.ts';
import { rowsOf, text } from './support/answers.ts';
import { type Gate, hookedRegisters, newBackends, newGate } from './support/backends.ts';

const quiet: OpenOptions = { compaction: 'manual', tuning: { threads: 0 } };
const HOUR_MICROS = 3_600_000_000;

/** Opens a handle that has read `k`, and stops it for an hour in which another one writes. */
async function afterAnHour(
  options: OpenOptions = {},
): Promise<{ store: Store; other: Store; clock: VirtualClock }> {
  const backends = { ...newBackends(), ...options };
  const clock = virtualClock();
  const other = await open('memory:', { ...quiet, ...backends, clock: virtualClock() });
  await other.put('k', 'old');
  const store = await open('memory:', { ...quiet, ...backends, clock });
  expect(text(await store.get('k'))).toBe('old');
  await other.put('k', 'new');
  await clock.advance(0); // Another turn of the event loop.
  clock.shiftNow(HOUR_MICROS);
  return { store, other, clock };
}

describe('the first read after an hour', () => {
  const reads: Record<string, (store: Store) => Promise<unknown>> = {
    get: async (store) => text(await store.get('k')),
    getMany: async (store) => text((await store.getMany(['k']))[0]),
    scan: async (store) => (await rowsOf(store.scan()))[0]?.slice(2),
    history: async (store) => {
      for await (const { value } of store.history('k')) return text(value);
      return undefined;
    },
    transact: async (store) => text((await store.transact((tx) => tx.get('k'))).value),
  };

  it.each(Object.entries(reads))('by `%s` sees what others wrote', async (_, read) => {
    const { store, other } = await afterAnHour();
    expect(await read(store)).toBe('new');
    await Promise.all([store.close(), other.close()]);
  });

  it('by `warm` brings what others wrote', async () => {
    const { store, other } = await afterAnHour();
    expect(await store.warm()).toMatchObject({ files: 2 });
    await Promise.all([store.close(), other.close()]);
  });

  it('by `peek` does not answer from memory before it was refreshed', async () => {
    const { store, other } = await afterAnHour();
    expect(store.peek('k')).toBe(NOT_RESIDENT);
    expect(text(await store.get('k'))).toBe('new');
    expect(text(store.peek('k') as Uint8Array)).toBe('new');
    await Promise.all([store.close(), other.close()]);
  });

  it('waits for the refresh that a timer began before it, and for one that the stop has interrupted', async () => {
    const backends = newBackends();
    let gate: Gate | undefined;
    const registers = hookedRegisters(backends.registers, () => gate?.wait());
    const clock = virtualClock();
    const other = await open('memory:', { ...quiet, ...backends, clock: virtualClock() });
    const store = await open('memory:', { ...quiet, ...backends, registers, clock });
    for (const [value, isTimerFirst] of [
      ['timer', true],
      ['interrupted', false],
    ] as const) {
      await other.put('k', value);
      gate = newGate();
      if (!isTimerFirst) await clock.advance(1000);
      clock.shiftNow(HOUR_MICROS);
      if (isTimerFirst) await clock.advance(1000);
      await gate.reached;
      const read = store.get('k');
      gate.open();
      gate = undefined;
      expect(text(await read)).toBe(value);
      await clock.advance(0);
    }
    await Promise.all([store.close(), other.close()]);
  });

  it('does not take what a catch-up brings that one more stop has interrupted', async () => {
    const backends = newBackends();
    let gate: Gate | undefined;
    const registers = hookedRegisters(backends.registers, (_, __, when) =>
      when === 'after' ? gate?.wait() : undefined,
    );
    const { store, other, clock } = await afterAnHour({ ...backends, registers });
    const answer = newGate();
    gate = answer;
    expect(store.peek('k')).toBe(NOT_RESIDENT);
    await answer.reached;
    gate = undefined;
    await other.put('k', 'newer');
    await clock.advance(0);
    clock.shiftNow(HOUR_MICROS);
    const later = store.get('k');
    const next = newGate();
    gate = next;
    answer.open();
    await next.reached;
    await clock.advance(0);
    expect(store.peek('k')).toBe(NOT_RESIDENT);
    next.open();
    expect(text(await later)).toBe('newer');
    await Promise.all([store.close(), other.close()]);
  });

  it('waits for a catch-up that has begun in its own turn, and not for one that begins later', async () => {
    const clock = virtualClock();
    const turns = new Turns(clock, () => undefined);
    expect(turns.wait(1)).toBeUndefined();
    const refresh = newGate();
    turns.hold(refresh.wait());
    const waiting = turns.wait(1);
    expect(waiting).toBeDefined();
    const later = newGate().wait();
    turns.hold(later);
    refresh.open();
    // Else a process that stalls again and again would answer nothing.
    await waiting;
    expect(turns.refreshed).toBe(later);
  });

  it('goes on after two seconds where the registers are silent, which is told', async () => {
    const backends = newBackends();
    const gate = newGate();
    let isSilent = false;
    const registers = hookedRegisters(backends.registers, () => (isSilent ? gate.wait() : undefined));
    const events: StoreEvent['type'][] = [];
    const onEvent = ({ type }: StoreEvent): void => void events.push(type);
    const { store, other, clock } = await afterAnHour({ ...backends, registers, onEvent });
    isSilent = true;
    const read = store.get('k');
    await clock.advance(1999);
    expect(events).toEqual([]);
    await clock.advance(1);
    expect([text(await read), ...events]).toEqual(['old', 'refreshFailing']);
    await clock.advance(1000);
    expect(events).toEqual(['refreshFailing']);
    gate.open();
    await clock.advance(0);
    expect(events).toEqual(['refreshFailing', 'refreshRecovered']);
    await clock.advance(20_000);
    expect([text(await store.get('k')), ...events]).toEqual(['new', 'refreshFailing', 'refreshRecovered']);
    await Promise.all([store.close(), other.close()]);
  });

  it('tells of no failure where another stop, or closing, has ended its wait', async () => {
    const backends = newBackends();
    const gate = newGate();
    let isSilent = false;
    const registers = hookedRegisters(backends.registers, () => (isSilent ? gate.wait() : undefined));
    const events: StoreEvent[] = [];
    const onEvent = (event: StoreEvent): void => void events.push(event);
    const { store, other, clock } = await afterAnHour({ ...backends, registers, onEvent, refreshMs: 60_000 });
    isSilent = true;
    expect(store.peek('k')).toBe(NOT_RESIDENT);
    await clock.advance(1500);
    clock.shiftNow(HOUR_MICROS);
    await clock.advance(1000);
    await store.close();
    await clock.advance(3000);
    expect(events).toEqual([]);
    gate.open();
    await other.close();
  });

  it('fails once where registers throw what they should not, and the next is answered', async () => {
    const backends = newBackends();
    let isBroken = false;
    const registers = hookedRegisters(backends.registers, () => {
      if (isBroken) throw new Error('a fault of somebody else');
    });
    const { store, other } = await afterAnHour({ ...backends, registers });
    isBroken = true;
    await expect(store.get('k')).rejects.toThrow('a fault of somebody else');
    isBroken = false;
    expect(text(await store.get('k', { atLeast: 'latest' }))).toBe('new');
    await Promise.all([store.close(), other.close()]);
  });

  it('is answered from memory where the registers are out of reach', async () => {
    const backends = newBackends();
    let isDown = false;
    const registers = hookedRegisters(backends.registers, () => {
      if (isDown) throw new ClorthoError('CLORTHO_UNAVAILABLE', 'nobody answers');
    });
    const { store, other } = await afterAnHour({ ...backends, registers });
    isDown = true;
    expect(text(await store.get('k'))).toBe('old');
    isDown = false;
    await Promise.all([store.close(), other.close()]);
  });
});
