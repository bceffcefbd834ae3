import { createCipheriv, createDecipheriv, hkdfSync } from 'node:crypto';
import { create, fromBinary, toBinary } from '@bufbuild/protobuf';
import { test } from 'uvu';
import * as assert from 'uvu/assert';
import { NoteSchema } from '../../base/gen/gossip/v1/note_pb.ts';
import { callJson, PEER_TOKEN, testCluster } from '../../node/cluster.fixture.ts';
import { until } from '../../server/within.fixture.ts';
import { createMemoryTransport } from '../../transport/memory.ts';
import { createSeal } from './seal.ts';

const WRITE = { key: 'k', value: 'v', stamp: 1, origin: 1, seq: 1 };
const NOTE = { to: 'a', value: 3, writes: [WRITE] };
const sealAs = (name, token = PEER_TOKEN) => createSeal(name, [token]);
const send = (node, message) => callJson(node, 'v1.NeighborService/Exchange', message);
const stateOf = (node) => [node.value(), node.get('k')];

/** Returns the message once for each of its bytes, with that byte changed. */
function listAltered({ name, sealed }) {
  const bytes = Buffer.from(sealed, 'base64');
  const alter = (at) => Buffer.from(bytes.with(at, bytes[at] ^ 1)).toString('base64');
  return Array.from(bytes, (_, at) => ({ name, sealed: alter(at) }));
}

test('a request has the format that note.proto describes', () => {
  const seal = sealAs('b');
  for (const counter of [1, 2]) {
    const bytes = Buffer.from(seal.seal(NOTE).sealed, 'base64');
    assert.is(bytes.readUIntBE(12, 6), counter);
    const key = hkdfSync('sha256', PEER_TOKEN, bytes.subarray(0, 12), 'gossip.v1.Note', 32);
    const cipher = createDecipheriv('chacha20-poly1305', Buffer.from(key), bytes.subarray(6, 18));
    cipher.setAAD(Buffer.from('\0b'));
    cipher.setAuthTag(bytes.subarray(-16));
    const plain = Buffer.concat([cipher.update(bytes.subarray(18, -16)), cipher.final()]);
    assert.equal([...plain.subarray(0, 2)], [0, 2]);
    assert.is(fromBinary(NoteSchema, plain.subarray(2)).writes[0].value, 'v');
  }
});

testCluster('strangers, other tokens and altered messages change nothing', async (cluster) => {
  const a = await cluster.embed('a');
  const valid = sealAs('b').seal(NOTE);
  for (const message of [
    { name: 'b', value: 3 },
    { name: 'b', sealed: '' },
    sealAs('b', '').seal(NOTE),
    sealAs('b', `${PEER_TOKEN}0`).seal(NOTE),
    sealAs('b').seal(NOTE, valid),
    { ...valid, name: 'c' },
    { ...valid, sealed: valid.sealed.slice(0, -4) },
    { ...valid, sealed: ` ${valid.sealed}` },
    ...listAltered(valid),
  ])
    assert.is((await send(a, message)).code, 'unauthenticated', JSON.stringify(message));
  assert.equal(stateOf(a), [50, undefined]);
  assert.match(cluster.logOf('a'), 'the same peerToken');
  await send(a, valid);
  assert.equal(stateOf(a), [3, 'v']);
});

/** Seals any text as b, as note.proto describes. */
function sealText(text, request) {
  const header = Buffer.alloc(18, 7);
  const key = hkdfSync('sha256', PEER_TOKEN, header.subarray(0, 12), 'gossip.v1.Note', 32);
  const cipher = createCipheriv('chacha20-poly1305', Buffer.from(key), header.subarray(6));
  const answered = Buffer.from(request?.sealed ?? '', 'base64').subarray(0, 18);
  cipher.setAAD(Buffer.concat([Buffer.of(request ? 1 : 0), answered, Buffer.from('b')]));
  const parts = [header, cipher.update(text), cipher.final(), cipher.getAuthTag()];
  return { name: 'b', sealed: Buffer.concat(parts).toString('base64') };
}

