/** Snapshots that overlap for long, come too late, or are asked for more than they have. */
import { ClorthoError, systemClock } from '@clortho/base';
import { virtualClock } from '@clortho/testkit';
import { describe, expect, it } from 'vitest';
import { type OpenOptions, open } from '../src/index.ts';
import { HeldReader } from '../src/snapshot/held.ts';
import { LEASE_MS } from '../src/snapshot/pin-session.ts';
import { codeOf, text } from './support/answers.ts';
import { hookedObjects, hookedRegisters, newBackends, newGate } from './support/backends.ts';
import { withTime } from './support/with-time.ts';

const quiet: OpenOptions = { compaction: 'manual', refreshMs: 3_600_000, tuning: { threads: 0 } };

/** Returns a store in which it takes 100 ms to put what a snapshot pins. */
async function slowToPin() {
  const clock = virtualClock();
  const backends = newBackends();
  const objects = hookedObjects(backends.objects, (call, key) =>
    call === 'put' && key.startsWith('pin/') ? clock.sleep(100) : undefined,
  );
  const store = await open('memory:', { ...quiet, ...backends, objects, clock });
  await store.put('k', 'v');
  return { clock, store, observer: new HeldReader(backends.registers, clock) };
}

describe('snapshots that overlap without a gap', () => {
  it('let go of everything now and then, and are all taken', async () => {
    const { clock, store, observer } = await slowToPin();
    const taken = [];
    let free = 0;
    for (let look = 0; look < 20; look += 1) {
      taken.push(store.snapshot());
      await clock.advance(50);
      if (!(await observer.read()).everything) free += 1;
    }
    expect(free).toBeGreaterThanOrEqual(3);
    for (const snapshot of await withTime(clock, Promise.all(taken), 10))
      expect(text(await snapshot.get('k'))).toBe('v');
    expect(await observer.read()).toMatchObject({ everything: false, pins: { length: 20 } });
    await store.close();
    expect(clock.pending).toBe(0);
  });

  it('leave nothing behind if the store is closed while they wait for that', async () => {
    const { clock, store, observer } = await slowToPin();
    const taken = [];
    for (let look = 0; look < 8; look += 1) {
      taken.push(codeOf(() => store.snapshot()));
      await clock.advance(50);
    }
    await withTime(clock, store.close());
    expect(new Set(await Promise.all(taken))).toEqual(new Set(['none', 'CLORTHO_CLOSED']));
    expect(clock.pending).toBe(0);
    await clock.advance(2000);
    expect(await observer.read()).toEqual({ everything: false, pins: [], sessions: 0 });
  });
});

describe('a snapshot', () => {
  it('refuses a time that has come but is not in it', async () => {
    const clock = virtualClock();
    const store = await open('memory:', { ...quiet, clock });
    await store.put('k', 'v');
    await clock.advance(10);
    const snapshot = await store.snapshot();
    const asOf = snapshot.timestamp + 1;
    const reads = [
      () => snapshot.get('k', { asOf }),
      () => snapshot.getMany(['k'], { asOf }),
      () => snapshot.scan({ asOf }),
    ];
    for (const read of reads) expect(await codeOf(read)).toBe('CLORTHO_INVALID');
    await store.close();
  });

  it('that is pinned after its caller has given up is closed', async () => {
    const backends = newBackends();
    const gate = newGate();
    let writes = 0;
    const registers = hookedRegisters(backends.registers, (call, [key], when) =>
      call === 'swap' && when === 'after' && key?.startsWith('pins/') && ++writes === 2
        ? gate.wait()
        : undefined,
    );
    const store = await open('memory:', { ...quiet, ...backends, registers });
    const stop = new AbortController();
    const taken = codeOf(() => store.snapshot({ signal: stop.signal }));
    await gate.reached;
    stop.abort();
    expect(await taken).toBe('CLORTHO_ABORTED');
    gate.open();
    const observer = new HeldReader(backends.registers, systemClock);
    while ((await observer.read()).sessions > 0) await systemClock.sleep(0);
    await store.close();
  });

  it.each(['CLORTHO_UNAVAILABLE', 'CLORTHO_OUTCOME_UNKNOWN', 'renewed'] as const)(
    'that seemed dead still counts for an observer who could not end it: %s',
    async (why) => {
      const backends = newBackends();
      const store = await open('memory:', { ...quiet, ...backends, clock: virtualClock() });
      await store.snapshot();
      const registers = hookedRegisters(backends.registers, async (call, _, when) => {
        if (call !== 'swap' || when !== 'before') return;
        if (why !== 'renewed') throw new ClorthoError(why, 'no reply');
        await store.snapshot();
      });
      const clock = virtualClock();
      const observer = new HeldReader(registers, clock);
      await observer.read();
      await clock.advance(LEASE_MS + 1);
      expect(await observer.read()).toMatchObject({ sessions: 1, pins: { length: 1 } });
      await store.close();
    },
  );

  it('that was ended while its process slept says so, and does not call the store corrupt', async () => {
    const backends = newBackends();
    const clock = virtualClock();
    await using store = await open('memory:', { ...quiet, ...backends, clock });
    await store.put('k', 'old');
    await using sleeper = await open('memory:', { ...quiet, ...backends, clock: virtualClock() });
    const lost = await sleeper.snapshot();
    await store.put('k', 'new');
    await store.compact();
    for (let pass = 0; pass < 3; pass += 1) await clock.advance(LEASE_MS + 1).then(() => store.gc());
    expect(await codeOf(() => lost.get('k'))).toBe('CLORTHO_CLOSED');
  });

  it('of another process is among the pins that are listed', async () => {
    const backends = newBackends();
    await using store = await open('memory:', { ...quiet, ...backends });
    const observer = new HeldReader(backends.registers, systemClock);
    const snapshot = await store.snapshot();
    expect(await observer.list()).toHaveLength(1);
    await snapshot.close();
    expect(await observer.list()).toEqual([]);
  });

  it('survives a renewal that is applied and not answered', async () => {
    const clock = virtualClock();
    const backends = newBackends();
    const registers = hookedRegisters(backends.registers, (call, [key], when) => {
      if (call === 'swap' && when === 'after' && key?.startsWith('pins/'))
        throw new ClorthoError('CLORTHO_OUTCOME_UNKNOWN', 'no reply');
    });
    const store = await open('memory:', { ...quiet, ...backends, registers, clock });
    await store.put('k', 'v');
    const snapshot = await store.snapshot();
    await clock.advance(3 * LEASE_MS);
    expect(text(await snapshot.get('k'))).toBe('v');
    await store.close();
    expect((await new HeldReader(backends.registers, clock).read()).sessions).toBe(0);
  });
});
