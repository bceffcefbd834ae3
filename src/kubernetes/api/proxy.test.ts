import { test } from 'uvu';
import * as assert from 'uvu/assert';
import { resolveProxy } from './proxy.ts';

const PROXY = 'http://proxy.test:3128';

/** NO_PROXY, the server, and whether Go's package httpproxy uses the proxy for it. */
const RULES: [string, string, boolean][] = [
  ['', 'api.test', true],
  ['', '10.96.0.1', true],
  ['', 'localhost:6443', false],
  ['', '127.8.0.1', false],
  ['', '[::1]:6443', false],
  ['*', 'api.test', false],
  ['other.test, API.test ,', 'api.test', false],
  ['api.test', 'eu.api.test', false],
  ['pi.test', 'api.test', true],
  ['.api.test', 'api.test', true],
  ['.api.test', 'eu.api.test', false],
  ['*.api.test', 'api.test', true],
  ['*.api.test', 'eu.api.test', false],
  ['api.test:443', 'api.test', false],
  ['api.test:443', 'api.test:6443', true],
  [':443', 'api.test', true],
  ['10.96.0.1', '10.96.0.1', false],
  ['10.96.0.1:6443', '10.96.0.1', true],
  ['0.1', '10.96.0.1', true],
  ['10.96.0.7/12', '10.100.0.1', false],
  ['10.96.0.0/12', '10.112.0.1', true],
  ['10.96.0.0/33,10.96.0.0/,10.96.0.0/x', '10.96.0.1', true],
  ['fd00::/8', '[fd00::1]', false],
  ['fd00:0::1', '[fd00::1]', false],
  ['[fd00::1]:443', '[fd00::1]', false],
  ['[fd00::1]:80', '[fd00::1]', true],
  ['::/0', '10.96.0.1', true],
];

test('NO_PROXY and no_proxy follow the rules of Go', () => {
  for (const [exempt, host, isProxied] of RULES)
    for (const name of ['NO_PROXY', 'no_proxy']) {
      const proxy = resolveProxy(
        { server: `https://${host}` },
        { HTTPS_PROXY: PROXY, [name]: exempt },
      );
      assert.is(proxy !== null, isProxied, `${name}=${exempt} for ${host}`);
    }
});

test('each scheme has its own variable', () => {
  assert.is(
    resolveProxy({ server: 'https://api.test' }, { HTTP_PROXY: PROXY, ALL_PROXY: PROXY }),
    null,
  );
  assert.is(resolveProxy({ server: 'http://api.test' }, { HTTPS_PROXY: PROXY }), null);
  const lower = resolveProxy({ server: 'http://api.test' }, { HTTP_PROXY: '', http_proxy: PROXY });
  assert.is(lower?.name, `${PROXY} (http_proxy)`);
});

test.run();
