/** Notes that say what the timed columns of a table count, where a heading alone could be misread. */
import { type Message, msg, setting } from '../../../base/errors/index.ts';
import { MIN_VALUES_FOR_INTERVAL, minRunsForQuantile } from '../../../base/statistics/index.ts';
import { formatCount } from '../../../base/text/index.ts';
import { hasFault } from '../../../simulator/evidence/faults.ts';
import { readWorkload, timeText } from '../../../simulator/evidence/timeline.ts';
import type { OutcomeName } from '../../../simulator/record/outcomes.ts';
import { context, type DraftNote, explanations, warnings } from '../../answer/answer.ts';
import { capitalized, listText, NOT_REACHED } from '../../answer/format.ts';
import { outlierShare, poolsRuns, readResolution } from '../data/pooled.ts';
import type { Statistic } from '../data/statistic.ts';
import { hasTrait } from '../data/traits.ts';
import { estimateIn } from '../questions/summarize.ts';
import type { TimedOutcomeRow } from './columns.ts';

type Rows = readonly TimedOutcomeRow[];

/** Notes for tables of runs in which deliveries are missing. */
export const PARTIAL_MEANS_NOTE = 'Means of delivery times leave out the missing deliveries.';
export const NOT_REACHED_NOTE = `${NOT_REACHED}: the value falls on a delivery that had not happened when its run ended.`;

/** Checks whether newer updates superseded some of a row's items. */
export function hasSuperseded({ timedKind, estimates }: TimedOutcomeRow): boolean {
  return Boolean(timedKind.hasUpdates && estimates.superseded?.value);
}

/** Returns the notes for rows that show these statistics. */
export function readingAids(rows: Rows, statistics: readonly Statistic[]): DraftNote[] {
  return [
    ...warnings('lower-bound', ...lowerBounds(rows, statistics)),
    ...warnings(
      'unpublished',
      rows.some(({ unpublished }) => unpublished) &&
        statistics.some((statistic) => hasTrait(statistic, 'counts unpublished')) &&
        '"delivered" and the values per item also count the items that were never published.',
    ),
    ...warnings(
      'superseded',
      rows.some(hasSuperseded) &&
        statistics.some(poolsRuns) &&
        'Except in "delivered" and the mean, a superseded update counts as delivered when the newer one arrives.',
    ),
    ...unitNotes(rows, statistics),
    ...explanations('intervals', ...fewItems(rows, statistics)),
  ];
}

function lowerBounds(rows: Rows, statistics: readonly Statistic[]): Message[] {
  const isSparse = (row: Rows[number], statistic: Statistic) =>
    hasTrait(statistic, 'deadline') && readResolution(row) > 0;
  const bounded = statistics.filter((statistic) =>
    rows.some(
      (row) =>
        estimateIn(row, statistic.outcome as OutcomeName)?.isLowerBound &&
        !isSparse(row, statistic),
    ),
  );
  const reads = statistics.some((statistic) => rows.some((row) => isSparse(row, statistic)))
    ? ['≥ in time: a delivery within the resolution of the deadline counts as late.']
    : [];
  if (bounded.length === 0) return reads;
  const isOnlyLoad =
    bounded.every((statistic) => hasTrait(statistic, 'while publishing')) &&
    !rows.some(({ estimates }) => estimates.bytes_per_s?.isLowerBound);
  return [
    isOnlyLoad
      ? msg`≥: a lower bound, since much of the traffic came after publishing had ended; to measure the load, raise ${setting('items')}.`
      : '≥: a lower bound, since the value was still growing when runs ended.',
    ...reads,
  ];
}

function unitNotes(rows: Rows, statistics: readonly Statistic[]): DraftNote[] {
  const shows = (name: OutcomeName) => statistics.some(({ outcome }) => outcome === name);
  const node = rows.some((row) => hasFault(row, 'crash', 'leave')) ? 'surviving node' : 'node';
  const hasAlarms = statistics.some(({ subject }) => subject === 'alarms');
  const traffic =
    statistics.some(({ dimension }) => dimension === 'bytes' || dimension === 'byte rate') &&
    `bytes ${shows('messages_per_item') ? 'and messages ' : ''}are sent per ${node}`;
  const alarms = hasAlarms && 'false alarms are per node and hour';
  const span = shows('load_bytes_per_s') && loadSpan(rows);
  const join = (...clauses: (string | false)[]) =>
    clauses.some(Boolean) && `${capitalized(clauses.filter(Boolean).join('; '))}.`;
  return [...context('units', join(traffic, alarms)), ...explanations('load', join(span))];
}

function loadSpan(rows: Rows): string | false {
  const workloads = rows
    .filter(({ timedKind }) => timedKind.isBroadcast && !timedKind.isWithoutItems)
    .map(readWorkload);
  const spans = new Set(
    workloads.map(
      ({ items, interval }) => `${formatCount(items, 'item')}, ${timeText(interval)} apart`,
    ),
  );
  if (spans.size === 0) return false;
  return `the load covers the time of ${spans.size === 1 ? [...spans][0] : 'publishing'}`;
}

/** Says which quantiles lack an interval, because a value without one is otherwise taken to be precise. */
function fewItems(rows: Rows, statistics: readonly Statistic[]): string[] {
  const lacking = statistics.flatMap(({ kind, probability, outcome }) => {
    if (kind !== 'pooled' || probability === null) return [];
    const needed = rows.flatMap((row) => {
      const runs = minRunsForQuantile(probability, outlierShare([row]));
      const value = estimateIn(row, outcome as OutcomeName)?.value ?? null;
      return value !== null && row.runs >= MIN_VALUES_FOR_INTERVAL && row.runs < runs ? runs : [];
    });
    return needed.length === 0 ? [] : `${Math.max(...needed)} runs for p${100 * probability}`;
  });
  return lacking.length === 0
    ? []
    : [`An interval needs at least ${listText([...new Set(lacking)])}.`];
}
