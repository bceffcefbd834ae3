import { GossipError } from '../base/errors/index.ts';
import type { Graph } from '../graph/index.ts';
import { countCommonNeighbors } from '../graph/measures/common-neighbors.ts';
import { communityProbabilities } from '../graph/measures/community-probability.ts';
import { roundTo } from '../graph/measures/round.ts';
import type { Measure, Strategy, View } from './strategy.ts';

/** The computed measures of a graph, as arrays indexed by node. Only the measures that a strategy needs are present. */
export interface NodeMeasures {
  readonly communities?: Uint32Array;
  readonly betweenness?: Float64Array;
  readonly eigenvector?: Float64Array;
  readonly hubScore?: Float64Array;
  /** Indexed by slot (position in the graph's `neighbors`). */
  readonly plannedRounds?: Uint32Array;
  /**
   * The number of decimal places to which betweenness, eigenvector, hubScore and communityProbability are rounded; null
   * for no rounding.
   */
  readonly decimals: number | null;
}

/** All the graph data that strategies can read. */
export interface NodeData extends NodeMeasures {
  /** Numeric node attributes from the graph file, by name. Each array is indexed by node. */
  readonly attributes?: Readonly<Record<string, Float64Array>>;
  /** Numeric edge attributes, by name. Each array is indexed by slot (position in the graph's `neighbors`). */
  readonly edgeAttributes?: Readonly<Record<string, Float64Array>>;
}

/** A `View` that shows one node at a time. `moveTo(node)` overwrites the view's arrays with that node's data. */
export interface MovingView {
  readonly view: View;
  moveTo(node: number): void;
}

/** Writes the value of one measure for each of a node's neighbors to out[0..degree). */
type Fill = (node: number, out: Float64Array) => void;

/**
 * Creates a reusable view that holds the given measures and attributes for the neighbors of one node at a time. The
 * view needs memory proportional to the maximum degree, rather than to the number of edges. The exceptions are the
 * measures `communityProbability` and `commonNeighbors`, which need two values per edge (one for each direction).
 *
 * @throws GossipError `failed` if `data` lacks a required measure
 */
export function createView(
  graph: Graph,
  {
    measures,
    attributes = [],
    edgeAttributes = [],
  }: Pick<Strategy, 'measures' | 'attributes' | 'edgeAttributes'>,
  data: NodeData,
): MovingView {
  const { nodeCount, offsets } = graph;
  let maximumDegree = 0;
  for (let node = 0; node < nodeCount; node++) {
    maximumDegree = Math.max(maximumDegree, offsets[node + 1] - offsets[node]);
  }
  const fills: Fill[] = [];
  const outs: Float64Array[] = [];
  const show = <Name extends string>(names: readonly Name[], fillFor: (name: Name) => Fill) =>
    Object.fromEntries(
      names.map((name) => {
        fills.push(fillFor(name));
        outs.push(new Float64Array(maximumDegree));
        return [name, outs.at(-1)];
      }),
    );
  const view = {
    degree: 0,
    measures: show(measures, (measure) => FILL_FACTORIES[measure](graph, data)),
    attributes: show(attributes, (name) => fillFromNeighbors(graph, data.attributes![name])),
    edgeAttributes: show(edgeAttributes, (name) =>
      fillFromEdges(graph, data.edgeAttributes![name]),
    ),
  } as MovingView['view'] & { degree: number };
  return {
    view,
    moveTo(node) {
      view.degree = offsets[node + 1] - offsets[node];
      for (let i = 0; i < fills.length; i++) fills[i](node, outs[i]);
    },
  };
}

const FILL_FACTORIES: Readonly<Record<Measure, (graph: Graph, data: NodeMeasures) => Fill>> = {
  degree: ({ offsets, neighbors }) => {
    return (node, out) => {
      for (let i = offsets[node], to = 0; i < offsets[node + 1]; i++, to++) {
        out[to] = offsets[neighbors[i] + 1] - offsets[neighbors[i]];
      }
    };
  },
  community: (graph, data) => fillFromNeighbors(graph, required(data, 'communities')),
  sameCommunity: ({ offsets, neighbors }, data) => {
    const communities = required(data, 'communities');
    return (node, out) => {
      for (let i = offsets[node], to = 0; i < offsets[node + 1]; i++, to++) {
        out[to] = communities[neighbors[i]] === communities[node] ? 1 : 0;
      }
    };
  },
  communityProbability: (graph, data) =>
    fillFromEdges(
      graph,
      communityProbabilities(graph, required(data, 'communities'), data.decimals),
    ),
  betweenness: (graph, data) => fillFromNeighbors(graph, rounded(data, 'betweenness')),
  eigenvector: (graph, data) => fillFromNeighbors(graph, rounded(data, 'eigenvector')),
  hubScore: (graph, data) => fillFromNeighbors(graph, rounded(data, 'hubScore')),
  commonNeighbors: (graph) => fillFromEdges(graph, countCommonNeighbors(graph)),
  plannedRounds: (graph, data) => fillFromEdges(graph, required(data, 'plannedRounds')),
};

function fillFromNeighbors(
  { offsets, neighbors }: Graph,
  values: Float64Array | Uint32Array,
): Fill {
  return (node, out) => {
    for (let i = offsets[node], to = 0; i < offsets[node + 1]; i++, to++) {
      out[to] = values[neighbors[i]];
    }
  };
}

function fillFromEdges({ offsets }: Graph, values: Float64Array | Uint32Array): Fill {
  return (node, out) => {
    for (let i = offsets[node], to = 0; i < offsets[node + 1]; i++, to++) out[to] = values[i];
  };
}

function rounded(data: NodeMeasures, name: 'betweenness' | 'eigenvector' | 'hubScore') {
  const values = required(data, name);
  return data.decimals === null ? values : values.map((value) => roundTo(value, data.decimals));
}

function required<Name extends keyof NodeMeasures>(data: NodeMeasures, name: Name) {
  const values = data[name];
  if (values === undefined) {
    throw new GossipError('failed', `a strategy needs ${name}, which was not computed`);
  }
  return values;
}
