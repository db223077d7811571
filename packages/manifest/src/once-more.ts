/** An object that is found damaged may have come so, and lie sound where it is stored. */
import { isClorthoError } from '@clortho/base';

/** Returns what `read` makes of an object that it fetches. It is called once more if it throws `CLORTHO_CORRUPT`, unless the object is gone. */
export async function onceMoreIfDamaged<T>(read: () => Promise<T>): Promise<T> {
  try {
    return await read();
  } catch (error) {
    if (!isClorthoError(error, 'CLORTHO_CORRUPT') || isClorthoError(error.cause, 'CLORTHO_NOT_FOUND'))
      throw error;
    return read();
  }
}
