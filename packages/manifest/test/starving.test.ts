import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { encodeRecord } from '../src/record.ts';
import { decodeStarving, encodeStarving, STARVING_RECORD } from '../src/starving.ts';
import { codeOf, expectDamageRefused } from './support/damage.ts';

describe('starving changes', () => {
  it('come back as they were encoded', async () => {
    const change = fc.record({ token: fc.string(), shards: fc.array(fc.nat(999_999)) });
    await fc.assert(
      fc.property(fc.array(change), (drawn) => {
        expect(decodeStarving(encodeStarving(drawn))).toEqual(drawn);
      }),
    );
  });

  it('refuse damage, malformed fields and a newer format', () => {
    expectDamageRefused(encodeStarving([{ token: 't', shards: [0, 5] }]), decodeStarving);
    for (const body of [[], [[['t']]], [[[1, []]]], [[['t', [-1]]]], [[], []]])
      expect(codeOf(() => decodeStarving(encodeRecord(STARVING_RECORD, body)))).toBe('CLORTHO_CORRUPT');
    const newer = encodeRecord({ ...STARVING_RECORD, version: 2 }, [[]]);
    expect(codeOf(() => decodeStarving(newer))).toBe('CLORTHO_UNSUPPORTED');
  });
});
