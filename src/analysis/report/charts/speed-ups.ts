import { dot, ruleY } from '@observablehq/plot';
import { formatValue, PLAIN, SAME_RUNS } from '../../answer/format.ts';
import type {
  ComparedGraph,
  ComparedRow,
  ComparedSeries,
  Comparison,
} from '../../compare/index.ts';
import type { Names } from '../../compare/questions/names.ts';
import { type Canvas, DATUM_COLOR, withEnds } from './canvas.ts';
import { drawRows } from './row-chart.ts';

/**
 * Draws each algorithm's speed-up over the baseline, with its confidence interval.
 *
 * @param onAxis the graphs whose speed-ups the axis must cover. Pass the same list to several figures to give them the
 * same scale.
 */
export function drawSpeedUps(
  canvas: Canvas,
  graph: ComparedGraph,
  baseline: string,
  rowName: (row: ComparedRow) => string,
  onAxis: readonly ComparedGraph[] = [graph],
): SVGSVGElement {
  const { palette } = canvas;
  const { rows } = graph;
  const ratios = onAxis
    .flatMap((table) => table.rows)
    .flatMap(({ contrast }) =>
      contrast === null ? [] : [contrast.ratio, ...Object.values(contrast.interval ?? {})],
    );
  return drawRows(canvas, {
    rows,
    rowName,
    valueText: ratioText,
    valueTitle: speedUpTitle(rows.some(({ contrast }) => contrast?.interval && !contrast.isSame)),
    x: speedUpAxis(ratios, baseline),
    line: 1,
    marks: (placed) => {
      const drawn = placed
        .filter(({ row }) => row.isBaseline || row.contrast !== null)
        .map(({ row: { contrast, isBaseline }, y, color }) => ({
          ...withEnds(contrast?.ratio ?? 1, contrast?.interval),
          y,
          color,
          fill: isBaseline ? palette.ground : color,
        }));
      const fill = { value: 'fill', scale: null };
      return [
        ruleY(drawn, { x1: 'low', x2: 'high', y: 'y', stroke: DATUM_COLOR, strokeWidth: 2 }),
        dot(drawn, { x: 'value', y: 'y', r: 4, fill, stroke: DATUM_COLOR, strokeWidth: 1.5 }),
      ];
    },
  });
}

/** Returns a logarithmic axis, on which twice as fast and half as fast have the same distance from 1. */
function speedUpAxis(ratios: readonly number[], baseline: string) {
  const domain: [number, number] = [
    Math.min(0.9, ...ratios) / 1.04,
    Math.max(1.1, ...ratios) * 1.04,
  ];
  return { type: 'log', domain, label: `times as fast as ${baseline}` } as const;
}

function speedUpTitle(hasIntervals: boolean): string {
  return hasIntervals ? 'speed-up (95 % CI)' : 'speed-up';
}

function ratioText({ isBaseline, contrast }: ComparedRow): string {
  if (isBaseline) return 'baseline';
  if (contrast === null) return '-';
  if (contrast.isSame) return SAME_RUNS;
  return formatValue(contrast.ratio, PLAIN, contrast.interval);
}

/** Draws each algorithm's speed-up over the baseline on each graph, and its mean over all graphs. */
export function drawOverGraphs(
  canvas: Canvas,
  { baseline }: Comparison,
  { rows }: ComparedSeries,
  names: Names,
): SVGSVGElement {
  const { palette } = canvas;
  const all = rows.map((row) => (row.isBaseline ? [] : row.ratios));
  const ends = rows.flatMap(({ interval }) => Object.values(interval ?? {}));
  return drawRows(canvas, {
    rows,
    rowName: names.rowName,
    valueText: (row) => (row.isBaseline ? 'baseline' : formatValue(row.ratio, PLAIN, row.interval)),
    valueTitle: speedUpTitle(rows.some(({ interval }) => interval !== null)),
    x: speedUpAxis([...all.flat(), ...ends], baseline),
    line: 1,
    marks: (placed) => {
      const each = placed.flatMap((place, index) =>
        all[index].map((ratio) => ({ ...place, ratio })),
      );
      const means = placed.map(({ row, y }) => ({ ...withEnds(row.ratio, row.interval), y }));
      return [
        dot(each, { x: 'ratio', y: 'y', r: 4.5, fill: DATUM_COLOR, fillOpacity: 0.45 }),
        ruleY(means, { x1: 'low', x2: 'high', y: 'y', stroke: palette.ink, strokeWidth: 1.5 }),
        dot(means, { x: 'value', y: 'y', r: 2.5, fill: palette.ink }),
      ];
    },
  });
}
