import { hostname } from 'node:os';
import { test } from 'uvu';
import * as assert from 'uvu/assert';
import { isLoopback } from '../../../server/address.ts';
import type { Rejection } from '../../../server/http/gate/message.ts';
import type { HttpRequest } from '../../../server/http/handler.ts';
import { type AccessSettings, createAccess } from './access.ts';

const TOKEN = '0123456789abcdef';

function access(settings: Partial<AccessSettings> = {}) {
  return createAccess({
    host: '127.0.0.1',
    port: () => 8080,
    publicUrls: [],
    token: null,
    allowStart: false,
    ...settings,
  });
}

/** Returns the decision about a request with these headers. */
function judged(
  settings: Partial<AccessSettings>,
  headers: Readonly<Record<string, string | undefined>>,
  path: string,
) {
  const who = access(settings).judge({ headers, socket: {} } as HttpRequest, path);
  return typeof who === 'string' ? who : who.code;
}

/** Returns whether a request for this host, from a page of this origin, is accepted. */
function answers(
  settings: Partial<AccessSettings>,
  host: string | readonly string[],
  origin?: string,
  path = '/',
): boolean {
  const [first, authority] = [host].flat();
  return (
    judged(settings, { host: first, ':authority': authority, origin }, path) === 'unauthenticated'
  );
}

test('loopback: accepts only its own names and port', () => {
  for (const host of ['127.0.0.1:8080', 'localhost:8080', 'LocalHost:8080', '[::1]:8080']) {
    assert.ok(answers({}, host), host);
  }
  for (const host of [
    'evil.example',
    'evil.example:8080',
    'localhost',
    'localhost:8081',
    '127.0.0.2:8080',
    'localhost.evil.example:8080',
    '127.0.0.1.evil.example:8080',
    'evil@localhost:8080',
    'localhost:8080/',
    'localhost:8080@evil.example',
    '0.0.0.0:8080',
    '',
    'localhost.:8080',
  ]) {
    assert.not(answers({}, host), host);
  }
  assert.not(answers({}, []), 'none at all');
  assert.ok(answers({}, ['localhost:8080', 'localhost:8080']));
  assert.not(answers({}, ['localhost:8080', 'evil.example']), 'HTTP/2 may say two');
  assert.ok(answers({ host: '127.0.0.2' }, '127.0.0.2:8080'));
  assert.ok(answers({ host: '::1' }, '[::1]:8080'));
  assert.ok(answers({ port: () => 80 }, 'localhost'));
});

test('loopback: accepts requests only from its own page', () => {
  const host = 'localhost:8080';
  assert.ok(answers({}, host, 'http://localhost:8080'));
  for (const origin of [
    'http://evil.example',
    'http://localhost:3000',
    'http://localhost',
    'null',
    '',
    'https://localhost:8080',
    'http://127.0.0.1:8080',
    'http://localhost:8080.evil.example',
    'file://',
    'http://localhost:8080/',
    'http://evil.example:8080',
  ]) {
    assert.not(answers({}, host, origin), origin);
  }
});

test('loopback: checks the name for metrics too', () => {
  assert.not(answers({}, 'evil.example', undefined, '/metrics'));
  assert.not(answers({}, 'evil.example', undefined, '/healthz'));
});

test('other addresses: accepts the names that no other website can have, and their pages', () => {
  const settings = { host: '0.0.0.0', serverNames: ['lab.example'] };
  for (const name of ['10.1.2.3:8080', '[2001:db8::1]', 'localhost:9090', `${hostname()}:8080`])
    assert.ok(answers(settings, name, `http://${name.toLowerCase()}`), name);
  assert.ok(answers({ host: 'lab.example' }, 'lab.example:8080'));
  assert.ok(answers(settings, 'lab.example:8080', 'http://lab.example:8080'));
  assert.ok(answers(settings, 'lab.example', 'https://lab.example'), 'behind a proxy with TLS');
  assert.not(answers(settings, 'lab.example:8080', 'http://evil.example'));
  assert.not(answers(settings, 'lab.example:8080', 'null'));
  for (const name of ['evil.example', '10.1.2.3.evil.example', `${hostname()}.evil.example`, '']) {
    assert.not(answers(settings, name), name);
    assert.not(answers(settings, name, undefined, '/metrics'), name);
    assert.ok(answers(settings, name, undefined, '/healthz'), name);
  }
});

