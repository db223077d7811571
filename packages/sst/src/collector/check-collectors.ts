/** Which collectors a file can have. */
import { ClorthoError, isPortableKey, notPortable } from '@clortho/base';
import { COLLECTORS_MAX } from '../limits.ts';
import type { CollectorDefinition } from './collector.ts';

/**
 * Returns normally if a writer takes these collectors: at most 64, each with a version and a name of its own.
 *
 * @throws {ClorthoError} `CLORTHO_INVALID`; also for a name that every object has as a property, such as `constructor`.
 */
export function checkCollectors(collectors: readonly CollectorDefinition[]): void {
  for (const { name, version } of collectors) {
    if (typeof name !== 'string' || typeof version !== 'number') {
      throw new ClorthoError(
        'CLORTHO_INVALID',
        `a collector has a name and a version: name=${name} version=${version}`,
      );
    }
    if (!isPortableKey(name)) throw notPortable('the name of a collector', name);
  }
  const names = new Set(collectors.map((collector) => collector.name));
  if (names.size !== collectors.length || names.size > COLLECTORS_MAX) {
    throw new ClorthoError(
      'CLORTHO_INVALID',
      `collectors need distinct names, at most ${COLLECTORS_MAX}: count=${collectors.length}`,
    );
  }
}
