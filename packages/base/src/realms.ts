/**
 * What `instanceof` does not tell. Test runners such as Jest load modules into a realm of their own: the errors and bytes that Node hands
 * out there are of other classes than those of the same names.
 */
import { isDate as isAnyDate, isUint8Array } from 'node:util/types';

/** Tells whether something is an error, of whichever realm. */
export function isError(value: unknown): value is Error {
  return value instanceof Error || Error.isError(value);
}

/** Tells whether something is a `Uint8Array`, of whichever realm. */
export function isBytes(value: unknown): value is Uint8Array {
  return value instanceof Uint8Array || (ArrayBuffer.isView(value) && isUint8Array(value));
}

/** Tells whether something is a `Date`, of whichever realm. */
export function isDate(value: unknown): value is Date {
  return typeof value === 'object' && isAnyDate(value);
}
