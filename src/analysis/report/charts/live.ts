/** Figures that compare live runs with their predictions. */
import { ruleX } from '@observablehq/plot';
import { visibleLine } from '../../../base/text/index.ts';
import { curveTime } from '../../../simulator/engine/events/measurements.ts';
import { isPooled, OUTCOME, type OutcomeName } from '../../../simulator/record/outcomes.ts';
import {
  hostSentences,
  isPredicted,
  LATE_DIFFERENCE,
  POOLED_EXCEPTION,
  rowTitle,
} from '../../live/answer.ts';
import { type LivePart, type LiveSummary, MIN_LIVE_RUNS } from '../../live/summary.ts';
import { createSpreadCollector } from '../spread.ts';
import { MILLISECONDS, valueAxis, withUnit } from './axes.ts';
import type { Canvas } from './canvas.ts';
import { createFigure, type Drawing, type Figure } from './figure.ts';
import { columnsFor, drawGrid, type GridPanel } from './grid.ts';
import {
  HIDDEN_BAR_NOTE,
  inPixels,
  type LineStyle,
  lineMarks,
  toSpot,
  withoutInterval,
} from './lines.ts';
import { SERIES } from './palette.ts';
import { describeDeliveryLines, onAxis, timeAxis } from './timed.ts';

/** Maximum number of rows that a figure shows. */
const MAX_ROWS = 24;

const formatTitle = ({ row }: LivePart) => visibleLine(rowTitle(row));

/** Returns the figures of the rows that have predictions. */
export function liveFigures(summary: LiveSummary): Figure[] {
  const all = summary.parts.filter(isPredicted);
  const parts = all.slice(0, MAX_ROWS);
  if (parts.length === 0) return [];
  const coverage = { shown: parts.length, total: all.length, noun: 'table' };
  const runs = {
    setup: summary.settingsLine,
    setting: [...summary.setting, ...hostSentences(summary)],
    notes: parts.some(({ row }) => row.isLate)
      ? [
          'In late runs, hosts were too busy to keep up with real time, so such runs reflect the load on the hosts as well as the protocol.',
        ]
      : [],
  };
  const figures: [name: string, title: string, Drawing | null][] = [
    ['live-outcomes', 'Measured and predicted outcomes', outcomesFigure(parts)],
    ['live-differences', 'Difference from the prediction', differencesFigure(parts)],
    ['live-delivery', 'Measured and predicted delivery over time', deliveryFigure(parts)],
  ];
  return figures.flatMap(([name, title, drawing]) =>
    drawing === null ? [] : createFigure({ ...drawing, name, title, coverage }, runs),
  );
}

/**
 * Returns the styles for measured and predicted values, and the legend entries for the styles that `parts` use. The
 * styles are lines if `areLines` is true, and symbols otherwise.
 */
function createLiveStyles({ palette }: Canvas, parts: readonly LivePart[], areLines: boolean) {
  const createStyle = (
    color: string,
    symbol: LineStyle['symbol'],
    dash: string,
    isHollow = false,
  ) => (areLines ? { color, dash } : { color, symbol, isHollow });
  const onTime = createStyle(SERIES[0], 'circle', 'none');
  const late = createStyle(SERIES[5], 'triangle', '1.5,2.5');
  const predicted = createStyle(palette.ink, 'square', '5,3', true);
  const measuredStyle = ({ row }: LivePart) => (row.isLate ? late : onTime);
  const used = [predicted, ...parts.map(measuredStyle)];
  const key = [
    { name: 'measured', style: onTime },
    { name: 'measured, late', style: late },
    { name: 'predicted', style: predicted },
  ];
  return {
    measuredOf: measuredStyle,
    predicted,
    key: key.filter(({ style }) => used.includes(style)),
  };
}

/** The outcomes that are shown in tables but not in figures, because they add little to the other outcomes. */
const DETAILS: readonly OutcomeName[] = [
  'p50_ms',
  'max_ms',
  'delivery_p50_ms',
  'delivery_max_ms',
  'duplicates',
  'messages_per_item',
];
/** The offset of a symbol from the center of its row, in pixels, so that equal values do not overlap. */
const SYMBOL_OFFSET = 4;

function outcomesFigure(parts: readonly LivePart[]): Drawing {
  const names = new Set(
    parts.flatMap(({ shown }) => shown.filter((name) => !DETAILS.includes(name))),
  );
  const readMeans = ({ row }: LivePart, name: OutcomeName) => {
    const { measured, predicted, measuredRuns, predictedRuns } = row.outcomes[name]!;
    const known = (value: number | null, runs: number) =>
      value !== null && (isPooled(OUTCOME[name]) || runs === row.runs) ? value : Number.NaN;
    return [known(measured, measuredRuns), known(predicted, predictedRuns)];
  };
  const drawn = [...names].flatMap((name) => {
    const rows = parts.filter(({ shown }) => shown.includes(name));
    const values = rows
      .flatMap((part) => readMeans(part, name))
      .filter((value) => !Number.isNaN(value));
    if (values.length === 0) return [];
    const { heading, label = heading } = OUTCOME[name];
    return { name, rows, x: withUnit(valueAxis([0, ...values], false), label, OUTCOME[name]) };
  });

  function draw(canvas: Canvas): SVGSVGElement {
    const { measuredOf, predicted, key } = createLiveStyles(canvas, parts, false);
    const panels = drawn.map(
      ({ name, rows, x }): GridPanel => ({
        title: '',
        x: x.axis,
        xLabel: x.label,
        rows: rows.map(formatTitle),
        marks: (toX, toY) =>
          lineMarks(
            rows.flatMap((part, at) =>
              readMeans(part, name).map((value, side) => ({
                style: side === 0 ? measuredOf(part) : predicted,
                spots: [
                  withoutInterval({
                    x: toX(value),
                    y: toY(at) + (side ? SYMBOL_OFFSET : -SYMBOL_OFFSET),
                  }),
                ],
              })),
            ),
            canvas.palette,
          ),
      }),
    );
    return drawGrid(canvas, { panels, columns: canvas.isNarrow ? 1 : 2, y: 24, key });
  }
  return {
    legend: 'Each point is the mean over the runs, and is shown only if every run has a value.',
    notes: [drawn.some(({ name }) => isPooled(OUTCOME[name])) && POOLED_EXCEPTION],
    draw,
  };
}

