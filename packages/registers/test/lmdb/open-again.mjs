/** Opens and closes the registers of DIRECTORY again and again, until it is killed. */
import { lmdbRegisterStore } from '../../dist/linked/index.js';

const [, , directory] = process.argv;
for (;;) {
  const store = await lmdbRegisterStore(directory);
  await store.close();
}
