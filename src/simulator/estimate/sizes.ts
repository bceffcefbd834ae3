import { mean } from '../../base/statistics/index.ts';
import { type Graph, numberOf } from '../../graph/index.ts';
import type { Measure } from '../../strategies/index.ts';
import type { Loop } from '../engine/index.ts';
import { chooseLoop } from '../engine/rounds/loops.ts';
import { computeBlockSize, type HistoryKind, resolveHistory } from '../manifests/index.ts';
import { isDrawn, maxPicturedRounds } from '../pictures/limits.ts';
import { type PlannedGraph, plannedSetup, type SimulationPlan } from '../plan/index.ts';
import { countEarlierRounds } from '../plan/model/running-cluster.ts';
import { type EventSizes, guessEvents, keepsObjects } from './events.ts';
import type { HeapEstimate } from './heap.ts';
import { computeLiveSizes, type LiveSizes } from './live.ts';
import { declaredCost } from './protocol-cost.ts';
import { computeViewSizes, estimateRunHeap, namedViews, type ViewSizes } from './views.ts';

/** The properties of a simulation from which its time, memory and storage needs are estimated. */
export interface SimulationSizes {
  readonly name: string;
  /** Number of parameter combinations. */
  readonly executions: number;
  readonly repetitions: number;
  readonly memory: 'none' | 'plain' | 'complex';
  /** The rounds that each run of a running cluster simulates before round 1. Absent if there are none. */
  readonly earlierRounds?: number;
  /** The measures that the strategy needs. */
  readonly measures: readonly Measure[];
  /**
   * Whether the strategy reads edge attributes. A strategy that reads neither edge attributes nor measures is assumed
   * to pick partners uniformly.
   */
  readonly readsEdges?: boolean;
  readonly aggregate: 'minimum' | 'maximum' | 'mean';
  /** Absent if the simulation uses the plain push-pull exchange. */
  readonly behavior?: BehaviorSizes;
  /** Whether the protocol is an executable, which has no pilot runs. */
  readonly isExecutable?: boolean;
  /** Whether a timed protocol keeps its state in objects. */
  readonly keepsObjects?: boolean;
  /**
   * The estimated heap usage. Absent for a simulation in rounds, and for a protocol that does not declare its heap
   * usage.
   */
  readonly heap?: HeapEstimate;
  /** Absent without a membership protocol. */
  readonly views?: ViewSizes;
  /**
   * The values of `keepsObjects` and `views` that the Kubernetes operator uses to size pods. The operator does not load
   * custom code, so it derives these values from the protocol's name alone. They can therefore differ from the fields
   * above.
   */
  readonly named?: Pick<SimulationSizes, 'keepsObjects' | 'views'>;
  /** Absent unless the simulation is live. */
  readonly live?: LiveSizes;
  /** The size of each file of custom code that is stored with the results, if it is known. */
  readonly codeBytes?: readonly number[];
  readonly history: HistoryKind;
  /** Number of runs per stored object, or null if each run has its own objects. */
  readonly runsPerBlock: number | null;
  /** The graphs, in the order in which they are simulated. */
  readonly graphs: readonly GraphSizes[];
}

/** The properties of the protocol and node settings that affect how long a simulation takes. */
export interface BehaviorSizes {
  /** Number of exchanges per turn. */
  readonly fanOut: number;
  /** Set only for an epidemic. */
  readonly beta?: number;
  /** Whether only one of the two nodes in an exchange sends its value. Runs then take about twice as many rounds. */
  readonly isOneSided: boolean;
}

/** The protocols in which only one of the two nodes sends its value. */
const ONE_SIDED = ['push', 'pull', 'push-sum'];

/** The properties of a graph that determine the needs of a simulation. */
export interface GraphSizes {
  readonly name: string;
  readonly nodes: number;
  readonly edges: number;
  /** The fraction of nodes that already hold the final value at the start of a run. */
  readonly informed: number;
  /** Mean number of turns per node and round; by default 1. */
  readonly turns?: number;
  /** The engine loop that executes this graph's runs when they are simulated in a single process. */
  readonly loop: Loop | 'events';
  /** The work of a timed run. Absent for a simulation in rounds. */
  readonly inTime?: EventSizes;
  /** The size of the Graph resource as JSON, in bytes. */
  readonly resourceBytes: number;
  /**
   * Pictures are only drawn for runs with at most this many rounds. 0 if pictures are disabled or the graph is too
   * large.
   */
  readonly picturedRounds: number;
  /** Whether the pictures include GIF and PNG, in addition to GEXF. */
  readonly isDrawn: boolean;
}

