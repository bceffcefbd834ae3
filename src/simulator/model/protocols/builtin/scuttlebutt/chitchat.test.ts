import { test } from 'uvu';
import * as assert from 'uvu/assert';
import { range, recipients, startNode } from '../single-node.fixture.ts';
import { lifeOf } from './members.ts';
import scuttlebutt from './scuttlebutt.ts';

const NODES = 256;
const start = (options = {}) =>
  startNode(scuttlebutt, { neighbors: [1, 2, 3], itemBytes: 8, ...options });

/** Returns a SYN with heartbeats and versions by life. */
function syn(heartbeats, versions = {}) {
  const listed = Object.keys(heartbeats).map(Number);
  const lives = [...new Set([...range(0, NODES - 1), ...listed])];
  const column = (values) => Int32Array.from(lives, (life) => values[life] ?? 0);
  const digest = {
    lives,
    heartbeats: column(heartbeats),
    versions: column(versions),
    size: listed.length,
  };
  return { kind: 'syn', digest };
}
const keys = (life, after, items) => ({ kind: 'ack', delta: [{ life, after, items }] });
const answer = (node, ...digest) => node.receive(1, syn(...digest))[0].message;

test("the three messages have the crate's sizes, and each raises its receiver's heartbeat", () => {
  const node = start();
  node.publish(0);
  const [first] = node.advance(500);
  const [second] = node.receive(1, syn({ 1: 2 }));
  const [third] = node.receive(1, { ...syn({ 0: 1 }, { 0: 1 }), kind: 'syn_ack', delta: [] });
  assert.equal(
    [first, second, third].map(({ kind, via, bytes }) => [kind, via, bytes]),
    [
      ['syn', 'datagram', 15 + 202],
      ['syn_ack', 'datagram', 4 + 202 + 4 + 43 + 30],
      ['ack', 'datagram', 5],
    ],
  );
  node.receive(1, { kind: 'ack', delta: [] });
  assert.is(answer(node, {}).digest.heartbeats[0], first.message.digest.heartbeats[0] + 4);
});

test('a new member needs three rising heartbeats and a round, and is never reported dead before', () => {
  const node = start();
  const beliefs = [5, 6, 6, 4, 7].flatMap((heartbeat) => {
    node.receive(1, syn({ 9: heartbeat }));
    const before = node.beliefOf(9);
    node.advance(1000);
    return [before, node.beliefOf(9)];
  });
  assert.equal(beliefs, [...Array(9).fill('unknown'), 'alive']);
});

test('a member that was silent for over maxInterval needs two', () => {
  const node = start();
  // The mean of a founder is (1 s + 5 * 5 s) / 6, and rounds are at 0.5 s, 1.5 s and so on.
  node.advance(35_499);
  assert.is(node.beliefOf(2), 'alive');
  node.advance(1);
  const beliefs = [1, 2, 3].map((heartbeat) => {
    node.receive(1, syn({ 2: heartbeat }));
    node.advance(1000);
    return node.beliefOf(2);
  });
  assert.equal(beliefs, ['dead', 'dead', 'alive']);
});

test('a restarted peer stays alive when its earlier life dies, and both are in the digest', () => {
  const node = start();
  for (const heartbeat of range(1, 60)) {
    node.receive(1, syn({ [lifeOf(2, 7, NODES)]: heartbeat }));
    node.advance(1000);
    assert.is(node.beliefOf(2), 'alive');
  }
  assert.is(node.beliefOf(3), 'dead');
  assert.is(answer(node, {}).digest.size, 5);
});

test('later lives are matched by id, whatever their order in a digest', () => {
  const node = start();
  const early = lifeOf(2, 7, NODES);
  const late = lifeOf(3, 8, NODES);
  node.receive(1, syn({ [late]: 1 }));
  node.receive(1, keys(late, 0, [0, 1]));
  const { digest, delta } = answer(node, { [early]: 10, [late]: 20 }, { [late]: 1 });
  assert.equal(
    [digest.lives.slice(NODES), [...digest.heartbeats.slice(NODES)]],
    [
      [late, early],
      [20, 10],
    ],
  );
  assert.equal(delta, [{ life: late, after: 1, items: [1] }]);
});

test('a dead member is gossiped for half of deadGrace, and then only a higher heartbeat brings it back', () => {
  const node = start({ neighbors: [2], parameters: { deadGrace: 20_000 } });
  node.receive(1, keys(2, 0, [0]));
  const gossiped = (heartbeat) => {
    const { digest, delta } = answer(node, { 2: heartbeat });
    return [digest.size, digest.heartbeats[2], delta.length];
  };
  node.advance(45_500);
  assert.equal(gossiped(1), [2, 1, 1]);
  node.advance(1);
  assert.equal(gossiped(1), [1, 0, 0]);
  node.advance(10_000);
  assert.equal(gossiped(1), [1, 0, 0]);
  assert.equal(gossiped(2), [2, 2, 0]);
});

test('keys are ignored if their member is unknown, or if they leave a gap', () => {
  const node = start();
  for (const message of [keys(9, 0, [7]), keys(2, 1, [8]), keys(2, 0, [0]), keys(2, 0, [0, 1])])
    node.receive(1, message);
  assert.equal([7, 8, 0, 1].map(node.has), [false, false, true, true]);
  assert.equal(answer(node, {}).delta, [{ life: 2, after: 0, items: [0, 1] }]);
});

test('a delta has unseen members first, then those with the most missing keys, until it is full', () => {
  const node = start({ neighbors: [1, 2, 3, 4], itemBytes: 9000 });
  for (const [life, count] of [
    [1, 3],
    [2, 2],
    [3, 4],
    [4, 1],
  ])
    node.receive(1, keys(life, 0, range(10 * life, 10 * life + count - 1)));
  const { delta } = answer(node, { 1: 1, 3: 1 }, { 1: 1, 3: 1 });
  assert.equal(
    delta.map(({ items }) => items),
    [[40], [20, 21], [31, 32, 33], [11]],
  );
});

test('the largest item fills an ACK exactly', () => {
  const node = start({ itemBytes: scuttlebutt.mostItemBytes });
  node.publish(0);
  assert.equal(answer(node, {}).delta, []);
  assert.is(node.receive(1, { ...syn({}), kind: 'syn_ack', delta: [] })[0].bytes, 65_507);
});

test('a node that knows nobody calls one other seed in each round, beginning at once', () => {
  const node = start({ neighbors: [] });
  assert.is(node.advance(0).length, 1);
  const called = recipients('syn', node.advance(50_000));
  assert.equal([called.length, ...new Set(called)], [50, 1, 2]);
  assert.equal(start({ neighbors: [], parameters: { seeds: 1 } }).advance(5000), []);
});

test('a digest that outgrows a datagram ends the run', () => {
  const lives = (count) =>
    Object.fromEntries(range(1, count).map((time) => [lifeOf(2, time, NODES), 1]));
  assert.is(answer(start(), lives(1304)).digest.size, 1308);
  assert.throws(() => answer(start(), lives(1305)), /lists 1309 members.*lower deadGrace/);
});

test.run();
