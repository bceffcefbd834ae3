/**
 * The rules of SWIM with Lifeguard, with memberlist's LAN defaults: a probe every second with a timeout of 500 ms, and
 * gossip to 3 members every 200 ms. The health score is h, and the number of members is n.
 */
import { test } from 'uvu';
import * as assert from 'uvu/assert';
import { presetValues } from '../../timed-parameters.ts';
import { messages, ofKind, range, recipients, startNode, times } from '../single-node.fixture.ts';
import { ALIVE, DEAD, LEFT, SUSPECT } from './members.ts';
import type { MembershipUpdate, ProbeKind } from './packets.ts';
import swim from './swim.ts';

const SELF = 0;
const STRANGER = 200;
const alive = (member: number, incarnation: number, item = -1) => ({
  status: ALIVE,
  member,
  incarnation,
  detail: item,
});
const accusation =
  (status: number) =>
  (member: number, incarnation: number, accuser = 9) => ({
    status,
    member,
    incarnation,
    detail: accuser,
  });
const suspect = accusation(SUSPECT);
const dead = accusation(DEAD);
const left = (member: number, incarnation: number) => accusation(LEFT)(member, incarnation, member);
const packet = (kind: ProbeKind, sequence: number, target = SELF) => ({
  kind,
  sequence,
  target,
  news: null,
});

/** Makes peers respond to each message of one kind. */
const replyTo =
  (request: string, response: string) =>
  ({ kind, message }) =>
    kind === request ? { ...message, kind: response, news: null } : undefined;
const SILENT = () => undefined;

/**
 * Starts one of `n` members, all with incarnation 1. Its first probe is at 1 s. By default, peers acknowledge pings,
 * and push-pull is off.
 */
function start({ n = 10, reply = replyTo('ping', 'ack'), parameters = {} } = {}) {
  return startNode(swim, {
    neighbors: range(1, n - 1),
    parameters: { pushPullInterval: 0, reconnectInterval: 0, ...parameters },
    itemBytes: 8,
    phase: 0,
    reply,
  });
}

type Node = ReturnType<typeof start>;

const receive = (node: Node, ...news: MembershipUpdate[]) =>
  node.receive(1, { kind: 'gossip', news });

/** Returns the broadcast queue, as the updates that an ack carries. */
const probeQueue = (node: Node) => node.receive(1, packet('ping', 1))[0].message.news ?? [];

/** Returns what a node broadcasts after it has heard these updates. */
function queueAfter(...news: MembershipUpdate[]) {
  const node = start();
  receive(node, ...news);
  return probeQueue(node);
}

/** Asserts that the node declares member 1 dead after `delay` ms, to within 1 ms. */
function assertDeadAfter(node: Node, delay: number): void {
  node.advance(delay - 1);
  assert.is(node.beliefOf(1), 'suspect');
  node.advance(2);
  assert.is(node.beliefOf(1), 'dead');
}

test("defaults: the presets are memberlist's LAN, WAN and local configurations", () => {
  const expected = {
    probeInterval: [1000, 5000, 1000],
    probeTimeout: [500, 3000, 200],
    indirectChecks: [3, 3, 1],
    gossipInterval: [200, 500, 100],
    gossipNodes: [3, 4, 3],
    retransmitMult: [4, 4, 2],
    suspicionMult: [4, 6, 3],
    pushPullInterval: [30_000, 60_000, 15_000],
    gossipToDead: [30_000, 60_000, 15_000],
  };
  for (const [name, values] of Object.entries(expected)) {
    const actual = ['lan', 'wan', 'local'].map((preset) => presetValues(swim, preset)[name]);
    assert.equal(actual, values, name);
  }
});

test('clocks: one tick that passes during a probe is made up for, and the grid stays put', () => {
  const node = start({ reply: SILENT });
  const ack = ({ to, message }) => node.receive(to, packet('ack', message.sequence));
  // The first probe fails, so the second may last from 2 s to 6 s.
  const [, second] = ofKind('ping', node.advance(4300));
  const [third] = ack(second);
  assert.is(third.time, 4300);
  assert.equal(ack(third), []);
  assert.equal(times('ping', node.advance(1000)), [5000]);
});

test('probing: each pass pings every member except the node itself and the dead', () => {
  const node = start();
  receive(node, dead(1, 1));
  assert.equal(recipients('ping', node.advance(8000)), range(2, 9));
  assert.equal(recipients('ping', node.advance(8000)), range(2, 9));
});

