import { integer, type Key } from '../../../../base/random/index.ts';
import { components } from '../../../components.ts';
import type { Graph } from '../../../graph.ts';
import { groupBy } from '../../group-by.ts';
import {
  addEdge,
  graphFromRows,
  hasEdge,
  type NeighborRows,
  removeEdge,
} from '../../match-stubs.ts';
import type { CommunityLayout } from './sizes.ts';

/** The number of rounds of edge switches, and the number of attempts per connected component in each round. */
const ROUNDS = 10;
const TRIES = 50;

/**
 * Builds the graph from the edges within and between communities, and tries to make it connected by edge switches. In a
 * switch, two edges from different connected components swap endpoints. Each node keeps its degree and its number of
 * neighbors in its own community. Components without a suitable edge stay disconnected.
 *
 * @param within the edges within communities; modified in place
 * @param between the edges between communities; modified in place
 */
export function connectBySwitches(
  within: NeighborRows,
  between: NeighborRows,
  layout: CommunityLayout,
  { k0, k1 }: Key,
): Graph {
  let draws = 0;
  const draw = (range: number) => integer(k0, k1, draws++, range);
  let graph = graphFromRows([within, between]);
  for (let round = 0; round < ROUNDS; round++) {
    const { count, partOf } = components(graph);
    if (count <= 1) return graph;
    const { starts, members } = groupBy(partOf.length, count, (node) => partOf[node]);
    let joined = 0;
    // Skip component 0, which is the largest.
    for (let component = 1; component < count; component++) {
      for (let tries = 0; tries < TRIES; tries++) {
        const node = members[starts[component] + draw(starts[component + 1] - starts[component])];
        const rows = draw(2) === 0 ? within : between;
        if (!trySwitch(rows, rows === within, node, partOf, layout, draw)) continue;
        joined++;
        break;
      }
    }
    if (joined === 0) return graph;
    graph = graphFromRows([within, between]);
  }
  return graph;
}

/**
 * Draws a random edge (a, b) of node `a`, and a random edge (x, y) in another component. Replaces these two edges with
 * (a, x) and (b, y). Either both edges are within one community, or both are between communities. Returns false if the
 * drawn edges are unsuitable.
 */
function trySwitch(
  rows: NeighborRows,
  isWithin: boolean,
  a: number,
  componentOf: Uint32Array,
  { communities, starts }: CommunityLayout,
  draw: (range: number) => number,
): boolean {
  const { offsets, lengths, neighbors } = rows;
  const community = communities[a];
  const first = isWithin ? starts[community] : 0;
  const x = first + draw((isWithin ? starts[community + 1] : communities.length) - first);
  if (componentOf[x] === componentOf[a] || lengths[a] === 0 || lengths[x] === 0) return false;
  const b = neighbors[offsets[a] + draw(lengths[a])];
  const y = neighbors[offsets[x] + draw(lengths[x])];
  if (!isWithin && (communities[x] === community || communities[y] === communities[b]))
    return false;
  // An earlier switch may have joined these components already.
  if (b === y || hasEdge(rows, a, x) || hasEdge(rows, b, y)) return false;
  removeEdge(rows, a, b);
  removeEdge(rows, x, y);
  addEdge(rows, a, x);
  addEdge(rows, b, y);
  return true;
}
