import { parseHTML } from 'linkedom';
import type { Answer } from '../../src/analysis/answer/answer.ts';
import type { Comparison } from '../../src/analysis/compare/index.ts';
import { createNames } from '../../src/analysis/compare/questions/names.ts';
import { svgText } from '../../src/analysis/report/charts/canvas.ts';
import { PAPER } from '../../src/analysis/report/charts/palette.ts';
import { drawOverGraphs, drawSpeedUps } from '../../src/analysis/report/charts/speed-ups.ts';
import { answerFigures } from '../../src/analysis/report/figures.ts';
import { spellFlag } from '../../src/simulator/model/notation/to-flags.ts';

/** A comparison as `gossip study --format json` prints it. */
export type Answered = Comparison & { readonly answer: Answer };

const SVG = 'http://www.w3.org/2000/svg';
/** Pixels around what is drawn. */
const MARGIN = 16;
const TITLE = 24;

/** Returns the alternative text of a study's figure. */
export function describeFigure(comparison: Comparison): string {
  const [first] = answerFigures(comparison, spellFlag);
  return `${first?.title ?? `Speed-ups over ${comparison.baseline}`}, with 95 % intervals`;
}

/**
 * Draws a comparison as one SVG file: the figures of its choice and its trend, or else its speed-ups over all graphs for each set
 * of conditions, or on each graph, one below the other. Its white ground keeps it legible on dark pages.
 */
export function studyFigure(comparison: Comparison): string {
  const { document } = parseHTML('<html></html>');
  const canvas = { document, palette: PAPER, isNarrow: false };
  const { series, graphs, baseline } = comparison;
  const names = createNames(comparison);
  const answers = answerFigures(comparison, spellFlag).map(({ draw }) => ({
    title: '',
    drawn: draw(canvas),
  }));
  const figures =
    answers.length > 0
      ? answers
      : series.length > 0
        ? series.map((one) => ({
            title: series.length === 1 ? '' : names.seriesName(one),
            drawn: drawOverGraphs(canvas, comparison, one, names),
          }))
        : graphs.map((graph, index) => ({
            title: graphs.length === 1 ? '' : names.graphName(index),
            drawn: drawSpeedUps(canvas, graph, baseline, names.rowName, graphs),
          }));
  const svg = document.createElementNS(SVG, 'svg') as unknown as SVGSVGElement;
  const ground = add('rect', { rx: 8, fill: PAPER.ground });
  let width = 0;
  let top = MARGIN;
  for (const { title, drawn } of figures) {
    if (title !== '') {
      const font = { 'font-family': 'Inter, system-ui, sans-serif', 'font-size': 13 };
      const place = { x: MARGIN, y: top + 14, 'font-weight': 600, fill: PAPER.ink };
      add('text', { ...place, ...font }).textContent = title;
      top += TITLE;
    }
    drawn.setAttribute('x', `${MARGIN}`);
    drawn.setAttribute('y', `${top}`);
    svg.append(drawn);
    width = Math.max(width, Number(drawn.getAttribute('width')));
    top += Number(drawn.getAttribute('height')) + MARGIN;
  }
  const size = { width: width + 2 * MARGIN, height: top };
  set(ground, size);
  set(svg, { xmlns: SVG, ...size, viewBox: `0 0 ${size.width} ${size.height}` });
  return `${svgText(svg)}\n`;

  function add(name: string, attributes: Readonly<Record<string, string | number>>): Element {
    const element = document.createElementNS(SVG, name) as unknown as Element;
    set(element, attributes);
    svg.append(element);
    return element;
  }
}

function set(element: Element, attributes: Readonly<Record<string, string | number>>): void {
  for (const [name, value] of Object.entries(attributes)) element.setAttribute(name, `${value}`);
}
