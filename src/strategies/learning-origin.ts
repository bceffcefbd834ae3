import type { CodeOrigin } from '../base/plugins/registry.ts';
import type { Graph } from '../graph/index.ts';
import { type LoadedStrategy, toCodeOrigin } from './algorithms.ts';
import type { Parameters } from './strategy.ts';
import { createView, type NodeData } from './view.ts';

/** A serializable description of a strategy that learns from exchanges, for sending to threads and hosts. */
export interface LearningOrigin {
  readonly strategy: CodeOrigin;
  readonly parameters: Readonly<Record<string, number | string>>;
  /**
   * The graph measures (such as degree) that the strategy reads about a node's neighbors, keyed by name. Each array has
   * one entry per slot (position in the graph's `neighbors`).
   */
  readonly measures: Readonly<Record<string, Float64Array>>;
  /** The numeric node attributes that the strategy reads, in the same layout as `measures`. */
  readonly attributes: Readonly<Record<string, Float64Array>>;
  /** The edge attributes that the strategy reads, if any, in the same layout as `measures`. */
  readonly edgeAttributes?: Readonly<Record<string, Float64Array>>;
  /** Each node's numeric id in the graph file; null if the ids equal the node indices. */
  readonly numbers: Float64Array | null;
}

/**
 * Collects all the data that a strategy needs to learn from exchanges. Returns null if the strategy does not learn. The
 * arrays are allocated in shared memory if that is available.
 */
export function createLearningOrigin(
  graph: Graph,
  algorithm: LoadedStrategy,
  parameters: Parameters,
  data: NodeData,
): LearningOrigin | null {
  const { strategy } = algorithm;
  if (strategy.learning === undefined) return null;
  const { nodeCount, offsets, neighbors } = graph;
  const { view, moveTo } = createView(graph, strategy, data);
  const { SharedArrayBuffer: Memory = ArrayBuffer } = globalThis;
  const createSlots = (arrays: Readonly<Record<string, Float64Array>>) =>
    Object.keys(arrays).map((name) => {
      const size = neighbors.length * Float64Array.BYTES_PER_ELEMENT;
      return { name, shown: arrays[name], slots: new Float64Array(new Memory(size)) };
    });
  const measures = createSlots(view.measures);
  const attributes = createSlots(view.attributes);
  const edgeAttributes = createSlots(view.edgeAttributes);
  for (let node = 0; node < nodeCount; node++) {
    moveTo(node);
    for (const { shown, slots } of [...measures, ...attributes, ...edgeAttributes]) {
      slots.set(shown.subarray(0, view.degree), offsets[node]);
    }
  }
  const byName = (all: typeof measures) =>
    Object.fromEntries(all.map(({ name, slots }) => [name, slots]));
  return {
    strategy: toCodeOrigin(algorithm),
    parameters,
    measures: byName(measures),
    attributes: byName(attributes),
    ...(edgeAttributes.length > 0 && { edgeAttributes: byName(edgeAttributes) }),
    numbers: graph.numbers,
  };
}
