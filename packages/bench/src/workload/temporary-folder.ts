/** A folder for the stores of a run: they take gigabytes, and a long run is often interrupted. */
import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { onEndingSignal } from './ending-signal.ts';

/** Others may still be writing to it. */
const RETRIES_MAX = 5;

/** Runs `work` with a new folder, which is removed when that ends, or when a signal ends the process. */
export async function withTemporaryFolder<T>(work: (folder: string) => Promise<T>): Promise<T> {
  const folder = mkdtempSync(join(tmpdir(), 'clortho-bench-'));
  const remove = (): void => rmSync(folder, { recursive: true, force: true, maxRetries: RETRIES_MAX });
  const forget = onEndingSignal(remove);
  try {
    return await work(folder);
  } finally {
    remove();
    forget();
  }
}
