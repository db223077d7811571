/** Prints how many bytes of old space an `arrayOfLength` takes after hundreds that lasted. Run with `--expose-gc` and little new space. */
import { arrayOfLength } from '@clortho/base';
import { leastOldBytesPerCall } from './old-space.js';

const held = [];
for (let round = 0; round < 5; round += 1) {
  for (let count = 0; count < 500; count += 1) held.push(arrayOfLength(2));
  globalThis.gc({ type: 'minor' });
  held.length = 0;
}
const hold = (number) => {
  held[0] = arrayOfLength(1 + (number % 3));
  held[0][0] = { number };
};
process.stdout.write(`${await leastOldBytesPerCall(hold)}\n`);
