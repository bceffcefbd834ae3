import { adjacencyText, type GraphSource, numberOf } from '../../graph/index.ts';
import type { HistoryKind, Manifest } from '../manifests/index.ts';
import type { SimulationPlan } from '../plan/index.ts';
import { executionAt } from '../plan/part.ts';
import type { RowForm, RunPlace, Summary } from '../results/index.ts';
import { listRunOutcomes, type RowsOrigin, toConfiguredAlgorithm } from './create-record.ts';
import { resolveRowForm } from './describe-runs.ts';

/** The properties of a simulation, graph and execution that are written to each run's stored objects. */
export interface RecordedExecution extends RowsOrigin {
  readonly place: Omit<RunPlace, 'run'>;
  readonly history: HistoryKind;
  /** The format of the stored rows; absent for the round-based format. */
  readonly form?: RowForm;
  /** Whether the curves of runs are stored with their rows. */
  readonly hasCurves: boolean;
  /**
   * Returns the fields that all run summaries share. They are computed on demand, because computing them takes a pass
   * over the graph, and runs that are stored in blocks do not need them.
   */
  summarize(): Omit<Summary, 'rounds'>;
}

/** Maximum length of the adjacency list in a run summary, in characters. A longer list is omitted. */
const MAX_ADJACENCY_LENGTH = 2 ** 20;
/** Maximum number of nodes for which run summaries include the communities. */
const MAX_NODES_WITH_COMMUNITIES = 10_000;

/** Returns the properties to record for an execution (1-based) on a graph (by its index in the plan). */
export function recordedExecution(
  plan: SimulationPlan,
  manifest: Manifest,
  graphIndex: number,
  execution: number,
): RecordedExecution {
  const algorithm = toConfiguredAlgorithm(plan.algorithm.name, plan.executions[execution - 1]);
  return {
    place: placeOfExecution(plan, graphIndex, execution),
    history: manifest.history,
    hasCurves: manifest.format > 1,
    aggregate: plan.aggregate,
    seed: plan.seed,
    configured: algorithm,
    // The plan may have outcomes that were added after the manifest was written.
    outcomes: listRunOutcomes(manifest),
    isBroadcast: plan.timedKind?.isBroadcast,
    rules: plan.rules,
    form: resolveRowForm(manifest),
    summarize: () => createSummary(plan, manifest, graphIndex, algorithm),
  };
}

/** Returns the storage location of an execution (1-based) on a graph (by its index in the plan). */
function placeOfExecution(
  plan: SimulationPlan,
  graphIndex: number,
  execution: number,
): Omit<RunPlace, 'run'> {
  return {
    simulation: plan.name,
    folder: plan.folder,
    graph: plan.graphs[graphIndex].source.name,
    execution,
    executions: plan.executions.length,
    repetitions: plan.spec.repetitions,
  };
}

/** Returns the storage location of a run, given its 0-based index among all runs. */
export function runPlaceAt(plan: SimulationPlan, place: number): RunPlace {
  const { graph, number } = executionAt(plan, place);
  return { ...placeOfExecution(plan, graph, number), run: (place % plan.spec.repetitions) + 1 };
}

function createSummary(
  plan: SimulationPlan,
  manifest: Manifest,
  graphIndex: number,
  algorithm: RowsOrigin['configured'],
): Omit<Summary, 'rounds'> {
  const { source } = plan.graphs[graphIndex];
  const adjacency =
    source.graph.edgeCount > MAX_ADJACENCY_LENGTH
      ? ''
      : (source.adjacencyText ?? adjacencyText(source.graph));
  return {
    timestamp: manifest.timestamp,
    ...algorithm,
    adjacencyText: adjacency === '' || adjacency.length > MAX_ADJACENCY_LENGTH ? null : adjacency,
    graphMetadata: {
      properties: source.properties,
      graphType: source.graphType,
      nodeCommunities: listCommunities(source, adjacency, manifest.graphs[graphIndex].communities),
    },
    algorithmMetadata: plan.spec.simulationProperties,
  };
}

/**
 * Returns [node id, community] pairs in the order in which the nodes first appear in the adjacency list, like the
 * original Python implementation.
 */
function listCommunities(
  source: GraphSource,
  adjacency: string,
  communities: string | null,
): [number, number][] | null {
  const { graph } = source;
  if (communities === null || graph.nodeCount > MAX_NODES_WITH_COMMUNITIES) return null;
  const byNumber = new Map(
    communities.split(' ').map((community, node) => [numberOf(graph, node), Number(community)]),
  );
  const named = new Set([...adjacency.matchAll(/\d+/g)].map(([text]) => Number(text)));
  const order = named.size === byNumber.size ? named : byNumber.keys();
  return Array.from(order, (number) => [number, byNumber.get(number)!]);
}
