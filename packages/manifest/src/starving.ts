/**
 * Changes that keep losing their races: one register in which they ask other processes to leave their shards alone for a moment.
 *
 *     register  starving   [{ token, shards }, …], oldest first
 *
 * Invariant: it is advice. Heads change by compare-and-swap whatever it says, and whether or not it can be read.
 */
import { FieldReader } from './fields.ts';
import { decodeRecord, encodeRecord, type RecordKind } from './record.ts';

/** The key of the register. */
export const STARVING_KEY = 'starving';
/** Its record. */
export const STARVING_RECORD: RecordKind = { magic: 'CLsv', version: 1, name: 'list of starving changes' };

/** A change that asks others to give way. */
export interface StarvingChange {
  /** Names it in this register alone. */
  readonly token: string;
  /** The numbers of the shards that have to stand still. */
  readonly shards: readonly number[];
}

/** Returns the bytes of the record, owned by the caller. */
export function encodeStarving(changes: readonly StarvingChange[]): Uint8Array {
  return encodeRecord(STARVING_RECORD, [changes.map(({ token, shards }) => [token, shards])]);
}

/**
 * Returns the changes that `bytes` list.
 *
 * @throws {ClorthoError} `CLORTHO_CORRUPT`, `CLORTHO_UNSUPPORTED`.
 */
export function decodeStarving(bytes: Uint8Array): StarvingChange[] {
  const name = STARVING_KEY;
  return new FieldReader(decodeRecord(STARVING_RECORD, bytes, name), 1, name).list((value) => {
    const fields = new FieldReader(value, 2, name);
    return {
      token: fields.text(),
      shards: fields.list((shard) => new FieldReader([shard], 1, name).integer()),
    };
  });
}
