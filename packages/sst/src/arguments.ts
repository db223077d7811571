/** Checks of what callers pass where a wrong type would not fail, but give wrong answers. */
import { ClorthoError, isBytes } from '@clortho/base';

/** Throws `CLORTHO_INVALID` unless `value` is bytes. */
export function checkBytes(name: string, value: unknown): void {
  if (isBytes(value)) return;
  throw new ClorthoError('CLORTHO_INVALID', `expected a Uint8Array: ${name}=${typeof value}`);
}

/** Throws `CLORTHO_INVALID` unless `asOf` is a time. */
export function checkAsOf(asOf: unknown): void {
  if (typeof asOf === 'number' && !Number.isNaN(asOf)) return;
  throw new ClorthoError('CLORTHO_INVALID', `expected a timestamp: asOf=${String(asOf)}`);
}
