/**
 * The families of an open store, kept in step with the store record.
 *
 * Invariants:
 * - A family that was seen stays: families are created and never removed.
 */
import { ClorthoError, limiter } from '@clortho/base';
import type { RegisterStore } from '@clortho/registers';
import type { CollectorDefinition } from '@clortho/sst';
import type { FamilyOptions } from '../options.ts';
import { SharedRounds } from '../shared-rounds.ts';
import { bindFamily, type Family, newFamilyRecord } from './family.ts';
import {
  DEFAULT_FAMILY,
  decodeStoreRecord,
  encodeStoreRecord,
  type FamilyRecord,
  STORE_KEY,
  type StoreRecord,
} from './record.ts';

/** The options given for families, by name. */
export type FamilyOptionsByName = Readonly<Record<string, FamilyOptions>>;

/** See the module. */
export class Catalog {
  readonly #registers: RegisterStore;
  readonly #at: string;
  readonly #store: string;
  readonly #options: Map<string, FamilyOptions>;
  readonly #binding = limiter(1);
  readonly #refreshes = new SharedRounds(async () => this.#takeIn((await this.#read()).record));
  /** Side by side, all but one would lose their race, again and again. */
  readonly #creating = limiter(1);
  readonly #byName = new Map<string, Family>();
  readonly #byNumber = new Map<number, Family>();
  /** Most calls mean it, and are spared a comparison of names. */
  #default: Family | undefined;

  /** Creates the catalog of a record, bound to what the opener brought. */
  static async of(
    registers: RegisterStore,
    at: string,
    record: StoreRecord,
    options: FamilyOptionsByName,
  ): Promise<Catalog> {
    const catalog = new Catalog(registers, at, record.id, options);
    await catalog.#takeIn(record);
    return catalog;
  }

  private constructor(registers: RegisterStore, at: string, store: string, options: FamilyOptionsByName) {
    this.#registers = registers;
    this.#at = at;
    this.#store = store;
    this.#options = new Map(Object.entries(options));
  }

  /** All families, by number. */
  get families(): readonly Family[] {
    return [...this.#byNumber.values()].sort((left, right) => left.record.number - right.record.number);
  }

  /** Tells whether {@link Catalog.byName} finds a family. */
  has(name: string | undefined): boolean {
    return this.#byName.has(name ?? DEFAULT_FAMILY);
  }

  /**
   * Returns the family of a name; `default` by default.
   *
   * @throws {ClorthoError} `CLORTHO_INVALID` if there is none.
   */
  byName(name: string | undefined): Family {
    const wanted = name ?? DEFAULT_FAMILY;
    return (wanted === DEFAULT_FAMILY ? this.#default : this.#byName.get(wanted)) ?? this.#refuse(name);
  }

  #refuse(name: string | undefined): never {
    const known = [...this.#byName.keys()].join(', ');
    throw new ClorthoError(
      'CLORTHO_INVALID',
      `no such family, create it first: family=${name} known=${known}`,
    );
  }

  /** Returns the family of a number, if it is known. */
  byNumber(number: number): Family | undefined {
    return this.#byNumber.get(number);
  }

  /** Returns the collectors of a family; none if it is not known. */
  collectorsOf(number: number): readonly CollectorDefinition[] {
    return this.#byNumber.get(number)?.collectors ?? [];
  }

  /** Tells whether the family of this number is known, and a log. */
  isLog(number: number): boolean {
    return this.#byNumber.get(number)?.record.kind === 'log';
  }

  /**
   * Returns the family, created if it is missing.
   *
   * @throws {ClorthoError} `CLORTHO_INVALID` if it exists with other options.
   */
  async create(name: string, options: FamilyOptions): Promise<Family> {
    await this.ensure({ [name]: options });
    return this.byName(name);
  }

  /**
   * Creates the families that are missing, all of them or none, and binds the functions of those that exist.
   *
   * @throws {ClorthoError} `CLORTHO_INVALID` if one is malformed or exists with other options.
   */
  async ensure(families: FamilyOptionsByName): Promise<void> {
    for (;;) {
      const missing: [string, FamilyOptions][] = [];
      for (const [name, options] of Object.entries(families)) {
        const known = this.#byName.get(name);
        if (known === undefined) missing.push([name, options]);
        else await this.#rebind(known, options);
      }
      if (missing.length === 0 || (await this.#creating.run(() => this.#tryCreate(missing)))) return;
    }
  }

  /** Takes in families that other processes created. */
  refresh(signal?: AbortSignal): Promise<void> {
    return this.#refreshes.ask(undefined, signal);
  }

  /** Returns `false` if the record changed meanwhile, or knew one of the families: all is to be looked at again. */
  async #tryCreate(missing: readonly [string, FamilyOptions][]): Promise<boolean> {
    const { record, version } = await this.#read();
    await this.#takeIn(record);
    if (missing.some(([name]) => this.#byName.has(name))) return false;
    let number = Math.max(...record.families.map((family) => family.number));
    const added: FamilyRecord[] = [];
    for (const [name, options] of missing) added.push(await newFamilyRecord(++number, name, options));
    const next = { ...record, families: [...record.families, ...added] };
    const value = encodeStoreRecord(next);
    // An unknown outcome reaches the caller: creating the families again finds them, or creates them.
    const { applied } = await this.#registers.compareAndSwap([{ key: STORE_KEY, expect: version, value }]);
    if (!applied) return false;
    await this.#takeIn(next);
    // A refresh may have taken them in already, without what was brought for them.
    for (const [name, options] of missing) await this.#rebind(this.byName(name), options);
    return true;
  }

  async #read(): Promise<{ readonly record: StoreRecord; readonly version: number }> {
    const [register] = await this.#registers.read([STORE_KEY]);
    if (register === undefined)
      throw new ClorthoError('CLORTHO_CORRUPT', `the store record is gone: at=${this.#at}`);
    const record = decodeStoreRecord(register.value, this.#at);
    if (record.id !== this.#store)
      throw new ClorthoError('CLORTHO_CORRUPT', `the store record is of another store: at=${this.#at}`);
    return { record, version: register.version };
  }

  async #takeIn(record: StoreRecord): Promise<void> {
    for (const family of record.families) {
      if (this.#byNumber.has(family.number)) continue;
      const bound = await bindFamily(family, this.#options.get(family.name));
      // Whoever took it in meanwhile may have brought more for it.
      if (!this.#byNumber.has(family.number)) this.#add(bound);
    }
  }

  /** One at a time: what was brought once is there for whoever names the family again without it. */
  #rebind({ record }: Family, options: FamilyOptions): Promise<void> {
    return this.#binding.run(async () => {
      const given = Object.entries(options).filter(([, value]) => value !== undefined);
      const all: FamilyOptions = { ...this.#options.get(record.name), ...Object.fromEntries(given) };
      const family = await bindFamily(record, all);
      this.#options.set(record.name, all);
      this.#add(family);
    });
  }

  #add(family: Family): void {
    this.#byNumber.set(family.record.number, family);
    this.#byName.set(family.record.name, family);
    if (family.record.name === DEFAULT_FAMILY) this.#default = family;
  }
}
