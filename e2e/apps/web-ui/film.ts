/** Turns screenshots into a GIF. */
/// <reference path="../../../src/simulator/pictures/raster/gifenc.d.ts" />
import gifenc from 'gifenc';
import type { Page } from 'playwright-core';

export interface Frame {
  readonly width: number;
  readonly height: number;
  readonly pixels: Uint8Array;
  /** How long it is shown, in milliseconds. */
  readonly delay: number;
}

/** Decodes a screenshot, with the help of the browser. */
export async function toFrame(page: Page, png: Uint8Array, delay: number): Promise<Frame> {
  const { pixels, ...size } = await page.evaluate(async (png) => {
    const image = await createImageBitmap(new Blob([new Uint8Array(png)]));
    const { width, height } = image;
    const context = new OffscreenCanvas(width, height).getContext('2d')!;
    context.drawImage(image, 0, 0);
    return { width, height, pixels: context.getImageData(0, 0, width, height).data };
  }, new Uint8Array(png));
  return { ...size, delay, pixels: new Uint8Array(pixels) };
}

/** Encodes frames with this many colors of the middle one. The next index means "as in the frame before". */
export function encodeGif(frames: readonly Frame[], colorCount: number): Uint8Array {
  const encoder = gifenc.GIFEncoder();
  const colors = gifenc.quantize(frames[frames.length >> 1].pixels, colorCount);
  const same = colors.length;
  const indexes = frames.map(({ pixels }) => gifenc.applyPalette(pixels, colors));
  for (const [at, index] of indexes.entries()) {
    const changed = index.map((color, pixel) =>
      color === indexes[at - 1]?.[pixel] ? same : color,
    );
    encoder.writeFrame(changed, frames[0].width, frames[0].height, {
      ...(at === 0 && { palette: [...colors, [0, 0, 0]] }),
      delay: frames[at].delay,
      dispose: 1,
      transparent: at > 0,
      transparentIndex: same,
    });
  }
  encoder.finish();
  return encoder.bytes();
}