/** Number of possible random start values (0 to 100). */
const RANDOM_VALUES = 101;
/** Size of a Graph resource without its adjacency list, in bytes. */
const METADATA = 400;

/** Returns the properties of a plan that determine its needs. */
export function computeSimulationSizes(
  plan: SimulationPlan,
  history: HistoryKind | null = null,
): SimulationSizes {
  const { algorithm, executions, spec, aggregate, graphs } = plan;
  const isKnownToKeepObjects = keepsObjects(spec);
  const earlierRounds = countEarlierRounds(spec, algorithm);
  return {
    name: plan.name,
    executions: executions.length,
    repetitions: spec.repetitions,
    memory: algorithm.memory,
    ...(earlierRounds > 0 && { earlierRounds }),
    measures: algorithm.strategy.measures,
    ...(algorithm.strategy.edgeAttributes?.length && { readsEdges: true }),
    aggregate,
    ...(plan.timedKind && {
      keepsObjects:
        declaredCost(plan).keepsObjects ?? (plan.timedKind.isBroadcast || isKnownToKeepObjects),
      views: computeViewSizes(plan),
      named: { keepsObjects: isKnownToKeepObjects, views: namedViews(spec) },
      heap: estimateRunHeap(plan),
    }),
    ...(spec.live && { live: computeLiveSizes(plan) }),
    ...(plan.protocol.isExecutable && { isExecutable: true }),
    history: resolveHistory(plan, history),
    runsPerBlock: computeBlockSize(plan, resolveHistory(plan, history)),
    ...(plan.behavior !== null && {
      behavior: {
        fanOut: plan.behavior.fanOut,
        ...(plan.behavior.beta !== null && { beta: plan.behavior.beta }),
        isOneSided: ONE_SIDED.includes(plan.behavior.protocol.name),
      },
    }),
    graphs: graphs.map(({ source: { name, graph, valueList }, start, rates }, index) => ({
      name,
      nodes: graph.nodeCount,
      edges: graph.edgeCount,
      informed:
        start.kind === 'random'
          ? 1 / RANDOM_VALUES
          : ((start.kind === 'source' && start.count) || 1) / graph.nodeCount,
      ...(rates !== null && { turns: mean(rates) }),
      ...describeEngineWork(plan, graphs[index]),
      resourceBytes: METADATA + (valueList?.length ?? 0) + linesBytes(graph),
      picturedRounds: spec.visualize ? maxPicturedRounds(graph) : 0,
      isDrawn: isDrawn(graph),
    })),
  };
}

function describeEngineWork(
  plan: SimulationPlan,
  graph: PlannedGraph,
): Pick<GraphSizes, 'loop' | 'inTime'> {
  const setup = plannedSetup(plan, graph);
  if (setup.time !== undefined)
    return {
      loop: 'events',
      inTime: guessEvents(setup, computeViewSizes(plan), declaredCost(plan)),
    };
  return { loop: chooseLoop(setup, plan.spec.repetitions, plan.algorithm.strategy) };
}

/** Returns the size of a graph's adjacency list and labels as JSON, in bytes. */
function linesBytes(graph: Graph): number {
  const { nodeCount, offsets, neighbors, labels } = graph;
  const digits = Uint8Array.from(
    { length: nodeCount },
    (_, node) => String(numberOf(graph, node)).length,
  );
  // Each line has two quotes and a comma, and each neighbor has a space before it.
  let bytes = 0;
  for (let node = 0; node < nodeCount; node++) {
    bytes += digits[node] + 3;
    for (let slot = offsets[node]; slot < offsets[node + 1]; slot++) {
      if (neighbors[slot] > node) bytes += digits[neighbors[slot]] + 1;
    }
  }
  for (const label of labels ?? []) bytes += Buffer.byteLength(label) + 3;
  return bytes;
}

/** Whether the memory estimate is only a lower bound, because the pilot runs ended before the uplinks' queues did. */
export function hasUnknownQueues({ graphs }: SimulationSizes): boolean {
  return graphs.some(
    ({ inTime }) => inTime?.queueBytes !== undefined && inTime.unfinished === inTime.tried,
  );
}
