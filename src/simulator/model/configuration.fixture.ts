import fc from 'fast-check';
import { deriveKey, integer, sequence } from '../../base/random/index.ts';
import { complete } from '../../graph/generators/index.ts';
import { type Graph, graphFromEdges } from '../../graph/index.ts';
import type { Learner } from '../../strategies/partners/learner.ts';
import type { MemoryKind } from '../../strategies/partners/memory.ts';
import type { HostConfiguration, Until } from './configuration.ts';
import type { Duration, FaultSettings, Selection } from './faults/settings.ts';
import { AGGREGATES } from './node/aggregate.ts';
import { type BehaviorSettings, PLAIN } from './node/settings.ts';
import { EPIDEMICS } from './protocols/epidemics.ts';
import { BUILTIN_PROTOCOLS, type Protocol } from './protocols/index.ts';
import { SCHEDULES } from './schedule/schedule.ts';

/** For tests: all kinds of memory. */
export const MEMORIES: readonly MemoryKind[] = ['none', 'plain', 'complex'];

/** For tests: a configuration on a triangle, to be changed by each test. */
export const BASE: HostConfiguration = {
  graph: complete(3),
  graphWords: [11, 22],
  seed: 42,
  aggregate: 'minimum',
  schedule: 'ascending',
  start: { kind: 'random' },
  redraw: 'graph',
  tolerance: 0.01,
  weights: null,
  memory: 'none',
  priorPartnerFactor: 0.5,
};

/** For tests: returns random weights. Almost a third of them are 0, and so are all weights of some nodes. */
export function randomWeights(graph: Graph, seed: number): Float64Array {
  const random = sequence(deriveKey([seed]));
  const weights = Float64Array.from(graph.neighbors, () => (random() < 0.3 ? 0 : random()));
  for (let node = 0; node < graph.nodeCount; node++) {
    if (random() < 0.1) weights.fill(0, graph.offsets[node], graph.offsets[node + 1]);
  }
  return weights;
}

/** How a strategy that learns turns its weights into partners. */
type Picks = 'drawn' | 'highest';

/**
 * For tests: a strategy that prefers neighbors that told it small numbers, and tells how many it has heard. Many of its
 * weights are equal, and some of its ranks.
 */
function createTestLearner({ offsets, neighbors }: Graph, picks: Picks): Learner {
  const ranks = picks === 'highest' ? new Int32Array(neighbors.length) : null;
  const reported = new Float64Array(neighbors.length);
  const received = new Float64Array(offsets.length - 1);
  return {
    piggybackLength: 2,
    state: { reported, received },
    ranks,
    call(slot) {
      reported[slot] = (reported[slot] + 1) % 5;
    },
    begin(values, { k0, k1 }) {
      ranks?.set(neighbors.map((neighbor) => integer(k0, k1, neighbor, 9) - 4));
      received.fill(0);
      for (let slot = 0; slot < reported.length; slot++)
        reported[slot] = Math.abs(values[neighbors[slot]]) % 3;
    },
    weigh(node, value, round, out) {
      for (let slot = offsets[node]; slot < offsets[node + 1]; slot++) {
        out[slot - offsets[node]] = (1 + ((value + round) % 2)) / (1 + reported[slot]) - 0.25;
        if (out[slot - offsets[node]] < 0) out[slot - offsets[node]] = 0;
      }
    },
    piggyback(node, value, _round, numbers) {
      numbers[0] = received[node];
      numbers[1] = value % 2;
    },
    receive(node, slot, value, _round, numbers, after) {
      received[node] += after === value ? 1 : 2;
      reported[slot] = (reported[slot] + numbers[0] + numbers[1]) % 5;
    },
  };
}

const names = Object.keys(BUILTIN_PROTOCOLS) as (keyof typeof BUILTIN_PROTOCOLS)[];

