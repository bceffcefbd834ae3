import type { Graph } from '../../graph/index.ts';
import { communityColors, hex, RING, valueColor } from './colors.ts';
import { bounds, type GraphLayout } from './layout.ts';

/** A rectangle of a picture, in pixels. */
export interface Box {
  readonly left: number;
  readonly top: number;
  readonly width: number;
  readonly height: number;
}

/** The range of values that is mapped to the color scale. */
export interface ColorRange {
  readonly low: number;
  readonly high: number;
}

/**
 * A graph with its node positions, ready to draw. It holds the SVG elements that are the same in every frame of every
 * run on that graph.
 */
export interface Scene {
  /** Communities and edges as SVG elements. They are drawn below the nodes. */
  readonly ground: string;
  /** The number of communities that are drawn with an outline, or null if communities are not shown. */
  readonly communities: number | null;
  /** Returns the nodes as SVG elements in the colors of their values. Nodes with the value `final` have a ring. */
  nodes(values: ArrayLike<number>, scale: ColorRange, final: number | null): string;
}

/** Draws a graph into a box. `communities` holds each node's community, or is null to hide communities. */
export function createScene(
  graph: Graph,
  communities: ArrayLike<number> | null,
  layout: GraphLayout,
  box: Box,
): Scene {
  const { nodeCount } = graph;
  const room = Math.sqrt((box.width * box.height) / nodeCount);
  const radius = Math.min(9, Math.max(2, room * 0.14));
  const outline = communities === null ? 0 : Math.min(3 * radius, room * 0.55);
  const { x, y } = fit(layout, box, Math.max(radius + 1, outline + 1));
  const points = Array.from({ length: nodeCount }, (_, node) => `${x[node]} ${y[node]}`);
  const circles = Array.from(
    { length: nodeCount },
    (_, node) => `<circle cx="${x[node]}" cy="${y[node]}" r="${round(radius)}" fill="`,
  );
  return {
    communities: communities === null ? null : new Set(Array.from(communities)).size,
    ground: `${drawCommunities(communities, points, outline)}${drawEdges(graph, points)}`,
    nodes(values, { low, high }, final) {
      // The values are halved, so that their difference cannot overflow.
      const width = high / 2 - low / 2;
      let others = '';
      let ringed = '';
      for (let node = 0; node < nodeCount; node++) {
        const share = width === 0 ? 0 : (values[node] / 2 - low / 2) / width;
        const circle = `${circles[node]}${hex(valueColor(share))}"/>`;
        if (values[node] === final) ringed += circle;
        else others += circle;
      }
      return `<g stroke="#fff" stroke-width="${round(radius * 0.2)}">${others}</g>
<g stroke="${hex(RING)}" stroke-width="${round(radius * 0.36)}">${ringed}</g>`;
    },
  };
}

/** Scales a layout to fill a box except for a margin. */
function fit(layout: GraphLayout, box: Box, margin: number): { x: number[]; y: number[] } {
  const [left, right] = bounds(layout.x);
  const [top, bottom] = bounds(layout.y);
  const scale = Math.min(
    (box.width - 2 * margin) / (right - left || 1),
    (box.height - 2 * margin) / (bottom - top || 1),
  );
  const [middle, center] = [box.left + box.width / 2, box.top + box.height / 2];
  return {
    x: Array.from(layout.x, (at) => round(middle + (at - (left + right) / 2) * scale)),
    y: Array.from(layout.y, (at) => round(center + (at - (top + bottom) / 2) * scale)),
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

function round(length: number): number {
  return Math.round(length * 100) / 100;
}
