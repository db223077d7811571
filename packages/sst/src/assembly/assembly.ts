/**
 * The WebAssembly of this package: what `assembly/` exports, compiled once and instantiated with a memory at a time.
 *
 * Invariants:
 * - An array over a memory is empty once that memory has grown: whoever calls what may let it grow takes a new one.
 */
import { addressesLeft } from '@clortho/base';
import { MODULE } from './module.ts';

/** What the module exports. Places in its memory and lengths are in bytes; the sources in `assembly/` say what each does. */
export interface AssemblyFunctions {
  compress(from: number, length: number, to: number): number;
  decompress(from: number, length: number, to: number, room: number): number;
  decompressSome(from: number, length: number, to: number, room: number, before: number): void;
  shortenMessage(from: number, length: number, seed: number): number;
  addToFilter(filter: number, lines: number, pairs: number, count: number): void;
  sortWindows(starts: number, count: number, length: number, digitMask: number): number;
  begin(lanes: number, blockBytes: number, packs: boolean, into: number, timestampMin: number): void;
  beginRetention(horizon: number, newestHorizon: number, ttl: number, versions: number, pins: number): number;
  beginRangeDeletes(at: number, timestamps: number, bounds: number): void;
  beginStreams(windows: number): number;
  roomForFence(length: number): number;
  roomForBlock(lane: number, length: number, rawBytes: number, isCompressed: boolean): number;
  roomForBytes(length: number): number;
  enter(
    lane: number,
    length: number,
    rawBytes: number,
    isCompressed: boolean,
    timestamp: number,
    lower: number,
    lowerLength: number,
    upper: number,
    upperLength: number,
  ): number;
  keyAt(lane: number): number;
  keyLengthAt(lane: number): number;
  timestampAt(lane: number): number;
  finishLane(lane: number): void;
  endFile(stream: number): void;
  beginFile(stream: number): void;
  winner(): number;
  run(): number;
  beginSlices(slices: number, bytes: number, blockBytes: number, packs: boolean): number;
  encodeSlices(from: number, to: number): number;
  readonly lastFrom: { readonly value: number };
  readonly lastTo: { readonly value: number };
  readonly rowsLeft: { readonly value: number };
  readonly stoppedStream: { readonly value: number };
  readonly facts: { readonly value: number };
}

/** Memory of an instance. */
export interface AssemblyMemory {
  readonly buffer: ArrayBuffer;
}

/** An instance of the module. */
export interface Assembly {
  readonly functions: AssemblyFunctions;
  readonly memory: AssemblyMemory;
}

/** The part of WebAssembly that is used here: the types of Node leave it out. */
interface WebAssemblyGlobal {
  readonly Memory: new (size: { initial: number }) => AssemblyMemory;
  readonly Module: new (bytes: Uint8Array) => object;
  readonly Instance: new (
    module: object,
    imports: { env: { memory: AssemblyMemory } },
  ) => { readonly exports: AssemblyFunctions };
}

const PAGE_BYTES = 64 * 1024;
/**
 * A memory reserves up to 10 GiB of addresses, however small it is, and all whole GiB that it finds where that is too much. Enough is left for
 * another one, which `fetch` needs, and for threads and heaps: V8 ends a process that has none for them.
 */
const ADDRESSES_MIN = (10 + 10 + 2) * 2 ** 30;

const { WebAssembly: assembly } = globalThis as { WebAssembly?: WebAssemblyGlobal };
const module = assembly === undefined ? undefined : new assembly.Module(Buffer.from(MODULE, 'base64'));

/** Once there were too few, nobody asks again: that reads files, and V8 collects all garbage before it refuses. */
let areAddressesLeft = true;

/** Returns a new instance with at least `bytes` of memory; `undefined` on a runtime without WebAssembly (`--jitless`) or without room for it. */
export function newAssembly(bytes: number): Assembly | undefined {
  if (assembly === undefined || module === undefined) return undefined;
  areAddressesLeft &&= addressesLeft() >= ADDRESSES_MIN;
  if (!areAddressesLeft) return undefined;
  try {
    const memory = new assembly.Memory({ initial: Math.ceil(bytes / PAGE_BYTES) });
    return { functions: new assembly.Instance(module, { env: { memory } }).exports, memory };
  } catch (error) {
    if (!(error instanceof RangeError)) throw error;
    areAddressesLeft = false;
    return undefined;
  }
}
