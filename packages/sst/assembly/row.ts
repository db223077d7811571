/** A row, as merges and encoders hand it to a block in progress. */

export const KEY_BYTES_MAX: usize = 65535;
export const NUMBER_MAX: i64 = (1 << 53) - 1;
export const DELETE: i64 = 1;
export const MERGE: i64 = 2;

/** Its bytes lie elsewhere. */
@unmanaged
export class Row {
  key: usize;
  keyLength: usize;
  value: usize;
  valueLength: usize;
  timestamp: i64;
  end: i64;
  kind: i64;
  /** In a merge: the bytes of the key behind those that all lanes have in common, as a number. */
  window: u64;
}
