/** What the versions of a key came to, while it waits in a scan to be taken. */
import { EMPTY_BYTES, writeBytes } from '@clortho/base';
import type { Resolved, VersionGroup } from '@clortho/compaction';
import type { ScanRow } from '../api.ts';
import type { ScanChunk } from './scan-chunk.ts';
import { roomFor, scanRow } from './scan-items.ts';

/** Where a key lies. */
export type KeySlice = Pick<VersionGroup, 'keyBytes' | 'keyStart' | 'keyEnd'>;

/** One row after the other, by reference. */
export class ResolvedRow {
  #keyBytes: Uint8Array = EMPTY_BYTES;
  #keyStart = 0;
  #keyEnd = 0;
  #valueBytes: Uint8Array = EMPTY_BYTES;
  #valueStart = 0;
  #valueEnd = 0;
  #timestamp = 0;

  /** Stands for this row from now on. */
  borrow(key: KeySlice, resolved: Resolved): void {
    this.#keyBytes = key.keyBytes;
    this.#keyStart = key.keyStart;
    this.#keyEnd = key.keyEnd;
    this.#valueBytes = resolved.valueBytes;
    this.#valueStart = resolved.valueStart;
    this.#valueEnd = resolved.valueEnd;
    this.#timestamp = resolved.timestamp;
  }

  /** Lets go of the bytes. */
  clear(): void {
    this.#keyBytes = EMPTY_BYTES;
    this.#valueBytes = EMPTY_BYTES;
  }

  /** Returns the key, a view. */
  key(): Uint8Array {
    return this.#keyBytes.subarray(this.#keyStart, this.#keyEnd);
  }

  /** Returns the row for a caller to keep. */
  copy(): ScanRow {
    const keyLength = this.#keyEnd - this.#keyStart;
    const valueLength = this.#valueEnd - this.#valueStart;
    const room = roomFor(keyLength + valueLength);
    const keyAt = room.cut(keyLength + valueLength);
    const valueAt = keyAt + keyLength;
    const { memory, bytes } = room;
    writeBytes(bytes, keyAt, this.#keyBytes, this.#keyStart, this.#keyEnd);
    writeBytes(bytes, valueAt, this.#valueBytes, this.#valueStart, this.#valueEnd);
    return scanRow(
      new Uint8Array(memory, keyAt, keyLength),
      new Uint8Array(memory, valueAt, valueLength),
      this.#timestamp,
    );
  }

  /** Copies it into a chunk, as its row `at`. */
  copyInto({ keyBytes, keyStarts, valueBytes, valueStarts, timestamps }: ScanChunk, at: number): void {
    const keyAt = keyStarts[at] as number;
    const valueAt = valueStarts[at] as number;
    keyStarts[at + 1] = keyAt + this.#keyEnd - this.#keyStart;
    valueStarts[at + 1] = valueAt + this.#valueEnd - this.#valueStart;
    timestamps[at] = this.#timestamp;
    writeBytes(keyBytes, keyAt, this.#keyBytes, this.#keyStart, this.#keyEnd);
    writeBytes(valueBytes, valueAt, this.#valueBytes, this.#valueStart, this.#valueEnd);
  }
}
