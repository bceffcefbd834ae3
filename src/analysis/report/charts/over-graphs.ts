import { dot, ruleY } from '@observablehq/plot';
import type { ComparedSeries, Comparison } from '../../compare/index.ts';
import type { Names } from '../../compare/texts/names.ts';
import { withInterval } from '../../compare/texts/numbers.ts';
import type { Canvas } from './canvas.ts';
import { drawRows } from './row-chart.ts';
import { speedUpAxis } from './speed-ups.ts';

type SeriesRow = ComparedSeries['rows'][number];

/** Draws each algorithm's speed-up over the baseline on each graph, and its mean over all graphs. */
export function drawOverGraphs(
  canvas: Canvas,
  { graphs, baseline }: Comparison,
  { rows, graphs: places }: ComparedSeries,
  names: Names,
): SVGSVGElement {
  const { palette } = canvas;
  const ratiosOf = ({ algorithm, parameters }: SeriesRow) =>
    places.flatMap((place) => {
      const same = graphs[place].rows.filter(
        (row) => row.algorithm === algorithm && row.parameters === parameters,
      );
      return same[0]?.contrast?.ratio ?? [];
    });
  const all = rows.map((row) => (row.isBaseline ? [] : ratiosOf(row)));
  const ends = rows.flatMap(({ interval }) => Object.values(interval ?? {}));
  return drawRows(canvas, {
    rows: rows.map((row) => ({
      name: names.rowName(row),
      knows: row.knows,
      value: ratioText(row),
    })),
    valueTitle: rows.some(({ interval }) => interval !== null) ? 'speed-up (95 % CI)' : 'speed-up',
    x: speedUpAxis([...all.flat(), ...ends], baseline),
    line: 1,
    marks: (lanes) => {
      const each = all.flatMap((ratios, index) =>
        ratios.map((ratio) => ({ ratio, y: lanes[index].middle, color: lanes[index].color })),
      );
      const means = rows.map(({ ratio, interval }, index) => ({
        ...{ ratio, low: interval?.low ?? ratio, high: interval?.high ?? ratio },
        y: lanes[index].middle,
      }));
      const color = { value: 'color', scale: null };
      return [
        dot(each, { x: 'ratio', y: 'y', r: 4.5, fill: color, fillOpacity: 0.45 }),
        ruleY(means, { x1: 'low', x2: 'high', y: 'y', stroke: palette.ink, strokeWidth: 1.5 }),
        dot(means, { x: 'ratio', y: 'y', r: 2.5, fill: palette.ink }),
      ];
    },
  });
}

function ratioText({ isBaseline, ratio, interval }: SeriesRow): string {
  return isBaseline ? 'baseline' : withInterval(ratio, interval);
}
