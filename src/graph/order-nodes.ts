import { graphFromEdges } from './csr.ts';
import { edgeListOf } from './edge-list.ts';
import type { Graph } from './graph.ts';
import type { GraphSource } from './source.ts';

/** The orders of nodes with text labels. They determine the order in which nodes take their turns. */
export const NODE_ORDERS = ['file', 'name'] as const;

/**
 * Sorts the nodes of a source. `file` keeps the order in which the file first names them; `name` sorts by the UTF-16
 * code units of their labels. Start values and communities stay with their nodes. Nodes with integer labels always stay
 * in ascending order.
 */
export function orderNodes(
  source: GraphSource,
  order: (typeof NODE_ORDERS)[number] | undefined,
): GraphSource {
  const { labels } = source.graph;
  if (order !== 'name' || labels === null) return source;
  const nodes = Uint32Array.from(labels.keys()).sort((a, b) => (labels[a] < labels[b] ? -1 : 1));
  return {
    ...source,
    graph: { ...permuted(source.graph, nodes), labels: Array.from(nodes, (node) => labels[node]) },
    valueList: source.valueList && permutedList(source.valueList, nodes),
    ...(source.communities && { communities: permutedList(source.communities, nodes) }),
    ...(source.numericAttributes && {
      numericAttributes: new Map(
        [...source.numericAttributes].map(([name, values]) => [
          name,
          typeof values === 'string' ? values : Float64Array.from(nodes, (node) => values[node]),
        ]),
      ),
    }),
    // The text refers to nodes by number, and their numbers have changed.
    adjacencyText: null,
  };
}

/** Returns the graph whose node i is node nodes[i] of the given graph. */
function permuted(graph: Graph, nodes: Uint32Array): Graph {
  const { nodeCount, edgeCount } = graph;
  const places = new Uint32Array(nodeCount);
  for (let place = 0; place < nodeCount; place++) places[nodes[place]] = place;
  const { sources, targets } = edgeListOf(graph);
  const moved = (ends: Uint32Array) => ends.subarray(0, edgeCount).map((node) => places[node]);
  return graphFromEdges(nodeCount, moved(sources), moved(targets));
}

/** Reorders a list of values. A list of another length is returned unchanged, because it is refused when it is read. */
function permutedList(list: string, nodes: Uint32Array): string {
  const values = list.replace(/,\s*$/, '').split(',');
  return values.length === nodes.length
    ? Array.from(nodes, (node) => values[node].trim()).join(',')
    : list;
}
