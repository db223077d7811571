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

/**
 * Tells the same of a name that is looked up in a plain object, where `constructor` is found although nobody put it
 * there, and `__proto__` cannot be put.
 */
export function isPortableKey(value: unknown): value is string {
  return isPortableText(value) && !(value in Object.prototype);
}

/** Returns the `CLORTHO_INVALID` for what is not portable; `what` it is for: `the name of a family`. */
export function notPortable(what: string, value: unknown): ClorthoError {
  if (typeof value !== 'string')
    return new ClorthoError('CLORTHO_INVALID', `${what} is a string: type=${typeof value}`);
  const shown = JSON.stringify(value.slice(0, SHOWN_LENGTH)).replaceAll('\ufeff', '\\ufeff');
  const reason = isPortableText(value)
    ? 'is a property of every object, choose another'
    : 'has a lone surrogate, or begins with U+FEFF';
  return new ClorthoError('CLORTHO_INVALID', `${what} ${reason}: given=${shown}`);
}
