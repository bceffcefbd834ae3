/** Draws the figure that answers a study's question, by plotting an outcome against a variable. */
import { render, type Spelling } from '../../../base/errors/index.ts';
import { visibleLine } from '../../../base/text/index.ts';
import { rankLines, trendCaption, trendTitle } from '../../compare/answers/trend.ts';
import { estimateText } from '../../compare/data/estimate.ts';
import type { Statistic } from '../../compare/data/statistic.ts';
import { levelText, levelValue, type Variable } from '../../compare/data/variables.ts';
import type { Trend, TrendPoint } from '../../compare/questions/trend/trend.ts';
import { pointsIn } from '../../compare/questions/trend/trend.ts';
import { type Axis, levelAxis, logSentences, MILLISECONDS, outcomeAxis, withUnit } from './axes.ts';
import { type Canvas, fileName, textWidth } from './canvas.ts';
import type { NamedDrawing } from './figure.ts';
import {
  assignCells,
  type Box,
  createLegendEntries,
  drawGrid,
  type GridPanel,
  labels,
} from './grid.ts';
import {
  assignLineStyles,
  boundSentence,
  DODGE,
  HUES,
  inPixels,
  lineMarks,
  numbersIn,
  type ToPixels,
  toSpot,
} from './lines.ts';
import { caveatText, pointLabels, shareSentence } from './point-labels.ts';

/**
 * Checks whether a statistic is a membership outcome for which runs often have no value. That happens if a run had no
 * crash, ended before its crash, or never reached agreement.
 */
export function isOftenLacking(statistic: Statistic): boolean {
  return statistic.subject === 'detection' || statistic.outcome === 'agreed_ms';
}

/**
 * Returns the drawing of a trend, or null if `isOftenLacking` applies to the statistic and no point has a value.
 */
export function trendFigure(trend: Trend, spell: Spelling): NamedDrawing | null {
  const { statistic, by, ofPanels } = trend;
  const points = pointsIn(trend);
  const isKept = ({ value }: TrendPoint) => value !== null || !isOftenLacking(statistic);
  if (!points.some(isKept)) return null;
  // If no variable is on the axis (`by` is null), keep panels without values, because their rows explain why the dots
  // are missing.
  const panels = trend.panels.filter(
    ({ lines }) => by === null || lines.some((line) => line.points.some(isKept)),
  );
  const spots = points.map((point) => toSpot(null, point));
  const axis = outcomeAxis(numbersIn(spots), statistic);
  const isLine = by?.isNumeric === true;
  const lacksInterval = ({ isAlike, interval }: TrendPoint) => isAlike && interval === null;
  const hasInterval = (point?: TrendPoint) => point?.interval && point.events !== 0;
  const hasBars = panels.some(({ lines }) =>
    lines.some(({ points: linePoints }) =>
      linePoints.some(
        (point, at) =>
          hasInterval(point) &&
          !hasInterval(linePoints[at - 1]) &&
          !hasInterval(linePoints[at + 1]),
      ),
    ),
  );
  const notes = [
    trend.panels.length > 1 && `Panels: ${ofPanels.map(({ label }) => label).join(' and ')}.`,
    by === null &&
      statistic.lessIsBetter !== null &&
      trend.ofLines.length > 0 &&
      'The best is first.',
    points.some(lacksInterval) && 'Where all runs have the same value, there is no interval.',
    boundSentence(spots),
    by !== null &&
      !points.every(isKept) &&
      `A point is missing if its runs have no value for the outcome, or ended before the outcome could be measured${panels.length < trend.panels.length ? ', and panels without points are omitted' : ''}.`,
    shareSentence(points),
    ...logSentences({ [statistic.label]: axis }),
    ...(isLine ? logSentences({ [by.label]: levelAxis(by.levels as number[]) }) : []),
    ...trendCaption(trend),
    ...[...(trend.disputes ?? []), ...trend.problems].map((text) => render(text, spell)),
  ];
  const marks = isLine ? (hasBars ? 'Bands and bars' : 'Bands') : 'Bars';
  return {
    name: fileName(by === null ? statistic.name : `${statistic.name} by ${by.name}`),
    title: trendTitle(trend),
    legend: points.some(hasInterval) ? `${marks} are 95 % confidence intervals.` : '',
    notes,
    draw: (canvas) => (isLine ? drawLines : drawDots)(canvas, { ...trend, panels }, axis),
  };
}

