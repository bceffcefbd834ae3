import { integer, type Key } from '../../base/random/index.ts';
import { degreeOf, type Graph, numberOf } from '../../graph/index.ts';
import type { Aggregate } from './aggregate.ts';

/** The maximum of random start values; the minimum is 0. */
export const RANDOM_START_MAXIMUM = 100;

/** The start values of nodes. */
export type Start =
  | { readonly kind: 'values'; readonly values: Float64Array }
  | { readonly kind: 'numbers' }
  | { readonly kind: 'random' }
  /** A rumor: one informed node, or several. */
  | {
      readonly kind: 'source';
      readonly source:
        | 'random'
        | 'max-degree'
        | { readonly node: number }
        | {
            readonly nodes: readonly number[];
            /** In a broadcast: whether the source of each item is drawn among them. Otherwise they take turns. */
            readonly isDrawn?: true;
          };
      /** Number of sources, at most the number of nodes; by default 1. */
      readonly count?: number;
    };

/** Returns the start values of a graph's nodes. `key` identifies the draw if the start is random. */
export function startValues(
  graph: Graph,
  start: Start,
  aggregate: Aggregate,
  key: Key,
): Float64Array {
  const values = new Float64Array(graph.nodeCount);
  switch (start.kind) {
    case 'values':
      values.set(start.values);
      return values;
    case 'numbers':
      for (let node = 0; node < values.length; node++) values[node] = numberOf(graph, node);
      return values;
    case 'random':
      for (let node = 0; node < values.length; node++) {
        values[node] = integer(key.k0, key.k1, node, RANDOM_START_MAXIMUM + 1);
      }
      return values;
    case 'source': {
      // The informed node holds the value that spreads: the smallest one for a minimum, otherwise the greatest.
      values.fill(aggregate === 'minimum' ? 1 : 0);
      const rumor = aggregate === 'minimum' ? 0 : 1;
      if (typeof start.source === 'object' && 'nodes' in start.source) {
        for (const node of start.source.nodes) values[node] = rumor;
        return values;
      }
      values[sourceNode(graph, start.source, key)] = rumor;
      let left = (start.count ?? 1) - 1;
      for (let draw = 1; left > 0; draw++) {
        const node = integer(key.k0, key.k1, draw, graph.nodeCount);
        if (values[node] === rumor) continue;
        values[node] = rumor;
        left--;
      }
      return values;
    }
  }
}

/** Returns the one node that a source stands for. `key` identifies the draw of a random one. */
export function sourceNode(
  graph: Graph,
  source: 'random' | 'max-degree' | { readonly node: number },
  key: Key,
): number {
  if (source === 'random') return integer(key.k0, key.k1, 0, graph.nodeCount);
  if (source !== 'max-degree') return source.node;
  let best = 0;
  for (let node = 1; node < graph.nodeCount; node++) {
    if (degreeOf(graph, node) > degreeOf(graph, best)) best = node;
  }
  return best;
}
