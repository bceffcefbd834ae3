import {
  errorText,
  GossipError,
  inputError,
  joinMessages,
  type Message,
  msg,
  render,
  setting,
  spellError,
  spellResource,
} from '../../../base/errors/index.ts';
import {
  chooseDeployment,
  computeSimulationSizes,
  estimateNeeds,
  type Limits,
} from '../../../simulator/estimate/index.ts';
import { EPIDEMICS } from '../../../simulator/model/protocols/epidemics.ts';
import {
  MEMBERSHIP_PROTOCOLS,
  TYPICAL_PROTOCOLS,
} from '../../../simulator/model/protocols/protocols.ts';
import { isTimed, namesWhere, type SimulationSpec } from '../../../simulator/model/settings.ts';
import type { Strategies } from '../../../simulator/model/strategies.ts';
import { listedEdges, nodesName, withNodes } from '../../../simulator/networks/nodes-graph.ts';
import {
  fileOrderNotices,
  planResources,
  type SimulationPlan,
  withSeed,
} from '../../../simulator/plan/index.ts';
import {
  validateForNodeServices,
  validateNodeCount,
} from '../../../simulator/plan/node-services.ts';
import { rejectUnsplittable } from '../../../simulator/plan/sharing.ts';
import { openStrategies } from '../../../simulator/plugins/index.ts';
import { hasNodeServices, podNoun } from '../../../simulator/requests/deployment.ts';
import type { DeploymentSpec } from '../../../simulator/requests/index.ts';
import { isEstablished, resolveAlgorithmName } from '../../../strategies/index.ts';
import {
  type AcceptedGraph,
  countPods,
  estimateEdgeCount,
  onHosts,
  resolveDeployment,
} from '../objects/blueprint.ts';
import type { SelectedGraphs } from './read-graphs.ts';

/** The result of validating a Simulation: what will be run, or why the Simulation is rejected. */
export type Acceptance =
  | {
      readonly accepted: true;
      readonly deployment: DeploymentSpec['deployment'];
      readonly graphs: readonly AcceptedGraph[];
      /** Total number of runs on all graphs, or null if only the runner can determine it. */
      readonly runs: number | null;
      /** Returns the results folder for a seed. Null if only the runner can determine the folder. */
      readonly folder: ((seed: number) => string) | null;
      /** A summary of what will be run, followed by any warnings. */
      readonly message: string;
    }
  | { readonly accepted: false; readonly reason: string; readonly message: string };

/** A Simulation to check, with its graphs and the limits of the cluster. */
export interface AcceptRequest {
  readonly name: string;
  readonly namespace: string;
  readonly spec: SimulationSpec;
  readonly hasDefaultRedraw?: true;
  readonly deployment: DeploymentSpec;
  readonly selected: SelectedGraphs;
  readonly limits: Limits;
}

/**
 * Checks whether a Simulation can be run, with the same error messages as the runner. Never loads custom code:
 * validating a custom algorithm or protocol is left to the runner. A GossipError is returned as a rejection, never
 * thrown.
 */
export async function accept(request: AcceptRequest): Promise<Acceptance> {
  try {
    return await validate(request);
  } catch (error) {
    if (!(error instanceof GossipError)) throw error;
    return toRejection(error);
  }
}

/** Converts an error to a rejection. `reason` is the fallback for an error that has no reason. */
export function toRejection(error: GossipError, reason = 'InvalidSpec'): Acceptance {
  return {
    accepted: false,
    reason: error.reason ?? reason,
    message: spellError(error, spellResource).message,
  };
}