test('probing: the end of a pass purges members that have been dead for over 30 s', () => {
  const node = start({ n: 3 });
  receive(node, dead(2, 1));
  node.advance(30_000);
  receive(node, alive(2, 1));
  assert.is(node.beliefOf(2), 'dead');
  node.advance(1000);
  // Only an unknown member is accepted without a higher incarnation.
  receive(node, alive(2, 1));
  assert.is(node.beliefOf(2), 'alive');
});

test('probing: a ping to a suspect carries the suspicion instead of the queue', () => {
  const node = start({ n: 2, parameters: { gossipNodes: 0 } });
  node.publish(0);
  receive(node, suspect(1, 1));
  const [ping] = node.advance(1000);
  assert.equal(ping.message.news, [suspect(1, 1, SELF)]);
});

test('probing: after 500 ms without an ack, asks 3 helpers and pings over TCP', () => {
  const node = start({ reply: SILENT });
  const [ping] = node.advance(1000);
  assert.equal(node.advance(499), []);
  const sent = node.advance(1);
  assert.is(new Set(recipients('ping_req', sent)).size, 3);
  assert.equal(sent[0].message, packet('ping_req', ping.message.sequence, ping.to));
  assert.equal(recipients('tcp_ping', sent), [ping.to]);
  assert.is(ofKind('tcp_ping', sent)[0].via, 'dial');
});

test('probing: helpers are alive members other than the target', () => {
  const node = start({ n: 5, reply: SILENT });
  const [ping] = node.advance(1000);
  const [first, second, third] = range(1, 4).filter((member) => member !== ping.to);
  receive(node, suspect(first, 1), dead(second, 1));
  assert.equal(recipients('ping_req', node.advance(500)), [third]);
});

test('probing: a helper pings the target, and relays its ack', () => {
  const node = start();
  assert.equal(recipients('ping', node.receive(1, packet('ping_req', 77, 2))), [2]);
  assert.equal(messages(node.advance(999)), [[1, packet('ack', 77, 1)]]);
});

test('probing: a helper sends a nack after 500 ms, and ignores a later ack', () => {
  const node = start({ reply: SILENT });
  const [ping] = node.receive(1, packet('ping_req', 77, 2));
  assert.equal(node.advance(499), []);
  assert.equal(messages(node.advance(1)), [[1, packet('nack', 77, 1)]]);
  assert.equal(node.receive(2, packet('ack', ping.message.sequence)), []);
});

test('probing: a relayed ack or an ack over TCP counts as success', () => {
  for (const reply of [replyTo('ping_req', 'ack'), replyTo('tcp_ping', 'tcp_ack')]) {
    const node = start({ reply });
    node.advance(2001);
    assert.equal(probeQueue(node), []);
  }
});

test('probing: at the deadline, the node accuses the target', () => {
  const node = start({ reply: SILENT });
  const [ping] = node.advance(2000);
  assert.equal(probeQueue(node), []);
  node.advance(0.001);
  assert.equal(probeQueue(node), [suspect(ping.to, 1, SELF)]);
});

test('probing: the accusation is dropped if the target has refuted since the probe began', () => {
  const node = start({ reply: SILENT });
  const [ping] = node.advance(1000);
  receive(node, alive(ping.to, 2));
  node.advance(1001);
  assert.is(node.beliefOf(ping.to), 'alive');
});

test('health: a probe lasts h + 1 intervals, and each missing nack raises h, up to 7', () => {
  const sent = start({ n: 100, reply: SILENT }).advance(22_000);
  // h is 0, 3, 6 and 7.
  assert.equal(times('ping', sent), [1000, 2000, 6000, 13_000, 21_000]);
  assert.equal(times('tcp_ping', sent), [1500, 2500, 6500, 13_500, 21_500]);
});

test('health: h stays the same if all helpers send a nack', () => {
  const node = start({ reply: replyTo('ping_req', 'nack') });
  assert.equal(times('ping', node.advance(3500)), [1000, 2000, 3000]);
});

test('health: a failure without helpers raises h by 1', () => {
  const node = start({ reply: SILENT, parameters: { indirectChecks: 0 } });
  assert.equal(times('ping', node.advance(7500)), [1000, 2000, 4000, 7000]);
});

