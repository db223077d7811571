import { allSteps } from '@clortho/base';
import { describe, expect, it } from 'vitest';
import type { Codec } from '../../src/codec/codec.ts';
import { codecById, codecByName, codecNames } from '../../src/codec/registry.ts';

describe('the codecs', () => {
  it('have the ids that the format fixes', () => {
    const ids = { none: 0, lz4: 1, deflate: 2, zstd: 3 };
    for (const name of codecNames) {
      expect(codecByName(name).id).toBe(ids[name]);
      expect(codecById(ids[name])).toBe(codecByName(name));
    }
    expect(codecNames).toEqual(Object.keys(ids));
    expect(codecById(9)).toBeUndefined();
  });

  it.each([...codecNames])('%s refuses a size that is not the one it finds', (name) => {
    const codec = codecByName(name);
    const raw = new TextEncoder().encode('something that repeats, that repeats, that repeats');
    const stored = codec.compress(raw).slice();
    expect(Buffer.from(codec.decompress(stored, raw.length))).toEqual(Buffer.from(raw));
    expect(() => codec.decompress(stored, raw.length - 1)).toThrow();
    expect(() => codec.decompress(stored, raw.length + 1)).toThrow();
  });

  it.each(codecNames.filter((name) => name !== 'none'))('%s returns no part of a pool', (name) => {
    const codec = codecByName(name);
    for (const bytes of [100, 3000, 10_000, 30_000]) {
      const stored = codec.compress(new Uint8Array(bytes)).slice();
      expect(codec.decompress(stored, bytes).buffer.byteLength).toBeLessThan(1.25 * bytes);
    }
  });

  it.each([0, 1, 65_535, 65_536, 65_537, 131_072])(
    'deflate ends a stream of %i bytes that it makes in steps',
    (bytes) => {
      const codec = codecByName('deflate');
      const raw = Buffer.alloc(bytes, 'again and ');
      const stored = allSteps((codec as Required<Codec>).compressInSteps(raw));
      expect(raw.equals(codec.decompress(stored, bytes))).toBe(true);
    },
  );

  it('that do not exist are refused', () => {
    expect(() => codecByName('brotli' as never)).toThrow(
      expect.objectContaining({ code: 'CLORTHO_UNSUPPORTED' }),
    );
  });
});
