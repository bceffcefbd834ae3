/**
 * A setup is the serializable form of a host's configuration. It is sent to worker threads and to hosts in other
 * processes, and is embedded in exported pages. Every receiver validates it with the schema in this file. The schema
 * rejects unknown fields, so that no field can be silently dropped in transit.
 */

import * as z from 'zod';
import { inputError } from '../../base/errors/index.ts';
import type { CodeOrigin } from '../../base/plugins/registry.ts';
import { toRecord } from '../../base/schema/record.ts';
import type { Graph } from '../../graph/index.ts';
import { findRule } from '../../strategies/builtin-rules.ts';
import type { Strategy } from '../../strategies/index.ts';
import { createLearnerFactory } from '../../strategies/learner.ts';
import type { HostConfiguration } from './configuration.ts';
import { MAX_SCHEDULE_LENGTH } from './faults/fault-spec.ts';
import { AGGREGATES } from './node/aggregate.ts';
import type { BehaviorOrigin, BehaviorSettings } from './node/settings.ts';
import type { Protocol, TimedProtocol } from './protocols/index.ts';
import { parameterProblem } from './protocols/timed-parameters.ts';
import { isTimedProtocol } from './protocols/timed-protocol.ts';
import { SCHEDULES } from './schedule/schedule.ts';
import { maxTicksPerRound } from './schedule/ticks.ts';
import { settingsWhere } from './settings.ts';
import { MAX_ITEMS, MAX_TIME_MICROS, MTU_RANGE, STREAMS, UPLINKS } from './time/settings.ts';

/**
 * Loads the protocol and strategy code that nodes run. Each environment has its own implementation:
 * `createCodeFromPlan` for the thread that planned the simulation, `codeFromFiles` for the other threads of that
 * process, and `openCode` for other processes.
 */
export interface NodeCode {
  /** Throws GossipError `input` if the protocol is missing or the SHA-256 of its file does not match. */
  loadProtocol(origin: CodeOrigin): Promise<Protocol | TimedProtocol>;
  /** Throws GossipError `input` if the strategy is missing or the SHA-256 of its file does not match. */
  loadStrategy(origin: CodeOrigin): Promise<Strategy>;
}

/**
 * Builds `BehaviorSettings` from their serializable form, by loading the protocol and strategy code. Errors from `code`
 * propagate.
 */
async function loadBehavior(origin: BehaviorOrigin, code: NodeCode): Promise<BehaviorSettings> {
  const { learning, ...settings } = origin;
  const protocol = await code.loadProtocol(origin.protocol);
  if (isTimedProtocol(protocol))
    throw inputError(`${origin.protocol.name} is not an exchange protocol`);
  if (learning === undefined) return { ...settings, origin, protocol, createLearner: null };
  const strategy = await code.loadStrategy(learning.strategy);
  const createLearner = createLearnerFactory(strategy, learning);
  return { ...settings, origin, protocol, createLearner, rule: findRule(strategy) };
}

/** Creates a `NodeCode` that returns the code that a plan has already loaded. */
export function createCodeFromPlan(plan: {
  readonly protocol: { readonly protocol: Protocol | TimedProtocol };
  readonly algorithm: { readonly strategy: Strategy };
}): NodeCode {
  return {
    loadProtocol: async () => plan.protocol.protocol,
    loadStrategy: async () => plan.algorithm.strategy,
  };
}

/** A configuration that refers to its protocol and strategy by name, because functions cannot be serialized. */
export interface Setup extends Omit<HostConfiguration, 'behavior' | 'timedProtocol'> {
  readonly behavior?: BehaviorOrigin;
}

/** Converts a configuration to a setup. The arrays are shared, not copied. */
export function toSetup({ behavior, timedProtocol: _, ...data }: HostConfiguration): Setup {
  return behavior === undefined ? data : { ...data, behavior: behavior.origin };
}

