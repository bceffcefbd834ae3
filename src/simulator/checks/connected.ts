import { components } from '../../graph/components.ts';
import { buildFromEdges } from '../../graph/csr.ts';

/**
 * Returns the nodes outside the largest connected component of a subset of the nodes, and one node inside it.
 *
 * @param peersOf returns the links of a node, which count in both directions. Links that leave the subset are ignored
 */
export function findCutOff(
  nodes: readonly number[],
  peersOf: (node: number) => Iterable<number>,
): { readonly inside: number; readonly outside: readonly number[] } {
  const places = new Map(nodes.map((node, place) => [node, place]));
  const links = nodes.flatMap((node, place) =>
    [...peersOf(node)].flatMap((peer) => (places.has(peer) ? [[place, places.get(peer)!]] : [])),
  );
  const [sources, targets] = [0, 1].map((end) => Uint32Array.from(links, (link) => link[end]));
  const { partOf } = components(buildFromEdges(nodes.length, sources, targets).graph);
  return {
    inside: nodes[partOf.indexOf(0)],
    outside: nodes.filter((_, place) => partOf[place] > 0),
  };
}
