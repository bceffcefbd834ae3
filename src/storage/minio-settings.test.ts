import { readFileSync } from 'node:fs';
import { fileURLToPath } from 'node:url';
import fc from 'fast-check';
import { test } from 'uvu';
import * as assert from 'uvu/assert';
import { minioSettings } from './minio-settings.ts';

const RIGHT = { MINIO_ENDPOINT: 'minio:9000', MINIO_USER: 'user', MINIO_PASSWORD: 'secret-7' };

function wrong(environment: Record<string, string | undefined>): string {
  try {
    minioSettings(environment, 's3://bucket');
  } catch (error) {
    assert.is((error as { code: string }).code, 'input');
    return (error as Error).message;
  }
  return assert.unreachable(JSON.stringify(environment)) as never;
}

test('reads the three variables of the published system, without TLS', () => {
  const { variables, ...settings } = minioSettings(RIGHT, '');
  assert.is(variables.user, 'MINIO_USER');
  assert.equal(settings, {
    host: 'minio',
    port: 9000,
    useSsl: false,
    isVirtual: false,
    user: 'user',
    password: 'secret-7',
    token: null,
    region: null,
    authorities: null,
  });
});

test('an endpoint is a host, host:port or a URL, whose scheme decides on TLS', () => {
  const cases: [string, string | undefined, string, number, boolean][] = [
    ['minio', undefined, 'minio', 80, false],
    ['minio', '', 'minio', 80, false],
    ['minio', 'TRUE', 'minio', 443, true],
    ['my_minio.local:1', 'false', 'my_minio.local', 1, false],
    ['http://minio:9000', undefined, 'minio', 9000, false],
    ['https://minio.example.org/', undefined, 'minio.example.org', 443, true],
    ['HTTPS://minio:9000', 'true', 'minio', 9000, true],
    ['127.0.0.1:65535', undefined, '127.0.0.1', 65535, false],
    ['[::1]:9000', undefined, '::1', 9000, false],
    ['https://[::1]', undefined, '::1', 443, true],
  ];
  for (const [MINIO_ENDPOINT, MINIO_USE_SSL, ...expected] of cases) {
    const { host, port, useSsl } = minioSettings({ ...RIGHT, MINIO_ENDPOINT, MINIO_USE_SSL }, '');
    assert.equal([host, port, useSsl], expected, MINIO_ENDPOINT);
  }
  assert.is(minioSettings({ ...RIGHT, MINIO_REGION: 'eu-west-1' }, '').region, 'eu-west-1');
});

test('reports all missing and invalid variables together, without the password', () => {
  const all = wrong({
    MINIO_CA: '/ca.pem',
    MINIO_USE_SSL: 'maybe',
    MINIO_REGION: 'a b',
    MINIO_USER: '',
    MINIO_ADDRESSING_STYLE: 'dns',
  });
  assert.match(
    all,
    /^s3:\/\/bucket: MINIO_ENDPOINT is missing: it must be the address of an S3 server/,
  );
  for (const said of [
    /MINIO_USER is empty: it must be the name of a user/,
    /MINIO_PASSWORD is missing: it must be the password of the user/,
    /MINIO_USE_SSL is "maybe": it must be true or false/,
    /MINIO_ADDRESSING_STYLE is "dns": it must be auto, path or virtual/,
    /Or set AWS_ACCESS_KEY_ID and AWS_SECRET_ACCESS_KEY/,
    /MINIO_CA is "\/ca.pem": it must be PEM text/,
    /MINIO_REGION is "a b": it must be the name of a region/,
  ]) {
    assert.match(all, said);
  }
  const endpoints = [
    'a/b',
    'a:0',
    'a:65536',
    'a:b',
    'u:p@a',
    'ftp://a',
    'http://',
    '[::1',
    '[a]:1',
  ];
  for (const MINIO_ENDPOINT of [...endpoints, 'http://a?b', '-a', 'a b', 'x'.repeat(300)]) {
    const message = wrong({ ...RIGHT, MINIO_ENDPOINT });
    assert.match(message, /MINIO_ENDPOINT must be host:port/);
    assert.not.ok(message.includes('secret-7'));
  }
  assert.match(
    wrong({ ...RIGHT, MINIO_ENDPOINT: 'http://a', MINIO_USE_SSL: 'true' }),
    /begins with http:\/\/, but MINIO_USE_SSL is true: remove the prefix, or unset MINIO_USE_SSL/,
  );
});

const AWS = {
  AWS_ACCESS_KEY_ID: 'key',
  AWS_SECRET_ACCESS_KEY: 'secret-8',
  AWS_SESSION_TOKEN: 'token\n',
  AWS_DEFAULT_REGION: 'default',
};

