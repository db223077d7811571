/**
 * Blanks keep the code that V8 has optimized for short-lived objects through the moments in which there are none.
 *
 *     class ──▶ shape without fields ┄┄▶ … ┄┄▶ shape with all fields ◀┄┄ optimized code          ┄┄▶ holds weakly
 *                                                      ▲
 *                                          objects, and the blank
 *
 * Only its objects hold a shape (a hidden class). A full collection between two calls takes it away, and with it every function that was optimized for it, the
 * caller's own too: the next scans come at less than half of the rate. So such a class holds an object that has all its fields, and nothing in them:
 *
 *     class Scan {
 *       static #blank: Blank;
 *       constructor(options) {
 *         if (!Scan.#blank) Scan.#blank = blankOf(Scan, this);
 *
 * A field for timestamps begins as one, not as 0: for its first number that is no small integer V8 makes a new shape, and the blank keeps the old one.
 * Each class asks for itself. A function that asked for all of them would see many shapes, and be given every object: short scans took a tenth longer.
 *
 * Invariants:
 * - A blank is given nothing that a caller has passed, and nothing of its constructor runs behind the call of {@link blankOf}.
 */

/** The blank of a class, once it has one. */
export type Blank = object | undefined;

/** A class with a constructor of any parameters, be it private. */
interface Class {
  readonly prototype: object;
  readonly length: number;
}

/** Ends the constructor of a blank. */
const ENOUGH = new Error('a blank is not filled in');

/** The blanks that are being made: the fields of one may have objects of other classes. */
const making = new Map<Class, Blank>();

/**
 * Returns a blank of a class, whose constructor calls this before anything else; `object` is its `this`. The class is constructed once more up to that call, with
 * empty objects for its parameters. What the initializers of its fields make then is kept for good, so they make nothing large, and nothing that has to do with a caller, as a promise has.
 *
 * @throws What those initializers throw.
 */
export function blankOf(own: Class, object: object): Blank {
  if (making.has(own)) {
    making.set(own, object);
    throw ENOUGH;
  }
  making.set(own, undefined);
  try {
    const parameters = Array.from({ length: own.length }, () => ({}));
    return Reflect.construct(own as new () => object, parameters) as object;
  } catch (error) {
    if (error !== ENOUGH) throw error;
    return making.get(own);
  } finally {
    making.delete(own);
  }
}
