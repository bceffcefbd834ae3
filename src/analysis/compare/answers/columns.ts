/**
 * Builds the outcome columns for the tables of `gossip run` and of rankings. The columns are derived from the outcome
 * declarations.
 */
import type { Interval } from '../../../base/statistics/index.ts';
import { hasFaultOnAllNodes } from '../../../simulator/evidence/faults.ts';
import { SUBJECTS } from '../../../simulator/record/outcome-declaration.ts';
import {
  isPooled,
  OUTCOME,
  type OutcomeName,
  preferredOutcome,
  type RunOutcome,
} from '../../../simulator/record/outcomes.ts';
import type { Timed } from '../../../simulator/record/timed-outcomes.ts';
import { type Cell, type ColumnSpec, type DraftNote, explanations } from '../../answer/answer.ts';
import { EMPTY_CELL, listText, rangeCell } from '../../answer/format.ts';
import { type Estimate, estimateCell, measuredPart } from '../data/estimate.ts';
import { isDeliveryTime, lacksTimes, poolsRuns } from '../data/pooled.ts';
import { findUnmet, isMeaningful } from '../data/protocol-descriptions.ts';
import type { Sample } from '../data/samples.ts';
import { defaultStatistic, type Statistic, statisticName } from '../data/statistic.ts';
import { estimateIn, type RunsSummary } from '../questions/summarize.ts';

/** A row of an outcome table: the summary of one or more samples, together with their configuration. */
export interface OutcomeRow extends RunsSummary, Omit<Sample, 'runs'> {
  /** The lowest and highest per-graph means of some outcomes. Set only if the row covers graphs of several sizes. */
  readonly outcomeRanges?: Partial<Record<OutcomeName, Interval | null>>;
}

/** A row of timed runs. */
export type TimedOutcomeRow = Timed<OutcomeRow>;

/** The column of an outcome. */
export interface OutcomeColumn extends ColumnSpec<OutcomeRow> {
  readonly statistic: Statistic;
}

/**
 * For each outcome, an optional predicate that must hold for the outcome's column to be shown. Without a predicate, the
 * column is shown whenever the rows have values for it.
 */
export type ColumnRules<Row = OutcomeRow> = Partial<
  Record<OutcomeName, (rows: readonly Row[]) => boolean>
>;

/** Checks whether rows have a traffic rate. A single item has none, unless the nodes keep sending for another reason. */
export function hasRates(rows: readonly Pick<OutcomeRow, 'timedKind' | 'settings'>[]): boolean {
  return (
    rows.some(({ timedKind }) => timedKind!.views) ||
    !rows.some(({ settings }) => settings.items === 1)
  );
}

/**
 * Checks whether a count of the false deaths of healthy nodes is worth showing, because there are others too. Without
 * healthy nodes, it is 0 by definition, which would read as a finding.
 */
export function differsFromFalseDeaths(
  rows: readonly Pick<OutcomeRow, 'estimates' | 'faultSpec' | 'conditions'>[],
  name: OutcomeName,
): boolean {
  if (rows.some((row) => hasFaultOnAllNodes(row, row.conditions.nodes))) return false;
  return rows.some(
    ({ estimates }) => estimates[name] && estimates[name].events !== estimates.false_deaths?.events,
  );
}

/** An interval counts as wide if its half-width exceeds this fraction of the value. */
const WIDE_INTERVAL_FRACTION = 0.05;

/** Returns a row's estimate of an outcome, or undefined if the outcome does not apply to the row. */
function shownEstimate(row: OutcomeRow, name: OutcomeName): Estimate | undefined {
  if (lacksTimes(row) && isDeliveryTime(OUTCOME[name])) return undefined;
  if (findUnmet(row, row.timedKind?.description?.outcomes?.[name]?.when)) return undefined;
  return isMeaningful(row, name) ? estimateIn(row, name) : undefined;
}

/** Returns the columns of those outcomes that are worth showing for these rows, ordered by subject. */
export function outcomeColumns<Row extends OutcomeRow>(
  outcomes: readonly RunOutcome[],
  rows: readonly Row[],
  rules: ColumnRules<Row>,
): OutcomeColumn[] {
  const isInformative = (row: OutcomeRow, outcome: RunOutcome) => {
    const { name, summary, priority } = outcome;
    const estimate = shownEstimate(row, name);
    const { value } = measuredPart(estimate);
    return value === null
      ? (priority === 1 || isPooled(outcome)) && Boolean(estimate?.unfinished)
      : value !== summary!.omittedAt;
  };
  const rank = ({ subject = 'other', dimension }: RunOutcome) =>
    2 * SUBJECTS.indexOf(subject) + Number(dimension === 'share' || dimension === 'number');
  return (
    outcomes
      .filter(({ priority, summary }) => priority !== undefined && summary !== undefined)
      // A replaced outcome is shown only for the sake of rows that lack its replacement.
      .filter((outcome) =>
        rows.some(
          (row) =>
            preferredOutcome([row], outcome.name) === outcome.name && isInformative(row, outcome),
        ),
      )
      .filter(({ name }) => rules[name]?.(rows) ?? true)
      .sort((a, b) => rank(a) - rank(b))
      .map(outcomeColumn)
  );
}

