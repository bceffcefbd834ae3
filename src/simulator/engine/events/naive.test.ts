/** The event engine against a naive one, event by event. GOSSIP_RUNS=full tries many more cases. */
import { deepStrictEqual } from 'node:assert';
import fc from 'fast-check';
import { test } from 'uvu';
import * as assert from 'uvu/assert';
import { deriveKey, sequence } from '../../../base/random/index.ts';
import { erdosRenyi } from '../../../graph/generators/families/erdos-renyi.ts';
import { complete } from '../../../graph/generators/index.ts';
import { graphFromEdges } from '../../../graph/index.ts';
import { configurations } from '../../model/configuration.fixture.ts';
import flood from '../../model/protocols/builtin/flood.ts';
import gossipsub from '../../model/protocols/builtin/gossipsub.ts';
import plumtree from '../../model/protocols/builtin/plumtree.ts';
import { hasWindow, STREAMS } from '../../model/time/settings.ts';
import { cloneData } from '../testing/clone-data.ts';
import { naiveBroadcast } from '../testing/naive-events.ts';
import { naiveExchanges } from '../testing/naive-turns.ts';
import { runsOf } from '../theory.fixture.ts';
import { broadcastOf, exchangesOf, runTraced } from './run.fixture.ts';

const one = fc.constantFrom;
const kind = (name, fields = {}) => fc.record({ kind: one(name), ...fields });

/** Times in microseconds. Few and round ones make ties. */
const instants = one(0, 1, 50_000, 100_000, 300_000, 1e6, 2e6);
const lengths = fc.oneof(
  kind('fixed', { rounds: one(1, 50_000, 300_000, 1e6, 5e6, Infinity) }),
  kind('exponential', { mean: one(300_000, 2e6) }),
  one({ kind: 'weibull', shape: 0.7, scale: 1e6 }, { kind: 'pareto', shape: 1.5, minimum: 2e5 }),
);
const selections = fc.oneof(
  kind('random', { count: one(1, 2, 5, 14) }),
  one({ kind: 'nodes', nodes: [0] }),
);
/** A fault of a schedule has a key for its draws. */
const keys = one({}, { drawKey: [1, 2] }, { drawKey: [3, 4] });
const merge = (parts) => Object.assign({}, ...parts);
const outages = fc
  .tuple(
    fc.record({
      nodes: selections,
      first: fc.oneof(kind('fixed', { rounds: instants }), lengths),
      down: lengths,
      up: lengths.filter(({ rounds }) => rounds !== 1),
    }),
    one({ forgets: false }, { forgets: true }, { forgets: false, isPause: true }),
    one({}, {}, {}, { from: 300_000 }, { from: 50_000, until: 2e6 }),
    keys,
  )
  .map(merge);
const rollouts = fc
  .tuple(
    fc.record({
      nodes: selections,
      first: kind('fixed', { rounds: instants }),
      down: kind('fixed', { rounds: one(1, 50_000, 1e6, Infinity) }),
    }),
    one({ up: { kind: 'fixed', rounds: Infinity }, forgets: true }),
    one({}, { grace: 1 }, { grace: 50_000 }, { grace: 1e6 }),
    one(
      {},
      { rollout: { batch: 1, interval: 100_000 } },
      { rollout: { batch: 3, interval: 1e6 } },
      { rollout: { batch: 2, interval: 100_000, stagger: 300_000 } },
    ),
    keys,
  )
  .map(merge);
const partitions = fc
  .tuple(
    fc.record({ nodes: selections, from: instants, until: one(300_000, 1e6, 4e6, Infinity) }),
    one({ isOneWay: false }, { isOneWay: true }, { isOneWay: false, isInbound: true }),
    one({}, {}, { isOfDatagrams: true }),
    one({}, {}, { peers: { kind: 'nodes', nodes: [0] } }, { peers: { kind: 'random', count: 5 } }),
    keys,
  )
  .map(merge);
