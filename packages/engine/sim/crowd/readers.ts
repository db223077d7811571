/** One read of a reader, and whether it was right. */
import { equalBytes, isClorthoError, randomFraction } from '@clortho/base';
import type { ModelSnapshot } from '@clortho/testkit';
import { between, happens, isHeads, pick, pickWeighted } from '../commit/draw.ts';
import { type Answer, drawQuestion, type Question } from './questions.ts';
import type { ReadKind } from './scenario.ts';
import type { Handle, World } from './world.ts';

/** A read starts over eight times, for damage and for files that are gone together. */
const DAMAGES_EXCUSING = 4;

/** A read that was answered. */
export interface Answered {
  readonly text: string;
  readonly question: Question;
  readonly answer: Answer;
  /** The time that was asked for; else the state is that after `first` to `last` commits. */
  readonly asOf: number | undefined;
  readonly first: number;
  readonly last: number;
}

/** Reads something. @throws what the scenario does not explain. */
export async function readOnce(world: World): Promise<Answered | undefined> {
  const { random, scenario, states } = world;
  const handle = pick(random, world.handles);
  const family = pickWeighted(random, scenario.families);
  const kind = pickWeighted(random, scenario.reads);
  const isPlain = kind === 'peek' || kind === 'snapshot';
  // What has expired in the newest state depends on the moment, and on the shard.
  if (isPlain && family === 'fleeting') return undefined;
  const isPast = !isPlain && (kind === 'history' || family === 'fleeting' || isHeads(random));
  const time = world.pastTime() - between(random, 0, 1);
  const asOf = isPast ? time : undefined;
  const atLeast = isPast || (!isPlain && isHeads(random)) ? world.token : undefined;
  const first = atLeast === undefined ? handle.seen : states.length - 1;
  const question = drawQuestion(world, kind, family, time);
  const text = `${question.text} in ${family} as of ${asOf ?? 'latest'}`;
  const signal = happens(random, scenario.abortChance) ? soonAborted(world) : undefined;
  const damagedBefore = world.damaged.size;
  try {
    const answer = await question.ask(handle.store, { family, asOf, atLeast, signal });
    handle.seen = Math.max(handle.seen, first);
    // The commit that is under way may be visible before it is acknowledged.
    return answer && { text, question, answer, asOf, first, last: states.length };
  } catch (error) {
    if (isClorthoError(error, 'CLORTHO_ABORTED') && signal?.aborted === true) return undefined;
    if (isOverwhelmed(world, error, damagedBefore)) return undefined;
    if (isExplained(world, error, handle) || isTooLate(world, error, kind, asOf)) return undefined;
    throw new Error(text, { cause: error });
  }
}

/** Tells whether a call may have failed so because more answers came damaged than it starts over for, since `damagedBefore` had. */
export function isOverwhelmed({ damaged }: World, error: unknown, damagedBefore: number): boolean {
  return isClorthoError(error, 'CLORTHO_CORRUPT') && damaged.size - damagedBefore >= DAMAGES_EXCUSING;
}

/** Tells whether any call, of a handle or to open one, may have failed so. */
export function isExplained({ scenario }: World, error: unknown, handle?: Handle): boolean {
  if (isClorthoError(error, 'CLORTHO_CLOSED')) return handle?.isClosed === true;
  if (!isClorthoError(error, 'CLORTHO_UNAVAILABLE')) return false;
  return scenario.failureChance > 0 || error.message.startsWith('the store changes faster');
}

/** Tells whether an answer is the model's, now that the model has all commits. */
export function isRight(
  { model, states }: World,
  { question, answer, asOf, first, last }: Answered,
): boolean {
  const past: ModelSnapshot = {
    get: (family, key) => model.get(family, key, asOf),
    scan: (family, range) => model.scan(family, range, asOf),
  };
  const possible = asOf === undefined ? states.slice(first, last + 1) : [past];
  return possible.toReversed().some((state) => areEqual(question.answerIn(state), answer));
}

/** Tells whether two answers are the same. */
export function areEqual(left: Answer, right: Answer): boolean {
  const isSame = (part: Answer[number], at: number): boolean => {
    const other = right[at];
    return part instanceof Uint8Array && other instanceof Uint8Array
      ? equalBytes(part, other)
      : part === other;
  };
  return left.length === right.length && left.every(isSame);
}

/** A scan of the newest state that has returned rows is one of the past from then on. */
function isTooLate({ horizon }: World, error: unknown, kind: ReadKind, asOf: number | undefined): boolean {
  if (!isClorthoError(error, 'CLORTHO_HISTORY_TRUNCATED')) return false;
  return asOf === undefined ? horizon > 0 && ['scan', 'chunks', 'pruned'].includes(kind) : asOf < horizon;
}

function soonAborted({ clock, random, scenario }: World): AbortSignal {
  const controller = new AbortController();
  const abort = (): void => controller.abort();
  clock.sleep(pick(random, [0, 2 * randomFraction(random) * scenario.delayMsMax])).then(abort, abort);
  return controller.signal;
}
