import { readFile } from 'node:fs/promises';
import { createRequire } from 'node:module';
import { initWasm, Resvg } from '@resvg/resvg-wasm';
import { resolveProgramFile } from '../../base/runtime/index.ts';

/** Renders SVG. */
export interface Renderer {
  /** Returns the RGBA pixels in row-major order, with premultiplied alpha. */
  pixels(svg: string): Uint8Array;
  /** Returns a PNG file, `zoom` times as large as the SVG. */
  png(svg: string, zoom: number): Uint8Array;
}

/** The font for all text. It is bundled, so that pictures do not depend on the machine's fonts. */
export const FONT = 'Inter';

/** Matches the characters that the small Latin font may lack. */
const NOT_LATIN = /[^\n -\u00ff…]/;

let opened: Promise<Renderer> | null = null;

/** Returns the renderer, which is loaded once. */
export function openRenderer(): Promise<Renderer> {
  opened ??= open();
  return opened;
}

/**
 * Composites a partially transparent picture over an opaque background. The arguments and the result are in the format
 * of `Renderer.pixels`.
 */
export function compositeOver(background: Uint8Array, picture: Uint8Array): Uint8Array {
  const result = background.slice();
  for (let i = 0; i < background.length; i += 4) {
    // Most pixels are transparent.
    if (picture[i + 3] === 0) continue;
    const clear = 255 - picture[i + 3];
    for (let part = i; part < i + 3; part++) {
      result[part] = picture[part] + Math.round((background[part] * clear) / 255);
    }
    result[i + 3] = 255;
  }
  return result;
}

async function open(): Promise<Renderer> {
  const { resolve } = createRequire(import.meta.url);
  const readFont = (name: string) =>
    readFile(resolveProgramFile(`src/simulator/pictures/font/${name}-400.woff2`));
  const [program, latin, ...allScripts] = await Promise.all([
    readFile(resolve('@resvg/resvg-wasm/index_bg.wasm')),
    readFont('inter-latin'),
    readFont('inter'),
    // The fallback for the scripts that Inter lacks.
    readFont('unifont'),
  ]);
  await initWasm(program);
  // WebAssembly memory is not garbage-collected, so it is freed explicitly.
  function rendered<T>(svg: string, zoom: number, take: (image: Image) => T): T {
    // Fonts are unpacked for each picture, which takes too long to always pass the large ones.
    const fontBuffers = NOT_LATIN.test(svg) ? allScripts : [latin];
    const resvg = new Resvg(svg, {
      font: { fontBuffers, defaultFontFamily: FONT },
      fitTo: { mode: 'zoom', value: zoom },
    });
    const image = resvg.render();
    const result = take(image);
    image.free();
    resvg.free();
    return result;
  }
  return {
    pixels: (svg) => rendered(svg, 1, (image) => image.pixels),
    png: (svg, zoom) => rendered(svg, zoom, (image) => image.asPng()),
  };
}

type Image = ReturnType<InstanceType<typeof Resvg>['render']>;
