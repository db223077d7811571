/** Keys that the SDK finds by itself: in a file that is replaced, or from services that fail. */
import { once } from 'node:events';
import { mkdtemp, rm, writeFile } from 'node:fs/promises';
import { createServer, type RequestListener } from 'node:http';
import type { AddressInfo } from 'node:net';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { createBucket, s3ObjectStore } from '@clortho/object-store';
import { createTable, dynamoDbRegisterStore, s3RegisterStore } from '@clortho/registers';
import { startDynamoDbServer, startS3Server } from '@clortho/testkit';
import { describe, expect, it, onTestFinished, vi } from 'vitest';
import { codeOf } from './support/answers.ts';

const FIRST = { accessKeyId: 'FIRSTKEY', secretAccessKey: 'first-secret' };
const SECOND = { accessKeyId: 'SECONDKEY', secretAccessKey: 'second-secret' };
const BACKENDS = ['objects', 'registers in S3', 'registers in DynamoDB'] as const;
const value = new Uint8Array(1);

/** Returns a backend without keys, in an environment that has none but those that are put into `file`. */
async function scene(backend: (typeof BACKENDS)[number]) {
  const directory = await mkdtemp(join(tmpdir(), 'clortho-keys-'));
  const file = join(directory, 'keys');
  for (const name of Object.keys(process.env)) if (/^AWS_(?!SDK_)/.test(name)) vi.stubEnv(name, undefined);
  vi.stubEnv('AWS_EC2_METADATA_DISABLED', 'true');
  vi.stubEnv('AWS_CONFIG_FILE', join(directory, 'config'));
  vi.stubEnv('AWS_SHARED_CREDENTIALS_FILE', file);
  const isTable = backend === 'registers in DynamoDB';
  const server = await (isTable ? startDynamoDbServer : startS3Server)(FIRST);
  const options = {
    bucket: 'bucket',
    table: 'table',
    namespace: 'n',
    endpoint: server.endpoint,
    retry: { attemptsMax: 3, delayMs: 1, delayMsMax: 1, elapsedMsMax: 60_000 },
  };
  const configure = (region: string): Promise<void> =>
    writeFile(join(directory, 'config'), `[default]\nregion=${region}\n`);
  await configure(server.region);
  await (isTable ? createTable : createBucket)({ ...options, credentials: FIRST });
  const store = (backend === 'objects' ? s3ObjectStore : isTable ? dynamoDbRegisterStore : s3RegisterStore)(
    options,
  );
  onTestFinished(async () => {
    vi.unstubAllEnvs();
    await Promise.all([store.close(), server.close(), rm(directory, { recursive: true })]);
  });
  const write = (key: string, signal?: AbortSignal): Promise<string> =>
    codeOf(() =>
      'put' in store
        ? store.put(key, value, { ifAbsent: true, signal })
        : store.compareAndSwap([{ key, expect: 0, value }], { signal }),
    );
  const keep = ({ accessKeyId, secretAccessKey }: typeof FIRST): Promise<void> =>
    writeFile(
      file,
      `[default]\naws_access_key_id=${accessKeyId}\naws_secret_access_key=${secretAccessKey}\n`,
    );
  return {
    server,
    file,
    write,
    keep,
    configure,
    expired: isTable ? 'ExpiredTokenException' : 'ExpiredToken',
  };
}

async function serve(listener: RequestListener): Promise<string> {
  const server = createServer(listener).listen(0, '127.0.0.1');
  await once(server, 'listening');
  onTestFinished(() => server.close().closeAllConnections());
  return `http://127.0.0.1:${(server.address() as AddressInfo).port}`;
}

describe.each(BACKENDS)('%s', (backend) => {
  it('read the file again when its keys have expired, and no call fails', async () => {
    const { server, write, keep, expired } = await scene(backend);
    await keep(FIRST);
    expect(await write('a')).toBe('none');
    await keep(SECOND);
    server.faults.onRequest = () => {
      server.faults.onRequest = undefined;
      server.replaceKey(SECOND);
      return { kind: 'error', status: 400, code: expired } as const;
    };
    expect(await write('b')).toBe('none');
  });

  it('stay in their region when its file is edited', async () => {
    const { server, write, keep, configure } = await scene(backend);
    for (const [round, key] of [FIRST, SECOND, FIRST].entries()) {
      await keep(key);
      server.replaceKey(key);
      expect(await write(`k${round}`)).toBe('none');
      await configure('no region');
    }
  });

  it.each([400, 503])('do not take a %i of STS for the answer to a write', async (status) => {
    const { file, write } = await scene(backend);
    const body = '<ErrorResponse><Error><Code>InvalidIdentityToken</Code></Error></ErrorResponse>';
    const answer = vi.fn<RequestListener>((_, response) => void response.writeHead(status).end(body));
    await writeFile(`${file}.token`, 'token');
    vi.stubEnv('AWS_WEB_IDENTITY_TOKEN_FILE', `${file}.token`);
    vi.stubEnv('AWS_ROLE_ARN', 'arn:aws:iam::123456789012:role/store');
    vi.stubEnv('AWS_ENDPOINT_URL_STS', await serve(answer));
    expect(await write('a')).toBe('CLORTHO_UNAVAILABLE');
    // The SDK tries three times by itself.
    expect(answer.mock.calls.length).toBeGreaterThan(status === 503 ? 3 : 0);
  });

  it('heed a signal while the agent of a container does not answer', async () => {
    const { write } = await scene(backend);
    const asked = new AbortController();
    vi.stubEnv('AWS_CONTAINER_CREDENTIALS_FULL_URI', await serve(() => asked.abort()));
    expect(await write('a', asked.signal)).toBe('CLORTHO_ABORTED');
  }, 20_000);
});
