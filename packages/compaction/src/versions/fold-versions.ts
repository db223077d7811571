/** What neighbouring versions of a key come to, in time that does not grow with the square of a value that they append to. */
import { type MergeOperator, mergeValues } from '../operator/merge-operator.ts';
import type { VersionGroup } from './version-group.ts';

/** A value that has grown beyond this is not copied once more for every operand. */
const GROWN_BYTES = 1024;

/**
 * Folds the versions behind `oldest`, up to `newest`, onto `start`, which stands in for the oldest: one after the other, as merges fold them, and
 * by halves once the value has grown. Throws as `mergeValues`.
 */
export function foldVersions(
  group: VersionGroup,
  oldest: number,
  newest: number,
  operator: MergeOperator | undefined,
  start: Uint8Array = group.value(oldest),
): Uint8Array {
  let value = start;
  for (let index = oldest - 1; index >= newest; index -= 1) {
    if (value.length > GROWN_BYTES && index > newest) {
      const middle = (index + newest) >>> 1;
      value = mergeValues(operator, value, foldVersions(group, index, middle + 1, operator));
      return mergeValues(operator, value, foldVersions(group, middle, newest, operator));
    }
    value = mergeValues(operator, value, group.value(index));
  }
  return value;
}
