/**
 * The commit of this process that is on its way. A refresh may find it in the heads first; if it showed it at once, the commit would count
 * as another's, of which known rows were not told, and the next merge into base would end all those that were not read meanwhile.
 *
 * Invariants:
 * - A refresh waits only for a commit that it has found, once, and not for long: the answer to a swap may never come.
 */
import type { Clock } from '@clortho/base';
import { finishesWithin } from '../finishes-within.ts';
import type { StoreView } from './store-view.ts';

/** Several answers of DynamoDB. */
const WAIT_MS_MAX = 50;

/** See the module. */
export class OwnCommit {
  #token: string | undefined;
  #onEnd: (() => void) | undefined;

  /** Notes that the swap of a commit is about to be sent, … */
  begin(token: string): void {
    this.#token = token;
  }

  /** … and that it has failed, is given up, or is published without another `await`. */
  end(): void {
    this.#token = undefined;
    this.#onEnd?.();
  }

  /** Tells whether it is the last change of a shard. */
  isIn({ shards }: StoreView): boolean {
    return this.#token !== undefined && shards.some(({ head }) => head.tail.at(-1)?.token === this.#token);
  }

  /** Waits for its end, a little. */
  async letPass(clock: Clock): Promise<void> {
    this.#token = undefined;
    const ended = new Promise<void>((resolve) => {
      this.#onEnd = resolve;
    });
    await finishesWithin(clock, WAIT_MS_MAX, ended);
  }
}
