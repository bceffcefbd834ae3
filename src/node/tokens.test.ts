/** What a node refuses by default. */
import { once } from 'node:events';
import { connect } from 'node:net';
import { test } from 'uvu';
import * as assert from 'uvu/assert';
import { createSeal } from '../member/wire/seal.ts';
import { errorOf, testCluster } from './cluster.fixture.ts';
import { serveNode } from './serve-node.ts';
import { sendRaw, startNode, testInTime, withNode, withPeer } from './served-node.fixture.ts';

const OFFER = 'v1.NewsService/OfferValue';
const GUARDED = {
  GOSSIP_PERIOD: '1h',
  PEER_TOKEN: 'fedcba9876543210fedc',
  NEIGHBORS: 'b=127.0.0.1:1',
};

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

testInTime('with a period, a request over TCP must be sealed with PEER_TOKEN', () =>
  withNode(GUARDED, {}, async ({ peerPort, controller }) => {
    const sealWith = (token, value) => createSeal('b', [token]).seal({ value }).sealed;
    for (const [request, reply] of [
      ['stranger:-100', ''],
      ['b:\t3\r\n', ''],
      [`b:\t~${sealWith('', -100)}\r\n`, 'refused\n'],
      [`c:\t~${sealWith(GUARDED.PEER_TOKEN, -100)}\r\n`, 'refused\n'],
    ])
      assert.is(await sendRaw(peerPort, request), reply);
    assert.is(controller.node.value(), 50);
    const reply = await sendRaw(peerPort, `b:\t~${sealWith(GUARDED.PEER_TOKEN, 3)}\r\n`);
    assert.match(reply, /^sim-g0-n5:\t~[\w+/=]+\r\n$/);
    assert.is(controller.node.value(), 3);
  }),
);

testInTime('with a period, a reply over TCP must be sealed with PEER_TOKEN', async () => {
  const sealWith = (token) => (bytes) => {
    const request = { sealed: `${bytes}`.split('~')[1] };
    return `b:\t~${createSeal('b', [token]).seal({ value: 3 }, request).sealed}\r\n`;
  };
  for (const [reply, value] of [
    [() => 'b:3', 50],
    [sealWith(''), 50],
    [sealWith(GUARDED.PEER_TOKEN), 3],
  ]) {
    await withPeer(reply, ({ port }) =>
      withNode({ ...GUARDED, NEIGHBORS: `b=127.0.0.1:${port}` }, {}, async ({ controller }) => {
        await controller.takeTurn();
        assert.is(controller.node.value(), value);
      }),
    );
  }
});

testCluster('with a period, a node that uses the network needs PEER_TOKEN', async ({ serve }) => {
  for (const options of [
    { neighbors: ['b'] },
    { neighbors: ['b=http://127.0.0.1:1'] },
    { neighbors: undefined, join: ['seeds.invalid'] },
    { peerHost: '0.0.0.0' },
    { advertise: 'a.invalid:1' },
    { acceptedPeerToken: 'old' },
  ]) {
    const { message } = await errorOf(serve('a', { ...options, peerToken: undefined }));
    assert.match(message, 'peerToken is missing');
  }
  const short = await errorOf(serve('a', { neighbors: ['b'], peerToken: 'fifteen-letters' }));
  assert.match(short.message, 'peerToken has fewer than 16 characters');
});

testCluster('without PEER_TOKEN, only this machine can exchange entries', async ({ serve }) => {
  for (const name of ['a', 'localhost', '127.0.0.1']) {
    const options = { neighbors: undefined, join: ['127.0.0.1:1'], peerToken: undefined };
    const { port, peerPort } = await serve(name, options);
    assert.is(await statusOf(port, 'v1.NeighborService/Exchange'), 403);
    // Only Linux has a second address on its loopback.
    if (process.platform !== 'linux') continue;
    const socket = connect(peerPort, '127.0.0.2');
    const error = await errorOf(once(socket, 'connect')).finally(() => socket.destroy());
    assert.is(error.code, 'ECONNREFUSED');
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