/** Draws a line chart with the numeric variable `trend.by` on the x axis and one line per parameter combination. */
function drawLines(canvas: Canvas, trend: Trend, axis: Axis): SVGSVGElement {
  const { by, statistic, ofLines, ofPanels } = trend;
  const { palette, isNarrow } = canvas;
  const styles = assignLineStyles(
    palette,
    trend.panels.flatMap(({ lines }) => lines),
    ofLines,
    true,
  );
  const { axis: x, label } = createVariableAxis(by!);
  const { columns, cells } = assignCells(trend.panels, ofPanels, isNarrow ? 3 : 5);
  const panels = trend.panels.map(({ title, lines }, index): GridPanel => {
    const drawn = lines.map(({ name, points }) => ({
      style: styles.get(name)!,
      spots: points.map((point) => toSpot(point.at as number, point)),
    }));
    return {
      title: visibleLine(title),
      cell: cells[index],
      x,
      xLabel: visibleLine(label),
      marks(toX, toY, frame) {
        const placed = inPixels(drawn, toX, toY);
        const shares = placed.flatMap(({ spots }, line) =>
          spots.map((spot, at) => ({
            ...spot,
            next: spots[at + 1],
            text: caveatText(lines[line].points[at]),
          })),
        );
        return [...lineMarks(placed, palette), ...pointLabels(shares, frame, palette).marks];
      },
    };
  });
  const y = withUnit(axis, statistic.label, statistic);
  return drawGrid(canvas, { panels, columns, y, key: createLegendEntries(styles) });
}

function createVariableAxis(by: Variable): { axis: Axis; label: string } {
  const axis = levelAxis(by.levels as number[]);
  // Times share one unit for the whole axis. Sizes in bytes get a unit on each tick instead, because users write them
  // in multiples of either 1,000 or 1,024.
  if (by.unit === 'ms') return withUnit(axis, by.label, MILLISECONDS);
  if (by.unit !== 'bytes') return { axis, label: `${by.label}${by.unit ? ' (Mbit/s)' : ''}` };
  const ticks = [by.levels as number[], ...axis.ticks];
  return { axis: { ...axis, ticks, text: (tick) => levelValue(tick, by) }, label: by.label };
}

/**
 * Draws a dot plot with one row per value of the variable `by`, and one dot per parameter combination. If `by` is null,
 * each combination gets its own row.
 */
function drawDots(canvas: Canvas, given: Trend, axis: Axis): SVGSVGElement {
  const trend = given.by === null && given.ofLines.length === 0 ? asOnePanel(given) : given;
  const { by, statistic } = trend;
  const { axis: x, label: xLabel } = withUnit(axis, statistic.label, statistic);
  const { palette } = canvas;
  const styles = assignLineStyles(
    palette,
    trend.panels.flatMap(({ lines }) => lines),
    trend.ofLines,
    false,
  );
  // If each row is labeled with its name, different styles are useful only for matching rows across panels. Use one
  // style if there is a single panel, or if there are too few colors.
  const isPlain = by === null && (trend.panels.length === 1 || styles.size > HUES);
  const [plain] = styles.values();
  const dots = by === null ? 1 : Math.max(...trend.panels.map(({ lines }) => lines.length));
  const height = Math.max(20, 10 + dots * DODGE);
  const panels = trend.panels.map((panel) => {
    const lines = rankLines(panel.lines, trend);
    const levels = by?.levels.filter((level) =>
      lines.some(({ points }) => points.some(({ at }) => at === level)),
    );
    const rows = levels?.map((level) => levelText(by!, level)) ?? lines.map(({ name }) => name);
    const marks = (toX: ToPixels, toY: ToPixels, frame: Box) => {
      const computeY = ({ at }: TrendPoint, line: number) =>
        levels ? toY(levels.indexOf(at!)) + (line - (lines.length - 1) / 2) * DODGE : toY(line);
      const drawn = lines.map(({ name, points }, line) => ({
        style: isPlain ? plain : styles.get(name)!,
        spots: points.map((point) => {
          const { y, low, high, isBound } = toSpot(null, point);
          const across = [toX(low), toX(high)] as const;
          const spot = { x: toX(y), y: computeY(point, line), low: across[0], high: across[1] };
          return { ...spot, isBound, across, text: caveatText(point) };
        }),
      }));
      const gaps = lines.flatMap(({ points }, line) =>
        points.flatMap((point) =>
          point.value === null && (by === null || (dots === 1 && isOftenLacking(statistic)))
            ? {
                x: toX(x.ends[0]) + 4,
                y: computeY(point, line),
                text: estimateText(point, statistic),
              }
            : [],
        ),
      );
      const note = { fill: palette.quiet, fontSize: 9, textAnchor: 'start' } as const;
      const shares = pointLabels(
        drawn.flatMap(({ spots }) => spots),
        frame,
        palette,
      );
      return [...lineMarks(drawn, palette, true), labels('gaps', gaps, note), ...shares.marks];
    };
    return {
      title: visibleLine(panel.title),
      rows: rows.map(visibleLine),
      x,
      xLabel,
      marks,
    };
  });
  const isShort = panels.every(({ rows }) => rows.every((name) => textWidth(name, 10) < 100));
  const { columns, cells } = assignCells(
    trend.panels,
    trend.ofPanels,
    canvas.isNarrow ? 1 : isShort ? 3 : 2,
  );
  return drawGrid(canvas, {
    panels: panels.map((panel, index) => ({ ...panel, cell: cells[index] })),
    columns,
    y: height,
    key: by === null ? [] : createLegendEntries(styles),
  });
}

/** Merges panels that have a single point each into one panel with a row per point. */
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
