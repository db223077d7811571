/** What is linked of a library is that library: all of it, once, and nothing else. */
import { readdirSync, readFileSync } from 'node:fs';
import { dirname, join, relative, resolve } from 'node:path';
import { pathToFileURL } from 'node:url';
import { describe, expect, test } from 'vitest';

const PACKAGES = join(import.meta.dirname, '..', '..', 'packages');
/** Their commands are loaded one by one, when they are asked for. */
const PROGRAMS = ['bench', 'cli'];

const readJson = (path: string): unknown => JSON.parse(readFileSync(path, 'utf8'));
const namesIn = async (path: string): Promise<string[]> =>
  Object.keys((await import(pathToFileURL(path).href)) as object).sort();

describe.each(readdirSync(PACKAGES).filter((name) => !PROGRAMS.includes(name)))('%s', (name) => {
  const folder = join(PACKAGES, name);
  const linked = join(folder, 'dist', 'linked');

  test('every entry is linked, and exports what the module does that its types are made of', async () => {
    type Entry = string | { readonly types: string; readonly default: string };
    const { exports } = readJson(join(folder, 'package.json')) as { exports: Record<string, Entry> };
    for (const entry of Object.values(exports).filter((one) => typeof one === 'object')) {
      const file = join(folder, entry.default);
      expect(dirname(file)).toBe(linked);
      expect(await namesIn(file)).toEqual(await namesIn(join(folder, entry.types.replace('.d.ts', '.js'))));
    }
  });

  test('no module is there twice, and none is of another package', () => {
    const sources = readdirSync(linked)
      .filter((file) => file.endsWith('.map'))
      .flatMap((file) => (readJson(join(linked, file)) as { sources: string[] }).sources)
      .map((source) => relative(join(folder, 'src'), resolve(linked, source)));
    expect(sources.length).toBeGreaterThan(0);
    expect(sources).toEqual([...new Set(sources)]);
    expect(sources.filter((source) => source.startsWith('..'))).toEqual([]);
  });
});
