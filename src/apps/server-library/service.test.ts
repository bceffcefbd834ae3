import { connect } from 'node:net';
import { setTimeout as sleep } from 'node:timers/promises';
import { Code, createClient } from '@connectrpc/connect';
import { createGrpcWebTransport } from '@connectrpc/connect-web';
import { test } from 'uvu';
import * as assert from 'uvu/assert';
import { freePort } from '../../server/free-port.fixture.ts';
import { timedTest } from '../../server/within.fixture.ts';
import { Gossip, NodeService } from '../library/client.ts';
import * as web from '../library/service.ts';
import { createMemoryTransport, createNodeService } from './service.ts';

const log = () => {};

function clientOf({ fetch: handle }, service = Gossip) {
  const fetch = (url, init) => handle(new Request(url, init));
  return createClient(service, createGrpcWebTransport({ baseUrl: 'http://node', fetch }));
}

const inspect = async (node) => (await clientOf(node, NodeService).inspectNode({})).node;
const messageOf = (promise) => promise.then(assert.unreachable, ({ message }) => message);

/** Each returns the options that connect the nodes a and b. */
const PAIRS = {
  async memory() {
    const transport = createMemoryTransport();
    return [
      { neighbors: ['b'], transport },
      { neighbors: ['a'], transport },
    ];
  },
  async TCP() {
    const a = await freePort();
    const b = await freePort();
    return [
      { neighbors: [`b=127.0.0.1:${b}`], peerPort: a },
      { neighbors: [`a=localhost:${a}`], peerPort: b },
    ];
  },
};

for (const [name, connectPair] of Object.entries(PAIRS)) {
  timedTest(`${name}: two nodes exchange, and a closed one is unreachable`, async () => {
    const [ofA, ofB] = await connectPair();
    const a = await createNodeService({ name: 'a', value: 7, log, ...ofA });
    const b = await createNodeService({ name: 'b', value: 3, log, ...ofB });
    assert.match(await messageOf(createNodeService({ name: 'a', ...ofA })), /already has|in use/);
    await clientOf(a).gossip({});
    assert.equal(
      [(await inspect(a)).history, (await inspect(b)).history],
      [
        [7, 3],
        [3, 3],
      ],
    );
    await Promise.all([b.close(), b.close()]);
    await clientOf(a).gossip({});
    const { history, problem } = await inspect(a);
    assert.equal(history, [7, 3]);
    assert.match(problem, /^a got no answer from b: /);
    await clientOf(a).reset({});
    assert.is((await inspect(a)).problem, '');
    await a.close();
    assert.is((await a.fetch(new Request('http://a/healthz'))).status, 503);
  });
}

timedTest('close answers a neighbor that has already connected', async () => {
  const node = await createNodeService({
    name: 'a',
    neighbors: ['b=127.0.0.1:1'],
    peerPort: 0,
    value: 7,
  });
  const socket = connect(node.peerPort, '127.0.0.1');
  await new Promise((resolve) => socket.on('connect', resolve));
  // The node must accept the connection first.
  for (let turn = 0; turn < 6; turn++) await sleep(5);
  const closed = node.close();
  await sleep(5);
  socket.write('b:3');
  assert.is(`${await socket.toArray()}`, 'a:3');
  await closed;
});

timedTest('StopApplication calls onStop, and without it closes the node', async () => {
  const options = { neighbors: ['x'], transport: createMemoryTransport() };
  const logged = Promise.withResolvers();
  const onStop = () => Promise.reject(new Error('mine'));
  const kept = await createNodeService({
    ...options,
    name: 'a',
    onStop,
    log: (_, fields) => logged.resolve(fields),
  });
  await clientOf(kept).stopApplication({});
  assert.equal(await logged.promise, { node: 'a', problem: 'Error: mine' });
  await clientOf(kept).reset({});

  const closed = await createNodeService({ ...options, name: 'b' });
  await clientOf(closed).stopApplication({});
  assert.is(
    (
      await clientOf(closed)
        .reset({})
        .catch((error) => error)
    ).code,
    Code.Unavailable,
  );
});

