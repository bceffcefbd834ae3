/** The rules of gossipsub, with the defaults of go-libp2p-pubsub: D = 6, Dlo = 5, Dhi = 12, Dout = 2, Dlazy = 6. */
import { test } from 'uvu';
import * as assert from 'uvu/assert';
import gossipsub from './gossipsub.ts';
import {
  messages,
  type NodeOptions,
  ofKind,
  range,
  recipients,
  startNode,
  times,
} from './single-node.fixture.ts';

const HEARTBEAT = 1000;
const ITEM = 100;
const GRAFT = { kind: 'graft' } as const;
const PRUNE = { kind: 'prune' } as const;
const IDONTWANT = { kind: 'idontwant', item: ITEM } as const;
const ihave = (...items: number[]) => ({ kind: 'ihave', items }) as const;
const iwant = (...items: number[]) => ({ kind: 'iwant', items }) as const;
const answer = (...items: number[]) => ({ kind: 'answer', items }) as const;

/** Starts a node with the peers 1 to `peers`, of which 1 to `mesh` graft it. Its first heartbeat is at 500 ms. */
function start({
  mesh = 6,
  peers = 20,
  ...options
}: NodeOptions<never> & { mesh?: number; peers?: number } = {}) {
  const node = startNode(gossipsub, { neighbors: range(1, peers), ...options });
  for (const peer of range(1, mesh)) node.receive(peer, GRAFT);
  return node;
}

/** Returns the mesh, as the peers that receive a published item. */
const probeMesh = (node: ReturnType<typeof start>) => recipients('message', node.publish(999));

test('publish: sends to the mesh', () => {
  assert.equal(recipients('message', start().publish(ITEM)), range(1, 6));
});

test('publish: sends to all neighbors with flood publish', () => {
  const node = start({ parameters: { floodPublish: true } });
  assert.equal(recipients('message', node.publish(ITEM)), range(1, 20));
});

test('message: only the first copy is forwarded, to the mesh except the sender', () => {
  const node = start();
  assert.equal(recipients('message', node.receive(1, ITEM)), range(2, 6));
  assert.equal(node.receive(2, ITEM), []);
});

test('message: a pulled copy is forwarded too', () => {
  assert.equal(recipients('message', start().receive(7, answer(ITEM))), range(1, 6));
});

test('message: 1,024 bytes or more trigger IDONTWANT before validation', () => {
  const receive = (itemBytes: number) =>
    start({ itemBytes, parameters: { validate: 50 } }).receive(1, ITEM);
  assert.equal(receive(1023), []);
  assert.equal(recipients('idontwant', receive(1024)), range(2, 6));
});

test('message: is delivered and forwarded after validation, even to senders of duplicates', () => {
  const node = start({ parameters: { validate: 50 } });
  node.receive(1, ITEM);
  node.receive(2, ITEM);
  assert.equal(node.advance(49), []);
  assert.not(node.has(ITEM));
  assert.equal(recipients('message', node.advance(1)), range(2, 6));
  assert.ok(node.has(ITEM));
});

test('heartbeat: every 15th deletes the backoffs that expired over 2 s ago', () => {
  function graftTimes(prunedAt: number) {
    const node = start({ mesh: 1, peers: 1 });
    node.advance(prunedAt);
    node.receive(1, PRUNE);
    return times('graft', node.advance(100_000));
  }
  // The 75th heartbeat is at 74.5 s, which is 62 s after 12.5 s.
  assert.equal(graftTimes(12_499), [74_500]);
  assert.equal(graftTimes(12_500), [89_500]);
});

test('heartbeat: a mesh below Dlo is grafted up to D', () => {
  assert.equal(start({ mesh: 5 }).advance(HEARTBEAT), []);
  const node = start({ mesh: 4 });
  const grafted = recipients('graft', node.advance(HEARTBEAT));
  assert.is(grafted.length, 2);
  assert.equal(probeMesh(node), [1, 2, 3, 4, ...grafted]);
});

test('heartbeat: a mesh at Dhi is pruned to D, and keeps Dout outbound peers', () => {
  assert.equal(start({ mesh: 11 }).advance(HEARTBEAT), []);
  for (const first of range(1, 11)) {
    const outbound = [first, first + 1];
    const node = start({ mesh: 12, outbound });
    const pruned = recipients('prune', node.advance(HEARTBEAT));
    assert.is(pruned.length, 6);
    assert.not(outbound.some((peer) => pruned.includes(peer)));
    assert.is(probeMesh(node).length, 6);
  }
});

test('heartbeat: outbound candidates are grafted up to Dout', () => {
  const sent = start({ mesh: 5, outbound: [1, 19, 20] }).advance(HEARTBEAT);
  const grafted = recipients('graft', sent);
  assert.is(grafted.length, 1);
  assert.ok(grafted[0] >= 19);
});

