/** A family of a store: the calls of the store with the family filled in. */
import type {
  Bytes,
  HistoryEntry,
  HistoryOptions,
  OwnBytes,
  PutOptions,
  ReadOptions,
  ScanOptions,
  WarmOptions,
  WarmResult,
  WriteOptions,
  WriteResult,
} from './api.ts';
import { copyOptions, isRecord, type OptionsKind } from './input/known-options.ts';
import type { NOT_RESIDENT } from './read/run-lookup.ts';
import type { Scan } from './read/scan.ts';
import type { Store } from './store.ts';

type WithoutFamily<T> = Omit<T, 'family'>;

/** A handle on one family. Costs nothing and is not closed. */
export class FamilyHandle {
  readonly #store: Store;
  /** The name of the family. */
  readonly name: string;

  /** Made by {@link Store.family}. */
  constructor(store: Store, name: string) {
    this.#store = store;
    this.name = name;
  }

  /** See {@link Store.put}. */
  put(key: Bytes, value: Bytes, options: WithoutFamily<PutOptions> = {}): Promise<WriteResult> {
    return this.#store.put(key, value, this.#withFamily(options, 'put'));
  }

  /** See {@link Store.del}. */
  del(key: Bytes, options: WriteOptions = {}): Promise<WriteResult> {
    return this.#store.del(key, this.#withFamily(options, 'del'));
  }

  /** Merges an operand into the value of a key. */
  merge(key: Bytes, value: Bytes, options: WriteOptions = {}): Promise<WriteResult> {
    return this.#store.write([{ type: 'merge', key, value, family: this.name }], options);
  }

  /** See {@link Store.get}. */
  get(key: Bytes, options: WithoutFamily<ReadOptions> = {}): Promise<OwnBytes | undefined> {
    return this.#store.get(key, this.#withFamily(options, 'read'));
  }

  /** See {@link Store.getMany}. */
  getMany(
    keys: readonly Bytes[],
    options: WithoutFamily<ReadOptions> = {},
  ): Promise<(OwnBytes | undefined)[]> {
    return this.#store.getMany(keys, this.#withFamily(options, 'read'));
  }

  /** See {@link Store.peek}. */
  peek(key: Bytes): OwnBytes | undefined | typeof NOT_RESIDENT {
    return this.#store.peek(key, { family: this.name });
  }

  /** See {@link Store.scan}. */
  scan(options: WithoutFamily<ScanOptions> = {}): Scan {
    return this.#store.scan(this.#withFamily(options, 'scan'));
  }

  /** See {@link Store.warm}. */
  warm(options: WithoutFamily<WarmOptions> = {}): Promise<WarmResult> {
    return this.#store.warm(this.#withFamily(options, 'warm'));
  }

  /** See {@link Store.history}. */
  history(key: Bytes, options: WithoutFamily<HistoryOptions> = {}): AsyncGenerator<HistoryEntry> {
    return this.#store.history(key, this.#withFamily(options, 'history'));
  }

  #withFamily<T extends object>(options: T, kind: OptionsKind): T & { readonly family: string } {
    // The store refuses it.
    if (!isRecord(options)) return options as never;
    // Added behind the spread, it would be a new shape for every call (decision 0128).
    const copy = { family: this.name, ...copyOptions(options, kind) };
    // In place of one that the caller named.
    copy.family = this.name;
    return copy;
  }
}