async function validate(request: AcceptRequest): Promise<Acceptance> {
  const { spec, limits } = request;
  const strategies = openStrategies();
  const known = await isKnownAlgorithm(spec, request.deployment, strategies);
  const isProtocolKnown = isKnownProtocol(spec, request.deployment, strategies);
  const plannableSpec = known ? spec : withoutAlgorithm(spec);
  const { plan, warnings, unlisted } = isProtocolKnown
    ? await planSpec(plannableSpec, request, strategies)
    : await planWithCustomProtocol(plannableSpec, request, strategies);
  const kind = chooseDeployment(plan, request.deployment, limits, unlisted.length > 0);
  const deployment = { ...request.deployment, deployment: kind };
  if (hasNodeServices(request.deployment)) {
    // The plan has a stand-in for a custom protocol.
    validateForNodeServices({ ...plan, spec: { ...plan.spec, protocol: spec.protocol } });
    for (const { name, nodes } of unlisted) validateNodeCount(name, nodes);
  }
  if (isTimed(plan.spec) && !spec.live && onHosts(deployment)) {
    throw inputError(
      'spec.deployment: a timed simulation runs on workers, not on hosts: add "deployment: memory" to simulate it, or add "live: true" to measure real runs on hosts',
    );
  }
  if (onHosts(deployment))
    rejectUnsplittable(plan, 'set "deployment: memory", without "nodesPerHost" and "tls"');
  const accepted = acceptedGraphs(plan, unlisted);
  const exceededLimits = findExceededLimits(plan, accepted, deployment, limits);
  if (exceededLimits.length > 0)
    return {
      accepted: false,
      reason: 'DoesNotFit',
      message: render(joinMessages(exceededLimits, '; '), spellResource),
    };
  const isCounted =
    known &&
    (isProtocolKnown ||
      Object.values(spec.parameters).flat().length === Object.keys(spec.parameters).length);
  const runs = isCounted ? accepted.length * plan.executions.length * spec.repetitions : null;
  const isFullyPlanned = known && isProtocolKnown && unlisted.length === 0;
  const summary = formatSummary(
    accepted,
    resolveDeployment({ spec, deployment }, { accepted }),
    runs,
  );
  return {
    accepted: true,
    deployment: kind,
    graphs: accepted,
    runs,
    folder: isFullyPlanned ? (seed) => withSeed(plan, seed).folder : null,
    message: [
      summary,
      ...throttlingWarnings(request),
      ...warnings,
      ...fileOrderNotices([plan]),
      ...plan.warnings,
    ]
      .map((text) => render(text, spellResource))
      .join('; '),
  };
}

/**
 * Returns a warning if the hosts of a live Simulation have a CPU limit. A host that reaches its limit is throttled for
 * the rest of the CPU scheduler's 100 ms quota period.
 */
function throttlingWarnings({ spec, deployment }: AcceptRequest): string[] {
  if (!spec.live || deployment.pod?.resources?.limits?.cpu === undefined) return [];
  return [
    'hosts that reach spec.pod.resources.limits.cpu are throttled, which makes runs late: remove the limit and set only requests.cpu, if the namespace allows it',
  ];
}

/**
 * Plans a spec on the selected graphs. If the spec sets `spec.nodes` instead of selecting graphs, its graph may be
 * large, so the graph is generated by the runner and not here.
 */
async function planSpec(
  spec: SimulationSpec,
  { name, namespace, selected, hasDefaultRedraw }: AcceptRequest,
  strategies: Strategies,
) {
  const simulation = { name, spec, place: 'spec', hasDefaultRedraw };
  const { shape } = await withNodes(simulation, strategies);
  const { graphs } = selected;
  const unlisted = shape
    ? [{ name: nodesName(shape.nodes), labels: {}, nodes: shape.nodes, edges: listedEdges(shape) }]
    : selected.unlisted;
  if (graphs.length + unlisted.length === 0) throw noGraphError(spec, namespace);
  const { planned, warnings, problems } = await planResources({
    resources: { graphs, unread: unlisted, simulations: [simulation] },
    strategies,
  });
  if (problems.length > 0) throw problems[0].error;
  return { plan: planned[0].plan, warnings, unlisted };
}

/**
 * Plans a spec that names a custom protocol, using a built-in protocol as a stand-in. The stand-in is an exchange
 * protocol if the spec's settings allow that, and otherwise a timed protocol. A module is always a timed protocol.
 */
async function planWithCustomProtocol(
  spec: SimulationSpec,
  request: AcceptRequest,
  strategies: Strategies,
) {
  const needsMembership = spec.items === 0 || spec.protocol!.includes('+');
  const protocol = TYPICAL_PROTOCOLS[needsMembership ? 'partialViews' : 'simplest'];
  const timed = { ...spec, protocol, preset: undefined, parameters: {} };
  const asTimed = () => planSpec(timed, request, strategies);
  const broadcastSettings = namesWhere(({ modes }) => String(modes) === 'broadcasts');
  const isModule = request.deployment.moduleSha256 !== undefined;
  if (isModule || needsMembership || broadcastSettings.some((name) => spec[name] !== undefined))
    return asTimed();
  return planSpec({ ...spec, protocol: undefined }, request, strategies).catch((error) =>
    onHosts(request.deployment) && !spec.live
      ? Promise.reject(error)
      : asTimed().catch(() => Promise.reject(error)),
  );
}

