/** A process that runs the core workloads of YCSB on a loaded store, for 256 callers, every write durable. */
import { encodeUtf8, freeMemory, hash32, seededRandom } from '@clortho/base';
import { KEY_BYTES } from '../../workload/rows.ts';
import { beSubject } from '../../workload/subject.ts';
import type { Driver, Key, Value } from '../driver.ts';
import { importPeer, peerNamed } from '../peers.ts';
import { YCSB_CALLERS } from '../workloads.ts';
import { callFor } from './callers.ts';
import { comeToRest } from './come-to-rest.ts';
import { checkRow, checkValue, rewrittenKey, valueOfNumber } from './dataset.ts';
import { KEEP_MS } from './opening.ts';
import { Records } from './records.ts';
import { measured, type RunSetup } from './sample.ts';
import { LATEST, YCSB_KINDS, type YcsbKind, ycsbChoices } from './ycsb-choices.ts';

/** So many operations are drawn, and used again after the last one. */
const DRAWN = 2 ** 21;
const NOISE_BYTES = 2 ** 20;
/** Of a value, behind its number. */
const VALUE_NOISE_BYTES = 46;
/** Of a round: caches have more to take in than a round brings. */
const WARM_UP_SHARE = 2;

await beSubject(async (given) => {
  const { peer, folder, durable, entries, seed, seconds } = given as RunSetup;
  const open = await importPeer(peerNamed(peer));
  const driver = await open({ folder, durable, keepMs: KEEP_MS });
  await driver.scan((key, value) => checkRow(key.length, value.length));
  await comeToRest();
  const records = new Records(driver, entries);
  // One at a time: what was drawn for it counts as memory of the process.
  let last: { readonly workload: string; readonly prepared: Prepared } | undefined;
  return {
    async round(request) {
      const workload = request as string;
      if (last?.workload !== workload) {
        last?.prepared.free();
        last = { workload, prepared: prepare(records, workload, seed) };
        await last.prepared.run(WARM_UP_SHARE * seconds);
      }
      const { run } = last.prepared;
      return measured(() => run(seconds));
    },
    end: () => driver.close(),
  };
});

/** What one caller has at hand: its key and value are written over with every call, so that none is made anew. */
interface Caller {
  readonly key: Buffer;
  readonly value: Buffer;
  /** The record that was asked for last. */
  number: number;
}

/** A workload whose operations were drawn. */
interface Prepared {
  /** Returns how many calls were answered. */
  readonly run: (seconds: number) => Promise<number>;
  readonly free: () => void;
}

/** Draws what will be asked for before the time begins. Each round goes on where the last one ended. */
function prepare(records: Records, workload: string, seed: number): Prepared {
  const { driver } = records;
  // With one seed for all, a workload would ask for the records that the one before has just brought into caches.
  const random = seededRandom(hash32(encodeUtf8(`${workload} ${seed}`)));
  const { kinds, numbers, rows } = ycsbChoices(workload, records.count, DRAWN, random);
  const callers = Array.from(
    { length: YCSB_CALLERS },
    (): Caller => ({ key: Buffer.alloc(KEY_BYTES), value: valueOfNumber(0, random), number: 0 }),
  );
  const noise = Buffer.alloc(NOISE_BYTES);
  for (let at = 0; at < NOISE_BYTES; at += 4) noise.writeUInt32LE(random.uint32(), at);
  let from = 0;
  /** Makes a value of the record that was asked for: noise as no row near it has, also when the operations that were drawn come again. */
  const renewed = ({ value, number }: Caller): Buffer => {
    from = (from + VALUE_NOISE_BYTES) % (NOISE_BYTES - VALUE_NOISE_BYTES);
    noise.copy(value, 4, from, from + VALUE_NOISE_BYTES);
    value.writeUInt32LE(number, 0);
    return value;
  };
  let begun = 0;
  const kindOf = (count: number): YcsbKind =>
    YCSB_KINDS[kinds[(begun + count) % DRAWN] as number] as YcsbKind;
  const call = (count: number, index: number): unknown => {
    const at = (begun + count) % DRAWN;
    const caller = callers[index] as Caller;
    const drawn = numbers[at] as number;
    caller.number = workload === LATEST ? Math.max(0, records.count - 1 - drawn) : drawn;
    const { number } = caller;
    const key = rewrittenKey(caller.key, number, driver.keys);
    switch (kindOf(count)) {
      case 'read':
        return read(driver, key);
      case 'update':
        return driver.put(key, renewed(caller));
      case 'insert':
        return records.insert(renewed(caller));
      case 'scan':
        return records.scan(number, rows[at] as number);
      case 'read-modify-write':
        return readModifyWrite(driver, key, renewed(caller), number);
    }
  };
  const check = (answer: unknown, count: number, index: number): void => {
    if (kindOf(count) === 'read') checkValue(answer as Value, (callers[index] as Caller).number);
  };
  const run = async (seconds: number): Promise<number> => {
    const calls = await callFor(YCSB_CALLERS, seconds, call, check);
    begun = (begun + calls) % DRAWN;
    return calls;
  };
  const free = (): void => {
    for (const drawn of [kinds, numbers, rows, noise]) freeMemory(new Uint8Array(drawn.buffer));
  };
  return { run, free };
}

function read(driver: Driver, key: Key): Value | Promise<Value> {
  return driver.read === undefined ? driver.get(key) : driver.read(key);
}

async function readModifyWrite(driver: Driver, key: Key, value: Uint8Array, number: number): Promise<void> {
  checkValue(await read(driver, key), number);
  await driver.put(key, value);
}
