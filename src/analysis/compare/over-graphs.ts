import { FEWEST_FOR_INTERVAL, type Interval, meanInterval } from '../../base/statistics/index.ts';
import type { RunRow } from '../../simulation/storage/index.ts';
import type { SpeedUp } from './pairs.ts';
import { ratioOverGraphs } from './ratio-over-graphs.ts';
import type { ReportRow } from './report-row.ts';
import { summarize } from './summarize.ts';

/** The row of one graph and its runs. */
export interface GraphRuns {
  readonly row: ReportRow;
  readonly runs: readonly RunRow[];
}

/**
 * Returns the row over all graphs of one execution. Graphs of the same size may be a sample of such graphs, so the row
 * has their means. Graphs of different sizes were chosen, and a mean of their rounds has no meaning. Speed-ups are
 * ratios, so they can be averaged over any graphs.
 */
export function overGraphs(graphs: readonly GraphRuns[], comparisons: number): ReportRow {
  const rows = graphs.map(({ row }) => row);
  const { nodes } = rows[0];
  const isOneSize = rows.every((row) => row.nodes === nodes);
  const summary = summarize(graphs.flatMap(({ runs }) => runs));
  const means = rows.map(({ meanRounds }) => meanRounds ?? Number.NaN);
  const joined = (texts: readonly string[]) => [...new Set(texts)].join(', ');
  return {
    ...rows[0],
    ...summary,
    ...(!isOneSize && NO_MEANS),
    graph: `all ${rows.length} graphs`,
    size: undefined,
    nodes: isOneSize ? nodes : null,
    population: 'graphs',
    start: joined(rows.map(({ start }) => start)),
    furtherRuns: joined(rows.map(({ furtherRuns }) => furtherRuns)),
    interval: isOneSize ? meanInterval(means) : null,
    isBaseline: rows.every(({ isBaseline }) => isBaseline),
    speedUp: commonSpeedUp(rows, comparisons),
    ranges: {
      meanRounds: rangeOf(rows.map(({ meanRounds }) => meanRounds)),
      t99: rangeOf(rows.map(({ t99 }) => t99)),
      maxLoad: rangeOf(rows.map(({ maxLoad }) => maxLoad)),
      speedUp: rangeOf(rows.map(({ speedUp }) => speedUp?.ratio ?? null)),
    },
  };
}

const NO_MEANS = {
  meanRounds: null,
  medianRounds: null,
  lowerBound: null,
  t99: null,
  maxLoad: null,
  messages: null,
  rumor: undefined,
  time: undefined,
  reached: undefined,
} as const;

/** Null with fewer than 5 graphs, which only have a range. */
function commonSpeedUp(rows: readonly ReportRow[], comparisons: number): SpeedUp | null {
  const ratios = rows.flatMap(({ speedUp }) => speedUp?.ratio ?? []);
  if (ratios.length < Math.max(FEWEST_FOR_INTERVAL, rows.length)) return null;
  const { ratio, interval } = ratioOverGraphs(ratios, comparisons);
  return { ratio, interval };
}

function rangeOf(values: readonly (number | null)[]): Interval | null {
  const known = values.filter((value) => value !== null);
  if (known.length < values.length) return null;
  return { low: Math.min(...known), high: Math.max(...known) };
}
