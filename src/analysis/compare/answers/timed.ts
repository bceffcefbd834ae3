/** The table columns and sentences for timed runs. */

import { joinMessages, msg, setting } from '../../../base/errors/index.ts';
import {
  EXAMPLE_FAULTS,
  hasAnyFault,
  hasRecoveries,
  isSteady,
} from '../../../simulator/evidence/faults.ts';
import {
  OUTCOME,
  type OutcomeName,
  TIMED_OUTCOME_LIST,
} from '../../../simulator/record/outcomes.ts';
import {
  about,
  type DraftNote,
  explanations,
  findings,
  warnings,
  withBriefs,
  withPrecedence,
} from '../../answer/answer.ts';
import {
  capitalized,
  EMPTY_CELL,
  formatValue,
  numberCell,
  percentText,
  settingAmount,
  textCell,
  uncapitalized,
} from '../../answer/format.ts';
import { MISS_TOLERANCE } from '../data/claim.ts';
import { nameAmong } from '../data/distinguish/row-names.ts';
import { explainStalledTimes } from '../data/ends.ts';
import { estimateText } from '../data/estimate.ts';
import { durationSentences } from '../data/kinds/workloads.ts';
import { lacksTimes, poolsRuns } from '../data/pooled.ts';
import { generalCaveats, outcomeCaveats } from '../data/protocol-descriptions.ts';
import { isMeanTime } from '../data/stalled.ts';
import { defaultStatistic, listProtocolOutcomes, type Statistic } from '../data/statistic.ts';
import { withScope } from '../questions/findings/sentences.ts';
import { deliveredShare, estimateIn, knownMean } from '../questions/summarize.ts';
import {
  caveatSentences,
  fairnessSentences,
  findSurvivorGap,
  warnOfSuperseded,
  warnOfSurvivors,
} from './caveats.ts';
import {
  type ColumnRules,
  differsFromFalseDeaths,
  hasRates,
  type OutcomeColumn,
  type OutcomeRow,
  outcomeColumn,
  outcomeColumns,
  rowsWithGaps,
  type TimedOutcomeRow,
} from './columns.ts';
import { describeCatchUp, findForgottenShare, warnOfForgetting } from './holdings.ts';
import {
  configSentences,
  describeBlackout,
  describeMembership,
  describeTrafficKinds,
  explainMissingTimes,
  warnOfSplit,
  wrongViewsText,
} from './membership.ts';
import type { Presentation } from './presentation.ts';
import {
  hasSuperseded,
  NOT_REACHED_NOTE,
  PARTIAL_MEANS_NOTE,
  readingAids,
} from './reading-aids.ts';

type Rows = readonly TimedOutcomeRow[];

const isCompleteIfPublished = (row: TimedOutcomeRow) =>
  deliveredShare(row) === 1 || (row.unpublished?.delivered === 1 && !hasSuperseded(row));
const hasFullViews = ({ timedKind }: TimedOutcomeRow) => timedKind.views === 'full';
/**
 * Checks whether delivery times can vary between the nodes of a run. With the aggregate `mean`, all nodes get the result
 * at once.
 */
const hasVaryingTimes = (rows: Rows) => !rows.every(({ timedKind }) => timedKind.isMean);

const hasCatchUps = (rows: Rows) =>
  rows.some((row) => knownMean(row, 'catch_up_ms').value !== null);

