/** Draws the susceptible, active and stopped nodes of epidemics by round. */
import type { ComparedGraph, ComparedRow } from '../../compare/index.ts';
import type { RoundsBand, Spread } from '../spread.ts';
import { levelAxis, valueAxis } from './axes.ts';
import { ENDED_NOTE, listCurvePanels, toSpots } from './curves.ts';
import type { Drawing } from './figure.ts';
import { columnsFor, drawGrid, type GridPanel } from './grid.ts';
import { inPixels, lineMarks } from './lines.ts';
import { SERIES } from './palette.ts';

/** Gray, amber and plum, as in the web UI's replay. */
const STYLES = {
  susceptible: { color: '#858c99', dash: '5,3', width: 2 },
  active: { color: SERIES[1], dash: 'none', width: 2 },
  stopped: { color: SERIES[3], dash: '1.5,2.5', width: 2 },
} as const;

/** Returns the drawing for a table, with one panel per epidemic; null if the table has none. */
export function statesDrawing(
  graph: ComparedGraph,
  spreads: readonly Spread[],
  rowName: (row: ComparedRow) => string,
): Drawing | null {
  const { nodes } = graph.conditions;
  const panels = listCurvePanels(graph, spreads).flatMap(({ row, spread: { states } }) =>
    states ? { row, ...states } : [],
  );
  if (panels.length === 0 || nodes === null) return null;
  const last = Math.max(1, ...panels.map(({ active }) => active.rounds.at(-1)!));
  const toPercent = (band: RoundsBand) => toSpots(band, last, (count) => (100 * count) / nodes);

  return {
    legend: 'Lines are the median of the runs, and bands their 10th to 90th percentile.',
    notes: [
      'A susceptible node does not have the rumor, an active one spreads it, and a stopped one no longer does.',
      'Runs peak in different rounds, so the median of the active nodes can stay below the mean peak, and the three medians need not add up to 100 %.',
      panels.some(({ largeOutbreaks }) => largeOutbreaks) &&
        'Where the final sizes fall into two groups, a panel shows only the large outbreaks.',
      ENDED_NOTE,
    ],
    coverage: { shown: panels.length, total: graph.rows.length, noun: 'row' },
    draw(canvas) {
      const columns = columnsFor(panels.length, canvas.isNarrow ? 2 : 3);
      return drawGrid(canvas, {
        panels: panels.map(({ row, reached, active, stopped, largeOutbreaks }): GridPanel => {
          const lines = [
            {
              style: STYLES.susceptible,
              spots: toSpots(reached, last, (count) => 100 - (100 * count) / nodes),
            },
            { style: STYLES.active, spots: toPercent(active) },
            { style: STYLES.stopped, spots: toPercent(stopped) },
          ];
          const part = largeOutbreaks
            ? `: large outbreaks, ${largeOutbreaks} of ${row.runs} runs`
            : '';
          return {
            title: `${rowName(row)}${part}`,
            x: levelAxis([0, last], { hasRoundTicks: true }),
            xLabel: 'round',
            marks: (toX, toY) => lineMarks(inPixels(lines, toX, toY), canvas.palette),
          };
        }),
        columns,
        y: {
          axis: valueAxis([0, 100]),
          label: '% of nodes',
          height: panels.length > columns ? 100 : 170,
        },
        key: Object.entries(STYLES).map(([name, style]) => ({ name, style })),
      });
    },
  };
}
