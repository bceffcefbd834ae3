import http2 from 'node:http2';
import { buffer } from 'node:stream/consumers';
import { setTimeout as sleep } from 'node:timers/promises';
import { Code, createClient } from '@connectrpc/connect';
import { createAsyncIterable } from '@connectrpc/connect/protocol';
import { createConnectTransport, createGrpcTransport } from '@connectrpc/connect-node';
import { test } from 'uvu';
import * as assert from 'uvu/assert';
import { Gossip } from '../../base/gen/gossip/gossip_pb.ts';
import { NodeService, Step, StepService } from '../../base/gen/gossip/v1/node_pb.ts';
import { createCaller } from '../../server/caller.ts';
import { findNodeServices } from '../find.ts';
import { runnerOf, testInTime, withNode } from '../served-node.fixture.ts';
import { openStepStream } from './stream.ts';

const replyOf = (name) => ({ kind: 'reply', message: { name, value: 20 } });

/** Serves a node whose exchanges go to `partner.reply`, and connects a runner's client. */
function onNode(what, use, variables = {}) {
  const partner = { reply: replyOf };
  const transport = {
    listen: async () => ({ close() {} }),
    exchange: (name) => partner.reply(name),
  };
  testInTime(what, () =>
    withNode(variables, { transport }, async (node, url) => {
      const [{ client }] = await findNodeServices([`127.0.0.1:${node.port}`], { token: 't' });
      await use({ node, url, client, partner }).finally(client.close);
    }),
  );
}

async function openStream(client) {
  client.openStream();
  while ((await client.currentValue({})).$typeName !== 'gossip.v1.TakeStepsResponse');
}

function takeSteps(baseUrl, steps) {
  const client = createClient(StepService, createGrpcTransport({ baseUrl }));
  return Array.fromAsync(client.takeSteps(createAsyncIterable(steps.map((step) => ({ step })))));
}

onNode('the stream reports each exchange, and announces its partner', async ({ client, url }) => {
  await openStream(client);
  for (let turn = 0; turn < 20; turn++) {
    if (turn === 17) await client.reset({});
    const announced = client.nextPartner();
    const { partner, partnerValue, value } = (await client.gossip({})).exchange;
    assert.equal([partner, partnerValue, value], [announced, 20, 20]);
  }
  const { node } = await client.inspectNode({});
  assert.equal(node.history, [50, 20, 20, 20]);
  for (const create of [createGrpcTransport, createConnectTransport]) {
    const unary = createClient(NodeService, create({ baseUrl: url, httpVersion: '2' }));
    assert.equal((await unary.inspectNode({})).node, node);
  }
});

onNode(
  'a node with memory announces no partner',
  async ({ client }) => {
    await openStream(client);
    assert.is(client.nextPartner(), '');
  },
  { ALGORITHM: 'default_memory', PRIOR_PARTNER_FACTOR: '0.5' },
);

onNode(
  'steps need the token, on the stream and as gRPC calls',
  async ({ client, node, url }) => {
    const headers = { 'gossip-token': 'wrong' };
    for (const call of [
      () => takeSteps(url, [Step.GOSSIP]),
      () => runnerOf(url).gossip({}),
      () => runnerOf(url).gossip({}, { headers }),
    ])
      assert.is(await call().catch(({ code }) => code), Code.Unauthenticated);
    assert.is(node.controller.node.participations(), 0);
    await openStream(client);
  },
  { REQUIRE_TOKEN: 'True', GOSSIP_TOKEN: 't' },
);

onNode('an old stream is replaced between steps, and loses none', async ({ node }) => {
  const caller = createCaller(`127.0.0.1:${node.port}`, {});
  let streams = 0;
  const counting = { stream: (...args) => ++streams && caller.stream(...args) };
  const steps = openStepStream(counting, {}, 0);
  const take = () => steps.take(Step.GOSSIP, Gossip.method.gossip, 60_000);
  while (!steps.isOpen()) await sleep(5);
  for (let pair = 0; pair < 40; pair++) await Promise.all([take(), take()]);
  caller.close();
  assert.equal([streams, node.controller.counters.initiated], [41, 80]);
});

onNode('an unknown step is an invalid argument', async ({ url }) => {
  assert.is(await takeSteps(url, [99]).catch(({ code }) => code), Code.InvalidArgument);
});