test('behind a proxy: accepts the public name and local names', () => {
  const publicUrls = [new URL('https://gossip.example.org/lab/')];
  for (const host of ['0.0.0.0', '127.0.0.1']) {
    const settings = { host, publicUrls };
    const asked = ['gossip.example.org', 'gossip.example.org:443', 'localhost:8080'];
    for (const name of asked) assert.ok(answers(settings, name), name);
    assert.ok(answers(settings, 'gossip.example.org', 'https://gossip.example.org'));
    assert.ok(answers(settings, 'localhost:8080', 'https://gossip.example.org'), 'Host rewritten');
    assert.not(answers(settings, 'evil.example'));
    assert.not(answers(settings, 'gossip.example.org:8080'));
    assert.not(answers(settings, 'gossip.example.org', 'https://evil.example'));
    // Kubelets and Prometheus use the IP address.
    assert.ok(answers(settings, '10.1.2.3:8080', undefined, '/healthz'));
    assert.ok(answers(settings, '10.1.2.3:8080', undefined, '/metrics'));
    assert.not(answers(settings, '10.1.2.3:8080', undefined, '/healthz/'));
  }
});

test('behind a proxy that removes the port: accepts the name, but no other origin', () => {
  for (const name of ['gossip.example.org', 'localhost', '[2001:db8::1]']) {
    const settings = { publicUrls: [new URL(`https://${name}:8443`)] };
    assert.ok(answers(settings, name), name);
    assert.ok(answers(settings, name, `https://${name}:8443`), name);
    for (const origin of [`https://${name}`, `http://${name}`, `https://${name}:9443`]) {
      assert.not(answers(settings, name, origin), origin);
    }
    assert.not(answers(settings, `${name}:9443`));
    assert.not(answers(settings, 'evil.example'));
  }
});

/** Returns the decision about starting, canceling and previews with this token. */
function starting(settings: Partial<AccessSettings>, shown: string | null): string {
  const headers = { host: '127.0.0.1:8080', 'gossip-token': shown ?? undefined };
  const [start, ...others] = ['StartSimulations', 'CancelSimulation', 'PreviewGraph'].map(
    (method) => judged(settings, headers, `/gossip.v1.SimulationService/${method}`),
  );
  for (const other of others) assert.is(other, start);
  return start;
}

test('starting is allowed on the loopback address, or with the token', () => {
  const proxy = { publicUrls: [new URL('http://gossip.example.org')] };
  const named = { serverNames: ['lab.example'] };
  assert.is(starting({}, null), 'unauthenticated');
  for (const settings of [
    { host: '0.0.0.0' },
    { host: '10.1.2.3' },
    { host: '::' },
    proxy,
    named,
  ]) {
    assert.is(starting(settings, null), 'permission_denied');
    assert.is(starting(settings, TOKEN), 'permission_denied');
    assert.is(starting({ ...settings, token: TOKEN }, TOKEN), 'permission_denied');
    assert.not(access(settings).mayStart(() => false));
  }
  for (const settings of [{}, { host: '0.0.0.0' }, proxy]) {
    const guarded = { ...settings, token: TOKEN, allowStart: true };
    assert.is(starting(guarded, TOKEN), 'authenticated');
    for (const shown of [null, '', 'f'.repeat(16), `${TOKEN}0`, TOKEN.slice(1)]) {
      assert.is(starting(guarded, shown), 'unauthenticated');
    }
    assert.ok(access(guarded).mayStart(() => true));
    assert.ok(access(guarded).needsToken);
  }
});

test('recognizes loopback addresses', () => {
  for (const host of ['127.0.0.1', '127.1.2.3', 'localhost', '::1', '[::1]']) {
    assert.ok(isLoopback(host), host);
  }
  for (const host of [
    '0.0.0.0',
    '::',
    '10.0.0.1',
    '',
    '127.0.0.1.nip.io',
    'localhost.evil.example',
  ]) {
    assert.not(isLoopback(host), host);
  }
});

test('errors quote headers only in a short and safe form', () => {
  const headers = { host: `"\n\u001b${'x'.repeat(10_000)}` };
  const { message } = access().judge({ headers, socket: {} } as HttpRequest, '/') as Rejection;
  assert.ok(message.length < 500);
  assert.is(message, message.replace(/\p{Cc}/gu, ''));
});

test.run();
