import {
  inputError,
  type Message,
  msg,
  type Place,
  setting,
  withErrorPlace,
} from '../../base/errors/index.ts';
import { byName, UNCOMPILED } from '../../base/schema/index.ts';
import { type GraphSource, orderNodes } from '../../graph/index.ts';
import type { LoadedStrategy, Parameters } from '../../strategies/index.ts';
import { typedParameters } from '../../strategies/parameters.ts';
import { listFaults, sortEntries } from '../model/faults/fault-list.ts';
import { withDefaultStagger } from '../model/faults/rollout.ts';
import type { Aggregate, BehaviorOrigin, Schedule, Until } from '../model/index.ts';
import type { LoadedProtocol } from '../model/protocols/index.ts';
import {
  hasRandomEdges,
  inferMode,
  isTimed,
  SETTINGS,
  type SimulationSpec,
  simulationSpec,
  withoutDefaults,
} from '../model/settings.ts';
import type { Setup } from '../model/setup.ts';
import type { Strategies } from '../model/strategies.ts';
import { RUN_GRAPH_VERSION } from '../model/time/run-graph.ts';
import { DEFAULT_STREAMS } from '../model/time/settings.ts';
import { getComponents } from '../networks/connected-graph.ts';
import type { Connection } from '../networks/connection.ts';
import { graphError } from '../networks/graph-error.ts';
import { withLatency } from '../networks/latency/latency.ts';
import { withNodeLabels } from '../networks/named-nodes.ts';
import { generateNodesGraph } from '../networks/nodes-graph.ts';
import { withStatedNetwork } from '../networks/stated-network.ts';
import { findUploadAttribute } from '../networks/uploads.ts';
import { withNodeTable } from '../networks/with-node-table.ts';
import { describeSkippedPictures } from '../pictures/limits.ts';
import { listAddedOutcomes } from '../record/outcomes.ts';
import type { TimedKind } from '../record/timed-outcomes.ts';
import { MAX_SIMULATION_NAME_LENGTH, type SimulationSource } from '../requests/simulation.ts';
import { simulationFolder } from '../results/layout.ts';
import { drawMeasurement } from './measurement.ts';
import { resolveBehavior } from './model/behavior.ts';
import { withEpidemic } from './model/epidemic.ts';
import { listExecutions, withoutAliases } from './model/executions.ts';
import { withRolloutSizes } from './model/fault-times.ts';
import { isWithoutEffect, withoutSameAddress } from './model/faults.ts';
import { resolveReadInterval } from './model/read-interval.ts';
import { withRunningCluster } from './model/running-cluster.ts';
import { withSourcesUp } from './model/sources-up.ts';
import {
  checkDatagramLimit,
  createTimeSettings,
  inferModeWith,
  withTime,
} from './model/time-settings.ts';
import { inferTimedKind } from './model/timed-kind.ts';
import { canBeCutOff, resolveUntil } from './model/until.ts';
import { rejectIdleWarmUp } from './model/warm-up.ts';
import { collectNotices } from './notices.ts';
import {
  computeGraphHashes,
  type PlannedGraph,
  planGraph,
  withSelectedCounts,
} from './plan-graph.ts';
import { applyFaultRules, CORRECTIONS, currentRules } from './rules.ts';
import { simulationId } from './simulation-id.ts';
import { reportUnusedInput } from './unused-input.ts';

export type { PlannedGraph };

/** A simulation that is ready to run: one algorithm on one or more graphs, with all defaults resolved. */
export interface SimulationPlan {
  readonly name: string;
  /** A hash of spec, graphs and seed, 8 hex digits. The same simulation has the same id everywhere. */
  readonly id: string;
  readonly folder: string;
  /** The revision of the simulation rules that the runs follow. See rules.ts. */
  readonly rules: number;
  readonly spec: SimulationSpec;
  readonly seed: number;
  readonly aggregate: Aggregate;
  readonly schedule: Schedule;
  readonly maxRounds: number;
  readonly algorithm: LoadedStrategy;
  /** The protocol, which defines what nodes send to each other. */
  readonly protocol: LoadedProtocol;
  /**
   * The settings for node behavior other than the default exchange, such as another protocol, fan-out or loss of
   * interest. Null if nodes behave in the default way.
   */
  readonly behavior: BehaviorOrigin | null;
  /** The condition that ends a run. Null means the default: all running nodes agree. */
  readonly until: Until | null;
  /**
   * Whether runs stop when nodes are permanently cut off. False if nodes cannot be cut off, and for simulations that
   * were stored before this rule existed. This field is not part of the id.
   */
  readonly endsCutOff: boolean;
  /** Set if each run draws its own edges: the version of the method. `graphs` then has the graph of the first run. */
  readonly runGraphs?: typeof RUN_GRAPH_VERSION;
  /** Set if a datagram that UDP cannot carry fails a run. This field is not part of the id. */
  readonly limitsDatagrams?: true;
  /** Whether the weights of complex memory underflow, as they do in older stored simulations. */
  readonly underflows?: boolean;
  /** Determines the outcome columns of a timed simulation; absent for a round-based simulation. */
  readonly timedKind?: TimedKind;
  /** The outcomes in rounds that earlier versions did not record for such a simulation; absent if there are none. */
  readonly addedOutcomes?: readonly string[];
  /** The names of the files that the spec's tables were read from; absent if there are none. */
  readonly tableFiles?: { readonly latency?: string; readonly nodeTable?: string };
  readonly executions: readonly Parameters[];
  readonly graphs: readonly PlannedGraph[];
  readonly warnings: readonly Message[];
}

