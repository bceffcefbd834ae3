/**
 * Undirected graphs in typed arrays (compressed sparse rows), which is what the engine's loops read.
 *
 * formats/ reads files and generators/ makes graphs of a family; both end in builder.ts. writers.ts writes graphs, and
 * node-data/ adds node tables, communities and start values. measures/ computes what strategies and reports need to know
 * of a graph. content-hash.ts identifies a graph by its edges and labels; the hash enters every draw.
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
