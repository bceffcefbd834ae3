import { dot, rectX, ruleX, ruleY } from '@observablehq/plot';
import { quantile } from '../../../base/statistics/index.ts';
import type { ComparedGraph, ComparedRow } from '../../compare/index.ts';
import type { Canvas } from './canvas.ts';
import { drawRows, type RowPlace } from './row-chart.ts';

/** The axis is logarithmic if maximum / minimum is greater than this. */
const WIDE_RANGE = 15;
/** Maximum number of bins per row. Each bin has one number of rounds, or several if there are more than this. */
const MOST_BINS = 60;

/** Draws the distribution of rounds per algorithm, with quartiles and the mean with its interval. */
export function drawDistribution(
  canvas: Canvas,
  { rows }: ComparedGraph,
  rowName: (row: ComparedRow) => string,
): SVGSVGElement {
  const { palette } = canvas;
  // Math.min and Math.max fail with very many arguments.
  const all = rows
    .flatMap(({ rounds }) => rounds.filter((count) => count !== null))
    .sort((a, b) => a - b);
  const [least, most] = [all[0], all.at(-1)!];
  const isWide = least > 0 && most / least > WIDE_RANGE;
  const bins = rows.map((row) => binsOf(row, Math.ceil((most - least + 1) / MOST_BINS)));
  const highest = Math.max(...bins.flat().map(({ runs }) => runs));
  return drawRows(canvas, {
    rows: rows.map((row) => ({ name: rowName(row), knows: row.knows, value: meanText(row) })),
    valueTitle: 'mean',
    x: {
      label: 'rounds',
      ...(isWide
        ? { type: 'log', domain: [least * 0.9, most * 1.1] }
        : { domain: [least - 0.5, most + 0.5], isWhole: true }),
    },
    marks: (rowPlaces) => {
      const upper = (row: RowPlace) => row.middle - row.height * 0.16;
      const lower = (row: RowPlace) => row.middle + row.height * 0.26;
      const boxes = rows.flatMap(({ rounds }, index) => {
        if (rounds.includes(null)) return [];
        const [low, first, median, third, high] = [0, 0.25, 0.5, 0.75, 1].map((share) =>
          quantile(rounds as number[], share),
        );
        return [
          {
            low,
            first,
            median,
            third,
            high,
            y: lower(rowPlaces[index]),
            color: rowPlaces[index].color,
          },
        ];
      });
      const means = rows.flatMap(({ meanRounds, interval }, index) =>
        meanRounds === null
          ? []
          : [
              {
                mean: meanRounds,
                low: interval?.low ?? meanRounds,
                high: interval?.high ?? meanRounds,
                y: lower(rowPlaces[index]),
              },
            ],
      );
      const radius = rowPlaces[0].height * 0.26;
      return [
        dot(
          bins.flatMap((some, index) => some.map((bin) => ({ ...bin, row: rowPlaces[index] }))),
          {
            x: 'rounds',
            y: ({ row }) => upper(row),
            r: {
              value: ({ runs }: { runs: number }) => radius * Math.sqrt(runs / highest),
              scale: null,
            },
            fill: { value: ({ row }: { row: RowPlace }) => row.color, scale: null },
            fillOpacity: 0.55,
          },
        ),
        ruleY(boxes, {
          x1: 'low',
          x2: 'high',
          y: 'y',
          stroke: { value: 'color', scale: null },
          strokeWidth: 1,
        }),
        rectX(boxes, {
          x1: 'first',
          x2: 'third',
          y1: ({ y }) => y - 3,
          y2: ({ y }) => y + 3,
          fill: palette.ground,
          stroke: { value: 'color', scale: null },
        }),
        ruleX(boxes, {
          x: 'median',
          y1: ({ y }) => y - 3,
          y2: ({ y }) => y + 3,
          stroke: { value: 'color', scale: null },
          strokeWidth: 2,
        }),
        ruleY(means, { x1: 'low', x2: 'high', y: 'y', stroke: palette.ink, strokeWidth: 1.5 }),
        dot(means, { x: 'mean', y: 'y', r: 2.5, fill: palette.ink }),
      ];
    },
  });
}

/** Counts the runs in bins of `step` rounds. */
function binsOf({ rounds }: ComparedRow, step: number): { rounds: number; runs: number }[] {
  const bins = Map.groupBy(
    rounds.filter((count) => count !== null),
    (count) => Math.floor(count / step),
  );
  return [...bins].map(([place, { length }]) => ({
    rounds: (place + 0.5) * step - 0.5,
    runs: length,
  }));
}

function meanText({ meanRounds, runs, converged }: ComparedRow): string {
  return meanRounds === null
    ? `${runs - converged} of ${runs} not converged`
    : meanRounds.toFixed(2);
}
