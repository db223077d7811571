/** Reads FILE as the registers do, and is killed while it has the snapshot. */
import { open } from 'lmdb';

const data = open({ path: process.argv[2], noSubdir: true, keyEncoding: 'binary', overlappingSync: false });
data.get(new Uint8Array([1, 0x7a]));
process.kill(process.pid, 'SIGKILL');
