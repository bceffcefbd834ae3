/** The rules of Plumtree, with the timers and the threshold of iroh-gossip. */
import { test } from 'uvu';
import * as assert from 'uvu/assert';
import plumtree from './plumtree.ts';
import { messages, recipients, startNode, times } from './single-node.fixture.ts';

const ITEM = 100;
const PRUNE = { kind: 'prune' } as const;
const EMPTY_GRAFT = { kind: 'graft', wanted: null } as const;
const gossip = (hop: number) => ({ kind: 'gossip', item: ITEM, hop }) as const;
const graft = (hop: number) => ({ kind: 'graft', wanted: { item: ITEM, hop } }) as const;
const ihave = (hop: number, items = [ITEM]) =>
  ({ kind: 'ihave', copies: items.map((item) => ({ item, hop })) }) as const;

/** Starts a node with the eager peers 1 and 2, and the lazy peers 3 and 4. */
function start() {
  const node = startNode(plumtree, { neighbors: [1, 2, 3, 4] });
  node.receive(3, PRUNE);
  node.receive(4, PRUNE);
  return node;
}

/** Returns the eager and the lazy peers, by what they receive of a published item. */
function probePeers(node: ReturnType<typeof start>) {
  const eager = recipients('gossip', node.publish(999));
  const lazy = recipients('ihave', node.advance(5));
  return { eager, lazy };
}

test('neighbors: new ones start eager', () => {
  const node = startNode(plumtree, { neighbors: [1, 2] });
  node.reachable(3);
  assert.equal(probePeers(node), { eager: [1, 2, 3], lazy: [] });
});

test('neighbors: lost ones leave both sets and the queues of announcers', () => {
  const node = start();
  node.receive(3, ihave(0));
  node.unreachable(1);
  node.unreachable(3);
  assert.equal(node.advance(1000), []);
  assert.equal(probePeers(node), { eager: [2], lazy: [4] });
});

test('spread: the origin sends GOSSIP with hop 0 to its eager peers', () => {
  assert.equal(messages(start().publish(ITEM)), [
    [1, gossip(0)],
    [2, gossip(0)],
  ]);
});

test('spread: 5 ms after the first announcement, each lazy peer gets one IHAVE', () => {
  const node = start();
  node.publish(100);
  assert.equal(node.advance(4), []);
  node.publish(101);
  assert.equal(messages(node.advance(1)), [
    [3, ihave(0, [100, 101])],
    [4, ihave(0, [100, 101])],
  ]);
});

test('GOSSIP, new: is delivered and spread with hop + 1, except to the sender', () => {
  const node = start();
  assert.equal(messages(node.receive(1, gossip(5))), [[2, gossip(6)]]);
  assert.ok(node.has(ITEM));
});

test('GOSSIP, new: a lazy sender gets no IHAVE, and stays lazy', () => {
  const node = start();
  node.receive(3, gossip(5));
  assert.equal(messages(node.advance(5)), [[4, ihave(6)]]);
  assert.equal(probePeers(node), { eager: [1, 2], lazy: [3, 4] });
});

test('GOSSIP, duplicate: makes the sender lazy, and sends PRUNE', () => {
  const node = start();
  node.receive(1, gossip(0));
  assert.equal(messages(node.receive(2, gossip(0))), [[2, PRUNE]]);
  assert.equal(probePeers(node), { eager: [1], lazy: [2, 3, 4] });
});

test('optimization: the announcer with the lowest hop replaces the sender if it saves 7 hops', () => {
  const node = start();
  node.receive(3, ihave(3));
  node.receive(4, ihave(2));
  assert.equal(messages(node.receive(1, gossip(8))), [
    [2, gossip(9)],
    [4, EMPTY_GRAFT],
    [1, PRUNE],
  ]);
  node.advance(5);
  assert.equal(probePeers(node), { eager: [2, 4], lazy: [1, 3] });
});

test('optimization: saving 6 hops changes nothing', () => {
  const node = start();
  node.receive(3, ihave(3));
  assert.equal(messages(node.receive(1, gossip(8))), [[2, gossip(9)]]);
});

test('PRUNE: makes the sender lazy, without a reply', () => {
  const node = start();
  assert.equal(node.receive(1, PRUNE), []);
  assert.equal(probePeers(node), { eager: [2], lazy: [1, 3, 4] });
});

test('IHAVE: announcers are grafted oldest first, after 80 ms and then every 40 ms', () => {
  const node = start();
  node.receive(4, ihave(2));
  node.advance(10);
  node.receive(3, ihave(1));
  const sent = node.advance(1000);
  assert.equal(messages(sent), [
    [4, graft(2)],
    [3, graft(1)],
  ]);
  assert.equal(times('graft', sent), [80, 120]);
  assert.equal(probePeers(node), { eager: [1, 2, 3, 4], lazy: [] });
});

test('IHAVE: after the first expiry, it starts one additional timer of 80 ms', () => {
  const node = startNode(plumtree, { neighbors: [1, 2, 3, 4, 5] });
  node.receive(1, ihave(0));
  node.advance(90);
  for (const peer of [2, 3, 4, 5]) node.receive(peer, ihave(0));
  assert.equal(times('graft', node.advance(1000)), [120, 160, 90 + 80, 200]);
});

test('IHAVE: no announcer is grafted once the item has arrived', () => {
  const node = start();
  node.receive(3, ihave(0));
  node.receive(1, gossip(0));
  node.receive(4, ihave(0));
  assert.equal(recipients('graft', node.advance(1000)), []);
});

test('GRAFT: makes the sender eager, even without a cached id', () => {
  const node = start();
  assert.equal(node.receive(3, EMPTY_GRAFT), []);
  assert.equal(node.receive(4, graft(0)), []);
  assert.equal(probePeers(node), { eager: [1, 2, 3, 4], lazy: [] });
});

test('GRAFT: a cached id is answered with its GOSSIP', () => {
  const node = start();
  node.receive(1, gossip(5));
  assert.equal(messages(node.receive(3, graft(6))), [[3, gossip(6)]]);
});

test.run();
