/** Closed windows of History, to which merges into base still add: to that of what ended long ago, all of them do. */
import { describe, expect, it } from 'vitest';
import { type CompactionFile, kvStrategy } from '../../src/index.ts';
import { type FileFacts, history, stateOf } from './files.ts';

const MiB = 1024 * 1024;
const WINDOW_FILES = 3200;
const ADDITIONS = 1000;

const strategy = kvStrategy({ versions: 3 });

/** Returns a file of what ended long ago with the keys `[from, to)`. */
function ended(from: number, to: number, facts: FileFacts): CompactionFile {
  const at = (key: number): string => `${key}`.padStart(4, '0');
  return history({ ends: [1, 2], keys: [at(from), at(to)], ...facts });
}

function merged(files: readonly CompactionFile[]): readonly string[] {
  const plan = strategy(stateOf(files, { horizon: 900 }));
  return plan.kind === 'merge' ? plan.inputs.map(({ id }) => id).sort() : [];
}

describe('additions to a closed window', () => {
  const window = Array.from({ length: WINDOW_FILES }, (_, key) =>
    ended(key, key + 1, { id: `w${key}`, level: 1, bytes: 32 * MiB }),
  );
  const small = (name: string): CompactionFile[] =>
    [0, 800, 1600, 2400].map((key) => ended(key, key + 800, { id: `${name}${key}`, bytes: 10_000 }));

  it('are merged with each other while they are small, however many there are', () => {
    expect(merged([...window, ...small('a')])).toEqual([]);
    expect(merged([...window, ...small('a'), ...small('b')])).toEqual(['a0', 'b0']);
  });

  it('are merged with the files that they overlap, and no others, at a quarter of those', () => {
    const large = (bytes: number): CompactionFile => ended(7, 9, { id: 'a', bytes });
    expect(merged([...window, large(15 * MiB)])).toEqual([]);
    expect(merged([...window, large(16 * MiB)])).toEqual(['a', 'w7', 'w8']);
  });

  it('cost little and leave few layers, however many there were', () => {
    let files = [ended(0, 1, { id: 'window', level: 1, bytes: 1e6 })];
    let written = 0;
    let most = 0;
    for (let added = 1; added <= ADDITIONS; added += 1) {
      files.push(ended(0, 1, { id: `addition ${added}`, bytes: 1000 }));
      for (let ids = merged(files); ids.length > 0; ids = merged(files)) {
        const inputs = files.filter(({ id }) => ids.includes(id));
        const bytes = inputs.reduce((sum, file) => sum + file.bytes, 0);
        files = files.filter((file) => !inputs.includes(file));
        files.push(ended(0, 1, { id: `merge ${written}`, level: 1, bytes }));
        written += bytes;
      }
      most = Math.max(most, files.length);
    }
    expect(most).toBeLessThan(7);
    expect(written / (ADDITIONS * 1000)).toBeLessThan(16);
  });
});

it('files of one merge are no additions to each other, though the bounds of long keys overlap', () => {
  const alike = (run: number, count: number): CompactionFile[] =>
    Array.from({ length: count }, (_, index) => ended(0, 1, { id: `${run}/${index}`, run, bytes: MiB }));
  expect(merged(alike(7, 20))).toEqual([]);
  expect(merged([...alike(7, 20), ...alike(8, 4)])).toEqual([]);
  expect(merged([...alike(7, 20), ...alike(8, 5)])).toHaveLength(25);
});

describe('files that one key has filled', () => {
  const filled = (bytes: number): CompactionFile[] => ['a', 'b'].map((id) => ended(0, 1, { id, bytes }));
  const options = { windowMicros: 10 };

  it('are not merged again: that would take ever more memory', () => {
    expect(kvStrategy(options)(stateOf(filled(40 * MiB))).kind).toBe('merge');
    expect(kvStrategy(options)(stateOf(filled(41 * MiB))).kind).toBe('nothing');
  });

  it('are where only a merge drops the versions that are too many', () => {
    expect(merged(filled(41 * MiB))).toEqual(['a', 'b']);
  });
});
