/** The rules of HyParView, with the defaults of iroh-gossip: an active view of 5 and a passive view of 30. */
import { test } from 'uvu';
import * as assert from 'uvu/assert';
import { messages, ofKind, range, recipients, startNode, times } from '../single-node.fixture.ts';
import hyparview from './hyparview.ts';

const NEWCOMER = 99;
const ORIGIN = 98;
const FULL = range(1, 5);
const JOIN = { kind: 'join' } as const;
const DISCONNECT = { kind: 'disconnect', isReply: false } as const;
const LOW_PRIORITY = { kind: 'neighbor', isUrgent: false, isReply: false } as const;
const HIGH_PRIORITY = { ...LOW_PRIORITY, isUrgent: true } as const;
const ACCEPT = { ...LOW_PRIORITY, isReply: true } as const;
const forwardJoin = (ttl: number) => ({ kind: 'forward_join', newcomer: NEWCOMER, ttl }) as const;
const shuffle = (ttl: number, peers: number[]) =>
  ({ kind: 'shuffle', origin: ORIGIN, peers, ttl }) as const;
const shuffleReply = (peers: number[]) => ({ kind: 'shuffle_reply', peers }) as const;

/** Starts a node with these views. Its first shuffle is at 30 s. */
function start(active: number[], passive: number[] = []) {
  const node = startNode(hyparview);
  for (const peer of active) node.receive(peer, LOW_PRIORITY);
  node.receive(ORIGIN, shuffleReply(passive));
  return node;
}

type Node = ReturnType<typeof start>;

const activeView = (node: Node) => range(0, 99).filter((peer) => node.beliefOf(peer) === 'alive');

/** Returns the passive view, from the reply to a shuffle so large that the node lists both of its views. */
function probePassiveView(node: Node): number[] {
  const active = activeView(node);
  const [reply] = node.receive(active[0], shuffle(0, Array(100).fill(active[0])));
  return reply.message.peers.slice(0, -active.length).sort((a, b) => a - b);
}

test('views: are disjoint, and exclude the node itself', () => {
  const node = start([1], [0, 1, 10, 11, 11]);
  node.receive(10, LOW_PRIORITY);
  assert.equal(activeView(node), [1, 10]);
  assert.equal(probePassiveView(node), [11]);
});

test('adding active: a full view evicts a member with DISCONNECT, and keeps it as passive', () => {
  const node = start(FULL);
  const evicted = recipients('disconnect', node.receive(6, HIGH_PRIORITY));
  assert.is(evicted.length, 1);
  assert.equal(
    activeView(node),
    range(1, 6).filter((peer) => peer !== evicted[0]),
  );
  assert.equal(probePassiveView(node), evicted);
});

test('adding passive: a full view evicts an entry', () => {
  const passive = probePassiveView(start([1], range(10, 40)));
  assert.is(passive.length, 30);
  assert.ok(passive.includes(40));
});

test('adding passive: entries just sent in a shuffle are evicted first', () => {
  const node = start(FULL, range(10, 39));
  const [{ message }] = node.advance(30_000);
  node.receive(ORIGIN, shuffleReply(range(40, 43)));
  const kept = range(10, 43).filter((peer) => !message.peers.includes(peer));
  assert.equal(probePassiveView(node), kept);
});

test('JOIN: a newcomer sends it to its contact, and adds the contact when it accepts', () => {
  const node = startNode(hyparview, { contact: 1 });
  assert.equal(messages(node.advance(0)), [[1, JOIN]]);
  assert.equal(node.receive(1, ACCEPT), []);
  assert.equal(activeView(node), [1]);
});

test('JOIN: the contact adds the newcomer, and sends FORWARDJOIN with ttl 6 to the others', () => {
  const node = start([1, 2]);
  assert.equal(messages(node.receive(NEWCOMER, JOIN)), [
    [NEWCOMER, { ...HIGH_PRIORITY, isReply: true }],
    [1, forwardJoin(6)],
    [2, forwardJoin(6)],
  ]);
  assert.equal(activeView(node), [1, 2, NEWCOMER]);
});

test('FORWARDJOIN: ends with a high-priority NEIGHBOR at ttl 0, or with one active peer', () => {
  assert.equal(messages(start(FULL).receive(1, forwardJoin(0))), [[NEWCOMER, HIGH_PRIORITY]]);
  assert.equal(messages(start([1]).receive(1, forwardJoin(6))), [[NEWCOMER, HIGH_PRIORITY]]);
});