test("reads the variables of Amazon's tools, in their order of precedence", () => {
  const all: Record<string, string> = {
    ...AWS,
    MINIO_ENDPOINT: 'own',
    MINIO_REGION: 'own',
    AWS_ENDPOINT_URL_S3: 'https://s3-only:9000',
    AWS_REGION: 'region',
    AWS_ENDPOINT_URL: 'http://any',
  };
  const steps: [string[], unknown[]][] = [
    [[], ['own', 80, false, 'own']],
    [
      ['MINIO_ENDPOINT', 'MINIO_REGION'],
      ['s3-only', 9000, false, 'region'],
    ],
    [
      ['AWS_ENDPOINT_URL_S3', 'AWS_REGION'],
      ['any', 80, false, 'default'],
    ],
    [
      ['AWS_ENDPOINT_URL', 'AWS_DEFAULT_REGION'],
      ['s3.amazonaws.com', 443, true, null],
    ],
  ];
  for (const [emptied, expected] of steps) {
    for (const name of emptied) all[name] = '';
    const { host, port, isVirtual, region, user, password, token } = minioSettings(all, '');
    assert.equal([host, port, isVirtual, region], expected);
    assert.equal([user, password, token], ['key', 'secret-8', 'token']);
  }
  assert.is(minioSettings({ ...AWS, MINIO_ADDRESSING_STYLE: 'path' }, '').isVirtual, false);
  const AWS_CA_BUNDLE = fileURLToPath(import.meta.url);
  assert.is(
    minioSettings({ ...AWS, AWS_CA_BUNDLE }, '').authorities,
    readFileSync(AWS_CA_BUNDLE, 'utf8'),
  );
});

test("with MINIO_USER, the variables of Amazon's tools change nothing", () => {
  const others = { ...AWS, AWS_ENDPOINT_URL: 'https://other', AWS_CA_BUNDLE: '/missing' };
  const own = { ...RIGHT, MINIO_USE_SSL: 'true' };
  assert.equal(minioSettings({ ...own, ...others }, ''), minioSettings(own, ''));
  assert.match(wrong({ ...RIGHT, ...others, MINIO_ENDPOINT: '' }), /MINIO_ENDPOINT is empty/);
  assert.match(wrong({ ...RIGHT, ...others, MINIO_PASSWORD: '' }), /MINIO_PASSWORD is empty/);
  assert.is(minioSettings({ ...RIGHT, MINIO_SESSION_TOKEN: 'own' }, '').token, 'own');
});

test('a message names the variable that was read', () => {
  const cases: [Record<string, string>, RegExp][] = [
    [{ AWS_ACCESS_KEY_ID: 'key' }, /^s3:\/\/bucket: AWS_SECRET_ACCESS_KEY is missing[^\n]*$/],
    [{ ...AWS, AWS_DEFAULT_REGION: 'a.b/' }, /AWS_DEFAULT_REGION is "a.b\/": it must be/],
    [{ ...AWS, AWS_ENDPOINT_URL: 'http://a/b' }, /AWS_ENDPOINT_URL must be .* without a path/],
    [{ ...AWS, AWS_CA_BUNDLE: '/missing' }, /AWS_CA_BUNDLE cannot be read \(ENOENT\)/],
    [
      { ...RIGHT, MINIO_ENDPOINT: '127.0.0.1', MINIO_ADDRESSING_STYLE: 'virtual' },
      /MINIO_ENDPOINT has an IP address: use the server's host name/,
    ],
  ];
  for (const [environment, said] of cases) assert.match(wrong(environment), said);
});

test('any endpoint gives a valid host and port, or an input error', () => {
  fc.assert(
    fc.property(fc.oneof(fc.string(), fc.webUrl(), fc.domain(), fc.ipV6()), (MINIO_ENDPOINT) => {
      try {
        const { host, port } = minioSettings({ ...RIGHT, MINIO_ENDPOINT }, 's3://bucket');
        assert.ok(/^[\w.:-]+$/.test(host) && port > 0 && port < 65536);
      } catch (error) {
        assert.is((error as { code: string }).code, 'input', String(error));
      }
    }),
    { seed: 1 },
  );
});

test('trims credentials, and names any other variable with a stray character', () => {
  const stray = {
    MINIO_USER: 'tester\n',
    MINIO_PASSWORD: 'made-up pass \r\n',
    MINIO_SESSION_TOKEN: '\n',
  };
  const { user, password, token } = minioSettings({ ...RIGHT, ...stray }, '');
  assert.equal([user, password, token], ['tester', 'made-up pass ', null]);
  for (const [name, text, problem] of [
    ['MINIO_USER', 'tes\nter', 'has a line break'],
    ['MINIO_PASSWORD', '\n', 'has only spaces or line breaks'],
    ['MINIO_ENDPOINT', 'minio:9000\r', 'has a space or a line break'],
    ['MINIO_USE_SSL', 'true\r', 'is "true\\r"'],
    ['MINIO_REGION', 'garage\n', 'is "garage\\n"'],
    ['MINIO_ADDRESSING_STYLE', 'path ', 'is "path "'],
  ])
    assert.match(wrong({ ...RIGHT, [name]: text }), `${name} ${problem}`);
});

test.run();