const DEFAULT_MAX_ROUNDS = SETTINGS.maxRounds.assumed;
/**
 * Maximum length of a graph's name if `visualize` is set. The picture files are named after the graph, with suffixes
 * such as -round-1000.gexf.
 */
const MAX_VISUALIZED_NAME_LENGTH = 239;

/**
 * Plans a Simulation on graphs that have already been selected, and keeps their order.
 *
 * @param connections how an earlier plan made each graph connected. Pass it if `selected` holds the graphs that the
 * earlier plan actually simulated.
 * @throws GossipError `input` if the Simulation cannot run
 */
export async function planOn(
  simulation: SimulationSource,
  selected: readonly GraphSource[],
  strategies: Strategies,
  seed: number,
  connections?: readonly (Connection | null)[],
): Promise<SimulationPlan> {
  const { place } = simulation;
  rejectLongName(simulation.name, place);
  const warnings: Message[] = [];
  const algorithm = await withErrorPlace(
    place,
    () => strategies.load(simulation.spec.algorithm),
    () => 'spec.algorithm',
  );
  const protocol = await withErrorPlace(
    place,
    () => strategies.protocols.load(simulation.spec.protocol ?? SETTINGS.protocol.default),
    () => 'spec.protocol',
  );
  const graphs = await withErrorPlace(place, () =>
    selected.map((graph) => withNodeTable(graph, simulation)),
  );
  const parameters = await withErrorPlace(place, () =>
    withoutAliases(simulation.spec.parameters, protocol, algorithm.parameters),
  );
  // In a round-based simulation, `withTime` rejects any latency settings.
  const isInRounds = inferModeWith(simulation.spec, protocol.protocol) === 'rounds';
  const untimed = await withErrorPlace(place, () =>
    isInRounds
      ? withRunningCluster(withEpidemic(simulation, protocol, graphs))
      : withLatency(withStatedNetwork(simulation, graphs, protocol), graphs, warnings),
  );
  const resolveTime = (faults: SimulationSpec['faults']) =>
    withErrorPlace(place, () => withTime({ ...untimed, parameters, faults }, protocol, algorithm));
  const timed = await resolveTime(untimed.faults);
  if (!simulation.isStored) await withErrorPlace(place, () => rejectIdleWarmUp(timed, protocol));
  const behavior = await withErrorPlace(place, () => resolveBehavior(timed, protocol, algorithm));
  const until = await withErrorPlace(place, () => resolveUntil(timed));
  const labeled = withNodeLabels({ ...simulation, spec: timed }, graphs);
  warnings.push(...labeled.notices);
  const spec = {
    ...labeled.spec,
    ...(connections && { connect: 'none' as const }),
    ...(!simulation.isStored && newSimulationDefaults(labeled.spec)),
    parameters: typedParameters(algorithm, parameters),
  };
  const limitsDatagrams =
    !simulation.isStored && (await withErrorPlace(place, () => checkDatagramLimit(spec, protocol)));
  const combinations = await listExecutions(spec, { algorithm, protocol }, place);
  const planned: PlannedGraph[] = [];
  for (const [index, graph] of graphs.entries()) {
    const context = { spec, algorithm, protocol, place, warnings, graphCount: graphs.length };
    planned.push(await planGraph(graph, context, connections?.[index]));
  }
  const { name, spec: given, hasDefaultRedraw } = simulation;
  const faults = await withErrorPlace(place, () => withSelectedCounts(spec, planned));
  // By default, a run outlasts its rolling restarts, whose lengths are known only now that the graphs are planned.
  const sized = withRolloutSizes(
    faults,
    planned.map(({ source }) => source.graph.nodeCount),
  );
  const hasRollout = listFaults(faults).some(({ kind }) => kind === 'rollingRestart');
  const { items, duration } = hasRollout ? await resolveTime(sized) : spec;
  const parts = {
    name,
    given,
    hasDefaultRedraw,
    algorithm,
    protocol,
    executions: combinations,
    graphs: planned,
  };
  const noticed = { ...parts, spec: { ...spec, items, duration, faults: sized } };
  warnings.push(...reportUnusedInput(noticed), ...collectNotices(noticed));
  if (spec.visualize) warnings.push(...planned.flatMap(({ source }) => checkVisualizable(source)));
  const readInterval = await withErrorPlace(place, () =>
    resolveReadInterval({ ...spec, items }, protocol, simulation.isStored === true),
  );
  const full = plannedSpec(
    {
      ...spec,
      items,
      duration,
      readInterval,
      faults: withoutSameAddress(faults),
      connect: given.connect,
      seed,
      until: until === null ? undefined : spec.until,
    },
    planned,
    simulation.isStored === true,
  );
  const timedKind = isTimed(spec)
    ? await withErrorPlace(
        place,
        () => inferTimedKind(full, protocol),
        () => 'spec.protocol',
      )
    : undefined;
  const rules = currentRules({ spec: full, timedKind, protocol });
  const isDisconnected = () => planned.some(({ source }) => getComponents(source.graph).count > 1);
  const runGraphs = full.redraw === 'run' && hasRandomEdges(full) ? RUN_GRAPH_VERSION : undefined;
  const id = simulationId(full, combinations, { algorithm, protocol, rules, runGraphs }, planned);
  return {
    name,
    id,
    folder: simulationFolder(name, id),
    rules,
    runGraphs,
    spec: full,
    seed,
    aggregate: spec.aggregate,
    schedule: spec.schedule,
    maxRounds: full.maxRounds ?? DEFAULT_MAX_ROUNDS,
    algorithm,
    protocol,
    behavior,
    until,
    endsCutOff:
      !isTimed(spec) &&
      // Runs without crashes do not stop early if `maxRounds` differs from its default. Users set that field to choose
      // how long to simulate a disconnected graph.
      (full.faults?.crash !== undefined || full.maxRounds === DEFAULT_MAX_ROUNDS) &&
      planned.some(({ source }) => canBeCutOff(full, source.graph)),
    ...(limitsDatagrams && { limitsDatagrams }),
    ...(timedKind
      ? { timedKind }
      : { addedOutcomes: listAddedOutcomes(full, combinations[0], isDisconnected()) }),
    executions: combinations,
    graphs: planned,
    warnings,
  };
}