const RULES: ColumnRules<TimedOutcomeRow> = {
  held_at_end: (rows) => rows.some((row) => findForgottenShare(row) > MISS_TOLERANCE),
  catch_up_ms: hasCatchUps,
  caught_up: hasCatchUps,
  // Otherwise, it only says how long the false deaths lasted.
  longest_exclusion_ms: (rows) => rows.some(hasRecoveries),
  delivered_to_survivors: (rows) => rows.some(findSurvivorGap),
  p50_ms: hasVaryingTimes,
  p99_ms: hasVaryingTimes,
  max_ms: hasVaryingTimes,
  delivery_p50_ms: hasVaryingTimes,
  first_dead_ms: (rows) => rows.some(hasFullViews),
  healthy_deaths: (rows) => differsFromFalseDeaths(rows, 'healthy_deaths'),
  deaths_among_healthy: (rows) => differsFromFalseDeaths(rows, 'deaths_among_healthy'),
  bytes_per_s: hasRates,
  load_bytes_per_s: hasRates,
  // If every node tracks all members (full views), most traffic is for membership and not for items.
  bytes_per_item: (rows) => !rows.every(hasFullViews),
  messages_per_item: (rows) => !rows.every(hasFullViews),
  // This rate covers the whole run, so it is a part of the load only without items.
  cross_region_bytes_per_s: (rows) =>
    rows.every((row) => hasFullViews(row) && row.timedKind.isWithoutItems),
  backlog_bytes: (rows) => rows.some(({ estimates }) => estimates.bytes_per_s?.isLowerBound),
};