const slow = fc.record({
  nodes: selections,
  from: instants,
  delay: one(0, 1, 50_000, 1e6),
  until: one(300_000, 1e6, 4e6, Infinity),
});
const join = fc.record({
  nodes: selections,
  at: fc.oneof(instants, one(6e6)),
  over: one(0, 0, 1, 1e6, 10e6),
  contact: one(null, 0),
});
const bursts = fc.record({
  probability: one(0.05, 0.5, 1),
  from: instants,
  until: one(300_000, 1e6, 4e6, Infinity),
});
const scheduleOf = (faults) => fc.array(fc.tuple(faults, keys).map(merge), { maxLength: 2 });
const windowed = one(...STREAMS.filter(hasWindow));
const networks = fc.record({
  latency: one('zero', 'constant', 'uniform', 'edges', 'distance', 'regions'),
  jitter: one(0, 0, 1, 30_000),
  upload: one(null, null, 8000, 77_777, 8e6, 1e9, 'nodes'),
  uplink: one('fair', 'fifo'),
  mtu: one(undefined, undefined, 68, 127, 1476),
  streams: one(...STREAMS),
  streamTimeout: one(1, 300_000, 1e6, 3e6, 10e6),
  warmUp: one(0, 0, 1, 1e6),
  faults: fc.option(
    fc.record({
      loss: one(0, 0.1, 0.6),
      outages: fc.array(fc.oneof(outages, rollouts), { maxLength: 5 }),
      partitions: fc.array(partitions, { maxLength: 4 }),
      slow: scheduleOf(slow),
      join: scheduleOf(join),
      bursts: fc.array(bursts, { maxLength: 2 }),
    }),
    { nil: undefined },
  ),
});

function latencyOf(kind, { graph, seed }) {
  const random = sequence(deriveKey([seed]));
  const drawn = (length, of) => Float64Array.from({ length }, () => of(random()));
  const delays = (length) => drawn(length, (draw) => 50_000 * Math.floor(4 * draw));
  const { nodeCount } = graph;
  return {
    zero: { kind: 'constant', delay: 0 },
    constant: { kind, delay: 50_000 },
    uniform: { kind, low: 10_000, high: 150_000 },
    edges: { kind, delays: delays(graph.neighbors.length) },
    distance: {
      kind,
      latitudes: drawn(nodeCount, (draw) => 180 * draw - 90),
      longitudes: drawn(nodeCount, (draw) => 360 * draw - 180),
    },
    regions: {
      kind,
      count: 3,
      delays: delays(9),
      regionOf: Uint32Array.from(drawn(nodeCount, (draw) => 3 * draw)),
    },
  }[kind];
}

function uploadOf(upload, { nodeCount }) {
  if (upload !== 'nodes') return upload;
  return Float64Array.from({ length: nodeCount }, (_, node) => [77_777, 8e6, 1e13][node % 3]);
}

/** The configurations of rounds, with a network and with faults in time. */
const settings = fc.tuple(configurations, networks).map(([base, network]) => ({
  ...base,
  ...network,
  latency: latencyOf(network.latency, base),
  upload: uploadOf(network.upload, base.graph),
}));
const broadcasts = fc
  .tuple(
    settings,
    fc.record({
      source: one(
        'random',
        'random',
        'max-degree',
        { node: 0 },
        { nodes: [0, 0] },
        { nodes: [0], isDrawn: true },
      ),
      items: one(1, 2, 5),
      interval: one(1, 100_000, 1e6),
      itemBytes: one(0, 200, 5000, 40_000),
    }),
  )
  .map(([base, { source, ...items }]) => ({
    ...base,
    ...items,
    start: { kind: 'source', source },
  }));

/** Sums are rounded differently in another order. All other numbers must be equal. */
function assertSame({ trace, isInFault, ...fast }, { trace: expected, ...naive }): void {
  // raw-events.test.ts and the tests of these trackers recompute them.
  for (const field of ['held', 'queued']) delete fast.spread[field];
  for (const [index, message] of expected.entries()) deepStrictEqual(trace[index], message);
  assert.is(trace.length, expected.length);
  const close = (got, wanted) => {
    if (typeof got === 'number' && wanted !== null)
      return Math.abs(got - wanted) <= 1e-12 * Math.abs(wanted) ? wanted : got;
    if (!got || !wanted || Array.isArray(got)) return got;
    return Object.fromEntries(Object.keys(got).map((key) => [key, close(got[key], wanted[key])]));
  };
  deepStrictEqual(close(fast, naive), naive);
}