/** Converts a setup to a configuration by loading its code. Errors from `code` propagate. */
export async function loadSetup<Given extends Setup>(
  { behavior, ...data }: Given,
  code: NodeCode,
): Promise<Omit<Given, 'behavior'> & Pick<HostConfiguration, 'behavior' | 'timedProtocol'>> {
  const workload = data.time?.workload;
  if (workload?.kind === 'broadcast') {
    const timedProtocol = await code.loadProtocol(workload.protocol);
    if (!isTimedProtocol(timedProtocol))
      throw inputError(`${workload.protocol.name} is not a timed protocol`);
    for (const [name, parameter] of Object.entries(timedProtocol.parameters ?? {})) {
      const problem = parameterProblem(parameter, workload.parameters[name]);
      if (problem !== null) throw inputError(`time.workload.parameters.${name}: ${problem}`);
    }
    return { ...data, timedProtocol };
  }
  return behavior === undefined ? data : { ...data, behavior: await loadBehavior(behavior, code) };
}

/**
 * Validates a received setup. The graph is not validated here, because the code that built the graph must validate it.
 *
 * @param formatPath converts a field's path to the name that the sender of the setup uses for that field; used in error
 * messages
 * @throws GossipError `input`, naming the invalid field
 */
export function parseSetup(
  given: unknown,
  formatPath = (path: readonly PropertyKey[]): string => path.join('.'),
): Setup {
  // Skip zod's JIT: every host runs this check once at startup, and compiling the schema would take longer than the
  // check.
  const { data, error } = setup.safeParse(given, { jitless: true });
  const [path, problem] =
    data === undefined
      ? [error.issues[0].path, error.issues[0].message]
      : (findMismatch(data) ?? []);
  if (problem === undefined) return data!;
  // Our own messages continue a sentence that starts with the field name. zod's built-in messages are complete,
  // capitalized sentences, so they need a colon after the field name.
  throw inputError(
    `${formatPath(path!) || 'setup'}${/^[A-Z]/.test(problem) ? ':' : ''} ${problem}`,
  );
}

/**
 * The maximum number of outages in a round-based setup. The same limit applies to partitions. There is a limit because
 * hosts evaluate each fault for every node in every round.
 */
const MAX_ROUND_FAULTS = 16;
/** The maximum length of a list of faults in any setup. It leaves room for single faults beside a schedule. */
const MAX_FAULTS = MAX_SCHEDULE_LENGTH + MAX_ROUND_FAULTS;
/**
 * The minimum time, in rounds, for which an outage can keep a node up or down. If the duration is random, this limit
 * applies to the `mean`, `scale` or `minimum` of its distribution. Shorter durations would need many random draws per
 * round.
 */
const MIN_DURATION_ROUNDS = 0.001;

const count = z.int().min(0);
const share = z.number('must be 0..1').min(0, 'must be 0..1').max(1, 'must be 0..1');
const atLeast = (min: number) => z.number('must be finite').min(min, `must be at least ${min}`);
const numbers = z.instanceof(Float64Array);
const amounts = numbers.refine(areAmounts, 'must be finite and not negative');
const degrees = numbers.refine((all) => all.every(Number.isFinite), 'must be finite');
/**
 * A list of non-negative integers. It is validated by a single check, because `z.array` would create one error message
 * for each invalid item of a long list.
 */
const counts = z.custom<number[]>(
  (all) => Array.isArray(all) && all.every((item) => Number.isSafeInteger(item) && item >= 0),
  'must be a list of non-negative integers',
);
const word = <const Word extends string>(words: readonly Word[]) =>
  z.enum(words, 'is missing or unknown');
const kind = <Kind extends string, Shape extends z.ZodRawShape>(name: Kind, shape: Shape) =>
  z.strictObject({ kind: z.literal(name), ...shape });
/**
 * A list of faults. The length is checked before the items, because zod would otherwise create one error message for
 * each invalid item of a long list.
 */
