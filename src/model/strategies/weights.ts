import { inputError } from '../../base/errors/index.ts';
import { type Graph, numberOf } from '../../graph/index.ts';
import type { Parameters, Strategy } from './strategy.ts';
import { createView, type NodeData } from './view.ts';

/** The weights that a strategy gives to all edges of a graph. */
export interface Weights {
  /**
   * By slot (position in the graph's `neighbors`), in shared memory if it is available; null if every node weighs all its
   * neighbors equally.
   */
  readonly slots: Float64Array | null;
  /** Number of nodes whose weights are all 0. These nodes pick uniformly. */
  readonly fallbacks: number;
}

/** Equal weights, which a strategy that learns replaces during the run. */
export const EQUAL: Weights = { slots: null, fallbacks: 0 };

/**
 * Computes the weights of all nodes with a strategy.
 *
 * @throws GossipError `input` if a weight is negative or not finite
 */
export function weigh(
  graph: Graph,
  strategy: Strategy,
  parameters: Parameters,
  data: NodeData,
): Weights {
  const { nodeCount, offsets, neighbors } = graph;
  const { view, look } = createView(graph, strategy, data);
  // Most pages in a browser have no shared memory, and no threads to share it with.
  const { SharedArrayBuffer: Memory = ArrayBuffer } = globalThis;
  const slots = new Float64Array(new Memory(neighbors.length * Float64Array.BYTES_PER_ELEMENT));
  // By degree. A view of `slots` for each node would take longer to create than most strategies take.
  const outs: Float64Array[] = [];
  let fallbacks = 0;
  let alike = true;
  for (let node = 0; node < nodeCount; node++) {
    const begin = offsets[node];
    const end = offsets[node + 1];
    if (begin === end) continue;
    look(node);
    outs[end - begin] ??= new Float64Array(end - begin);
    const out = outs[end - begin];
    strategy.weigh(view, parameters, out);
    let sum = 0;
    for (let slot = begin; slot < end; slot++) {
      const weight = out[slot - begin];
      out[slot - begin] = 0;
      slots[slot] = weight;
      if (!(weight >= 0 && weight < Number.POSITIVE_INFINITY)) {
        throw inputError(
          `the strategy gives neighbor ${numberOf(graph, neighbors[slot])} of node ${numberOf(graph, node)} the weight ${weight}: weights must be finite and not negative (gossip strategies check runs more tests)`,
        );
      }
      sum += weight;
      if (weight !== slots[begin]) alike = false;
    }
    if (!(sum > 0)) fallbacks++;
  }
  // Weights that are all 0 are kept: memory multiplies weights, and 0 stays 0.
  return { slots: alike && fallbacks === 0 ? null : slots, fallbacks };
}