/** Returns the table column of an outcome. The outcome's declaration must have a `summary`. */
export function outcomeColumn(outcome: RunOutcome): OutcomeColumn {
  const { name, priority = 1, unit, definition, dimension } = outcome;
  const { kind, decimals, isPerNode, heading = outcome.heading } = outcome.summary!;
  const statistic = { ...defaultStatistic(outcome), decimals };
  // Only the main columns always show their confidence intervals. Showing all intervals would make the important ones
  // hard to find.
  const isMain = kind === 'rate' || (priority === 1 && MAIN_SUBJECTS.includes(statistic.subject));

  function cell(row: OutcomeRow): Cell {
    const given = shownEstimate(row, name);
    const range = row.outcomeRanges?.[name];
    if (given === undefined) return range ? rangeCell(range, statistic) : EMPTY_CELL;
    const { nodes } = row.conditions;
    if (isPerNode && nodes === null) return EMPTY_CELL;
    // The delivered, detected and known shares have separate columns.
    const {
      delivered: _,
      detected: __,
      known: ___,
      ...cellEstimate
    } = isPerNode ? divideByNodes(given, nodes!) : given;
    const whole = estimateCell(cellEstimate, statistic);
    const { value, interval, isAlike } = measuredPart(cellEstimate);
    const isWide =
      interval !== null && interval.high - interval.low > 2 * WIDE_INTERVAL_FRACTION * value!;
    if (kind !== 'mean' && (isMain || (isWide && !isAlike))) return whole;
    const bare = { interval: null, isAlike: false };
    const partial = cellEstimate.partial && { ...cellEstimate.partial, ...bare };
    const { text, lines } = estimateCell({ ...cellEstimate, ...bare, partial }, statistic);
    // Outcomes with the summary kind `mean` (secondary outcomes of round-based runs) have no interval at all. For other
    // kinds, a narrow interval stays in the cell's data but is not printed.
    return kind === 'mean' ? { value: whole.value, text, lines } : { ...whole, text, lines };
  }

  const per = dimension === 'event rate' ? `, ${unit}` : '';
  return {
    id: isPerNode ? `${name}_per_node` : statisticName(outcome),
    label: heading,
    unit: isPerNode ? `${unit} per node` : unit,
    type: 'number',
    priority,
    definition: `${heading}${per}: ${definition}.`,
    statistic,
    cell,
  };
}

const MAIN_SUBJECTS: readonly Statistic['subject'][] = [
  'speed',
  'reach',
  'delivery time',
  'detection',
  'leaves',
  'agreement',
];

function divideByNodes(estimate: Estimate, nodes: number): Estimate {
  const { value, partial } = estimate;
  return {
    ...estimate,
    value: value === null ? null : value / nodes,
    interval: null,
    ...(partial && { partial: { ...partial, value: partial.value / nodes, interval: null } }),
  };
}

/** Returns the rows in which at least one run ended without a value for this column. */
export function rowsWithGaps(
  rows: readonly OutcomeRow[],
  { statistic }: OutcomeColumn,
): OutcomeRow[] {
  return rows.filter((row) => {
    const estimate = shownEstimate(row, statistic.outcome as OutcomeName);
    return Boolean(estimate?.unfinished) && measuredPart(estimate).runs < row.runs;
  });
}

/**
 * Returns notes that say which runs are excluded from these columns, and which values are shown with confidence
 * intervals.
 */
export function columnNotes(
  rows: readonly OutcomeRow[],
  columns: readonly OutcomeColumn[],
): DraftNote[] {
  const partial = columns.filter(
    (column) =>
      column.statistic.missing?.policy === 'partial' && rowsWithGaps(rows, column).length > 0,
  );
  const pooled = columns
    .filter(({ statistic }) => poolsRuns(statistic))
    .map(({ label }) => `"${label}"`);
  const reasons = Map.groupBy(partial, ({ statistic }) =>
    statistic.subject === 'detection'
      ? 'in which no crash got that far'
      : `that ${statistic.missing!.reason}`,
  );
  return [
    ...explanations(
      'partial',
      ...Array.from(
        reasons,
        ([reason, same]) =>
          `The values of ${listText(same.map(({ label }) => `"${label}"`))} leave out the runs ${reason}.`,
      ),
    ),
    ...explanations(
      'intervals',
      `Values are means over runs${pooled.length > 0 ? `, except for ${listText(pooled)}, which cover${pooled.length === 1 ? 's' : ''} the deliveries of all runs together` : ''}. The 95 % confidence interval is shown for the main outcomes, and for other outcomes only if the interval is wider than ±${100 * WIDE_INTERVAL_FRACTION} %.`,
    ),
  ];
}
