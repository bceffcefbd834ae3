import { existsSync } from 'node:fs';
import { readFile } from 'node:fs/promises';
import { createRequire } from 'node:module';
import { brotliDecompressSync } from 'node:zlib';
import { initWasm, Resvg } from '@resvg/resvg-wasm';
import { resolveProgramFile } from '../../base/runtime/index.ts';

/** Renders SVG. */
export interface Renderer {
  /** Returns the RGBA pixels in row-major order, with premultiplied alpha. */
  pixels(svg: string): Uint8Array;
}

/** The font for all text. It is bundled, so that pictures do not depend on the machine's fonts. */
export const FONT = 'Inter';

/** Where the package has the WebAssembly of resvg. A checkout reads it from node_modules. */
export const PACKED_RESVG = 'src/simulator/pictures/resvg.wasm.br';

/** Matches the characters that the small Latin font may lack. */
const NOT_LATIN = /[^\n -\u00ff…]/;

let opened: Promise<Renderer> | null = null;

/** Returns the renderer, which is loaded once. */
export function openRenderer(): Promise<Renderer> {
  opened ??= open();
  return opened;
}

async function open(): Promise<Renderer> {
  const { resolve } = createRequire(import.meta.url);
  const packed = resolveProgramFile(PACKED_RESVG);
  const readFont = (name: string) =>
    readFile(resolveProgramFile(`src/simulator/pictures/font/${name}-400.woff2`));
  const [program, latin, ...allScripts] = await Promise.all([
    existsSync(packed)
      ? readFile(packed).then(brotliDecompressSync)
      : readFile(resolve('@resvg/resvg-wasm/index_bg.wasm')),
    readFont('inter-latin'),
    readFont('inter'),
    // The fallback for the scripts that Inter lacks.
    readFont('unifont'),
  ]);
  await initWasm(program);
  return {
    pixels(svg) {
      // Fonts are unpacked for each picture, which takes too long to always pass the large ones.
      const fontBuffers = NOT_LATIN.test(svg) ? allScripts : [latin];
      const resvg = new Resvg(svg, { font: { fontBuffers, defaultFontFamily: FONT } });
      const image = resvg.render();
      const { pixels } = image;
      // WebAssembly memory is not garbage-collected.
      image.free();
      resvg.free();
      return pixels;
    },
  };
}
