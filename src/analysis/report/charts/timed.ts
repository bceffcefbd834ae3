/**
 * Figures for timed runs: the share delivered over time, and the delivery time plotted against the bytes sent. Each
 * result table gets its own panel.
 */
import { visibleLine } from '../../../base/text/index.ts';
import { curveTime } from '../../../simulator/engine/events/measurements.ts';
import { OUTCOME } from '../../../simulator/record/outcomes.ts';
import { percentText } from '../../answer/format.ts';
import { distinguish } from '../../compare/data/distinguish/distinguish.ts';
import { kindOf } from '../../compare/data/kinds/index.ts';
import { byLevels, levelsText } from '../../compare/data/variables.ts';
import type { ComparedGraph, ComparedRow } from '../../compare/index.ts';
import { samplesInTables } from '../../compare/questions/names.ts';
import { deliveredShare } from '../../compare/questions/summarize.ts';
import { findSpread, type Spread } from '../spread.ts';
import {
  type Axis,
  LOG_TIME_AXIS_RATIO,
  logSentences,
  MILLISECONDS,
  outcomeAxis,
  valueAxis,
  withUnit,
} from './axes.ts';
import type { Canvas } from './canvas.ts';
import type { Drawing } from './figure.ts';
import { assignCells, columnsFor, drawGrid, type GridPanel } from './grid.ts';
import {
  createLineStyle,
  HIDDEN_BAR_NOTE,
  HUES,
  inPixels,
  type LineStyle,
  lineMarks,
  numbersIn,
  type Spot,
  toSpot,
  withoutInterval,
} from './lines.ts';
import { pointLabels } from './point-labels.ts';

/** With more combinations than this, each curve gets a separate panel. */
export const MAX_CURVES = HUES + 1;

/**
 * Returns the panel titles, and the names and order of the parameter combinations. The combinations are named and
 * ordered as in the figure of a trend.
 */
export function computePanelLayout(tables: readonly ComparedGraph[]) {
  const design = distinguish(samplesInTables(tables));
  const { placed } = design;
  const given = kindOf(placed[0].sample).tableVariables(design);
  const compared = design.variables.filter((variable) => !given.includes(variable));
  const ordered = placed.toSorted(byLevels(compared));
  const isOneProtocol = compared.every(({ name }) => name !== 'protocol');
  // If all combinations use the same protocol, omit it from their names: the caption already states it.
  const details = new Map(
    placed.map(({ sample, levels }) => [sample.name, levelsText(levels, compared)]),
  );
  const formatName = ({ name }: Pick<ComparedRow, 'name'>) =>
    visibleLine((isOneProtocol && details.get(name)) || name!);
  const groups = new Map(
    ordered.map(({ sample, levels }) => [
      formatName(sample),
      levelsText(levels, compared.slice(0, 1)),
    ]),
  );
  const hues = [...new Set(groups.values())];
  const panels = tables.map(({ rows, conditions }) => {
    const { levels } = placed.find(({ sample }) => sample.conditions === conditions)!;
    return { rows, levels, title: visibleLine(levelsText(levels, given)) };
  });
  return {
    panels: panels.sort(byLevels(given)),
    /** Arranges the drawn panels in a grid with at most `maxColumns` columns. */
    inGrid(drawn: readonly GridPanel[], maxColumns: number) {
      const { columns, cells } = assignCells(panels, given, maxColumns);
      return { columns, panels: drawn.map((panel, at) => ({ ...panel, cell: cells[at] })) };
    },
    nameOf: formatName,
    names: [...groups.keys()],
    /**
     * Returns the color index of a combination. If there are more than `MAX_CURVES` combinations, they are colored by
     * the value of the first compared variable.
     */
    hueOf: (name: string) =>
      groups.size > MAX_CURVES
        ? hues.indexOf(groups.get(name)!) % HUES
        : [...groups.keys()].indexOf(name),
  };
}

/**
 * Returns a figure that plots the delivered share of (item, node) pairs against the time since the item was published.
 * Returns null if there are no curves.
 */
