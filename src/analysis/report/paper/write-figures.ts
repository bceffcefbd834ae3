import { mkdir, readFile, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { parseHTML } from 'linkedom';
import { ownFile } from '../../../base/runtime/index.ts';
import { directoryError, writeWhole } from '../../../simulation/storage/index.ts';
import type { Comparison } from '../../compare/index.ts';
import { type Figure, POINTS, svgText } from '../charts/canvas.ts';
import { PAPER } from '../charts/palette.ts';
import { type FigureData, figuresOf } from '../figures.ts';

/** File name endings for the widths of one column (88 mm) and two columns (180 mm) of a paper. */
const WIDTHS = [
  { isNarrow: true, ending: '1-column' },
  { isNarrow: false, ending: '2-columns' },
] as const;

/**
 * Writes each figure of a comparison for a paper, as SVG and PDF in two widths. Creates the folder if it is missing.
 *
 * @returns the names of the files
 * @throws GossipError if the files cannot be written
 */
export async function writeFigures(
  comparison: Comparison,
  figureData: FigureData,
  directory: string,
): Promise<string[]> {
  await mkdir(directory, { recursive: true }).catch((error) => {
    throw directoryError(error, 'write', directory);
  });
  const { answers, series, graphs } = figuresOf(comparison, figureData);
  const font = await readFile(ownFile('src/simulation/pictures/font/inter-latin-400.woff'));
  const names: string[] = [];
  for (const figure of [answers, ...series, ...graphs].flat()) {
    for (const { isNarrow, ending } of WIDTHS) {
      const { svg, pdf } = await filesOf(figure, isNarrow, font);
      for (const [kind, content] of Object.entries({ svg, pdf })) {
        const name = `${figure.name}-${ending}.${kind}`;
        await writeWhole(join(directory, name), (path) => writeFile(path, content));
        names.push(name);
      }
    }
  }
  return names;
}

async function filesOf({ title, draw }: Figure, isNarrow: boolean, font: Buffer) {
  // This module loads slowly, and reports do not need it.
  const { pdfOf } = await import('./pdf.ts');
  const { document } = parseHTML('<html></html>');
  const drawn = draw({ document, palette: PAPER, isNarrow });
  const [width, height] = ['width', 'height'].map((name) => Number(drawn.getAttribute(name)));
  const text = svgText(drawn);
  drawn.setAttribute('width', `${width * POINTS}pt`);
  drawn.setAttribute('height', `${height * POINTS}pt`);
  const style = document.createElement('style');
  const data = font.toString('base64');
  style.textContent = `@font-face { font-family: Inter; src: url(data:font/woff;base64,${data}) }`;
  drawn.prepend(style);
  return { svg: `${svgText(drawn)}\n`, pdf: await pdfOf(text, { width, height, title }, font) };
}
