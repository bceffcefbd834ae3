import { axisX, axisY, dot, gridY, line, linearRegressionY, ruleX, text } from '@observablehq/plot';
import type { ComparedRow, ComparedSeries, Comparison } from '../../compare/index.ts';
import type { Names } from '../../compare/texts/names.ts';
import type { ComparedMeasure } from '../measured.ts';
import { type Canvas, drawPlot, OWN_COLOR, widthOf, withEnds, wrapName } from './canvas.ts';
import { SERIES } from './palette.ts';

/** Minimum range of a measure's values, relative to the largest absolute value. */
const LEAST_DIFFERENCE = 0.05;
const SVG = 'http://www.w3.org/2000/svg';
const KEY_LINE = 16;
/** Minimum number of graphs for a fitted line. With fewer graphs, lines connect the points. */
export const FITTED = 5;

/** Returns the measures whose values differ enough between the graphs of a series to be worth a panel. */
export function differing(
  measures: readonly ComparedMeasure[],
  { graphs }: ComparedSeries,
): ComparedMeasure[] {
  return measures.filter(({ values }) => {
    const known = graphs.flatMap((graph) => values[graph] ?? []);
    const range = Math.max(...known) - Math.min(...known);
    return range > LEAST_DIFFERENCE * Math.max(...known.map(Math.abs));
  });
}

/**
 * Draws rounds against graph measures: one panel per measure, with a color for each of the fastest and the baseline.
 */
export function drawMeasures(
  canvas: Canvas,
  { graphs }: Comparison,
  series: ComparedSeries,
  measures: readonly ComparedMeasure[],
  names: Names,
): SVGSVGElement {
  const { document, isNarrow, palette } = canvas;
  const { rows } = series;
  const places = [...rows.keys()];
  const baseline = places.filter((place) => rows[place].isBaseline);
  const others = places.filter((place) => !rows[place].isBaseline);
  const shown = [...baseline, ...others.slice(0, SERIES.length)].sort((a, b) => a - b);
  const styles = shown.map((place) => ({
    name: names.rowName(rows[place]),
    color: rows[place].isBaseline ? palette.ink : SERIES[others.indexOf(place)],
  }));
  const sameRow = (row: ComparedRow, place: number) =>
    row.algorithm === rows[place].algorithm && row.parameters === rows[place].parameters;
  const columns = Math.min(measures.length, isNarrow ? 2 : 3);
  const width = widthOf(canvas) / columns;
  const keyColumns = isNarrow ? 1 : 2;
  const keyHeight = Math.ceil(styles.length / keyColumns) * KEY_LINE + 12;

  const panels = measures.map(({ name, values }) => {
    const points = shown.flatMap((place, index) =>
      series.graphs.flatMap((graph): Point[] => {
        const row = graphs[graph].rows.find((one) => sameRow(one, place));
        const at = values[graph];
        if (at === null || !row?.meanRounds) return [];
        return [{ ...styles[index], at, ...withEnds(row.meanRounds, row.interval) }];
      }),
    );
    return drawPanel(canvas, name, points, width, series.graphs.length >= FITTED);
  });
  const svg = drawPlot(canvas, {
    height: keyHeight + Math.ceil(panels.length / columns) * HEIGHT,
    ...{ x: { type: 'identity', axis: null }, y: { type: 'identity', axis: null }, margin: 0 },
    marks: [
      dot(styles, { ...keyAt(0), r: 4, fill: OWN_COLOR }),
      text(styles, {
        ...{
          ...keyAt(9),
          text: ({ name }) => wrapName(name, 11, widthOf(canvas) / keyColumns - 24, 1)[0],
        },
        ...{ textAnchor: 'start', fontSize: 11, fill: palette.ink },
      }),
    ],
  });
  for (const [index, panel] of panels.entries()) {
    const group = document.createElementNS(SVG, 'g');
    const left = (index % columns) * width;
    const top = keyHeight + Math.floor(index / columns) * HEIGHT;
    group.setAttribute('transform', `translate(${left},${top})`);
    group.append(...panel.childNodes);
    svg.append(group);
  }
  return svg;

  function keyAt(right: number) {
    const column = widthOf(canvas) / keyColumns;
    return {
      x: (_: unknown, index: number) => 8 + right + (index % keyColumns) * column,
      y: (_: unknown, index: number) => 10 + Math.floor(index / keyColumns) * KEY_LINE,
    };
  }
}

/** The rounds of one algorithm on one graph, at the graph's value of the measure. */
interface Point {
  readonly name: string;
  readonly at: number;
  readonly color: string;
  readonly value: number;
  readonly low: number;
  readonly high: number;
}

const LEFT = 34;
/** Height of a panel, in pixels. */
const HEIGHT = 182;

/** Draws rounds against one measure, in a panel that is `width` pixels wide. */
function drawPanel(
  canvas: Canvas,
  name: string,
  points: readonly Point[],
  width: number,
  isFitted: boolean,
) {
  const { palette } = canvas;
  const stroke = OWN_COLOR;
  const each = { x: 'at', y: 'value', z: 'name', stroke };
  const still = { tickSize: 0, fill: palette.quiet, labelArrow: 'none' } as const;
  const joined = points.toSorted((a, b) => a.at - b.at);
  return drawPlot(canvas, {
    ...{ width, height: HEIGHT },
    ...{ marginLeft: LEFT, marginRight: 12, marginTop: 24, marginBottom: 36 },
    x: { inset: 8, label: null },
    y: { nice: true, label: null },
    marks: [
      gridY({ ticks: 4, stroke: palette.line, strokeOpacity: 1 }),
      axisY({ ticks: 4, label: 'rounds', labelAnchor: 'top', ...still }),
      axisX({ ticks: 3, label: name, labelAnchor: 'center', ...still }),
      isFitted
        ? linearRegressionY(points, { ...each, fill: stroke, fillOpacity: 0.08, clip: 'frame' })
        : line(joined, { ...each, strokeWidth: 1, strokeOpacity: 0.6 }),
      ruleX(points, { x: 'at', y1: 'low', y2: 'high', stroke, strokeWidth: 1.5 }),
      dot(points, { x: 'at', y: 'value', r: 3, fill: stroke }),
    ],
  });
}
