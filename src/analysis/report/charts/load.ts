import { dot, ruleY } from '@observablehq/plot';
import type { ComparedGraph, ComparedRow } from '../../compare/index.ts';
import { type Canvas, DATUM_COLOR } from './canvas.ts';
import { drawRows } from './row-chart.ts';

/** Draws the exchanges per round of each algorithm's busiest node. Algorithms are ordered by speed. */
export function drawLoad(
  canvas: Canvas,
  { rows }: ComparedGraph,
  rowName: (row: ComparedRow) => string,
): SVGSVGElement {
  const highestLoad = Math.max(...rows.map(({ maxLoad }) => maxLoad ?? 0));
  return drawRows(canvas, {
    rows,
    rowName,
    valueText: ({ maxLoad }) => maxLoad?.toFixed(1) ?? 'unknown',
    valueTitle: 'exchanges',
    x: { label: 'exchanges per round of the busiest node', domain: [0, highestLoad * 1.03] },
    marks: (placed) => {
      const drawn = placed.filter(({ row }) => row.maxLoad !== null);
      const x = ({ row }: (typeof drawn)[number]) => row.maxLoad;
      return [
        ruleY(drawn, { x1: 0, x2: x, y: 'y', stroke: DATUM_COLOR, strokeWidth: 1.5 }),
        dot(drawn, { x, y: 'y', r: 4, fill: DATUM_COLOR }),
      ];
    },
  });
}
