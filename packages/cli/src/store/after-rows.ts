/** A command that writes batch after batch, and fails or is interrupted, has changed the store: its error says how far. */
import { ClorthoError, isClorthoError } from '@clortho/base';

/** An error after which rows stay. */
export class RowsStay extends ClorthoError {}

/** Returns the error of a command that has committed `rows` rows before it, with that fact under the name `done`. */
export function afterRows(error: unknown, done: 'loaded' | 'imported', rows: number): unknown {
  if (rows === 0 || !isClorthoError(error)) return error;
  return new RowsStay(error.code, `${error.message} ${done}=${rows}`, { cause: error });
}
