import { inputError } from '../../base/errors/index.ts';
import type { PairList } from '../pair-list.ts';
import { firstFrom } from '../search.ts';

/**
 * Adds an undirected edge for each pair of opposite arcs (from, to). Nodes are 0 to nodeCount - 1.
 *
 * @param nameOf returns the name of a node in the file
 * @throws GossipError if an arc has no opposite, because the graph is then directed
 */
export function joinArcs(
  edges: PairList,
  arcs: PairList,
  nodeCount: number,
  file: string,
  nameOf: (node: number) => string,
): void {
  if (nodeCount ** 2 > Number.MAX_SAFE_INTEGER) {
    throw inputError(
      'the graph has too many nodes for directed edges; convert it to an edge list',
      {
        place: file,
      },
    );
  }
  const keys = new Float64Array(arcs.length);
  let count = 0;
  for (const chunk of arcs.chunks()) {
    for (let i = 0; i < chunk.length; i += 2) keys[count++] = chunk[i] * nodeCount + chunk[i + 1];
  }
  keys.sort();
  for (const chunk of arcs.drain()) {
    for (let i = 0; i < chunk.length; i += 2) {
      const from = chunk[i];
      const to = chunk[i + 1];
      if (from >= to) edges.push(from, to);
      const back = to * nodeCount + from;
      if (keys[firstFrom(keys, back, 0, keys.length)] === back) continue;
      throw inputError(
        `the graph is directed (it has an edge from ${nameOf(from)} to ${nameOf(to)}, but not back), but exchanges go in both directions: convert it to an undirected graph (networkx: graph.to_undirected())`,
        { place: file },
      );
    }
  }
}
