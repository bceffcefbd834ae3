/**
 * Undirected graphs stored in typed arrays (compressed sparse rows), which the engine's loops read directly.
 *
 * - formats/ reads graph files, using builder.ts to assemble the graph.
 * - generators/ generates graphs from families such as Erdős-Rényi.
 * - writers.ts writes graphs.
 * - node-data/ adds node tables, communities and start values.
 * - measures/ computes the graph properties that strategies and reports need.
 * - content-hash.ts identifies a graph by its edges and labels. Every random draw depends on that hash.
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
export { spellSource, useAttributes } from './source.ts';