test('health: a refutation raises h by 1, and a success lowers it by 1', () => {
  // A probe that only succeeds over TCP lasts until its deadline, which reveals h.
  const node = start({ reply: replyTo('tcp_ping', 'tcp_ack') });
  receive(node, suspect(SELF, 1), suspect(SELF, 2));
  assert.equal(times('ping', node.advance(8500)), [1000, 4000, 6000, 7000, 8000]);
});

test('news: accusations of unknown members or of older incarnations are dropped', () => {
  assert.equal(queueAfter(suspect(STRANGER, 1), dead(STRANGER, 1)), []);
  assert.equal(queueAfter(alive(1, 2), suspect(1, 1), dead(1, 1)), [alive(1, 2)]);
});

test('alive: needs a higher incarnation or an unknown member', () => {
  assert.equal(queueAfter(alive(1, 1)), []);
  assert.equal(queueAfter(alive(STRANGER, 1)), [alive(STRANGER, 1)]);
});

test('alive: overrides suspect and dead, and cancels the timer', () => {
  const node = start();
  receive(node, suspect(1, 1), dead(2, 1), alive(1, 2), alive(2, 2));
  node.advance(25_000);
  assert.equal([1, 2].map(node.beliefOf), ['alive', 'alive']);
});

test('alive: a metadata update raises the incarnation by one', () => {
  const node = start();
  node.publish(100);
  assert.equal(probeQueue(node), [alive(SELF, 2, 100)]);
});

test('suspect: stores the incarnation only if the member was alive', () => {
  assert.equal(queueAfter(suspect(1, 5), alive(1, 5)), [suspect(1, 5)]);
  assert.equal(queueAfter(suspect(1, 1), suspect(1, 5, 2), alive(1, 2)), [alive(1, 2)]);
});

test('dead: applies at once, and further accusations are ignored', () => {
  assert.equal(queueAfter(dead(1, 1), suspect(1, 2), dead(1, 2)), [dead(1, 1)]);
});

test('refutation: an accused node announces an incarnation above the accusation', () => {
  assert.equal(queueAfter(suspect(SELF, 1)), [alive(SELF, 2)]);
  assert.equal(queueAfter(dead(SELF, 70)), [alive(SELF, 71)]);
});

// The timeout falls from hi = 6 lo to lo = 4 s * max(1, log10 n) with K = 2 confirmations.
for (const { rule, n, accusers, timeout } of [
  { rule: 'is hi without confirmations', n: 4, accusers: [2], timeout: 24_000 },
  { rule: 'is lo if n - 2 < K', n: 3, accusers: [2], timeout: 4000 },
  { rule: 'truncates log10 n to three decimals', n: 50, accusers: [2], timeout: 24 * 1698 },
  { rule: 'falls by ln(c + 1) / ln(K + 1) of its range', n: 10, accusers: [2, 3], timeout: 11_381 },
  { rule: 'counts each accuser once', n: 10, accusers: [2, 3, 2, 3], timeout: 11_381 },
  { rule: 'is lo with K confirmations', n: 100, accusers: [2, 3, 4], timeout: 8000 },
]) {
  test(`suspicion: the timeout ${rule}`, () => {
    const node = start({ n });
    for (const accuser of accusers) receive(node, suspect(1, 1, accuser));
    assertDeadAfter(node, timeout);
  });
}

test('suspicion: counts from its original start, and its expiry is broadcast', () => {
  const node = start();
  receive(node, suspect(1, 1, 2));
  node.advance(3000);
  receive(node, suspect(1, 1, 3), suspect(1, 1, 4));
  assertDeadAfter(node, 1000);
  assert.equal(probeQueue(node), [dead(1, 1, SELF)]);
});

test('suspicion: only the first K confirmations are rebroadcast', () => {
  const news = [2, 3, 4, 5].map((accuser) => suspect(1, 1, accuser));
  assert.equal(queueAfter(...news), [suspect(1, 1, 4)]);
});

test('queue: an entry is discarded after 4 * ceil(log10(n + 1)) sends', () => {
  function countSends(n: number) {
    const node = start({ n });
    node.publish(0);
    return node.advance(5000).filter(({ message }) => message.news?.length > 0).length;
  }
  assert.equal([9, 10, 99, 100].map(countSends), [4, 8, 8, 12]);
});

