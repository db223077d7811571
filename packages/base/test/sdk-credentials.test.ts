import { expect, it } from 'vitest';
import { type Clock, credentialsOption, mayFindKeysSoon, systemClock } from '../src/index.ts';

const KEY = { accessKeyId: 'KEY', secretAccessKey: 'secret' };
const hasty: Clock = { ...systemClock, sleep: (_, signal) => systemClock.sleep(1, signal) };
const noChain = (): never => expect.unreachable();

function lookUp(credentials: () => Promise<typeof KEY>, clock?: Clock): Promise<unknown> {
  return (credentialsOption(credentials, noChain, clock).credentials as () => Promise<unknown>)();
}

it('leaves out what is not given', async () => {
  expect(credentialsOption({ ...KEY, sessionToken: undefined }, noChain)).toStrictEqual({ credentials: KEY });
  expect(await lookUp(async () => KEY)).toStrictEqual(KEY);
});

it('gives up a chain of the SDK that hangs, and asks a new one', async () => {
  const chains = [() => new Promise<never>(() => undefined), async () => KEY];
  const defaultProvider = () => chains.shift() as () => Promise<typeof KEY>;
  const ask = credentialsOption(undefined, async () => ({ defaultProvider }), hasty)
    .credentials as () => Promise<unknown>;
  await expect(ask()).rejects.toThrow('has not answered');
  expect(await ask()).toBe(KEY);
});

/** Returns what asks one of these chains after the other, a minute apart, by a clock whose sleeps take a hundredth. */
function askInTurn(...chains: (() => Promise<typeof KEY>)[]): () => Promise<unknown> {
  let nowMs = 0;
  const clock: Clock = {
    ...systemClock,
    monotonic: () => nowMs,
    sleep: (ms, signal) => systemClock.sleep(ms / 100, signal),
  };
  const defaultProvider = () => chains.shift() as () => Promise<typeof KEY>;
  const { credentials } = credentialsOption(undefined, async () => ({ defaultProvider }), clock);
  return () => {
    nowMs += 60_000;
    return (credentials as () => Promise<unknown>)();
  };
}

it.each([
  ['CREDENTIALS_HTTP', KEY],
  ['CREDENTIALS_PROCESS', 'given up'],
])('asks an agent again that does not answer, and no other source: %s', async (source, outcome) => {
  const ended = { ...KEY, expiration: new Date(0), $source: { [source]: '' } };
  const ask = askInTurn(
    async () => ended,
    () => new Promise(() => undefined),
    async () => KEY,
  );
  await ask();
  expect(await ask().catch(() => 'given up')).toBe(outcome);
});

it('takes the key of a slow agent that refuses to be asked twice', async () => {
  let answer: (key: typeof KEY) => void;
  const ask = askInTurn(
    async () => ({ ...KEY, expiration: new Date(0), $source: { CREDENTIALS_HTTP: '' } }),
    () => new Promise((resolve) => (answer = resolve)),
    async () => {
      setImmediate(answer, KEY);
      throw new Error('busy');
    },
  );
  await ask();
  expect(await ask()).toBe(KEY);
});

it('expects a source back that has had keys, and none that never had', async () => {
  const none = () => Promise.reject(new Error('Could not load credentials from any providers'));
  const ask = askInTurn(none, async () => ({ ...KEY, expiration: new Date(0) }), none);
  expect(await ask().catch(mayFindKeysSoon)).toBe(false);
  await ask();
  expect(await ask().catch(mayFindKeysSoon)).toBe(true);
});

it('takes a key that comes late, and uses it for a while although it seems to have ended', async () => {
  const answers: ((key: typeof KEY) => void)[] = [];
  const source = () => new Promise<typeof KEY>((resolve) => answers.push(resolve));
  const ask = credentialsOption(source, noChain, { ...hasty, monotonic: () => 0 })
    .credentials as () => Promise<unknown>;
  await expect(ask()).rejects.toThrow('has not answered');
  const second = ask();
  const ended = { ...KEY, expiration: new Date(0) };
  answers[0]?.(ended);
  expect([await second, await ask(), answers.length]).toEqual([ended, ended, 2]);
});

it.each([true, false])(
  'uses a key to its end, and looks for the next one now and then: found=%s',
  async (isFound) => {
    let nowMs = 0;
    const clock: Clock = { ...systemClock, now: () => nowMs * 1000, monotonic: () => nowMs };
    const looks: number[] = [];
    const source = async () => {
      looks.push(nowMs);
      if (nowMs === 0 || (isFound && nowMs === 15_000))
        return { ...KEY, expiration: new Date(nowMs + 30_000) };
      throw new Error('down');
    };
    const ask = credentialsOption(source, noChain, clock).credentials as () => Promise<unknown>;
    for (; nowMs < 20_000; nowMs += 1000) {
      expect(await Promise.all([ask(), ask()])).toMatchObject([KEY, KEY]);
      await systemClock.sleep(0);
    }
    expect(looks).toEqual([0, 5000, 10_000, 15_000]);
    if (isFound) expect(await ask()).toMatchObject({ expiration: new Date(45_000) });
    else await expect(ask()).rejects.toThrow('down');
  },
);

it('fails as the SDK does where a function fails, or never answers', async () => {
  const name = 'CredentialsProviderError';
  await expect(lookUp(() => Promise.reject(new Error('no')))).rejects.toMatchObject({ name, message: 'no' });
  const hung = lookUp(() => new Promise(() => undefined), hasty);
  await expect(hung).rejects.toMatchObject({ name, message: expect.stringContaining('has not answered') });
});
