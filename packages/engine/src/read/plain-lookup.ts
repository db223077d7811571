/**
 * The lookup that is made most: the newest row of a key, among puts and deletes that are in memory.
 *
 *     delta runs, newest first  ->  current         the first row of the key decides
 *
 * A key that nobody has written since delta began is asked of the hash index first, for all of current at once.
 * No versions are gathered and no cursor is moved; the row is left where it lies. Whatever needs more (an operand, a
 * file or a block that has to be loaded) is left to `lookup.ts`. Right after a merge its inputs may still answer (`cache/stand-ins.ts`).
 *
 * Invariants:
 * - Where it decides, it decides as `lookup.ts` does for the newest state, but that its row may have expired.
 */
import type { Hash64 } from '@clortho/base';
import type { CompactionFile } from '@clortho/compaction';
import { type FamilyFiles, NO_FILES } from '@clortho/manifest';
import { BLOCKED, END, FoundRow, NEVER, NO_RANGE_DELETE, PUT, ROW, type Sst, type Step } from '@clortho/sst';
import type { OwnBytes } from '../api.ts';
import { type HashIndex, isWorthIndexing } from '../cache/hash-index.ts';
import type { Tables } from '../cache/tables.ts';
import { type Fences, fencesOf } from './fences.ts';
import { holdsKey, isCut, isFromLower, spans } from './file-bounds.ts';
import type { KnownRows } from './known-rows.ts';
import type { SlotRead } from './prefetched-rows.ts';
import { deletedUpTo } from './range-deletes.ts';
import type { Peeked } from './run-lookup.ts';
import { valueOfWords } from './value-of.ts';
import { KEY_BYTES_MAX } from './wave-keys.ts';

/** After so many keys in a row that were in current, its filters are not asked first: they would say yes, and that takes a wait for memory. */
const FOUND_IN_A_ROW = 8;

/** The key has a value, and the hash index shows it. */
export const INDEXED = 3;

type Outcome = Step | typeof INDEXED;
type Files = Pick<FamilyFiles, 'delta' | 'current'>;

/** What every lookup wants to know of the files. */
interface Outline {
  readonly files: Files;
  /** Below this timestamp no run of delta has anything to say of a key. Range deletes are not among what is known to have been written. */
  readonly oldest: number;
  readonly fences: Fences;
}

/** See the module. */
export class PlainLookup {
  /** The row that was found last; whoever asked clears it. */
  readonly found: FoundRow = new FoundRow();
  readonly #tables: Tables;
  /** How many more keys are to be found in current before the next one is expected there. */
  #doubt = FOUND_IN_A_ROW;
  readonly #outlines = new WeakMap<Files, Outline>();
  /** That of the files that were looked at last. */
  #outline: Outline = outlineOf(NO_FILES);
  #judgedUpTo: number = NEVER;
  /** Whether a file on the way has range deletes around the key. */
  #mayBeDeleted = false;

  /** Looks into the files that are open in `tables`. */
  constructor(tables: Tables) {
    this.#tables = tables;
  }

  /** Tells whether {@link PlainLookup.find} would return INDEXED for a row of Current, where that shows without a look at any file. */
  isIndexed(files: Files, key: Uint8Array, low: number, high: number, writtenUpTo: number): boolean {
    const { oldest, fences } = this.#outlineOf(files);
    return writtenUpTo < oldest && this.#tables.blocks.index.findInRun(fences.run, key, low, high);
  }

  /** The same of some keys of a wave, by the slots that were prefetched for them. Fills in `values` with copies, and returns how many. */
  findMany(read: SlotRead, known: Pick<KnownRows, 'keepUnwritten'>, values: Peeked[]): number {
    const { oldest, fences } = this.#outlineOf(read.files);
    const { index } = this.#tables.blocks;
    const { places, slots } = read.candidates;
    const { lengths, words } = read.keys;
    const { run } = fences;
    let found = 0;
    for (let at = read.from, to = known.keepUnwritten(read, oldest); at < to; at += 1) {
      const place = places[at] as number;
      const length = lengths[place] as number;
      if (!index.findAt(slots[at] as number, run, words, place * KEY_BYTES_MAX, length)) continue;
      values[place] = indexedValue(index);
      found += 1;
    }
    return found;
  }

  /**
   * Returns ROW or INDEXED if the key has a value, END if it has none, BLOCKED if that cannot be told here. `hash` is that of the key, and
   * above `writtenUpTo` nobody has written it. A row up to `judgedUpTo` is wanted with its timestamp, which the index does not have.
   */
  find(files: Files, key: Uint8Array, hash: Hash64, writtenUpTo: number, judgedUpTo: number): Outcome {
    this.#judgedUpTo = judgedUpTo;
    this.#mayBeDeleted = false;
    const { delta, current } = files;
    const { oldest, fences } = this.#outlineOf(files);
    let step = writtenUpTo < oldest ? END : this.#findInDelta(delta, key, hash, writtenUpTo);
    if (step === END) step = this.#findInCurrent(current, fences, key, hash);
    if (step === ROW && this.found.kind !== PUT) return END;
    return this.#mayBeDeleted && (step === ROW || step === INDEXED)
      ? this.#unlessDeleted(delta, key, step)
      : step;
  }

