import type { Graph } from '../graph.ts';
import { type Computations, createComputations, type GraphMeasureOptions } from './computations.ts';
import { coreNumbers } from './degrees.ts';

/** One score per node (null if unavailable), with an optional remark for users. */
interface NodeScores {
  readonly scores: ArrayLike<number> | null;
  readonly reason: string | null;
}

/** A measure of nodes, with integer or real values. */
interface NodeMeasure {
  readonly type: 'INT64' | 'DOUBLE';
  readonly find: (of: Computations) => NodeScores | Promise<NodeScores>;
}

/** All measures of nodes, in output order. */
export const NODE_MEASURES = {
  degree: integer((of) => all(of.degrees())),
  betweenness: real(async (of) => {
    const { scores, errorBound } = await of.betweenness();
    const estimated = `betweenness is estimated from ${of.pivots} nodes: with 95 % probability, the error in every node's score is at most ${errorBound.toPrecision(2)}`;
    return { scores, reason: errorBound > 0 ? estimated : null };
  }),
  closeness: real((of) => ifAllNodesArePivots(of, () => all(of.closeness()))),
  eigenvector: real((of) => of.eigenvector()),
  page_rank: real((of) => all(of.pageRank())),
  hub: real((of) => of.hubScores()),
  authority: real((of) => of.hubScores()),
  clustering: real((of) => all(of.clustering())),
  core_number: integer((of) => all(coreNumbers(of.graph))),
  eccentricity: integer((of) => ifAllNodesArePivots(of, of.eccentricities)),
  community: integer((of) => all(of.communities())),
} as const satisfies Record<string, NodeMeasure>;

/** The name of a node measure. */
export type NodeMeasureName = keyof typeof NODE_MEASURES;

/** Measures of every node of a graph. */
export interface NodeMeasureColumns {
  /** One number per node for each measure; null if the measure has no values. */
  readonly columns: ReadonlyMap<NodeMeasureName, ArrayLike<number> | null>;
  /** Why values are missing or estimated, one sentence each. */
  readonly remarks: readonly string[];
}

/**
 * Measures every node of a graph.
 *
 * @param only the measures to compute (default: all). Only the intermediate results that they need are computed
 * @throws GossipError if communities or betweenness cannot be computed
 */
export async function measureNodes(
  graph: Graph,
  options: GraphMeasureOptions,
  only: readonly NodeMeasureName[] = Object.keys(NODE_MEASURES) as NodeMeasureName[],
): Promise<NodeMeasureColumns> {
  const computations = createComputations(graph, options);
  const columns = new Map<NodeMeasureName, ArrayLike<number> | null>();
  const remarks = new Set<string>();
  for (const name of Object.keys(NODE_MEASURES) as NodeMeasureName[]) {
    if (!only.includes(name)) continue;
    const { scores, reason } = await NODE_MEASURES[name].find(computations);
    columns.set(name, scores);
    if (reason !== null) remarks.add(reason);
  }
  return { columns, remarks: [...remarks] };
}

function integer(find: NodeMeasure['find']): NodeMeasure {
  return { type: 'INT64', find };
}

function real(find: NodeMeasure['find']): NodeMeasure {
  return { type: 'DOUBLE', find };
}

function all(scores: ArrayLike<number>): NodeScores {
  return { scores, reason: null };
}

/**
 * For measures that are computed only for the sampled source nodes (pivots). Returns the scores if the sample includes
 * every node, and otherwise a remark without scores.
 */
function ifAllNodesArePivots(of: Computations, scores: () => NodeScores): NodeScores {
  if (of.pivots === of.graph.nodeCount) return scores();
  return {
    scores: null,
    reason:
      'closeness and eccentricity were not computed, because they are slow on this graph; to compute them, run gossip measure --exact',
  };
}
