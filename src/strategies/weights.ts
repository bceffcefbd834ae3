import { inputError } from '../base/errors/index.ts';
import { type Graph, numberOf } from '../graph/index.ts';
import type { Parameters, Strategy } from './strategy.ts';
import { diagnoseHook } from './undeclared.ts';
import { createView, type NodeData } from './view.ts';

/** The weights that a strategy gives to all edges of a graph. */
export interface Weights {
  /**
   * The weight of each slot (position in the graph's `neighbors`), in shared memory if that is available. null if every
   * node weights all its neighbors equally.
   */
  readonly slots: Float64Array | null;
  /** Number of nodes whose weights are all 0. These nodes pick uniformly. */
  readonly fallbacks: number;
}

/** Equal weights. A learning strategy starts with these, and computes its actual weights during the run. */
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
  const { view, moveTo } = createView(graph, strategy, data);
  // Most browser pages have no SharedArrayBuffer, but they also have no threads to share memory with.
  const { SharedArrayBuffer: Memory = ArrayBuffer } = globalThis;
  const slots = new Float64Array(new Memory(neighbors.length * Float64Array.BYTES_PER_ELEMENT));
  // Reusable output buffers, one for each degree. Creating a subarray of `slots` for each node instead would take
  // longer than most strategies need to compute the weights.
  const outs: Float64Array[] = [];
  let fallbacks = 0;
  let isUniform = true;
  for (let node = 0; node < nodeCount; node++) {
    const begin = offsets[node];
    const end = offsets[node + 1];
    if (begin === end) continue;
    moveTo(node);
    outs[end - begin] ??= new Float64Array(end - begin);
    const out = outs[end - begin];
    try {
      strategy.weigh(view, parameters, out);
    } catch (error) {
      throw diagnoseHook(error, 'weigh', strategy.weigh.bind(strategy), view, parameters, out);
    }
    let sum = 0;
    for (let slot = begin; slot < end; slot++) {
      const weight = out[slot - begin];
      out[slot - begin] = 0;
      slots[slot] = weight;
      if (!(weight >= 0 && weight < Number.POSITIVE_INFINITY)) {
        throw inputError(
          `the strategy gives neighbor ${numberOf(graph, neighbors[slot])} of node ${numberOf(graph, node)} the weight ${weight}: weights must be finite and not negative (to test the strategy further, run "gossip strategies check")`,
        );
      }
      sum += weight;
      if (weight !== slots[begin]) isUniform = false;
    }
    if (!(sum > 0)) fallbacks++;
  }
  // null stands for weights of 1, so it cannot replace weights that are all 0. Memory would lower weights of 1 for
  // earlier partners, whereas weights of 0 stay 0 and keep the pick uniform.
  return { slots: isUniform && fallbacks === 0 ? null : slots, fallbacks };
}
