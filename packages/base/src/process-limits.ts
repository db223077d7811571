/** What threads and memories take of a process that has limits, and what is left for them. */
import { closeSync, openSync, readFileSync } from 'node:fs';
import { devNull } from 'node:os';

/** Addresses for the compiled code of a thread. By default V8 reserves up to 512 MiB, and ends the process if it cannot. */
export const THREAD_CODE_MIB = 32;

/** Those of an event loop, and of the modules that are read at once. */
const DESCRIPTORS = 8;

/**
 * Checks that there are file descriptors to start a thread with, or to import a module. Without, Node loses one for good, and remembers modules as missing.
 *
 * @throws {Error} `EMFILE` or `ENFILE`.
 */
export function checkDescriptors(): void {
  const opened: number[] = [];
  try {
    while (opened.length < DESCRIPTORS) opened.push(openSync(devNull, 'r'));
  } catch (error) {
    const { code } = error as NodeJS.ErrnoException;
    if (code === 'EMFILE' || code === 'ENFILE') throw error; // Else the device is missing or forbidden, which tells nothing.
  } finally {
    for (const descriptor of opened) closeSync(descriptor);
  }
}

/** Returns how many more bytes of addresses the process may reserve (`ulimit -v`); `Infinity` without a limit, and where proc(5) does not tell. */
export function addressesLeft(): number {
  try {
    const [, bytesMax] = /^Max address space +(\d+)/m.exec(readFileSync('/proc/self/limits', 'latin1')) ?? [];
    if (bytesMax === undefined) return Number.POSITIVE_INFINITY;
    const [, takenKiB = 0] = /^VmSize:\s+(\d+)/m.exec(readFileSync('/proc/self/status', 'latin1')) ?? [];
    return Number(bytesMax) - 1024 * Number(takenKiB);
  } catch {
    return Number.POSITIVE_INFINITY; // Another system, or a sandbox: whoever asks finds out by trying.
  }
}
