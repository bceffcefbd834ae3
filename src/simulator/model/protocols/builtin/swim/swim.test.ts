import fc from 'fast-check';
import { test } from 'uvu';
import * as assert from 'uvu/assert';
import {
  clusterOf,
  cutOff,
  outage,
  randomFaults,
} from '../../../../engine/events/membership.fixture.ts';
import { runTraced } from '../../../../engine/events/run.fixture.ts';
import { createTimedRun } from '../../../../engine/events/run.ts';
import { runsOf } from '../../../../engine/theory.fixture.ts';
import swim from './swim.ts';

const simulate = (nodes, changes = {}) => runTraced(clusterOf(swim, nodes, changes));
const simulateRun = (configuration) => createTimedRun(configuration, 1).advance(Infinity);
const measure = (nodes, changes = {}) => simulateRun(clusterOf(swim, nodes, changes));
const crash = { outages: [outage([1], 1)] };
const sizes = (trace) => [...new Set(trace.map(({ kind, bytes }) => `${kind} ${bytes}`))].sort();
const suspectedFor = ({ membership: { times } }) =>
  Math.round(times.firstDead - times.firstSuspect);
const range = (from, until) => Array.from({ length: until - from }, (_, index) => from + index);

test('a quiet node sends a ping and an ack each second, and swaps lists', () => {
  const { trace, traffic, membership } = simulate(16);
  assert.equal(sizes(trace), ['ack 20', 'ping 77', 'push_pull 1280']);
  assert.is(traffic.datagrams, 2 * 16 * 60);
  assert.equal([membership.falseSuspicions, membership.wrongShare], [0, 0]);
});

test('a pass probes each member once', () => {
  const targets = simulate(8, { duration: 700e6 })
    .trace.filter(({ kind, from }) => kind === 'ping' && from === 0)
    .map(({ to }) => to);
  for (const member of range(1, 8)) {
    assert.ok(Math.abs(targets.filter((to) => to === member).length - 100) <= 1);
  }
});

test('lists are swapped less often with each doubling of the members above 32', () => {
  const periods = [32, 33, 64, 65].map((nodes) => {
    const { trace } = simulate(nodes, { duration: 200e6, parameters: { probeInterval: 1e6 } });
    const [first, second] = trace.filter(
      ({ from, transport }) => from === 0 && transport === 'dialed',
    );
    return Math.round(second.sent - first.sent);
  });
  // An exchange takes two round trips.
  assert.equal(periods, [30_004, 60_004, 60_004, 90_004]);
});

test('a newcomer first swaps lists after up to one interval and a whole period', () => {
  const join = { nodes: { kind: 'nodes', nodes: [1] }, at: 1e6, over: 0, contact: 0 };
  const changes = { faults: { join: [join] }, duration: 130e6, parameters: { probeInterval: 1e6 } };
  const own = simulate(65, changes).trace.filter(
    (one) => one.from === 1 && one.transport === 'dialed',
  );
  assert.equal(
    own.map(({ message }) => message.purpose),
    ['join', 'periodic'],
  );
  assert.ok(own[1].sent > 91_000 && own[1].sent < 121_000);
});

test('the tickers of a node that restarts begin with its process', () => {
  const { trace } = simulate(12, {
    faults: { outages: [outage([3], 1, 20.123, { forgets: true })] },
  });
  const firstAfterStart = (wanted) =>
    trace.find(({ from, kind, sent }) => from === 3 && kind === wanted && sent > 2000).sent;
  assert.equal(['gossip', 'ping'].map(firstAfterStart), [21_323, 22_123]);
});

test('a confirmed suspicion lasts the multiplier times log10 of the members, in probe intervals', () => {
  const lengths = [8, 16, 100, 1000].map((nodes) =>
    suspectedFor(measure(nodes, { faults: crash, duration: 30e6 })),
  );
  assert.equal(lengths, [4000, 4816, 8000, 12_000]);
});

test('without confirmations, it lasts six times as long, but only with Lifeguard', () => {
  const faults = { outages: [outage(range(1, 8), 1)] };
  assert.is(suspectedFor(measure(8, { faults, duration: 200e6 })), 24_000);
  assert.is(suspectedFor(measure(8, { faults, parameters: { lifeguard: false } })), 4000);
});

test('a failed probe asks three helpers and TCP, and their late nacks slow the prober down', () => {
  const { trace } = simulate(16, { faults: crash });
  const { from: prober, sent } = trace.find(({ kind }) => kind === 'ping_req');
  const own = trace.filter((one) => one.from === prober && one.sent >= sent && one.kind !== 'ack');
  assert.equal(
    own.slice(0, 4).map((one) => [one.kind, one.bytes, one.sent]),
    [...Array(3).fill(['ping_req', 103, sent]), ['tcp_ping', 77, sent]],
  );
  const nacks = trace.filter(({ kind, to }) => kind === 'nack' && to === prober).slice(0, 3);
  assert.equal(
    nacks.map(({ arrives }) => Math.round(arrives - sent)),
    [502, 502, 502],
  );
  // With health 3, the deadline of the next failed probe is four intervals away.
  const alone = simulate(5, { faults: { outages: [outage(range(1, 5), 0)] } }).trace;
  const pings = alone.filter(({ kind }) => kind === 'ping').map((one) => one.sent);
  assert.equal(
    [1, 2].map((index) => Math.round(pings[index] - pings[index - 1])),
    [1000, 4000],
  );
});