/** The columns and sentences that answers use for timed runs. */
export const TIMED_PRESENTATION: Presentation<TimedOutcomeRow> = {
  columns: (rows) =>
    outcomeColumns([...TIMED_OUTCOME_LIST, ...listProtocolOutcomes(rows)], rows, RULES).flatMap(
      (column) => {
        if (column.id === 'duplicates') return withFirstItem(column);
        const isCounted = column.id === 'false_deaths' && rows.length > 1 && !rows.every(isSteady);
        return isCounted ? [column, deathsPerRun(column)] : column;
      },
    ),
  rankingColumns: [],
  needsColumns: [],
  describeRow(row, place, name, isAlone) {
    const inTime = inTimeText(row);
    const deadline = (text: string) => about('delivered_in_time', findings('delivery', text));
    if (!row.timedKind.views) {
      const clauses = inTime
        ? [`On ${place}, with ${name}, ${inTime}`]
        : listDeliveryTexts(row).map((text) => `On ${place}, ${name} ${text}`);
      const delivery = withBriefs(findings('delivery', ...withScope(clauses, [row])));
      const answer = inTime ? about('delivered_in_time', delivery) : delivery;
      const catchUp = about('catch_up_ms', findings('catch-up', isAlone && describeCatchUp(row)));
      return [...withPrecedence('answer', answer), ...withPrecedence('detail', catchUp)];
    }
    const [first, second] = [
      ...(inTime ? deadline(`${capitalized(inTime)}.`) : []),
      ...describeMembership(row),
    ];
    if (first === undefined) return [];
    if (isAlone)
      return [
        ...withPrecedence('answer', [first]),
        ...withPrecedence('detail', second ? [second] : []),
      ];
    const text = `On ${place}, with ${name}, ${uncapitalized(first.text)}`;
    return withPrecedence('answer', [{ ...first, text }]);
  },
  leads: (rows, objected) =>
    objected.some(({ objection }) => objection?.reason === 'forgotten')
      ? []
      : about('held_at_end', warnOfForgetting(rows, MISS_TOLERANCE)),
  restrictions: (rows, objected) => [
    ...(objected.some(({ objection }) => objection?.isCollapse || objection?.reason === 'bad-end')
      ? []
      : warnOfSplit(rows)),
    ...warnings('caveat', describeBlackout(rows)),
    ...warnOfSurvivors(rows),
    ...warnOfSuperseded(rows),
  ],
  caveats: (rows) =>
    withPrecedence('caveat', [
      ...warnings('caveat', ...caveatSentences(rows)),
      ...wrongMeans(rows),
    ]),
  notes(rows, statistics, deciding) {
    const outcomes = statistics.map(({ outcome }) => outcome as OutcomeName);
    const estimates = rows.flatMap((row) =>
      outcomes.flatMap((name) => estimateIn(row, name) ?? []),
    );
    const hasBytes = statistics.some(
      ({ dimension }) => dimension === 'bytes' || dimension === 'byte rate',
    );
    const isMixed = new Set(rows.map(({ timedKind }) => timedKind.isBroadcast)).size > 1;
    return [
      ...warnings('caveat', ...fairnessSentences(rows)),
      ...warnings('cut-off', statistics.some(isMeanTime) && explainStalledTimes(rows)),
      ...warnings(
        'protocol',
        ...generalCaveats(rows),
        ...outcomeCaveats(
          rows,
          (deciding ?? statistics).map(({ outcome }) => outcome),
        ),
      ),
      ...explanations('protocol', ...outcomeCaveats(rows, outcomes)),
      ...explanations(
        'bursts',
        estimates.some(({ events }) => events === 0) &&
          'Rates marked "at most" are upper bounds. They assume that false alarms do not come in rare bursts.',
      ),
      // A headline that chooses its statistic counts the events of a passing fault per run, whatever the duration.
      ...(deciding ? explanations : warnings)('duration', ...durationSentences(statistics, rows)),
      ...warnings(
        'exchanges',
        isMixed &&
          outcomes.includes('bytes_per_item') &&
          'For exchange protocols, bytes per item are counted only until the nodes agree; real nodes keep sending.',
        isMixed &&
          rows.every(({ settings }) => settings.items === 1) &&
          'Each run has one item. A protocol that adapts to its first items may treat later ones differently.',
      ),
      ...warnings(
        'edges',
        rows.some(({ timedKind, conditions }) => timedKind.views && !conditions.isNetwork) &&
          'A membership protocol ignores the edges of the graph.',
      ),
      ...warnings(
        'holdings',
        outcomes.includes('held_at_end') &&
          rows.some(({ timedKind }) => timedKind.hasUpdates) &&
          'An update that supersedes others is the state of its source, so no node holds it once the source has lost that state.',
      ),
      ...readingAids(rows, statistics),
      ...explanations(
        'bytes',
        hasBytes && 'Byte counts are the amount sent per node, without transport headers.',
      ),
      ...explanations('config', ...configSentences(rows)),
    ];
  },
  tableNotes(rows, columns) {
    const isPartial = (name: OutcomeName) =>
      columns.some(({ id }) => id === name) &&
      rows.some((row) => (knownMean(row, name).value ?? 1) < 1);
    const gaps = (subject: Statistic['subject']) =>
      columns
        .filter(({ statistic, priority }) => statistic.subject === subject && priority === 1)
        .flatMap((column) => rowsWithGaps(rows, column));
    const isIdle = (row: TimedOutcomeRow) =>
      hasFullViews(row) && row.timedKind.isWithoutItems && !hasAnyFault(row);
    return [
      ...warnings(
        'partial',
        isPartial('delivered') && !rows.every(isCompleteIfPublished) && PARTIAL_MEANS_NOTE,
      ),
      ...explanations(
        'partial',
        columns.some(
          (column) => poolsRuns(column.statistic) && rowsWithGaps(rows, column).length > 0,
        ) && NOT_REACHED_NOTE,
      ),
      ...findings('traffic', rows.length === 1 && describeTrafficKinds(rows[0])),
      ...warnings('partial', ...explainMissingTimes(gaps('detection'), gaps('agreement'))),
      ...warnings('wrong-views', ...wrongViewsText(rows)),
      ...warnings(
        'idle',
        rows.every(isIdle) &&
          msg`These runs have no faults and no items: add ${joinMessages(Object.values(EXAMPLE_FAULTS), ', ')} or ${setting({ items: 20 })}.`,
      ),
    ];
  },
};

/**
 * Extends the duplicates column to show the first item separately. The first item is shown only if its number of
 * duplicates differs so much from the later items that an overall mean would be misleading.
 */
