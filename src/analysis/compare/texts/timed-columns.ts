/** The columns of outcomes in time and their caption, for `gossip run` and for rankings. */
import { OUTCOME, type OutcomeName } from '../../../simulation/record/outcomes.ts';
import { hasEndingFault, isSteady } from '../../results/faults.ts';
import { isMeaningful, outcomeCaveats } from '../described.ts';
import { knownMean } from '../summarize.ts';
import { UNSTEADY } from '../trend/setting-sentences.ts';
import { notationOf, rateDigits, rateText } from './amounts.ts';
import { disagreementText, type PlayedRow, remedies, wrongViewsText } from './membership.ts';

/** The column of an outcome in time. */
export interface TimedColumn {
  readonly name: OutcomeName;
  readonly head: string;
  /** Whether its cells have only those intervals that are wide. */
  readonly hasWideOnly: boolean;
  cell(row: PlayedRow): string;
}

/** A wide interval reaches further than this share of the mean. */
const NOTABLE = 0.05;

/** The times that have their intervals also in a brief table. */
const MAIN_TIMES: readonly OutcomeName[] = ['mean_ms', 'p99_ms', 'all_dead_ms', 'agreed_ms'];

function timedColumn(name: OutcomeName, head: string, isBrief: boolean): TimedColumn {
  const { unit, summary } = OUTCOME[name];
  const isMain = isBrief ? MAIN_TIMES.includes(name) : unit === 'ms';
  const hasWideOnly = !isMain && !isBrief && summary?.kind !== 'rate';
  const plain = { digits: (value: number) => value.toFixed(value < 9.995 ? 2 : 1), symbol: '' };
  return {
    ...{ name, head, hasWideOnly },
    cell(row) {
      const { mean, interval, runs } = knownMean(row, name);
      if (!isMeaningful(row, name)) return '-';
      if (mean === null) return isUnreached(row, name) ? `(0 of ${row.runs})` : '-';
      if (summary?.kind === 'rate') return rateText(mean, interval);
      const { digits, symbol } =
        notationOf(mean, OUTCOME[name].max === 1 ? OUTCOME.delivered.unit : unit) ?? plain;
      const half = interval === null ? 0 : Math.max(interval.high - mean, mean - interval.low);
      const isShown = isMain ? interval !== null : hasWideOnly && half > NOTABLE * mean;
      const part = isUnreached(row, name) ? ` (${runs} of ${row.runs})` : '';
      if (row.outcomes?.[name]?.isLowerBound) return `≥${digits(mean)}${symbol}${part}`;
      return `${digits(mean)}${isShown ? ` ±${digits(half)}` : ''}${symbol}${part}`;
    },
  };
}

/** Checks whether some runs of a row lack a time that they were played for. */
function isUnreached(row: PlayedRow, name: OutcomeName): boolean {
  const { runs } = knownMean(row, name);
  if (runs === row.runs || row.outcomes?.[name] === undefined || OUTCOME[name].unit !== 'ms')
    return false;
  if (name === 'agreed_ms') return hasEndingFault(row);
  return runs > 0 || (Object.hasOwn(OF_VIEWS, name) && knownMean(row, 'detected').runs > 0);
}

const [CRASH, RATE, END] = ['time from a crash until', 'per node and hour,', 'at the end,'];

/** The outcomes of membership that can have a column: its head, and its meaning in two parts, of which the first is shared. */
const OF_VIEWS: Partial<Record<OutcomeName, readonly [head: string, lead: string, rest: string]>> =
  {
    first_suspect_ms: ['suspected', CRASH, 'one node suspects it'],
    first_dead_ms: ['first dead', CRASH, 'one node has marked it failed'],
    all_dead_ms: ['all dead', CRASH, 'no node has it as a member or neighbor'],
    detected: [
      'detected',
      'share of the crashes',
      'that all learned of; times leave out the others',
    ],
    agreed_ms: [
      'views agree',
      'time from the last join or end of a fault',
      'until all views are right',
    ],
    false_suspicions: ['false suspicions', RATE, 'failed probes of running nodes'],
    false_deaths: ['false deaths', RATE, 'running nodes marked failed'],
    healthy_deaths: ['healthy deaths', RATE, 'those of them that no fault but loss touches'],
    view_size: ['neighbors', END, 'the running neighbors of a node'],
    largest_part: [
      'connected',
      END,
      "the share of the running nodes in the overlay's largest part",
    ],
    one_sided: ['one-sided', END, 'the share of links that only one end knows'],
  };

