/// <reference path="./gifenc.d.ts" />
import { setImmediate } from 'node:timers/promises';
import gifenc from 'gifenc';
import {
  COMMUNITY_COLORS,
  type Color,
  communityColors,
  LIGHT_NODE_COLORS,
  mix,
  shadeColor,
} from './colors.ts';
import { chosenRounds, FRAMES_BETWEEN, listFrames } from './film.ts';
import { type Drawing, FRAME, frameSvg } from './frame.ts';
import { compositeOver, type Renderer } from './render.ts';

const { GIFEncoder, quantize } = gifenc;

/**
 * A GIF palette has 256 entries, of which `SHADES` are reserved for the color scale. `SAME` is the
 * index of the last entry. That entry is transparent, and marks pixels that are unchanged from the previous frame.
 */
const SHADES = 64;
const SAME = 255;

/**
 * Draws an animated GIF of a run.
 *
 * @param background the background pixels. They are rendered once for all runs, because drawing the edges takes most of
 * the time.
 * @param signal checked between frames; if it has been aborted, its reason is thrown
 */
export async function drawGif(
  renderer: Renderer,
  background: Uint8Array,
  drawing: Drawing,
  signal: AbortSignal,
): Promise<Uint8Array> {
  const { width, height } = FRAME;
  const rounds = drawing.values.length - 1;
  const encoder = GIFEncoder();
  let palette: Color[] = [];
  let before: Uint32Array | null = null;
  const entries = new Map<number, number>();
  for (const { at, milliseconds } of listFrames(rounds)) {
    const pixels = compositeOver(background, renderer.pixels(frameSvg(drawing, at)));
    if (before === null) palette = createPalette(pixels);
    const now = new Uint32Array(pixels.buffer);
    const index = new Uint8Array(now.length).fill(SAME);
    for (let pixel = 0; pixel < now.length; pixel++) {
      const color = now[pixel];
      if (color === before?.[pixel]) continue;
      if (!entries.has(color)) entries.set(color, findNearest(palette, pixels, 4 * pixel));
      index[pixel] = entries.get(color)!;
    }
    encoder.writeFrame(index, width, height, {
      palette: before === null ? palette : undefined,
      delay: milliseconds,
      transparent: before !== null,
      transparentIndex: SAME,
      dispose: 1,
    });
    before = now;
    await setImmediate();
    signal.throwIfAborted();
  }
  encoder.finish();
  return encoder.bytes();
}

/**
 * Builds the palette for all frames. It contains the colors of nodes, their fades, and communities. The remaining
 * entries are chosen by quantizing `pixels`, to cover anti-aliased and other blended pixels.
 */
function createPalette(pixels: Uint8Array): Color[] {
  const { informed, news, uninformed } = LIGHT_NODE_COLORS;
  const white: Color = [255, 255, 255];
  const listShades = (count: number) =>
    chosenRounds(255, count).map((shade) => shadeColor(LIGHT_NODE_COLORS, shade));
  const palette = [white, informed, news, uninformed, ...listShades(SHADES)];
  // The first frame lacks these blends. Those with white are the edges of digits.
  for (const from of [white, informed, uninformed, ...listShades(4)]) {
    for (let step = 1; step <= FRAMES_BETWEEN; step++) {
      const share = step / (FRAMES_BETWEEN + 1);
      palette.push(mix(from, news, share), mix(from, informed, share));
    }
  }
  for (let community = 0; community < COMMUNITY_COLORS; community++) {
    const { outline, area } = communityColors(community);
    palette.push(outline, area);
  }
  palette.push(...quantize(pixels, SAME - palette.length));
  while (palette.length <= SAME) palette.push([0, 0, 0]);
  return palette;
}

/**
 * Returns the palette entry that is nearest to the pixel at a byte offset. gifenc's `applyPalette` rounds colors first,
 * which turns pale shades of the scale gray.
 */
function findNearest(palette: readonly Color[], pixels: Uint8Array, at: number): number {
  let nearest = 0;
  let minDistance = Infinity;
  for (let entry = 0; entry < SAME; entry++) {
    const [red, green, blue] = palette[entry];
    const distance =
      (red - pixels[at]) ** 2 + (green - pixels[at + 1]) ** 2 + (blue - pixels[at + 2]) ** 2;
    if (distance >= minDistance) continue;
    nearest = entry;
    minDistance = distance;
  }
  return nearest;
}
