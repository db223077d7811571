/**
 * The terminal of this process.
 *
 * Invariants:
 * - A reader that goes away (`clortho scan | head`) ends the process quietly.
 * - An error stream that is closed fails nothing.
 * - A result that does not fit on the disk is an error of the command that writes it.
 * - `NO_COLOR`, a dumb terminal or a pipe turn colours off (https://no-color.org).
 */
import { once } from 'node:events';
import { write, writeSync } from 'node:fs';
import { Socket } from 'node:net';
import type { Writable } from 'node:stream';
import type { Terminal } from './terminal.ts';

const COLUMNS_DEFAULT = 100;

/** Returns a terminal over the streams of this process. */
export function processTerminal(): Terminal {
  const { stdout, stderr, env } = process;
  stdout.on('error', (error: NodeJS.ErrnoException) => {
    // With the code that the command came to, if it has ended: what `verify` found shows all the same.
    if (error.code === 'EPIPE') process.exit();
    throw error;
  });
  // There is nowhere to tell of it, and no reason to leave the work undone.
  stderr.on('error', () => undefined);
  let isRemarking = false;
  const put = isFile(stdout)
    ? (text: string) => writeWhole(stdout.fd, text)
    : (text: string) => stdout.write(text);
  const isPlain = (env['NO_COLOR'] ?? '') !== '' || env['TERM'] === 'dumb';
  return {
    line(text = '') {
      put(`${text}\n`);
    },
    async write(text, signal) {
      if (!put(text)) await once(stdout, 'drain', { signal });
    },
    error(text) {
      stderr.write(`${text}\n`);
    },
    remark(text) {
      if (isRemarking) return;
      isRemarking = true;
      // On a thread: the stream would wait for a full pipe, or a terminal that was stopped.
      write(stderr.fd, `${text}\n`, () => {
        isRemarking = false;
      });
    },
    isInteractive: stderr.isTTY && env['TERM'] !== 'dumb',
    isScreen: stdout.isTTY,
    hasColour: stdout.isTTY && !isPlain,
    columns: stdout.columns ?? COLUMNS_DEFAULT,
  };
}

/** Node has sockets for terminals and pipes, and in a worker a stream without a descriptor. */
function isFile(stream: Writable & { readonly fd?: number }): boolean {
  return stream.fd !== undefined && !(stream instanceof Socket);
}

/** A full disk takes a part of the bytes and refuses the rest only when asked again, which the streams of Node do not do. */
function writeWhole(fd: number, text: string): true {
  const bytes = Buffer.from(text);
  for (let written = 0; written < bytes.length;) written += writeSync(fd, bytes, written);
  return true;
}
