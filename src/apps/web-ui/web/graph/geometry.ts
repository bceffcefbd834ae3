/** The positions of nodes: x to the right, y down, in any unit. */
export interface NodePositions {
  readonly x: ArrayLike<number>;
  readonly y: ArrayLike<number>;
}

/**
 * A graph with more nodes than this takes seconds to lay out and draw, so it is first shown as a static image with a
 * rough layout.
 */
export const LARGE_GRAPH = 2000;

/** Returns the minimum and maximum coordinate. */
export function computeBounds(coordinates: ArrayLike<number>): [least: number, greatest: number] {
  let min = Number.POSITIVE_INFINITY;
  let max = Number.NEGATIVE_INFINITY;
  for (let node = 0; node < coordinates.length; node++) {
    min = Math.min(min, coordinates[node]);
    max = Math.max(max, coordinates[node]);
  }
  return [min, max];
}

/**
 * Returns the radius of each node, in pixels. The radii are scaled so that all nodes together cover about a twentieth
 * of the picture.
 *
 * @param measure a non-negative value for each node, or null for equal radii. A node's area grows linearly with its
 * value. A node with the value 0 gets a tenth of the largest node's area.
 * @param pixels the area of the picture
 */
export function computeRadii(
  nodes: number,
  measure: ArrayLike<number> | null,
  pixels: number,
): Float32Array {
  const baseRadius = Math.min(14, Math.max(1.5, Math.sqrt(pixels / Math.max(1, nodes)) * 0.13));
  const radii = new Float32Array(nodes).fill(baseRadius);
  if (measure === null) return radii;
  let max = 0;
  for (let node = 0; node < nodes; node++) max = Math.max(max, measure[node]);
  if (max === 0) return radii;
  for (let node = 0; node < nodes; node++) {
    radii[node] = 1.7 * baseRadius * Math.sqrt(0.1 + 0.9 * Math.max(0, measure[node] / max));
  }
  return radii;
}

/** Returns the number of neighbors of each node. */
export function computeDegrees(
  nodes: number,
  edges: { readonly sources: ArrayLike<number>; readonly targets: ArrayLike<number> },
): Uint32Array {
  const degrees = new Uint32Array(nodes);
  for (let edge = 0; edge < edges.sources.length; edge++) {
    degrees[edges.sources[edge]]++;
    degrees[edges.targets[edge]]++;
  }
  return degrees;
}

/** A node in the viewport, in pixels. */
export interface Disc {
  readonly x: number;
  readonly y: number;
  readonly radius: number;
}

/** A point of a drawn graph, in the units of its nodes' coordinates. */
interface GraphPoint {
  readonly x: number;
  readonly y: number;
}

/**
 * Returns the nearest node whose hit radius contains a point, or null if there is none. `reaches` holds the hit radius
 * of each node. Multiplying a radius by `perReach` converts it to graph coordinates.
 */
export function nodeAt(
  { x, y }: GraphPoint,
  places: NodePositions,
  reaches: ArrayLike<number>,
  perReach: number,
): number | null {
  let nearest: number | null = null;
  let minSquaredDistance = Number.POSITIVE_INFINITY;
  for (let node = 0; node < places.x.length; node++) {
    const squaredDistance = (places.x[node] - x) ** 2 + (places.y[node] - y) ** 2;
    if (
      squaredDistance < minSquaredDistance &&
      squaredDistance <= (reaches[node] * perReach) ** 2
    ) {
      nearest = node;
      minSquaredDistance = squaredDistance;
    }
  }
  return nearest;
}

/** The space around a drawn graph, in pixels. */
export const PADDING = 28;
/**
 * The height reserved for the legend below the graph, in pixels. This space is reserved only if space is also reserved
 * for text above the graph.
 */
export const FOOTROOM = 44;

/** Returns the height that the styles reserve for text on top of a graph, in pixels. It depends on the layout. */
export function readHeadroom(element: Element): number {
  return Number.parseFloat(getComputedStyle(element).getPropertyValue('--headroom')) || 0;
}

/**
 * Returns the bounding box to fit into a viewport of `height` pixels. It covers all nodes, plus `headroom` pixels of
 * space above them.
 */
export function computeViewBox({ x, y }: NodePositions, height: number, headroom: number) {
  const [left, right] = computeBounds(x);
  const [top, bottom] = computeBounds(y);
  const above = Math.min(0.4, headroom / Math.max(1, height));
  const below = headroom > 0 ? FOOTROOM / Math.max(1, height) : 0;
  const perShare = (bottom - top) / Math.max(0.2, 1 - above - below);
  const box: { x: [number, number]; y: [number, number] } = {
    x: [left, right],
    // Sigma's y axis points up.
    y: [-bottom - below * perShare, -top + above * perShare],
  };
  return box;
}
