import { createRequire } from 'node:module';
import { isPortableKey, isPortableText } from '@clortho/base';
import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { encodeBody } from '../src/message-pack.ts';
import { decodeRecord, encodeRecord, type RecordKind } from '../src/record.ts';
import { codeOf, expectDamageRefused, sealed } from './support/damage.ts';

const kind: RecordKind = { magic: 'CLxx', version: 3, name: 'example' };

/** A build of the decoder that never takes the native module, as on a machine that has none. */
const withoutNative = createRequire(import.meta.url)('msgpackr/unpack-no-eval') as {
  unpack(bytes: Uint8Array): unknown;
};

describe('record', () => {
  it('returns portable strings as they were, whether the decoder has its native module or not', async () => {
    const parts = ['\ufeff', '\ufffd', '\ud83d', '\ude00', '\0', 'é', '__proto__', 'long'.repeat(17)];
    await fc.assert(
      fc.property(fc.string({ unit: fc.constantFrom(...parts), maxLength: 4 }), (text) => {
        const body = [isPortableText(text) ? text : '', isPortableKey(text) ? { [text]: 1 } : {}];
        expect(decodeRecord(kind, encodeRecord(kind, body), 'here')).toEqual(body);
        expect(withoutNative.unpack(encodeBody(body))).toEqual(body);
      }),
      { examples: [[`\ufeff${'long'.repeat(17)}`], ['__proto__'], ['\ud83d']] },
    );
  });

  it('returns what was encoded, wherever the bytes lie', async () => {
    const body = fc.array(fc.oneof(fc.maxSafeNat(), fc.string(), fc.boolean(), fc.constant(null)));
    await fc.assert(
      fc.property(body, fc.nat(20), (value, offset) => {
        const bytes = encodeRecord(kind, value);
        const room = new Uint8Array(offset + bytes.length + 7);
        room.set(bytes, offset);
        expect(decodeRecord(kind, room.subarray(offset, offset + bytes.length), 'here')).toEqual(value);
      }),
    );
  });

  it('refuses cuts, flipped bits and trailing bytes', () => {
    const bytes = encodeRecord(kind, ['a', 1, [true, null], Uint8Array.of(1, 2, 3)]);
    expectDamageRefused(bytes, (damaged) => decodeRecord(kind, damaged, 'here'));
  });

  it('refuses another kind as damage and another version as unsupported', () => {
    const bytes = encodeRecord(kind, []);
    expect(codeOf(() => decodeRecord({ ...kind, magic: 'CLyy' }, bytes, 'here'))).toBe('CLORTHO_CORRUPT');
    for (const version of [0, 2, 4, 255]) {
      const other = encodeRecord({ ...kind, version }, []);
      expect(codeOf(() => decodeRecord(kind, other, 'here'))).toBe('CLORTHO_UNSUPPORTED');
    }
    expect(() => decodeRecord(kind, encodeRecord({ ...kind, version: 4 }, []), 'here')).toThrow(
      'example has another format, upgrade to read it: at=here found=4 supported=3',
    );
  });

  it('survives bodies that are no MessagePack', async () => {
    await fc.assert(
      fc.property(fc.uint8Array({ maxLength: 40 }), (body) => {
        const bytes = sealed(Uint8Array.of(...encodeRecord(kind, null).subarray(0, 9), ...body));
        expect([undefined, 'CLORTHO_CORRUPT']).toContain(codeOf(() => decodeRecord(kind, bytes, 'here')));
      }),
      { numRuns: 500 },
    );
  });
});
