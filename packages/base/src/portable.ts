/**
 * Which strings may stand in a record: those that come back from MessagePack as they went in, on every machine.
 *
 * A name that changes on its way names something else: a family that was written to would be empty at the next open.
 */
import { ClorthoError } from './errors.ts';

const BYTE_ORDER_MARK = 0xfeff;
const SHOWN_LENGTH = 80;

/**
 * Tells whether `value` is a string that comes back unchanged. A lone surrogate has no UTF-8 form; and a U+FEFF at the
 * start is dropped from long strings by msgpackr 2.1 where it has no native module.
 */
export function isPortableText(value: unknown): value is string {
  return typeof value === 'string' && value.isWellFormed() && value.charCodeAt(0) !== BYTE_ORDER_MARK;
}

/** Tells the same of the key of a map, where the decoder also renames what would set a prototype. */
export function isPortableKey(value: unknown): value is string {
  return isPortableText(value) && value !== '__proto__';
}

/** Returns the `CLORTHO_INVALID` for a string that is not portable; `what` it is for: `the name of a family`. */
export function notPortable(what: string, text: unknown): ClorthoError {
  const shown = JSON.stringify(String(text).slice(0, SHOWN_LENGTH)).replaceAll('\ufeff', '\\ufeff');
  const reason =
    text === '__proto__'
      ? 'cannot be __proto__'
      : 'is a string without lone surrogates, and without U+FEFF at its start';
  return new ClorthoError('CLORTHO_INVALID', `${what} ${reason}: given=${shown}`);
}