/** Returns one message for each limit that the Simulation exceeds. The messages do not end in a period. */
function findExceededLimits(
  plan: SimulationPlan,
  accepted: readonly AcceptedGraph[],
  deployment: DeploymentSpec,
  limits: Limits,
): readonly Message[] {
  const sizes = computeSimulationSizes(plan);
  const graphs = accepted.map((graph) => {
    const { name, nodes } = graph;
    const known = sizes.graphs.find((size) => size.name === name);
    return (
      known ?? { ...UNLISTED, name, nodes, edges: estimateEdgeCount(graph), informed: 1 / nodes }
    );
  });
  return estimateNeeds({ ...sizes, graphs }, { on: 'kubernetes', deployment }, limits).problems;
}

/** The values assumed when estimating resource needs for a graph that the operator does not read itself. */
const UNLISTED = { loop: 'fast', resourceBytes: 400, picturedRounds: 0, isDrawn: false } as const;

/**
 * Whether the algorithm is certainly built in. Throws GossipError `input` if it is not built in and the Simulation has
 * no custom strategies that could define it.
 */
async function isKnownAlgorithm(
  { algorithm }: SimulationSpec,
  { strategies: customStrategies }: DeploymentSpec,
  strategies: Strategies,
): Promise<boolean> {
  // The operator does not read custom files, and one of them may take the place of a newer built-in strategy.
  if (customStrategies !== undefined) return isEstablished(algorithm);
  try {
    await strategies.load(resolveAlgorithmName(algorithm, strategies.names()));
  } catch (error) {
    throw inputError(msg`${setting('algorithm')}: ${errorText(error)}`, {
      reason: 'UnknownAlgorithm',
      cause: error,
    });
  }
  return true;
}

/**
 * Whether the operator can validate the protocol itself: either the protocol is built in, or the Simulation has no
 * custom protocols, in which case planning rejects an unknown name.
 */
function isKnownProtocol(
  { protocol, beta }: SimulationSpec,
  { protocols: customProtocols, moduleSha256 }: DeploymentSpec,
  { protocols }: Strategies,
): boolean {
  // A user may have given these names to custom protocols before the built-in ones were added.
  const ambiguous = [
    ...MEMBERSHIP_PROTOCOLS,
    ...(beta === undefined ? Object.keys(EPIDEMICS) : []),
  ];
  const isBuiltIn =
    protocol === undefined ||
    (protocols.names().includes(protocol) && !ambiguous.includes(protocol));
  return isBuiltIn || (customProtocols ?? moduleSha256) === undefined;
}

/**
 * Returns a copy of the spec that uses the default algorithm instead of the custom algorithm, with the algorithm's
 * parameters removed.
 */
function withoutAlgorithm(spec: SimulationSpec): SimulationSpec {
  return {
    ...spec,
    algorithm: 'default',
    factor: undefined,
    favor: undefined,
    priorPartnerFactor: undefined,
    weightingParamA: undefined,
    parameters: {},
  };
}

function acceptedGraphs(plan: SimulationPlan, unlisted: readonly AcceptedGraph[]): AcceptedGraph[] {
  return [
    ...plan.graphs.map(({ source: { name, graph }, sha256 }) => ({
      name,
      sha256,
      nodes: graph.nodeCount,
      edges: graph.edgeCount,
    })),
    ...unlisted.map(({ name, nodes, edges }) => ({
      name,
      nodes,
      ...(edges !== undefined && { edges }),
    })),
  ].sort((a, b) => (a.name < b.name ? -1 : 1));
}

function noGraphError({ graphSelector }: SimulationSpec, namespace: string): GossipError {
  const labels = Object.entries(graphSelector.matchLabels).map(
    ([key, value]) => `${key}: ${value}`,
  );
  return inputError(
    `spec.graphSelector (${labels.join(', ')}) matches no Graph in the namespace ${namespace}; the operator keeps checking until a matching Graph exists`,
    { reason: 'NoGraph' },
  );
}

function formatSummary(
  graphs: readonly AcceptedGraph[],
  deployment: DeploymentSpec,
  runs: number | null,
): string {
  const maxNodes = Math.max(...graphs.map(({ nodes }) => nodes));
  const minNodes = Math.min(...graphs.map(({ nodes }) => nodes));
  const size = maxNodes === minNodes ? `${maxNodes} nodes` : `${minNodes} to ${maxNodes} nodes`;
  const pods = countPods(deployment, maxNodes);
  return [
    graphs.length === 1 ? `a graph of ${size}` : `${graphs.length} graphs of ${size}`,
    `${pods} ${podNoun(deployment)}s`,
    ...(runs === null ? [] : [`${runs} runs`]),
  ].join(', ');
}
