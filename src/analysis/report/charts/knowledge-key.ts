import { KNOWLEDGE_LEVELS, type Knowledge } from '../../../strategies/describe-strategy.ts';
import { type Canvas, textWidth } from './canvas.ts';
import { knowledgeColor } from './palette.ts';

const SVG = 'http://www.w3.org/2000/svg';
const TITLE = 'A node must know ';
const FONT_SIZE = 11;
const LINE_HEIGHT = 16;
/** The width of an entry's dot and of the space after its text, in pixels. */
const ENTRY_PADDING = 20;

interface Knowing {
  readonly knows: Knowledge | null;
}

/** Returns the levels of graph knowledge that the given rows require, from least to most. */
export function listKnowledgeKinds(rows: readonly Knowing[]): (Knowledge | null)[] {
  return [...KNOWLEDGE_LEVELS, null].filter((kind) => rows.some(({ knows }) => knows === kind));
}

/** Returns the entries of the legend by line. There are no lines if all rows require the same knowledge. */
function layOutKey(maxWidth: number, rows: readonly Knowing[]): (Knowledge | null)[][] {
  const kinds = listKnowledgeKinds(rows);
  if (kinds.length < 2) return [];
  const lines: (Knowledge | null)[][] = [[]];
  let used = textWidth(TITLE, FONT_SIZE);
  for (const kind of kinds) {
    const width = ENTRY_PADDING + textWidth(kind ?? 'unknown', FONT_SIZE);
    if (used + width > maxWidth) {
      lines.push([]);
      used = 0;
    }
    lines.at(-1)!.push(kind);
    used += width;
  }
  return lines;
}

/** Returns the height of the legend in pixels, or 0 if a figure of these rows needs none. */
export function knowledgeKeyHeight(maxWidth: number, rows: readonly Knowing[]): number {
  return LINE_HEIGHT * layOutKey(maxWidth, rows).length;
}

/**
 * Adds a legend in the top left corner with the color of each level of graph knowledge. Adds nothing if all rows have
 * the same level.
 */
export function addKnowledgeKey(
  svg: SVGSVGElement,
  canvas: Canvas,
  maxWidth: number,
  rows: readonly Knowing[],
): SVGSVGElement {
  const { document, palette } = canvas;
  const part = (text: string, attributes: Readonly<Record<string, string>>) => {
    const element = document.createElementNS(SVG, 'tspan');
    for (const [name, value] of Object.entries(attributes)) element.setAttribute(name, value);
    element.textContent = text;
    return element;
  };
  const quiet = { fill: palette.quiet, 'font-size': `${FONT_SIZE}` };
  for (const [index, kinds] of layOutKey(maxWidth, rows).entries()) {
    const line = document.createElementNS(SVG, 'text');
    const place = { x: '2', y: `${17 + index * LINE_HEIGHT}`, 'text-anchor': 'start' };
    for (const [name, value] of Object.entries(place)) line.setAttribute(name, value);
    if (index === 0) line.append(part(TITLE, quiet));
    for (const kind of kinds) {
      line.append(
        part('\u2022\u00a0', { fill: knowledgeColor(kind, palette), 'font-size': '18' }),
        part(`${kind ?? 'unknown'}\u2002\u2002`, quiet),
      );
    }
    svg.append(line);
  }
  return svg;
}
