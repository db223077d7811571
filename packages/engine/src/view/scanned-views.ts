/**
 * The views that scans and snapshots are reading. A scan that a merge overtakes goes on to cache blocks of files that have been forgotten; those of a
 * snapshot, which reads them again and again, are not forgotten in the first place. The last one that has them has them forgotten.
 *
 * Invariants:
 * - No view is kept alive here: a scan that is dropped without being closed counts until its view is collected.
 */
import { forgetDropped } from './forget-dropped.ts';
import type { StoreView } from './store-view.ts';
import type { Tables } from './tables.ts';

interface Scanned {
  readonly view: WeakRef<StoreView>;
  /** How many are in it, and how many of these are snapshots. */
  readers: number;
  snapshots: number;
}

/** See the module. */
export class ScannedViews {
  readonly #tables: Tables;
  readonly #newest: () => StoreView;
  readonly #byView = new WeakMap<StoreView, Scanned>();
  /** Those with readers, and some that have none any more. */
  readonly #all = new Set<Scanned>();

  /** No view is read yet. */
  constructor(tables: Tables, newest: () => StoreView) {
    this.#tables = tables;
    this.#newest = newest;
  }

  /** Hears that the store has a newer view. */
  follow(before: StoreView, after: StoreView): void {
    forgetDropped(this.#tables, before, after, this.#viewsWith('snapshots'));
  }

  /** Hears that a scan goes on in a view, or that a snapshot is first read. */
  enter(view: StoreView, isSnapshot = false): void {
    let scanned = this.#byView.get(view);
    if (scanned === undefined) {
      for (const other of this.#all)
        if (other.readers === 0 || other.view.deref() === undefined) this.#all.delete(other);
      scanned = { view: new WeakRef(view), readers: 0, snapshots: 0 };
      this.#byView.set(view, scanned);
    }
    scanned.readers += 1;
    if (isSnapshot) scanned.snapshots += 1;
    this.#all.add(scanned);
  }

  /** Hears that one which has entered is done with it. */
  leave(view: StoreView, isSnapshot = false): void {
    const scanned = this.#byView.get(view) as Scanned;
    scanned.readers -= 1;
    if (isSnapshot) scanned.snapshots -= 1;
    const newest = this.#newest();
    if (scanned.readers > 0 || view === newest) return;
    forgetDropped(this.#tables, view, newest, this.#viewsWith('readers'));
  }

  #viewsWith(kind: 'readers' | 'snapshots'): StoreView[] {
    return [...this.#all].flatMap((other) => (other[kind] > 0 ? (other.view.deref() ?? []) : []));
  }
}
