import type { GraphPicture } from '../../../../base/gen/gossip/v1/simulation_pb.ts';

/** The states of a node with respect to a rumor. They are indices into `SketchColors.states`. */
export const UNINFORMED = 0;
export const INFORMED = 1;
/** The node has received the rumor since the previous frame. */
export const NEWS = 2;

/** CSS colors of a sketch. */
export interface SketchColors {
  readonly line: string;
  /** The color of edges between nodes that have both received the rumor. */
  readonly informed: string;
  readonly ground: string;
  readonly states: readonly [uninformed: string, informed: string, news: string];
}

/** The part of a GraphPicture that is drawn. */
export type Sketched = Pick<GraphPicture, 'sources' | 'targets' | 'x' | 'y'>;

/** Draws a thumbnail of a graph, without labels. Nodes with more neighbors are drawn larger. */
export function drawSketch(
  context: CanvasRenderingContext2D,
  { sources, targets, x, y }: Sketched,
  states: Uint8Array,
  colors: SketchColors,
  [width, height]: readonly [number, number],
): void {
  const nodes = x.length;
  const size = Math.min(6, Math.max(1.1, 0.14 * Math.sqrt((width * height) / Math.max(1, nodes))));
  const place = createProjection(x, y, width, height, 2 * size + 1);
  const degrees = new Uint32Array(nodes);
  for (const node of sources) degrees[node]++;
  for (const node of targets) degrees[node]++;
  const mean = Math.max(1, (2 * sources.length) / Math.max(1, nodes));

  context.clearRect(0, 0, width, height);
  const isInformed = (edge: number) =>
    states[sources[edge]] !== UNINFORMED && states[targets[edge]] !== UNINFORMED;
  for (const informed of [false, true]) {
    context.beginPath();
    for (let edge = 0; edge < sources.length; edge++) {
      if (isInformed(edge) !== informed) continue;
      context.moveTo(...place(sources[edge]));
      context.lineTo(...place(targets[edge]));
    }
    context.strokeStyle = informed ? colors.informed : colors.line;
    // Fade the edges if there are many, because they would otherwise hide the nodes.
    context.globalAlpha = sources.length < 500 ? 0.5 : 0.25;
    context.lineWidth = Math.min(1, Math.max(0.35, size / 4));
    context.stroke();
  }
  context.globalAlpha = 1;
  context.strokeStyle = colors.ground;
  for (const state of [UNINFORMED, INFORMED, NEWS]) {
    context.fillStyle = colors.states[state];
    for (let node = 0; node < nodes; node++) {
      if (states[node] !== state) continue;
      const [left, top] = place(node);
      const hub = Math.min(2, 0.75 + 0.25 * Math.sqrt(degrees[node] / mean));
      const radius = size * hub * (state === NEWS ? 1.15 : 1);
      context.beginPath();
      context.arc(left, top, radius, 0, 2 * Math.PI);
      context.fill();
      // Outline large nodes, so that they stay distinct where they overlap.
      if (size > 2.5) context.stroke();
    }
  }
}

/** Returns a function that scales positions to fill the picture, without distortion. */
function createProjection(
  x: readonly number[],
  y: readonly number[],
  width: number,
  height: number,
  margin: number,
): (node: number) => [number, number] {
  const [left, right] = range(x);
  const [top, bottom] = range(y);
  const scale = Math.min(
    (width - 2 * margin) / Math.max(1e-9, right - left),
    (height - 2 * margin) / Math.max(1e-9, bottom - top),
  );
  return (node) => [
    width / 2 + (x[node] - (left + right) / 2) * scale,
    height / 2 + (y[node] - (top + bottom) / 2) * scale,
  ];
}

function range(values: readonly number[]): [number, number] {
  let min = Number.POSITIVE_INFINITY;
  let max = Number.NEGATIVE_INFINITY;
  for (const value of values) {
    min = Math.min(min, value);
    max = Math.max(max, value);
  }
  return values.length === 0 ? [0, 1] : [min, max];
}
