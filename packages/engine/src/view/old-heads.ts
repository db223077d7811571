/**
 * A look at heads that were not read for a while, before they are swapped.
 *
 * Over a network a refusal has to be settled by a token, and heads forget those. A process that has slept would be told that the outcome
 * is unknown, where it was only behind. No promise rests on the look, or on its clock: it spares callers that error.
 */
import { type Head, headKey, type ManifestContext } from '@clortho/manifest';

/** Less than a register in the cloud takes for as many changes as there are tokens; more than lies between refreshes by default. */
const AGE_MICROS_MAX = 5_000_000;

/** See the module. Times are those of the wall clock, which goes on while a machine sleeps. */
export class OldHeads {
  readonly #context: Pick<ManifestContext, 'clock' | 'registers'>;
  /** By shard, since the last refresh. */
  readonly #lookedMicros = new Map<number, number>();
  #refreshedMicros: number;

  /** Creates one for heads that were just read. */
  constructor(context: Pick<ManifestContext, 'clock' | 'registers'>) {
    this.#context = context;
    this.#refreshedMicros = context.clock.now();
  }

  /** Hears that all heads were read, from this time on. */
  noteRefresh(beganMicros: number): void {
    this.#refreshedMicros = beganMicros;
    this.#lookedMicros.clear();
  }

  /** Tells whether one of the heads is old and not the newest. Reads no others: the damage of one shard stops no write to the next. */
  async haveMoved(heads: readonly Head[]): Promise<boolean> {
    const { clock, registers } = this.#context;
    if (registers.supports.deliversOnce === true) return false;
    const now = clock.now();
    const old = heads.filter(
      ({ shard }) =>
        Math.abs(now - (this.#lookedMicros.get(shard) ?? this.#refreshedMicros)) > AGE_MICROS_MAX,
    );
    if (old.length === 0) return false;
    const found = await registers.read(old.map(({ shard }) => headKey(shard)));
    if (old.some(({ version }, index) => found[index]?.version !== version)) return true;
    for (const { shard } of old) this.#lookedMicros.set(shard, now);
    return false;
  }
}
