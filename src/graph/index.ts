/**
 * Undirected graphs stored in typed arrays (compressed sparse rows), which the engine's loops read directly.
 *
 * formats/ reads files, through builder.ts, and generators/ generates graphs of a family. writers.ts writes graphs, and
 * node-data/ adds node tables, communities and start values. measures/ computes the graph properties that strategies
 * and reports need. content-hash.ts identifies a graph by its edges and labels; every random draw depends on that hash.
 */
export { adjacencyLines, adjacencyText } from './adjacency-text.ts';
export { components } from './components.ts';
export { graphFromEdges } from './csr.ts';
export {
  degreeOf,
  type Graph,
  labelOf,
  numberOf,
  reverseEdges,
  shareGraph,
  slotOf,
} from './graph.ts';
export { NODE_ORDERS, orderNodes, pickNodes } from './order-nodes.ts';
export { firstAbove } from './search.ts';
export type { GraphSource, Origin } from './source.ts';
export { useAttributes } from './source.ts';
