/**
 * An instance of the module in which blocks are encoded, by one merge or one encoder at a time, and what it tells of them.
 *
 * Invariants:
 * - Views are valid until the next call of the module. After one that may let the memory grow, {@link BlockWorkshop.look} comes first.
 */
import { type Blank, blankOf } from '@clortho/base';
import { type Assembly, type AssemblyFunctions, newAssembly } from './assembly.ts';

/** Rows as they are to be stored. Bytes are views. */
export interface EncodedBlock {
  readonly payload: Uint8Array;
  readonly isCompressed: boolean;
  readonly rawBytes: number;
  readonly rows: number;
  readonly deletes: number;
  readonly merges: number;
  /** The bytes of keys and values. */
  readonly rowBytes: number;
  readonly firstKey: Uint8Array;
  readonly lastKey: Uint8Array;
  readonly firstTimestamp: number;
  readonly minTimestamp: number;
  readonly maxTimestamp: number;
  readonly minEnd: number;
  readonly maxEnd: number;
  /** The hashes of the keys that no block before had, low half and high half in turn. */
  readonly hashes: Uint32Array;
}

/** The largest `blockBytes`: the columns of a block in progress are laid out for as many rows as it may have. */
export const ENCODED_BLOCK_BYTES_MAX: number = 1024 * 1024;

const FACTS = 19;
const MEMORY_BYTES = 4 * 1024 * 1024;
/** One that is dropped is garbage that V8 collects at once, everything else with it. What nobody wrote to is no memory. */
const MEMORY_BYTES_KEPT = 96 * 1024 * 1024;
const SPARE_MAX = 3;
/** Instances whose work is over, for that to come. */
const spare: Assembly[] = [];

/** See the module. */
export class BlockWorkshop {
  static #blank: Blank;
  readonly functions: AssemblyFunctions;
  /** All of the memory. */
  bytes: Uint8Array = new Uint8Array(0);
  /** What the module told last, by number. */
  #facts: Float64Array = new Float64Array(0);
  readonly #assembly: Assembly;
  #isReleased = false;

  private constructor(assembly: Assembly) {
    if (!BlockWorkshop.#blank) BlockWorkshop.#blank = blankOf(BlockWorkshop, this);
    this.#assembly = assembly;
    this.functions = assembly.functions;
  }

  /** Returns one that nobody else uses; `undefined` on a runtime without WebAssembly, or without room for its memory. */
  static take(): BlockWorkshop | undefined {
    const assembly = spare.pop() ?? newAssembly(MEMORY_BYTES);
    return assembly && new BlockWorkshop(assembly);
  }

  /** Takes views, once the work has begun, and new ones if the memory has grown: that empties them. */
  look(): void {
    if (this.bytes.length > 0) return;
    const { buffer } = this.#assembly.memory;
    this.bytes = new Uint8Array(buffer);
    this.#facts = new Float64Array(buffer, this.functions.facts.value >>> 0, FACTS);
  }

  /** The block that was encoded last. */
  get block(): EncodedBlock {
    const { bytes } = this;
    const facts = this.#facts;
    // Places and counts as integers: doubles would be boxed, and take the slow way into views.
    const at = (fact: number): number => (facts[fact] as number) >>> 0;
    const keys = at(7);
    return {
      payload: bytes.subarray(at(0), at(0) + at(1)),
      isCompressed: at(2) === 1,
      rawBytes: at(3),
      rows: at(4),
      deletes: at(5),
      merges: at(18),
      rowBytes: at(6),
      firstKey: bytes.subarray(keys, keys + at(8)),
      lastKey: bytes.subarray(keys + at(9), keys + at(10)),
      firstTimestamp: facts[11] as number,
      minTimestamp: facts[12] as number,
      maxTimestamp: facts[13] as number,
      minEnd: facts[14] as number,
      maxEnd: facts[15] as number,
      hashes: new Uint32Array(bytes.buffer, at(16), 2 * at(17)),
    };
  }

  /** Gives up the memory. The workshop must not be used afterwards. Idempotent. */
  release(): void {
    if (this.#isReleased) return;
    this.#isReleased = true;
    const isKept = spare.length < SPARE_MAX && this.#assembly.memory.buffer.byteLength <= MEMORY_BYTES_KEPT;
    if (isKept) spare.push(this.#assembly);
  }
}
