/// <reference path="./gifenc.d.ts" />
import { setImmediate } from 'node:timers/promises';
import gifenc from 'gifenc';
import { COMMUNITY_COLORS, type Color, communityColors, RING, valueColor } from './colors.ts';
import { formatFrameTitle, listFrames, valuesAt } from './film.ts';
import { type Drawing, FRAME, frameSvg } from './frame.ts';
import { compositeOver, type Renderer } from './render.ts';

const { GIFEncoder, applyPalette, quantize } = gifenc;

/**
 * A GIF palette has 256 entries, of which `VALUE_COLORS` are reserved for the colors of node values. `SAME` is the
 * index of the last entry. That entry is transparent, and marks pixels that are unchanged from the previous frame.
 */
const VALUE_COLORS = 96;
const SAME = 255;

/**
 * Draws an animated GIF of a run.
 *
 * @param background the background pixels. They are rendered once for all runs, because drawing the edges takes most of
 * the time.
 * @param values the values of all nodes for each round, starting at round 0
 * @param signal checked between frames; if it has been aborted, its reason is thrown
 */
export async function drawGif(
  renderer: Renderer,
  background: Uint8Array,
  drawing: Drawing,
  values: readonly Float64Array[],
  signal: AbortSignal,
): Promise<Uint8Array> {
  const { width, height } = FRAME;
  const rounds = values.length - 1;
  const encoder = GIFEncoder();
  let palette: Color[] = [];
  let before: Uint32Array | null = null;
  for (const { at, milliseconds } of listFrames(rounds)) {
    const svg = frameSvg(drawing, valuesAt(values, at), formatFrameTitle(at, rounds));
    const pixels = compositeOver(background, renderer.pixels(svg));
    if (before === null) palette = createPalette(pixels);
    const index = applyPalette(pixels, palette.slice(0, SAME));
    const now = new Uint32Array(pixels.buffer);
    if (before !== null) maskUnchangedPixels(index, before, now);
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
 * Builds the palette for all frames. It contains the exact colors for node values and communities. The remaining
 * entries are chosen by quantizing `pixels`, to cover anti-aliased and other blended pixels.
 */
function createPalette(pixels: Uint8Array): Color[] {
  const palette: Color[] = [[255, 255, 255], RING];
  for (let value = 0; value < VALUE_COLORS; value++) {
    palette.push(valueColor(value / (VALUE_COLORS - 1)));
  }
  for (let community = 0; community < COMMUNITY_COLORS; community++) {
    const { outline, area } = communityColors(community);
    palette.push(outline, area);
  }
  palette.push(...quantize(pixels, SAME - palette.length));
  while (palette.length <= SAME) palette.push([0, 0, 0]);
  return palette;
}

function maskUnchangedPixels(index: Uint8Array, before: Uint32Array, now: Uint32Array): void {
  for (let pixel = 0; pixel < now.length; pixel++) {
    if (now[pixel] === before[pixel]) index[pixel] = SAME;
  }
}