const faultList = <Item extends z.ZodType>(item: Item) =>
  z
    .array(z.unknown())
    .max(MAX_FAULTS, `must have at most ${MAX_FAULTS} entries`)
    .pipe(z.array(item) as z.ZodType<z.output<Item>[], unknown[]>);
/** Runners that predate schedules send one fault instead of a list. */
const listOrOne = <Item extends z.ZodType>(item: Item) =>
  z.preprocess((given) => (Array.isArray(given) ? given : [given]), faultList(item)).optional();

const duration = (shortest: number) =>
  z.discriminatedUnion(
    'kind',
    [
      kind('fixed', {
        rounds: z.custom<number>(
          (rounds) => typeof rounds === 'number' && rounds >= shortest,
          `must be at least ${shortest}`,
        ),
      }),
      kind('exponential', { mean: atLeast(shortest) }),
      kind('weibull', { shape: atLeast(0.1), scale: atLeast(shortest) }),
      kind('pareto', { shape: atLeast(0.1), minimum: atLeast(shortest) }),
    ],
    'is missing or unknown',
  );
const pause = duration(MIN_DURATION_ROUNDS);
const nodes = z.discriminatedUnion('kind', [
  kind('nodes', { nodes: counts }),
  kind('random', { count, spared: counts.optional() }),
]);
const delay = count.max(MAX_TIME_MICROS);
const openEnd = delay.or(z.literal(Infinity));
const nodeFault = { nodes, drawKey: counts.optional() };
const faults = z.strictObject({
  loss: share,
  outages: faultList(
    z.strictObject({
      ...nodeFault,
      first: duration(0),
      down: pause,
      up: pause,
      forgets: z.boolean(),
      hasNewAddress: z.literal(true).optional(),
      isPause: z.literal(true).optional(),
      from: delay.optional(),
      until: delay.optional(),
      grace: delay.optional(),
      rollout: z
        .strictObject({
          batch: count.min(1),
          interval: count,
          stagger: delay.optional(),
          staggersFirst: z.literal(true).optional(),
        })
        .optional(),
    }),
  ),
  partitions: faultList(
    z.strictObject({
      ...nodeFault,
      from: count,
      until: count,
      isOneWay: z.boolean(),
      isInbound: z.literal(true).optional(),
      isOfDatagrams: z.literal(true).optional(),
      peers: nodes.optional(),
    }),
  ),
  slow: listOrOne(z.strictObject({ ...nodeFault, delay, from: delay, until: openEnd })),
  join: listOrOne(
    z.strictObject({ ...nodeFault, at: delay, over: delay, contact: count.nullable() }),
  ),
  bursts: faultList(z.strictObject({ probability: share, from: delay, until: openEnd })).optional(),
});

const code = z.strictObject({
  name: z.string().min(1, 'must not be empty'),
  file: z.string().nullable(),
  sha256: z.string().nullable(),
});
const behavior = z.strictObject({
  protocol: code,
  ...Object.fromEntries(
    settingsWhere(({ isNodeSetting }) => isNodeSetting).map(
      ([name, { schema, default: value }]) => [
        name,
        value === undefined ? schema.nullable().default(null) : schema.default(value),
      ],
    ),
  ),
  learning: z
    .strictObject({
      strategy: code,
      parameters: z.record(z.string(), z.union([z.number(), z.string()])),
      measures: z.record(z.string(), numbers),
      attributes: z.record(z.string(), numbers),
      edgeAttributes: z.record(z.string(), numbers).optional(),
      numbers: numbers.nullable(),
    })
    .optional(),
}) as unknown as z.ZodType<BehaviorOrigin>;

