/**
 * Bytes of one file: written durably, read in ranges.
 *
 * A `FileHandle` of `node:fs/promises` costs more than the calls it makes: every step of a small write is handed to
 * a thread and back. Here the steps that only touch memory (write of a small file into the page cache, close)
 * run at once, about 10 us each. Those that wait for the disk go to a thread.
 *
 * Invariants:
 * - No step on the caller's thread moves more than {@link INLINE_BYTES_MAX} bytes or waits for the disk to be written.
 * - A file that is written is closed on every path.
 */
import { close, closeSync, fstatSync, read, write, writeSync } from 'node:fs';
import { promisify } from 'node:util';
import { ClorthoError, FLUSH_BYTES_MAX, flushFile, unfilledMemory } from '@clortho/base';
import { ReadBatches } from './read-batches.ts';

/** More bytes than this are written on a thread: copying them would hold up the caller. */
const INLINE_BYTES_MAX = 256 * 1024;

/** The system takes no more than 2 GiB in one call. */
const PART_BYTES_MAX = 2 ** 30;

const closeFile = promisify(close);
/** Of all stores: they share the threads. */
const batches = new ReadBatches();

/** Writes `bytes` to an empty file and closes it; on disk when it resolves. */
export async function writeDurably(
  descriptor: number,
  bytes: Uint8Array,
  flushPart: (descriptor: number) => Promise<void> = flushFile,
): Promise<void> {
  const isSmall = bytes.length <= INLINE_BYTES_MAX;
  let isFlushed = false;
  try {
    let written = 0;
    do {
      const end = Math.min(bytes.length, written + FLUSH_BYTES_MAX);
      while (written < end) {
        written += isSmall
          ? writeSync(descriptor, bytes, written, end - written)
          : await writePart(descriptor, bytes, written, end);
      }
      await flushPart(descriptor);
    } while (written < bytes.length);
    isFlushed = true;
  } finally {
    if (isSmall || isFlushed) closeSync(descriptor);
    else await closeFile(descriptor);
  }
}

/**
 * Makes durable what others have written to an open file, and closes it.
 *
 * @throws {ClorthoError} `CLORTHO_CORRUPT` unless that is so many bytes; what the system throws.
 */
export async function flushWritten(
  { path, descriptor }: { readonly path: string; readonly descriptor: number },
  bytes: number,
): Promise<void> {
  try {
    await flushFile(descriptor);
    const { size } = fstatSync(descriptor);
    if (size !== bytes)
      throw new ClorthoError(
        'CLORTHO_CORRUPT',
        `a draft has other bytes than is said: path=${path} bytes=${size} said=${bytes}`,
      );
  } catch (error) {
    await closeFile(descriptor);
    throw error;
  }
  closeSync(descriptor);
}

/**
 * Returns the bytes `[start, end)` of an open file, in memory of their own, or of `allocate`.
 *
 * @throws {ClorthoError} `CLORTHO_CORRUPT` if the file ends before; what the system throws.
 */
export async function readRange(
  { path, descriptor }: { readonly path: string; readonly descriptor: number },
  start: number,
  end: number,
  allocate?: (bytes: number) => Uint8Array,
): Promise<Uint8Array> {
  const bytes = allocate?.(end - start) ?? new Uint8Array(unfilledMemory(end - start));
  const batch = batches.enter();
  try {
    if (batch !== undefined) await batch;
    for (let filled = 0; filled < bytes.length;) {
      const bytesRead = await readPart(descriptor, bytes, filled, start + filled);
      if (bytesRead === 0)
        throw new ClorthoError('CLORTHO_CORRUPT', `blob shrank while it was read: path=${path} end=${end}`);
      filled += bytesRead;
    }
    return bytes;
  } finally {
    batches.leave();
  }
}

function writePart(descriptor: number, bytes: Uint8Array, start: number, end: number): Promise<number> {
  return new Promise((resolve, reject) => {
    write(descriptor, bytes, start, end - start, null, (error, written) => {
      if (error) reject(error);
      else resolve(written);
    });
  });
}

function readPart(descriptor: number, bytes: Uint8Array, start: number, position: number): Promise<number> {
  return new Promise((resolve, reject) => {
    const length = Math.min(bytes.length - start, PART_BYTES_MAX);
    read(descriptor, bytes, start, length, position, (error, bytesRead) => {
      if (error) reject(error);
      else resolve(bytesRead);
    });
  });
}
