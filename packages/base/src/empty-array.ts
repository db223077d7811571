/**
 * Arrays for what mostly lives for a moment and at times for long: a scan of ten rows, and one of a whole store.
 *
 * V8 makes the arrays and objects of a literal in old space for good once most of a hundred outlived a collection. There they stay until
 * the next full collection, with all that they refer to, and every small collection copies that. Only literals and `new Array` are
 * counted so: not objects of classes, and not copies.
 */
const NOTHING: readonly never[] = [];

/** Returns an empty array that is made in young space, whatever became of those before it. */
export function emptyArray<T>(): T[] {
  return NOTHING.slice();
}

/** Returns an array of the items, made as that of {@link emptyArray} is, and with no room for more. */
export function arrayOf<T>(...items: T[]): T[] {
  return items;
}

/** Returns an array of so many holes, made as that of {@link emptyArray} is. */
export function arrayOfLength<T>(length: number): T[] {
  // Without `new`, V8 does not count it.
  return Array<T>(length);
}

/** Returns an array that has a value so many times. `fill` may change the shape of an array in place, and V8 then gives up the code of all that uses such arrays. */
export function filledArray<T>(length: number, value: T): T[] {
  const array = arrayOfLength<T>(length);
  for (let at = 0; at < length; at += 1) array[at] = value;
  return array;
}
