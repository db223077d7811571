/** The codecs, by name and by id. */
import { ClorthoError } from '@clortho/base';
import type { Codec, CodecName } from './codec.ts';
import { deflate } from './deflate.ts';
import { lz4 } from './lz4.ts';
import { none } from './none.ts';
import { zstd } from './zstd.ts';

const codecs: readonly Codec[] = [none, lz4, deflate, zstd];

/** The names of the codecs. */
export const codecNames: readonly CodecName[] = codecs.map((codec) => codec.name);

/**
 * Returns a codec by name.
 *
 * @throws {ClorthoError} `CLORTHO_UNSUPPORTED` if there is none of that name.
 */
export function codecByName(name: CodecName): Codec {
  const codec = codecs.find((candidate) => candidate.name === name);
  if (codec === undefined) {
    throw new ClorthoError('CLORTHO_UNSUPPORTED', `there is no such codec: codec=${name}`);
  }
  return codec;
}

/** Returns the codec of an id, or `undefined` if this build does not have it. */
export function codecById(id: number): Codec | undefined {
  return codecs[id];
}
