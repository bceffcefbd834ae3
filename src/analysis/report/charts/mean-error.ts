/** Draws the error of the mean by round, on a logarithmic axis. */
import type { ComparedGraph, ComparedRow } from '../../compare/index.ts';
import type { Spread } from '../spread.ts';
import { levelAxis, valueAxis } from './axes.ts';
import { ENDED_NOTE, listCurvePanels, toSpots } from './curves.ts';
import type { Drawing } from './figure.ts';
import { columnsFor, drawGrid, type GridPanel } from './grid.ts';
import { inPixels, lineMarks, numbersIn } from './lines.ts';
import { SERIES } from './palette.ts';

const STYLE = { color: SERIES[0], dash: 'none' };

/** Returns the drawing for a table, with one panel per row; null if no median is ever above 0. */
export function meanErrorDrawing(
  graph: ComparedGraph,
  spreads: readonly Spread[],
  rowName: (row: ComparedRow) => string,
): Drawing | null {
  const bands = listCurvePanels(graph, spreads).flatMap(({ row, spread: { meanError } }) =>
    meanError ? { row, band: meanError } : [],
  );
  const last = Math.max(...bands.map(({ band }) => band.rounds.at(-1)!));
  const panels = bands.map(({ row, band }) => ({
    row,
    isExact: band.median.every((error) => error === 0),
    // A level line after a row's last run would look like a limit to its accuracy.
    spots: toSpots(band, band.rounds.at(-1)!, (error) => error || Number.NaN),
  }));
  if (panels.every(({ isExact }) => isExact)) return null;

  return {
    legend: 'Lines are the median of the runs, and bands their 10th to 90th percentile.',
    notes: [
      'The error is the distance between the mean over the nodes that are up and the mean of the start values. It does not show whether the nodes agree.',
      'The axis is logarithmic, so a line or a band has a gap where it reaches 0.',
      ENDED_NOTE,
    ],
    coverage: { shown: panels.length, total: graph.rows.length, noun: 'row' },
    draw(canvas) {
      const columns = columnsFor(panels.length, canvas.isNarrow ? 2 : 4);
      const errors = numbersIn(panels.flatMap(({ spots }) => spots)).filter((error) => error > 0);
      return drawGrid(canvas, {
        panels: panels.map(
          ({ row, isExact, spots }): GridPanel => ({
            title: `${rowName(row)}${isExact ? ': median 0 in all rounds' : ''}`,
            x: levelAxis([0, last], { hasRoundTicks: true }),
            xLabel: 'round',
            marks: (toX, toY) =>
              lineMarks(inPixels([{ style: STYLE, spots }], toX, toY), canvas.palette),
          }),
        ),
        columns,
        y: {
          axis: valueAxis(errors, true),
          label: 'error of the mean / range of the start values',
          height: panels.length > columns ? 100 : 170,
        },
        key: [],
      });
    },
  };
}
