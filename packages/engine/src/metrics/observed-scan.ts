/** A scan that somebody listens to: what it gathers is timed and counted, and told once it has ended. */
import type { GatheredRows } from '../read/gathered-rows.ts';
import type { ScanObserver } from '../read/scan.ts';
import { errorText, type ScanMessage, scanChannel } from './channels.ts';
import type { Metrics } from './metrics.ts';

/** See the module. */
export class ObservedScan implements ScanObserver {
  readonly #metrics: Metrics;
  readonly #family: string;
  #durationMs = 0;
  #rows = 0;
  #bytes = 0;
  #error: string | undefined;

  /** Observes a scan of a family. */
  constructor(metrics: Metrics, family: string) {
    this.#metrics = metrics;
    this.#family = family;
  }

  async watch(gather: () => Promise<GatheredRows | undefined>): Promise<GatheredRows | undefined> {
    const { clock } = this.#metrics;
    const began = clock.monotonic();
    try {
      const rows = await gather();
      this.#rows += rows?.length ?? 0;
      this.#bytes += rows?.bytes ?? 0;
      return rows;
    } catch (error) {
      this.#error = errorText(error);
      throw error;
    } finally {
      this.#durationMs += clock.monotonic() - began;
    }
  }

  end(error?: unknown): void {
    const { store } = this.#metrics;
    if (error !== undefined) this.#error ??= errorText(error);
    const message: ScanMessage = {
      store,
      durationMs: this.#durationMs,
      error: this.#error,
      operation: 'scan',
      family: this.#family,
      rows: this.#rows,
      bytes: this.#bytes,
    };
    scanChannel.publish(message);
  }
}
