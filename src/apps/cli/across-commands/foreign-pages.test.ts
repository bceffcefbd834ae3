// Every server refuses a page whose own domain resolves to it (DNS rebinding), also if it listens on all addresses.
import { hostname } from 'node:os';
import { test } from 'uvu';
import * as assert from 'uvu/assert';
import { serveHost } from '../../../hosts/server/serve-host.ts';
import { serveNode } from '../../../node/serve-node.ts';
import { servePages, textPage } from '../../../server/http/index.ts';
import { requestStatus } from '../../../server/http/status.fixture.ts';
import { ROLE_NAMES } from '../../../server/tls/credentials.ts';
import { makeCertificates } from '../../../server/tls/make-certificates.ts';
import { createMemoryTransport, createNodeService } from '../../server-library/service.ts';
import { withServer } from '../../web-ui/server/server.fixture.ts';

const ALL = '0.0.0.0';
const OWN_NAMES = ['192.0.2.1', '[2001:db8::1]', 'localhost', hostname().toLowerCase()];
const ALLOWED = 'http://allowed.example:8080';
const RESET = '/gossip.Gossip/Reset';
const NODE = { name: 'a', neighbors: ['b'], allowOrigins: [ALLOWED], log() {} };

const asPage = (name, scheme = 'http') => ({
  host: `${name}:8080`,
  origin: `${scheme}://${name}:8080`,
});

/** Checks a server that programs may call by any name. `send` returns the status of a request with these headers. */
async function assertRefusesOnlyForeignPages(send) {
  assert.is(await send(asPage('other.example')), 403);
  assert.is(await send({ host: 'other.example', origin: 'null' }), 403);
  assert.is(await send({ host: 'other.example' }), 200);
  for (const name of OWN_NAMES) assert.is(await send(asPage(name)), 200, name);
}

test('a node service', async () => {
  const node = await serveNode({ ...NODE, transport: createMemoryTransport(), port: 0 }, ALL);
  const send = (headers, path = RESET) =>
    requestStatus(`http://127.0.0.1:${node.port}${path}`, { headers, body: '{}' });
  try {
    assert.is(await send(asPage('other.example'), '/gossip.Gossip/StopApplication'), 403);
    await assertRefusesOnlyForeignPages(send);
    assert.is(await send(asPage('allowed.example')), 200);
  } finally {
    await node.stop();
  }
});

test('a node service as a fetch handler', async () => {
  const node = await createNodeService({ ...NODE, transport: createMemoryTransport() });
  async function send({ host, ...others }) {
    const headers = { ...others, 'content-type': 'application/json' };
    const init = { method: 'POST', headers, body: '{}' };
    return (await node.fetch(new Request(`http://${host}${RESET}`, init))).status;
  }
  await assertRefusesOnlyForeignPages(send);
  assert.is(await send(asPage('allowed.example')), 200);
  await node.close();
});

test('a host', async () => {
  const options = { host: ALL, port: 0, peerPort: 0, token: '', version: '0' };
  const host = await serveHost({ ...options, allowOrigins: [ALLOWED], log() {} });
  const url = `http://127.0.0.1:${host.port}/gossip.v1.HostService/Describe`;
  const send = (headers) => requestStatus(url, { headers, body: '{}' });
  try {
    await assertRefusesOnlyForeignPages(send);
    assert.is(await send({ host: 'other.example', origin: ALLOWED }), 200);
  } finally {
    await host.stop(1000);
  }
});

test('the HTTP port of a runner or the operator', async () => {
  const pages = await servePages({ '/progress': () => textPage('') }, { host: ALL, port: 0 });
  const url = `http://127.0.0.1:${pages.port}/progress`;
  await assertRefusesOnlyForeignPages((headers) => requestStatus(url, { headers })).finally(
    pages.close,
  );
});

test('the web UI, which also refuses programs, except for health checks', () =>
  withServer({ host: ALL, serverNames: ['gossip-page'] }, async (url) => {
    const list = `${url}/gossip.v1.SimulationService/ListSimulations`;
    const send = (headers) => requestStatus(list, { headers, body: '{}' });
    assert.is(await send(asPage('other.example')), 403);
    for (const name of [...OWN_NAMES, 'gossip-page'])
      assert.is(await send(asPage(name)), 200, name);
    const headers = { host: 'other.example' };
    assert.is(await send(headers), 403);
    assert.is(await requestStatus(`${url}/`, { headers }), 403);
    assert.is(await requestStatus(`${url}/healthz`, { headers }), 200);
  }));

test('the names of the certificate are accepted', async () => {
  const { cert, key, ca } = (await makeCertificates(new Date(Date.now() + 86_400_000))).host;
  await withServer({ host: ALL, credentials: { cert, key } }, async (url) => {
    const send = (name) =>
      requestStatus(url.replace('http', 'https'), {
        ca,
        servername: ROLE_NAMES.host,
        headers: asPage(name, 'https'),
      });
    assert.is(await send(ROLE_NAMES.host), 200);
    assert.is(await send('other.example'), 403);
  });
});

test.run();
