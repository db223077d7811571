/** A file whose bytes are lent: they may be spoilt at any moment after the loan has ended. */
import * as fc from 'fast-check';
import { expect, it } from 'vitest';
import { WorkMemory } from '../../src/block/work-memory.ts';
import { codecNames } from '../../src/codec/registry.ts';
import { Sst } from '../../src/reader/sst.ts';
import { NEVER, PUT, ROW } from '../../src/row.ts';
import { encodeSst } from '../../src/writer/encode-sst.ts';
import { rangeDeletesArbitrary, rowAt, rowsArbitrary, textOf } from '../support/rows.ts';
import { mapCache, sourceOf } from '../support/sources.ts';
import { forward, settled } from '../support/walk.ts';

const optionsArbitrary = fc.record({
  blockBytes: fc.constantFrom(1, 200, 32_768),
  codec: fc.constantFrom(...codecNames),
  indexPartitionBytes: fc.constantFrom(1, 131_072),
  rangeDeletes: rangeDeletesArbitrary,
});

const cursorArbitrary = fc.constantFrom(
  () => undefined,
  () => ({ readAheadBytes: 300 }),
  () => ({ readAheadBytes: 300, memory: new WorkMemory(1000) }),
);

it('shows the same wherever the loan ends, and asks its source only from then on', async () => {
  await fc.assert(
    fc.asyncProperty(
      rowsArbitrary(),
      optionsArbitrary,
      fc.record({ hasCache: fc.boolean(), optionsOfCursor: cursorArbitrary, at: fc.nat() }),
      async (rows, options, { hasCache, optionsOfCursor, at }) => {
        const { bytes } = encodeSst(rows, options);
        const [lent, source] = [bytes.slice(), sourceOf(bytes)];
        const sst = Sst.openLent(lent, source, {
          cache: hasCache ? { cache: mapCache(), file: 1 } : undefined,
        });
        const cursor = sst.cursor(optionsOfCursor());
        const before: string[] = [];
        let step = cursor.seekFirst();
        for (; step === ROW && before.length < at % (rows.length + 1); step = cursor.next())
          before.push(textOf(rowAt(cursor)));
        await sst.verify();
        expect(source.reads).toEqual([]);

        sst.endLoan();
        lent.fill(0xa5);
        expect([...before, ...(await forward(cursor, await settled(cursor, step)))]).toEqual(
          rows.map(textOf),
        );
        expect(await forward(cursor, cursor.seekFirst())).toEqual(rows.map(textOf));
        const reference = Sst.openBytes(bytes);
        expect(sst.summary).toEqual(reference.summary);
        expect(sst.rangeDeletes).toEqual(reference.rangeDeletes);
        await sst.verify();
      },
    ),
    { numRuns: 300 },
  );
});

const large = {
  key: Uint8Array.of(1),
  timestamp: 1,
  endTimestamp: NEVER,
  kind: PUT,
  value: new Uint8Array(300_000).fill(7),
} as const;

it('caches no view of a large block that is nearly all of the file', async () => {
  const { bytes } = encodeSst([large], { codec: 'none' });
  const [lent, source] = [bytes.slice(), sourceOf(bytes)];
  const sst = Sst.openLent(lent, source, { cache: { cache: mapCache(), file: 1 } });
  await sst.get(large.key);
  sst.endLoan();
  lent.fill(0);
  expect(textOf(await sst.get(large.key)) === textOf(large)).toBe(true);
  expect(source.reads).toEqual([]);
});

it('hands out copies of stored blocks', async () => {
  const { bytes } = encodeSst([large], { codec: 'none' });
  const lent = bytes.slice();
  const blocks = Sst.openLent(lent, sourceOf(bytes)).storedBlocks({ readAheadBytes: 1000 });
  await blocks.load();
  lent.fill(0);
  expect(blocks.next()).toBe(ROW);
});

it('is the only kind whose loan can be ended', async () => {
  const sst = Sst.openBytes(encodeSst([large]).bytes);
  sst.endLoan();
  expect((await sst.get(large.key))?.timestamp).toBe(1);
});
