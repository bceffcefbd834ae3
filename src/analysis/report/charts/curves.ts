import type { ComparedGraph, ComparedRow } from '../../compare/index.ts';
import { findSpread, type RoundsBand, type Spread } from '../spread.ts';
import { levelAxis, valueAxis } from './axes.ts';
import type { Canvas } from './canvas.ts';
import { columnsFor, drawGrid, type GridPanel } from './grid.ts';
import { listKnowledgeKinds } from './knowledge-key.ts';
import { inPixels, lineMarks, type Spot, withoutInterval } from './lines.ts';
import { knowledgeColor } from './palette.ts';

/** The data for one panel: an algorithm's row and the progress curves of its runs. */
interface Panel {
  readonly row: ComparedRow;
  readonly spread: Exclude<Spread, { kind: 'delivery' }>;
}

/** A note for figures by round. */
export const ENDED_NOTE = 'After a run has ended, its curve stays at its last value.';

/** Returns one panel for each row of the table whose runs recorded progress curves, in table order. */
export function listCurvePanels({ rows }: ComparedGraph, spreads: readonly Spread[]): Panel[] {
  return rows.flatMap((row) => {
    const spread = findSpread(row, spreads);
    return spread === undefined || spread.kind === 'delivery' ? [] : [{ row, spread }];
  });
}

/**
 * Draws how a value spreads, with one panel per algorithm. Each panel shows the median and the 10th to 90th percentile
 * of the algorithm's runs, and the median of the baseline.
 *
 * @param nodes the number of nodes in the graph, or null if unknown
 */
export function drawCurves(
  canvas: Canvas,
  panels: readonly Panel[],
  nodes: number | null,
  rowName: (row: ComparedRow) => string,
): SVGSVGElement {
  const { isNarrow, palette } = canvas;
  const { spotsOf, last, axis, label } = createCurveScale(panels, nodes);
  const baseline = panels.length > 1 ? panels.find(({ row }) => row.isBaseline) : undefined;
  const dashed = { color: palette.quiet, dash: '3,2' };
  const solid = (knows: ComparedRow['knows']) => ({
    color: knowledgeColor(knows, palette),
    dash: 'none',
  });
  const medians = baseline ? spotsOf(baseline).map(withoutInterval) : [];
  const kinds = listKnowledgeKinds(panels.map(({ row }) => row));
  const x = levelAxis([0, last], { hasRoundTicks: true });
  const columns = columnsFor(panels.length, isNarrow ? 2 : 4);
  return drawGrid(canvas, {
    panels: panels.map((panel): GridPanel => {
      const curve = { style: solid(panel.row.knows), spots: spotsOf(panel) };
      const lines =
        baseline && panel !== baseline ? [{ style: dashed, spots: medians }, curve] : [curve];
      return {
        title: rowName(panel.row),
        x,
        xLabel: 'round',
        marks: (toX, toY) => lineMarks(inPixels(lines, toX, toY), palette),
      };
    }),
    columns,
    y: { axis, label, height: panels.length > columns ? 72 : 150 },
    key: [
      ...(kinds.length > 1 ? kinds : []).map((kind) => ({
        name: kind === null ? 'required knowledge unknown' : `a node knows ${kind}`,
        style: solid(kind),
      })),
      ...(baseline ? [{ name: rowName(baseline.row), style: dashed }] : []),
    ],
  });
}

/** Returns the vertical axis, the last round, and a function that converts a curve to points on that axis. */
function createCurveScale(panels: readonly Panel[], nodes: number | null) {
  const isHolding = panels[0].spread.kind === 'holding';
  const isShare = isHolding && nodes !== null;
  const last = Math.max(...panels.map(({ spread }) => spread.rounds.at(-1)!));
  const values = panels.flatMap(({ spread: { low, median, high } }) => [
    ...low,
    ...median,
    ...high,
  ]);
  // The range of the nodes' values (max - min) shrinks by a constant factor each round and finally reaches 0. A
  // logarithmic axis cannot show 0, so plot 0 as the smallest positive value.
  const minValue = isHolding
    ? 0
    : values.reduce((low, value) => (value > 0 && value < low ? value : low), 1);
  const scaled = (value: number) => Math.max(minValue, isShare ? (100 * value) / nodes : value);
  return {
    spotsOf: ({ spread }: Panel) => toSpots(spread, last, scaled),
    last,
    axis: valueAxis(isShare ? [0, 100] : [minValue, ...values.map(scaled)], !isHolding),
    label: isHolding
      ? `${isShare ? '% of nodes' : 'nodes'} with the final value`
      : 'range of values (max - min)',
  };
}

/** Converts a band to points with the values that `scaled` returns, and extends its last value to the round `last`. */
export function toSpots(
  { rounds, low, median, high }: RoundsBand,
  last: number,
  scaled: (value: number) => number,
): Spot[] {
  const spots = rounds.map((x, at) => ({
    x,
    y: scaled(median[at]),
    low: scaled(low[at]),
    high: scaled(high[at]),
  }));
  return [...spots, { ...spots.at(-1)!, x: last }];
}
