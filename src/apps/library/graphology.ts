import { inputError } from '../../base/errors/index.ts';
import {
  countAttributes,
  indexNodes,
  type ListedNode,
  listedSource,
  nodeAttributes,
} from '../../graph/formats/listed-graph.ts';
import { createPairList, type GraphSource } from '../../graph/index.ts';

/** The part of a graphology Graph that `readGraph` uses. All versions of graphology have it. */
export interface GraphologyGraph {
  /** Number of directed edges. */
  readonly directedSize: number;
  forEachNode(callback: (node: string, attributes: object) => void): void;
  forEachEdge(
    callback: (edge: string, attributes: object, source: string, target: string) => void,
  ): void;
}

/** Reads a graphology Graph. Throws GossipError `input` if it is empty or has directed edges. */
export function readGraphology(graph: GraphologyGraph, name: string): GraphSource {
  if (graph.directedSize > 0) {
    throw inputError(
      `${graph.directedSize} edges are directed, and gossip goes both ways over an edge: create the graph as an UndirectedGraph, or use toUndirected of graphology-operators`,
      { place: name },
    );
  }
  const unused = new Map<string, number>();
  const nodes: ListedNode[] = [];
  graph.forEachNode((id, attributes) => {
    nodes.push({
      id,
      label: undefined,
      attributes: nodeAttributes(attributes, unused),
      place: { file: name },
    });
  });
  const indices = indexNodes(nodes);
  const edges = createPairList();
  graph.forEachEdge((_edge, attributes, source, target) => {
    countAttributes(unused, 'edge', attributes);
    edges.push(indices.get(source)!, indices.get(target)!);
  });
  return listedSource(name, nodes, edges, unused);
}
