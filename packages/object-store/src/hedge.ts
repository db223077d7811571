/**
 * Hedged requests: a second one for the few that take much longer than most, and the first answer wins.
 *
 *     request  |─────────────────────────────────── (aborted)
 *                        hedge |───────| answer
 *              └─ quantile ────┘
 *
 * The delay is a quantile of the latest durations of requests of about that size, so about `1 - quantile` of all requests are sent twice. When
 * everything gets slow at once a second request would only add to it: a budget keeps hedges to a tenth of the requests.
 *
 * Source: J. Dean and L. A. Barroso, "The Tail at Scale", CACM 56 (2013).
 *
 * Invariants:
 * - The loser is aborted as soon as there is an answer.
 * - A request fails only if both fail, and then as the first did.
 */
import { type Clock, withEither } from '@clortho/base';
import type { ObjectCounters } from './object-store.ts';

/** When to send a second request. */
export interface HedgeOptions {
  /** The share of requests that is expected to be answered without one; 0.95 by default. Below 0.9, ordinary requests use up the budget of the slow ones. */
  readonly quantile?: number | undefined;
  /** The shortest delay of a second request; 10 by default. */
  readonly delayMsMin?: number | undefined;
}

/** Sends requests, some of them twice. */
export interface Hedge {
  /** Returns what the first successful call of `send` returns; it is called once, or twice. It asks for so many `bytes`: `Infinity` if that is not known. */
  run<T>(signal: AbortSignal | undefined, send: HedgedSend<T>, bytes?: number): Promise<T>;
}

/** Sends one request; `first` is absent for the second. */
export type HedgedSend<T> = (signal: AbortSignal, first: FirstRequest | undefined) => Promise<T>;

/** Hears what becomes of the first request. */
export interface FirstRequest {
  /** It waits no more in this process: from now on it takes its time. */
  onSend(): void;
  /** It failed and is about to be repeated, which makes a hedge pointless. */
  onRepeat(): void;
}

const QUANTILE = 0.95;
const DELAY_MS_MIN = 10;
/** Durations remembered; the quantile of fewer than the least is a guess. */
const DURATIONS_MAX = 256;
const DURATIONS_MIN = 16;
/** A quantile counts for no more than so many times the longest of the last ones: those of a fault that is over would keep it up for hundreds. */
const RECENT_FACTOR = 4;
/** Requests up to this size take about as long as each other; larger ones are compared within a factor of four. */
const SMALL_BYTES = 128 * 1024;
/** What a request adds to the budget, of which a hedge takes 1. */
const BUDGET_PER_REQUEST = 0.1;
const BUDGET_MAX = 10;
/** Why the rest is aborted. Without a reason, each abort makes an error. */
const ANSWERED = 'the request has ended';

/** Returns a hedge that counts its requests in `counters`, and waits `slack` times the quantile. */
export function hedge(
  { quantile = QUANTILE, delayMsMin = DELAY_MS_MIN }: HedgeOptions,
  clock: Clock,
  counters: Pick<ObjectCounters, 'hedges' | 'hedgesWon'>,
  slack = 1,
): Hedge {
  const bySize = new Map<number, Durations>();
  let budget = 0;

  /** `both` aborts with the signal of the caller, and once the request is `answered`. */
  const race = async <T>(
    send: HedgedSend<T>,
    durations: Durations,
    answered: AbortController,
    both: AbortSignal,
  ): Promise<T> => {
    let sentMs: number | undefined;
    let mayHedge = true;
    const { promise: sent, resolve: tellSent } = Promise.withResolvers<void>();
    const first = send(both, {
      onSend() {
        if (sentMs !== undefined) return;
        sentMs = clock.monotonic();
        budget = Math.min(BUDGET_MAX, budget + BUDGET_PER_REQUEST);
        tellSent();
      },
      onRepeat() {
        mayHedge = false;
      },
    });
    try {
      await Promise.race([sent, first]);
      const usualMs = durations.quantile(quantile);
      if (usualMs === undefined) return await first;
      const second = clock.sleep(Math.max(delayMsMin, slack * usualMs), both).then(() => {
        if (!mayHedge || budget < 1) return first;
        mayHedge = false;
        budget -= 1;
        counters.hedges = (counters.hedges ?? 0) + 1;
        return send(both, undefined).then((value) => {
          if (!both.aborted) counters.hedgesWon = (counters.hedgesWon ?? 0) + 1;
          return value;
        });
      });
      first.then(
        () => answered.abort(ANSWERED),
        () => mayHedge && answered.abort(ANSWERED), // Nothing else is on its way: do not wait for the delay.
      );
      return await Promise.any([first, second]);
    } catch (error) {
      if (error instanceof AggregateError) return await first; // Both failed: the first error says why.
      throw error;
    } finally {
      answered.abort(ANSWERED);
      if (sentMs !== undefined) durations.add(clock.monotonic() - sentMs);
    }
  };
  return {
    run(signal, send, bytes = 0) {
      const size = Math.ceil(Math.log2(Math.max(1, bytes / SMALL_BYTES)) / 2);
      const durations = bySize.getOrInsertComputed(size, () => new Durations());
      const answered = new AbortController();
      return withEither(answered.signal, signal, (both) => race(send, durations, answered, both));
    },
  };
}

/** The durations of the latest requests of one size. */
class Durations {
  readonly #ms: number[] = [];
  #next = 0;

  add(ms: number): void {
    this.#ms[this.#next] = ms;
    this.#next = (this.#next + 1) % DURATIONS_MAX;
  }

  quantile(share: number): number | undefined {
    if (this.#ms.length < DURATIONS_MIN) return undefined;
    const all = Float64Array.from(this.#ms).sort();
    return Math.min(
      all[Math.floor(share * (all.length - 1))] as number,
      RECENT_FACTOR * this.#longestLately(),
    );
  }

  #longestLately(): number {
    let longest = 0;
    for (let back = 1; back <= DURATIONS_MIN; back += 1)
      longest = Math.max(longest, this.#ms.at(this.#next - back) as number);
    return longest;
  }
}