test('FORWARDJOIN: otherwise goes with ttl - 1 to a random active peer, except the sender', () => {
  const node = start([1, 2, 3]);
  const sent = range(1, 20).flatMap(() => node.receive(1, forwardJoin(1)));
  assert.is(sent.length, 20);
  assert.equal(sent[0].message, forwardJoin(0));
  assert.equal(new Set(recipients('forward_join', sent)), new Set([2, 3]));
});

test('FORWARDJOIN: stores the newcomer as passive only at ttl 3', () => {
  const node = start(FULL);
  node.receive(1, forwardJoin(4));
  node.receive(1, forwardJoin(2));
  assert.equal(probePassiveView(node), []);
  node.receive(1, forwardJoin(3));
  assert.equal(probePassiveView(node), [NEWCOMER]);
});

test('NEIGHBOR: low priority is accepted only with a free slot, and high priority always', () => {
  const node = start([1, 2, 3, 4]);
  assert.equal(messages(node.receive(5, LOW_PRIORITY)), [[5, ACCEPT]]);
  assert.equal(recipients('neighbor', node.receive(6, LOW_PRIORITY)), []);
  assert.equal(activeView(node), FULL);
  assert.equal(recipients('neighbor', node.receive(6, HIGH_PRIORITY)), [6]);
});

test('NEIGHBOR: is refused by a SHUFFLEREPLY of 7 addresses and a DISCONNECT', () => {
  const [reply, ...rest] = start(FULL, range(10, 39)).receive(6, LOW_PRIORITY);
  assert.equal(recipients('shuffle_reply', [reply]), [6]);
  assert.is(reply.message.peers.length, 7);
  assert.equal(messages(rest), [[6, DISCONNECT]]);
});

test('DISCONNECT: moves the sender to the passive view, and refills', () => {
  const node = start([1, 2], [10]);
  assert.equal(recipients('neighbor', node.receive(1, DISCONNECT)), [10]);
  assert.equal(activeView(node), [2]);
  assert.equal(probePassiveView(node), [1, 10]);
});

test('broken connection: forgets the peer, and refills', () => {
  const node = start([1, 2], [10]);
  assert.equal(recipients('neighbor', node.unreachable(1)), [10]);
  assert.equal(activeView(node), [2]);
  assert.equal(probePassiveView(node), [10]);
});

test('refill: has high priority only if the active view is empty', () => {
  const refill = (active: number[]) => ofKind('neighbor', start(active, [10]).unreachable(1));
  assert.equal(messages(refill([1, 2])), [[10, LOW_PRIORITY]]);
  assert.equal(messages(refill([1])), [[10, HIGH_PRIORITY]]);
});

test('refill: continues until the active view is full', () => {
  const node = start([1, 2, 3, 4], range(10, 39));
  const pending = recipients('neighbor', node.unreachable(1));
  for (const peer of pending) pending.push(...recipients('neighbor', node.receive(peer, ACCEPT)));
  assert.is(pending.length, 2);
  assert.is(activeView(node).length, 5);
});

test('refill: a peer that is silent for 500 ms is deleted, and another is asked', () => {
  const node = start(FULL, [10, 11]);
  const [silent] = recipients('neighbor', node.unreachable(1));
  const other = silent === 10 ? 11 : 10;
  assert.equal(node.advance(499), []);
  assert.equal(messages(node.advance(1)), [[other, LOW_PRIORITY]]);
  assert.equal(probePassiveView(node), [other]);
});

test('refill: a peer that refuses is kept, and another is asked', () => {
  const node = start(FULL, [10, 11]);
  const [refusing] = recipients('neighbor', node.unreachable(1));
  const other = refusing === 10 ? 11 : 10;
  assert.equal(messages(node.receive(refusing, DISCONNECT)), [[other, LOW_PRIORITY]]);
  assert.equal(probePassiveView(node), [10, 11]);
});

test('shuffle: every 60 s, offers the node, 3 active and 4 passive peers, with ttl 6', () => {
  const sent = start(FULL, range(10, 39)).advance(150_000);
  assert.equal(times('shuffle', sent), [30_000, 90_000, 150_000]);
  const { origin, peers, ttl } = sent[0].message;
  assert.equal({ origin, ttl }, { origin: 0, ttl: 6 });
  assert.ok(peers.includes(0));
  assert.is(peers.filter((peer) => FULL.includes(peer)).length, 3);
  assert.is(peers.filter((peer) => peer >= 10).length, 4);
});

