import type { Knowledge } from '../../../model/strategies/index.ts';
import type { Canvas } from './canvas.ts';
import { knowledgeColor } from './palette.ts';

const SVG = 'http://www.w3.org/2000/svg';
const ORDER: readonly (Knowledge | null)[] = ['nothing', 'its neighbors', 'the whole graph', null];

interface Knowing {
  readonly knows: Knowledge | null;
}

/** Returns the levels of graph knowledge that the given rows require, from least to most. */
export function listKnowledgeKinds(rows: readonly Knowing[]): (Knowledge | null)[] {
  return ORDER.filter((kind) => rows.some(({ knows }) => knows === kind));
}

/** Checks whether a figure needs a legend, because its rows require different levels of graph knowledge. */
export function hasKnowledgeKey(rows: readonly Knowing[]): boolean {
  return listKnowledgeKinds(rows).length > 1;
}

/**
 * Adds a legend in the top left corner with the color of each level of graph knowledge. Adds nothing if all rows have
 * the same level.
 */
export function addKnowledgeKey(
  svg: SVGSVGElement,
  { document, palette }: Canvas,
  rows: readonly Knowing[],
): SVGSVGElement {
  if (!hasKnowledgeKey(rows)) return svg;
  const part = (text: string, attributes: Readonly<Record<string, string>>) => {
    const element = document.createElementNS(SVG, 'tspan');
    for (const [name, value] of Object.entries(attributes)) element.setAttribute(name, value);
    element.textContent = text;
    return element;
  };
  const line = document.createElementNS(SVG, 'text');
  for (const [name, value] of Object.entries({ x: '2', y: '17', 'text-anchor': 'start' })) {
    line.setAttribute(name, value);
  }
  const quiet = { fill: palette.quiet, 'font-size': '11' };
  line.append(part('A node must know ', quiet));
  for (const kind of listKnowledgeKinds(rows)) {
    line.append(
      part('\u2022\u00a0', { fill: knowledgeColor(kind, palette), 'font-size': '18' }),
      part(`${kind ?? 'unknown'}\u2002\u2002`, quiet),
    );
  }
  svg.append(line);
  return svg;
}