/** What a passing fault causes is a number. As a rate, it would favor the rows with the longest runs. */
const DEATHS_IN_A_RUN: TimedColumn = {
  ...{ name: 'false_deaths', head: 'deaths/run', hasWideOnly: false },
  cell({ outcomes, runs }) {
    const events = outcomes?.false_deaths?.events;
    return events === undefined ? '-' : rateDigits(events / runs);
  },
};

const HEADS: Partial<Record<OutcomeName, string>> = {
  bytes_per_s: 'bytes/s',
  bytes_per_item: 'bytes/item',
  mean_error: 'mean error',
};

/** Returns what tables call an outcome. */
export function headOf(name: OutcomeName): string {
  return OF_VIEWS[name]?.[0] ?? HEADS[name] ?? OUTCOME[name].heading;
}

/**
 * Explains the outcomes of items and of traffic among these, and those of membership as `ofViews` does.
 *
 * @param caveats what protocols say about these outcomes
 * @param isFirstShown whether the duplicates of the first item stand apart
 */
export function meaningsOf(
  names: readonly OutcomeName[],
  ofViews = viewsCaption(names.map((name) => ({ name }))),
  caveats: readonly string[] = [],
  isFirstShown = false,
): string[] {
  const has = (name: OutcomeName) => names.includes(name);
  const times = names.filter((name) => /^(p\d+|max)_ms$/.test(name));
  return [
    has('delivered') && 'delivered: share of the live nodes that got an item.',
    has('mean_ms') && 'mean time: from publishing an item until a node got it.',
    times.length > 0 &&
      `${times.map(headOf).join(', ')}: time from publishing until ${times.length === 1 && has('max_ms') ? 'the last' : 'that many'} of the nodes that got the item had it.`,
    ...ofViews,
    'Bytes are what one node sends, without transport headers.',
    ...caveats,
    has('duplicates') &&
      `duplicates: further copies of an item that a node gets${isFirstShown ? '; with "first", of the later items and of the first one' : ''}.`,
    has('mean_error') && `mean error: ${OUTCOME.mean_error.definition}.`,
  ].filter((text) => text !== false);
}

const RATES: readonly OutcomeName[] = ['false_suspicions', 'false_deaths', 'healthy_deaths'];

/**
 * Says what a reader must know of these outcomes even without their definitions: units, and what times leave out.
 *
 * @param isPartial whether the mean of a share is below 1 in some row
 */
export function caveatsOf(
  names: readonly OutcomeName[],
  isPartial: (share: OutcomeName) => boolean,
): string[] {
  const lacks = (share: OutcomeName) => names.includes(share) && isPartial(share);
  const hasRates = RATES.some((name) => names.includes(name));
  return [
    lacks('delivered') && 'Times count only the nodes that got an item.',
    lacks('detected') && 'Times leave out the crashes that did not get that far.',
    hasRates && 'False alarms are per node and hour.',
    names.includes('bytes_per_s') && 'Bytes are per node.',
  ].filter((text) => text !== false);
}

/** Like `caveatsOf`, for the columns of a table of these rows. */
function tableCaveats(rows: readonly PlayedRow[], columns: readonly TimedColumn[]): string[] {
  const names = columns.map(({ name }) => name);
  return [
    ...caveatsOf(names, (share) => rows.some((row) => (knownMean(row, share).mean ?? 1) < 1)),
    ...outcomeCaveats(rows, names),
    columns.includes(DEATHS_IN_A_RUN) &&
      `Compare false deaths by ${DEATHS_IN_A_RUN.head}: rates fall with the length of a run.`,
    names.includes('duplicates') &&
      rows.some(isFirstApart) &&
      'Duplicates of the first item stand apart from those of later ones.',
  ].filter((text) => text !== false);
}

