import { readFile } from 'node:fs/promises';
import { isDeepStrictEqual } from 'node:util';
import { parseHTML } from 'linkedom';
import type { Spelling } from '../../../base/errors/index.ts';
import { resolveProgramFile } from '../../../base/runtime/index.ts';
import { captionText } from '../../answer/caption.ts';
import { latexCaption, latexNotes } from '../../answer/latex.ts';
import { MARK_LINES } from '../../answer/mark.ts';
import { markdownText } from '../../answer/markdown.ts';
import type { Comparison } from '../../compare/index.ts';
import { POINTS, svgText } from '../charts/canvas.ts';
import type { Figure } from '../charts/figure.ts';
import { liveFigures } from '../charts/live.ts';
import { PAPER } from '../charts/palette.ts';
import { type FigureData, partsWithFigures } from '../figures.ts';

/** File name suffixes for figures that are one column (88 mm) and two columns (180 mm) wide. */
const NARROW = '1-column';
const WIDE = '2-columns';

/**
 * Renders figures for a paper as SVG and PDF, and their captions as LaTeX and Markdown.
 *
 * @param comparison null if all runs were late (a host fell behind its clock)
 * @param isAll whether to render every figure in both widths, instead of only the main figures at two-column width
 * @returns the content of each file, by its name
 */
export async function renderFigures(
  comparison: Comparison | null,
  figureData: FigureData,
  spell: Spelling,
  isAll = false,
): Promise<Map<string, string | Buffer>> {
  const figures = partsWithFigures(comparison, figureData, spell).flatMap(
    ({ figures: { answers, overviews, rankings, main } }) =>
      isAll ? [...answers, ...overviews, ...rankings.flat()] : main,
  );
  if (figureData.live) figures.unshift(...liveFigures(figureData.live));
  const font = await readFile(
    resolveProgramFile('src/simulator/pictures/font/inter-latin-400.woff'),
  );
  const contents = new Map<string, string | Buffer>();
  for (const figure of figures) {
    for (const isNarrow of isAll ? [true, false] : [false]) {
      const files = await renderFigureFiles(figure, isNarrow, font);
      for (const [kind, content] of Object.entries(files))
        contents.set(`${figure.name}-${isNarrow ? NARROW : WIDE}.${kind}`, content);
    }
  }
  const noted = figures.map((figure) => withSetting(figure, figures));
  const latex = [LATEX_REQUIREMENTS, ...noted.map(latexFigure)].join('\n');
  contents.set('captions.tex', MARK_LINES.latex + latex);
  contents.set('captions.md', MARK_LINES.markdown + noted.map(markdownFigure).join('\n'));
  return contents;
}

const LATEX_REQUIREMENTS = '% Needs \\usepackage{graphicx}, and this folder in \\graphicspath.\n';

/** Adds the settings to the notes of a figure, or a reference to the first figure that has the same. */
function withSetting(figure: Figure, all: readonly Figure[]): Figure {
  const first = all.find(({ setting }) => isDeepStrictEqual(setting, figure.setting))!;
  const setting = first === figure ? figure.setting : [`All settings are as in "${first.title}".`];
  return { ...figure, notes: [...figure.notes, ...setting] };
}

function latexFigure(figure: Figure): string {
  return String.raw`\begin{figure*}
  \centering
  \includegraphics[width=\linewidth,height=0.7\textheight,keepaspectratio]{${figure.name}-${WIDE}.pdf}
  ${latexCaption(figure)}
  \label{fig:${figure.name}}
${latexNotes(figure.notes).join('\n')}
\end{figure*}
`;
}

function markdownFigure(figure: Figure): string {
  const title = markdownText(figure.title);
  const paragraphs = [
    `![${title}](${figure.name}-${WIDE}.svg)`,
    `**${title}.** ${markdownText(captionText(figure))}`,
    `*Notes.* ${markdownText(figure.notes.join(' '))}`,
  ];
  return `${paragraphs.join('\n\n')}\n`;
}

async function renderFigureFiles({ title, draw }: Figure, isNarrow: boolean, font: Buffer) {
  // Imported lazily: the PDF module is slow to load, and reports do not need it.
  const { svgToPdfBuffer } = await import('./pdf.ts');
  const { document } = parseHTML('<html></html>');
  const drawn = draw({ document, palette: PAPER, isNarrow });
  const [width, height] = ['width', 'height'].map((name) => Number(drawn.getAttribute(name)));
  const text = svgText(drawn);
  drawn.setAttribute('data-generator', 'Gossip');
  drawn.setAttribute('width', `${width * POINTS}pt`);
  drawn.setAttribute('height', `${height * POINTS}pt`);
  const style = document.createElement('style');
  const data = font.toString('base64');
  style.textContent = `@font-face { font-family: Inter; src: url(data:font/woff;base64,${data}) }`;
  drawn.prepend(style);
  return {
    svg: `${svgText(drawn)}\n`,
    pdf: await svgToPdfBuffer(text, { width, height, title }, font),
  };
}
