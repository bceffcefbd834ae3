/** For tests: runs that cover the whole network. Nothing here needs Node, so that a browser can execute them too. */
import { deriveKey, sequence } from '../../../base/random/index.ts';
import { randomRegular } from '../../../graph/generators/index.ts';
import { graphFromEdges } from '../../../graph/index.ts';
import { randomWeights } from '../../model/configuration.fixture.ts';
import flood from '../../model/protocols/builtin/flood.ts';
import gossipsub from '../../model/protocols/builtin/gossipsub.ts';
import hyparview from '../../model/protocols/builtin/hyparview/hyparview.ts';
import plumtree from '../../model/protocols/builtin/plumtree.ts';
import swim from '../../model/protocols/builtin/swim/swim.ts';
import { onMembership } from '../../model/protocols/on-membership.ts';
import { broadcastOf, exchangesOf, runTraced } from './run.fixture.ts';

const NODES = 40;
const random = sequence(deriveKey([1]));
const graph = randomRegular(NODES, 14, random);
const drawn = (length, low, high) =>
  Float64Array.from({ length }, () => low + (high - low) * random());
const LATENCIES = {
  uniform: { kind: 'uniform', low: 10_000, high: 150_000 },
  edges: { kind: 'edges', delays: drawn(graph.neighbors.length, 0, 90_000).map(Math.floor) },
  distance: {
    kind: 'distance',
    latitudes: drawn(NODES, -90, 90),
    longitudes: drawn(NODES, -180, 180),
  },
  regions: {
    kind: 'regions',
    count: 3,
    delays: drawn(9, 1000, 90_000).map(Math.floor),
    regionOf: Uint32Array.from({ length: NODES }, (_, node) => node % 3),
  },
};
const some = (count) => ({ kind: 'random', count });
const weibull = { kind: 'weibull', shape: 0.7, scale: 2e6 };
const pareto = { kind: 'pareto', shape: 1.5, minimum: 300_000 };
const exponential = { kind: 'exponential', mean: 3e6 };
const forever = { kind: 'fixed', rounds: Infinity };
const ROUGH = {
  graph,
  jitter: 5000,
  upload: 777_777,
  streamTimeout: 2e6,
  faults: {
    loss: 0.05,
    outages: [
      { nodes: some(8), first: weibull, down: pareto, up: weibull, forgets: true },
      {
        nodes: some(4),
        first: exponential,
        down: pareto,
        up: forever,
        forgets: false,
        isPause: true,
      },
      { nodes: some(2), first: exponential, down: forever, up: forever, forgets: false },
    ],
    partitions: [{ nodes: some(10), from: 1e6, until: 4e6, isOneWay: false }],
  },
};
const ITEMS = { start: { kind: 'source', source: 'random' }, items: 5, interval: 1e6, warmUp: 3e6 };
const dialing = {
  picks: true,
  publish: (node, item) => node.dial(node.pick(), item, 300),
  receive(node, from, item) {
    if (!node.deliver(item, from)) return;
    for (let copy = 0; copy < 3; copy++) node.dial(node.pick(), item, 300);
  },
};
const MEMBERS = {
  ...ITEMS,
  ...ROUGH,
  latency: LATENCIES.regions,
  duration: 40e6,
  faults: {
    ...ROUGH.faults,
    slow: [{ nodes: some(3), delay: 2e6, from: 0, until: 20e6 }],
    join: [{ nodes: some(5), at: 2e6, over: 6e6, contact: null }],
  },
};
const ROLLOUT = {
  nodes: some(12),
  first: { kind: 'fixed', rounds: 1e6 },
  down: { kind: 'fixed', rounds: 2e6 },
  up: forever,
  forgets: true,
  grace: 500_000,
  rollout: { batch: 4, interval: 3e6 },
  drawKey: [1, 2],
};
const BLOCKS = {
  ...ITEMS,
  ...ROUGH,
  latency: LATENCIES.uniform,
  itemBytes: 100_000,
  upload: 33e6,
  faults: { ...ROUGH.faults, loss: 0.01 },
};
const WEIGHTED = { weights: randomWeights(graph, 1), memory: 'complex' };
const MEAN = { aggregate: 'mean', start: { kind: 'random' }, duration: 10e6 };