test('shuffle: walks on with ttl - 1, never straight back', () => {
  const node = start([1, 2]);
  assert.equal(messages(node.receive(1, shuffle(1, [50]))), [[2, shuffle(0, [50])]]);
  assert.equal(messages(node.receive(2, shuffle(6, [50]))), [[1, shuffle(5, [50])]]);
  assert.equal(probePassiveView(node), []);
});

test('shuffle: the last node stores the addresses, and returns as many to the origin', () => {
  const passive = [10, 11, 12];
  const node = start(FULL, passive);
  const sent = node.receive(1, shuffle(0, [50, 51]));
  assert.equal(recipients('shuffle_reply', sent), [ORIGIN]);
  const { peers } = sent[0].message;
  assert.is(peers.length, 2);
  assert.ok(peers.every((peer) => passive.includes(peer)));
  assert.equal(probePassiveView(node), [...passive, 50, 51]);
});

/** Starts a node with iroh's rules. It has answered the requests of `answered`, and had its own accepted by `asked`. */
function startIroh(asked: number[], answered: number[], passive: number[] = []) {
  const node = startNode(hyparview, { parameters: { irohRules: true } });
  for (const peer of asked) {
    node.receive(ORIGIN, { kind: 'forward_join', newcomer: peer, ttl: 0 });
    node.receive(peer, HIGH_PRIORITY);
  }
  for (const peer of answered) node.receive(peer, LOW_PRIORITY);
  return { node, sent: node.receive(ORIGIN, shuffleReply(passive)) };
}

test('iroh: a lost neighbor triggers one request, and a refusal no other', () => {
  const { node } = startIroh(FULL, [], [10, 11, 12]);
  const asked = recipients('neighbor', node.unreachable(1));
  assert.is(asked.length, 1);
  assert.equal(node.receive(asked[0], DISCONNECT), []);
  assert.equal(ofKind('neighbor', node.advance(100_000)), []);
});

test('iroh: a shuffle reply and an expired request each trigger one request', () => {
  const { node, sent } = startIroh([1], [], [10, 11]);
  const [silent, ...others] = recipients('neighbor', sent);
  assert.equal(others, []);
  assert.equal(recipients('neighbor', node.advance(500)), [silent === 10 ? 11 : 10]);
});

test('iroh: a neighbor whose request was answered counts twice, until it is lost', () => {
  assert.is(startIroh([1, 2], [3], [10]).sent.length, 1);
  const { node, sent } = startIroh([1], [2, 3], [10]);
  assert.equal(sent, []);
  assert.equal(recipients('neighbor', node.unreachable(2)), [10]);
});

test('iroh: a contact asks the newcomer for an answer, and does not answer that', () => {
  const { node } = startIroh([], []);
  assert.equal(messages(node.receive(NEWCOMER, JOIN)), [[NEWCOMER, HIGH_PRIORITY]]);
  assert.equal(activeView(node), [NEWCOMER]);
  assert.equal(node.receive(NEWCOMER, HIGH_PRIORITY), []);
});

test("iroh: a join's walk ends at a neighbor of the newcomer", () => {
  const { node } = startIroh([1, 2, NEWCOMER], []);
  assert.equal(messages(node.receive(1, forwardJoin(5))), [[NEWCOMER, HIGH_PRIORITY]]);
});

test('iroh: an isolated node does not join again', () => {
  const node = startNode(hyparview, { parameters: { irohRules: true }, contact: 1 });
  assert.equal(recipients('join', node.advance(0)), [1]);
  assert.equal([...node.unreachable(1), ...node.advance(200_000)], []);
});

test('leave: a node says farewell to its neighbors, and to whoever asks it afterward', () => {
  const node = start([1, 2], [10]);
  const farewell = { ...DISCONNECT, hasLeft: true };
  const sent = ofKind('disconnect', node.leave());
  assert.equal(
    [messages(sent), activeView(node)],
    [
      [
        [1, farewell],
        [2, farewell],
      ],
      [],
    ],
  );
  for (const request of [HIGH_PRIORITY, JOIN])
    assert.equal(messages(node.receive(3, request)), [[3, farewell]]);
  assert.equal(
    [...node.receive(3, farewell), ...node.unreachable(1), ...node.advance(120_000)],
    [],
  );
});

test('leave: a peer that has left is replaced, and not kept as a backup', () => {
  const node = start(FULL, [10]);
  const sent = node.receive(1, { ...DISCONNECT, hasLeft: true });
  assert.equal(messages(sent), [[10, LOW_PRIORITY]]);
  assert.equal([node.beliefOf(1), probePassiveView(node)], ['left', [10]]);
});

test.run();