/** Writes pieces of bytes to the stream, and returns the status and the bytes of the response. */
async function writeRaw(url, pieces, headers) {
  const session = http2.connect(url);
  const stream = session.request({
    ':method': 'POST',
    ':path': '/gossip.v1.StepService/TakeSteps',
    'content-type': 'application/grpc',
    ...headers,
  });
  const status = Promise.withResolvers();
  const readStatus = ({ 'grpc-status': code }) => code && status.resolve(Number(code));
  const body = buffer(stream.on('response', readStatus).on('trailers', readStatus));
  for (const piece of pieces)
    await new Promise((resolve) => stream.write(Buffer.from(piece), resolve));
  stream.end();
  return Promise.all([status.promise, body]).finally(() => session.destroy());
}

onNode(
  'the stream takes split and joined frames as Connect does, and rejects broken ones',
  async ({ url }) => {
    const read = [0, 0, 0, 0, 2, 8, Step.CURRENT_VALUE];
    for (const [pieces, code] of [
      [[read, read], 0],
      [[[...read, ...read.slice(0, 3)], read.slice(3)], 0],
      [[Array(3000).fill(read).flat()], 0],
      [[read, read.slice(0, 6)], Code.InvalidArgument],
      [[read, [0, 0, 0, 0, 1, 8]], Code.InvalidArgument],
      [[read, read.slice(0, 5)], Code.InvalidArgument],
      [[[1, ...read.slice(1)]], Code.Internal],
      [[[0, 0, 1, 0, 1, 0]], Code.ResourceExhausted],
    ]) {
      const [status, body] = await writeRaw(url, pieces);
      assert.is(status, code);
      // A stream with a deadline goes through Connect.
      const [, expected] = await writeRaw(url, pieces, { 'grpc-timeout': '1H' });
      assert.equal(body, expected);
    }
  },
);

onNode('after a failed step, calls are unary', async ({ client, partner }) => {
  await openStream(client);
  partner.reply = () => ({ kind: 'lost', reason: 'cut' });
  assert.match(await client.gossip({}).catch(String), /did not answer Gossip: .* was lost, cut/);
  assert.is(client.nextPartner(), '');
  assert.equal(await client.currentValue({}), {
    $typeName: 'gossip.CurrentValueResponse',
    value: 50,
  });
});

onNode('a step fails at its deadline', async ({ client, partner }) => {
  await openStream(client);
  const { promise, resolve } = Promise.withResolvers();
  partner.reply = () => promise;
  assert.match(
    await client.gossip({}, 20).catch(String),
    'Gossip: the deadline of 20 ms has passed',
  );
  resolve(replyOf('b'));
});

onNode('a node that stops ends an idle stream', async ({ client, node }) => {
  await openStream(client);
  await node.stop(3_600_000);
  assert.match(await client.gossip({}).catch(String), 'did not answer Gossip');
});

for (const [protocol, create, httpVersion] of [
  ['gRPC', createGrpcTransport],
  ['Connect over HTTP/2', createConnectTransport, '2'],
  ['Connect over HTTP/1.1', createConnectTransport, '1.1'],
]) {
  onNode(
    `${protocol}: queued calls that timed out or were canceled are dropped`,
    async ({ node, url, partner }) => {
      const client = createClient(Gossip, create({ baseUrl: url, httpVersion }));
      const { promise, resolve } = Promise.withResolvers();
      partner.reply = (name) => promise.then(() => replyOf(name));
      const blocking = node.controller.gossip();
      const { gossip } = node.controller;
      const queued = [];
      node.controller.gossip = (isAbandoned) => {
        queued.push(isAbandoned);
        return gossip(isAbandoned);
      };
      const cancel = new AbortController();
      const canceled = Array.from({ length: 10 }, () => client.gossip({}, cancel).catch(String));
      while (queued.length < 10) await sleep(5);
      cancel.abort();
      const expired = Array.from({ length: 10 }, () =>
        client.gossip({}, { timeoutMs: 100 }).catch(String),
      );
      await Promise.all([...canceled, ...expired]);
      await client.currentValue({});
      while (!queued.every((isAbandoned) => isAbandoned())) await sleep(5);
      resolve();
      await blocking;
      await client.gossip({});
      assert.is(node.controller.counters.initiated, 2);
    },
  );
}

test.run();
