/** What the protocols of the manifest take from outside. */
import type { Clock, IdSource, Random } from '@clortho/base';
import type { Hedge, ObjectStore } from '@clortho/object-store';
import type { RegisterStore } from '@clortho/registers';
import type { BackgroundFolds } from './background-folds.ts';

/** What changing shards needs from outside. */
export interface ManifestContext {
  readonly objects: ObjectStore;
  readonly registers: RegisterStore;
  readonly clock: Clock;
  readonly random: Random;
  readonly ids: IdSource;
  /** How long an unknown outcome is pursued before it is reported; 30,000 by default. */
  readonly settleMsMax?: number | undefined;
  /** How many edits a tail holds before it is folded; `TAIL_EDITS_MAX` by default. With 0 every edit is taken as large. */
  readonly tailEditsMax?: number | undefined;
  /** With these, changes go on while a tail is folded; without, the change that finds it due waits. Whoever made them closes them. */
  readonly folds?: BackgroundFolds | undefined;
  /** With this, of `uploadHedge`, an upload that is not answered is made again under another id. */
  readonly uploads?: Hedge | undefined;
}

/** What loading checkpoints needs: a large one is decoded in turns of the event loop, by the clock. */
export type LoadContext = Pick<ManifestContext, 'objects' | 'clock'>;
