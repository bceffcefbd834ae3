/** The positions of nodes: x to the right, y down, in any unit. */
export interface Places {
  readonly x: ArrayLike<number>;
  readonly y: ArrayLike<number>;
}

/**
 * A graph with more nodes than this takes seconds to lay out and draw, so it is first shown as a static image with a
 * rough layout.
 */
export const LARGE_GRAPH = 2000;

/** Returns the minimum and maximum coordinate. */
export function boundsOf(coordinates: ArrayLike<number>): [least: number, greatest: number] {
  let [least, greatest] = [Number.POSITIVE_INFINITY, Number.NEGATIVE_INFINITY];
  for (let node = 0; node < coordinates.length; node++) {
    least = Math.min(least, coordinates[node]);
    greatest = Math.max(greatest, coordinates[node]);
  }
  return [least, greatest];
}

/**
 * Returns the radius of each node, in pixels. If a non-negative measure is given, a node's area grows linearly with it,
 * and a value of 0 gets a tenth of the largest area. Otherwise all radii are equal. Together, the nodes cover about a
 * twentieth of the picture's area, `pixels`.
 */
export function radiiOf(
  nodes: number,
  measure: ArrayLike<number> | null,
  pixels: number,
): Float32Array {
  const usual = Math.min(14, Math.max(1.5, Math.sqrt(pixels / Math.max(1, nodes)) * 0.13));
  const radii = new Float32Array(nodes).fill(usual);
  if (measure === null) return radii;
  let greatest = 0;
  for (let node = 0; node < nodes; node++) greatest = Math.max(greatest, measure[node]);
  if (greatest === 0) return radii;
  for (let node = 0; node < nodes; node++) {
    radii[node] = 1.7 * usual * Math.sqrt(0.1 + 0.9 * Math.max(0, measure[node] / greatest));
  }
  return radii;
}

/** Returns the number of neighbors of each node. */
export function degreesOf(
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

/** A point of a drawn graph, in the units of its nodes' coordinates. */
interface GraphPoint {
  readonly x: number;
  readonly y: number;
}

/**
 * Returns the nearest node whose hit radius contains a point, or null if there is none. `reaches` holds the hit radii,
 * and `perReach` converts them to graph coordinates.
 */
export function nodeAt(
  { x, y }: GraphPoint,
  places: Places,
  reaches: ArrayLike<number>,
  perReach: number,
): number | null {
  let nearest: number | null = null;
  let least = Number.POSITIVE_INFINITY;
  for (let node = 0; node < places.x.length; node++) {
    const away = (places.x[node] - x) ** 2 + (places.y[node] - y) ** 2;
    if (away < least && away <= (reaches[node] * perReach) ** 2) {
      nearest = node;
      least = away;
    }
  }
  return nearest;
}

/** The space around a drawn graph, in pixels. */
export const PADDING = 28;
/** The height reserved for the legend below the graph, in pixels. It applies only if there is also text above the graph. */
const FOOTROOM = 30;

/**
 * Returns the bounding box to fit into a viewport of `height` pixels. It covers all nodes, plus `headroom` pixels of
 * space above them.
 */
export function boxBelow({ x, y }: Places, height: number, headroom: number) {
  const [left, right] = boundsOf(x);
  const [top, bottom] = boundsOf(y);
  const above = Math.min(0.3, headroom / Math.max(1, height));
  const below = headroom > 0 ? FOOTROOM / Math.max(1, height) : 0;
  const perShare = (bottom - top) / Math.max(0.2, 1 - above - below);
  const box: { x: [number, number]; y: [number, number] } = {
    x: [left, right],
    // Sigma's y axis points up.
    y: [-bottom - below * perShare, -top + above * perShare],
  };
  return box;
}
