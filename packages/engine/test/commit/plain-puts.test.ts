/** Puts of bytes that follow each other are taken by a loop of their own, and nothing that is wrong or different slips through it. */
import { decodeUtf8, encodeUtf8 } from '@clortho/base';
import { KEY_BYTES_MAX, VALUE_BYTES_MAX } from '@clortho/sst';
import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import type { Family } from '../../src/catalog/family.ts';
import { type Operation, open } from '../../src/index.ts';
import { parseBatch } from '../../src/input/batch.ts';
import { BatchMemory } from '../../src/input/batch-memory.ts';

const FAMILIES = [0, 1].map((number) => ({ record: { number } }) as Family);
const familyOf = (name: string | undefined): Family => FAMILIES[name === 'other' ? 1 : 0] as Family;

const PUT = { type: 'put', key: encodeUtf8('key'), value: encodeUtf8('value') } as const;
/** Makes its batch set much room aside. */
const LARGE_PUT = { ...PUT, value: new Uint8Array(100_000) };

/** Returns all that batches come to which lie side by side in memory. */
function parsed(batches: readonly (readonly Operation[])[]): unknown {
  const memory = new BatchMemory();
  return batches
    .map((batch) => parseBatch(batch, familyOf, memory))
    .map(({ families, bytes: length, expectations }) => ({
      length,
      expectations,
      families: families.map(({ family, bytes, offsets, kinds, count, ranges }) => ({
        family,
        ranges,
        kinds: kinds.slice(0, count),
        texts: Array.from({ length: 2 * count }, (_, at) =>
          decodeUtf8(bytes.subarray(offsets[at], offsets[at + 1])),
        ),
      })),
    }));
}

function inBytes(operation: Operation): Operation {
  if (operation.type !== 'put') return operation;
  return { ...operation, key: Buffer.from(operation.key), value: encodeUtf8(operation.value as string) };
}

function transferred(): Uint8Array {
  const bytes = new Uint8Array(100);
  structuredClone(bytes.buffer, { transfer: [bytes.buffer] });
  return bytes;
}

describe('among puts of bytes', () => {
  it('every operation comes to what it does among puts of text', async () => {
    const text = fc.string({ maxLength: 30, size: 'max' });
    const family = fc.constantFrom(undefined, undefined, undefined, 'default', 'other');
    const put = { type: fc.constant('put'), key: text, value: text, family };
    const operation: fc.Arbitrary<Operation> = fc.oneof(
      { weight: 12, arbitrary: fc.record(put) },
      fc.record({ ...put, ifAbsent: fc.boolean() }),
      fc.record({ type: fc.constant('del'), key: text, family }),
      fc.record({ type: fc.constant('deleteRange'), start: fc.constant(''), end: text, family }),
    );
    const batch = fc.array(operation, { minLength: 1, maxLength: 60, size: 'max' });
    await fc.assert(
      fc.property(fc.array(batch, { maxLength: 3 }), (batches) => {
        expect(parsed(batches.map((one) => one.map(inBytes)))).toEqual(parsed(batches));
      }),
      { numRuns: 200 },
    );
  });

  it.each<[string, unknown]>([
    ['null', null],
    ['a function', Object.assign(() => undefined, PUT)],
    ['a merge without an operator', { ...PUT, type: 'merge' }],
    ['a misspelt name', { ...PUT, ifabsent: true }],
    ['a key that is too long', { ...PUT, key: new Uint8Array(KEY_BYTES_MAX + 1) }],
    ['a key that was transferred', { ...PUT, key: transferred() }],
    ['a value that was transferred', { ...PUT, value: transferred() }],
    ['a key of other numbers', { ...PUT, key: Uint16Array.of(300) }],
    ['a value of other numbers', { ...PUT, value: [300] }],
  ])('%s is refused', (_, wrong) => {
    expect(() => parsed([[LARGE_PUT, PUT, wrong as Operation]])).toThrow(
      expect.objectContaining({ code: 'CLORTHO_INVALID' }),
    );
  });

  it('a value that is too large is refused although there is room for it', () => {
    const value = new Uint8Array(VALUE_BYTES_MAX + 1);
    const batch = [LARGE_PUT, { ...PUT, value: value.subarray(1) }, PUT, { ...PUT, value }];
    expect(() => parseBatch(batch, familyOf, new BatchMemory())).toThrow('the value is too large');
  });

  it.each([
    ['ifAbsent', true],
    ['ifVersion', 1],
  ])('%s counts where it is not listed, as of a class', (name, value) => {
    const batch = [PUT, Object.defineProperty({ ...PUT }, name, { value })];
    expect(parseBatch(batch, familyOf, new BatchMemory()).expectations).toHaveLength(1);
  });

  it('the operator of a family checks every value', async () => {
    const check = (value: Uint8Array): void => {
      if (value.length === 1) throw new Error('too short');
    };
    const merge = { name: 'last', version: 1, merge: (_: Uint8Array, newer: Uint8Array) => newer, check };
    await using store = await open('memory:', { families: { checked: { merge } } });
    const good = { ...PUT, family: 'checked' };
    const bad = { ...good, key: Uint8Array.of(1), value: Uint8Array.of(1) };
    const range = { type: 'deleteRange', start: 'aaa', end: 'bbb', family: 'checked' } as const;
    await expect(store.write([good, bad])).rejects.toThrow('too short');
    await expect(store.write([PUT, range, bad])).rejects.toThrow('too short');
  });
});
