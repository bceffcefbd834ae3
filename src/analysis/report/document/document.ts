import { readFile } from 'node:fs/promises';
import { parseHTML } from 'linkedom';
import type { Spelling } from '../../../base/errors/index.ts';
import { resolveProgramFile } from '../../../base/runtime/index.ts';
import { type Comparison, splitByKind } from '../../compare/index.ts';
import { LIGHT_DARK } from '../charts/palette.ts';
import { type FigureData, partsWithFigures } from '../figures.ts';
import { formatReportTitle, renderContent } from './content.ts';
import { type Html, html } from './html.ts';
import { createPolicy } from './policy.ts';

/** Data that a report shows in addition to the comparison. */
export interface ReportData extends FigureData {
  /** The command line that reproduces the report. */
  readonly command: string;
  readonly spell: Spelling;
}

/** Returns a comparison as one self-contained HTML document. `comparison` is null if all runs were late. */
export async function reportText(
  comparison: Comparison | null,
  reported: ReportData,
): Promise<string> {
  const { document } = parseHTML('<html></html>');
  const parts = partsWithFigures(comparison, reported, reported.spell);
  const content = renderContent(parts, reported, document);
  return renderDocument(formatReportTitle(...splitByKind(comparison)), content);
}

const FONTS = { 400: 'inter-latin-400.woff2', 600: 'inter-latin-600.woff2' } as const;

/** Returns a self-contained HTML document. */
async function renderDocument(title: string, content: Html): Promise<string> {
  const read = (path: string) =>
    readFile(resolveProgramFile(`src/analysis/report/document/${path}`), 'utf8');
  const fonts = await Promise.all(Object.entries(FONTS).map(fontFace));
  const style = [...fonts, colors(), await read('page.css')].join('\n');
  const script = await read('page.js');
  return html`<!doctype html>
<html lang="en">
<head>
<meta charset="utf-8">
<meta name="generator" content="Gossip">
<meta http-equiv="Content-Security-Policy" content="${{ html: createPolicy(script, style) }}">
<meta name="viewport" content="width=device-width, initial-scale=1">
<title>${title}</title>
<style>${{ html: style }}</style>
</head>
<body>
${content}
<script type="module">${{ html: script }}</script>
</body>
</html>
`.html;
}

async function fontFace([weight, file]: [string, string]): Promise<string> {
  const data = await readFile(resolveProgramFile(`src/simulator/pictures/font/${file}`), 'base64');
  return `@font-face { font-family: Inter; font-weight: ${weight}; src: url(data:font/woff2;base64,${data}) }`;
}

/** Returns CSS variables with the light and dark colors of figures. */
function colors(): string {
  const lines = Object.entries(LIGHT_DARK).map(([name, color]) => `--${name}: ${color};`);
  return `:root { ${lines.join(' ')} }`;
}