/**
 * Returns the defaults that apply only to new simulations. They must not be added to a stored spec, because there the
 * absence of a field already has a meaning.
 */
function newSimulationDefaults(spec: SimulationSpec): Partial<SimulationSpec> {
  return {
    faults: withDefaultStagger(spec.faults),
    ...(spec.live && { measurement: spec.measurement ?? drawMeasurement() }),
    ...(isTimed(spec) && { mtu: spec.mtu ?? SETTINGS.mtu.assumed }),
    ...(inferMode(spec) === 'broadcasts' && { streams: spec.streams ?? DEFAULT_STREAMS }),
  };
}

/** Normalizes a spec for plans and manifests, so that equivalent specs become equal. */
function plannedSpec(
  spec: SimulationSpec,
  planned: readonly PlannedGraph[],
  isStored: boolean,
): SimulationSpec {
  const hasUploads = planned.some(({ source }) => findUploadAttribute(source) !== undefined);
  const start = planned.at(0)?.start;
  const schedule = sortEntries(spec.faults).map(({ kind, fault }) => ({ [kind]: fault }));
  const given = {
    ...withoutDefaults(spec),
    graphSelector: { matchLabels: byName(spec.graphSelector.matchLabels) },
    parameters: byName(spec.parameters),
    simulationProperties: byName(spec.simulationProperties),
    // A node id can be written as a number or as a string.
    source: spec.source === undefined ? undefined : String(spec.source),
    // Record the number of sources, because code that reads a manifest has no graph on which to count them. Broadcast
    // protocols need no count, because their sources take turns to publish.
    ...(inferMode(spec) !== 'broadcasts' &&
      start?.kind === 'source' &&
      start.count !== undefined && { sources: start.count }),
    // Record `streams` even if it has the value `retransmitted`. Otherwise, a new simulation that reuses this spec
    // would get a different default.
    ...(inferMode(spec) === 'broadcasts' && spec.streams && { streams: spec.streams }),
    // The same goes for `unlimited`, where the nodes have upload rates.
    ...(isTimed(spec) && spec.upload && (isStored || hasUploads) && { upload: spec.upload }),
    faults: isWithoutEffect(spec.faults)
      ? undefined
      : { ...spec.faults, schedule: schedule.length > 0 ? schedule : undefined },
    connect: planned.some(({ connection }) => connection) ? (spec.connect ?? 'largest') : undefined,
    maxRounds: isTimed(spec) ? undefined : (spec.maxRounds ?? DEFAULT_MAX_ROUNDS),
  };
  // Parsing again puts the fields into the order of the schema, which the manifest keeps.
  return simulationSpec.parse(given, UNCOMPILED);
}