function withFirstItem(column: OutcomeColumn): OutcomeColumn {
  return {
    ...column,
    definition: `${column.definition} Where "first item" is shown, the main value covers only the later items.`,
    cell(row) {
      const first = row.estimates.first_duplicates?.value;
      const later = row.estimates.later_duplicates?.value;
      const cell = column.cell(row);
      if (typeof first !== 'number' || typeof later !== 'number') return cell;
      if (Math.abs(first - later) <= Math.max(1, Math.min(first, later))) return cell;
      const { text, lines } = textCell(`${formatValue(later)} later`, [
        `first item ${formatValue(first)}`,
      ]);
      return { ...cell, text, lines };
    },
  };
}

/**
 * Returns the column of false deaths per run. A transient fault causes the same number of false deaths however long a
 * run lasts, so a rate per hour would favor the rows with the longest runs.
 */
function deathsPerRun({ statistic }: OutcomeColumn): OutcomeColumn {
  return {
    id: 'false_deaths_per_run',
    label: 'false deaths/run',
    type: 'number',
    priority: 1,
    definition:
      'false deaths/run: the mean number of false deaths per run. Compare rows by this column instead of the rate: a fault lasts for only part of a run, so longer runs have lower rates.',
    statistic,
    cell(row) {
      const events = estimateIn(row, 'false_deaths')?.events;
      return events === undefined ? EMPTY_CELL : numberCell(events / row.runs, statistic);
    },
  };
}

/** States the share of the deliveries that met the deadline. Null if there is no such share. */
function inTimeText(row: OutcomeRow): string | null {
  const { value, interval } = knownMean(row, 'delivered_in_time');
  if (value === null) return null;
  const deadline = settingAmount(Number(row.settings.deadline_ms), 'ms');
  const share = estimateIn(row, 'delivered_in_time')!.isLowerBound
    ? `at least ${percentText(value)}`
    : formatValue(value, OUTCOME.delivered_in_time, interval);
  return `${share} of the expected deliveries happen within ${deadline}`;
}

/** Says what a row delivers, with and without its bytes. */
function listDeliveryTexts(row: OutcomeRow): string[] {
  const { delivered: _, ...time } = estimateIn(row, 'mean_ms')!;
  if (knownMean(row, 'mean_ms').value === null) return ['delivered nothing'];
  const bytes = outcomeColumn(OUTCOME.bytes_per_item).cell(row).lines[0];
  const { delivered = null } = row.unpublished ?? {};
  const share =
    delivered === null
      ? percentText(deliveredShare(row))
      : `${percentText(delivered)} of what was published,`;
  const recipients =
    findSurvivorGap(row) === 0
      ? ''
      : ` to the nodes that are up (${percentText(knownMean(row, 'delivered_to_survivors').value!)} to all survivors),`;
  const counted = row.stalled ? ` (${row.runs - row.stalled.runs} of ${row.runs} runs)` : '';
  const when = lacksTimes(row)
    ? 'by the end of the run'
    : `in a mean time of ${estimateText(time, defaultStatistic(OUTCOME.mean_ms))}${counted}`;
  const text = `delivers ${row.estimates.delivered!.isLowerBound ? 'at least ' : ''}${share}${recipients} ${when}`;
  return [
    `${text}, with ${bytes} per node and item${row.unpublished ? ' that was due' : ''}`,
    text,
  ];
}

/** Warns if nodes agree on a wrong mean. Such runs count as delivered, and may even be the fastest. */
function wrongMeans(rows: Rows): DraftNote[] {
  const errorOf = ({ estimates }: OutcomeRow) => estimates.mean_error?.value ?? 0;
  const wrong = rows.filter(
    (row) => deliveredShare(row) > 0 && errorOf(row) > Number(row.conditions.fields.tolerance),
  );
  return warnings(
    'wrong-mean',
    wrong.length > 0 &&
      `${rows.length > 1 ? `${capitalized(nameAmong(wrong, rows))}, nodes` : 'Nodes'} can agree on a wrong mean, which still counts as delivered; the error (mean_error) is up to ${percentText(Math.max(...wrong.map(errorOf)))} of the range of the start values.`,
  );
}
