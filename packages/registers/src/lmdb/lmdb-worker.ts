/**
 * The LMDB thread: opens the file and serves the requests of one store's thread.
 *
 * Loaded as a worker thread, from the built package. LMDB's write lock is shared with other processes and cannot be
 * waited for with a limit; here the wait holds up only lists and other swaps, for reads go another way then.
 *
 * Invariants:
 * - Every request is answered exactly once, unless the file cannot be opened, which ends the thread.
 */

import { dirname } from 'node:path';
import { type MessagePort, parentPort, workerData } from 'node:worker_threads';
import { checkMarker, closeDatabase, type Database, openDatabase } from './database.ts';
import { beforeExit } from './exit-guard.ts';
import {
  encodeFailure,
  freeLarge,
  GROUP_BEGUN,
  moveGroup,
  type NumberedRequest,
  type ThreadReply,
  type ThreadRequest,
  type ThreadResults,
  type ThreadStart,
} from './messages.ts';
import { readPage, readRegisters, swapGroup } from './transactions.ts';

await serve(parentPort as MessagePort, workerData as ThreadStart);

async function serve(port: MessagePort, { path, groupState, exitWords }: ThreadStart): Promise<void> {
  let database: Database;
  try {
    database = await beforeExit(exitWords, () => openDatabase(path));
  } catch (error) {
    const failure = encodeFailure(
      error,
      'CLORTHO_UNAVAILABLE',
      `cannot open registers: directory=${dirname(path)}`,
    );
    port.postMessage({ id: undefined, failure } satisfies ThreadReply);
    return;
  }
  const perform = async (request: ThreadRequest): Promise<ThreadResults[ThreadRequest['kind']]> => {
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
        return outcomes;
      }
      case 'close':
        await closeDatabase(database);
        port.close(); // Ends the thread, which is the answer.
        return null;
    }
  };
  const answer = async ({ id, request }: NumberedRequest): Promise<ThreadReply> => {
    try {
      return { id, result: await beforeExit(exitWords, () => perform(request)) };
    } catch (error) {
      return { id, failure: encodeFailure(error, 'CLORTHO_UNAVAILABLE', 'LMDB failed') };
    }
  };
  port.on('message', (message: NumberedRequest) => {
    answer(message).then(
      (reply) => port.postMessage(reply),
      () => port.close(),
    );
  });
}
