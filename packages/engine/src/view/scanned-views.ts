/**
 * The views that scans are reading. One that a merge overtakes goes on to cache blocks of files that have been forgotten: the last scan
 * that has them has them forgotten again.
 *
 * Invariants:
 * - No view is kept alive here: a scan that is dropped without being closed counts until its view is collected.
 */

import { ANY_VIEW } from '../cache/retired-memory.ts';
import type { Tables } from '../cache/tables.ts';
import { forgetDropped } from './forget-dropped.ts';
import type { StoreView } from './store-view.ts';

interface Scanned {
  readonly view: WeakRef<StoreView>;
  scans: number;
}

/** See the module. */
export class ScannedViews {
  readonly #tables: Tables;
  readonly #newest: () => StoreView;
  readonly #byView = new WeakMap<StoreView, Scanned>();
  /** Those with scans, and some that have none any more. */
  readonly #all = new Set<Scanned>();

  /** No view is read yet. */
  constructor(tables: Tables, newest: () => StoreView) {
    this.#tables = tables;
    this.#newest = newest;
  }

  /** Returns an epoch in which a view was the newest, if it still is. */
  epochOf(view: StoreView): number {
    return view === this.#newest() ? this.#tables.retired.now : ANY_VIEW;
  }

  /** Hears that a scan goes on in a view. */
  enter(view: StoreView): void {
    let scanned = this.#byView.get(view);
    if (scanned === undefined) {
      for (const other of this.#all)
        if (other.scans === 0 || other.view.deref() === undefined) this.#all.delete(other);
      scanned = { view: new WeakRef(view), scans: 0 };
      this.#byView.set(view, scanned);
    }
    scanned.scans += 1;
    this.#all.add(scanned);
  }

  /** Hears that one which has entered is done with it. */
  leave(view: StoreView): void {
    const scanned = this.#byView.get(view) as Scanned;
    scanned.scans -= 1;
    const newest = this.#newest();
    if (scanned.scans > 0 || view === newest) return;
    const others = [...this.#all].flatMap((other) => (other.scans > 0 ? (other.view.deref() ?? []) : []));
    forgetDropped(this.#tables, view, newest, others);
  }
}
