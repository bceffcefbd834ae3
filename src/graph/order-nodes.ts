import { computeNodePositions, subgraph } from './edge-list.ts';
import { findNumericAttributes } from './formats/numeric-attributes.ts';
import { type Graph, labelOf, numberOf } from './graph.ts';
import { filterEdges, type ListedEdges } from './listed-edges.ts';
import type { GraphSource, NodeAttributes } from './source.ts';

/** The ways to order nodes that have text labels. The order determines when each node takes its turn. */
export const NODE_ORDERS = ['file', 'name'] as const;

/**
 * Reorders the nodes of a graph source. `file` keeps the order in which they first appear in the file. `name` sorts
 * them by label, comparing UTF-16 code units. Start values and communities are reordered to match. Nodes with integer
 * labels always stay in ascending order.
 */
export function orderNodes(
  source: GraphSource,
  order: (typeof NODE_ORDERS)[number] | undefined,
): GraphSource {
  const { labels } = source.graph;
  if (order !== 'name' || labels === null) return source;
  const nodes = Uint32Array.from(labels.keys()).sort((a, b) => (labels[a] < labels[b] ? -1 : 1));
  return pickNodes(source, nodes);
}

/**
 * Returns the source for the subgraph induced by `nodes`. Node i of the subgraph is node `nodes[i]` of the given
 * source. Each node keeps its label or numeric id, start value, community and attributes.
 *
 * @param nodes distinct node indices; must be in ascending order unless the nodes have text labels
 */
export function pickNodes(source: GraphSource, nodes: Uint32Array): GraphSource {
  const { graph: whole, valueList, communities, numericAttributes, listedEdges } = source;
  const graph = { ...subgraph(whole, nodes), ...pickNames(whole, nodes) };
  const isAll = nodes.length === whole.nodeCount;
  const attributes =
    source.attributes && (isAll ? source.attributes : filterAttributes(graph, source.attributes));
  const pickedList = (list: string): string => {
    const values = list.replace(/,\s*$/, '').split(',');
    // Leave a list of the wrong length unchanged, because it is rejected later when it is parsed.
    if (values.length !== whole.nodeCount) return list;
    return Array.from(nodes, (node) => values[node].trim()).join(',');
  };
  const pickedNumbers = (name: string, values: Float64Array | string) => {
    if (typeof values !== 'string') return Float64Array.from(nodes, (node) => values[node]);
    // The nodes without a numeric value may have been removed, so parse the attribute again.
    const texts = isAll ? undefined : attributes?.get(name);
    if (texts === undefined) return values;
    return findNumericAttributes(graph, new Map([[name, texts]])).get(name) ?? labelOf(graph, 0);
  };
  return {
    ...source,
    graph,
    valueList: valueList && pickedList(valueList),
    ...(communities && { communities: pickedList(communities) }),
    ...(attributes && { attributes }),
    ...(numericAttributes && {
      numericAttributes: new Map(
        Array.from(numericAttributes, ([name, values]) => [name, pickedNumbers(name, values)]),
      ),
    }),
    ...(listedEdges && { listedEdges: pickedEdges(listedEdges, whole, nodes) }),
    // Drop the original adjacency list, because nodes may have been removed or renumbered.
    adjacencyText: null,
  };
}

/**
 * Returns the labels or numeric ids of the given nodes. The result is the same as if a file with only these nodes had
 * been read.
 */
function pickNames(graph: Graph, nodes: Uint32Array): Pick<Graph, 'labels' | 'numbers'> {
  const { labels } = graph;
  if (labels !== null) return { labels: Array.from(nodes, (node) => labels[node]), numbers: null };
  const numbers = Float64Array.from(nodes, (node) => numberOf(graph, node));
  return { labels, numbers: numbers.every((number, node) => number === node) ? null : numbers };
}

/** Restricts node attributes to the nodes of the given graph. */
function filterAttributes(graph: Graph, attributes: NodeAttributes): NodeAttributes {
  const labels = new Set(Array.from({ length: graph.nodeCount }, (_, n) => labelOf(graph, n)));
  return new Map(
    Array.from(attributes, ([name, texts]) => [
      name,
      new Map(texts.entries().filter(([label]) => labels.has(label))),
    ]),
  );
}

function pickedEdges(edges: ListedEdges, graph: Graph, nodes: Uint32Array): ListedEdges {
  const { nodeCount } = graph;
  const places = computeNodePositions(nodeCount, nodes);
  const isKept = (edge: number) =>
    places[edges.sources[edge]] < nodeCount && places[edges.targets[edge]] < nodeCount;
  const kept =
    nodes.length === nodeCount
      ? edges
      : { ...filterEdges(edges, isKept), whole: edges.whole ?? { graph, edges } };
  const moved = (ends: Uint32Array) => ends.map((node) => places[node]);
  return { ...kept, sources: moved(kept.sources), targets: moved(kept.targets) };
}
