import { createServer } from 'node:http';
import { test } from 'uvu';
import * as assert from 'uvu/assert';
import { listenOn } from '../server/listening.ts';
import { timedTest } from '../server/within.fixture.ts';
import { createHttpTransport, EXCHANGE_PATH, postWithFetch } from '../transport/http.ts';
import { createMemoryTransport } from '../transport/memory.ts';
import { readNodeOptions } from './environment.ts';
import { createNodePlatform } from './node-platform.ts';
import { withNode } from './served-node.fixture.ts';
import { createService, WEB_PLATFORM } from './service.ts';
import { resolveOptions } from './settings.ts';

const REPLY = '{"name":"b","value":1}';
const respond = (status, body, headers) => (response) =>
  response.writeHead(status, headers).end(body);
const SHORT_DEADLINE = 500;

/** How a server responds, and the outcome of the exchange. */
const SERVERS = {
  'a redirect': [
    respond(307, '', { location: '/other' }),
    /^unreachable: .*307: redirects are not/,
  ],
  'a wrong path': [respond(404), /^unreachable: .*\/under answered HTTP 404: check the path/],
  'a missing Worker': [
    respond(404, 'error code: 1042'),
    /^unreachable: .*HTTP 404: Cloudflare's error 1042 [^;]*$/,
  ],
  'a refusal': [respond(401, '{"message":"no"}'), /^unreachable: .*HTTP 401: no$/],
  "a proxy's error": [respond(502, REPLY), /^lost: .*HTTP 502$/],
  'a canceled call': [respond(499), /^lost: /],
  'a web page': [respond(200, '<html>'), /^lost: its answer was not/],
  'a reply without a value': [respond(200, '{"name":"b"}'), /^lost: its answer was not/],
  'an endless reply': [(response) => response.write(REPLY.padEnd(5000)), /^lost: .* 4096 bytes/],
  'half a reply': [(response) => response.write('{'), /: no answer in 500 ms/, SHORT_DEADLINE],
};

const POSTS = { 'node:http': createNodePlatform().postExchange, fetch: postWithFetch };
for (const [client, post] of Object.entries(POSTS)) {
  for (const [what, [answer, outcome, deadline]] of Object.entries(SERVERS)) {
    timedTest(`${client}: ${what}`, async () => {
      const requests = [];
      const server = createServer(({ url, headers }, response) => {
        requests.push([url, headers['gossip-peer-token'], headers['gossip-token']]);
        answer(response);
      });
      const port = await listenOn(server, { host: '127.0.0.1', port: 0 }, '');
      const neighbors = [`b=http://127.0.0.1:${port}/under/`];
      const settings = resolveOptions({ name: 'a', neighbors, token: 'owner', peerToken: 'peer' });
      const transport = createHttpTransport(settings, post, null, deadline);
      const { kind, reason } = await transport.exchange('b', { name: 'a', value: 7 });
      server.close().closeAllConnections();
      assert.match(`${kind}: ${reason}`, outcome);
      if (!deadline) assert.equal(requests, [[`/under${EXCHANGE_PATH}`, 'peer', undefined]]);
    });
  }
}

const createHandler = (options) =>
  createService({ name: 'a', neighbors: ['b=https://127.0.0.1:1'], ...options }, WEB_PLATFORM);

async function statusOf({ fetch }, path, token = '') {
  const headers = {
    'content-type': 'application/json',
    'gossip-token': token,
    'gossip-peer-token': token,
  };
  const request = new Request(`http://a${path}`, { method: 'POST', headers, body: REPLY });
  return (await fetch(request)).status;
}

test('each token authorizes only its own methods', async () => {
  const paths = [EXCHANGE_PATH, '/gossip.Gossip/Reset', '/gossip.v1.NodeService/InspectNode'];
  const both = { token: 'owner', peerToken: 'peer' };
  const ownerOnly = () => ({
    token: 'owner',
    neighbors: ['b'],
    transport: createMemoryTransport(),
  });
  for (const [options, token, statuses] of [
    [{}, '', [200, 200, 200]],
    [both, '', [401, 401, 401]],
    [both, 'peer', [200, 401, 401]],
    [both, 'owner', [401, 200, 200]],
    [ownerOnly(), '', [403, 401, 401]],
    [ownerOnly(), 'owner', [403, 200, 200]],
    [{ peerToken: 'peer' }, '', [401, 200, 200]],
  ]) {
    const node = await createHandler(options);
    assert.equal(await Promise.all(paths.map((path) => statusOf(node, path, token))), statuses);
  }
});