test('heartbeat: IHAVE goes to max(Dlazy, floor(k / 4)) of the k peers outside the mesh', () => {
  function countTargets(k: number) {
    const node = start({ peers: 6 + k });
    node.publish(ITEM);
    const targets = recipients('ihave', node.advance(HEARTBEAT));
    assert.ok(targets.every((peer) => peer > 6));
    return targets.length;
  }
  assert.equal([4, 10, 27, 28, 100].map(countTargets), [4, 6, 6, 7, 25]);
});

test('heartbeat: the targets of IHAVE are drawn again each time', () => {
  const node = start();
  node.publish(ITEM);
  const first = recipients('ihave', node.advance(HEARTBEAT));
  assert.not.equal(recipients('ihave', node.advance(HEARTBEAT)), first);
});

test('heartbeat: one IHAVE lists the ids of the newest three windows', () => {
  const node = start({ peers: 7 });
  node.publish(100);
  node.advance(HEARTBEAT);
  node.publish(101);
  assert.equal(messages(node.advance(10 * HEARTBEAT)), [
    [7, ihave(100, 101)],
    [7, ihave(100, 101)],
    [7, ihave(101)],
  ]);
});

test('heartbeat: the cache keeps five windows', () => {
  const node = start();
  node.publish(ITEM);
  node.advance(4 * HEARTBEAT);
  assert.equal(messages(node.receive(7, iwant(ITEM))), [[7, answer(ITEM)]]);
  node.advance(HEARTBEAT);
  assert.equal(node.receive(7, iwant(ITEM)), []);
});

test('GRAFT: adds the sender once, without a reply', () => {
  const node = start();
  assert.equal(node.receive(7, GRAFT), []);
  assert.equal(node.receive(7, GRAFT), []);
  assert.equal(probeMesh(node), range(1, 7));
});

test('GRAFT: is refused with PRUNE during the backoff of 60 s', () => {
  const node = start({ mesh: 8 });
  node.receive(1, PRUNE);
  node.receive(2, PRUNE);
  node.advance(59_999);
  assert.equal(messages(node.receive(1, GRAFT)), [[1, PRUNE]]);
  node.advance(1);
  assert.equal(node.receive(2, GRAFT), []);
  assert.equal(probeMesh(node), range(2, 8));
});

test('GRAFT: a mesh at Dhi accepts only outbound peers', () => {
  const node = start({ mesh: 12, outbound: [13] });
  assert.equal(messages(node.receive(14, GRAFT)), [[14, PRUNE]]);
  assert.equal(node.receive(13, GRAFT), []);
  assert.equal(probeMesh(node), range(1, 13));
});

test('PRUNE: removes the sender, without a reply', () => {
  const node = start();
  assert.equal(node.receive(1, PRUNE), []);
  assert.equal(probeMesh(node), range(2, 6));
});

test('PRUNE: the node that sends it also starts a backoff', () => {
  const node = start({ mesh: 12 });
  const [{ to }] = ofKind('prune', node.advance(HEARTBEAT));
  assert.equal(messages(node.receive(to, GRAFT)), [[to, PRUNE]]);
});

test('IHAVE: one IWANT requests all unseen ids, from every announcer', () => {
  const node = start({ parameters: { validate: 50 } });
  node.publish(100);
  node.receive(1, 101);
  assert.equal(node.receive(7, ihave(100, 101)), []);
  assert.equal(messages(node.receive(7, ihave(100, 102, 103))), [[7, iwant(102, 103)]]);
  assert.equal(messages(node.receive(8, ihave(102))), [[8, iwant(102)]]);
});

test('IWANT: one frame returns the cached messages that are not unwanted', () => {
  const node = start({ itemBytes: 1024 });
  for (const item of [ITEM, 101, 102]) node.publish(item);
  node.receive(7, IDONTWANT);
  assert.equal(messages(node.receive(7, iwant(ITEM, 101, 102, 103))), [[7, answer(101, 102)]]);
});

test('IWANT: is answered at most three times per message and peer', () => {
  const node = start();
  node.publish(ITEM);
  const sent = [7, 7, 7, 7, 8].flatMap((peer) => node.receive(peer, iwant(ITEM)));
  assert.equal(recipients('answer', sent), [7, 7, 7, 8]);
});

test('IDONTWANT: is remembered for three heartbeats', () => {
  function forwardAfter(heartbeats: number) {
    const node = start({ itemBytes: 1024 });
    node.receive(2, IDONTWANT);
    node.advance(heartbeats * HEARTBEAT);
    return recipients('message', node.receive(1, ITEM));
  }
  assert.equal(forwardAfter(2), range(3, 6));
  assert.equal(forwardAfter(3), range(2, 6));
});

test('failure: a closed connection removes the peer from the mesh and from gossip', () => {
  const node = start({ peers: 8 });
  node.unreachable(1);
  node.unreachable(7);
  assert.equal(probeMesh(node), range(2, 6));
  assert.equal(recipients('ihave', node.advance(HEARTBEAT)), [8]);
});

test('queue: a frame is dropped if 32 are waiting behind the one being written', () => {
  const node = start({ backlog: { 1: 33, 2: 32 } });
  assert.equal(recipients('message', node.publish(ITEM)), range(2, 6));
});

test.run();
