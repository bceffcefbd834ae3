import { communityColors } from '../../../../simulator/pictures/colors.ts';
import { computeBounds, type NodePositions } from './geometry.ts';

/** An image of the community areas, and the rectangle that the image covers in graph coordinates. */
export interface Hulls {
  readonly image: HTMLCanvasElement;
  readonly left: number;
  readonly top: number;
  readonly width: number;
  readonly height: number;
}

/** The maximum size of the image, in pixels. It is scaled up with smoothing, which gives the areas soft borders. */
const IMAGE_SIZE = 320;
/** The minimum and maximum radius of the colored area around a single node, in image pixels. */
const REACH = { least: 7, most: 44 };
const AREA_OPACITY = 0.13;
const BORDER_OPACITY = 0.3;

/**
 * Draws the area in which each community is dense. Each node adds density to the pixels around it, and each pixel is
 * assigned to the community with the highest density. Unlike convex hulls, the areas do not overlap.
 */
export function drawHulls({ x, y }: NodePositions, communities: ArrayLike<number>): Hulls {
  const nodes = x.length;
  const [left, right] = computeBounds(x);
  const [top, bottom] = computeBounds(y);
  const extent = Math.max(right - left, bottom - top) || 1;
  const reach = Math.round(
    Math.min(REACH.most, Math.max(REACH.least, (0.9 * IMAGE_SIZE) / Math.sqrt(Math.max(1, nodes)))),
  );
  const scale = (IMAGE_SIZE - 2 * reach - 2) / extent;
  const width = Math.ceil((right - left) * scale) + 2 * reach + 2;
  const height = Math.ceil((bottom - top) * scale) + 2 * reach + 2;
  const greatest = new Float32Array(width * height);
  const owner = new Uint32Array(width * height);
  const kernel = createKernel(reach);
  for (const [community, members] of groupByCommunity(communities).entries()) {
    const density = new Float32Array(width * height);
    for (const node of members ?? []) {
      const column = Math.round((x[node] - left) * scale) + 1;
      const row = Math.round((y[node] - top) * scale) + 1;
      for (let at = 0; at < kernel.length; at++) {
        const down = Math.floor(at / (2 * reach + 1));
        density[(row + down) * width + column + (at % (2 * reach + 1))] += kernel[at];
      }
    }
    for (let pixel = 0; pixel < density.length; pixel++) {
      if (density[pixel] <= greatest[pixel]) continue;
      greatest[pixel] = density[pixel];
      owner[pixel] = community;
    }
  }
  const image = document.createElement('canvas');
  Object.assign(image, { width, height });
  const context = image.getContext('2d')!;
  const pixels = context.createImageData(width, height);
  for (let pixel = 0; pixel < greatest.length; pixel++) {
    const inside = smoothstep((greatest[pixel] - 0.3) / 0.2);
    const border = inside * (1 - smoothstep((greatest[pixel] - 0.5) / 0.25));
    pixels.data.set(communityColors(owner[pixel]).outline, 4 * pixel);
    pixels.data[4 * pixel + 3] =
      255 * (inside * AREA_OPACITY + border * (BORDER_OPACITY - AREA_OPACITY));
  }
  context.putImageData(pixels, 0, 0);
  const margin = (reach + 1) / scale;
  return {
    image,
    left: left - margin,
    top: top - margin,
    width: width / scale,
    height: height / scale,
  };
}

/**
 * Returns the density kernel: the weight that a node adds to each pixel around it. The weight falls from 1 at the
 * node's position to 0 at distance `reach`.
 */
function createKernel(reach: number): Float32Array {
  const size = 2 * reach + 1;
  return Float32Array.from({ length: size * size }, (_, at) => {
    const away = Math.hypot((at % size) - reach, Math.floor(at / size) - reach) / reach;
    return Math.max(0, 1 - away * away) ** 2;
  });
}

function groupByCommunity(communities: ArrayLike<number>): number[][] {
  const members: number[][] = [];
  for (let node = 0; node < communities.length; node++) {
    members[communities[node]] ??= [];
    members[communities[node]].push(node);
  }
  return members;
}

function smoothstep(share: number): number {
  const part = Math.min(1, Math.max(0, share));
  return part * part * (3 - 2 * part);
}