test('queue: a refutation has a separate slot', () => {
  const node = start();
  node.publish(100);
  receive(node, suspect(SELF, 2));
  assert.equal(probeQueue(node), [alive(SELF, 3, 100), alive(SELF, 2, 100)]);
});

test('gossip: each tick sends to 3 members, from the same allowance as piggybacking', () => {
  const node = start();
  assert.equal(node.publish(0), []);
  node.receive(1, packet('ping', 1));
  assert.equal(times('gossip', node.advance(5000)), [200, 200, 200, 400, 400, 400, 600]);
});

test('gossip: also goes to members that have been dead for at most 30 s', () => {
  const node = start({ n: 3 });
  receive(node, dead(2, 1));
  node.advance(29_900);
  node.publish(0);
  assert.equal(recipients('gossip', node.advance(200)), [1, 2]);
  node.publish(1);
  assert.equal(recipients('gossip', node.advance(200)), [1]);
});

test('push-pull: the period of 30 s grows by 30 s with each doubling of n above 32', () => {
  function measurePeriod(n: number) {
    const node = start({ n, parameters: { pushPullInterval: 30_000 } });
    const [{ to, message }] = node.advance(100);
    node.receive(to, { ...message, isReply: true });
    return times('push_pull', node.advance(100_000))[0] - 100;
  }
  assert.equal([32, 33, 64, 65].map(measurePeriod), [30_000, 60_000, 60_000, 90_000]);
});

test('push-pull: entries are news, but dead and suspect ones become local suspicions', () => {
  const remote = start({ parameters: { pushPullInterval: 30_000 } });
  receive(remote, dead(2, 1), suspect(3, 1), alive(4, 2));
  const [request] = remote.advance(0);
  const node = start();
  assert.equal(recipients('push_pull', node.receive(1, request.message)), [1]);
  assert.equal(probeQueue(node), [alive(4, 2), suspect(3, 1, SELF), suspect(2, 1, SELF)]);
});

test('leave: a node gossips that it has left, and then refutes nothing', () => {
  const node = start();
  node.leave();
  receive(node, suspect(SELF, 1), dead(SELF, 1), alive(SELF, 5));
  const sent = node.advance(900);
  assert.equal(
    sent.map(({ message }) => message.news),
    Array(8).fill([left(SELF, 1)]),
  );
});

test('leave: a member that has left gets no probes, gossip or reconnects, until it is back', () => {
  const node = start({ n: 3, parameters: { reconnectInterval: 1000 } });
  receive(node, suspect(2, 1), left(2, 1), dead(2, 1));
  assert.equal([node.beliefOf(2), probeQueue(node)], ['left', [left(2, 1)]]);
  assert.equal([...new Set(node.advance(20_000).map(({ to }) => to))], [1]);
  receive(node, alive(2, 1));
  assert.is(node.beliefOf(2), 'left');
  receive(node, alive(2, 2));
  assert.is(node.beliefOf(2), 'alive');
});

test('leave: push-pull passes it on as it is, and a node that is back refutes it', () => {
  const remote = start({ parameters: { pushPullInterval: 30_000 } });
  receive(remote, left(2, 1));
  const node = start();
  node.receive(1, remote.advance(0)[0].message);
  assert.equal(probeQueue(node), [left(2, 1)]);
  assert.equal(queueAfter(left(SELF, 3)), [alive(SELF, 4)]);
});

test('sizes: probe messages have the sizes measured in memberlist', () => {
  const node = start({ reply: SILENT, parameters: { tcpFallback: false } });
  const sent = [
    ...node.receive(1, packet('ping', 300)),
    ...node.receive(1, packet('ping_req', 301, 2)),
    ...node.advance(1500),
  ];
  const sizes = Object.fromEntries(sent.map(({ kind, bytes }) => [kind, bytes]));
  assert.equal(sizes, { ping: 77, ack: 20, ping_req: 103, nack: 11 });
});

test('sizes: bundling adds 2 bytes plus 2 per part, and gossip adds a checksum of 5', () => {
  const node = start();
  receive(node, alive(1, 2));
  assert.is(node.advance(200)[0].bytes, 73 + 5);
  assert.is(node.receive(1, packet('ping', 300))[0].bytes, 2 + (2 + 20) + (2 + 73));
  receive(node, dead(2, 1));
  assert.is(node.advance(200)[0].bytes, 2 + (2 + 73) + (2 + 45) + 5);
});

test.run();
