/** Versions that let go of their blocks. */
import { NEVER, PUT, type RowPosition } from '@clortho/sst';
import * as fc from 'fast-check';
import { expect, it } from 'vitest';
import { historyOf, VersionGroup } from '../../src/index.ts';

const BLOCK_BYTES = 100;

it('versions that are detached, some at a time, keep key and values, and no block of which they have little', async () => {
  const block = fc.record({
    bytes: fc.uint8Array({ minLength: BLOCK_BYTES, maxLength: BLOCK_BYTES }),
    lengths: fc.array(fc.nat(20), { minLength: 1, maxLength: 4 }),
    isLastOfRound: fc.boolean(),
  });
  await fc.assert(
    fc.property(fc.array(block, { minLength: 1 }), (blocks) => {
      const group = new VersionGroup();
      const values: Uint8Array[] = [];
      const held: Uint8Array[] = [];
      let detached = 0;
      for (const [at, { bytes, lengths, isLastOfRound }] of blocks.entries()) {
        const row = {
          keyBytes: bytes,
          keyStart: 2,
          keyEnd: 7,
          valueBytes: bytes,
          kind: PUT,
          endTimestamp: NEVER,
        };
        let valueEnd = 10;
        for (const length of lengths) {
          const position = {
            ...row,
            timestamp: 1000 - values.length,
            valueStart: valueEnd,
            valueEnd: valueEnd + length,
          };
          if (!group.begun) group.begin(position as RowPosition);
          group.push(position as RowPosition);
          values.push(bytes.slice(valueEnd, valueEnd + length));
          valueEnd += length;
        }
        if (valueEnd - 10 > BLOCK_BYTES / 2) held.push(bytes);
        if (!isLastOfRound && at < blocks.length - 1) continue;
        group.detach(detached);
        detached = group.length;
      }
      expect(group.key()).toEqual(blocks[0]?.bytes.slice(2, 7));
      expect(values.map((_, index) => group.value(index))).toEqual(values);
      const referenced = new Set([group.keyBytes, ...group.valueBytes]);
      expect(blocks.map(({ bytes }) => bytes).filter((bytes) => referenced.has(bytes))).toEqual(held);
    }),
  );
});

it('neither what is detached nor the values of a history share memory, which a caller could transfer', () => {
  const bytes = new Uint8Array(1000);
  const row = {
    keyBytes: bytes,
    keyStart: 0,
    keyEnd: 100,
    valueBytes: bytes,
    valueStart: 100,
    valueEnd: 200,
  };
  const position = { ...row, kind: PUT, timestamp: 1, endTimestamp: NEVER } as RowPosition;
  const group = new VersionGroup();
  group.begin(position);
  group.push(position);
  group.detach(0);
  const copies = [group.keyBytes, group.value(0), historyOf(group, 0, NEVER, {})[0]?.value];
  expect(copies.map((copy) => copy?.buffer.byteLength)).toEqual([100, 100, 100]);
});