/** Runs a protocol on both engines, and compares each call of a handler, each message and all measurements. */
function compare(create, changes): void {
  const [fast, naive] = [runTraced, naiveBroadcast].map((simulate) => {
    const calls = [];
    // Without a declaration, the fast engine would call the handlers in further runs to find out.
    const protocol = { keepsItems: true, ...create((...seen) => calls.push(seen)) };
    for (const [name, handler] of Object.entries(protocol)) {
      if (typeof handler !== 'function') continue;
      protocol[name] = (node, ...given) => {
        calls.push([name, node.id, node.now, ...cloneData(given)]);
        return handler(node, ...given);
      };
    }
    return { calls, run: simulate(broadcastOf(protocol, changes), 2) };
  });
  for (const [index, call] of naive.calls.entries()) deepStrictEqual(fast.calls[index], call);
  assert.is(fast.calls.length, naive.calls.length);
  assertSame(fast.run, naive.run);
}

const steps = fc.array(
  fc.record({
    does: one(
      'send',
      'send',
      'send',
      'sendUrgent',
      'dial',
      'sendDatagram',
      'setTimer',
      'setTimer',
      'count',
    ),
    to: one('all', 'all', 'peer', 'pick', 'sample', 'dialed', 'anybody'),
    when: one('always', 'always', 'new', 'coin'),
    form: one('number', 'object', 'array'),
    // Round large sizes would make exact ties in an uplink, which rounding errors decide.
    bytes: one(0, 1, 100, 100, 1000, 1448, 1449, 20_011, 99_991),
    // Milliseconds. With the longer ones, events pass through all wheels of the queue.
    delay: one(0, 0, 0.001, 0.0004, 1.024, 50, 100, 1000, 1048.576, 1_073_741.824, 7_200_000),
  }),
  { maxLength: 4 },
);
const optional = fc.option(steps, { nil: undefined });
const programs = fc.record({
  publish: steps,
  receive: steps,
  timeout: steps,
  start: optional,
  unreachable: optional,
  reachable: optional,
  leave: optional,
  end: optional,
});

/** Returns a protocol whose handlers take these steps. `note` gets all that a node tells them. */
function protocolOf(program, { graph, latency }, note) {
  const fuel = Array(graph.nodeCount).fill(25);

  function receiversOf(node, to, peer): number[] {
    const all = node.neighbors();
    if (to === 'peer') return [peer];
    if (to === 'pick') return [node.pick()];
    if (to === 'sample') return node.sample(new Set(all), 2);
    if (to === 'dialed') return all.filter((other) => node.hasDialed(other));
    return to === 'all' ? all : [Math.floor(node.random() * graph.nodeCount)];
  }

  function take(node, handler, peer, item, isNew = true) {
    note(node.state, node.itemBytes, node.parameters, isNew, item >= 0 && node.has(item));
    for (const { does, to, when, form, bytes, delay } of program[handler]) {
      if ((when === 'new' && !isNew) || (when === 'coin' && node.random() < 0.5)) continue;
      if (does === 'count') node.count('counted', bytes);
      else if (does === 'setTimer') fuel[node.id]-- > 0 && node.setTimer(delay, item);
      else {
        const message = { number: item, object: { kind: 'b', list: [item] }, array: [item] }[form];
        for (const other of receiversOf(node, to, peer)) {
          const isLinked = latency.kind !== 'edges' || node.neighbors().includes(other);
          if (other === undefined || other === node.id || !isLinked) continue;
          if (fuel[node.id]-- > 0) node[does](other, message, bytes);
          note(node.backlog(other));
        }
        message.list?.push('too late');
      }
    }
    return `${node.id} at ${node.now}`;
  }

  const handlers = {
    start: (node) => take(node, 'start', undefined, -1),
    publish: (node, item) => take(node, 'publish', undefined, item),
    receive(node, from, message) {
      const item = message.list?.pop() ?? message[0] ?? message;
      take(node, 'receive', from, item, item >= 0 && node.deliver(item, from));
    },
    timeout: (node, item) => take(node, 'timeout', undefined, item),
    unreachable: (node, peer) => take(node, 'unreachable', peer, -1),
    reachable: (node, peer) => take(node, 'reachable', peer, -1),
    leave: (node) => take(node, 'leave', undefined, -1),
    end: (node) => take(node, 'end', undefined, -1),
  };
  return {
    kinds: ['a', 'b'],
    counters: { counted: '' },
    picks: true,
    ...Object.fromEntries(Object.entries(handlers).filter(([name]) => program[name])),
  };
}