/** What nodes do, and the aggregates, schedules and starts that go with it. */
const behaviors = fc
  .record({
    name: fc.constantFrom(...names),
    fanOut: fc.constantFrom(1, 1, 2, 3),
    interest: fc.option(
      fc.record({
        after: fc.constantFrom('feedback' as const, 'blind' as const),
        by: fc.constantFrom('counter' as const, 'coin' as const),
        k: fc.integer({ min: 1, max: 3 }),
      }),
    ),
    picks: fc.constantFrom<Picks | null>(null, null, 'drawn', 'highest'),
  })
  .map(({ name, fanOut, interest, picks }) => {
    const protocol: Protocol = BUILTIN_PROTOCOLS[name];
    const settings = {
      fanOut: protocol.supports.fanOut ? fanOut : 1,
      interest: protocol.supports.interest ? interest : null,
      beta: null,
      gamma: null,
    };
    const origin = { protocol: { name, file: null, sha256: null }, ...settings };
    return { origin, protocol, ...settings, picks };
  });

const durations: fc.Arbitrary<Duration> = fc.oneof(
  fc.record({ kind: fc.constant('fixed' as const), rounds: fc.constantFrom(0, 1, 2, Infinity) }),
  fc.record({ kind: fc.constant('exponential' as const), mean: fc.constantFrom(0.5, 3) }),
  fc.constant({ kind: 'weibull', shape: 0.7, scale: 2 } as const),
  fc.constant({ kind: 'pareto', shape: 1.5, minimum: 1 } as const),
);
const positive = durations.filter((duration) => duration.kind !== 'fixed' || duration.rounds > 0);
const selections: fc.Arbitrary<Selection> = fc.oneof(
  fc.record({ kind: fc.constant('random' as const), count: fc.integer({ min: 0, max: 6 }) }),
  fc.constant({ kind: 'nodes', nodes: [0] } as const),
);
const untils: fc.Arbitrary<Until> = fc.oneof(
  fc.record({
    kind: fc.constant('agreement' as const),
    among: fc.constantFrom('up' as const, 'all' as const),
    rounds: fc.constantFrom(1, 2),
  }),
  fc.record({ kind: fc.constant('coverage' as const), share: fc.constantFrom(0.5, 1) }),
  fc.constant({ kind: 'rounds', rounds: 3 } as const),
);
/** For tests: all kinds of faults. Some configurations have nothing but lost messages. */
export const faults: fc.Arbitrary<FaultSettings> = fc.record({
  loss: fc.constantFrom(0, 0.1, 0.5),
  outages: fc.array(
    fc.record({
      nodes: selections,
      first: durations,
      down: positive,
      up: positive,
      forgets: fc.boolean(),
    }),
    { maxLength: 2 },
  ),
  partitions: fc.array(
    fc.record({
      nodes: selections,
      from: fc.integer({ min: 1, max: 3 }),
      until: fc.integer({ min: 2, max: 5 }),
      isOneWay: fc.boolean(),
    }),
    { maxLength: 1 },
  ),
});

const graphs = fc
  .tuple(
    fc.integer({ min: 1, max: 14 }),
    fc.array(fc.tuple(fc.nat(13), fc.nat(13)), { maxLength: 40 }),
  )
  .map(([nodeCount, pairs]) => {
    const edges = pairs.filter(([a, b]) => a < nodeCount && b < nodeCount);
    const ends = (end: 0 | 1) => Uint32Array.from(edges, (edge) => edge[end]);
    return graphFromEdges(nodeCount, ends(0), ends(1));
  });

/** For tests: all kinds of configurations on small graphs, except epidemics. Some nodes have no neighbors. */
export const configurations: fc.Arbitrary<HostConfiguration> = fc
  .record({
    graph: graphs,
    graphWords: fc.array(fc.nat(), { maxLength: 4 }),
    seed: fc.maxSafeNat(),
    aggregate: fc.constantFrom(...AGGREGATES),
    schedule: fc.constantFrom(...SCHEDULES),
    start: fc.constantFrom<HostConfiguration['start']>(
      { kind: 'random' },
      { kind: 'numbers' },
      { kind: 'source', source: 'random' },
      { kind: 'source', source: 'max-degree' },
    ),
    redraw: fc.constantFrom('graph' as const, 'run' as const),
    tolerance: fc.constantFrom(0.3, 0.01),
    memory: fc.constantFrom(...MEMORIES),
    priorPartnerFactor: fc.constantFrom(0, 1e-120, 0.1, 0.5, 1),
    weighted: fc.boolean(),
    rated: fc.boolean(),
    behavior: fc.option(behaviors, { freq: 3 }),
    faults: fc.option(faults, { freq: 2 }),
    until: fc.option(untils, { freq: 2 }),
  })
  .map(({ weighted, rated, behavior, faults, until, ...rest }) => {
    const { graph, seed } = rest;
    const plain = {
      ...rest,
      ...(faults !== null && { faults }),
      ...(until !== null && { until }),
      ...(seed % 3 !== 0 && { endsCutOff: true as const }),
      weights: weighted ? randomWeights(graph, seed) : null,
      ...(rated && { rates: Float64Array.from({ length: graph.nodeCount }, (_, i) => i % 3) }),
    };
    return behavior === null ? plain : fitting(plain, behavior);
  });

