import { dot, rectX, ruleX, ruleY } from '@observablehq/plot';
import { mean, quantile } from '../../../base/statistics/index.ts';
import { shareText } from '../../answer/format.ts';
import type { ComparedGraph, ComparedRow } from '../../compare/index.ts';
import { type Canvas, DATUM_COLOR, withEnds } from './canvas.ts';
import { drawRows } from './row-chart.ts';

/** The axis is logarithmic if maximum / minimum is greater than this. */
const WIDE_RANGE = 15;
/**
 * The maximum number of histogram bins per row. Normally, each distinct number of rounds gets its own bin. If that
 * would exceed this limit, the bins are made wider.
 */
const MAX_BINS = 60;

/** Draws the distribution of rounds per algorithm, with quartiles and the mean with its interval. */
export function drawDistribution(
  canvas: Canvas,
  { rows }: ComparedGraph,
  rowName: (row: ComparedRow) => string,
): SVGSVGElement {
  const { palette } = canvas;
  // Sort to find the extremes, because Math.min and Math.max fail with very many arguments.
  const all = rows
    .flatMap(({ rounds }) => rounds.filter((count) => count !== null))
    .sort((a, b) => a - b);
  const ends = rows.flatMap(({ interval }) => Object.values(interval ?? {}));
  const min = Math.min(all[0], ...ends);
  const max = Math.max(all.at(-1)!, ...ends);
  const isWide = min > 0 && max / min > WIDE_RANGE;
  // An axis needs at least two ticks.
  const margin = min === max ? 1 : 0.5;
  const step = Math.ceil((all.at(-1)! - all[0] + 1) / MAX_BINS);
  const toBin = (count: number) =>
    isWide && step > 1 ? (MAX_BINS * Math.log(count / min)) / Math.log(max / min) : count / step;
  const bins = rows.map((row) => computeBins(row, toBin));
  const highest = Math.max(...bins.flat().map(({ runs }) => runs));
  return drawRows(canvas, {
    rows,
    rowName,
    valueText: meanText,
    valueTitle: 'mean',
    x: {
      label: isWide ? 'rounds (logarithmic)' : 'rounds',
      ...(isWide
        ? { type: 'log', domain: [min * 0.9, max * 1.1] }
        : { domain: [min - margin, max + margin], isWhole: true }),
    },
    marks: (placed) => {
      const { height } = placed[0];
      const discs = placed.flatMap(({ y, color }, index) =>
        bins[index].map(({ rounds, runs }) => ({
          rounds,
          color,
          y: y - height * 0.16,
          r: height * 0.26 * Math.sqrt(runs / highest),
        })),
      );
      const boxes = placed.flatMap(({ row: { rounds, meanRounds, interval }, y, color }) => {
        if (meanRounds === null) return [];
        const [minRounds, first, median, third, maxRounds] = [0, 0.25, 0.5, 0.75, 1].map((share) =>
          quantile(rounds as number[], share),
        );
        const quartiles = { min: minRounds, first, median, third, max: maxRounds };
        return [{ ...quartiles, ...withEnds(meanRounds, interval), y: y + height * 0.26, color }];
      });
      const box = {
        y1: boxes.map(({ y }) => y - 3),
        y2: boxes.map(({ y }) => y + 3),
        stroke: DATUM_COLOR,
      };
      const r = { value: 'r', scale: null };
      return [
        dot(discs, { x: 'rounds', y: 'y', r, fill: DATUM_COLOR, fillOpacity: 0.55 }),
        ruleY(boxes, { x1: 'min', x2: 'max', y: 'y', stroke: DATUM_COLOR, strokeWidth: 1 }),
        rectX(boxes, { x1: 'first', x2: 'third', fill: palette.ground, ...box }),
        ruleX(boxes, { x: 'median', strokeWidth: 2, ...box }),
        ruleY(boxes, { x1: 'low', x2: 'high', y: 'y', stroke: palette.ink, strokeWidth: 1.5 }),
        dot(boxes, { x: 'value', y: 'y', r: 2.5, fill: palette.ink }),
      ];
    },
  });
}

/**
 * Counts the runs in each bin. A bin is drawn at the mean rounds of its runs, so it never lies outside the observed
 * range.
 */
function computeBins({ rounds }: ComparedRow, toBin: (rounds: number) => number) {
  const bins = Map.groupBy(
    rounds.filter((count) => count !== null),
    (count) => Math.floor(toBin(count)),
  );
  return [...bins.values()].map((counts) => ({ rounds: mean(counts), runs: counts.length }));
}

function meanText(row: ComparedRow): string {
  return (
    row.meanRounds?.toFixed(2) ?? shareText(row.runs - row.converged, row.runs, 'not converged')
  );
}
