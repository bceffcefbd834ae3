import { type Key, unit } from '../../base/random/index.ts';
import { type Components, components } from '../components.ts';
import { subgraph, toEdgeList } from '../edge-list.ts';
import type { GeneratorResult } from './family.ts';

/** The ways to handle a disconnected graph. */
export const CONNECT = ['edges', 'largest', 'none'] as const;
/** One of the values in `CONNECT`. */
export type Connect = (typeof CONNECT)[number];

/** A graph, and how it was changed to connect it. */
export interface Connected extends GeneratorResult {
  readonly addedEdges: number;
  readonly removedNodes: number;
}

/**
 * Makes a graph connected, depending on `how`:
 *
 * - `edges` joins the connected components with new edges.
 * - `largest` keeps only the largest component and renumbers its nodes, preserving their order.
 * - `none` returns the graph unchanged.
 */
export function connect(made: GeneratorResult, how: Connect, key: Key): Connected {
  const parts = how === 'none' ? null : components(made.graph);
  if (parts === null || parts.count <= 1) return { ...made, addedEdges: 0, removedNodes: 0 };
  return how === 'edges' ? joinComponents(made, parts, key) : keepLargest(made, parts);
}

/**
 * Repeatedly adds an edge between random nodes of two random components until only one component remains, as the
 * original Python implementation does.
 *
 * To avoid keeping a node list for each component, all nodes go in one list. Each join places the nodes of the smaller
 * component after the nodes of the larger component, so every component is a contiguous range of that list. The start
 * of each range is computed once all joins have been drawn.
 */
function joinComponents(
  { graph, communities }: GeneratorResult,
  { count, sizes, partOf }: Components,
  key: Key,
) {
  const parts = Uint32Array.from({ length: count }, (_, part) => part);
  const lengths = Uint32Array.from(sizes);
  const joins = count - 1;
  /**
   * For each join: the larger and the smaller component. `inLarge` and `inSmall` hold the positions of the new edge's
   * endpoints within these two components.
   */
  const larges = new Uint32Array(joins);
  const smalls = new Uint32Array(joins);
  const inLarge = new Uint32Array(joins);
  const inSmall = new Uint32Array(joins);
  /** For each component: the number of nodes that precede it in the component it was merged into. */
  const before = new Uint32Array(count);
  for (let join = 0, left = count; join < joins; join++, left--) {
    const draw = (place: number, range: number) =>
      Math.floor(unit(key.k0, key.k1, left, place) * range);
    const first = draw(0, left);
    const other = (first + 1 + draw(1, left - 1)) % left;
    const isLess = lengths[parts[first]] < lengths[parts[other]];
    const large = parts[isLess ? other : first];
    const small = parts[isLess ? first : other];
    larges[join] = large;
    smalls[join] = small;
    inLarge[join] = draw(2, lengths[large]);
    inSmall[join] = draw(3, lengths[small]);
    before[small] = lengths[large];
    lengths[large] += lengths[small];
    parts[isLess ? first : other] = parts[left - 1];
  }

  const starts = new Uint32Array(count);
  for (let join = joins - 1; join >= 0; join--)
    starts[smalls[join]] = starts[larges[join]] + before[smalls[join]];
  const list = new Uint32Array(graph.nodeCount);
  const next = starts.slice();
  for (let node = 0; node < graph.nodeCount; node++) list[next[partOf[node]]++] = node;

  const edges = toEdgeList(graph);
  for (let join = 0; join < joins; join++)
    edges.add(
      list[starts[larges[join]] + inLarge[join]],
      list[starts[smalls[join]] + inSmall[join]],
    );
  return {
    graph: edges.toGraph(graph.nodeCount),
    communities,
    addedEdges: joins,
    removedNodes: 0,
  };
}

function keepLargest(
  { graph, communities }: GeneratorResult,
  { sizes, partOf }: Components,
): Connected {
  const nodes = partOf.map((_, node) => node).filter((node) => partOf[node] === 0);
  return {
    graph: subgraph(graph, nodes),
    communities: communities?.filter((_, node) => partOf[node] === 0),
    addedEdges: 0,
    removedNodes: graph.nodeCount - sizes[0],
  };
}
