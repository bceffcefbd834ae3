import { dot, ruleY } from '@observablehq/plot';
import type { ComparedGraph, ComparedRow } from '../../compare/index.ts';
import type { Canvas } from './canvas.ts';
import { drawRows } from './row-chart.ts';

/** Draws the exchanges per round of the busiest node, ordered by speed. */
export function drawLoad(
  canvas: Canvas,
  { rows }: ComparedGraph,
  rowName: (row: ComparedRow) => string,
): SVGSVGElement {
  const most = Math.max(...rows.map(({ maxLoad }) => maxLoad ?? 0));
  return drawRows(canvas, {
    rows: rows.map((row) => ({
      name: rowName(row),
      knows: row.knows,
      value: row.maxLoad?.toFixed(1) ?? 'unknown',
    })),
    valueTitle: 'exchanges',
    x: { label: 'exchanges per round of the busiest node', domain: [0, most * 1.03] },
    marks: (rowPlaces) => {
      const drawn = rows.flatMap(({ maxLoad }, index) =>
        maxLoad === null
          ? []
          : [{ maxLoad, y: rowPlaces[index].middle, color: rowPlaces[index].color }],
      );
      const stroke = { value: 'color', scale: null };
      return [
        ruleY(drawn, { x1: 0, x2: 'maxLoad', y: 'y', stroke, strokeWidth: 1.5 }),
        dot(drawn, { x: 'maxLoad', y: 'y', r: 4, fill: stroke }),
      ];
    },
  });
}
