/**
 * What a compaction job has written and not committed yet.
 *
 *     pass of gc      1          2          3          marks 1
 *     floor           0          mark 1     mark 2     ids below it are not committed any more, and are deleted
 *     output          ──a──┐  ┌──a'──┐   ┌──a''──
 *                          └──┘      └───┘             written again when the floor was seen to rise
 *
 * Nothing names an output before its job commits, so the pass after the next takes it for garbage: a job that is slower
 * than two passes of another process would never end. When the floor rises, the next pass can take what was written
 * before: it gets a new id. (A process that merges and collects knows its own jobs, and spares what they write.)
 *
 * Invariants:
 * - An output gets a new id as soon as the floor is seen to rise, not only when the merge goes on.
 * - What is read back is checked before it is written again: its commit drops the inputs, and with them the only other copy.
 */
import { ClorthoError, copyBytes, equalBytes, isClorthoError, limiter, Pace } from '@clortho/base';
import {
  type FileEntry,
  fileWith,
  type ManifestContext,
  objectKey,
  onceMoreIfDamaged,
  uploadObject,
} from '@clortho/manifest';
import { checkChecksums, FOOTER_BYTES } from '@clortho/sst';
import { MERGE_LANE } from '../cache/stored-files.ts';

/** How many files are copied at a time: each is in memory as a whole. */
const COPIES_MAX = 4;

/** Returns the entry of a file under an id. */
type EntryOf = (id: string) => FileEntry;

/** An output under its newest id, and the floor when it got it. */
interface Output {
  readonly entry: FileEntry;
  readonly floor: string;
  /** It has the salt, which every checksum depends on: no other file passes for this one. */
  readonly footer: Uint8Array;
}

/** Garbage collection has deleted an output before it was written again. */
export class OvertakenMerge extends ClorthoError {
  constructor(id: string, cause: unknown) {
    const problem = 'garbage collection overtook a merge, leave more time between its passes';
    super('CLORTHO_CONFLICT', `${problem}: object=${objectKey(id)}`, { cause });
  }
}

/** See the module. */
export class JobOutputs {
  readonly #manifest: ManifestContext;
  readonly #floor: () => string;
  /** Changes of the list, one at a time. */
  readonly #inOrder = limiter(1);
  /** One at a time, or their turns would add up. */
  readonly #checks = limiter(1);
  #outputs: readonly Output[] = [];
  /** A renewal that waits for its turn: it will look at the newest floor, so nobody needs another. */
  #renewal: Promise<void> | undefined;

  /** Creates an empty list; `floor` returns the newest known floor of garbage. */
  constructor(manifest: ManifestContext, floor: () => string) {
    this.#manifest = manifest;
    this.#floor = floor;
  }

  /** Uploads a file, unless its entry has its content, and returns it as it is listed first. */
  add(bytes: Uint8Array, entryOf: EntryOf, signal: AbortSignal): Promise<FileEntry> {
    const put = (id: string): Promise<string> =>
      uploadObject(this.#manifest, { id, keyOf: objectKey, bytes }, signal);
    return this.addBy(put, copyBytes(bytes.subarray(-FOOTER_BYTES)), entryOf, signal);
  }

  /** As {@link add}, of a file that ends with `footer`, and that `put` stores under the id that it returns: the one given, or a later one. */
  async addBy(
    put: (id: string) => Promise<string>,
    footer: Uint8Array,
    entryOf: EntryOf,
    signal: AbortSignal,
  ): Promise<FileEntry> {
    const floor = this.#floor();
    const first = entryOf(this.#manifest.ids.mint(floor));
    const entry = first.content === undefined ? fileWith(first, { id: await put(first.id) }) : first;
    await this.#inOrder.run(async () => {
      this.#outputs = [...this.#outputs, { entry, floor, footer }];
    });
    await this.renew(signal);
    return entry;
  }

  /** Writes those again that the next pass of garbage collection could take: call it whenever the floor may have risen. */
  renew(signal: AbortSignal): Promise<void> {
    this.#renewal ??= this.#inOrder.run(() => {
      this.#renewal = undefined;
      const newest = this.#floor();
      return this.#renew(newest, signal, ({ floor }) => floor < newest);
    });
    return this.#renewal;
  }

  /**
   * Returns the outputs, all with ids at or above `floor`.
   *
   * @throws {ClorthoError} `CLORTHO_CONFLICT` if garbage collection has deleted one; `CLORTHO_CORRUPT` if one is damaged.
   */
  above(floor: string, signal: AbortSignal | undefined): Promise<readonly FileEntry[]> {
    return this.#inOrder.run(async () => {
      await this.#renew(floor, signal, ({ entry }) => entry.id < floor);
      return this.#outputs.map(({ entry }) => entry);
    });
  }

  async #renew(
    floor: string,
    signal: AbortSignal | undefined,
    isDue: (output: Output) => boolean,
  ): Promise<void> {
    if (!this.#outputs.some(isDue)) return;
    const few = limiter(COPIES_MAX);
    this.#outputs = await Promise.all(
      this.#outputs.map(async (output) => {
        if (!isDue(output)) return output;
        return few.run(async () => ({ ...output, entry: await this.#copy(output, floor, signal), floor }));
      }),
    );
  }

  async #copy(output: Output, floor: string, signal: AbortSignal | undefined): Promise<FileEntry> {
    const { entry } = output;
    const id = this.#manifest.ids.mint(floor);
    if (entry.content !== undefined) return fileWith(entry, { id });
    try {
      const bytes = await onceMoreIfDamaged(() => this.#readBack(output, signal));
      return fileWith(entry, {
        id: await uploadObject(this.#manifest, { id, keyOf: objectKey, bytes }, signal),
      });
    } catch (error) {
      if (!isClorthoError(error, 'CLORTHO_NOT_FOUND')) throw error;
      throw new OvertakenMerge(entry.id, error);
    }
  }

  async #readBack({ entry, footer }: Output, signal: AbortSignal | undefined): Promise<Uint8Array> {
    const { objects, clock } = this.#manifest;
    const key = objectKey(entry.id);
    const bytes = await objects.get(key, { signal, lane: MERGE_LANE });
    if (!equalBytes(bytes.subarray(-FOOTER_BYTES), footer))
      throw new ClorthoError('CLORTHO_CORRUPT', `an output does not end as it was written: object=${key}`);
    await this.#checks.run(() => new Pace(clock, 1).run(checkChecksums(bytes, key)));
    return bytes;
  }
}
