/** For tests of what is freed, and when. */
import type { OpenOptions } from '../../src/index.ts';

/** A store whose files are objects with blocks of a few rows, and stay until it is told to merge them. */
export const SMALL_BLOCKS: OpenOptions = {
  compaction: 'manual',
  refreshMs: 1e9,
  time: 'external',
  tuning: { threads: 0, blockBytes: 256, headFileBytes: 0 },
  families: { default: { merge: 'append', retention: { keepMs: 1e9 } } },
};

/** Stands for a block, or a whole file, that is retired. */
export class Freeable {
  frees = 0;

  free(): void {
    this.frees += 1;
  }
}
