import { integer, type Key } from '../../../base/random/index.ts';
import { degreeOf, type Graph, numberOf } from '../../../graph/index.ts';
import { RANDOM_START_MAXIMUM } from '../../../node/defaults.ts';
import { type Aggregate, finalValue } from './aggregate.ts';

/** How the start values of nodes are chosen. */
export type Start =
  | { readonly kind: 'values'; readonly values: Float64Array }
  | { readonly kind: 'numbers' }
  | { readonly kind: 'random' }
  /** The run spreads a rumor. At first, only the source nodes (one or several) know it. */
  | {
      readonly kind: 'source';
      readonly source:
        | 'random'
        | 'max-degree'
        | { readonly node: number }
        | {
            readonly nodes: readonly number[];
            /**
             * In a broadcast: if set, the source of each item is drawn at random from `nodes`. Otherwise the nodes take
             * turns as the source.
             */
            readonly isDrawn?: true;
          };
      /** Number of sources, at most the number of nodes; by default 1. */
      readonly count?: number;
      /** Whether random sources are drawn among the nodes that are up in round 1. A running cluster implies it. */
      readonly isUp?: true;
    };

/** Returns the value of the sources, which will spread: the smaller of 0 and 1 for a minimum, otherwise the larger. */
export function rumorValue(aggregate: Aggregate): number {
  return aggregate === 'minimum' ? 0 : 1;
}

/**
 * Returns the start values of a graph's nodes. `key` seeds the draws of a random start.
 *
 * @param isDown the nodes that are drawn as sources only once all others are sources
 */
export function startValues(
  graph: Graph,
  start: Start,
  aggregate: Aggregate,
  key: Key,
  isDown?: (node: number) => boolean,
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
      const rumor = rumorValue(aggregate);
      values.fill(1 - rumor);
      if (typeof start.source === 'object' && 'nodes' in start.source) {
        for (const node of start.source.nodes) values[node] = rumor;
        return values;
      }
      const fixed = start.source === 'random' ? 0 : 1;
      if (fixed === 1) values[sourceNode(graph, start.source, key)] = rumor;
      let left = (start.count ?? 1) - fixed;
      let up = isDown ? values.filter((value, node) => value !== rumor && !isDown(node)).length : 0;
      for (let draw = fixed; left > 0; draw++) {
        const node = integer(key.k0, key.k1, draw, graph.nodeCount);
        if (values[node] === rumor || (up > 0 && isDown!(node))) continue;
        up--;
        values[node] = rumor;
        left--;
      }
      return values;
    }
  }
}

/**
 * Returns the values of a running cluster before its start values appear. All nodes hold `old`, the start value that is
 * furthest from spreading. It has replaced `older`, or else a neighbor that has been down ever since would look informed.
 */
export function chooseOldNews(
  aggregate: Aggregate,
  start: Float64Array,
): { readonly old: number; readonly older: number } {
  const isMinimum = aggregate === 'minimum';
  const old = finalValue(isMinimum ? 'maximum' : 'minimum', start);
  // Adding 1 would not change a large value.
  const step = Math.max(1, Math.abs(old) * Number.EPSILON);
  return { old, older: isMinimum ? old + step : old - step };
}

/** Resolves a source to a node index. `key` seeds the draw of a random source. */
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
