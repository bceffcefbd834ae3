import type { Interval } from '../../../base/statistics/index.ts';
import type { OutcomeName, RunOutcome } from '../../../simulation/record/outcomes.ts';
import { type BehaviorTexts, isPlain } from '../combination.ts';
import { outcomeMean, type RunsSummary, SUMMARIZED } from '../summarize.ts';
import { withInterval } from './numbers.ts';

interface SummarizedRow extends RunsSummary {
  readonly behavior: BehaviorTexts;
  /** The lowest and highest means of several graphs, which stand in where the row has no mean. */
  readonly ranges?: Readonly<Record<'t99' | 'maxLoad', Interval | null>> | null;
}

/** The column of an outcome's means, in the tables of `gossip run` and `gossip compare`. */
export interface OutcomeColumn {
  readonly outcome: RunOutcome;
  readonly head: string;
  /** A sentence that explains the column. */
  readonly caption: string;
  /** Whether a row has no mean, since some of its runs never got that far. */
  readonly isMissed?: boolean;
  /** Returns the mean of a row, or else its range, or "-". `nodes` is the size of its graph; null: unknown. */
  cell(row: SummarizedRow, nodes: number | null): string;
  /** Formats any mean of this outcome, with an interval if one is given. */
  text(mean: number | null, interval: Interval | null, nodes: number | null): string;
}

/** Which rows call for a column, if these are not simply the rows whose runs have the outcome. */
const CALLS_FOR: Partial<Record<OutcomeName, (row: SummarizedRow) => boolean>> = {
  // Every table has its own column of rounds, which also tells of runs that did not converge.
  num_rounds: () => false,
  max_load: () => true,
  // The messages of the plain exchange follow from its rounds.
  messages: ({ behavior }) => !isPlain(behavior),
  // If nodes lose interest, few runs reach 99 % of them, and the residue says how many they reach.
  t99: ({ rumor }) => rumor === undefined,
  time100: ({ time }) => time !== undefined,
  reached: ({ rumor, reached }) => rumor === undefined && reached !== undefined,
};

/**
 * Returns the columns that a table of these rows needs, in the order of the table of outcomes. Callers take out those that
 * they place or omit by name, and show all others, so that a new outcome appears everywhere.
 */
export function outcomeColumns(
  rows: readonly SummarizedRow[],
): Partial<Record<OutcomeName, OutcomeColumn>> {
  const shown = SUMMARIZED.filter((outcome) =>
    rows.some(CALLS_FOR[outcome.name] ?? ((row) => has(row, outcome))),
  );
  return Object.fromEntries(
    shown.map((outcome) => {
      const column = columnOf(outcome);
      const isMissed = outcome.isNullable && rows.some((row) => column.cell(row, 1) === '-');
      const why = ' It is left out (-) if a run never gets that far.';
      return [
        outcome.name,
        isMissed ? { ...column, isMissed, caption: column.caption + why } : column,
      ];
    }),
  );
}

function has(row: SummarizedRow, outcome: RunOutcome): boolean {
  return row.outcomes?.[outcome.name] !== undefined || outcomeMean(row, outcome).mean !== null;
}

/** Returns the column of an outcome that has a summary. */
export function columnOf(outcome: RunOutcome): OutcomeColumn {
  const {
    decimals,
    scale,
    heading = outcome.heading,
    definition = outcome.definition,
  } = outcome.summary!;
  const text: OutcomeColumn['text'] = (mean, interval, nodes) => {
    if (mean === null || (scale === 'per node' && nodes === null)) return '-';
    return withInterval(mean, interval, (value) => {
      if (scale === 'percent') return `${(100 * value).toFixed(decimals)} %`;
      return (scale === 'per node' ? value / nodes! : value).toFixed(decimals);
    });
  };
  return {
    ...{ outcome, text, head: heading, caption: `${heading}: ${definition}.` },
    cell(row, nodes) {
      const { mean } = outcomeMean(row, outcome);
      const range = { t99: row.ranges?.t99, max_load: row.ranges?.maxLoad }[outcome.name as string];
      if (mean !== null || !range) return text(mean, null, nodes);
      return `${text(range.low, null, nodes)} to ${text(range.high, null, nodes)}`;
    },
  };
}
