/**
 * One set of slots: which tags lie in them, which go when room is needed, and which pages may come in.
 *
 *     way      0    1    2    3    4    5          hand: passes pages that were used, taking a use away,
 *     tag    [ A  | B  | C  | .. | D  | E ]              and takes the first that was not (CLOCK, two bits)
 *     uses   [ 0  | 3  | 0  | .. | 1  | 0 ]
 *                   ^ hand                         ghosts: tags that were turned away lately, or pushed out by a write
 *
 * A page that is read once never comes back, and writing it to disk costs the disk a page and the cache another one.
 * So a full set takes a page in only when it was missed before, within as many misses as the set has ways: a scan
 * passes by, and writes nothing. The page where one long read of a scan ends and the next one begins was missed once: a read that
 * goes on from the last one of the page, forwards or backwards, does not count, the first time.
 *
 * A page that a read has pushed out is a stranger like any other. Were it let in at once, a scan of a little more than fits would push out, each time, the page that it needs next.
 *
 * A page that was read for the last time goes before the hand moves: what a merge writes takes the place of what it has read, not of itself.
 *
 * Warming takes free ways, and then those whose pages this process has not written or asked for in ten minutes, or whose object is gone, the longest idle first.
 *
 * The tag of a new page chooses among ways that are as good, and where the hand begins. Processes take no locks: from way 0 on, they would choose the same ones in step.
 *
 * A way that the disk failed to write keeps uses without a tag. So it is passed over until the hand took them away, as from
 * the others: a bad spot, or a hole that a full disk has no room for, is tried again after a few rounds, or after ten minutes by warming that finds no other.
 *
 * Invariants:
 * - A way that is being written has no tag and is taken by nobody else.
 * - A page that was removed stays so, even if its tag is still on disk.
 * - Uses and ghosts are in memory only: after a restart pages have none, which costs a few wrong choices.
 */
import { type Clock, systemClock } from '@clortho/base';
import type { Missed, PageRange } from './page-key.ts';

const USES_MAX = 3;
/** A page takes one of so many open ways, the lowest: more lose fewer pages to other processes, fewer leave more of the file a hole. */
const CHOICES_MAX = 16;
const WANTED_SECONDS = 600;
const NO_RANGE: PageRange = [0, 0];

/** A set in memory. Its fields are changed by this module only. */
export interface PageSet {
  /** By way; 0 is free. */
  readonly tags: Uint32Array;
  /** Hits by way since the hand passed it, saturating. */
  readonly uses: Uint8Array;
  /** By way: the tag that it had when its page was read for the last time, as far as the reader knew; else 0. */
  readonly spent: Uint32Array;
  /** By way: until which second of the monotonic clock warming leaves the page alone. */
  readonly wantedUntil: Uint32Array;
  readonly clock: Clock;
  /** By way without a tag: the one that may be on disk all the same, and is not believed. */
  readonly dead: Uint32Array;
  /** By way: 1 while it is being written. */
  readonly taken: Uint8Array;
  /** By way: the value of `changes` when it was last written. */
  readonly changedAt: Uint32Array;
  /** How many ways were written. */
  changes: number;
  /** A ring of tags that were missed and are not here. */
  readonly ghosts: Uint32Array;
  /** By ghost: where in the page the read began and ended that missed it; both 0 if it was pushed out, and once the next read has gone on from there. */
  readonly missedFrom: Uint32Array;
  readonly missedTo: Uint32Array;
  /** None until a page has had to go. */
  hand: number | undefined;
  ghostHand: number;
}

/** What {@link takeWay} gave: a way to write to, and whether a page was pushed out of it. */
export interface TakenWay {
  readonly way: number;
  readonly evicted: boolean;
}

/** Returns an empty set. */
export function pageSet(ways: number, clock: Clock = systemClock): PageSet {
  return {
    tags: new Uint32Array(ways),
    uses: new Uint8Array(ways),
    spent: new Uint32Array(ways),
    wantedUntil: new Uint32Array(ways),
    clock,
    dead: new Uint32Array(ways),
    taken: new Uint8Array(ways),
    changedAt: new Uint32Array(ways),
    changes: 0,
    ghosts: new Uint32Array(ways),
    missedFrom: new Uint32Array(ways),
    missedTo: new Uint32Array(ways),
    hand: undefined,
    ghostHand: 0,
  };
}