test('random protocols', () => {
  fc.assert(
    fc.property(programs, broadcasts, fc.boolean(), (program, base, isLong) => {
      // Hours of churn would take the naive engine too long.
      const once = (outage) => ({ ...outage, up: { kind: 'fixed', rounds: Infinity } });
      const faults = base.faults && { ...base.faults, outages: base.faults.outages.map(once) };
      const changes = {
        ...base,
        ...(isLong ? { duration: 5 * 3.6e9, faults } : { duration: 6e6 }),
      };
      compare((note) => protocolOf(program, changes, note), changes);
    }),
    { seed: 1, numRuns: runsOf(300, 3000) },
  );
});

/** With a timeout of 1 µs, gossipsub subscribes anew each microsecond, which takes the naive engine too long. */
const patient = broadcasts.filter(({ streamTimeout }) => streamTimeout > 1);

for (const [name, protocol] of Object.entries({ flood, gossipsub, plumtree })) {
  test(name, () => {
    fc.assert(
      fc.property(patient, (base) => compare(() => protocol, { ...base, duration: 6e6 })),
      { seed: 2, numRuns: runsOf(50, 500) },
    );
  });
}

test('messages that overlap in congestion windows and bounded queues', () => {
  const loads = fc.record({
    streams: windowed,
    streamTimeout: one(300_000, 1e6, 10e6),
    upload: one(null, 7_777_777, 1e8),
    itemBytes: one(200, 1500, 20_000, 100_000),
    interval: one(1, 30_000, 500_000),
    parameters: fc.record({ outboundQueue: one(0, 2, 32), heartbeat: one(300) }),
  });
  fc.assert(
    fc.property(networks, loads, one(0, 0.01, 0.1), fc.nat(), (network, load, loss, seed) => {
      const graph = complete(4);
      compare(() => gossipsub, {
        ...network,
        ...load,
        graph,
        seed,
        latency: latencyOf(network.latency, { graph, seed }),
        upload: uploadOf(network.upload, graph),
        faults: { outages: [], partitions: [], ...network.faults, loss },
        start: { kind: 'source', source: 'random' },
        items: 10,
        warmUp: 1e6,
        duration: 6e6,
      });
    }),
    { seed: 5, numRuns: runsOf(40, 600) },
  );
});

// The naive engine sends every message through a window, so this proves that the shortcut changes nothing.
test('small messages around the limits of the shortcut for quiet connections', () => {
  const writes = fc.record({
    // Round trips take 0 to 300 ms.
    wait: one(0, 0, 0.001, 20, 50, 99.999, 100, 100.001, 300, 700),
    from: one(0, 0, 0, 1),
    peers: one(
      [2],
      [2],
      [3, 2],
      [2, 34],
      [...Array(38).keys()].map((index) => index + 2),
    ),
    copies: one(1, 1, 1, 1, 2, 4, 5, 6, 11, 16, 17, 33),
    bytes: one(0, 200, 200, 200, 200, 1448, 1449, 20_000),
    does: one('send', 'send', 'send', 'send', 'sendUrgent', 'dial'),
  });
  const scripts = fc.array(writes, { minLength: 1, maxLength: 25, size: 'max' });
  const graph = complete(40);
  fc.assert(
    fc.property(scripts, networks, windowed, one(0, 0, 0.03), (script, network, streams, loss) => {
      const protocol = (note) => ({
        start(node) {
          let time = 0;
          for (const [index, { wait, from }] of script.entries()) {
            time += wait;
            if (from === node.id) node.setTimer(time, index);
          }
        },
        timeout(node, index) {
          const { peers, copies, bytes, does } = script[index];
          for (let copy = 0; copy < (peers.length > 2 ? 1 : copies); copy++)
            for (const peer of peers) node[does](peer, index, bytes);
          note(node.backlog(2));
        },
        publish() {},
        receive: (node, from, index) => note([node.id, node.now, from, index]),
      });
      compare(protocol, {
        ...network,
        graph,
        streams,
        latency: latencyOf(network.latency, { graph, seed: script.length }),
        upload: null,
        faults: (network.faults || loss || undefined) && {
          outages: [],
          partitions: [],
          ...network.faults,
          loss,
        },
        duration: 6e6,
      });
    }),
    { seed: 6, numRuns: runsOf(300, 5000) },
  );
});

