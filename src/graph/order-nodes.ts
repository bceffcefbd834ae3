import { placesOf, subgraph } from './edge-list.ts';
import { numericAttributesOf } from './formats/numeric-attributes.ts';
import { type Graph, labelOf, numberOf } from './graph.ts';
import { filterEdges, type ListedEdges } from './listed-edges.ts';
import type { GraphSource, NodeAttributes } from './source.ts';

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
  return pickNodes(source, nodes);
}

/**
 * Returns the source whose node i is node nodes[i] of the given one, with the edges among these nodes. Labels or
 * numbers, start values, communities and attributes stay with their nodes.
 *
 * @param nodes distinct nodes; in ascending order unless they have text labels
 */
export function pickNodes(source: GraphSource, nodes: Uint32Array): GraphSource {
  const { graph: whole, valueList, communities, numericAttributes, listedEdges } = source;
  const graph = { ...subgraph(whole, nodes), ...namesOf(whole, nodes) };
  const isAll = nodes.length === whole.nodeCount;
  const attributes =
    source.attributes && (isAll ? source.attributes : textsOf(graph, source.attributes));
  const pickedList = (list: string): string => {
    const values = list.replace(/,\s*$/, '').split(',');
    // A list of another length stays as it is, because it is refused when it is read.
    if (values.length !== whole.nodeCount) return list;
    return Array.from(nodes, (node) => values[node].trim()).join(',');
  };
  const pickedNumbers = (name: string, values: Float64Array | string) => {
    if (typeof values !== 'string') return Float64Array.from(nodes, (node) => values[node]);
    // The nodes without a number may be gone.
    const texts = isAll ? undefined : attributes?.get(name);
    if (texts === undefined) return values;
    return numericAttributesOf(graph, new Map([[name, texts]])).get(name) ?? labelOf(graph, 0);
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
    // The text has other nodes, or refers to them by numbers that have changed.
    adjacencyText: null,
  };
}

/** Returns the labels or numbers of some nodes, in the form that a file with only these nodes gives. */
function namesOf(graph: Graph, nodes: Uint32Array): Pick<Graph, 'labels' | 'numbers'> {
  const { labels } = graph;
  if (labels !== null) return { labels: Array.from(nodes, (node) => labels[node]), numbers: null };
  const numbers = Float64Array.from(nodes, (node) => numberOf(graph, node));
  return { labels, numbers: numbers.every((number, node) => number === node) ? null : numbers };
}

/** Returns the attributes of the nodes that a graph has. */
function textsOf(graph: Graph, attributes: NodeAttributes): NodeAttributes {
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
  const places = placesOf(nodeCount, nodes);
  const isKept = (edge: number) =>
    places[edges.sources[edge]] < nodeCount && places[edges.targets[edge]] < nodeCount;
  const kept =
    nodes.length === nodeCount
      ? edges
      : { ...filterEdges(edges, isKept), whole: edges.whole ?? { graph, edges } };
  const moved = (ends: Uint32Array) => ends.map((node) => places[node]);
  return { ...kept, sources: moved(kept.sources), targets: moved(kept.targets) };
}
