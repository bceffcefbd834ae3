/** Small runs whose numbers follow by hand from the rules in docs/concepts/time.md. */
import { test } from 'uvu';
import * as assert from 'uvu/assert';
import { GossipError } from '../../../base/errors/index.ts';
import { slow } from '../../../base/slow.fixture.ts';
import { complete, ring, star } from '../../../graph/generators/index.ts';
import { graphFromEdges } from '../../../graph/index.ts';
import flood from '../../model/protocols/builtin/flood.ts';
import { curveTime } from './measurements.ts';
import { broadcastOf, runTraced } from './run.fixture.ts';
import { createTimedRun } from './run.ts';

const PAIR = complete(2);
const FOREVER = { kind: 'fixed', rounds: Infinity };
const fixed = (seconds) => ({ kind: 'fixed', rounds: seconds * 1e6 });
const nodes = (...some) => ({ kind: 'nodes', nodes: some });
const faults = (some) => ({ loss: 0, outages: [], partitions: [], ...some });
const outage = (node, from, until, more = {}) => ({
  nodes: nodes(node),
  first: fixed(from),
  down: fixed(until - from),
  up: FOREVER,
  forgets: false,
  ...more,
});
const cut = (from, until) =>
  faults({
    partitions: [{ nodes: nodes(0), from: from * 1e6, until: until * 1e6, isOneWay: false }],
  });

/** Executes a protocol that has only these handlers, and returns the run with the calls of all others. */
function simulated(handlers, changes) {
  const calls = [];
  const names = ['publish', 'receive', 'timeout', 'unreachable', 'reachable'];
  const noted = names.map((name) => [
    name,
    (node, ...given) => {
      if (name !== 'publish') calls.push([node.now, name, node.id, ...given]);
      handlers[name]?.(node, ...given);
    },
  ]);
  const protocol = { ...handlers, ...Object.fromEntries(noted) };
  return { ...runTraced(broadcastOf(protocol, { graph: PAIR, ...changes })), calls };
}

const sendOne = (how) => ({ publish: (node) => node[how](1, 'x', 10) });
const arrivalsOf = ({ trace }) => trace.map(({ arrives }) => arrives);

test('the outcomes of flooding a ring', () => {
  const { spread, traffic, liveNodes, duration } = runTraced(
    broadcastOf(flood, { graph: ring(7), items: 2 }),
  );
  assert.equal(spread.times, { mean: 100, p50: 100, p90: 150, p99: 150, max: 150 });
  assert.equal(spread.hops, { mean: 2, max: 3 });
  assert.equal([spread.pairs, spread.delivered, spread.duplicates], [12, 12, 4]);
  assert.equal([traffic.bytes, traffic.busiestBytes], [16 * 215, 4 * 215]);
  assert.equal([liveNodes, duration], [7, 16_000]);
  const expected = (_, entry) => 4 * Math.floor(curveTime(entry) / 50);
  assert.equal(spread.curve, spread.curve.map(expected));
  assert.is(spread.curve.indexOf(12), spread.curve.length - 1);
});

test('a node that crashes for good is not counted, and one that it cuts off is missed', () => {
  const graph = graphFromEdges(4, Uint32Array.of(0, 1, 2), Uint32Array.of(1, 2, 3));
  const crash = faults({ outages: [outage(2, 1, Infinity)] });
  const { spread, liveNodes } = runTraced(broadcastOf(flood, { graph, items: 2, faults: crash }));
  assert.equal([liveNodes, spread.pairs, spread.delivered], [3, 4, 3]);
  assert.is(spread.times.max, (150 + 50) / 2);
});

test('an uplink is shared among peers, and is first in, first out for each', () => {
  const publish = (node) => {
    for (const peer of [1, 1, 2]) node.send(peer, 0, 1000);
  };
  const { trace } = simulated({ publish }, { graph: complete(3), upload: 8e6 });
  const left = trace.map(({ to, left, arrives }) => [to, left, arrives]);
  assert.equal(left, [
    [1, 2, 52],
    [2, 2, 52],
    [1, 3, 53],
  ]);
});

test('a write is tried again after 200 ms and a round trip, doubling, until the stream timeout', () => {
  assert.equal(arrivalsOf(simulated(sendOne('send'), { faults: cut(0, 0.2) })), [350]);
  assert.equal(arrivalsOf(simulated(sendOne('send'), { faults: cut(0, 1) })), [2150]);
  assert.equal(simulated(sendOne('send'), { faults: cut(0, 12) }).calls, [
    [10_000, 'unreachable', 0, 1],
    [12_000, 'reachable', 0, 1],
  ]);
  assert.equal(simulated(sendOne('sendDatagram'), { faults: cut(0, 0.2) }).calls, []);
});

test('a stream that is opened costs a round trip, which is tried again after 1, 2 and 4 s', () => {
  assert.equal(arrivalsOf(simulated(sendOne('dial'))), [150]);
  assert.equal(arrivalsOf(simulated(sendOne('dial'), { faults: cut(0, 3.5) })), [7150]);
});

test('loss takes datagrams, delays streams in order, and spares reliable ones and the warm-up', () => {
  const many = (how) => (node) => {
    for (let number = 0; number < 2000; number++) node[how](1 - node.id, number, 1);
  };
  const lossy = { faults: faults({ loss: 0.1 }), jitter: 5000 };
  const datagrams = simulated({ publish: many('sendDatagram') }, lossy).calls;
  assert.ok(Math.abs(datagrams.length - 1800) < 50);
  const mean = datagrams.reduce((sum, [now]) => sum + now, 0) / datagrams.length;
  assert.ok(Math.abs(mean - 55) < 0.5);
  const writes = simulated({ publish: many('send') }, lossy).calls;
  assert.equal(
    writes.map((call) => call[4]),
    [...Array(2000).keys()],
  );
  assert.ok(writes.at(-1)[0] > 900);
  assert.ok(
    simulated({ publish: many('send') }, { ...lossy, streams: 'reliable' }).calls.at(-1)[0] < 150,
  );
  const early = simulated({ start: many('sendDatagram') }, { ...lossy, warmUp: 1e6 });
  assert.equal([early.calls.length, early.traffic.bytes], [4000, 0]);
});

