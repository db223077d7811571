/** Keys as text of one character per byte, which has their order. */

/** Above the text of every key. */
export const LAST_TEXT = '\u0100';

/** Returns the text of a key. */
export function textOf(key: Uint8Array): string {
  return Buffer.from(key.buffer, key.byteOffset, key.length).toString('latin1');
}

/** Returns the key of a text. */
export function keyOf(text: string): Uint8Array {
  return new Uint8Array(Buffer.from(text, 'latin1'));
}
