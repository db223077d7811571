/**
 * The bytes that `load` reads: of a file, a pipe, or standard input.
 *
 * Invariants:
 * - A file that ends before the size that it had fails its stream: its last record may be cut.
 * - A stream that is destroyed holds up nothing, however long the writer of a pipe keeps silent.
 */
import { close, createReadStream, fstat, open } from 'node:fs';
import { Socket } from 'node:net';
import { Readable } from 'node:stream';
import { promisify } from 'node:util';
import { ClorthoError } from '@clortho/base';

/** A source of bytes; `total` is known of files only. */
export interface Source {
  readonly stream: Readable;
  readonly total: number | undefined;
  bytesRead(): number;
}

/** Opens a path; `-` is standard input. Destroying the stream closes it. @throws {ClorthoError} `CLORTHO_NOT_FOUND`. */
export async function openSource(file: string): Promise<Source> {
  if (file === '-') return endless(process.stdin);
  try {
    const fd = await promisify(open)(file, 'r');
    const found = await promisify(fstat)(fd);
    if (found.isDirectory()) {
      await promisify(close)(fd);
      throw Object.assign(new Error('a directory'), { code: 'EISDIR' });
    }
    // A stream of a file would wait for it on a thread, which nothing can interrupt.
    if (found.isFIFO()) return endless(new Socket({ fd, readable: true, writable: false }));
    const stream = createReadStream(file, { fd });
    return found.isFile() ? whole(stream, file, found.size) : endless(stream);
  } catch (cause) {
    const facts = `file=${file} error=${(cause as NodeJS.ErrnoException).code}`;
    throw new ClorthoError('CLORTHO_NOT_FOUND', `the file cannot be read: ${facts}`, { cause });
  }
}

function endless(stream: Readable): Source {
  return { stream, total: undefined, bytesRead: () => 0 };
}

function whole(input: Readable, file: string, total: number): Source {
  let read = 0;
  async function* pieces(): AsyncGenerator<Buffer> {
    for await (const piece of input as AsyncIterable<Buffer>) {
      read += piece.length;
      yield piece;
    }
    if (read < total)
      throw new ClorthoError(
        'CLORTHO_CORRUPT',
        `the file shrank while it was read: file=${file} bytes=${read} had=${total}`,
      );
  }
  const stream = Readable.from(pieces(), { objectMode: false }).once('close', () => input.destroy());
  return { stream, total, bytesRead: () => read };
}
