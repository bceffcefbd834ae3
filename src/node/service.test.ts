import { setImmediate } from 'node:timers/promises';
import { Code, createClient } from '@connectrpc/connect';
import { createGrpcTransport } from '@connectrpc/connect-node';
import { test } from 'uvu';
import * as assert from 'uvu/assert';
import { NewsService } from '../base/gen/gossip/v1/node_pb.ts';
import { createMemoryTransport } from '../transport/memory.ts';
import { testInTime, withNode } from './served-node.fixture.ts';
import { createService, WEB_PLATFORM } from './service.ts';

const errorOf = (promise) => promise.then(assert.unreachable, (error) => error);

function start(options) {
  const defaults = { name: 'a', neighbors: ['b'], value: 7, token: 'secret', log() {} };
  return createService(
    { ...defaults, transport: createMemoryTransport(), ...options },
    WEB_PLATFORM,
  );
}

async function post(node, method, body) {
  const headers = { 'content-type': 'application/json', 'gossip-token': 'secret' };
  const init = { method: 'POST', headers, body };
  return (await node.fetch(new Request(`http://a/gossip.${method}`, init))).json();
}

const offer = (node, body) => post(node, 'v1.NewsService/OfferValue', body);

testInTime('OfferValue needs the token, keeps only a smaller value, and may be repeated', () =>
  withNode({}, { token: 'secret' }, async ({ controller }, baseUrl) => {
    const client = createClient(NewsService, createGrpcTransport({ baseUrl }));
    assert.is((await errorOf(client.offerValue({ value: 1 }))).code, Code.Unauthenticated);
    const headers = { 'gossip-token': 'secret' };
    const values = [];
    for (const value of [60, 0, 0, 3])
      values.push((await client.offerValue({ value }, { headers })).value);
    assert.equal(values, [50, 0, 0, 0]);
    assert.equal(controller.node.history(), [50, 0]);
  }),
);

test('a fetch handler without a token takes offers only from its program', async () => {
  const node = await start({ token: undefined });
  assert.is((await offer(node, '{"value":1}')).code, 'permission_denied');
  assert.equal(await post(node, 'Gossip/CurrentValue', '{}'), { value: 7 });
  assert.is(await node.offer(2), 2);
});

test('an offer without an int32 changes nothing', async () => {
  const node = await start();
  assert.match((await offer(node, '{}')).message, 'value is missing');
  for (const value of ['1.5', '-2147483649', '"x"'])
    assert.is((await offer(node, `{"value":${value}}`)).code, 'invalid_argument');
  for (const value of [1.5, -(2 ** 31) - 1, '1', undefined, Number.NaN]) {
    const { code, message } = await errorOf(node.offer(value));
    assert.is(code, 'input');
    assert.match(message, /^the offered value is .*: it must be an integer from -2147483648 to/);
  }
  assert.is(node.value(), 7);
});

test('an offer is saved before it is answered, and fails while it cannot be saved', async () => {
  let text = null;
  let isBroken = false;
  async function save(state) {
    await setImmediate();
    if (isBroken) throw new Error('the disk is full');
    text = state;
  }
  const storage = { load: () => text, save };
  const saved = async () => (await start({ storage })).value();
  const node = await start({ storage });
  assert.equal([await offer(node, '{"value":6}'), await saved()], [{ value: 6 }, 6]);
  assert.equal([await node.offer(5), await saved()], [5, 5]);
  isBroken = true;
  assert.is((await offer(node, '{"value":4}')).code, 'unavailable');
  assert.match((await errorOf(node.offer(4))).message, 'could not save');
  isBroken = false;
  assert.equal([await node.offer(4), await saved()], [4, 4]);
});

test('onChange gets each new value, and its errors are logged', async () => {
  const transport = createMemoryTransport();
  const values = [];
  const lines = [];
  function onChange(value) {
    values.push(value);
    if (value === 3) throw new Error('no');
    return Promise.reject(new Error('no'));
  }
  const a = await start({ transport, onChange, log: (line) => lines.push(line) });
  const b = await start({ transport, name: 'b', neighbors: ['a'], value: 3 });
  await a.gossip();
  await a.gossip();
  await b.offer(2);
  await b.gossip();
  await a.offer(1);
  await post(a, 'Gossip/Reset', '{}');
  await setImmediate();
  assert.equal(values, [3, 2, 1, 7]);
  assert.equal(lines, new Array(3).fill('onChange failed'), 'the fourth is throttled');
});

test('without a period, gossip() rejects if its exchange is lost', async () => {
  const exchange = async () => ({ kind: 'lost', reason: 'it hung up' });
  const node = await start({ transport: { ...createMemoryTransport(), exchange } });
  const { code, message } = await errorOf(node.gossip());
  assert.is(code, 'failed');
  assert.match(message, 'the exchange of a with b was lost, it hung up');
});

test('a closed node takes no turn and no offer', async () => {
  const node = await start({ period: 'manual' });
  await node.close();
  for (const call of [node.gossip, () => node.offer(1)])
    assert.is((await errorOf(call())).message, 'the node a is closed');
  assert.is((await offer(node, '{"value":1}')).code, 'unavailable');
  assert.is(node.value(), 7);
});

test.run();
