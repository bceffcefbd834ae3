/** What node services can run. */
import { GossipError, inputError, type Message, msg, setting } from '../../base/errors/index.ts';
import { formatCount, quoted } from '../../base/text/index.ts';
import { components, labelOf } from '../../graph/index.ts';
import { computeRunStart } from '../model/node/progress.ts';
import { resolveDefault, type SettingName, settingsWhere } from '../model/settings.ts';
import { MAX_COMPLETE_NODES } from '../networks/nodes-graph.ts';
import { type PlannedGraph, plannedSetup, type SimulationPlan } from './plan.ts';

/** The most node services that a graph may have. */
const MAX_NODE_SERVICES = 1000;

/** The settings that may have any value, besides the strategy and its parameters. */
export const SUPPORTED_SETTINGS: readonly SettingName[] = [
  'repetitions',
  'randomInitialization',
  'visualize',
  'tolerance',
  'orderNodes',
  'connect',
  'start',
  'source',
  'sources',
  'redraw',
  'communities',
  'seed',
  'maxRounds',
  'measureDecimals',
  'nodes',
  'nodeTable',
  'simulationProperties',
];

/** The settings that must have their default, each with its declaration. */
const UNSUPPORTED_SETTINGS = settingsWhere(({ role }) => role !== 'parameter').filter(
  ([name]) => !SUPPORTED_SETTINGS.includes(name),
);

const IN_MEMORY = msg`simulate it with ${setting({ deployment: 'memory' })}`;
/** The commands for one set of nodes cannot simulate in memory themselves. */
export const WITH_RUN = 'simulate it with gossip run --deployment memory';

/** Says that node services lack something. */
export function describeUnsupported(lacking: Message, inMemory: Message): Message {
  return msg`node services do not support ${lacking}: leave that out, or ${inMemory}`;
}

/**
 * Rejects a plan that node services would not run exactly as a simulation in memory does.
 *
 * @param inMemory how the user can simulate it instead
 * @throws GossipError `input` that names the alternative
 */
export function validateForNodeServices(
  plan: SimulationPlan,
  inMemory: Message = IN_MEMORY,
  maxNodes?: number,
): void {
  const [problem] = findProblems(plan, inMemory);
  if (problem !== undefined) throw inputError(msg`${plan.name}: ${problem}`);
  for (const { source } of plan.graphs)
    validateNodeCount(source.name, source.graph.nodeCount, inMemory, maxNodes);
}

/** Whether node services can run a plan. */
export function fitsNodeServices(plan: SimulationPlan): boolean {
  try {
    validateForNodeServices(plan);
    return true;
  } catch (error) {
    if (error instanceof GossipError) return false;
    throw error;
  }
}

/** Validates plans for one set of node services, and returns their only graph. Throws GossipError `input`. */
export function requireOneGraph(plans: readonly SimulationPlan[], maxNodes?: number): PlannedGraph {
  const [plan] = plans;
  if (plans.length > 1 || plan.graphs.length > 1) {
    const given =
      plans.length > 1
        ? formatCount(plans.length, 'simulation')
        : formatCount(plan.graphs.length, 'graph');
    throw inputError(
      `a set of node services runs one simulation on one graph, but there are ${given}: give one graph, and list several values only for the parameters of the algorithm. To run all in turn, use gossip run --deployment node-services`,
    );
  }
  validateForNodeServices(plan, WITH_RUN, maxNodes);
  return plan.graphs[0];
}

/** Throws GossipError `input` if a graph has too few or too many nodes for node services. */
export function validateNodeCount(
  graph: string,
  nodes: number,
  inMemory: Message = IN_MEMORY,
  maxNodes = MAX_NODE_SERVICES,
): void {
  if (nodes < 2)
    throw inputError(
      msg`the graph ${graph} has ${formatCount(nodes, 'node')}, but a node service needs a neighbor: use a graph with an edge, or ${inMemory}`,
    );
  if (nodes <= maxNodes) return;
  throw inputError(
    msg`the graph ${graph} has ${formatCount(nodes, 'node')}, but at most ${formatCount(maxNodes, 'node service')} can run: ${inMemory}`,
  );
}

/**
 * Throws GossipError `input` if a value of the flag for `nodes` is too large for node services. Call it before planning,
 * which would first generate the graph, and name only the limits of simulations in memory.
 */
export function validateRequestedNodes(values: unknown, inMemory: Message = IN_MEMORY): void {
  const nodes = Math.max(...[values ?? []].flat().map(Number));
  if (!(nodes > MAX_NODE_SERVICES)) return;
  const alternative = nodes > MAX_COMPLETE_NODES ? '' : msg`, or ${inMemory}`;
  throw inputError(
    msg`${setting('nodes')} is set to ${nodes}, but at most ${formatCount(MAX_NODE_SERVICES, 'node service')} can run: lower it${alternative}`,
  );
}

/** Says how the nodes of some graphs are packed, as in "34 node services in 2 pods". */
export function describeNodeServices(
  nodeCounts: readonly number[],
  nodesPerHost: number,
  holder: 'process' | 'pod',
): string {
  const nodes = Math.max(...nodeCounts);
  const holders = Math.ceil(nodes / nodesPerHost);
  const bound = nodeCounts.some((count) => count < nodes) ? 'up to ' : '';
  return `${bound}${formatCount(nodes, 'node service')} in ${formatCount(holders, holder, holder === 'pod' ? 'pods' : 'processes')}`;
}

/** Returns the start values of a graph's nodes in the first run. Those that are drawn again are small integers. */
export function computeStartValues(plan: SimulationPlan, graph: PlannedGraph): Float64Array {
  return computeRunStart({ ...plannedSetup(plan, graph), behavior: undefined }, 1).values;
}

function* findProblems(plan: SimulationPlan, inMemory: Message): Generator<Message> {
  const { spec, algorithm } = plan;
  if (spec.live)
    yield msg`live runs need hosts, not node services: remove ${setting('deployment')}`;
  // The user did not write the schedule that a running cluster implies.
  const written = spec.runningFor === undefined ? spec : { ...spec, schedule: undefined };
  for (const [name, declaration] of UNSUPPORTED_SETTINGS) {
    const value = written[name];
    if (value === undefined || value === resolveDefault(declaration)) continue;
    // Several settings imply a latency, and each kind of fault has its own flag.
    const given = typeof value === 'object' ? setting(name) : setting({ [name]: value });
    const lacking = name === 'latency' ? 'timed simulations' : name === 'faults' ? 'faults' : given;
    yield describeUnsupported(lacking, inMemory);
  }
  const { learning, attributes = [], edgeAttributes = [] } = algorithm.strategy;
  if (learning?.numbers.told)
    yield msg`${algorithm.name} adds data to messages, but node services send only their values: ${inMemory}`;
  if (attributes.length + edgeAttributes.length > 0)
    yield msg`${algorithm.name} reads attributes of nodes or edges, which node services do not have: ${inMemory}`;
  for (const planned of plan.graphs) {
    const { name, graph } = planned.source;
    if (components(graph).count > 1)
      yield msg`node services need a connected graph, which ${name} is not: set ${setting({ connect: 'largest' })}, or ${inMemory}`;
    const values = computeStartValues(plan, planned);
    const node = values.findIndex((value) => value !== (value | 0));
    if (node !== -1)
      yield msg`the node ${quoted(labelOf(graph, node))} of ${name} starts with ${values[node]}, but node services hold only 32-bit integers: ${inMemory}`;
  }
}