/**
 * Returns the engine setup for a simulation on one of its graphs. It does not yet include the neighbor weights that the
 * strategy computes.
 *
 * @param execution the index of the execution whose parameters are passed to a timed protocol
 */
export function plannedSetup(plan: SimulationPlan, planned: PlannedGraph, execution = 0): Setup {
  const { seed, aggregate, schedule, behavior, until, spec } = plan;
  const { source, words, start, rates, faults, latency, uploads } = planned;
  const network = latency && { latency, uploads, isComplete: source.isComplete === true };
  const setup: Setup = {
    graph: source.graph,
    graphWords: words,
    seed,
    aggregate,
    schedule,
    weights: null,
    memory: plan.algorithm.memory,
    priorPartnerFactor: 1,
    ...(plan.underflows && { underflows: true }),
    start,
    redraw: spec.redraw,
    tolerance: spec.tolerance,
    ...(rates !== null && { rates }),
    ...(spec.runningFor !== undefined && { runningFor: spec.runningFor }),
    ...(behavior !== null && { behavior }),
    ...(faults !== null && { faults: applyFaultRules(faults, plan.rules) }),
    ...(until !== null && { until }),
    ...(plan.endsCutOff && canBeCutOff(spec, source.graph) && { endsCutOff: true }),
    ...(network && { time: createTimeSettings(plan, plan.executions[execution], network) }),
  };
  const { revision, affects } = CORRECTIONS.sources;
  return plan.rules >= revision && affects(plan) ? withSourcesUp(setup) : setup;
}

/** Returns the same simulation with another seed. */
export function withSeed(plan: SimulationPlan, seed: number): SimulationPlan {
  const { nodes, peers, nodeTable, orderNodes: order } = plan.spec;
  if (nodes === undefined || peers === undefined) return { ...withFields(plan, { seed }), seed };
  // The random graph that is generated from `nodes` depends on the seed, so regenerate it. Nothing else in the plan
  // depends on the graph's edges.
  const { graph, origin } = orderNodes(
    generateNodesGraph({ nodes, peers, nodeTable, isListed: true }, seed),
    order,
  );
  const graphs = plan.graphs.map((planned) => {
    const source = { ...planned.source, graph, origin };
    return { ...planned, source, given: source, ...computeGraphHashes(source) };
  });
  return { ...withFields({ ...plan, graphs }, { seed }), seed };
}

/**
 * Returns the same simulation with a different number of repetitions. A given repetition has the same result in the old
 * and the new plan.
 */
export function withRepetitions(plan: SimulationPlan, repetitions: number): SimulationPlan {
  return withFields(plan, { repetitions });
}

/** Returns the same simulation with one draw for all runs. */
export function withOneDraw(plan: SimulationPlan): SimulationPlan {
  const rules = currentRules({ ...plan, spec: { ...plan.spec, redraw: 'graph' } });
  return withFields({ ...plan, rules, runGraphs: undefined }, { redraw: 'graph' });
}

/**
 * Returns a live simulation with a different measurement token. A simulation that is not live is returned unchanged.
 */
export function withMeasurement(plan: SimulationPlan, measurement: string): SimulationPlan {
  return plan.spec.live ? withFields(plan, { measurement }) : plan;
}

function withFields(plan: SimulationPlan, fields: Partial<SimulationSpec>): SimulationPlan {
  const spec = { ...plan.spec, ...fields };
  const id = simulationId(spec, plan.executions, plan, plan.graphs);
  return { ...plan, spec, id, folder: simulationFolder(plan.name, id) };
}

function rejectLongName(name: string, place: Place | string): void {
  if (name.length <= MAX_SIMULATION_NAME_LENGTH) return;
  throw inputError(
    msg`the simulation's name, including the algorithm, has ${name.length} characters, but file name limits allow at most ${MAX_SIMULATION_NAME_LENGTH}: choose a shorter name with ${setting('name')}`,
    { place, field: 'metadata.name' },
  );
}

function checkVisualizable({ name, graph, file }: GraphSource): Message[] {
  if (name.length > MAX_VISUALIZED_NAME_LENGTH) {
    throw graphError(
      file,
      msg`the name of the graph has ${name.length} characters, but the limit is ${MAX_VISUALIZED_NAME_LENGTH} with ${setting('visualize')}, because picture files are named after the graph`,
      { field: 'spec.visualize' },
    );
  }
  const warning = describeSkippedPictures(name, graph);
  return warning === null ? [] : [warning];
}