/**
 * Takes over the tags that are on disk, by whichever process: uses stay with tags that did. Ways that were written since
 * `changes` was `since`, when the tags began to be read, are known better.
 */
export function refreshTags(set: PageSet, tags: Uint32Array, since: number): void {
  for (let way = 0; way < tags.length; way += 1) {
    const tag = tags[way] === set.dead[way] ? 0 : (tags[way] as number);
    if (set.taken[way] === 1 || (set.changedAt[way] as number) > since || set.tags[way] === tag) continue;
    set.tags[way] = tag;
    set.uses[way] = 0;
    set.wantedUntil[way] = 0;
    set.dead[way] = 0;
  }
}

/** Counts a hit. */
export function countUse(set: PageSet, way: number): void {
  want(set, way);
  if ((set.uses[way] as number) < USES_MAX) set.uses[way] = (set.uses[way] as number) + 1;
}

/** Has the page with this tag go first, if it is there, until it is wanted again. For warming too, if its object `isGone`. */
export function spendPage(set: PageSet, tag: number, isGone = false): void {
  const way = set.tags.indexOf(tag);
  if (way < 0) return;
  set.spent[way] = tag;
  if (isGone) set.wantedUntil[way] = 0;
}

/** Forgets that a way holds this tag, until the tags are read again. */
export function freeWay(set: PageSet, way: number, tag: number): void {
  if (set.tags[way] !== tag) return;
  set.tags[way] = 0;
  set.uses[way] = 0;
}

/** Takes a way whose tag is to be removed, if it still has this one; {@link settleWay} or {@link failWay} ends that. */
export function takeBackWay(set: PageSet, way: number, tag: number): boolean {
  if (set.tags[way] !== tag) return false;
  take(set, way);
  return true;
}

/**
 * Returns a way that no page has, and that can be written as far as anybody knows; -1 if there is none. Without `mayGrow`, none is
 * as long as there are pages to push out. One that was written before goes first: it takes no more of the disk.
 */
export function openWay(set: PageSet, tag: number, mayGrow: boolean): number {
  const { tags, taken, uses, changedAt } = set;
  if (!mayGrow && tags.some((held) => held !== 0)) return -1;
  const open: number[] = [];
  for (let way = 0; way < tags.length && open.length < CHOICES_MAX; way += 1)
    if (tags[way] === 0 && taken[way] === 0 && uses[way] === 0) open.push(way);
  const written = open.filter((way) => changedAt[way] !== 0);
  const choices = written.length > 0 ? written : open;
  return choices[tag % choices.length] ?? -1;
}

/** Tells whether warming can bring a page in. One that is there cannot be, and is wanted. */
export function canWarm(set: PageSet, tag: number, mayGrow: boolean): boolean {
  const held = set.tags.indexOf(tag);
  if (held >= 0) want(set, held);
  return held < 0 && (openWay(set, tag, mayGrow) >= 0 || unwantedWay(set, tag) >= 0);
}

/**
 * Returns the way that a page with this tag is to be written to, or `undefined` if it is not taken in. With `missed`, a page of
 * which nothing was missed before, lately, is taken in only where a way is free; see {@link openWay}.
 */
export function takeWay(set: PageSet, tag: number, missed?: Missed, mayGrow = true): TakenWay | undefined {
  const free = openWay(set, tag, mayGrow);
  if (free >= 0) return take(set, free);
  if (missed === 'nothing') {
    const unwanted = unwantedWay(set, tag);
    return unwanted < 0 ? undefined : take(set, unwanted);
  }
  if (missed !== undefined && isStranger(set, tag, missed)) {
    turnAway(set, tag, missed);
    return undefined;
  }
  const ghost = set.ghosts.indexOf(tag);
  if (ghost >= 0) set.ghosts[ghost] = 0;
  const victim = findVictim(set, tag);
  if (victim === undefined) return undefined;
  if (missed === undefined) haunt(set, set.tags[victim] as number, NO_RANGE);
  return take(set, victim);
}

