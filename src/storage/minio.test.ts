/** Tests the storage with prepared responses. CI also tests it with real servers. */
import {
  createServer as createHttpServer,
  type IncomingMessage,
  type RequestListener,
  type Server,
  type ServerResponse,
} from 'node:http';
import { createServer as createHttpsServer } from 'node:https';
import type { AddressInfo } from 'node:net';
import { fileURLToPath } from 'node:url';
import { test } from 'uvu';
import * as assert from 'uvu/assert';
import { CERTIFICATE, KEY } from './certificate.fixture.ts';
import { openStorage } from './open.ts';
import type { Storage } from './storage.ts';

type Answer = (response: ServerResponse, request: IncomingMessage) => void;

const xml =
  (status: number, body: string): Answer =>
  (response) => {
    response.statusCode = status;
    response.end(`<?xml version="1.0" encoding="UTF-8"?>\n${body}`);
  };
const error = (status: number, code: string, more = '', message = 'Said by a test') =>
  xml(status, `<Error><Code>${code}</Code><Message>${message}</Message>${more}</Error>`);
const done: Answer = (response) => response.setHeader('etag', '"1"').end();
const bytes =
  (text: string): Answer =>
  (response) =>
    response.end(text);
const cut: Answer = (response) => {
  response.setHeader('content-length', 100);
  response.write('only half');
  setTimeout(() => response.destroy(), 20);
};
const busy: Answer = (response) => {
  response.writeHead(503, { 'retry-after': '60' }).end('busy');
};
const noKeys = xml(200, '<ListBucketResult><IsTruncated>false</IsTruncated></ListBucketResult>');
const OPENING = [xml(200, '<LocationConstraint></LocationConstraint>'), noKeys];

/** Starts a server that sends these answers one after the other; `asked` collects the requests. */
async function withServer(
  answers: readonly Answer[],
  use: (environment: Record<string, string>, asked: string[]) => Promise<void>,
  createServer: (listener: RequestListener) => Server = createHttpServer,
): Promise<void> {
  const asked: string[] = [];
  const left = [...answers];
  const server = createServer(async (request, response) => {
    for await (const _ of request);
    asked.push(`${request.method} ${request.url?.split('?')[0]}`);
    const answer = left.shift() ?? error(501, 'NotExpected');
    answer(response, request);
  });
  await new Promise<void>((resolve) => server.listen(0, '127.0.0.1', resolve));
  const { port } = server.address() as AddressInfo;
  try {
    await use(
      { MINIO_ENDPOINT: `127.0.0.1:${port}`, MINIO_USER: 'user', MINIO_PASSWORD: 'password' },
      asked,
    );
  } finally {
    server.closeAllConnections();
    await new Promise((resolve) => server.close(resolve));
  }
}

/** Opens a storage at s3://bucket/below whose server then sends these answers. */
function withStorage(
  answers: readonly Answer[],
  use: (storage: Storage, asked: string[], notices: string[]) => Promise<void>,
): Promise<void> {
  return withServer([...OPENING, ...answers], async (environment, asked) => {
    const notices: string[] = [];
    const notice = (text: string) => void notices.push(text);
    const storage = await openStorage('s3://bucket/below', environment, { notice });
    asked.length = 0;
    await use(storage, asked, notices);
  });
}

const failure = (promise: Promise<unknown>) =>
  promise.then(
    (value) => assert.unreachable(`gave ${value}`) as never,
    (reason) => reason as { code: string; message: string },
  );

test('trusts a self-signed certificate only if it is in MINIO_CA', () =>
  withServer(
    [...OPENING, bytes('secret')],
    async (environment) => {
      const settings = { ...environment, MINIO_USE_SSL: 'true' };
      const refused = await failure(openStorage('s3://bucket', settings));
      assert.match(refused.message, /certificate.*MINIO_CA/);
      const AWS = {
        AWS_ENDPOINT_URL: `https://${environment.MINIO_ENDPOINT}`,
        AWS_ACCESS_KEY_ID: 'a',
        AWS_SECRET_ACCESS_KEY: 'b',
        AWS_CA_BUNDLE: fileURLToPath(import.meta.url),
      };
      const { message } = await failure(openStorage('s3://bucket', AWS));
      assert.match(message, /is not trusted .* only the certificates in AWS_CA_BUNDLE are trusted/);
      const storage = await openStorage('s3://bucket', { ...settings, MINIO_CA: CERTIFICATE });
      assert.is(new TextDecoder().decode((await storage.get('a'))!), 'secret');
    },
    (listener) => createHttpsServer({ cert: CERTIFICATE, key: KEY }, listener) as Server,
  ));