const time = z.strictObject({
  network: z.strictObject({
    latency: z.discriminatedUnion('kind', [
      kind('constant', { delay }),
      kind('uniform', { low: delay, high: delay }),
      kind('edges', { delays: amounts }),
      kind('distance', { latitudes: degrees, longitudes: degrees }),
      kind('regions', { count, delays: amounts, regionOf: z.instanceof(Uint32Array) }),
    ]),
    jitter: delay,
    upload: z
      .union(
        [
          atLeast(1),
          numbers.refine(
            (all) => all.every((rate) => rate >= 1 && rate < Infinity),
            'must be at least 1',
          ),
        ],
        'must be finite',
      )
      .nullable(),
    uplink: word(UPLINKS).optional(),
    mtu: count.min(MTU_RANGE.least).max(MTU_RANGE.most).optional(),
    limitsDatagrams: z.literal(true).optional(),
    streams: word(STREAMS),
    streamTimeout: delay,
    hasFormerWindows: z.literal(true).optional(),
  }),
  workload: z.discriminatedUnion('kind', [
    kind('broadcast', {
      protocol: code,
      parameters: z.record(z.string(), z.union([z.number(), z.boolean()])),
      counters: z.array(z.string()).optional(),
      items: count.max(MAX_ITEMS),
      interval: delay,
    }),
    kind('exchanges', { period: delay.min(1), isComplete: z.boolean() }),
  ]),
  itemBytes: count,
  warmUp: delay,
  duration: delay,
  deadline: delay.optional(),
  readInterval: delay.optional(),
  hasFinalReads: z.literal(true).optional(),
  drawnPeers: count.min(2).optional(),
  isLive: z.literal(true).optional(),
  hasFormerPrograms: z.literal(true).optional(),
  hasLateResets: z.literal(true).optional(),
});

const setup: z.ZodType<Setup> = z.strictObject({
  graph: z.custom<Graph>((graph) => graph instanceof Object, 'is missing'),
  graphWords: z.array(count),
  seed: z.int('must be 0..2^53-1').min(0, 'must be 0..2^53-1'),
  weights: amounts.nullable(),
  memory: word(['none', 'plain', 'complex']),
  priorPartnerFactor: share,
  underflows: z.literal(true).optional(),
  aggregate: word(AGGREGATES),
  schedule: word(SCHEDULES),
  start: z.discriminatedUnion('kind', [
    kind('values', { values: numbers }),
    kind('numbers', {}),
    kind('random', {}),
    kind('source', {
      source: z.union([
        z.enum(['random', 'max-degree']),
        z.strictObject({ node: count }),
        z.strictObject({ nodes: counts, isDrawn: z.literal(true).optional() }),
      ]),
      count: count.optional(),
      isUp: z.literal(true).optional(),
    }),
  ]),
  redraw: word(['graph', 'run']),
  tolerance: share,
  rates: amounts.optional(),
  runningFor: count.optional(),
  runsPerCluster: count.optional(),
  behavior: behavior.optional(),
  faults: faults.optional(),
  until: z
    .discriminatedUnion('kind', [
      kind('agreement', { among: word(['up', 'all']), rounds: count }),
      kind('coverage', { share }),
      kind('rounds', { rounds: count }),
    ])
    .optional(),
  endsCutOff: z.literal(true).optional(),
  time: time.optional(),
});

function areAmounts(values: Float64Array): boolean {
  for (let i = 0; i < values.length; i++)
    if (!(values[i] >= 0 && values[i] < Infinity)) return false;
  return true;
}

