/**
 * The state of a shard as one process knows it: its head and the files that the head stands for.
 *
 *     head   segments ─── base ── delta ── delta ──┐   tail ── edit ── edit
 *     files            files of each, by its id: `folded`      `files`
 *
 * Invariants:
 * - A state is immutable; a newer head gives a new state that shares what did not change.
 * - `folded` holds only what is known without asking: a head that moved far is loaded from the newest segment that
 *   it has in common with the known one, so that following a shard costs what changed, not what is there.
 */
import { ClorthoError, isClorthoError, type Steps } from '@clortho/base';
import { decodeHead, decodeSegmentInSteps } from './codec.ts';
import type { Edit } from './edit.ts';
import type { Head } from './head.ts';
import { inTurns } from './in-turns.ts';
import type { LoadContext } from './manifest-context.ts';
import { onceMoreIfDamaged } from './once-more.ts';
import { type Segment, type SegmentReference, segmentKey } from './segment.ts';
import { applyChangeInSteps, type ShardFiles } from './shard-files.ts';

/** A shard at one version. */
export interface ShardState {
  readonly head: Head;
  /** The encoded size of the head. */
  readonly headBytes: number;
  readonly files: ShardFiles;
  /** By id of a segment of the head: the files after it, where known. */
  readonly folded: ReadonlyMap<string, ShardFiles>;
}

/** A segment that a head names is gone: the head is not the newest any more, or the store is damaged. */
export class VanishedSegment extends ClorthoError {
  /** The key of the object. */
  readonly object: string;

  /** Creates the error for the object of this key. */
  constructor(object: string, cause: unknown) {
    super('CLORTHO_CORRUPT', `checkpoint segment is missing: object=${object}`, { cause });
    this.object = object;
  }
}

/** Returns the register key of a shard's head. */
export function headKey(shard: number): string {
  return `shard/${String(shard).padStart(6, '0')}/head`;
}

/** Returns the state right after a shard was created. */
export function stateOfNewShard(head: Head): ShardState {
  return { head, headBytes: 0, files: new Map(), folded: new Map() };
}

/** What a head must be. */
export interface ExpectedHead {
  readonly store: string;
  readonly shard: number;
  /** The version of the register that holds it; absent for one that is kept elsewhere. */
  readonly version?: number | undefined;
}

/** Where the gets of segments wait: not behind those of files, for commits and refreshes wait for them. */
const SEGMENT_LANE = 'manifest';

/**
 * Returns the state that a head register's bytes stand for, reusing `known` where the head only moved on from it.
 *
 * @throws {ClorthoError} `CLORTHO_CORRUPT` if the head is damaged, of another store, shard or version, older than
 *   `known`, or names a segment that is missing or damaged; `CLORTHO_UNSUPPORTED` if its format is newer.
 */
export async function loadState(
  context: LoadContext,
  expected: ExpectedHead,
  bytes: Uint8Array,
  known: ShardState | undefined,
  signal?: AbortSignal,
): Promise<ShardState> {
  const head = expectedHead(bytes, expected);
  if (known !== undefined && head.version < known.head.version) {
    const facts = `at=${headKey(expected.shard)} version=${head.version}`;
    throw new ClorthoError('CLORTHO_CORRUPT', `head went back: ${facts}`);
  }
  const folded = await inTurns(context.clock, foldedBefore(head, known), signal);
  if (known !== undefined && known.head.version >= tailStart(head)) {
    const missed = head.tail.slice(head.tail.length - (head.version - known.head.version));
    const files = await inTurns(context.clock, applyEdits(known.files, missed), signal);
    return { head, headBytes: bytes.length, files, folded };
  }
  return { head, headBytes: bytes.length, files: await loadFiles(context, head, folded, signal), folded };
}

/**
 * Returns a function that loads the states of heads which pins keep, in any order. It shares with the last one of each shard the
 * segments that both begin with, and reads all others.
 *
 * @throws {ClorthoError} from that function, as {@link loadState}.
 */
export function pinnedStateLoader(
  context: LoadContext,
): (expected: ExpectedHead, bytes: Uint8Array, signal?: AbortSignal) => Promise<ShardState> {
  const lasts = new Map<number, ShardState>();
  return async (expected, bytes, signal) => {
    const head = expectedHead(bytes, expected);
    const last = lasts.get(head.shard);
    const folded = new Map<string, ShardFiles>();
    for (const [at, { id, from, to }] of head.segments.entries()) {
      const [other, files] = [last?.head.segments[at], last?.folded.get(id)];
      if (files === undefined || other?.id !== id || other.from !== from || other.to !== to) break;
      folded.set(id, files);
    }
    const state = {
      head,
      headBytes: bytes.length,
      files: await loadFiles(context, head, folded, signal),
      folded,
    };
    lasts.set(head.shard, state);
    return state;
  };
}