/** Explains the columns of membership among these. */
export function viewsCaption(columns: readonly Pick<TimedColumn, 'name'>[]): string[] {
  const meanings = new Set(columns.map(({ name }) => OF_VIEWS[name]));
  const known = [...meanings].filter((one) => one !== undefined);
  return [
    ...[...Map.groupBy(known, ([, lead]) => lead)].map(
      ([lead, some]) =>
        `${some.map(([head]) => head).join(', ')}: ${lead} ${some.map(([, , rest]) => rest).join('; ')}.`,
    ),
    ...(columns.includes(DEATHS_IN_A_RUN)
      ? [
          `${DEATHS_IN_A_RUN.head}: the mean number of false deaths. Compare rows by this: a fault lasts only for a part of a run, so rates fall with its length.`,
        ]
      : []),
  ];
}

/**
 * Returns the columns of outcomes for these rows, beginning with `delivered` if they have items.
 *
 * @param times the outcomes among the times of items that get a column
 * @param isBrief whether to save room by showing fewer intervals
 * @param shown the main outcomes, of which those of membership get a column
 */
export function timedColumns(
  rows: readonly PlayedRow[],
  times: readonly OutcomeName[],
  isBrief: boolean,
  shown: readonly OutcomeName[] = [],
): TimedColumn[] {
  const columnOf = (name: OutcomeName, head: string) =>
    timedColumn(name, head, isBrief && !(times.length === 1 && name === times[0]));
  const has = (name: OutcomeName) => rows.some(({ outcomes }) => outcomes?.[name] !== undefined);
  const isEver = (name: OutcomeName, usual: number) =>
    rows.some((row) => (knownMean(row, name).mean ?? usual) !== usual);
  const ofViews = (Object.keys(OF_VIEWS) as OutcomeName[]).filter((name) =>
    name === 'one_sided'
      ? isEver(name, 0)
      : shown.includes(name) && (name !== 'detected' || isEver(name, 1)),
  );
  const isCounted = ofViews.includes('false_deaths') && rows.length > 1 && !rows.every(isSteady);
  const duplicates = columnOf('duplicates', 'duplicates');
  const [first, later] = (['first_duplicates', 'later_duplicates'] as const).map((name) =>
    columnOf(name, ''),
  );
  const both = (row: PlayedRow) => `${later.cell(row)} (first ${first.cell(row)})`;
  // With full views, most bytes have nothing to do with items.
  const isFull = rows.every(({ timedKind }) => timedKind?.views === 'full');
  return [
    columnOf('delivered', 'delivered'),
    ...times.map((name) => columnOf(name, OUTCOME[name].heading)),
    ...ofViews.map((name) => columnOf(name, OF_VIEWS[name]![0])),
    ...(isCounted ? [DEATHS_IN_A_RUN] : []),
    columnOf('bytes_per_s', headOf('bytes_per_s')),
    isFull
      ? columnOf('cross_region_bytes_per_s', 'between regions')
      : columnOf('bytes_per_item', headOf('bytes_per_item')),
    { ...duplicates, cell: (row: PlayedRow) => (isFirstApart(row) ? both : duplicates.cell)(row) },
    columnOf('mean_error', headOf('mean_error')),
    ...(rows.some((row) => row.outcomes?.bytes_per_s?.isLowerBound)
      ? [columnOf('backlog_bytes', 'backlog')]
      : []),
  ].filter(({ name }) => has(name));
}

