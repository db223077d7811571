/**
 * What a thread begins with: CommonJS, which imports the worker. Piscina would `require` that, and Node 20 aborts the whole process when a
 * thread is ended while it requires an ES module, as by a store that is closed right after its first merge was due.
 */

// Piscina waits for an export that is a promise.
module.exports = { mergeInWorker: import('./merge-worker.ts').then(({ mergeInWorker }) => mergeInWorker) };
