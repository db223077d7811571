/**
 * Folding: moving edits from a head's tail into checkpoint segments.
 *
 * Invariants:
 * - Committed edits are folded, and a large one together with its own commit. That segment is of this attempt alone:
 *   reused after a lost race, it would erase the winner.
 * - The tail stays within {@link TAIL_BYTES_MAX}, half as much again while it is folded, twice that while no object can be written: all
 *   heads of a store are read in one call. What folding cannot shorten, such as horizons, does not count, or a head that has many would
 *   be folded by every change; nor does the content of files, which whoever adds it keeps within bounds.
 */
import type { Clock } from '@clortho/base';
import { REGISTER_BYTES_MAX } from '@clortho/registers';
import { encodedEditBytes } from './codec.ts';
import { contentBytesOf, type Edit } from './edit.ts';
import type { Head } from './head.ts';
import { inTurns } from './in-turns.ts';
import { composeSegments, type Segment, type SegmentReference, segmentOf, segmentSize } from './segment.ts';

/** A tail of so many edits is folded. */
export const TAIL_EDITS_MAX = 16;
/** An edit that would make the tail longer than this comes after a fold. */
export const TAIL_BYTES_MAX = 5120;
/** An edit of more encoded bytes, content aside, never is in a tail. */
const EDIT_BYTES_MAX = 2560;

/** What a fold writes: one new segment in place of the tail and of the newest `replaced` segments. */
export interface Fold {
  readonly segment: Segment;
  readonly kept: readonly SegmentReference[];
}

/** Tells whether the tail is due to be folded before an edit joins it; `headBytes` is the encoded size of the head. */
export function needsFold(
  head: Head,
  headBytes: number,
  edit: Edit,
  tailEditsMax: number = TAIL_EDITS_MAX,
): boolean {
  if (head.tail.length === 0) return false;
  const editBytes = encodedEditBytes(edit);
  if (head.tail.length >= tailEditsMax || headBytes + editBytes > REGISTER_BYTES_MAX) return true;
  return headBytes + editBytes > TAIL_BYTES_MAX && factBytes([...head.tail, edit]) > TAIL_BYTES_MAX;
}

/** Tells whether an edit may join a tail that is being folded. Room is left for those that come if the fold fails. */
export function fitsWhileFolded(
  head: Head,
  headBytes: number,
  edit: Edit,
  tailEditsMax: number = TAIL_EDITS_MAX,
): boolean {
  return head.tail.length < 2 * tailEditsMax && fits(head, headBytes, edit, 1.5 * TAIL_BYTES_MAX);
}

/** Tells whether an edit may join a tail that is due and cannot be folded: that may become twice as long. */
export function fitsUnfolded(head: Head, headBytes: number, edit: Edit): boolean {
  return fits(head, headBytes, edit, 2 * TAIL_BYTES_MAX);
}

function fits(head: Head, headBytes: number, edit: Edit, tailBytesMax: number): boolean {
  const bytes = headBytes + encodedEditBytes(edit);
  return (
    bytes <= REGISTER_BYTES_MAX && (bytes <= tailBytesMax || factBytes([...head.tail, edit]) <= tailBytesMax)
  );
}

/** Tells whether an edit is too large for a tail. */
export function isLargeEdit(edit: Edit): boolean {
  if (factBytes([edit]) > EDIT_BYTES_MAX || encodedEditBytes(edit) > REGISTER_BYTES_MAX / 2) return true;
  // Each part of a file that was cut has all of its content, which was within bounds once.
  const contents = edit.added.filter(({ content }) => content !== undefined).map(({ id }) => id);
  return new Set(contents).size < contents.length;
}

/**
 * Returns the fold of the head's tail: merged with the newest segments while those are at most twice its size.
 *
 * `load` returns the content of a segment; what it throws is passed on.
 */
export async function planFold(
  clock: Clock,
  head: Head,
  load: (reference: SegmentReference) => Promise<Segment>,
): Promise<Fold> {
  const kept = [...head.segments];
  let segment = segmentOf(head.version - head.tail.length, head.tail);
  for (
    let last = kept.at(-1);
    last !== undefined && last.size <= 2 * segmentSize(segment);
    last = kept.at(-1)
  ) {
    segment = await inTurns(clock, composeSegments(await load(last), segment));
    kept.pop();
  }
  return { segment, kept };
}

/** The encoded size of edits without the content of files. */
function factBytes(edits: readonly Edit[]): number {
  return edits.reduce((sum, edit) => sum + encodedEditBytes(edit) - contentBytesOf(edit), 0);
}
