/**
 * The LMDB thread: opens the file and serves the requests of one store's thread.
 *
 * Loaded as a worker thread, from the built package. LMDB's write lock is shared with other processes and cannot be
 * waited for with a limit; here the wait holds up only lists and other swaps, for reads go another way then.
 *
 * Invariants:
 * - Requests are answered one after the other, each exactly once, unless the file cannot be opened at the start, which ends the thread.
 * - After a commit of unknown outcome the file is opened anew: where the page that decides was not written, LMDB refuses all that follows.
 */

import { dirname } from 'node:path';
import { type MessagePort, parentPort, workerData } from 'node:worker_threads';
import { limiter } from '@clortho/base';
import { checkMarker, closeDatabase, type Database, openDatabase } from './database.ts';
import { beforeExit } from './exit-guard.ts';
import {
  encodeFailure,
  freeLarge,
  GROUP_BEGUN,
  moveGroup,
  type NumberedRequest,
  type SwapOutcome,
  type ThreadReply,
  type ThreadRequest,
  type ThreadResults,
  type ThreadStart,
} from './messages.ts';
import { readPage, readRegisters, swapGroup } from './transactions.ts';

await serve(parentPort as MessagePort, workerData as ThreadStart);

async function serve(port: MessagePort, { path, groupState, exitWords }: ThreadStart): Promise<void> {
  let opened: Database | undefined;
  try {
    opened = await beforeExit(exitWords, () => openDatabase(path));
  } catch (error) {
    const failure = encodeFailure(
      error,
      'CLORTHO_UNAVAILABLE',
      `cannot open registers: directory=${dirname(path)}`,
    );
    port.postMessage({ id: undefined, failure } satisfies ThreadReply);
    return;
  }
  const close = async (): Promise<void> => {
    const closing = opened;
    opened = undefined;
    if (closing !== undefined) await closeDatabase(closing);
  };
  const perform = async (request: ThreadRequest): Promise<ThreadResults[ThreadRequest['kind']]> => {
    if (request.kind === 'close') {
      await close().finally(() => port.close()); // Ends the thread, which is the answer.
      return null;
    }
    opened ??= await openDatabase(path);
    const database = opened;
    switch (request.kind) {
      case 'prepare':
        await checkMarker(database, path, request.create);
        return null;
      case 'read':
        return readRegisters(database, request.keys);
      case 'page':
        return readPage(database, request.prefix, request.after);
      case 'swap': {
        const outcomes = swapGroup(database, request.swaps, () => moveGroup(groupState, GROUP_BEGUN));
        freeLarge(request.swaps.flat().map(({ value }) => value));
        if (outcomes?.some(isUnknown) === true) await close();
        return outcomes;
      }
    }
  };
  const answer = async ({ id, request }: NumberedRequest): Promise<ThreadReply> => {
    try {
      return { id, result: await beforeExit(exitWords, () => perform(request)) };
    } catch (error) {
      return { id, failure: encodeFailure(error, 'CLORTHO_UNAVAILABLE', 'LMDB failed') };
    }
  };
  const inOrder = limiter(1);
  port.on('message', (message: NumberedRequest) => {
    inOrder
      .run(() => answer(message))
      .then(
        (reply) => port.postMessage(reply),
        () => port.close(),
      );
  });
}

function isUnknown(outcome: SwapOutcome): boolean {
  return 'failure' in outcome && outcome.failure.code === 'CLORTHO_OUTCOME_UNKNOWN';
}
