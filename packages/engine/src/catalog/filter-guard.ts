/**
 * A row filter is asked in the middle of a read, about a row that lies where the next read of a key puts its own. A filter that reads a
 * store is told that it must not, or the read around it would answer with the value of another key.
 */
import { ClorthoError } from '@clortho/base';
import type { RowFilter } from '@clortho/compaction';

/** The filter that is being asked on this thread. */
let asked: RowFilter | undefined;

/** Returns the same filter, within which {@link checkOutsideFilter} throws. */
export function guardedFilter(filter: RowFilter): RowFilter {
  const keep: RowFilter['keep'] = (key, value, timestamp) => {
    const outer = asked;
    asked = filter;
    try {
      return filter.keep(key, value, timestamp);
    } finally {
      asked = outer;
    }
  };
  return { name: filter.name, version: filter.version, keep };
}

/**
 * Checks that the caller is not a row filter.
 *
 * @throws {ClorthoError} `CLORTHO_INVALID`.
 */
export function checkOutsideFilter(): void {
  if (asked !== undefined) throw readByFilter(asked);
}

function readByFilter({ name, version }: RowFilter): ClorthoError {
  const problem = 'a row filter depends on its arguments alone, and does not read a store';
  return new ClorthoError('CLORTHO_INVALID', `${problem}: filter=${name} version=${version}`);
}
