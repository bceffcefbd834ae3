import type { NodeState } from '../base/gen/gossip/v1/node_pb.ts';
import type { GraphSource } from '../graph/index.ts';
import type { ConnectedNode } from '../node/client.ts';
import type { Summary } from '../simulator/results/index.ts';
import type { Parameters } from '../strategies/index.ts';

/** A simulation on node services. environment.ts reads one from variables, and from-graph.ts asks the nodes. */
export interface NodeSimulation {
  readonly name: string;
  /** The results folder, `<name>-<id>`. */
  readonly folder: string;
  readonly source: Pick<GraphSource, 'name' | 'graph' | 'adjacencyText'>;
  readonly algorithm: string;
  /** The combinations of parameters, in the order in which the nodes use them. */
  readonly executions: readonly Parameters[];
  readonly repetitions: number;
  /** The seed of all nodes; null if each has its own. */
  readonly seed: number | null;
  /** The hash of the graph in hex. If it is set, the runner gives it to the nodes, with the seed and their indexes. */
  readonly graphHash?: string;
  /** Whether other runners store runs on other graphs in the same folder. */
  readonly isSeries: boolean;
  /** Whether pictures of the runs are stored. */
  readonly visualize: boolean;
  /** What the summaries of runs say about the graph and the algorithm. */
  readonly metadata: Pick<Summary, 'graphMetadata' | 'algorithmMetadata'>;
}

/** A node that a runner drives. `state` is null for a node of the original Python implementation. */
export type DrivenNode = ConnectedNode<NodeState | null>;

export interface SimulationNode extends DrivenNode {
  /** Its id in the graph. */
  readonly number: number;
}
