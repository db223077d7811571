/** Swaps in DIRECTORY, and ends in the middle of it: by `exit` or by `throw`, with the code 7. */
import { lmdbRegisterStore } from '../../dist/linked/index.js';

const [, , directory, how] = process.argv;
const store = await lmdbRegisterStore(directory, { create: true });
const swap = (key) => store.compareAndSwap([{ key, expect: 0, value: new Uint8Array(200_000) }]);
await swap('first');
const swaps = Array.from({ length: 200 }, (_, number) => swap(`key/${number}`));
process.on('exit', () => {
  process.exitCode = 7;
});
setTimeout(() => {
  if (how === 'exit') process.exit();
  throw new Error('a bug of the application');
}, 15);
await Promise.all(swaps);