  /** Judges a put by the range deletes over its key. */
  #unlessDeleted(delta: FamilyFiles['delta'], key: Uint8Array, step: Outcome): Outcome {
    const deleted = deletedUpTo(this.#tables, delta, key);
    if (deleted === NO_RANGE_DELETE) return step;
    if (deleted === NEVER || step === INDEXED) return BLOCKED;
    return this.found.timestamp < deleted ? END : ROW;
  }

  #outlineOf(files: Files): Outline {
    if (files !== this.#outline.files) this.#turnTo(files);
    return this.#outline;
  }

  #turnTo(files: Files): void {
    const known = this.#outlines.get(files);
    this.#outline = known ?? outlineOf(files);
    if (known === undefined) this.#outlines.set(files, this.#outline);
  }

  #findInDelta(
    delta: readonly CompactionFile[],
    key: Uint8Array,
    hash: Hash64,
    writtenUpTo: number,
  ): Outcome {
    let step: Outcome = END;
    for (let at = 0; at < delta.length; at += 1) {
      const file = delta[at] as CompactionFile;
      // Another file of the run that has the row may have a range delete over it; those of older runs cannot.
      if (step !== END && file.run !== (delta[at - 1] as CompactionFile).run) break;
      if (file.rangeDeletes > 0) this.#mayBeDeleted ||= holdsKey(file, key);
      if (step === END && file.minTimestamp <= writtenUpTo && file.rows > 0 && holdsKey(file, key))
        step = this.#findIn(file, key, hash, false);
    }
    return step;
  }

  #findInCurrent(current: readonly CompactionFile[], fences: Fences, key: Uint8Array, hash: Hash64): Outcome {
    let step: Outcome = END;
    const first = fences.firstHolding(key);
    // Bounds that were shortened may overlap.
    for (let at = first; step === END && at >= 0 && at < current.length; at += 1) {
      const file = current[at] as CompactionFile;
      if (at > first && !isFromLower(file, key)) break;
      step = this.#findIn(file, key, hash, this.#doubt === 0);
      if (step === INDEXED) this.#noteShown(file, fences.run);
    }
    this.#doubt = step === ROW || step === INDEXED ? Math.max(0, this.#doubt - 1) : FOUND_IN_A_ROW;
    return step;
  }

  #findIn(file: CompactionFile, key: Uint8Array, hash: Hash64, isExpected: boolean): Outcome {
    const { index } = this.#tables.blocks;
    const isIndexed = isWorthIndexing(file) && file.minTimestamp > this.#judgedUpTo;
    if (isIndexed && index.find(file.id, key, hash)) return INDEXED;
    const sst = this.#tables.get(file);
    if (sst === undefined) return BLOCKED;
    // Numbers with a sign are passed as they are; larger ones would be allocated.
    if (!isExpected && !sst.mayContain(hash.low | 0, hash.high | 0)) return END;
    const step = file.merges > 0 ? BLOCKED : sst.findNewest(key, this.found);
    if (isIndexed && step === ROW) index.noteSearch(file.id, this.found.block);
    return step === BLOCKED ? this.#findInStandIns(file, sst, key, hash) : step;
  }

  /** Tells the index that a run has the file in which it has just found a row, and whether the bounds hide any. */
  #noteShown(file: CompactionFile, run: number): void {
    const shown = this.#tables.blocks.index.places.file;
    // The row may be a stand-in's.
    if (shown.run === run || shown.id !== file.id) return;
    const summary = this.#tables.get(file)?.summary;
    if (summary === undefined) return;
    shown.run = run;
    shown.isWhole = !isCut(file, summary);
  }

  #findInStandIns(file: CompactionFile, sst: Sst, key: Uint8Array, hash: Hash64): Outcome {
    const inputs = this.#tables.standIns.of(file.id);
    if (inputs === undefined || !spans(sst, key)) return BLOCKED;
    // Their range deletes may be in no view any more.
    for (const input of inputs.delta) if (input.rangeDeletes > 0 && holdsKey(input, key)) return BLOCKED;
    const step = this.#findInDelta(inputs.delta, key, hash, NEVER);
    return step === END ? this.#findInCurrent(inputs.current, fencesOf(inputs.current), key, hash) : step;
  }
}

/** Returns a copy of the value that the hash index shows. */
export function indexedValue({ places }: HashIndex): OwnBytes {
  return valueOfWords(places.valueWords, places.valueStart, places.valueEnd);
}

function outlineOf(files: Files): Outline {
  let oldest: number = NEVER;
  for (const file of files.delta) oldest = Math.min(oldest, file.rangeDeletes > 0 ? 0 : file.minTimestamp);
  return { files, oldest, fences: fencesOf(files.current) };
}
