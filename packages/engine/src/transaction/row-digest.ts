/**
 * Keys with their timestamps, in order, in bounded memory: whether two lists of them are the same is all that can be asked.
 *
 * Invariant: a few are kept as they are; more stand behind their SHA-256.
 */
import { createHash } from 'node:crypto';
import { textOf } from './key-text.ts';

const TEXT_LENGTH_MAX = 4096;

/** See the module. */
export class RowDigest {
  rows = 0;
  #hash = '';
  #text = '';

  /** Adds the next row. */
  add(key: Uint8Array, timestamp: number): void {
    this.rows += 1;
    this.#text += `${timestamp} ${key.length} ${textOf(key)}`;
    if (this.#text.length < TEXT_LENGTH_MAX) return;
    this.#hash = createHash('sha256').update(`${this.#hash} ${this.#text}`, 'latin1').digest('base64');
    this.#text = '';
  }

  /** Tells whether the same rows were added to both. */
  equals(other: RowDigest): boolean {
    return this.#hash === other.#hash && this.#text === other.#text;
  }
}
