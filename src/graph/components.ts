import type { Graph } from './graph.ts';

/** The connected components of a graph. */
export interface Components {
  readonly count: number;
  /** Number of nodes in each component, in descending order. */
  readonly sizes: readonly number[];
  /** The component of each node, as an index into `sizes`. */
  readonly partOf: Uint32Array;
}

/** Finds the connected components by breadth-first search. Takes O(n + m). */
export function components(graph: Graph): Components {
  const { nodeCount, offsets, neighbors } = graph;
  const found = new Uint32Array(nodeCount).fill(nodeCount);
  const queue = new Uint32Array(nodeCount);
  const sizes: number[] = [];
  let length = 0;
  for (let root = 0; root < nodeCount; root++) {
    if (found[root] < nodeCount) continue;
    const start = length;
    const component = sizes.length;
    found[root] = component;
    queue[length++] = root;
    for (let at = start; at < length; at++) {
      const end = offsets[queue[at] + 1];
      for (let edge = offsets[queue[at]]; edge < end; edge++) {
        const neighbor = neighbors[edge];
        if (found[neighbor] < nodeCount) continue;
        found[neighbor] = component;
        queue[length++] = neighbor;
      }
    }
    sizes.push(length - start);
  }
  const bySize = sizes.map((_, component) => component).sort((a, b) => sizes[b] - sizes[a]);
  const place = new Uint32Array(sizes.length);
  bySize.forEach((component, index) => {
    place[component] = index;
  });
  for (let node = 0; node < nodeCount; node++) found[node] = place[found[node]];
  return { count: sizes.length, sizes: bySize.map((component) => sizes[component]), partOf: found };
}
