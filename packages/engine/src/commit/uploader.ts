/**
 * The files of a group: encoded, and uploaded unless they travel in a head.
 *
 * Invariants:
 * - Rows go to the shards of the view that the swap is made on: where a shard was split meanwhile, they are sorted and
 *   uploaded again.
 */
import type { Steps } from '@clortho/base';
import { type FileEntry, fileWith, type ManifestContext, objectKey, uploadObject } from '@clortho/manifest';
import type { Draft } from '@clortho/object-store';
import type { KnownRows } from '../read/known-rows.ts';
import { type StoreView, stateOfShard } from '../view/store-view.ts';
import type { ViewKeeper } from '../view/view-keeper.ts';
import { type EncodedRows, RowEncoder } from './encode-rows.ts';
import type { HeadRoom } from './head-room.ts';
import type { Pending } from './pending.ts';
import { type RowPlace, type RowSet, reduceBatches } from './reduce.ts';

/** What making and uploading files needs. */
export interface UploaderContext {
  readonly manifest: ManifestContext;
  readonly keeper: ViewKeeper;
  readonly known: KnownRows;
  readonly heads: HeadRoom;
  readonly blockBytes: number;
}

/** A file that a swap can name: it is durable, or its entry has its content. */
export interface Upload {
  readonly file: EncodedRows;
  readonly entry: FileEntry;
}

/** See the module. */
export class Uploader {
  readonly #context: UploaderContext;
  readonly #abandoned: AbortSignal;
  readonly #encoder: RowEncoder;

  /** Uploads end when `abandoned` aborts. */
  constructor(context: UploaderContext, abandoned: AbortSignal) {
    const { manifest, blockBytes, known } = context;
    this.#context = context;
    this.#abandoned = abandoned;
    this.#encoder = new RowEncoder(manifest, blockBytes, (rows) => known.wants(rows));
  }

  /** Returns the files of a group for the shards of the newest view. Throws what a merge operator, a collector or the format does. */
  encode(group: readonly Pending[]): Promise<EncodedRows[]> {
    return this.#encoder.encode(rowsOf(group, this.#context.keeper.view));
  }

  /** Uploads the files for which no head has room, side by side, and ends their drafts. */
  upload(files: readonly EncodedRows[]): Promise<readonly Upload[]> {
    const { keeper, heads } = this.#context;
    const { view } = keeper;
    const inHeads = heads.forCommit(files, view);
    return Promise.all(
      files.map((file) => {
        const { draft, place } = file;
        const uploaded = this.#put(file, gcFloorIn(view, place.shard), inHeads.has(file), draft);
        return draft === undefined ? uploaded : uploaded.finally(() => draft.discard());
      }),
    );
  }

  /** Returns the uploads as a swap on top of `view` takes them: rows in its shards, ids above its floors, heads that are not too full. */
  async fit(
    group: readonly Pending[],
    uploads: readonly Upload[],
    view: StoreView,
  ): Promise<readonly Upload[]> {
    const isInPlace = (upload: Upload): boolean => stateOfShard(view, upload.file.place.shard) !== undefined;
    const kept = uploads.filter(isInPlace);
    const isKept = ({ shard, family }: RowPlace): boolean =>
      kept.some(({ file: { place } }) => place.shard === shard && place.family === family);
    const moved = kept.length === uploads.length ? [] : group;
    const added = await this.upload(await this.#encoder.encode(rowsOf(moved, view), isKept));
    const all = [...kept, ...added];
    const carried = all.filter(({ entry }) => entry.content !== undefined).map(({ file }) => file);
    const inHeads = this.#context.heads.forCommit(carried, view);
    return Promise.all(
      all.map(async (upload) => {
        const { file, entry } = upload;
        const floor = gcFloorIn(view, file.place.shard);
        const isInHead = inHeads.has(file);
        const fits = entry.id >= floor && isInHead === (entry.content !== undefined);
        return fits ? upload : this.#put(file, floor, isInHead);
      }),
    );
  }

  /** Uploads a file, unless it travels in a head. */
  async #put(file: EncodedRows, floor: string, isInHead: boolean, draft?: Draft): Promise<Upload> {
    const { manifest } = this.#context;
    const { bytes } = file;
    const id = manifest.ids.mint(floor);
    if (isInHead) return { file, entry: fileWith(file.entry(id), { content: bytes }) };
    if (draft !== undefined) {
      await draft.put(objectKey(id), bytes, { signal: this.#abandoned });
      return { file, entry: file.entry(id) };
    }
    const stored = await uploadObject(manifest, { id, keyOf: objectKey, bytes }, this.#abandoned);
    return { file, entry: file.entry(stored) };
  }
}

/** Comes to the rows of a group for the shards of a view. Throws what a merge operator throws. */
function rowsOf(group: readonly Pending[], view: StoreView): Steps<RowSet[]> {
  return reduceBatches(
    group.map(({ batch }) => batch),
    view.map,
  );
}

/** Returns the floor of new ids; none for a shard that is gone, whose rows will be uploaded again. */
function gcFloorIn(view: StoreView, shard: number): string {
  return stateOfShard(view, shard)?.head.gcFloor ?? '';
}
