import type { Graph } from '../../graph/index.ts';
import { communityColors, hex } from './colors.ts';
import type { PlacedNodes } from './nodes.ts';
import { round } from './svg.ts';

/**
 * A graph with its node positions, ready to draw. It holds the SVG elements that are the same in every frame of every
 * run on that graph.
 */
export interface Scene extends Pick<PlacedNodes, 'points' | 'draw'> {
  /** Communities, edges and names as SVG elements. They are drawn below the nodes. */
  readonly ground: string;
  /** The number of communities that are drawn with an outline, or null if communities are not shown. */
  readonly communities: number | null;
  /** Whether the nodes show their names and values. */
  readonly isLabeled: boolean;
}

/** Draws a graph. `communities` holds each node's community, or is null to hide communities. */
export function createScene(
  graph: Graph,
  communities: ArrayLike<number> | null,
  placed: PlacedNodes,
): Scene {
  const points = placed.points.map(({ x, y }) => `${x} ${y}`);
  const areas = drawCommunities(communities, points, placed.areaRadius);
  return {
    communities: communities === null ? null : new Set(Array.from(communities)).size,
    ground: `${areas}${drawEdges(graph, points)}${placed.names}`,
    isLabeled: placed.names !== '',
    points: placed.points,
    draw: placed.draw,
  };
}

/**
 * Draws each community as an outlined area around its nodes. A disk in the outline color is drawn around each node
 * first. Slightly smaller, pale disks are then drawn on top, which leaves only the outline visible.
 */
function drawCommunities(
  communities: ArrayLike<number> | null,
  points: readonly string[],
  radius: number,
): string {
  if (communities === null) return '';
  const dots = new Map<number, string>();
  for (const [node, point] of points.entries()) {
    const community = communities[node];
    dots.set(community, `${dots.get(community) ?? ''}M${point}h.01`);
  }
  let text = '<g fill="none" stroke-linecap="round">';
  for (const [community, path] of [...dots].sort(([a], [b]) => a - b)) {
    const { outline, area } = communityColors(community);
    text += `<path d="${path}" stroke="${hex(outline)}" stroke-width="${round(2 * radius)}"/>`;
    text += `<path d="${path}" stroke="${hex(area)}" stroke-width="${round(2 * radius - 2)}"/>`;
  }
  return `${text}</g>`;
}

/** Draws all edges as one path. With more edges, lines are thinner and paler. */
function drawEdges(graph: Graph, points: readonly string[]): string {
  const { nodeCount, edgeCount, offsets, neighbors } = graph;
  let path = '';
  for (let node = 0; node < nodeCount; node++) {
    for (let slot = offsets[node]; slot < offsets[node + 1]; slot++) {
      if (neighbors[slot] > node) path += `M${points[node]}L${points[neighbors[slot]]}`;
    }
  }
  if (path === '') return '';
  const opacity = Math.min(0.5, 16 / Math.sqrt(edgeCount));
  const width = edgeCount <= 500 ? 1 : 0.6;
  return `<path d="${path}" fill="none" stroke="#707a80" stroke-width="${width}" stroke-opacity="${round(opacity)}"/>`;
}