test('a handler serves under its prefix and no other, until it is closed', async () => {
  const node = await createHandler({ pathPrefix: '/gossip' });
  const calls = ['', '/gossip', '/other', '/gossip2'].map((at) =>
    statusOf(node, at + EXCHANGE_PATH),
  );
  assert.equal(await Promise.all(calls), [200, 200, 404, 404]);
  await node.close();
  assert.is(await statusOf(node, EXCHANGE_PATH), 400);
});

timedTest('a node whose neighbors all have URLs opens a peer port only on request', async () => {
  for (const peerPort of [undefined, 0]) {
    const variables = { NEIGHBORS: 'b=http://127.0.0.1:1', PEER_TOKEN: 'peer' };
    await withNode(variables, { peerPort }, async (node, _, [{ message }]) => {
      assert.is(node.peerPort > 0, peerPort === 0);
      assert.is(message.endsWith('remove PEER_PORT'), peerPort === 0);
    });
  }
});

test('refuses variables that would expose a secret, and does not print it', () => {
  const valid = {
    HOSTNAME: 'a',
    NEIGHBORS: 'b=https://b.test,c=http://[::1],d',
    PEER_TOKEN: 'SECRET',
  };
  const plain = { NEIGHBORS: 'b=http://b.test' };
  assert.is(readNodeOptions(valid).peerToken, 'SECRET');
  assert.is(readNodeOptions({ ...valid, ...plain, PEER_INSECURE: 'True' }).peerInsecure, true);
  for (const [changes, expected] of [
    [plain, /^PEER_TOKEN would cross the network unencrypted .* PEER_INSECURE/],
    [{ ...plain, PEER_INSECURE: 'False' }, /^PEER_TOKEN would cross/],
    [{ PEER_INSECURE: 'no' }, /^PEER_INSECURE is "no"/],
    [{ REQUIRE_TOKEN: 'True', GOSSIP_TOKEN: 'SECRET' }, /^PEER_TOKEN equals GOSSIP_TOKEN/],
    [{ REQUIRE_TOKEN: 'True', GOSSIP_TOKEN: 'SECRET\n' }, /^PEER_TOKEN equals GOSSIP_TOKEN/],
    [{ REQUIRE_TOKEN: 'True', GOSSIP_TOKEN: '\n' }, /^GOSSIP_TOKEN has only spaces/],
    [{ PEER_TOKEN: 'SECRET\n1' }, /^PEER_TOKEN has a line break/],
    [{ GOSSIP_TOKEN: 'SECRET', PEER_TOKEN: undefined }, /^PEER_TOKEN is missing/],
    [{ PEER_TOKEN: '' }, /^PEER_TOKEN is not a token/],
    [{ NEIGHBORS: 'b=https://me:SECRET@b.test' }, /^NEIGHBORS has/],
    [{ NEIGHBORS: 'b=https://me:SECRET,1@b.test' }, /^NEIGHBORS has/],
    [{ NEIGHBORS: 'b=https://b.test?key=SECRET' }, /^NEIGHBORS has/],
  ]) {
    assert.throws(
      () => readNodeOptions({ ...valid, ...changes }),
      ({ message }) => expected.test(message) && !message.includes('SECRET'),
      `${expected}`,
    );
  }
});

test("trims the tokens of the library's options", () => {
  const tokens = { token: 'made-up-token-0001\n', peerToken: 'peer\r\n' };
  const { token, peerToken } = resolveOptions({ name: 'a', neighbors: ['b'], ...tokens });
  assert.equal([token, peerToken], ['made-up-token-0001', 'peer']);
});

test.run();