test('a pause keeps messages and timers, a crash only timers, and amnesia neither', () => {
  const protocol = {
    start: (node) => node.id === 1 && node.setTimer(500, node.now),
    publish: (node) => node.sendDatagram(1, 'x', 1),
  };
  const during = (more) =>
    simulated(protocol, { faults: faults({ outages: [outage(1, 0.01, 2, more)] }) }).calls;
  assert.equal(during({ isPause: true }), [
    [2000, 'receive', 1, 0, 'x'],
    [2000, 'timeout', 1, 0],
  ]);
  assert.equal(during({}), [[2000, 'timeout', 1, 0]]);
  assert.equal(during({ forgets: true }), [[2500, 'timeout', 1, 2000]]);
});

test('distances are along great circles, at 200 km per millisecond', () => {
  const latitudes = [0, 0, 90, 0, 51.5];
  const longitudes = [0, 180, 17, -0.01, -120];
  const latency = {
    kind: 'distance',
    latitudes: Float64Array.from(latitudes),
    longitudes: Float64Array.from(longitudes),
  };
  const radians = (degrees) => (degrees * Math.PI) / 180;
  const expected = [1, 2, 3, 4].map((node) => {
    const angle = Math.acos(
      Math.cos(radians(latitudes[node])) * Math.cos(radians(longitudes[node])),
    );
    return Math.round((angle * 6371 * 1000) / 200) / 1000;
  });
  assert.equal(arrivalsOf(runTraced(broadcastOf(flood, { graph: star(5), latency }))), expected);
});

test('each receiver gets a copy of its own', () => {
  const message = { list: [1], bits: Uint16Array.of(300) };
  const seen = [];
  const protocol = {
    publish(node) {
      for (const peer of node.neighbors()) node.send(peer, message, 1);
      message.list.push(2);
    },
    receive(_node, _from, got) {
      seen.push(structuredClone(got));
      got.list.pop();
      got.bits[0] = 0;
    },
  };
  simulated(protocol, { graph: complete(3) });
  assert.equal(seen, Array(2).fill({ list: [1], bits: Uint16Array.of(300) }));
  assert.equal(message, { list: [1, 2], bits: Uint16Array.of(300) });
});

test('picks follow the weights of the strategy, and its memory', () => {
  const picks = [];
  const protocol = { picks: true, publish: (node) => picks.push(node.pick(), node.pick()) };
  const graph = star(4);
  const weights = Float64Array.of(0, 1, 1000, 1, 1, 1);
  simulated(protocol, { graph, weights, memory: 'plain', priorPartnerFactor: 0 });
  assert.equal(picks, [3, 2]);
});

function errorOf(handlers, changes = {}) {
  const protocol = { publish() {}, receive() {}, ...handlers };
  try {
    createTimedRun(broadcastOf(protocol, { graph: PAIR, ...changes }), 3).advance(Infinity);
  } catch (error) {
    assert.instance(error, GossipError);
    return error.message;
  }
  return assert.unreachable('must throw');
}

test('an error names the handler, the node, the time and the run', () => {
  const receive = () => {
    throw new Error('no');
  };
  assert.is(
    errorOf({ ...sendOne('send'), receive }, { warmUp: 1e6 }),
    'tested: receive of node 1 failed at 50ms in run 3: no',
  );
  assert.match(
    errorOf({ start: receive }, { warmUp: 1e6 }),
    'start of node 0 failed at 0ms of the warm-up',
  );
});

test('a wrong call says what would be right', () => {
  const circle = {};
  circle.self = circle;
  const cases = [
    [(node) => node.send(2, 0, 1), 'must be another node, from 0 to 1'],
    [(node) => node.send(0, 0, 1), 'is its sender'],
    [(node) => node.send('1', 0, 1), 'must be another node'],
    [(node) => node.send(1, 0), 'the size of a message is undefined'],
    [(node) => node.send(1, new Set(), 1), 'contains an object of the class Set'],
    [(node) => node.send(1, circle, 1), 'contains a circular reference'],
    [
      (node) => node.send(1, { kind: 'b' }, 1),
      'kind b, which is not listed in the "kinds" field of the protocol',
    ],
    [(node) => node.setTimer(Number.NaN, 0), 'must be a non-negative number of milliseconds'],
    [(node) => node.has(1), '1 is not the index of a published item'],
    [(node) => node.count('x'), 'not declared in the "counters" field of the protocol'],
    [(node) => node.pick(), '() can be called only if the protocol definition sets "picks: true'],
  ];
  for (const [publish, words] of cases) {
    assert.match(errorOf({ publish, kinds: ['a'], timeout() {} }), words);
  }
  assert.match(
    errorOf({ ...sendOne('send'), receive: (node) => node.deliver(0) }),
    'has an invalid sender: the second argument must be the index of another node',
  );
});

slow(test)('a protocol that runs away is stopped', () => {
  const again = (node) => node.setTimer(0, 0);
  assert.match(errorOf({ publish: again, timeout: again }), 'the simulation cannot advance');
  const receive = (node) => {
    for (const copy of [1, 2]) node.send(1 - node.id, { copy }, 1);
  };
  assert.match(errorOf({ publish: receive, receive }), 'messages and timers are waiting');
});

test.run();
