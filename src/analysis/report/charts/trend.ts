/** The figure that answers a study's question: an outcome against a variable. */
import { visibleLine } from '../../../base/errors/index.ts';
import {
  estimateText,
  pointsIn,
  ranked,
  trendCaption,
  trendTitle,
} from '../../compare/trend/texts.ts';
import type { Trend, TrendLine, TrendPanel, TrendPoint } from '../../compare/trend/trend.ts';
import { levelsText, levelText } from '../../compare/trend/variables.ts';
import { type Axis, levelAxis, valueAxis } from './axes.ts';
import { type Canvas, type Figure, textWidth } from './canvas.ts';
import { columnsFor, drawGrid, type GridPanel, labels, type ToPixels } from './grid.ts';
import { HUES, type LineStyle, lineMarks, styleOf } from './lines.ts';

/** Returns the figure of a trend, with a caption that can stand alone. */
export function trendFigure(trend: Trend): Figure {
  const { statistic, by, ofPanels, panels } = trend;
  const points = pointsIn(trend);
  const axis = valueAxis(
    points.flatMap(({ value, interval }) => [
      value ?? Number.NaN,
      ...Object.values(interval ?? {}),
    ]),
  );
  const isLine = by?.isNumeric === true;
  const isBare = ({ isAlike, interval }: TrendPoint) => isAlike && interval === null;
  const isLogX = isLine && levelAxis(by.levels as number[]).isLog;
  const legend = [
    panels.length > 1 && `Panels: ${ofPanels.map(({ label }) => label).join(' and ')}.`,
    by === null &&
      statistic.lessIsBetter !== null &&
      trend.ofLines.length > 0 &&
      'The best is first.',
    points.some(({ interval }) => interval) &&
      `${isLine ? 'Bands and bars' : 'Bars'}: 95 % confidence intervals.`,
    points.some(isBare) && 'Where all runs have the same value, there is no interval.',
    points.some(({ value }) => value === null) &&
      'A point is missing where runs do not have the outcome or did not get that far.',
    axis.isLog && `The axis of ${statistic.label} is logarithmic.`,
    isLogX &&
      `The axis of ${by.label} is logarithmic${by.levels[0] === 0 ? ', except for 0' : ''}.`,
  ];
  return {
    name: [statistic.name, ...(by === null ? [] : ['by', by.name])]
      .join('-')
      .replace(/[^A-Za-z0-9]+/g, '-')
      .slice(0, 100),
    title: visibleLine(trendTitle(trend)),
    caption: visibleLine([...legend.filter(Boolean), ...trendCaption(trend)].join(' ')),
    draw: (canvas) => (isLine ? drawLines : drawDots)(canvas, trend, axis),
  };
}

/** Draws a line for each combination, against a number. */
function drawLines(canvas: Canvas, trend: Trend, axis: Axis): SVGSVGElement {
  const { by, statistic } = trend;
  const styles = stylesOf(canvas, trend);
  const x = levelAxis(by!.levels as number[]);
  const { columns, cells } = cellsOf(trend, canvas.isNarrow ? 3 : 5);
  const panels = trend.panels.map(
    ({ title, lines }, index): GridPanel => ({
      ...{ title: visibleLine(title), cell: cells[index], x, xLabel: visibleLine(by!.label) },
      marks: (toX, toY) =>
        lineMarks(
          lines.map(({ name, points }) => ({
            style: styles.get(name)!,
            spots: points.map((point) => {
              const { value, ...ends } = pixelsOf(point, toY);
              return { x: toX(point.at as number), y: value, ...ends };
            }),
          })),
          canvas.palette,
        ),
    }),
  );
  return drawGrid(canvas, {
    panels,
    columns,
    y: { axis, label: statistic.label },
    key: keyOf(styles),
  });
}

/** Distance of the dots of one row, in pixels. */
const DODGE = 8;

