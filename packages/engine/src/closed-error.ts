/** The one answer of a store that is closed, whichever part gives it. */
import { ClorthoError } from '@clortho/base';

/** Returns what calls of a closed store fail with. */
export function closedError(): ClorthoError {
  return new ClorthoError('CLORTHO_CLOSED', 'the store is closed');
}