/** For tests: the configurations, by name. */
export const SCENARIOS = {
  'flood by edges': broadcastOf(flood, { ...ITEMS, graph, latency: LATENCIES.edges }),
  'gossipsub by distance': broadcastOf(gossipsub, {
    ...ITEMS,
    ...ROUGH,
    latency: LATENCIES.distance,
  }),
  'plumtree in regions': broadcastOf(plumtree, { ...ITEMS, ...ROUGH, latency: LATENCIES.regions }),
  'dialing by weights': broadcastOf(dialing, {
    ...ITEMS,
    ...ROUGH,
    ...WEIGHTED,
    latency: LATENCIES.uniform,
  }),
  'swim in regions': broadcastOf(swim, {
    ...MEMBERS,
    duration: 15e6,
    parameters: { hasRandomPhases: true },
  }),
  'swim in a rollout, rules 5': broadcastOf(swim, {
    ...MEMBERS,
    duration: 15e6,
    faults: {
      loss: 0.02,
      outages: [ROLLOUT],
      partitions: [],
      bursts: [{ probability: 0.3, from: 2e6, until: 6e6 }],
    },
  }),
  'plumtree on hyparview': broadcastOf(onMembership(plumtree, hyparview), MEMBERS),
  'gossipsub over tcp': broadcastOf(gossipsub, {
    ...BLOCKS,
    streams: 'tcp',
    hasFormerWindows: true,
    interval: 300_000,
    parameters: { outboundQueue: 3 },
  }),
  'plumtree over quic and fifo': broadcastOf(plumtree, {
    ...BLOCKS,
    streams: 'quic',
    hasFormerWindows: true,
    uplink: 'fifo',
  }),
  'gossipsub over tcp, rules 4': broadcastOf(gossipsub, {
    ...BLOCKS,
    streams: 'tcp',
    interval: 300_000,
    parameters: { outboundQueue: 3 },
  }),
  'small items over quic, rules 4': broadcastOf(plumtree, {
    ...ITEMS,
    ...ROUGH,
    latency: LATENCIES.uniform,
    upload: null,
    streams: 'quic',
    items: 60,
    interval: 5000,
  }),
  'push-pull among all': exchangesOf({
    graph: graphFromEdges(NODES, new Uint32Array(0), new Uint32Array(0)),
    isComplete: true,
    fanOut: 2,
    latency: LATENCIES.regions,
  }),
  'push-sum with clocks': exchangesOf({
    ...ROUGH,
    ...MEAN,
    ...WEIGHTED,
    protocol: 'push-sum',
    latency: LATENCIES.distance,
    schedule: 'asynchronous',
    rates: drawn(NODES, 0.5, 2),
  }),
};

/** Returns JSON in which the order of fields does not matter. */
const canonical = (value) =>
  JSON.stringify(value, (_, one) =>
    one?.constructor === Object
      ? Object.fromEntries(Object.entries(one).sort(([a], [b]) => (a < b ? -1 : 1)))
      : one,
  );

function hash(value): string {
  const { k0, k1 } = deriveKey(new TextEncoder().encode(canonical(value)));
  return [k0, k1].map((word) => (word >>> 0).toString(16).padStart(8, '0')).join('');
}

/** For tests: runs all scenarios, and returns for each its number of messages and hashes of its trace and measurements. */
export function goldenTraces() {
  const simulated = Object.entries(SCENARIOS).map(([name, configuration]) => {
    const { trace, ...measured } = runTraced(configuration);
    // The hashes are those of the first release, which measured none of these.
    delete measured.counters.dropped_frames;
    delete measured.traffic.backlogBytes;
    delete measured.traffic.load;
    delete measured.isInFault;
    for (const field of ['deathsAmongHealthy', 'isSplit', 'longestExclusion', 'restarts'])
      delete measured.membership?.[field];
    for (const field of ['updates', 'published', 'delays', 'inTime', 'owed', 'held', 'queued'])
      delete measured.spread[field];
    return [name, { messages: trace.length, trace: hash(trace), measurements: hash(measured) }];
  });
  return Object.fromEntries(simulated);
}
