/** What changes the store under its readers: a commit, a chore, another handle. */
import { compareBytes, isClorthoError, randomBelow } from '@clortho/base';
import type { Store } from '@clortho/engine';
import type { ModelOperation } from '@clortho/testkit';
import { between, isHeads, pick, pickWeighted } from '../commit/draw.ts';
import { FIRST_BYTE_MAX } from './questions.ts';
import { isExplained, isOverwhelmed } from './readers.ts';
import type { Chore, FamilyName } from './scenario.ts';
import type { Handle, World } from './world.ts';

const SHARDS_MAX = 4;
/** Operands pile up. */
const OPERAND_BYTES_MAX = 20;

/** Opens a handle, and closes the one in whose place it comes. @throws what the scenario does not explain. */
export async function openOnce(world: World, place: number): Promise<void> {
  const next = await world.openRough().catch((error: unknown) => {
    if (!isExplained(world, error)) throw new Error('open', { cause: error });
  });
  if (next === undefined) return;
  const last = world.handles[place];
  world.handles[place] = next;
  if (last === undefined) return;
  last.isClosed = true;
  await last.store.close();
}

/** Writes a batch, and tells the model if that succeeded. @throws what the scenario does not explain. */
export async function writeOnce(world: World): Promise<void> {
  const { random, scenario, model, states } = world;
  const [handle] = world.handles as [Handle];
  const operations = drawBatch(world);
  const isExternal = scenario.options.time === 'external';
  try {
    const { timestamp, token } = await handle.store.write(operations, {
      timestamp: isExternal ? model.lastTimestamp + 1000 * between(random, 1, 40) : undefined,
    });
    model.apply(timestamp, operations);
    handle.seen = states.push(model.snapshot()) - 1;
    world.token = { ...world.token, ...token };
  } catch (error) {
    if (!isExplained(world, error, handle)) throw new Error('write', { cause: error });
  }
}

/** Does a chore. @throws what the scenario does not explain. */
export async function keepOnce(world: World): Promise<void> {
  const chore = pickWeighted(world.random, world.scenario.chores);
  const handle = pick(world.random, world.handles);
  const damagedBefore = world.damaged.size;
  try {
    await CHORES[chore](world, handle);
  } catch (error) {
    if ((chore === 'compact' || chore === 'warm') && isOverwhelmed(world, error, damagedBefore)) return;
    if (!isExplained(world, error, handle)) throw new Error(chore, { cause: error });
  }
}

/** Merges and collects once all has healed, although what came damaged before may still lie in a cache. */
export async function recover({ store }: Handle): Promise<void> {
  try {
    await store.compact();
    await store.gc();
  } catch (error) {
    throw new Error('after all had healed', { cause: error });
  }
}

const CHORES: Readonly<Record<Chore, (world: World, handle: Handle) => Promise<unknown>>> = {
  rest: (world) => world.rest(10),
  compact: (_, { store }) => store.compact(),
  gc: (_, { store }) => store.gc(),
  warm: (world, { store }) =>
    store.warm({
      family: pickWeighted(world.random, world.scenario.families),
      follow: world.follows,
    }),
  split: (world, { store }) => splitAt(store, world.key()),
  async truncate(world, { store }) {
    const horizon = world.pastTime();
    world.horizon = Math.max(world.horizon, horizon);
    await store.truncateHistory(horizon);
  },
  async verify(_, { store }) {
    const [finding] = (await store.verify()).findings;
    if (finding !== undefined) throw new Error(`${finding.problem}: ${finding.message}`);
  },
  reopen: async (world) => world.handles.length > 1 && openOnce(world, 1),
};

async function splitAt(store: Store, key: Uint8Array): Promise<void> {
  const { shards } = await store.stats();
  const shard = shards.findLast(({ lower }) => compareBytes(lower, key) <= 0);
  if (shard === undefined || shards.length >= SHARDS_MAX || compareBytes(shard.lower, key) === 0) return;
  await store.splitShard(shard.shard, key).catch((error: unknown) => {
    // Somebody else has split it.
    if (!isClorthoError(error, 'CLORTHO_INVALID') && !isClorthoError(error, 'CLORTHO_CONFLICT')) throw error;
  });
}

/** Operations on any keys, or of one type on keys in a row. */
function drawBatch(world: World): ModelOperation[] {
  const { random, scenario } = world;
  const draw = () => ({
    family: pickWeighted(random, scenario.families),
    type: pickWeighted(random, scenario.operations),
  });
  const ofAll = isHeads(random) ? draw() : undefined;
  const from = randomBelow(random, scenario.keys);
  const firstByte = between(random, 0, FIRST_BYTE_MAX);
  return Array.from({ length: between(random, 1, scenario.operationsMax) }, (_, at) => {
    const key = ofAll === undefined ? world.key() : world.key((from + at) % scenario.keys);
    return drawOperation(world, { ...(ofAll ?? draw()), key, firstByte });
  });
}

interface Drawn {
  readonly family: FamilyName;
  readonly type: ModelOperation['type'];
  readonly key: Uint8Array;
  readonly firstByte: number;
}

function drawOperation(world: World, { family, type, key, firstByte }: Drawn): ModelOperation {
  const { random, scenario } = world;
  if (type === 'deleteRange' && randomBelow(random, scenario.operationsMax) < 2) {
    const [start, end] = [key, world.key()].sort(compareBytes) as [Uint8Array, Uint8Array];
    if (compareBytes(start, end) < 0) return { type, start, end, family };
  }
  if (type === 'del' || type === 'deleteRange') return { type: 'del', key, family };
  const isOperand = type === 'merge' && family === 'folded';
  const bytes = between(
    random,
    1,
    Math.min(scenario.valueBytesMax, isOperand ? OPERAND_BYTES_MAX : Number.POSITIVE_INFINITY),
  );
  const value = new Uint8Array(Buffer.alloc(bytes, String(random.uint32())));
  value[0] = firstByte;
  return { type: isOperand ? 'merge' : 'put', key, value, family };
}
