/**
 * The values of lives, operands folded, for whoever goes from the newest to the oldest.
 *
 * Folding goes the other way, and the values of a key that grows by operands are together as large as the square of what was written:
 * they are not kept all at once, but folded again by the stretch.
 *
 *     versions    a  b  c  d | e  f  g  h | i  j  k          first to last: where each stretch begins is kept
 *     values      ·          | ·          | i  ij ijk        last to first: those of one stretch at a time
 */
import { type Blank, blankOf } from '@clortho/base';
import { type MergeOperator, mergeValues } from '../operator/merge-operator.ts';
import { foldVersions } from './fold-versions.ts';
import type { Life } from './lives-of.ts';
import type { VersionGroup } from './version-group.ts';

/** Fewer versions are folded once. */
const STRETCH_MIN = 64;

/** See the module. One use: it belongs to the lives of one group. */
export class LifeValues {
  static #blank: Blank;
  readonly #group: VersionGroup;
  readonly #operator: MergeOperator | undefined;
  /** The version onto which the present ones are folded, and how many a stretch has. */
  #base = -1;
  #length = 0;
  /** The first value of each stretch. */
  #starts: Uint8Array[] = [];
  #stretch = -1;
  /** The values of that stretch. */
  #values: Uint8Array[] = [];

  /** Creates it for the lives of `group`. */
  constructor(group: VersionGroup, operator: MergeOperator | undefined) {
    if (!LifeValues.#blank) LifeValues.#blank = blankOf(LifeValues, this);
    this.#group = group;
    this.#operator = operator;
  }

  /**
   * Returns the value of a life, which is not newer than the one before: a view into a block, or folded bytes.
   *
   * @throws {ClorthoError} `CLORTHO_INVALID` if operands must be folded and there is no operator; what the operator throws.
   */
  of({ version, base }: Life): Uint8Array {
    if (version === base) return this.#group.value(version);
    const folds = base - version;
    if (base !== this.#base) this.#begin(base, folds);
    const stretch = Math.floor(folds / this.#length);
    if (stretch !== this.#stretch) this.#fold(stretch, folds % this.#length);
    return this.#values[folds % this.#length] as Uint8Array;
  }

  /** Finds the first values of all stretches up to the one that has so many folds. */
  #begin(base: number, folds: number): void {
    const length = Math.max(STRETCH_MIN, Math.ceil(Math.sqrt(folds)));
    const starts = [this.#group.value(base)];
    for (let first = base; first - length >= base - folds; first -= length)
      starts.push(foldVersions(this.#group, first, first - length, this.#operator, starts.at(-1)));
    this.#base = base;
    this.#length = length;
    this.#starts = starts;
    this.#stretch = -1;
  }

  /** Makes the values of a stretch, up to the one with so many folds beyond its first. */
  #fold(stretch: number, folds: number): void {
    const first = this.#base - stretch * this.#length;
    let value = this.#starts[stretch] as Uint8Array;
    this.#stretch = stretch;
    this.#values = [value];
    for (let version = first - 1; version >= first - folds; version -= 1) {
      value = mergeValues(this.#operator, value, this.#group.value(version));
      this.#values.push(value);
    }
  }
}
