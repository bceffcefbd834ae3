import type { GraphPicture } from '../../../../base/gen/gossip/v1/simulation_pb.ts';
import type { Color } from '../../../../simulator/pictures/colors.ts';
import { edgeOpacity, type GraphTheme, nodeColor } from './colors.ts';
import { computeRadii, computeViewBox, PADDING } from './geometry.ts';
import { JUST_NOW, type Paint } from './paint.ts';

/** The pixels of an image, with four bytes per pixel. */
type Pixels = Pick<ImageData, 'width' | 'height' | 'data'>;

/**
 * Draws a static image of a graph, which is shown while WebGL starts. The graph appears at the same position at which
 * WebGL will draw it. The function writes pixels directly, because drawing thousands of canvas paths takes many times
 * longer without a GPU.
 *
 * @param headroom the height reserved for text above the graph, in pixels
 */
export function drawStill(
  image: Pixels,
  picture: Pick<GraphPicture, 'x' | 'y' | 'sources' | 'targets'>,
  paint: Paint,
  theme: GraphTheme,
  headroom: number,
): void {
  const { width, height, data } = image;
  const box = computeViewBox(picture, height, headroom);
  const scale = Math.min(
    Math.max(0, width - 2 * PADDING) / (box.x[1] - box.x[0]),
    Math.max(0, height - 2 * PADDING) / (box.y[1] - box.y[0]),
  );
  const x = picture.x.map((at) => width / 2 + scale * (at - (box.x[0] + box.x[1]) / 2));
  const y = picture.y.map((at) => height / 2 + scale * (at + (box.y[0] + box.y[1]) / 2));

  const { sources, targets } = picture;
  const crossings = new Uint16Array(width * height);
  for (let edge = 0; edge < sources.length; edge++) {
    const from = sources[edge];
    const to = targets[edge];
    addLine(crossings, width, x[from], y[from], x[to], y[to]);
  }
  const clear = 1 - edgeOpacity(sources.length);
  const shades = Uint8Array.from({ length: 4 * 256 }, (_, at) =>
    at % 4 === 3 ? 255 * (1 - clear ** (at >> 2)) : theme.line[at % 4],
  );
  const words = new Uint32Array(data.buffer);
  const shadeWords = new Uint32Array(shades.buffer);
  for (let at = 0; at < words.length; at++) words[at] = shadeWords[Math.min(255, crossings[at])];

  const [radius] = computeRadii(x.length, null, width * height);
  // Draw the few nodes that have just received the final value after all other nodes, and enlarge them, so that they
  // are not covered.
  for (const isNews of [false, true]) {
    for (let node = 0; node < x.length; node++) {
      if ((paint.held[node] === JUST_NOW) !== isNews) continue;
      const color = nodeColor(theme.nodes, paint, node);
      addDisc(image, x[node], y[node], isNews ? 1.5 * radius : radius, color);
    }
  }
}

function addLine(
  counts: Uint16Array,
  width: number,
  x: number,
  y: number,
  toX: number,
  toY: number,
) {
  const steps = Math.ceil(Math.max(Math.abs(toX - x), Math.abs(toY - y)));
  const right = (toX - x) / steps;
  const down = (toY - y) / steps;
  for (let step = 0; step < steps; step++) {
    counts[((y + step * down) | 0) * width + ((x + step * right) | 0)]++;
  }
}

function addDisc({ width, data }: Pixels, x: number, y: number, radius: number, color: Color) {
  for (let row = Math.ceil(y - radius); row <= y + radius; row++) {
    const half = Math.sqrt(radius ** 2 - (row - y) ** 2);
    for (let column = Math.ceil(x - half); column <= x + half; column++) {
      const at = 4 * (row * width + column);
      data[at] = color[0];
      data[at + 1] = color[1];
      data[at + 2] = color[2];
      data[at + 3] = 255;
    }
  }
}
