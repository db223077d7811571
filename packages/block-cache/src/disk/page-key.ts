/**
 * Which page of which object: what a page is called in memory and on disk.
 *
 *     object "sst/01J9.sst", 600 KiB        page 0      page 1     page 2
 *                                         |- 256 KiB -|- 256 KiB -|- 88 KiB -|
 *
 * Invariants:
 * - A name is never used for other bytes, so a page is never stale: what bears its name is right or damaged.
 * - A page is as long as `pageBytes`, or as what is left of its object.
 */
import { hash } from 'node:crypto';
import { ClorthoError } from '@clortho/base';

/** The longest name of an object in bytes of UTF-8, the same as of a key of an object store. */
const NAME_BYTES_MAX = 1024;
/** So much of its digest names an object on disk; two words behind that say where its pages lie. */
export const DIGEST_BYTES = 20;

/** An immutable object whose ranges are cached. */
export interface CachedObject {
  /** Its name, for ever: an object of this name never has other bytes. UTF-8 of 1 to 1,024 bytes. */
  readonly name: string;
  /** How long it is, all of it, in bytes. */
  readonly bytes: number;
}

/** One page of an object. */
export interface PageKey {
  readonly object: CachedObject;
  /** The SHA-256 of the object's length and name, a character for each byte. */
  readonly digest: string;
  /** Its number: it begins at `page * pageBytes` of the object. */
  readonly page: number;
  /** How many bytes it has. */
  readonly length: number;
  /** Chooses its set: pages that follow each other lie in sets that do. */
  readonly place: number;
  /** Its name in the table of tags: not 0, and good enough to find it, not to trust what is found. */
  readonly tag: number;
  /** Its name in memory, unique. */
  readonly id: string;
}

/** The bytes `[start, end)` of a page. */
export type PageRange = readonly [start: number, end: number];

/** What has just been missed of a page that was fetched: a range of it, or `nothing`, as nobody has asked for it yet. */
export type Missed = PageRange | 'nothing';

/**
 * Returns the keys of the pages that contain `[start, end)` of the object.
 *
 * @throws {ClorthoError} `CLORTHO_INVALID` if the object is not described as it must be, or has no such range.
 */
export function pageKeys(object: CachedObject, start: number, end: number, pageBytes: number): PageKey[] {
  const { name, bytes } = object;
  checkName(name);
  const isRange =
    [bytes, start, end].every(Number.isSafeInteger) && start >= 0 && start <= end && end <= bytes;
  if (!isRange || bytes / pageBytes > 2 ** 32) {
    const facts = `object=${name} bytes=${bytes} start=${start} end=${end}`;
    throw new ClorthoError('CLORTHO_INVALID', `a range lies within its object: ${facts}`);
  }
  // As bytes it would need memory of its own, and take three times as long.
  const digest = hash('sha256', `${bytes} ${name}`, 'binary');
  const keys: PageKey[] = [];
  for (let page = Math.floor(start / pageBytes); page * pageBytes < end; page += 1) {
    keys.push({
      object,
      digest,
      page,
      length: Math.min(pageBytes, bytes - page * pageBytes),
      place: wordOf(digest, DIGEST_BYTES) + page,
      tag: tagOf(wordOf(digest, DIGEST_BYTES + 4), page),
      id: `${page}:${digest}`,
    });
  }
  return keys;
}

function checkName(name: string): void {
  if (typeof name !== 'string' || !name.isWellFormed())
    throw new ClorthoError('CLORTHO_INVALID', `a name is text without a lone surrogate: type=${typeof name}`);
  const bytes = Buffer.byteLength(name);
  if (bytes === 0 || bytes > NAME_BYTES_MAX)
    throw new ClorthoError('CLORTHO_INVALID', `a name has 1 to ${NAME_BYTES_MAX} bytes: bytes=${bytes}`);
}

function wordOf(digest: string, at: number): number {
  let word = 0;
  for (let index = 3; index >= 0; index -= 1) word = word * 256 + digest.charCodeAt(at + index);
  return word;
}

// Both multipliers are odd, so that neighbours differ; 0 means that a slot is free.
function tagOf(word: number, page: number): number {
  const mixed = Math.imul(word ^ Math.imul(page, 0x9e3779b1), 0x85ebca6b);
  return (mixed ^ (mixed >>> 15)) >>> 0 || 1;
}
