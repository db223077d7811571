/**
 * Commands that a signal ends in order: half-written files are removed, the store is closed, the cursor comes back.
 *
 * Invariants:
 * - The first signal aborts the work, another one ends the process at once, and so does work that does not end in a minute.
 * - Work that a signal finds done ends as if there had been none.
 */
import { isClorthoError, shared } from '@clortho/base';
import { ProgramEnded, signalCode } from '../exit-code.ts';
import { RowsStay } from '../store/after-rows.ts';

const SIGNALS = ['SIGINT', 'SIGTERM'] as const;
/** Ctrl-C reaches all processes of a terminal, and `npx` sends it on to its child: twice at once is once. */
const ONCE_MS = 500;
const PATIENCE_MS = 60_000;

/**
 * Calls `work` with a signal that aborts when the process is told to end.
 *
 * @throws {ProgramEnded} with the code of the signal if that ended the work; what `work` throws.
 */
export async function interruptible(work: (signal: AbortSignal) => Promise<void>): Promise<void> {
  const interrupt = new AbortController();
  const { signal } = interrupt;
  let received: NodeJS.Signals | undefined;
  let receivedMs = 0;
  let patience: NodeJS.Timeout | undefined;
  const ignore = (): void => {
    clearTimeout(patience);
    for (const name of SIGNALS) process.off(name, onSignal);
  };
  const end = (name: NodeJS.Signals): void => {
    // Nobody hears it any more, so the system ends the process.
    ignore();
    process.kill(process.pid, name);
  };
  const onSignal = (name: NodeJS.Signals): void => {
    if (received !== undefined) {
      if (performance.now() - receivedMs >= ONCE_MS) end(name);
      return;
    }
    received = name;
    receivedMs = performance.now();
    patience = setTimeout(() => end(name), PATIENCE_MS).unref();
    interrupt.abort(name);
  };
  for (const name of SIGNALS) process.on(name, onSignal);
  try {
    await work(shared(signal));
  } catch (error) {
    if (received === undefined || !isAbort(error)) throw error;
    throw new ProgramEnded(signalCode(received), error instanceof RowsStay ? error : undefined);
  } finally {
    ignore();
  }
}

/** Streams and events of Node have an error of their own for it. */
function isAbort(error: unknown): boolean {
  return isClorthoError(error, 'CLORTHO_ABORTED') || (error instanceof Error && error.name === 'AbortError');
}