test('each node passes an update on retransmitMult times for each digit of the members', () => {
  for (const [nodes, sends] of [
    [9, 4],
    [10, 8],
    [99, 8],
    [100, 12],
  ]) {
    const { trace, spread } = simulate(nodes, {
      items: 1,
      duration: 10e6,
      parameters: { pushPullInterval: 0 },
    });
    const copies = trace.filter(({ message }) => message.news?.length === 1);
    assert.is(copies.length, (spread.delivered + 1) * sends);
    assert.is(spread.duplicates, copies.length - spread.delivered);
    assert.ok(sizes(copies).every((size) => ['gossip 78', 'ping 156', 'ack 99'].includes(size)));
  }
});

test('one source can publish hundreds of updates', () => {
  const start = { kind: 'source', source: { node: 1 } };
  assert.is(
    measure(3, { start, items: 300, interval: 1e6, duration: 310e6 }).spread.delivered,
    600,
  );
});

test('only the swap of lists repairs an update that gossip has missed', () => {
  const delivered = (pushPullInterval) =>
    measure(16, {
      items: 1,
      duration: 300e6,
      parameters: { retransmitMult: 1, gossipNodes: 1, pushPullInterval },
      seed: 3,
    }).spread.delivered;
  assert.ok(delivered(0) < 15);
  assert.is(delivered(30_000), 15);
});

test('a datagram has at most 1,400 bytes of news, the least sent first', () => {
  const { trace } = simulate(100, { items: 60, interval: 0, itemBytes: 200, duration: 5e6 });
  const gossip = trace.filter(({ kind }) => kind === 'gossip');
  assert.is(Math.max(...gossip.map(({ bytes }) => bytes)), 5 + 2 + 5 * (2 + 267));
  const late = gossip.filter(({ from, sent }) => from === 0 && sent > 3000).slice(0, 3);
  assert.is(
    new Set(late.flatMap(({ message }) => message.news.map(({ member }) => member))).size,
    15,
  );
});

test('the TCP fallback prevents false alarms where streams lose nothing', () => {
  const alarms = (tcpFallback) =>
    measure(16, { faults: { loss: 0.4 }, streams: 'reliable', parameters: { tcpFallback } })
      .membership.falseSuspicions;
  assert.is(alarms(true), 0);
  assert.ok(alarms(false) > 100);
});

test('a paused node refutes a suspicion if it goes on in time', () => {
  const after = (seconds) =>
    measure(16, { faults: { outages: [outage([1], 1, seconds, { isPause: true })] } }).membership;
  assert.ok(after(4).falseSuspicions > 0);
  assert.equal([after(4).falseDeaths, after(20).falseDeaths, after(20).healthyDeaths], [0, 1, 0]);
  assert.ok(after(20).agreed < 2000);
});

test('a node that restarts joins through a contact, and outbids its earlier life', () => {
  const faults = { outages: [outage([1], 5, 20, { forgets: true })] };
  const start = { kind: 'source', source: { node: 1 } };
  const { membership, trace } = simulate(16, { faults, start, items: 3, interval: 1e6 });
  const [first] = trace.filter(({ from, sent }) => from === 1 && sent >= 25_000);
  assert.equal([first.kind, first.sent, first.bytes], ['push_pull', 25_000, 80]);
  assert.equal([membership.detected, membership.isWhole], [1, true]);
  assert.ok(membership.agreed < 2000);
});

test('only attempts to rejoin heal a partition that outlasts the lists of the dead', () => {
  const faults = { partitions: [cutOff(range(0, 8), 1, 150)] };
  const after = (reconnectInterval) =>
    measure(16, { faults, duration: 400e6, parameters: { reconnectInterval } }).membership;
  assert.equal([after(0).agreed, after(0).isWhole], [null, false]);
  assert.ok(after(30_000).agreed > 0);
});

test('once faults end, all nodes that are up agree on who is alive', () => {
  const cases = fc.integer({ min: 2, max: 24 }).chain((nodes) =>
    fc.record({
      nodes: fc.constant(nodes),
      seed: fc.nat(),
      faults: fc.constantFrom(20, 200).chain((end) => randomFaults(nodes, end)),
      items: fc.constantFrom(0, 20),
      jitter: fc.constantFrom(0, 20_000),
      parameters: fc
        .record({
          lifeguard: fc.boolean(),
          tcpFallback: fc.boolean(),
          preset: fc.constantFrom('lan', 'local'),
        })
        .map(({ preset, ...flags }) => ({ ...swim.presets[preset], ...flags })),
    }),
  );
  let apart = 0;
  const property = fc.property(cases, ({ nodes, ...changes }) => {
    const held = new Map();
    const end = (node) =>
      held.set(
        node.id,
        range(0, nodes).map((peer) => (peer === node.id ? 'alive' : node.beliefOf(peer))),
      );
    const { membership } = simulateRun(
      clusterOf({ ...swim, end }, nodes, { ...changes, duration: 900e6 }),
    );
    const aliveFor = (node) => range(0, nodes).filter((peer) => held.get(node)[peer] === 'alive');
    for (const [node, beliefs] of held) {
      for (const [peer, belief] of beliefs.entries()) {
        if (belief !== 'unknown') assert.is(belief, held.has(peer) ? 'alive' : 'dead');
        if (belief === 'alive') assert.equal(aliveFor(peer), aliveFor(node));
      }
    }
    // Parts stay apart only if they know nothing of each other, because all who knew both have crashed or forgotten.
    const { join, outages } = changes.faults;
    const losing = outages.filter(({ forgets, down }) => forgets || down.rounds === Infinity);
    const hasNewcomers = join !== undefined || outages.some(({ forgets }) => forgets);
    if (!membership.isWhole) assert.ok(hasNewcomers && losing.length > 0);
    if (!membership.isWhole) apart++;
  });
  fc.assert(property, { seed: 40, numRuns: runsOf(40, 1000), endOnFailure: true });
  assert.ok(apart <= runsOf(0, 10), `${apart} runs ended in parts`);
});

test.run();
