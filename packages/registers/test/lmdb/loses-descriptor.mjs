/**
 * Opens DIRECTORY and takes a descriptor away from its LMDB thread, on Linux: with HOW `meta` the page that decides a commit goes to a full
 * device, with `close` the commit mark cannot be closed. Prints what the calls after that come to.
 */
import { closeSync, constants, openSync, readdirSync, readFileSync, readlinkSync } from 'node:fs';
import { lmdbRegisterStore } from '../../dist/linked/index.js';

const [, , directory, how] = process.argv;
const swap = (store, expect) =>
  store.compareAndSwap([{ key: 'k', expect, value: new Uint8Array(3) }]).then(
    ({ applied }) => applied,
    ({ code }) => code,
  );

function descriptorOf(name, flags) {
  const found = readdirSync('/proc/self/fd').find((number) => {
    try {
      const [, octal] = /flags:\s*(\d+)/.exec(readFileSync(`/proc/self/fdinfo/${number}`, 'utf8'));
      return (
        readlinkSync(`/proc/self/fd/${number}`).endsWith(name) &&
        (Number.parseInt(octal, 8) & flags) === flags
      );
    } catch {
      return false; // That of the listing.
    }
  });
  return Number(found);
}

const store = await lmdbRegisterStore(directory, { create: true });
const told = [await swap(store, 0)];
if (how === 'meta') {
  const descriptor = descriptorOf('registers.mdb', constants.O_DSYNC);
  closeSync(descriptor);
  // The lowest that is free is given out.
  while (openSync('/dev/full', 'w') < descriptor);
  told.push(await swap(store, 1), (await store.read(['k']))[0].version, await swap(store, 1));
} else closeSync(descriptorOf('registers.commit', constants.O_WRONLY));
await store.close();
const again = await lmdbRegisterStore(directory);
told.push((await again.read(['k']))[0].version);
await again.close();
process.stdout.write(told.join(' '));
