/**
 * An instance of the module for work that is done in one go: bytes are copied in, one function runs, and bytes are copied out.
 *
 * Invariants:
 * - What is in its memory stays until the next {@link scratchOf} on this thread, and no longer.
 */
import { type AssemblyFunctions, newAssembly } from './assembly.ts';

/** An instance of the module and its memory. */
export interface Scratch {
  readonly functions: AssemblyFunctions;
  readonly bytes: Uint8Array;
}

/** Larger work is done in pieces, or without it: the memory is kept. */
const BYTES_MAX = 4 * 1024 * 1024;
/** What a block of the usual size needs. */
const BYTES_MIN = 256 * 1024;

let kept: Scratch | undefined;

/** Returns one with at least so many bytes; `undefined` for more than 4 MiB, and on a runtime without WebAssembly or without room for it. */
export function scratchOf(bytes: number): Scratch | undefined {
  if (kept !== undefined && bytes <= kept.bytes.length) return kept;
  if (bytes > BYTES_MAX) return undefined;
  const assembly = newAssembly(Math.max(BYTES_MIN, 2 ** Math.ceil(Math.log2(bytes))));
  if (assembly === undefined) return undefined;
  kept = { functions: assembly.functions, bytes: new Uint8Array(assembly.memory.buffer) };
  return kept;
}
