/**
 * A page as it lies in its slot: in sectors, each of which says whose bytes it has. So any range of it is one read, of little more.
 *
 *     0     4                24     28       32                     4096
 *     +-----+----------------+------+--------+----------------------+
 *     | CRC | digest of the  | page | sector | 4,064 bytes of the   |
 *     | >4  | object         |      |        | page, or its rest    |
 *     +-----+----------------+------+--------+----------------------+
 *
 * Whatever else lies in a slot, be it half a write, another page or the noise of a dying disk, is no sector of the page.
 *
 * Invariants:
 * - Sectors depend on the page and on nothing else: two processes that write one page write the same bytes.
 */
import { checksum } from '@clortho/base';
import { DIGEST_BYTES, type PageKey, type PageRange } from './page-key.ts';

/** The unit of the file: a write of whole ones never has to read what surrounds it. */
export const SECTOR_BYTES = 4096;

const DIGEST_AT = 4;
const PAGE_AT = DIGEST_AT + DIGEST_BYTES;
const NUMBER_AT = PAGE_AT + 4;
const PAYLOAD_AT = NUMBER_AT + 4;
const PAYLOAD_BYTES = SECTOR_BYTES - PAYLOAD_AT;

/** What was found in place of a page: a sector of another one, or no sector at all. */
export type NoPage = 'other' | 'damaged';

/** Returns the bytes of a slot that have a range of its page: whole sectors. */
export function storedRange([start, end]: PageRange): PageRange {
  return [Math.floor(start / PAYLOAD_BYTES) * SECTOR_BYTES, Math.ceil(end / PAYLOAD_BYTES) * SECTOR_BYTES];
}

/** Returns the sectors of a page with these bytes, a view of the beginning of `memory`. */
export function encodeSectors({ digest, page }: PageKey, payload: Uint8Array, memory: Buffer): Uint8Array {
  let at = 0;
  for (let from = 0; from < payload.length; from += PAYLOAD_BYTES, at += SECTOR_BYTES) {
    const part = payload.subarray(from, from + PAYLOAD_BYTES);
    memory.write(digest, at + DIGEST_AT, DIGEST_BYTES, 'latin1');
    memory.writeUInt32LE(page, at + PAGE_AT);
    memory.writeUInt32LE(at / SECTOR_BYTES, at + NUMBER_AT);
    memory.set(part, at + PAYLOAD_AT);
    if (part.length < PAYLOAD_BYTES) memory.fill(0, at + PAYLOAD_AT + part.length, at + SECTOR_BYTES);
    memory.writeUInt32LE(checksumAt(memory, at), at);
  }
  return memory.subarray(0, at);
}

/** Returns what keeps `stored`, which was read from the {@link storedRange} of a range, from being that range of the page. */
export function checkSectors(key: PageKey, [start, end]: PageRange, stored: Buffer): NoPage | undefined {
  let at = 0;
  for (let number = Math.floor(start / PAYLOAD_BYTES); number * PAYLOAD_BYTES < end; number += 1) {
    if (at + SECTOR_BYTES > stored.length || stored.readUInt32LE(at) !== checksumAt(stored, at))
      return 'damaged';
    if (!isOfPage(key, stored, at)) return 'other';
    if (stored.readUInt32LE(at + NUMBER_AT) !== number) return 'damaged';
    at += SECTOR_BYTES;
  }
  return undefined;
}

/** Returns a range of a page as a view of `stored`, its sectors, which were checked and are no sectors afterwards. */
export function joinSectors([start, end]: PageRange, stored: Buffer): Uint8Array {
  let to = SECTOR_BYTES;
  for (let at = SECTOR_BYTES; at < stored.length; at += SECTOR_BYTES, to += PAYLOAD_BYTES)
    stored.copyWithin(to, at + PAYLOAD_AT, at + SECTOR_BYTES);
  return viewOf(stored, PAYLOAD_AT + (start % PAYLOAD_BYTES), end - start);
}

function isOfPage({ digest, page }: PageKey, stored: Buffer, at: number): boolean {
  for (let index = 0; index < DIGEST_BYTES; index += 1)
    if (stored[at + DIGEST_AT + index] !== digest.charCodeAt(index)) return false;
  return stored.readUInt32LE(at + PAGE_AT) === page;
}

function checksumAt(sectors: Buffer, at: number): number {
  return checksum(viewOf(sectors, at + DIGEST_AT, SECTOR_BYTES - DIGEST_AT));
}

/** Not `subarray`, which takes several times as long on a `Buffer`. */
function viewOf({ buffer, byteOffset }: Buffer, start: number, length: number): Uint8Array {
  return new Uint8Array(buffer, byteOffset + start, length);
}