/** Names the outcomes that tables are ranked by, as their columns do; undefined stands for the mean time. */
export function rankedText(ranked: readonly (OutcomeName | undefined)[]): string {
  const heads = ranked.map((name = 'mean_ms') =>
    OF_VIEWS[name] ? `"${OF_VIEWS[name][0]}"` : OUTCOME[name].heading,
  );
  return [...new Set(heads)].join(' or ');
}

/** Checks whether the first item has so many more or fewer duplicates that a mean over all items would describe none. */
function isFirstApart({ outcomes }: PlayedRow): boolean {
  const [first, later] = [outcomes?.first_duplicates?.mean, outcomes?.later_duplicates?.mean];
  if (typeof first !== 'number' || typeof later !== 'number') return false;
  return Math.abs(first - later) > Math.max(1, Math.min(first, later));
}

/**
 * Explains the columns of outcomes in a table of these rows.
 *
 * @param isAnswered whether sentences have said what the outcomes of membership are
 * @param explains false: only what the numbers would mislead without
 */
export function timedCaption(
  rows: readonly PlayedRow[],
  columns: readonly TimedColumn[],
  isAnswered = false,
  explains = true,
): string[] {
  const has = (name: OutcomeName) => columns.some((column) => column.name === name);
  const means = rows.map((row) => knownMean(row, row.timedKind?.views ? 'bytes_per_s' : 'mean_ms'));
  const cut = (name: OutcomeName) => rows.filter((row) => has(name) && isUnreached(row, name));
  const isCut = (...names: OutcomeName[]) => names.some((name) => cut(name).length > 0);
  const reasons = [
    isCut('mean_ms', 'p99_ms', 'max_ms') && 'nothing was delivered',
    isCut('first_suspect_ms', 'first_dead_ms', 'all_dead_ms') && 'no crash got that far',
    isCut('agreed_ms') && disagreementText(cut('agreed_ms')),
  ].filter(Boolean);
  const hasRates = RATES.some(has);
  const further = ` for further runs${columns.some(({ hasWideOnly }) => hasWideOnly) ? `; values other than times ${hasRates ? 'and false alarms ' : ''}have it only if it exceeds ±${100 * NOTABLE} %` : ''}`;
  const lines = [
    !explains
      ? []
      : meaningsOf(
          columns.map(({ name }) => name),
          isAnswered ? [] : viewsCaption(columns),
          outcomeCaveats(
            rows,
            columns.map(({ name }) => name),
          ),
          rows.some(isFirstApart),
        ),
    [
      ...(explains
        ? [`Values are means over ${has('delivered') ? 'items and ' : ''}runs.`]
        : tableCaveats(rows, columns)),
      columns.some(({ name }) => rows.some((row) => row.outcomes?.[name]?.isLowerBound)) &&
        '≥: a lower bound, since runs ended too early.',
      means.some(({ interval }) => interval !== null) &&
        `±${hasRates ? ' and (… to …)' : ''}: 95 % confidence interval${explains ? further : ''}.`,
      means.some(({ mean, interval }) => mean !== null && interval === null) &&
        (hasRates
          ? 'False alarms have a 95 % confidence interval; other values need at least 5 repetitions for one.'
          : 'Intervals need at least 5 repetitions.'),
      RATES.some((name) => has(name) && rows.some((row) => row.outcomes?.[name]?.events === 0)) &&
        `"at most" ${explains ? 'falls with more repetitions, and ' : ''}holds unless false alarms come in rare bursts.`,
      isAnswered && hasRates && !rows.every(isSteady) && UNSTEADY,
      rows.some((row) => row.outcomes?.mean_ms && knownMean(row, 'mean_ms').runs === 0) &&
        'There is no time (-) if no run delivered anything.',
      reasons.length > 0 &&
        `(n of N): the time is the mean of only n runs; in the others, ${reasons.join(', or ')}.`,
      ...remedies(cut('all_dead_ms'), isAnswered ? [] : cut('agreed_ms')),
    ],
    wrongViewsText(rows),
  ];
  return lines.map((parts) => parts.filter(Boolean).join(' ')).filter(Boolean);
}