/** Returns the path of the first setup field that is inconsistent with the graph, and a description of the problem. */
function findMismatch(given: Setup): [path: string[], problem: string] | undefined {
  const { graph, weights, rates, start, faults, behavior } = given;
  const { nodeCount, neighbors } = graph;
  if (behavior && (behavior.beta ?? behavior.gamma) !== null) {
    const isEpidemic =
      behavior.beta !== null && given.schedule === 'synchronous' && given.memory === 'none';
    if (!isEpidemic || given.time || behavior.learning)
      return [
        ['behavior'],
        'must have beta and gamma only in synchronous rounds, without memory or learning',
      ];
  }
  if (given.runningFor !== undefined && (given.schedule !== 'shuffled' || given.time))
    return [['runningFor'], 'must be set only for rounds with the schedule shuffled'];
  const { measures = {}, attributes = {}, edgeAttributes = {}, numbers } = behavior?.learning ?? {};
  const learning = ['behavior', 'learning'];
  const named = (field: string, arrays: Readonly<Record<string, Float64Array>>) =>
    Object.entries(arrays).map(([name, array]) => ({
      path: [...learning, field, name.slice(0, 60)],
      array,
    }));
  const { latency, upload } = given.time?.network ?? {};
  const ofLatency = (...fields: string[]) =>
    fields.map((field) => ({
      path: ['time', 'network', 'latency', field],
      array: toRecord(latency)[field] as ArrayLike<number> | undefined,
    }));
  const bySlot = [
    ...(latency?.kind === 'edges' ? ofLatency('delays') : []),
    { path: ['weights'], array: weights },
    ...named('measures', measures),
    ...named('attributes', attributes),
    ...named('edgeAttributes', edgeAttributes),
  ];
  for (const { path, array } of bySlot) {
    if (!array || array.length === neighbors.length) continue;
    return [path, `has ${array.length} numbers, but graph.neighbors has ${neighbors.length}`];
  }
  const byNode = [
    ...ofLatency('latitudes', 'longitudes', 'regionOf'),
    { path: ['time', 'network', 'upload'], array: typeof upload === 'number' ? null : upload },
    { path: ['rates'], array: rates },
    { path: ['start', 'values'], array: start.kind === 'values' ? start.values : null },
    { path: [...learning, 'numbers'], array: numbers },
  ];
  for (const { path, array } of byNode) {
    if (!array || array.length === nodeCount) continue;
    return [path, `has ${array.length} numbers, but the graph has ${nodeCount} nodes`];
  }
  if ((given.time?.drawnPeers ?? 0) * nodeCount > neighbors.length)
    return [['time', 'drawnPeers'], 'must be at most the mean degree of the graph'];
  if (latency?.kind === 'regions') {
    const { count, delays, regionOf } = latency;
    if (delays.length !== count ** 2 || regionOf.some((region) => region >= count)) {
      return [['time', 'network', 'latency'], 'must have a delay for each pair of regions'];
    }
  }
  if (start.kind === 'source') {
    const { node = 0, nodes = [node] }: { node?: number; nodes?: number[] } = toRecord(
      start.source,
    );
    if (
      nodes.length === 0 ||
      nodes.some((source) => source >= nodeCount) ||
      start.count! > nodeCount
    ) {
      return [
        ['start'],
        `must have source nodes that exist in the graph, which has ${nodeCount} nodes`,
      ];
    }
  }
  const ticks = rates?.reduce((sum, rate) => sum + rate, 0) ?? 0;
  if (ticks > maxTicksPerRound(graph)) {
    return [
      ['rates'],
      `add up to ${ticks}, but the limit for this graph is ${maxTicksPerRound(graph)}`,
    ];
  }
  for (const field of ['outages', 'partitions', 'slow', 'join'] as const) {
    const list = faults?.[field] ?? [];
    if (given.time === undefined && list.length > MAX_ROUND_FAULTS)
      return [['faults', field], `must have at most ${MAX_ROUND_FAULTS} entries`];
    const selections = list.flatMap((fault) =>
      'peers' in fault && fault.peers ? [fault.nodes, fault.peers] : fault.nodes,
    );
    for (const nodes of selections) {
      const fits =
        nodes.kind === 'random'
          ? nodes.count <= nodeCount
          : nodes.nodes.every((node) => node < nodeCount);
      if (fits) continue;
      return [
        ['faults', field, 'nodes'],
        `must be nodes of the graph, which has ${nodeCount} nodes`,
      ];
    }
  }
  if (faults?.join?.some(({ contact }) => (contact ?? 0) >= nodeCount)) {
    return [
      ['faults', 'join', 'contact'],
      `must be a node of the graph, which has ${nodeCount} nodes`,
    ];
  }
  return undefined;
}
