/**
 * How often a condition is asked before a swap, once races keep being lost. Its shards have to stand still while it is asked, and after a pause
 * there is more to read than any gap between the commits of others allows.
 *
 *     pause ── ask: 8 files ────── refresh ── ask: 2 ── refresh ── ask: 1 ─ swap
 *
 * Invariant: every further ask follows one that was faster than the one before, or is the second.
 */

/** An ask that takes less has waited for nothing; … */
const CAUGHT_UP_MS = 1;
/** … one that takes more than this part of the time before will not get much faster. */
const FASTER = 3 / 4;
/** Once so many more second asks were in vain than not, all may have to be read every time; … */
const IN_VAIN_MAX = 2;
/** … then there is one in so many races: pauses may have been too short for anything to gather. */
const RACES_PER_TRY = 4;

/** See the module. For one commit. */
export class CatchUp {
  #asks = 0;
  #lastMs = 0;
  #inVain = 0;

  /** Hears how long an ask took, and tells whether to ask again on a newer view. If not, the next one is of another race. */
  goesOn(tookMs: number): boolean {
    this.#asks += 1;
    const isFaster = tookMs <= FASTER * this.#lastMs;
    if (this.#asks === 2) this.#inVain += isFaster ? -1 : 1;
    const isOff = this.#asks === 1 && this.#inVain >= IN_VAIN_MAX;
    if (isOff) this.#inVain -= 1 / RACES_PER_TRY;
    const goesOn = tookMs >= CAUGHT_UP_MS && (this.#asks === 1 ? !isOff : isFaster);
    this.#lastMs = tookMs;
    if (!goesOn) this.#asks = 0;
    return goesOn;
  }
}
