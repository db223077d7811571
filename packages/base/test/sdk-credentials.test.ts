import { expect, it } from 'vitest';
import { type Clock, credentialsOption, systemClock } from '../src/index.ts';

const KEY = { accessKeyId: 'KEY', secretAccessKey: 'secret' };

function lookUp(credentials: () => Promise<typeof KEY>, clock?: Clock): Promise<unknown> {
  return (credentialsOption(credentials, clock).credentials as () => Promise<unknown>)();
}

it('leaves out what is not given', async () => {
  expect(credentialsOption(undefined)).toStrictEqual({});
  expect(credentialsOption({ ...KEY, sessionToken: undefined })).toStrictEqual({ credentials: KEY });
  expect(await lookUp(async () => KEY)).toStrictEqual(KEY);
});

it('fails as the SDK does where a function fails, or never answers', async () => {
  const name = 'CredentialsProviderError';
  await expect(lookUp(() => Promise.reject(new Error('no')))).rejects.toMatchObject({ name, message: 'no' });
  const hasty: Clock = { ...systemClock, sleep: (_, signal) => systemClock.sleep(1, signal) };
  const hung = lookUp(() => new Promise(() => undefined), hasty);
  await expect(hung).rejects.toMatchObject({ name, message: expect.stringContaining('has not answered') });
});
