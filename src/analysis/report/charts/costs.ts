import { axisX, axisY, dot, gridX, gridY, ruleX, text } from '@observablehq/plot';
import type { ComparedGraph, ComparedRow } from '../../compare/index.ts';
import { residueOf } from '../../compare/summarize.ts';
import { type Canvas, drawPlot, textWidth, widthOf, withEnds, wrapName } from './canvas.ts';

/** A row of the comparison as a point: its messages per node, and its rounds or the share of nodes that it reaches. */
interface Point {
  readonly place: string;
  readonly name: string;
  readonly messages: number;
  readonly value: number;
  readonly low: number;
  readonly high: number;
}

const SIZE = 11;
const LINE = 17;
const HEIGHT = 250;
const BOTTOM = 36;
/** Maximum width of the names, in pixels. */
const NAMES = 330;

/**
 * Returns the points of a table; fewer than two if there is nothing to choose from. Rounds are compared, or the nodes
 * reached (in %) if nodes can lose interest.
 */
export function costsOf(
  { rows, conditions }: ComparedGraph,
  isReach: boolean,
  rowName: (row: ComparedRow) => string,
): Point[] {
  const { nodes } = conditions;
  const known = rows.flatMap((row) => {
    const { messages, meanRounds, interval } = row;
    const result = isReach
      ? reachedOf(row)
      : meanRounds === null
        ? null
        : withEnds(meanRounds, interval);
    if (messages === null || nodes === null || result === null) return [];
    return [{ name: rowName(row), messages: messages / nodes, ...result }];
  });
  return known
    .sort((a, b) => a.messages - b.messages)
    .map((point, index) => ({ ...point, place: `${index + 1}` }));
}

function reachedOf(row: ComparedRow) {
  const residue = residueOf(row);
  if (residue === null) return null;
  const { low, high } = row.rumor?.interval ?? { low: residue, high: residue };
  const reached = (missed: number) => 100 * (1 - missed);
  return { value: reached(residue), low: reached(high), high: reached(low) };
}

/** Draws rounds, or nodes reached, against messages. Points have numbers, which a list explains. */
export function drawCosts(
  canvas: Canvas,
  points: readonly Point[],
  isReach: boolean,
): SVGSVGElement {
  const { isNarrow, palette } = canvas;
  const names = points.map(({ place, name }) => `${place}  ${name}`);
  const room = isNarrow ? widthOf(canvas) - 16 : NAMES;
  const lines = names.map((name) => wrapName(name, SIZE, room, 1)[0]);
  const list = lines.length * LINE;
  const right = isNarrow ? 12 : Math.max(...lines.map((line) => textWidth(line, SIZE))) + 36;
  const still = { tickSize: 0, fill: palette.quiet, labelArrow: 'none' } as const;
  const place = (index: number) => index * LINE;
  return drawPlot(canvas, {
    height: isNarrow ? HEIGHT + list + 8 : Math.max(HEIGHT, list + BOTTOM + 30),
    ...{ marginLeft: 38, marginRight: right, marginTop: 28 },
    marginBottom: BOTTOM + (isNarrow ? list + 8 : 0),
    x: { domain: [0, Math.max(...points.map(({ messages }) => messages)) * 1.08] },
    y: { domain: isReach ? [0, 104] : [0, Math.max(...points.map(({ high }) => high)) * 1.04] },
    marks: [
      gridX({ stroke: palette.line, strokeOpacity: 1 }),
      gridY({ ticks: 5, stroke: palette.line, strokeOpacity: 1 }),
      axisX({
        label: 'messages per node',
        labelAnchor: 'center',
        labelOffset: BOTTOM - 4,
        ...still,
      }),
      axisY({
        ticks: 5,
        label: isReach ? 'nodes reached (%)' : 'rounds',
        labelAnchor: 'top',
        ...still,
      }),
      ruleX(points, { x: 'messages', y1: 'low', y2: 'high', stroke: palette.quiet }),
      dot(points, {
        ...{ x: 'messages', y: 'value', r: 7.5 },
        ...{ fill: palette.ground, stroke: palette.nothing, strokeWidth: 1.5 },
      }),
      text(points, { x: 'messages', y: 'value', text: 'place', fill: palette.ink, fontSize: 9 }),
      ...lines.map((line, index) =>
        text([line], {
          frameAnchor: isNarrow ? 'bottom-left' : 'top-right',
          textAnchor: 'start',
          dx: isNarrow ? -34 : 18,
          dy: isNarrow ? BOTTOM + 16 + place(index) : 4 + place(index),
          ...{ fill: palette.ink, fontSize: SIZE },
        }),
      ),
    ],
  });
}
