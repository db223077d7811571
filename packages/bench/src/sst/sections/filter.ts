/** Filters: probes, and false positives over keys that are not there. */
import { hashBytes } from '@clortho/base';
import type { FilterOptions, Sst } from '@clortho/sst';
import type { Bar, Figure, Section } from '../../report/figure.ts';
import { KEY_BYTES, keyOf } from '../../workload/rows.ts';
import { openCached, packedRows, type Setup } from '../packed-rows.ts';
import { ratesOf } from '../rates.ts';

/** With the bar for their false positives. */
const FAMILIES: readonly { name: string; options: FilterOptions; bar?: Bar }[] = [
  {
    name: 'split-block Bloom, 12 bits',
    options: { family: 'split-block-bloom', bitsPerKey: 12 },
    bar: { most: 0.65 },
  },
  { name: 'binary fuse', options: { family: 'binary-fuse' } },
];

/** See the module. */
export function filter(setup: Setup): Section {
  const rows = packedRows(setup);
  const hashes = absentHashes(rows.count);
  const figures = FAMILIES.flatMap(({ name, options, bar }): Figure[] => {
    const sst = openCached(rows, { codec: 'none', filter: options });
    let passed = 0;
    const probe = (): number => {
      passed = countPassed(sst, hashes);
      return rows.count;
    };
    return [
      { name, value: ratesOf({ probe }, setup.rounds).probe, unit: 'M probes/s', bar: { least: 10 } },
      { name: '… false positives', value: (100 * passed) / rows.count, unit: '%', bar },
    ];
  });
  return { title: 'Filters, asked for keys that are not there and were hashed before', figures };
}

/** Of as many keys as there are, behind the last one. */
function absentHashes(rows: number): Uint32Array {
  const hashes = new Uint32Array(2 * rows);
  const hash = { low: 0, high: 0 };
  for (let probe = 0; probe < rows; probe += 1) {
    hashBytes(keyOf(rows + probe), 0, KEY_BYTES, hash);
    hashes.set([hash.low, hash.high], 2 * probe);
  }
  return hashes;
}

function countPassed(sst: Sst, hashes: Uint32Array): number {
  let passed = 0;
  for (let at = 0; at < hashes.length; at += 2)
    if (sst.mayContain(hashes[at] as number, hashes[at + 1] as number)) passed += 1;
  return passed;
}