function differencesFigure(parts: readonly LivePart[]): Drawing | null {
  const drawn = parts.flatMap((part) => {
    const points = part.shown.flatMap((name) => {
      const { difference, predicted, interval } = part.row.outcomes[name]!;
      if (difference === null || !predicted) return [];
      const percent = (value: number) => (100 * value) / predicted;
      const ends = interval && { low: percent(interval.low), high: percent(interval.high) };
      return { name, spot: toSpot(null, { value: percent(difference), interval: ends }) };
    });
    return points.length === 0 ? [] : { part, points };
  });
  if (drawn.length === 0) return null;
  const spots = drawn.flatMap(({ points }) => points.map(({ spot }) => spot));
  const x = valueAxis([-1, 1, ...spots.flatMap(({ y, low, high }) => [y, low, high])], false);

  function draw(canvas: Canvas): SVGSVGElement {
    const { palette, isNarrow } = canvas;
    const { measuredOf } = createLiveStyles(canvas, parts, false);
    const panels = drawn.map(
      ({ part, points }): GridPanel => ({
        title: formatTitle(part),
        x,
        xLabel: 'measured - predicted (% of predicted)',
        rows: points.map(({ name }) => OUTCOME[name].heading),
        marks(toX, toY, { y1, y2 }) {
          const placed = points.map(({ spot: { y, low, high } }, at) => ({
            x: toX(y),
            y: toY(at),
            low: toX(low),
            high: toX(high),
          }));
          return [
            ruleX([toX(0)], { y1, y2, stroke: palette.ink }),
            ...lineMarks([{ style: measuredOf(part), spots: placed }], palette, true),
          ];
        },
      }),
    );
    return drawGrid(canvas, {
      panels,
      columns: columnsFor(panels.length, isNarrow ? 1 : 2),
      y: 18,
      key: [],
    });
  }
  const hasBars = spots.some(({ low }) => !Number.isNaN(low));
  const notes = [
    'Outcomes with a predicted value of 0 are omitted.',
    drawn.some(({ part }) => part.row.isLate) && LATE_DIFFERENCE,
    hasBars && 'If a bar crosses 0, the difference is not significant.',
    hasBars && HIDDEN_BAR_NOTE,
    spots.some(({ low }) => Number.isNaN(low)) &&
      `No bar is drawn if there are fewer than ${MIN_LIVE_RUNS} runs, if the runs do not vary, or if the outcome covers the deliveries of all runs together.`,
  ];
  const legend = `Points are the measured minus the predicted value, as a share of the predicted value${hasBars ? ", and bars are 95 % confidence intervals (Welch's method)" : ''}.`;
  return { legend, notes, draw };
}

function deliveryFigure(all: readonly LivePart[]): Drawing | null {
  const drawn = all.flatMap((part) => {
    if (!part.shown.includes('delivered')) return [];
    const { runs } = part.sample;
    const pair = [runs, runs.map((run) => run.predicted!)].flatMap((records) => {
      const collector = createSpreadCollector();
      for (const { delivery = [], delivery_histogram } of records)
        collector.add({ delivery, delivery_histogram });
      const spread = collector.spread();
      return spread?.kind === 'delivery' ? spread : [];
    });
    return pair.length === 2 ? { part, pair } : [];
  });
  if (drawn.length === 0) return null;
  const parts = drawn.map(({ part }) => part);
  const curves = drawn.map(({ pair }) =>
    pair.map(({ shares }) =>
      shares.map((share, at) => withoutInterval({ x: curveTime(at), y: 100 * share })),
    ),
  );
  const axes = curves.map((pair) =>
    withUnit(timeAxis(pair), 'time since publishing', MILLISECONDS),
  );

  function draw(canvas: Canvas): SVGSVGElement {
    const { measuredOf, predicted, key } = createLiveStyles(canvas, parts, true);
    const panels = parts.map((part, at): GridPanel => {
      const { axis, label } = axes[at];
      const lines = curves[at].map((spots, side) => ({
        style: side === 0 ? measuredOf(part) : predicted,
        spots: onAxis(spots, axis),
      }));
      return {
        title: formatTitle(part),
        x: axis,
        xLabel: label,
        marks: (toX, toY) => lineMarks(inPixels(lines, toX, toY), canvas.palette),
      };
    });
    const y = { axis: valueAxis([0, 100]), label: 'delivered (% of pairs)' };
    return drawGrid(canvas, {
      panels,
      columns: columnsFor(panels.length, canvas.isNarrow ? 2 : 3),
      y,
      key,
    });
  }
  const notes = [
    'The pairs include only surviving nodes other than the source of the item.',
    ...describeDeliveryLines(drawn.flatMap(({ pair }) => pair)),
    'Shares are sampled at logarithmically spaced times (16 samples per doubling of the time, starting at 1 ms) and are joined by straight lines.',
    parts.length > 1 && 'Each panel has its own time axis.',
    axes.some(({ axis }) => axis.isLog) && 'An axis that does not begin at 0 is logarithmic.',
  ];
  const legend = 'Lines show the share of (item, node) pairs delivered within the given time.';
  return { legend, notes, draw };
}
