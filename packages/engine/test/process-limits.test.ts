/** Stores in processes with few descriptors or addresses. */
import { execFile } from 'node:child_process';
import { mkdtemp, rm } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { promisify } from 'node:util';
import { THREAD_CODE_MIB } from '@clortho/base';
import { startS3Server } from '@clortho/testkit';
import { describe, expect, it, onTestFinished } from 'vitest';

const ENGINE = new URL('../dist/linked/index.js', import.meta.url).href;

/** Returns all that a script prints under a limit of `ulimit`. */
async function printedUnder(limit: string, script: string): Promise<string> {
  const cwd = await mkdtemp(join(tmpdir(), 'clortho-limits-'));
  onTestFinished(() => rm(cwd, { recursive: true }));
  const main = `import(${JSON.stringify(ENGINE)}).then(async ({ open }) => { ${script} })`;
  const command = ['-c', `ulimit ${limit} && exec "$@"`, 'sh', process.execPath, '-e', main];
  // Each arena of the C library reserves 64 MiB, and their number grows with that of the cores.
  const { stdout, stderr } = await promisify(execFile)('sh', command, {
    cwd,
    env: { MALLOC_ARENA_MAX: '2' },
  });
  return (stdout + stderr).trim();
}

const ADDRESSES_MIB = `/VmSize:\\s+(\\d+)/.exec(fs.readFileSync('/proc/self/status', 'utf8'))[1] >> 10`;

/** Returns the addresses of Node with two threads that do nothing: 800 MiB in version 20, 1,800 in 26. */
async function bareMiB(): Promise<number> {
  const script = `
    for (let thread = 0; thread < 2; thread += 1) {
      const options = { eval: true, resourceLimits: { codeRangeSizeMb: ${THREAD_CODE_MIB} } };
      await events.once(new worker_threads.Worker('setInterval(() => {}, 1000)', options), 'online');
    }
    console.log(${ADDRESSES_MIB});
    process.exit();`;
  return Number(await printedUnder('-c 0', script));
}

/** Writes and merges with so many more addresses than that, and returns how many of them it takes. */
async function takenOf(moreMiB: number): Promise<number> {
  const bare = await bareMiB();
  const script = `
    const store = await open('file:store', { tuning: { threads: 1 } });
    for (let round = 0; round < 20; round += 1)
      await store.write(Array.from({ length: 5000 }, (_, row) => ({ type: 'put', key: row + '/' + round, value: 'v' + row })));
    await store.compact();
    assert.equal((await store.stats()).compaction.failures, 0);
    console.log(${ADDRESSES_MIB});
    await store.close();`;
  const printed = await printedUnder(`-v ${1024 * (bare + moreMiB)}`, script);
  expect(printed).toMatch(/^\d+$/);
  return Number(printed) - bare;
}

describe.runIf(process.platform === 'linux')('a store in a folder', () => {
  // A memory of WebAssembly would fit into the larger ones, and leave too little for the next thread: V8 ends the process then.
  it.each([384, 1024, 4096, 10_240, 16_384])(
    'writes and merges with %i MiB of addresses to spare, and takes a few hundred',
    async (moreMiB) => expect(await takenOf(moreMiB)).toBeLessThan(384),
  );

  it('takes memories of WebAssembly where there are more, and leaves enough for another', async () => {
    const taken = await takenOf(32 * 1024);
    expect(taken).toBeGreaterThan(4 * 1024);
    expect(taken).toBeLessThan(22 * 1024);
  });

  it('loses no descriptors by writes that find too few for its thread', async () => {
    const script = `
      const count = () => fs.readdirSync('/proc/self/fd').length;
      await (await open('file:store')).close();
      const before = count();
      const store = await open('file:store');
      for (let round = 0; round < 30; round += 1) {
        const held = Array.from({ length: 254 - count() }, () => fs.openSync('/dev/null'));
        await store.put('k', 'v').catch(({ code }) => assert.equal(code, 'CLORTHO_UNAVAILABLE'));
        for (const descriptor of held) fs.closeSync(descriptor);
      }
      await store.put('k', 'v');
      await store.close();
      console.log(count() - before);`;
    expect(await printedUnder('-n 256', script)).toBe('0');
  });
});

describe.runIf(process.platform === 'linux')('after a moment without descriptors', () => {
  /** Prints what `attempt` comes to afterwards. */
  const twice = `
    await (await open('memory:')).close();
    const held = [];
    assert.throws(() => { for (;;) held.push(fs.openSync('/dev/null')); });
    await assert.rejects(attempt(), { code: 'CLORTHO_UNAVAILABLE' });
    for (const descriptor of held) fs.closeSync(descriptor);
    console.log(await attempt().then((store) => store.close().then(() => 'opened'), ({ message }) => message));`;

  it('the module of an operator is loaded', async () => {
    const script = `
      fs.writeFileSync('last.mjs', 'export const last = (older, newer) => newer;');
      const merge = { module: path.resolve('last.mjs'), export: 'last', name: 'last', version: 1 };
      const attempt = () => open('memory:', { families: { default: { merge } } });`;
    expect(await printedUnder('-n 256', script + twice)).toBe('opened');
  });

  it('the SDK is loaded', async () => {
    const server = await startS3Server();
    onTestFinished(() => server.close());
    const { endpoint: s3Endpoint, accessKeyId, secretAccessKey } = server;
    const aws = { s3Endpoint, region: 'us-east-1', credentials: { accessKeyId, secretAccessKey } };
    const script = `const attempt = () => open('s3://missing/store', ${JSON.stringify({ aws })});`;
    await printedUnder('-n 256', script + twice);
    expect(server.counters.requests).toBeGreaterThan(0);
  });
});