/** For tests: returns a configuration with the epidemic SIR instead of its behavior. */
export function withEpidemic(
  { until, endsCutOff, ...configuration }: HostConfiguration,
  settings: { readonly beta: number; readonly gamma: number },
): HostConfiguration {
  const { aggregate, start, graph } = configuration;
  const origin = {
    ...PLAIN.origin,
    ...settings,
    protocol: { name: 'sir', file: null, sha256: null },
  };
  return {
    ...configuration,
    ...(settings.gamma === 0 && { ...(until && { until }), ...(endsCutOff && { endsCutOff }) }),
    aggregate: aggregate === 'mean' ? 'minimum' : aggregate,
    schedule: 'synchronous',
    start:
      start.kind === 'source'
        ? start
        : { kind: 'source', source: 'random', count: Math.min(2, graph.nodeCount) },
    weights: null,
    memory: 'none',
    behavior: { ...PLAIN, ...settings, origin, protocol: EPIDEMICS.sir },
  };
}

/** For tests: epidemics on small graphs, with all kinds of faults. */
export const epidemics: fc.Arbitrary<HostConfiguration> = fc
  .tuple(configurations, fc.constantFrom(0, 0.3, 0.6, 1), fc.constantFrom(0, 0.3, 1))
  .map(([configuration, beta, gamma]) => withEpidemic(configuration, { beta, gamma }));

/** For tests: push-pull with a strategy that learns, mostly in the `learning` loop. */
export const learners: fc.Arbitrary<HostConfiguration> = fc
  .tuple(configurations, fc.constantFrom<Picks>('drawn', 'highest'), fc.constantFrom(1, 1, 2))
  .map(([configuration, picks, fanOut]) => {
    const origin = { ...PLAIN.origin, fanOut };
    return fitting({ ...configuration, memory: 'none' }, { ...PLAIN, origin, fanOut, picks });
  });

/** For tests: running clusters, in all loops that have them and with all kinds of faults. */
export const runningClusters: fc.Arbitrary<HostConfiguration> = fc
  .tuple(fc.oneof(configurations, learners), fc.constantFrom(0, 1, 2, 7))
  .map(([configuration, runningFor]) => ({ ...configuration, schedule: 'shuffled', runningFor }));

/** Changes a configuration so that its nodes can behave like this. */
function fitting(
  configuration: HostConfiguration,
  {
    picks,
    ...behavior
  }: Omit<BehaviorSettings, 'createLearner'> & { readonly picks: Picks | null },
): HostConfiguration {
  const { protocol, interest } = behavior;
  const { aggregate, schedule, start } = configuration;
  const aggregates = protocol.aggregates.filter(
    (aggregate) => interest === null || aggregate !== 'mean',
  );
  return {
    ...configuration,
    aggregate: aggregates.includes(aggregate) ? aggregate : aggregates[0],
    schedule: protocol.supports.synchronous || schedule !== 'synchronous' ? schedule : 'random',
    start: interest === null ? start : { kind: 'source', source: 'random' },
    // What a strategy learns replaces fixed weights.
    weights: picks ? null : configuration.weights,
    behavior: { ...behavior, createLearner: picks && ((graph) => createTestLearner(graph, picks)) },
  };
}

/** For tests: shards cannot run a running cluster, or a synchronous mean if picks depend on exchanges. */
export function isForShards(configuration: HostConfiguration): boolean {
  const { aggregate, schedule, memory, behavior, runningFor } = configuration;
  const arePicksFixed = memory === 'none' && (behavior?.createLearner ?? null) === null;
  const isSynchronousMean = aggregate === 'mean' && schedule === 'synchronous';
  return runningFor === undefined && (arePicksFixed || !isSynchronousMean);
}
