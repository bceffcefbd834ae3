import { mean, studentQuantile } from '../../../base/statistics/index.ts';
import { columnName } from '../../compare/data/parse-statistic.ts';
import type { Statistic } from '../../compare/data/statistic.ts';
import type { ComparedSeries } from '../../compare/index.ts';
import type { Names } from '../../compare/questions/names.ts';
import type { ComparedMeasure } from '../measured.ts';
import { levelAxis, MILLISECONDS, valueAxis, withUnit } from './axes.ts';
import type { Canvas } from './canvas.ts';
import { columnsFor, drawGrid, type GridPanel } from './grid.ts';
import {
  createLineStyle,
  HUES,
  inPixels,
  lineMarks,
  numbersIn,
  type Spot,
  toSpot,
  withoutInterval,
} from './lines.ts';

/** A measure gets a panel only if the range of its values exceeds this fraction of its largest absolute value. */
const MIN_DIFFERENCE = 0.05;
/** The minimum number of graphs for drawing a regression line. With fewer graphs, the points are simply connected. */
export const MIN_GRAPHS_FOR_FIT = 5;
/** Maximum number of rows in the figure, besides the baseline. */
export const MAX_NON_BASELINE_ROWS = 11;
/** The number of straight segments used to draw the confidence band of a regression line. */
const SEGMENTS = 12;

/** Returns the measures whose values differ enough between the graphs of a series to be worth a panel. */
export function selectVaryingMeasures(
  measures: readonly ComparedMeasure[],
  { graphs }: ComparedSeries,
): ComparedMeasure[] {
  return measures.filter(({ values }) => {
    const known = graphs.flatMap((graph) => values[graph] ?? []);
    const range = Math.max(...known) - Math.min(...known);
    return range > MIN_DIFFERENCE * Math.max(...known.map(Math.abs));
  });
}

/**
 * Plots the mean rounds, or a mean time, against graph measures. Each measure has a panel, with one line for the
 * baseline and one line for each of the fastest rows.
 *
 * @param statistic the statistic that the rows are ranked by
 */
export function drawMeasures(
  canvas: Canvas,
  { rows, graphs }: ComparedSeries,
  measures: readonly ComparedMeasure[],
  names: Names,
  statistic: Statistic,
): SVGSVGElement {
  const { isNarrow, palette } = canvas;
  const others = rows.filter(({ isBaseline }) => !isBaseline).slice(0, MAX_NON_BASELINE_ROWS);
  const shown = rows.filter((row) => row.isBaseline || others.includes(row));
  const key = shown.map((row, at) => ({
    name: names.rowName(row),
    style: createLineStyle(palette, at % HUES, Math.floor(at / HUES)),
  }));
  const drawn = measures.map(({ name, values }) => ({
    name,
    lines: shown.flatMap(({ means }, at) => {
      const { style } = key[at];
      const spots = means
        .map((estimate, graph) => toSpot(values[graphs[graph]], estimate))
        .filter(({ x }) => !Number.isNaN(x))
        .sort((a, b) => a.x - b.x);
      const line = graphs.length < MIN_GRAPHS_FOR_FIT ? spots.map(withoutInterval) : fitLine(spots);
      return [
        { style: { ...style, symbol: undefined }, spots: line },
        { style: { ...style, dash: undefined }, spots },
      ];
    }),
  }));
  const spotsIn = ({ lines }: (typeof drawn)[number]) => lines.flatMap(({ spots }) => spots);
  const panels = drawn.map(
    (panel): GridPanel => ({
      title: '',
      xLabel: columnName(panel.name).replaceAll('_', ' '),
      x: levelAxis(
        spotsIn(panel).map(({ x }) => x),
        { hasRoundTicks: true },
      ),
      marks: (x, y) => lineMarks(inPixels(panel.lines, x, y), palette),
    }),
  );
  const axis = valueAxis(numbersIn(drawn.flatMap(spotsIn)), false);
  const y =
    statistic.dimension === 'time'
      ? withUnit(axis, statistic.label, MILLISECONDS)
      : { axis, label: 'mean rounds' };
  return drawGrid(canvas, { panels, columns: columnsFor(panels.length, isNarrow ? 2 : 3), y, key });
}

/** Returns the least-squares line through points that are ordered by x, with its 95 % confidence band. */
function fitLine(spots: readonly Spot[]): Spot[] {
  const { length } = spots;
  if (length < MIN_GRAPHS_FOR_FIT) return [];
  const centerX = mean(spots.map(({ x }) => x));
  const centerY = mean(spots.map(({ y }) => y));
  const variance = mean(spots.map(({ x }) => (x - centerX) ** 2));
  const slope = mean(spots.map(({ x, y }) => (x - centerX) * (y - centerY))) / variance;
  const at = (x: number) => centerY + slope * (x - centerX);
  const error = Math.sqrt(mean(spots.map(({ x, y }) => (y - at(x)) ** 2)) / (length - 2));
  const reach = studentQuantile(0.975, length - 2) * error;
  return Array.from({ length: SEGMENTS + 1 }, (_, step) => {
    const x = spots[0].x + ((spots[length - 1].x - spots[0].x) * step) / SEGMENTS;
    const half = reach * Math.sqrt(1 + (x - centerX) ** 2 / variance);
    return { x, y: at(x), low: at(x) - half, high: at(x) + half };
  });
}