test('creates a missing bucket at the first write', () =>
  withStorage([error(404, 'NoSuchBucket'), done, done], async (storage, asked) => {
    assert.is(await storage.put('a/b', 'x'), true);
    assert.equal(asked, ['PUT /bucket/below/a/b', 'PUT /bucket', 'PUT /bucket/below/a/b']);
  }));

test('writes even if another process creates the bucket at the same time', () =>
  withStorage(
    [error(404, 'NoSuchBucket'), error(409, 'BucketAlreadyOwnedByYou'), done],
    async (storage) => assert.is(await storage.put('a', 'x'), true),
  ));

test('a missing bucket is read as empty and is not created', () =>
  withStorage(Array(3).fill(error(404, 'NoSuchBucket')), async (storage, asked) => {
    assert.is(await storage.get('a'), null);
    for await (const key of storage.list('')) assert.unreachable(key);
    for await (const key of storage.folders('')) assert.unreachable(key);
    assert.equal(asked, ['GET /bucket/below/a', 'GET /bucket', 'GET /bucket']);
  }));

test('retries if the server is busy or closes the connection, and reports an outage once', () =>
  withStorage(
    [busy, (response) => response.destroy(), done, cut, bytes('whole')],
    async (storage, asked, notices) => {
      assert.is(await storage.put('a', 'x'), true);
      assert.is(asked.length, 3);
      assert.is(notices.length, 1);
      assert.match(
        notices[0],
        /^the storage at 127.0.0.1:\d+ is not available \(status 503: busy\); trying/,
      );
      assert.is(new TextDecoder().decode((await storage.get('a'))!), 'whole');
      assert.is(notices.length, 2, 'the server was available in between');
    },
  ));

test('reports a permanent error without a retry, and with a fix', async () => {
  const cases: [number, string, string, RegExp][] = [
    [403, 'AccessDenied', 'input', /MINIO_USER has no permission .* grant the permission/],
    [403, 'InvalidAccessKeyId', 'input', /does not know MINIO_USER/],
    [403, 'SignatureDoesNotMatch', 'input', /rejects MINIO_PASSWORD/],
    [403, 'RequestTimeTooSkewed', 'input', /clocks/],
    [400, 'AuthorizationHeaderMalformed', 'input', /set MINIO_REGION/],
    [507, 'XMinioStorageFull', 'input', /full.*results that were already stored are kept/],
    [400, 'EntityTooLarge', 'input', /store less/],
    [400, 'XMinioInvalidObjectName', 'input', /the name is too long/],
    [400, 'ExpiredToken', 'input', /MINIO_SESSION_TOKEN has expired .*get new credentials/],
    [403, 'InvalidTokenId', 'input', /MINIO_SESSION_TOKEN is missing/],
    [401, 'Unauthorized', 'input', /check MINIO_USER and MINIO_PASSWORD/],
    [412, 'PreconditionFailed', 'failed', /says: status 412/],
    [400, 'SomethingElse', 'failed', /says: status 400 SomethingElse: Said by a test$/],
  ];
  for (const [status, code, whose, said] of cases) {
    const own = `status ${status} ${code}: Said by a test`;
    await withStorage([error(status, code)], async (storage, asked) => {
      const { code, message } = await failure(storage.put('a', 'x'));
      assert.is(code, whose);
      assert.match(message, /^cannot write s3:\/\/bucket\/below\/a: /);
      assert.match(message, said);
      assert.match(message, own);
      assert.is(asked.length, 1);
    });
  }
});

test('reports a missing permission to create the bucket', () =>
  withStorage([error(404, 'NoSuchBucket'), error(403, 'AccessDenied')], async (storage) => {
    assert.match((await failure(storage.put('a', 'x'))).message, /has no permission/);
  }));

test('names the permissions that taking turns needs', async () => {
  const tried = [done, error(501, 'NotImplemented'), done];
  const denied = error(403, 'AccessDenied');
  for (const answers of [[denied], [error(404, 'NoSuchKey'), done, denied]]) {
    await withStorage([...tried, ...answers], async (storage) => {
      const { message } = await failure(storage.put('a', 'x', { ifAbsent: true }));
      assert.match(message, /\(status 403.*\); .* needs the permissions to read, list and delete$/);
    });
  }
});

