/** Swaps in DIRECTORY until the file may grow no more, and prints what the store said and has. */
import { lmdbRegisterStore } from '../../dist/linked/index.js';

const store = await lmdbRegisterStore(process.argv[2], { create: true });
let done = 0;
try {
  for (; done < 1000; done += 1)
    await store.compareAndSwap([{ key: `key/${done}`, expect: 0, value: new Uint8Array(100_000) }]);
} catch ({ code }) {
  const found = await store.read([`key/${done - 1}`, `key/${done}`]);
  process.stdout.write(JSON.stringify({ code, versions: found.map((register) => register?.version ?? 0) }));
}
await store.close();