export function deliveryFigure(
  tables: readonly ComparedGraph[],
  spreads: readonly Spread[],
): Drawing | null {
  const { panels: titled, names, nameOf, inGrid } = computePanelLayout(tables);
  const curvesIn = ({ rows }: Pick<ComparedGraph, 'rows'>) =>
    rows.flatMap((row) => {
      const spread = findSpread(row, spreads);
      if (spread?.kind !== 'delivery') return [];
      const spots = spread.shares.map((share, at) => ({
        x: curveTime(at),
        y: 100 * share,
        low: 100 * spread.low[at],
        high: 100 * spread.high[at],
      }));
      const { isPooled } = spread;
      return [
        { row, spots, isPooled, share: isPooled ? spread.shares.at(-1)! : deliveredShare(row) },
      ];
    });
  const positionOf = ({ row }: { row: ComparedRow }) => names.indexOf(nameOf(row));
  const drawn = titled.map((table) => ({
    ...table,
    curves: curvesIn(table).sort((a, b) => positionOf(a) - positionOf(b)),
  }));
  const all = drawn.flatMap(({ curves }) => curves);
  if (all.length === 0) return null;
  const x = withUnit(
    timeAxis(all.map(({ spots }) => spots)),
    'time since publishing',
    MILLISECONDS,
  );
  const hasPanelPerCurve = names.length > MAX_CURVES;
  const hasBands = all.some(({ row }) => row.runs > 1);
  const baseline = hasPanelPerCurve ? all.find(({ row }) => row.isBaseline) : undefined;

  function draw(canvas: Canvas): SVGSVGElement {
    const { palette, isNarrow } = canvas;
    const dashed = { color: palette.quiet, dash: '3,2', width: 1 };
    const styleAt = (place: number): LineStyle => {
      const { color, dash } = createLineStyle(palette, place, place);
      return { color, dash };
    };
    const createPanel = (title: string, curves: typeof all): GridPanel => {
      const lines = curves.map(({ row, spots }) => ({
        style: styleAt(hasPanelPerCurve ? 0 : positionOf({ row })),
        spots: onAxis(spots, x.axis),
      }));
      if (baseline && !curves.includes(baseline))
        lines.unshift({
          style: dashed,
          spots: onAxis(baseline.spots, x.axis).map(withoutInterval),
        });
      const incomplete = curves
        .filter(({ share }) => share < 1)
        .map(({ row, share }) => {
          const text = percentText(share).replace(' ', '\u00a0');
          return hasPanelPerCurve ? text : `${nameOf(row)} ${text}`;
        });
      return {
        title: [title, incomplete.length > 0 && `Delivered: ${incomplete.join('; ')}`]
          .filter(Boolean)
          .join('\n'),
        x: x.axis,
        xLabel: x.label,
        marks: (toX, toY) => lineMarks(inPixels(lines, toX, toY), palette),
      };
    };
    const panels = hasPanelPerCurve
      ? all.map((curve) => createPanel(nameOf(curve.row), [curve]))
      : drawn.map(({ title, curves }) => createPanel(title, curves));
    const y = { axis: valueAxis([0, 100]), label: 'delivered (% of pairs)' };
    return drawGrid(canvas, {
      ...(hasPanelPerCurve
        ? { panels, columns: columnsFor(panels.length, isNarrow ? 2 : 4) }
        : inGrid(panels, isNarrow ? 2 : 4)),
      y: hasPanelPerCurve ? { ...y, height: 72 } : y,
      key: hasPanelPerCurve
        ? [...(baseline ? [{ name: nameOf(baseline.row), style: dashed }] : [])]
        : names.map((name, place) => ({ name, style: styleAt(place) })),
    });
  }

  const notes = [
    'Only surviving nodes count, and the source of an item is excluded.',
    ...describeDeliveryLines(all),
    'Shares are sampled at logarithmically spaced times (16 samples per doubling of the time, starting at 1 ms) and are joined by straight lines. The share of a run stays constant after the last delivery in that run.',
    all.some(({ share }) => share < 1) &&
      'If a final share is less than 100 %, it is printed above the panel.',
    ...logSentences({ time: x.axis }),
  ];
  const legend = `Lines show the share of (item, node) pairs delivered within the given time after publishing${hasBands ? ', and bands the 10th to 90th percentile of the runs' : ''}.`;
  return { legend, notes, draw };
}

/** Returns the notes that say how delivery curves combine their runs. */
export function describeDeliveryLines(curves: readonly { readonly isPooled: boolean }[]): string[] {
  const pooled =
    'Lines: the deliveries of all runs together. Items that were never published do not count, and a superseded update counts as delivered when the newer one arrives.';
  if (curves.every(({ isPooled }) => isPooled)) return [pooled];
  return curves.some(({ isPooled }) => isPooled)
    ? [pooled, 'For runs that were stored without a histogram, lines are means of the runs.']
    : ['Lines: means of the runs.'];
}

/** Clips a curve to the range of an axis, and extends the curve's last value to the end of the axis. */
export function onAxis(spots: readonly Spot[], { ends: [from, to] }: Axis): Spot[] {
  return [
    ...spots.filter((spot) => spot.x >= from),
    ...(spots.at(-1)!.x < from ? [from, to] : [to]).map((end) => ({ ...spots.at(-1)!, x: end })),
  ];
}

/**
 * Returns a time axis that covers the ends of all curves. A logarithmic axis starts where the earliest curve rises
 * above 0.
 */
