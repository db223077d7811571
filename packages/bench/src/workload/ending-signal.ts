/** Cleaning up when a run is interrupted. */

const SIGNALS = ['SIGINT', 'SIGTERM', 'SIGHUP'] as const;

const cleanUps = new Set<() => void>();

/** Has `cleanUp` called before a signal ends the process, the latest first. Returns what takes that back. */
export function onEndingSignal(cleanUp: () => void): () => void {
  if (cleanUps.size === 0) for (const signal of SIGNALS) process.on(signal, interrupt);
  cleanUps.add(cleanUp);
  return () => forget(cleanUp);
}

function forget(cleanUp: () => void): void {
  cleanUps.delete(cleanUp);
  if (cleanUps.size === 0) for (const signal of SIGNALS) process.off(signal, interrupt);
}

function interrupt(signal: NodeJS.Signals): void {
  for (const cleanUp of [...cleanUps].reverse()) {
    cleanUp();
    forget(cleanUp);
  }
  process.kill(process.pid, signal);
}