/** Tells whether a page of which a range is missed is not taken in where no way is free. */
export function isStranger(set: PageSet, tag: number, [start, end]: PageRange): boolean {
  const ghost = set.ghosts.indexOf(tag);
  return ghost < 0 || (start > 0 && start === set.missedTo[ghost]) || end === set.missedFrom[ghost];
}

/** Remembers the miss of a stranger. */
export function turnAway(set: PageSet, tag: number, missed: PageRange): void {
  const ghost = set.ghosts.indexOf(tag);
  if (ghost < 0) haunt(set, tag, missed);
  // Once: who comes by many small reads would ask the source for each.
  else noteMiss(set, ghost, NO_RANGE);
}

/** Ends what {@link takeWay} or {@link takeBackWay} began: the way holds the tag, or is free if `tag` is 0. */
export function settleWay(set: PageSet, way: number, tag: number): void {
  set.changes += 1;
  set.changedAt[way] = set.changes;
  set.taken[way] = 0;
  set.tags[way] = tag;
  want(set, way);
  set.dead[way] = 0;
}

/**
 * Ends it where the disk failed: the way holds nothing, though the tag may be on disk, or the one that was dead before if
 * the disk did not get that far. Unless it `isBad`, it is free for the next page.
 */
export function failWay(set: PageSet, way: number, tag: number, isBad = true): void {
  const dead = set.dead[way] as number;
  settleWay(set, way, 0);
  set.dead[way] = dead === 0 ? tag : dead;
  if (isBad) set.uses[way] = USES_MAX;
}

function want({ wantedUntil, spent, clock }: PageSet, way: number): void {
  spent[way] = 0;
  wantedUntil[way] = clock.monotonic() / 1000 + WANTED_SECONDS;
}

function unwantedWay(set: PageSet, tag: number): number {
  const { tags, wantedUntil, clock } = set;
  let found = -1;
  let earliest = Math.floor(clock.monotonic() / 1000) + 1;
  for (let step = 0; step < tags.length; step += 1) {
    const way = (tag + step) % tags.length;
    const until = wantedUntil[way] as number;
    if (tags[way] !== 0 && until < earliest) [found, earliest] = [way, until];
  }
  return found < 0 ? forgivenWay(set) : found;
}

/** Returns a way that the disk has failed to write long ago: warming does not move the hand. */
function forgivenWay({ tags, taken, uses, wantedUntil, clock }: PageSet): number {
  const now = clock.monotonic() / 1000;
  return uses.findIndex(
    (count, way) => count > 0 && tags[way] === 0 && taken[way] === 0 && (wantedUntil[way] as number) <= now,
  );
}

function take(set: PageSet, way: number): TakenWay {
  const evicted = set.tags[way] !== 0;
  set.taken[way] = 1;
  set.tags[way] = 0;
  set.uses[way] = 0;
  return { way, evicted };
}

// Every round takes a use from every way, so the first page without any turns up in as many rounds as uses can count.
function findVictim(set: PageSet, tag: number): number | undefined {
  const spent = set.tags.findIndex((held, way) => held !== 0 && held === set.spent[way]);
  if (spent >= 0) return spent;
  const ways = set.tags.length;
  for (let steps = ways * (USES_MAX + 1); steps > 0; steps -= 1) {
    const way = set.hand ?? tag % ways;
    set.hand = (way + 1) % ways;
    const uses = set.uses[way] as number;
    if (uses > 0) set.uses[way] = uses - 1;
    else if (set.tags[way] !== 0) return way;
  }
  return undefined;
}

function haunt(set: PageSet, tag: number, missed: PageRange): void {
  set.ghosts[set.ghostHand] = tag;
  noteMiss(set, set.ghostHand, missed);
  set.ghostHand = (set.ghostHand + 1) % set.ghosts.length;
}

function noteMiss(set: PageSet, ghost: number, [start, end]: PageRange): void {
  set.missedFrom[ghost] = start;
  set.missedTo[ghost] = end;
}
