import { areaY, axisX, axisY, gridY, lineY, text } from '@observablehq/plot';
import type { ComparedGraph, ComparedRow } from '../../compare/index.ts';
import type { Spread } from '../spread.ts';
import { type Canvas, drawPlot, widthOf, wrapName } from './canvas.ts';
import { addKnowledgeKey, hasKnowledgeKey } from './knowledge-key.ts';
import { knowledgeColor } from './palette.ts';

const LEFT = 34;
const GAP = 22;

/** An algorithm and its curves. */
interface Panel {
  readonly row: ComparedRow;
  readonly spread: Spread;
}

interface Point {
  readonly panel: number;
  readonly round: number;
  readonly low: number;
  readonly median: number;
  readonly high: number;
}

/** Returns the algorithms of a graph that have curves, in the order of the table. */
export function panelsOf(
  { rows, conditions: { graph } }: ComparedGraph,
  spreads: readonly Spread[],
): Panel[] {
  return rows.flatMap((row) => {
    const { folder, parameters } = row;
    const spread = spreads.find(
      (one) => one.folder === folder && one.graph === graph && one.parameters === parameters,
    );
    return spread === undefined ? [] : [{ row, spread }];
  });
}

/**
 * Draws how a value spreads: one panel per algorithm, with the median and the 10th to 90th percentile of its runs, and
 * the median of the baseline.
 *
 * @param nodes the number of nodes of the graph; null: unknown
 * @param baseline the name of the algorithm that the others are compared with
 */
export function drawCurves(
  canvas: Canvas,
  panels: readonly Panel[],
  nodes: number | null,
  baseline: string,
  rowName: (row: ComparedRow) => string,
): SVGSVGElement {
  const { isNarrow, palette } = canvas;
  const columns = Math.min(panels.length, isNarrow ? 2 : 4);
  const width = (widthOf(canvas) - LEFT) / columns;
  const size = isNarrow ? 9 : 10;
  const titles = panels.map(({ row }, panel) => ({
    panel,
    lines: wrapName(rowName(row), size, width - GAP, 3),
  }));
  const above = 6 + size * 1.05 * Math.max(...titles.map(({ lines }) => lines.length));
  const { own, others, last, y, what } = pointsOf(panels, nodes);
  const facets = {
    fx: ({ panel }: { panel: number }) => panel % columns,
    fy: ({ panel }: { panel: number }) => Math.floor(panel / columns),
  };
  const color = {
    value: ({ panel }: Point) => knowledgeColor(panels[panel].row.knows, palette),
    scale: null,
  };
  const still = { tickSize: 0, fill: palette.quiet } as const;
  const label = `${what}, by round${others.length === 0 ? '' : `; dashed: ${baseline}`}`;
  const each = { ...facets, x: 'round', z: 'panel' } as const;
  const dashed = { stroke: palette.quiet, strokeWidth: 1, strokeDasharray: '3,2' };
  const rows = panels.map(({ row }) => row);
  const top = hasKnowledgeKey(rows) ? 28 : 4;
  const svg = drawPlot(canvas, {
    height: Math.ceil(panels.length / columns) * (above + (isNarrow ? 56 : 80)) + top + 38,
    ...{ marginLeft: LEFT, marginRight: 10, marginTop: top, marginBottom: 38 },
    x: { domain: [0, last], label: null },
    y: { ...y, label: null, insetTop: above },
    fx: { axis: null, padding: GAP / width },
    fy: { axis: null, padding: 0.12 },
    marks: [
      gridY({ ticks: 2, stroke: palette.line, strokeOpacity: 1 }),
      axisY({ ticks: 2, label: null, ...still }),
      axisX({ ticks: 4, label, labelAnchor: 'center', labelArrow: 'none', ...still }),
      lineY(others, { ...each, y: 'median', ...dashed }),
      areaY(own, { ...each, y1: 'low', y2: 'high', fill: color, fillOpacity: 0.25 }),
      lineY(own, { ...each, y: 'median', stroke: color, strokeWidth: 1.75 }),
      text(titles, {
        ...facets,
        ...{ text: ({ lines }) => lines.join('\n'), fontSize: size, lineHeight: 1.05 },
        ...{ frameAnchor: 'top-left', lineAnchor: 'bottom', dy: above - 5, fill: palette.ink },
      }),
    ],
  });
  return addKnowledgeKey(svg, canvas, rows);
}

/** Returns the curves of all panels, the baseline's curve for the other panels, and the axis. */
function pointsOf(panels: readonly Panel[], nodes: number | null) {
  const isHolding = panels[0].spread.kind === 'holding';
  const isShare = isHolding && nodes !== null;
  const last = Math.max(...panels.map(({ spread }) => spread.rounds.at(-1)!));
  const positive = panels.flatMap(({ spread }) => spread.low.filter((value) => value > 0));
  // Distances shrink by the same factor each round, down to 0, which a logarithmic axis cannot show.
  const least = isHolding ? 0 : Math.min(1, ...positive);
  const scaled = (value: number) => Math.max(least, isShare ? (100 * value) / nodes : value);
  const pointsIn = ({ rounds, low, median, high }: Spread, panel: number): Point[] => {
    const points = rounds.map((round, index) => ({
      ...{ panel, round, low: scaled(low[index]) },
      ...{ median: scaled(median[index]), high: scaled(high[index]) },
    }));
    // The last value of a curve stays until the end of the axis.
    return [...points, { ...points.at(-1)!, round: last }];
  };
  const baseline = panels.find(({ row }) => row.isBaseline)?.spread;
  return {
    last,
    own: panels.flatMap(({ spread }, panel) => pointsIn(spread, panel)),
    others: panels.flatMap(({ row }, panel) =>
      baseline === undefined || row.isBaseline ? [] : pointsIn(baseline, panel),
    ),
    y: isShare ? { domain: [0, 100] } : isHolding ? {} : { type: 'log' as const },
    what: isHolding
      ? `${isShare ? '% of nodes' : 'nodes'} with the final value`
      : 'range of values (max - min)',
  };
}
