/** The outcomes that the answers of questions show, in words for readers who are new to the field. */
import type { OutcomeName } from '../../../../../simulator/record/outcomes.ts';

/** An outcome in a chart. */
export interface ChartedOutcome {
  readonly name: OutcomeName;
  /** The name of its row, in a chart of several outcomes. */
  readonly caption?: string;
  /** A clause for the headline, in which # stands for the value. */
  readonly phrase?: string;
}

/** A chart with one axis: either one outcome of several simulations (sides), or several outcomes of one simulation. */
export interface Chart {
  readonly title: string;
  readonly outcomes: readonly ChartedOutcome[];
}

/** The charts for broadcasts: how long an item takes to spread, and how many bytes it costs. */
export const BROADCAST_CHARTS: readonly Chart[] = [
  {
    title: 'Mean time until a node has an item',
    outcomes: [{ name: 'mean_ms', phrase: 'items take # on average' }],
  },
  {
    title: 'Time within which 99 % of all deliveries happen',
    outcomes: [{ name: 'delivery_p99_ms' }],
  },
  {
    title: 'What a node sends per item',
    outcomes: [{ name: 'bytes_per_item', phrase: 'a node sends # per item' }],
  },
];

/** The charts for a single cluster: how fast it detects a crash, and how often it raises false alarms. */
export const CRASH_CHARTS: readonly Chart[] = [
  {
    title: 'Time from the crash until',
    outcomes: [
      { name: 'first_suspect_ms', caption: 'a node suspects it' },
      { name: 'first_dead_ms', caption: 'a node marks it failed' },
      { name: 'all_dead_ms', caption: 'all nodes know' },
    ],
  },
  {
    title: 'False alarms per node and hour',
    outcomes: [
      { name: 'false_suspicions', caption: 'suspected' },
      { name: 'false_deaths', caption: 'marked failed' },
    ],
  },
];

/** The crash detection charts for comparing two clusters. */
export const CRASH_COMPARED: readonly Chart[] = [
  {
    title: 'Time until all nodes know of a crash',
    outcomes: [{ name: 'all_dead_ms', phrase: 'all nodes know of a crash after # on average' }],
  },
  {
    title: 'Wrongly marked failed, per node and hour',
    outcomes: [{ name: 'false_deaths', phrase: 'a node is wrongly marked failed # times an hour' }],
  },
  {
    title: 'What a node sends',
    outcomes: [{ name: 'load_bytes_per_s', phrase: 'a node sends #' }],
  },
  { title: 'Wrongly suspected, per node and hour', outcomes: [{ name: 'false_suspicions' }] },
];

/** Adapts crash detection charts to a protocol that has no suspicions. */
export function withoutSuspicions(charts: readonly Chart[]): Chart[] {
  return charts.flatMap((chart) => {
    const outcomes = chart.outcomes.filter(
      ({ name }) => name !== 'first_suspect_ms' && name !== 'false_suspicions',
    );
    return outcomes.length > 0 ? { ...chart, outcomes } : [];
  });
}
