/** What a worker thread takes of a process that has limits. */
import { closeSync, openSync } from 'node:fs';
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