const exchanges = fc
  .tuple(settings, one(50_000, 200_000), fc.boolean())
  .map(([{ behavior, schedule, ...base }, period, isAsynchronous]) => ({
    ...base,
    period,
    duration: 15 * period,
    schedule: isAsynchronous ? 'asynchronous' : 'ascending',
    ...(behavior && { behavior: { ...behavior, interest: null } }),
  }));
const withoutContents = (run) => ({
  ...run,
  trace: run.trace.map((traced) => ({ ...traced, message: traced.message.hops })),
});

test('exchange protocols', () => {
  fc.assert(
    fc.property(exchanges, (changes) => {
      const configuration = exchangesOf(changes);
      const [fast, naive] = [runTraced, naiveExchanges].map((simulate) =>
        simulate(configuration, 2),
      );
      assertSame(withoutContents(fast), withoutContents(naive));
    }),
    { seed: 3, numRuns: runsOf(300, 3000) },
  );
});

test('a complete graph that lists no edges runs like one that does', () => {
  const isUniform = ({ behavior, latency }) =>
    latency.kind !== 'edges' && !behavior?.createLearner && !behavior?.protocol.numbers.neighbor;
  fc.assert(
    fc.property(exchanges.filter(isUniform), (base) => {
      const { nodeCount } = base.graph;
      const start = base.start.source === 'max-degree' ? { kind: 'random' } : base.start;
      const simulate = (graph, isComplete) =>
        runTraced(
          exchangesOf({ ...base, start, weights: null, memory: 'none', graph, isComplete }),
        );
      const bare = graphFromEdges(nodeCount, new Uint32Array(0), new Uint32Array(0));
      deepStrictEqual(
        simulate(bare, true),
        simulate(nodeCount > 1 ? complete(nodeCount) : bare, false),
      );
    }),
    { seed: 4, numRuns: runsOf(60, 500) },
  );
});

test('flooding arrives at the distances of Dijkstra, with 2m - (n - 1) copies, on 200 random graphs', () => {
  const random = sequence(deriveKey([5]));
  for (let graphs = 0; graphs < 200; ) {
    const count = 2 + Math.floor(60 * random());
    const graph = erdosRenyi(
      count,
      Math.min(1, (3 + 6 * random()) / count),
      deriveKey([2 ** 31 * random()]),
    );
    const { offsets, neighbors, edgeCount } = graph;
    const most = graphs % 2 === 0 ? 5 : 200_000;
    const delays = Float64Array.from(neighbors, () => Math.floor(most * random()));
    const distances = Array.from({ length: count }, (_, node) => (node === 0 ? 0 : Infinity));
    for (const open = [...distances.keys()]; open.length > 0; ) {
      const node = open.sort((a, b) => distances[b] - distances[a] || 0).pop();
      for (let slot = offsets[node]; slot < offsets[node + 1]; slot++) {
        const other = neighbors[slot];
        distances[other] = Math.min(distances[other], distances[node] + delays[slot]);
      }
    }
    if (distances.includes(Infinity)) continue;
    graphs++;
    const arrivals = [0];
    const receive = (node, from, item) => {
      arrivals[node.id] ??= Math.round(1000 * node.now);
      flood.receive(node, from, item);
    };
    const latency = { kind: 'edges', delays };
    const { spread, traffic } = runTraced(broadcastOf({ ...flood, receive }, { graph, latency }));
    assert.equal(arrivals, distances);
    assert.is(spread.times.max, Math.max(...distances) / 1000);
    assert.is(traffic.messages, 2 * edgeCount - (count - 1));
    assert.is(spread.delivered + spread.duplicates, traffic.messages);
  }
});

test.run();
