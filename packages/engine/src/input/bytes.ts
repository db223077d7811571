/** Checked conversion of keys, values and bounds to bytes. */
import { bytesOf, ClorthoError, CopyPool, copyBytes, encodeAscii, encodeUtf8, isBytes } from '@clortho/base';
import { KEY_BYTES_MAX, VALUE_BYTES_MAX } from '@clortho/sst';
import type { Bytes } from '../api.ts';

/** Texts up to this length pass through one piece of memory: to get their own takes three times as long as to encode them. */
const PASSING_TEXT_MAX = 16 * 1024;
/** UTF-8 has up to three bytes for a unit of UTF-16. */
const passing = new Uint8Array(3 * PASSING_TEXT_MAX);
const encoder = new TextEncoder();
const passingWords = new DataView(passing.buffer);
/** Copies of keys, in memory that no result shares: a caller may write to all of that. Row filters borrow them. */
const copies = new CopyPool();
/** A loop is faster for so few characters, if they are ASCII. */
const LOOP_TEXT_MAX = 28;

/**
 * Returns the bytes of a key or key bound: a view of what was passed, or new bytes of a string, which may share their `buffer` with other keys.
 *
 * @throws {ClorthoError} `CLORTHO_INVALID` if it is neither bytes nor well-formed text, or too long.
 */
export function keyBytes(key: Bytes, what = 'key'): Uint8Array {
  return isBytes(key) && key.length > 0 && key.length <= KEY_BYTES_MAX ? key : otherKeyBytes(key, what);
}

/** Returns the {@link keyBytes} of a key for a call that goes on after it has returned: the caller cannot change them. */
export function heldKeyBytes(key: Bytes, bytes: Uint8Array): Uint8Array {
  return bytes === key ? copies.ofBytes(bytes, 0, bytes.length) : bytes;
}

/** Throws `CLORTHO_INVALID` if `keys` is no array. */
export function checkKeys(keys: readonly Bytes[]): void {
  if (!Array.isArray(keys))
    throw new ClorthoError('CLORTHO_INVALID', `keys are an array: found=${typeof keys}`);
}

/**
 * Returns the bytes of a key or key bound, as a copy.
 *
 * @throws {ClorthoError} `CLORTHO_INVALID` as {@link keyBytes} does.
 */
export function ownedKeyBytes(key: Bytes, what = 'key'): Uint8Array {
  const bytes = sized(toBytes(key, what), KEY_BYTES_MAX, what);
  return typeof key === 'string' ? bytes : new Uint8Array(bytes);
}

/**
 * Returns bytes as a copy, for a call that looks at them only later; text, and what is neither, as it is.
 *
 * @throws {ClorthoError} `CLORTHO_INVALID` if the bytes were transferred.
 */
export function owned<T>(input: T): T | Uint8Array {
  // Not `slice`: on a Buffer that is a view.
  return isBytes(input) ? copyBytes(toBytes(input, 'bound')) : input;
}

/**
 * Returns the bytes of a value, for copying: a view of what was passed, or of memory that the next call writes over.
 *
 * @throws {ClorthoError} `CLORTHO_INVALID` if it is neither bytes nor well-formed text, or too large.
 */
export function valueBytes(value: Bytes): Uint8Array {
  const length = typeof value === 'string' ? pass(value) : -1;
  if (length >= 0) return bytesOf(passingWords, 0, length);
  return sized(toBytes(value, 'value'), VALUE_BYTES_MAX, 'value');
}

/** Apart, so that what most calls need is short enough for V8 to inline. */
function otherKeyBytes(key: Bytes, what: string): Uint8Array {
  return sized(typeof key === 'string' ? encodeKey(key) : toBytes(key, what), KEY_BYTES_MAX, what);
}

function encodeKey(text: string): Uint8Array {
  const ascii = text.length <= LOOP_TEXT_MAX ? encodeAscii(text) : undefined;
  if (ascii !== undefined) return ascii;
  const length = pass(text);
  return length < 0 ? encodeUtf8(text) : copies.ofWords(passingWords, 0, length);
}

/** Encodes a text into `passing` and returns its length there; -1 if it is too long, or has no UTF-8 form. */
function pass(text: string): number {
  if (text.length > PASSING_TEXT_MAX) return -1;
  const { written } = encoder.encodeInto(text, passing);
  return written === text.length || text.isWellFormed() ? written : -1;
}

function toBytes(input: unknown, what: string): Uint8Array {
  if (isBytes(input)) return input.length === 0 ? present(input, what) : input;
  if (typeof input === 'string') return encodeUtf8(input);
  throw new ClorthoError('CLORTHO_INVALID', `a ${what} is bytes or a string: found=${typeof input}`);
}

/** Bytes that were transferred, or lie beyond the end of a buffer that shrank, look like none: a range that begins with them would be the whole store. */
function present(input: Uint8Array, what: string): Uint8Array {
  try {
    input.at(0);
    return input;
  } catch (cause) {
    throw new ClorthoError('CLORTHO_INVALID', `the memory of a ${what} is gone, was it transferred?`, {
      cause,
    });
  }
}

function sized(bytes: Uint8Array, bytesMax: number, what: string): Uint8Array {
  if (bytes.length <= bytesMax) return bytes;
  throw new ClorthoError(
    'CLORTHO_INVALID',
    `the ${what} is too large: bytes=${bytes.length} max=${bytesMax}`,
  );
}