test('a fix fits the settings that were given', async () => {
  const buckets = xml(200, '<ListAllMyBucketsResult/>');
  const cases: [Record<string, string>, Answer[], RegExp][] = [
    [{ MINIO_SESSION_TOKEN: 't' }, [error(403, 'InvalidTokenId')], /rejects MINIO_SESSION_TOKEN/],
    [{ MINIO_SESSION_TOKEN: 't' }, [error(403, 'InvalidAccessKeyId')], /if it has expired/],
    [{ MINIO_ADDRESSING_STYLE: 'virtual' }, [buckets, buckets], /MINIO_ADDRESSING_STYLE to "path"/],
  ];
  for (const [more, answers, said] of cases) {
    await withServer(answers, async (environment) => {
      const MINIO_ENDPOINT = environment.MINIO_ENDPOINT.replace('127.0.0.1', 'localhost');
      const opened = openStorage('s3://bucket', { ...environment, MINIO_ENDPOINT, ...more });
      assert.match((await failure(opened)).message, said);
    });
  }
});

test('lists the keys of all pages', () => {
  const page = (keys: readonly string[], next: string) =>
    xml(
      200,
      `<ListBucketResult><IsTruncated>${next !== ''}</IsTruncated><NextContinuationToken>${next}</NextContinuationToken>${keys.map((key) => `<Contents><Key>${key}</Key><Size>1</Size><LastModified>2026-11-23T00:00:00Z</LastModified><ETag>"1"</ETag></Contents>`).join('')}</ListBucketResult>`,
    );
  return withStorage(
    [page(['below/1', 'below/2'], 'go-on'), busy, page(['below/3'], '')],
    async (storage, asked) => {
      const keys: string[] = [];
      for await (const key of storage.list('')) keys.push(key);
      assert.equal(keys, ['1', '2', '3']);
      assert.is(asked.length, 3);
    },
  );
});

test('rejects an object that is too large before reading it', () => {
  const large: Answer = (response) => {
    response.setHeader('content-length', 2 ** 31 + 1);
    response.write('it begins');
  };
  return withStorage([large], async (storage) => {
    const { code, message } = await failure(storage.get('a'));
    assert.is(code, 'failed');
    assert.match(message, /larger than 2147483648 bytes/);
  });
});

test('opening fails with an input error if the server does not speak S3 or rejects the user', async () => {
  const cases: [Answer[], RegExp][] = [
    [[bytes('<!doctype html><p>A console</p>'), bytes('<!doctype html>')], /does not speak S3/],
    [[(response) => response.writeHead(404).end('<html>')], /does not speak S3/],
    [[(response) => response.writeHead(302, { location: '/' }).end()], /does not speak S3/],
    [[error(403, 'InvalidAccessKeyId')], /^cannot open s3:\/\/bucket: .* does not know MINIO_USER/],
    [[error(403, 'AccessDenied', '', 'Forbidden: No such key: GK1')], /does not know MINIO_USER/],
    [[error(403, 'AccessDenied', '', 'Forbidden: Invalid signature')], /rejects MINIO_PASSWORD/],
    [
      [(response) => response.writeHead(401).end('Who?')],
      /rejects the credentials \(status 401: Who\?\); check MINIO_USER/,
    ],
    [
      [error(301, 'PermanentRedirect', '<Endpoint>bucket.s3.eu.example</Endpoint>')],
      /\(status 301 PermanentRedirect: Said by a test\); set MINIO_ENDPOINT to http:\/\/s3.eu.example, and set MINIO_ADDRESSING_STYLE to "virtual"$/,
    ],
    [
      [error(301, 'PermanentRedirect')],
      /set MINIO_ENDPOINT to the address of the bucket's region$/,
    ],
    [
      [error(403, 'AccessDenied', '', 'Please use virtual hosted style to access.')],
      /AccessDenied: Please use virtual hosted style to access.\); set MINIO_ADDRESSING_STYLE to "virtual"$/,
    ],
    [[error(403, 'PathStyleDomainForbidden')], /set MINIO_ADDRESSING_STYLE to "virtual"/],
    [[error(400, 'SomethingElse')], /says: status 400 SomethingElse: Said by a test$/],
    [[(response) => response.destroy()], /does not answer \(E/],
  ];
  for (const [answers, said] of cases) {
    await withServer(answers, async (environment) => {
      const { code, message } = await failure(openStorage('s3://bucket', environment));
      assert.is(code, 'input', message);
      assert.match(message, said);
    });
  }
});