for (const [protocol, preamble] of [
  [0, []],
  [1, [0, 1]],
  [3, [0, 3]],
]) {
  testCluster(`protocol ${protocol} is refused by name, in both directions`, async (cluster) => {
    const text = Buffer.of(...preamble, ...toBinary(NoteSchema, create(NoteSchema, NOTE)));
    const exchange = async (_, request) => ({ kind: 'reply', message: sealText(text, request) });
    const a = await cluster.embed('a', { transport: { ...createMemoryTransport(), exchange } });
    const mismatch = `it speaks protocol ${protocol}, but this node speaks protocol 2`;
    await send(a, sealText(text));
    assert.match(cluster.logOf('a'), `refused a message: ${mismatch}`);
    await a.gossip();
    assert.match((await callJson(a, 'v1.NodeService/InspectNode')).node.problem, mismatch);
    assert.match(await (await a.fetch(new Request('http://a/readyz'))).text(), mismatch);
    assert.equal(stateOf(a), [50, undefined]);
  });
}

testCluster('a note with an invalid number changes nothing', async ({ embed }) => {
  const a = await embed('a');
  const b = sealAs('b');
  for (const number of [NaN, Infinity, -1, 0.5, 2 ** 53]) {
    for (const fields of [
      ...['stamp', 'origin', 'seq'].map((field) => ({ writes: [{ ...WRITE, [field]: number }] })),
      ...['origin', 'seq'].map((field) => ({ heads: [{ [field]: number }] })),
      ...['position', 'through', 'unsaved'].map((field) => ({ [field]: number })),
      { repair: { after: number } },
    ])
      assert.is((await send(a, b.seal({ ...NOTE, ...fields }))).code, 'unauthenticated');
  }
  assert.equal(stateOf(a), [50, undefined]);
});

testCluster('a message for another node, or a replay, changes nothing', async ({ embed }) => {
  const a = await embed('a');
  const c = await embed('c');
  const request = sealAs('b').seal(NOTE);
  await send(c, request);
  assert.equal(stateOf(c), [50, undefined]);
  await send(a, request);
  await a.delete('k');
  await send(a, request);
  assert.equal(stateOf(a), [3, undefined]);
});

testCluster('only the reply to its own request counts for a caller', async ({ embed }) => {
  const b = sealAs('b');
  const requests = [];
  let respond = null;
  async function exchange(_, request) {
    requests.push(request);
    return { kind: 'reply', message: respond(request) };
  }
  const a = await embed('a', { transport: { ...createMemoryTransport(), exchange } });
  for (respond of [
    (request) => request,
    () => b.seal(NOTE),
    () => b.seal(NOTE, requests[0]),
    () => ({ name: 'b', value: 3 }),
    (request) => sealAs('b', 'another').seal(NOTE, request),
    (request) => sealAs('c').seal(NOTE, request),
  ]) {
    await a.gossip();
    assert.equal(stateOf(a), [50, undefined], `${respond}`);
    assert.match((await callJson(a, 'v1.NodeService/InspectNode')).node.problem, 'no answer');
  }
  respond = (request) => b.seal(NOTE, request);
  await a.gossip();
  assert.equal(stateOf(a), [3, 'v']);
});

testCluster('tokens rotate in three steps, one node at a time', async ({ embed }) => {
  const nodes = {};
  for (const name of ['a', 'b']) nodes[name] = await embed(name, { peerToken: 'old' });
  for (const [step, tokens] of Object.entries({
    accept: { peerToken: 'old', acceptedPeerToken: 'new' },
    switch: { peerToken: 'new', acceptedPeerToken: 'old' },
    retire: { peerToken: 'new' },
  })) {
    for (const name of ['a', 'b']) {
      await nodes[name].close();
      nodes[name] = await embed(name, tokens);
      await nodes[name].put(`${step} ${name}`, 'v');
      await until(async () => {
        for (const node of [nodes.a, nodes.b]) await node.gossip();
        return nodes.a.members().length + nodes.b.members().length === 4;
      });
    }
  }
  assert.equal([nodes.a.entries().size, nodes.b.entries().size], [6, 6]);
  assert.is((await send(nodes.a, sealAs('b', 'old').seal(NOTE))).code, 'unauthenticated');
});

test.run();
