/**
 * Collectors of a file that stores no timestamps. Its rows get theirs when it is opened, so what is collected of them would be wrong: a
 * collector that asks for one has nothing to say from then on, which matches everything.
 */
import { EMPTY_BYTES } from '@clortho/base';
import { NEVER, PUT, type RowKind, type RowPosition } from '../row.ts';
import type { Collector } from './collector.ts';

/** A row that notes whether its timestamp was asked for. */
class UntimedRow implements RowPosition {
  keyBytes: Uint8Array = EMPTY_BYTES;
  keyStart = 0;
  keyEnd = 0;
  endTimestamp: number = NEVER;
  kind: RowKind = PUT;
  valueBytes: Uint8Array = EMPTY_BYTES;
  valueStart = 0;
  valueEnd = 0;
  wasAsked = false;

  get timestamp(): number {
    this.wasAsked = true;
    return 0;
  }
}

/** Returns `collector`, for as long as it does without timestamps. */
export function untimed(collector: Collector): Collector {
  const shown = new UntimedRow();
  const said = (bytes: Uint8Array): Uint8Array => (shown.wasAsked ? EMPTY_BYTES : bytes);
  return {
    add(row) {
      shown.keyBytes = row.keyBytes;
      shown.keyStart = row.keyStart;
      shown.keyEnd = row.keyEnd;
      shown.endTimestamp = row.endTimestamp;
      shown.kind = row.kind;
      shown.valueBytes = row.valueBytes;
      shown.valueStart = row.valueStart;
      shown.valueEnd = row.valueEnd;
      collector.add(shown);
    },
    finishBlock: () => said(collector.finishBlock()),
    finishFile: () => said(collector.finishFile()),
  };
}