test('writes with a user that only has permission to write', () => {
  const denied = error(403, 'AccessDenied');
  const exists = error(412, 'PreconditionFailed');
  // It cannot remove the object with which it tries conditional writes.
  return withServer([denied, denied, done, done, exists, denied, done], async (environment) => {
    const storage = await openStorage('s3://bucket', environment);
    assert.is(await storage.put('a', 'x'), true);
    assert.is(await storage.put('b', 'x', { ifAbsent: true }), true);
    assert.is(storage.describe(), 's3://bucket');
  });
});

/** Returns the headers of the requests with which a storage is opened and read. */
async function headersOf(
  opening: readonly Answer[],
  change: (environment: Record<string, string>) => Record<string, string>,
): Promise<Record<string, unknown>[]> {
  const seen: Record<string, unknown>[] = [];
  const answers = [...opening, bytes('x')].map(
    (answer): Answer =>
      (response, request) => {
        const [, user, region] = /=(\w+)\/\d+\/([^/]+)\//.exec(request.headers.authorization!)!;
        seen.push({ ...request.headers, user, region, path: request.url?.split('?')[0] });
        answer(response, request);
      },
  );
  await withServer(answers, async (environment) => {
    await (await openStorage('s3://bucket', change(environment))).get('a');
  });
  return seen;
}

test('signs for the given region from the first request on, or for the one that the server names', async () => {
  const elsewhere = error(400, 'AuthorizationHeaderMalformed', '<Region>garage</Region>');
  const moved: Answer = (response) =>
    response.writeHead(301, { 'x-amz-bucket-region': 'eu' }).end();
  const cases: [string, Answer[], string][] = [
    ['garage', [noKeys], 'garage garage'],
    ['', [elsewhere, noKeys], 'us-east-1 garage garage'],
    ['wrong', [elsewhere, noKeys], 'wrong garage garage'],
    ['wrong', [moved, noKeys], 'wrong eu eu'],
    ['', [xml(200, '<LocationConstraint>eu</LocationConstraint>'), noKeys], 'us-east-1 eu eu'],
    ['', [error(404, 'NoSuchBucket', '<Region>eu</Region>'), noKeys], 'us-east-1 eu eu'],
    ['', [error(501, 'NotImplemented'), noKeys], 'us-east-1 us-east-1 us-east-1'],
    ['eu', [error(403, 'AccessDenied', '<Region>a.example/</Region>')], 'eu eu'],
  ];
  for (const [MINIO_REGION, answers, regions] of cases) {
    const seen = await headersOf(answers, (environment) => ({ ...environment, MINIO_REGION }));
    assert.is(seen.map(({ region }) => region).join(' '), regions);
  }
});

test("every request has the temporary credentials in Amazon's variables", async () => {
  const seen = await headersOf(OPENING, ({ MINIO_ENDPOINT }) => ({
    AWS_ENDPOINT_URL: `http://${MINIO_ENDPOINT}`,
    AWS_ACCESS_KEY_ID: 'key',
    AWS_SECRET_ACCESS_KEY: 'secret',
    AWS_SESSION_TOKEN: 'token',
  }));
  assert.equal(
    seen.map((headers) => `${headers.user} ${headers['x-amz-security-token']}`),
    Array(3).fill('key token'),
  );
});

test('in the virtual-hosted style, every request has the bucket in its host', async () => {
  const seen = await headersOf(OPENING, (environment) => ({
    ...environment,
    MINIO_ENDPOINT: environment.MINIO_ENDPOINT.replace('127.0.0.1', 'localhost'),
    MINIO_ADDRESSING_STYLE: 'virtual',
  }));
  assert.equal(
    seen.map(({ host, path }) => `${String(host).split(':')[0]}${path}`),
    ['bucket.localhost/', 'bucket.localhost/', 'bucket.localhost/a'],
  );
});

test('rejects unsupported URLs, and treats text without a scheme as a folder', async () => {
  for (const where of ['http://minio/bucket', 's3:bucket', 'gs://bucket', 'S3://bucket']) {
    assert.match(
      (await failure(openStorage(where, {}))).message,
      /is not a valid results location/,
    );
  }
  assert.match(
    (await failure(openStorage('s3://bucket', {}))).message,
    /MINIO_ENDPOINT is missing/,
  );
  for (const where of ['results', './s3', '/tmp/s3:/x', 'a:b']) {
    assert.is((await openStorage(where, {})).describe(), where);
  }
});

test.run();
