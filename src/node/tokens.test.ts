/** What a node refuses by default. */
import { test } from 'uvu';
import * as assert from 'uvu/assert';
import { serveNode } from './serve-node.ts';
import { sendRaw, startNode, testInTime, withNode, withPeer } from './served-node.fixture.ts';

const OFFER = 'v1.NewsService/OfferValue';
const GUARDED = { GOSSIP_PERIOD: '1h', PEER_TOKEN: 'fedcba9876543210fedc' };
/** From `printf b:3 | openssl dgst -sha256 -hmac fedcba9876543210fedc`. */
const PROOF = '8bcfc0530780ac8e5dd02d679a85a7d4';

async function statusOf(port, method, headers = {}) {
  const response = await fetch(`http://127.0.0.1:${port}/gossip.${method}`, {
    method: 'POST',
    headers: { 'content-type': 'application/json', ...headers },
    body: '{"value":-5}',
  });
  await response.text();
  return response.status;
}

testInTime('a token that is set is required, whatever REQUIRE_TOKEN says', async () => {
  for (const more of [{}, { REQUIRE_TOKEN: 'False' }]) {
    await withNode({ GOSSIP_TOKEN: 'secret', ...more }, {}, async ({ port }) => {
      for (const method of [OFFER, 'Gossip/Reset']) {
        assert.is(await statusOf(port, method), 401);
        assert.is(await statusOf(port, method, { 'gossip-token': 'secret' }), 200);
      }
    });
  }
});

testInTime('without a token, OfferValue works only on loopback and without a proxy', async () => {
  for (const [host, headers, status] of [
    ['127.0.0.1', {}, 200],
    ['127.0.0.1', { 'x-forwarded-for': '203.0.113.9' }, 403],
    ['0.0.0.0', {}, 403],
  ]) {
    const options = { name: 'a', neighbors: ['b=http://127.0.0.1:1'], value: 50, port: 0 };
    const { port, controller, stop } = await serveNode({ ...options, log() {} }, host);
    try {
      assert.is(await statusOf(port, OFFER, headers), status);
      assert.is(controller.node.value(), status === 200 ? -5 : 50);
      assert.is(await statusOf(port, 'Gossip/Reset', headers), 200);
    } finally {
      await stop();
    }
  }
});

testInTime('with a period, a request over TCP must prove PEER_TOKEN', () =>
  withNode(GUARDED, {}, async ({ peerPort, controller }) => {
    for (const request of ['stranger:-100', 'b:\t3\r\n', `b@${PROOF}:-100`, `c@${PROOF}:3`])
      assert.is(await sendRaw(peerPort, request), '');
    assert.is(controller.node.value(), 50);
    assert.match(await sendRaw(peerPort, `b@${PROOF}:3`), /^sim-g0-n5@[0-9a-f]{32}:3$/);
  }),
);

testInTime('with a period, a reply over TCP must prove PEER_TOKEN, which is not sent', async () => {
  for (const [reply, value] of [
    ['b:3', 50],
    [`b@${PROOF}:3`, 3],
  ]) {
    await withPeer(
      () => reply,
      ({ port }, received) =>
        withNode({ ...GUARDED, NEIGHBORS: `b=127.0.0.1:${port}` }, {}, async ({ controller }) => {
          await controller.clock.takeTurn();
          assert.is(controller.node.value(), value);
          assert.match(`${received}`, /^sim-g0-n5@[0-9a-f]{32}:\t50\n$/);
        }),
    );
  }
});

testInTime('without a period, TCP keeps the wire of the original', () =>
  withNode({ PEER_TOKEN: 'peer' }, {}, async ({ peerPort }) => {
    assert.is(await sendRaw(peerPort, 'b:3'), 'sim-g0-n5:3');
  }),
);

testInTime('gossip node does not start with a near miss or an unclear boolean', async () => {
  for (const [variables, message] of [
    [{ ALGORITM: 'untold' }, 'ALGORITM looks like ALGORITHM'],
    [{ RANDOM_INITIALIZATION: '0' }, 'RANDOM_INITIALIZATION is "0"'],
  ]) {
    const node = { HOSTNAME: 'a', NEIGHBORS: 'b=127.0.0.1:1', NODE_VALUE: '7', ...variables };
    const { child, listening, ended } = startNode(node, '--port=0', '--peer-port=0');
    listening.then(() => child.kill());
    const { code, said } = await ended;
    assert.match(said, message);
    assert.is(code, 2);
  }
});

test.run();
