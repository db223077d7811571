/**
 * A bounded queue in front of the disk: whoever fetched a page never waits for it to be written.
 *
 *     offer --> [ page | page | page ] --two at a time--> store.write
 *        '--full, or writes stopped: not kept
 *
 * Invariants:
 * - The bytes of pages that wait or are being written stay within `queueBytesMax`, and the memory that they are views of within twice that,
 *   unless it is one piece.
 * - A page is in the queue once; as long as it is, `find` has its bytes.
 * - A page whose object was forgotten meanwhile is not kept.
 */
import { type Limiter, limiter } from '@clortho/base';
import type { Missed, PageKey } from './page-key.ts';
import type { PageStore } from './page-store.ts';

/** Two keep a disk busy, and leave threads to those who read. */
const WRITES_MAX = 2;

interface Waiting {
  readonly payload: Uint8Array;
  readonly isKept: Promise<boolean>;
}

/** See the module. */
export interface PageWriter {
  /** How many bytes wait or are being written. */
  readonly queuedBytes: number;
  /** How many pages found the queue full. */
  readonly overflows: number;
  /** Returns the bytes of a page that is not written yet. */
  find(key: PageKey): Uint8Array | undefined;
  /** Queues a page, whose bytes must not change any more, and resolves to whether it was kept; `missed` as for the store. */
  offer(key: PageKey, payload: Uint8Array, missed?: Missed): Promise<boolean>;
  /** Keeps none of these pages that is in the queue; without keys, none at all. */
  forget(keys?: readonly PageKey[]): void;
  /** Resolves once nothing that is in the queue at the time of the call is any more. */
  settled(): Promise<void>;
}

/** Returns an empty queue. */
export function pageWriter(store: PageStore, queueBytesMax: number): PageWriter {
  const queue = new Map<string, Waiting>();
  const places: Limiter = limiter(WRITES_MAX);
  let queuedBytes = 0;
  let overflows = 0;
  /** The memory behind pages that are views of it, and how many are. */
  const held = new Map<ArrayBufferLike, number>();
  let heldBytes = 0;

  const hold = ({ buffer }: Uint8Array): void => {
    const views = held.get(buffer) ?? 0;
    if (views === 0) heldBytes += buffer.byteLength;
    held.set(buffer, views + 1);
  };
  const release = ({ buffer }: Uint8Array): void => {
    const views = held.get(buffer) as number;
    if (views > 1) held.set(buffer, views - 1);
    else if (held.delete(buffer)) heldBytes -= buffer.byteLength;
  };

  /** A page may be a view of a whole file, which lives as long as it does. */
  const hasRoomFor = ({ buffer, length }: Uint8Array): boolean => {
    if (queuedBytes + length > queueBytesMax) return false;
    return held.size === 0 || held.has(buffer) || heldBytes + buffer.byteLength <= 2 * queueBytesMax;
  };

  const start = (key: PageKey, payload: Uint8Array, missed: Missed | undefined): Waiting => {
    hold(payload);
    const isWanted = (): boolean => queue.get(key.id) === waiting;
    const write = async (): Promise<boolean> => {
      try {
        return await places.run(async () => isWanted() && store.write(key, payload, missed, isWanted));
      } finally {
        queuedBytes -= payload.length;
        release(payload);
        if (isWanted()) queue.delete(key.id);
      }
    };
    queuedBytes += payload.length;
    const waiting: Waiting = { payload, isKept: write() };
    return waiting;
  };

  return {
    get queuedBytes() {
      return queuedBytes;
    },
    get overflows() {
      return overflows;
    },
    find: (key) => queue.get(key.id)?.payload,
    async offer(key, payload, missed) {
      const present = queue.get(key.id);
      if (present !== undefined) return present.isKept;
      if (!hasRoomFor(payload)) {
        overflows += 1;
        return false;
      }
      const waiting = start(key, payload, missed);
      queue.set(key.id, waiting);
      return waiting.isKept;
    },
    forget(keys) {
      if (keys === undefined) queue.clear();
      else for (const { id } of keys) queue.delete(id);
    },
    async settled() {
      await Promise.all([...queue.values()].map(({ isKept }) => isKept));
    },
  };
}
