/**
 * Reads of files that need no other thread. To hand a read over and hear of it takes five times as long as to copy a block out of the
 * system's page cache, and Node cannot ask whether it is there (`preadv2` with `RWF_NOWAIT`). So that is inferred.
 *
 *     first read of a page ──▶ on a thread ──▶ noted ──▶ for a minute, reads of it are made at once, and note it again
 *                                                               └─ they are slow all the same ──▶ a pause after each, sixteen times as long
 *
 * What reads take beyond a hand-over is added up, and what they take less is taken off: a cumulative sum (Page, 1954). No single one decides,
 * for the thread may have lost its processor in the middle of it.
 *
 * Invariants:
 * - A page that this thread has not read within the last minute is not read at once, but for one in 2^26 that passes for another.
 * - Where reads keep waiting for a disk, they take a seventeenth of the thread's time. How long a single one takes is up to the system.
 * - Memory is a thousandth of what was noted, and 4 MiB at most.
 */
import { readSync } from 'node:fs';
import { type Clock, systemClock } from './clock.ts';

/** A file that is open for reading. */
export interface PagedFile {
  readonly descriptor: number;
  /** Any 32 bits that tell it from other files, and stay the same if it is opened again. */
  readonly id: number;
}

/** More is not read at once, nor noted: a thread is worth it. */
const PEEK_BYTES_MAX = 64 * 1024;

const PAGE_BYTES = 4096;
const RECENT_SECONDS = 64;
/** What a read on another thread costs this one, about. */
const HAND_OVER_MS = 0.05;
const READ_EXCESS_MS_MAX = 10;
const EXCESS_MS_MAX = 15;
const PAUSE_PER_SLOW = 16;
const PAUSE_MS_MAX = 60_000;
/** A page has one slot; those of a file follow each other, from where its id says. */
const CHUNK_SLOTS = 1024;
const SLOTS = 1024 * CHUNK_SLOTS;

/** See the module. */
export class RecentPages {
  readonly #clock: Clock;
  readonly #read: typeof readSync;
  /** A slot has the second in which its page was read, plus the tag of the page: with another tag, that is a time long ago or far ahead. */
  readonly #chunks = new Array<Int32Array | undefined>(SLOTS / CHUNK_SLOTS);
  #excessMs = 0;
  #pausedUntilMs = Number.NEGATIVE_INFINITY;

  /** Knows of no page yet. */
  constructor(clock: Clock, read: typeof readSync) {
    this.#clock = clock;
    this.#read = read;
  }

  /** Hears that so many bytes of a file were just read. */
  note({ id }: PagedFile, position: number, length: number): void {
    if (length <= PEEK_BYTES_MAX) this.#note(id, position, length, this.#clock.monotonic());
  }

  /** Tells whether {@link read} is expected not to wait for a disk. */
  has({ id }: PagedFile, position: number, length: number): boolean {
    const nowMs = this.#clock.monotonic();
    if (length > PEEK_BYTES_MAX || nowMs < this.#pausedUntilMs) return false;
    const second = Math.floor(nowMs / 1000);
    for (let page = Math.floor(position / PAGE_BYTES); page * PAGE_BYTES < position + length; page += 1) {
      const slot = slotOf(id, page);
      const stamp = this.#chunks[Math.floor(slot / CHUNK_SLOTS)]?.[slot % CHUNK_SLOTS];
      if (stamp === undefined || (second + tagOf(id, page) - stamp) >>> 0 >= RECENT_SECONDS) return false;
    }
    return true;
  }

  /** Fills `target` on this thread, and tells whether it could. If not, an ordinary read will say what is wrong. */
  read(file: PagedFile, position: number, target: Uint8Array): boolean {
    const beganMs = this.#clock.monotonic();
    let isFilled: boolean;
    try {
      isFilled = this.#read(file.descriptor, target, 0, target.length, position) === target.length;
    } catch {
      isFilled = false; // See above.
    }
    const nowMs = this.#clock.monotonic();
    this.#judge(nowMs - beganMs, nowMs);
    if (isFilled) this.#note(file.id, position, target.length, nowMs);
    return isFilled;
  }

  #judge(tookMs: number, nowMs: number): void {
    const sum = this.#excessMs + Math.min(tookMs - HAND_OVER_MS, READ_EXCESS_MS_MAX);
    if (sum > EXCESS_MS_MAX) this.#pausedUntilMs = nowMs + Math.min(PAUSE_MS_MAX, PAUSE_PER_SLOW * tookMs);
    this.#excessMs = Math.min(Math.max(0, sum), EXCESS_MS_MAX);
  }

  #note(id: number, position: number, length: number, nowMs: number): void {
    const second = Math.floor(nowMs / 1000);
    for (let page = Math.floor(position / PAGE_BYTES); page * PAGE_BYTES < position + length; page += 1) {
      const slot = slotOf(id, page);
      const chunk = (this.#chunks[Math.floor(slot / CHUNK_SLOTS)] ??= new Int32Array(CHUNK_SLOTS));
      chunk[slot % CHUNK_SLOTS] = second + tagOf(id, page);
    }
  }
}

/** Of this thread: all stores and caches share the event loop, and so the pause. */
export const recentPages: RecentPages = new RecentPages(systemClock, readSync);

function slotOf(id: number, page: number): number {
  return ((Math.imul(id, 0x9e3779b1) >>> 12) + page) & (SLOTS - 1);
}

/** The same for neighbours; pages that share a slot have others. */
function tagOf(id: number, page: number): number {
  return Math.imul(id ^ 0x5bd1e995, 0x85ebca6b) ^ Math.imul(Math.floor(page / SLOTS), 0xc2b2ae35);
}