timedTest('a transport that throws or delivers nonsense changes no value', async () => {
  for (const exchange of [
    () => Promise.reject(new Error('down')),
    async () => ({ kind: 'reply', message: { name: 'b', value: 0.5 } }),
    async () => undefined,
  ]) {
    async function listen(_, answer) {
      for (const message of [null, 'b:1', { name: 'b', value: '1' }])
        assert.is(answer(message), null);
      return { async close() {} };
    }
    const node = await createNodeService({
      name: 'a',
      neighbors: ['b'],
      value: 7,
      transport: { listen, exchange },
      log,
    });
    assert.is(
      (
        await clientOf(node)
          .gossip({})
          .catch((error) => error)
      ).code,
      Code.Aborted,
    );
    assert.equal((await inspect(node)).history, [7]);
  }
});

timedTest(
  'a custom strategy gets its measures and parameters, and history shows its end',
  async () => {
    const byDegree = {
      summary: 'by a power of the degree',
      parameters: { power: { type: 'number', description: 'exponent', default: 1 } },
      measures: ['degree'],
      weigh: ({ measures }, { power }, out) =>
        out.set(measures.degree.map((degree) => degree ** power)),
    };
    const transport = createMemoryTransport();
    const node = await web.createNodeService({
      name: 'a',
      neighbors: ['b', 'c'],
      value: 500,
      algorithm: 'by_degree',
      strategies: { by_degree: byDegree },
      measures: { degree: [2, 3] },
      parameters: { power: [2, 3] },
      repetitions: 1,
      transport,
    });
    const weights = async () => (await inspect(node)).neighbors.map(({ weight }) => weight);
    assert.equal(await weights(), [4, 9]);
    await clientOf(node).reset({});
    assert.equal(await weights(), [8, 27]);
    for (let value = 150; value > 0; value--) await transport.exchange('a', { name: 'b', value });
    const { history, participations } = await inspect(node);
    assert.equal([participations, history.length, history[0], history.at(-1)], [150, 100, 100, 1]);
  },
);

test('messages name options, all at once', async () => {
  const options = { name: 'a', neighbors: ['b'], transport: createMemoryTransport() };
  for (const [changes, message] of [
    [
      { name: undefined, neighbors: 'b' },
      /^name is missing: .*\n +neighbors is "b": it must be a list/,
    ],
    [{ neighbours: ['b'] }, /^neighbours is not an option; did you mean neighbors\?$/],
    [{ neighbors: [] }, /^neighbors is empty/],
    [{ value: 0.5 }, /^value is 0.5: it must be an integer/],
    [{ token: '' }, /^token is empty/],
    [{ measures: { degree: [1, 2] } }, /^measures.degree has 2 numbers, but neighbors has 1 name:/],
    [{ algorithm: 'community_based' }, /^measures.community is missing: algorithm community_based/],
    [{ parameters: { facter: 2 } }, /has no parameter "facter"/],
    [{ transport: {} }, /^transport is of the type object: it must be an object with the methods/],
  ]) {
    assert.match(await messageOf(createNodeService({ ...options, ...changes })), message);
  }
  assert.match(await messageOf(createNodeService()), /^name is missing/);
});

test('with only web APIs, it says what the runtime lacks', async () => {
  const options = { name: 'a', neighbors: ['b'] };
  assert.match(await messageOf(web.createNodeService(options)), /^transport is missing/);
  const transport = web.createMemoryTransport();
  const read = web.readNodeOptions({
    HOSTNAME: 'a',
    NEIGHBORS: 'b',
    STRATEGY_DIR: 'mine',
    PEER_PORT: 1,
    KV: {},
  });
  assert.match(
    await messageOf(web.createNodeService({ ...read, transport })),
    /folder of STRATEGY_DIR/,
  );
  const node = await web.createNodeService({ ...options, transport });
  assert.is((await node.fetch(new Request('http://a/metrics'))).status, 404);
});

test.run();