export function timeAxis(curves: readonly (readonly Spot[])[]) {
  // Curves start at 1 ms and some also end there, so extend the axis to at least 2 ms.
  const last = Math.max(2, ...curves.map((spots) => spots.at(-1)!.x));
  const rising = curves.filter((spots) => spots.at(-1)!.y > 0);
  const half = Math.min(...rising.map((all) => all.find(({ y }) => y >= all.at(-1)!.y / 2)!.x));
  if (last <= LOG_TIME_AXIS_RATIO * half) return valueAxis([0, last]);
  const first = Math.min(...rising.map((spots) => spots.findIndex(({ y }) => y > 0)));
  return valueAxis([curveTime(Math.max(0, first - 1)), last], true);
}

/**
 * Returns a scatter plot of the mean delivery time against the bytes sent per item, with a labeled point for each row.
 * Returns null if there are fewer than two points.
 */
export function bytesFigure(tables: readonly ComparedGraph[]): Drawing | null {
  const { panels: titled, names, nameOf, hueOf, inGrid } = computePanelLayout(tables);
  const drawn = titled.map(({ title, rows }) => ({
    title,
    points: rows.flatMap((row) => {
      const [bytes, time] = [row.estimates.bytes_per_item!, row.estimates.mean_ms!].map(
        (estimate) => toSpot(null, estimate),
      );
      return Number.isNaN(bytes.y + time.y) ? [] : [{ row, bytes, time }];
    }),
  }));
  const all = drawn.flatMap(({ points }) => points);
  if (all.length < 2) return null;
  const x = withUnit(
    valueAxis(numbersIn(all.map(({ bytes }) => bytes))),
    'sent per node and item',
    OUTCOME.bytes_per_item,
  );
  const y = withUnit(
    outcomeAxis(numbersIn(all.map(({ time }) => time)), MILLISECONDS),
    'mean time to delivery',
    MILLISECONDS,
  );

  /**
   * Draws the figure, and redraws it with numbered points if the names are not legible.
   *
   * @param isNumbered whether to label points with numbers, which the legend explains, instead of names
   */
  function draw(canvas: Canvas, isNumbered = false): SVGSVGElement {
    const { palette, isNarrow } = canvas;
    const pointStyle = (name: string) => ({
      ...createLineStyle(palette, hueOf(name)),
      dash: undefined,
    });
    let isLegible = true;
    const panels = drawn.map(
      ({ title, points }): GridPanel => ({
        title,
        x: x.axis,
        xLabel: x.label,
        marks(toX, toY, frame) {
          const placed = points.map(({ row, bytes, time }) => ({
            x: toX(bytes.y),
            y: toY(time.y),
            style: { ...pointStyle(nameOf(row)), isHollow: deliveredShare(row) < 1 },
            across: [toX(bytes.low), toX(bytes.high)] as const,
            down: [toY(time.low), toY(time.high)] as const,
            text: [
              isNumbered ? `${names.indexOf(nameOf(row)) + 1}` : nameOf(row),
              ...(deliveredShare(row) < 1 ? [percentText(deliveredShare(row))] : []),
            ].join(': '),
          }));
          const labeled = pointLabels(placed, frame, palette);
          isLegible &&= labeled.isLegible;
          const createBars = (side: 'across' | 'down') =>
            placed.map(({ style, x, y, [side]: [low, high] }) => ({
              style: side === 'down' ? style : { color: style.color },
              spots: [{ x, y, low, high }],
            }));
          return [
            ...labeled.marks,
            ...lineMarks(createBars('across'), palette, true),
            ...lineMarks(createBars('down'), palette),
          ];
        },
      }),
    );
    const key = names.map((name, at) => ({ name: `${at + 1}: ${name}`, style: pointStyle(name) }));
    const svg = drawGrid(canvas, {
      ...inGrid(panels, isNarrow ? 1 : 2),
      y: { ...y, height: names.length > MAX_CURVES ? 340 : 220 },
      key: isNumbered ? key : [],
    });
    return isLegible || isNumbered ? svg : draw(canvas, true);
  }

  const total = tables.flatMap(({ rows }) => rows).length;
  const hasBars = all.some(
    ({ bytes, time }) => !Number.isNaN(bytes.low) || !Number.isNaN(time.low),
  );
  const notes = [
    'Lower is faster, and further left is cheaper.',
    hasBars && HIDDEN_BAR_NOTE,
    'Time is measured from when an item is published until a node first receives it. Bytes include everything that a node sends, except transport headers.',
    all.some(({ row }) => deliveredShare(row) < 1) &&
      'A hollow point marks incomplete delivery: its label gives the delivered share, and its time excludes items that never arrived.',
    all.length < total &&
      `${total - all.length} of ${total} points are missing, since some of their runs delivered nothing.`,
    ...logSentences({ bytes: x.axis, time: y.axis }),
  ];
  return {
    legend: `Each point shows the means over the runs of one parameter combination${hasBars ? ', and bars are 95 % confidence intervals' : ''}.`,
    notes,
    coverage: { shown: all.length, total, noun: 'point' },
    draw: (canvas) => draw(canvas),
  };
}