function expectedHead(bytes: Uint8Array, expected: ExpectedHead): Head {
  const name = headKey(expected.shard);
  const head = decodeHead(bytes, name);
  if (head.store !== expected.store || head.shard !== expected.shard) {
    throw new ClorthoError(
      'CLORTHO_CORRUPT',
      `head belongs elsewhere: at=${name} store=${head.store} shard=${head.shard} expected=${expected.store}`,
    );
  }
  if (expected.version !== undefined && head.version !== expected.version) {
    throw new ClorthoError(
      'CLORTHO_CORRUPT',
      `head is of another version than its register: at=${name} head=${head.version} register=${expected.version}`,
    );
  }
  return head;
}

/**
 * Returns the content of a segment of this head. One that is damaged is fetched once more: it may have come so.
 *
 * @throws {ClorthoError} `CLORTHO_CORRUPT` if the object is missing, damaged, or not the one referred to.
 */
export async function loadSegment(
  context: LoadContext,
  head: Head,
  reference: SegmentReference,
  signal?: AbortSignal,
): Promise<Segment> {
  return onceMoreIfDamaged(() => fetchSegment(context, head, reference, signal));
}

async function fetchSegment(
  { objects, clock }: LoadContext,
  head: Head,
  reference: SegmentReference,
  signal: AbortSignal | undefined,
): Promise<Segment> {
  const key = segmentKey(reference.id);
  const bytes = await objects.get(key, { signal, lane: SEGMENT_LANE }).catch((cause: unknown) => {
    throw isClorthoError(cause, 'CLORTHO_NOT_FOUND') ? new VanishedSegment(key, cause) : cause;
  });
  const { store, shard, segment } = await inTurns(clock, decodeSegmentInSteps(bytes, key), signal);
  const matches =
    store === head.store &&
    shard === head.shard &&
    segment.from === reference.from &&
    segment.to === reference.to;
  if (!matches)
    throw new ClorthoError('CLORTHO_CORRUPT', `checkpoint segment belongs elsewhere: object=${key}`);
  return segment;
}

/** The version up to which the segments of a head reach. */
function tailStart(head: Head): number {
  return head.version - head.tail.length;
}

/** Returns what `known` tells of the files after the segments of `head`. */
function* foldedBefore(head: Head, known: ShardState | undefined): Steps<Map<string, ShardFiles>> {
  const folded = new Map<string, ShardFiles>();
  if (known === undefined) return folded;
  for (const { id, to } of head.segments) {
    const files = known.folded.get(id) ?? (yield* filesAt(known, to));
    if (files !== undefined) folded.set(id, files);
  }
  return folded;
}

/** Returns the files at a version that the tail of `state` leads to, if that takes no request. */
function* filesAt({ head, files, folded }: ShardState, version: number): Steps<ShardFiles | undefined> {
  if (version === head.version) return files;
  if (version > head.version || version < tailStart(head)) return undefined;
  const last = head.segments.at(-1);
  const start: ShardFiles | undefined = last === undefined ? new Map() : folded.get(last.id);
  return start && (yield* applyEdits(start, head.tail.slice(0, version - tailStart(head))));
}

/** Returns the files of a head. Loads the segments above the newest one in `folded`, and adds theirs to it. */
async function loadFiles(
  context: LoadContext,
  head: Head,
  folded: Map<string, ShardFiles>,
  signal: AbortSignal | undefined,
): Promise<ShardFiles> {
  const last = head.segments.findLastIndex(({ id }) => folded.has(id));
  let files: ShardFiles = folded.get(head.segments[last]?.id ?? '') ?? new Map();
  const missing = head.segments.slice(last + 1);
  const segments = await Promise.all(
    missing.map((reference) => loadSegment(context, head, reference, signal)),
  );
  for (const [index, segment] of segments.entries()) {
    files = await inTurns(context.clock, applyChangeInSteps(files, segment), signal);
    folded.set((missing[index] as SegmentReference).id, files);
  }
  return inTurns(context.clock, applyEdits(files, head.tail), signal);
}

function* applyEdits(before: ShardFiles, edits: readonly Edit[]): Steps<ShardFiles> {
  let files = before;
  for (const edit of edits) files = yield* applyChangeInSteps(files, edit);
  return files;
}