/** Draws a row for each level of `by`, with a dot for each combination. Without `by`, each combination has a row. */
function drawDots(canvas: Canvas, given: Trend, x: Axis): SVGSVGElement {
  const trend = given.by === null && given.ofLines.length === 0 ? asOnePanel(given) : given;
  const { by, statistic } = trend;
  const { palette } = canvas;
  const all = stylesOf(canvas, trend);
  // Named rows need styles only to be found again in other panels.
  const isPlain = by === null && (trend.panels.length === 1 || all.size > HUES);
  const styles = new Map(
    [...all].map(([name, style]) => [
      name,
      { ...(isPlain ? styleOf(palette, 0) : style), dash: undefined },
    ]),
  );
  const dots = by === null ? 1 : Math.max(...trend.panels.map(({ lines }) => lines.length));
  const height = Math.max(20, 10 + dots * DODGE);
  const panels = trend.panels.map((panel) => {
    const lines = ranked(panel.lines, trend);
    const levels = by?.levels.filter((level) =>
      lines.some(({ points }) => points.some(({ at }) => at === level)),
    );
    const rows = levels?.map((level) => levelText(by!, level)) ?? lines.map(({ name }) => name);
    const marks = (toX: ToPixels, toY: ToPixels) => {
      const yOf = ({ at }: TrendPoint, line: number) =>
        levels ? toY(levels.indexOf(at!)) + (line - (lines.length - 1) / 2) * DODGE : toY(line);
      const drawn = lines.map(({ name, points }, line) => ({
        style: styles.get(name)!,
        spots: points.map((point) => {
          const { value, ...ends } = pixelsOf(point, toX);
          return { x: value, y: yOf(point, line), ...ends };
        }),
      }));
      const gaps = lines.flatMap(({ points: [point] }, line) =>
        by === null && point.value === null
          ? { x: toX(x.ticks[0][0]) + 4, y: toY(line), text: estimateText(point, statistic) }
          : [],
      );
      const note = { fill: palette.quiet, fontSize: 9, textAnchor: 'start' } as const;
      return [...lineMarks(drawn, palette, true), labels('gaps', gaps, note)];
    };
    return {
      title: visibleLine(panel.title),
      rows: rows.map(visibleLine),
      x,
      xLabel: statistic.label,
      marks,
    };
  });
  const isShort = panels.every(({ rows }) => rows.every((name) => textWidth(name, 10) < 100));
  const { columns, cells } = cellsOf(trend, canvas.isNarrow ? 1 : isShort ? 3 : 2);
  return drawGrid(canvas, {
    panels: panels.map((panel, index) => ({ ...panel, cell: cells[index] })),
    ...{ columns, y: height, key: by === null ? [] : keyOf(styles) },
  });
}

/** Turns panels of one point each into rows. */
function asOnePanel(trend: Trend): Trend {
  const lines = trend.panels.map(({ title, levels, lines: [{ points }] }) => ({
    name: title,
    levels,
    points,
  }));
  return {
    ...trend,
    ofPanels: [],
    ofLines: trend.ofPanels,
    panels: [{ title: '', levels: {}, lines }],
  };
}

function pixelsOf({ value, interval }: TrendPoint, scale: ToPixels) {
  const at = (number?: number | null) => scale(number ?? Number.NaN);
  return { value: at(value), low: at(interval?.low), high: at(interval?.high) };
}

function keyOf(styles: ReadonlyMap<string, LineStyle>) {
  return [...styles].flatMap(([name, style]) =>
    name === '' ? [] : { name: visibleLine(name), style },
  );
}

/** Returns the styles of lines by their names. If there are few of both, colors show the first variable, and dashes the rest. */
function stylesOf({ palette }: Canvas, { panels, ofLines }: Trend): Map<string, LineStyle> {
  const lines = [
    ...new Map(panels.flatMap((panel) => panel.lines).map((one) => [one.name, one])).values(),
  ];
  const placeBy = (variables: Trend['ofLines']) => {
    const textOf = ({ levels }: TrendLine) => levelsText(levels, variables);
    const texts = [...new Set(lines.map(textOf))];
    return lines.map((one) => texts.indexOf(textOf(one)));
  };
  const [hues, variants] = [placeBy(ofLines.slice(0, 1)), placeBy(ofLines.slice(1))];
  const isCrossed = Math.max(...hues) < HUES && Math.max(...variants) < 4;
  return new Map(
    lines.map(({ name }, at) => [
      name,
      isCrossed
        ? styleOf(palette, hues[at], variants[at])
        : styleOf(palette, at % HUES, Math.floor(at / HUES)),
    ]),
  );
}

/** Gives each level of the panels' last variable a column if they fit, and else fills row after row. */
function cellsOf({ panels, ofPanels }: Trend, most: number): { columns: number; cells: number[] } {
  const last = ofPanels.at(-1);
  const rowOf = ({ levels }: TrendPanel) => levelsText(levels, ofPanels.slice(0, -1));
  const rows = [...new Set(panels.map(rowOf))];
  const columns = last?.levels.length ?? 1;
  const isTable =
    last !== undefined &&
    columns <= most &&
    panels.every(({ levels }) => last.name in levels) &&
    3 * panels.length > 2 * rows.length * columns;
  if (!isTable) return { columns: columnsFor(panels.length, most), cells: [...panels.keys()] };
  const cells = panels.map(
    (panel) => rows.indexOf(rowOf(panel)) * columns + last.levels.indexOf(panel.levels[last.name]),
  );
  return { columns, cells };
}
