/** The ranking of runs in time, in words and columns. The table of `gossip run` has the same columns of outcomes. */
import { OUTCOME, type OutcomeName } from '../../../simulation/record/outcomes.ts';
import type { ComparedGraph, ComparedRow } from '../compared-graph.ts';
import { deliveredOf, outcomeMean, type RunsSummary } from '../summarize.ts';
import { measuredText, notationOf, percentText } from './amounts.ts';
import { listText, type Names } from './names.ts';
import { aboutRuns, withInterval } from './numbers.ts';

type Row = Pick<RunsSummary, 'outcomes'>;

/** The column of an outcome in time. */
export interface TimedColumn {
  readonly name: OutcomeName;
  readonly head: string;
  /** Whether its cells have only those intervals that are wide. */
  readonly hasWideOnly: boolean;
  cell(row: Row): string;
}

/** A wide interval reaches further than this share of the mean. */
const NOTABLE = 0.05;

function timedColumn(name: OutcomeName, head: string, isBrief: boolean): TimedColumn {
  const { unit } = OUTCOME[name];
  const isMain = isBrief ? name === 'mean_ms' || name === 'p99_ms' : unit === 'ms';
  const hasWideOnly = !isMain && !isBrief;
  const plain = { digits: (value: number) => value.toFixed(value < 9.995 ? 2 : 1), symbol: '' };
  return {
    ...{ name, head, hasWideOnly },
    cell({ outcomes }) {
      const { mean = null, interval = null } = outcomes?.[name] ?? {};
      if (mean === null) return '-';
      const { digits, symbol } = notationOf(mean, unit) ?? plain;
      const half = interval === null ? 0 : Math.max(interval.high - mean, mean - interval.low);
      const isShown = isMain ? interval !== null : hasWideOnly && half > NOTABLE * mean;
      return `${digits(mean)}${isShown ? ` ±${digits(half)}` : ''}${symbol}`;
    },
  };
}

/**
 * Returns the columns of outcomes for these rows, beginning with `delivered`.
 *
 * @param times the outcomes among the times that get a column
 * @param isBrief whether to save room by showing fewer intervals
 */
export function timedColumns(
  rows: readonly Row[],
  times: readonly OutcomeName[],
  isBrief: boolean,
): TimedColumn[] {
  const columnOf = (name: OutcomeName, head: string) =>
    timedColumn(name, head, isBrief && !(times.length === 1 && name === times[0]));
  const has = (name: OutcomeName) => rows.some(({ outcomes }) => outcomes?.[name] !== undefined);
  const duplicates = columnOf('duplicates', 'duplicates');
  const [first, later] = (['first_duplicates', 'later_duplicates'] as const).map((name) =>
    columnOf(name, ''),
  );
  const both = (row: Row) => `${later.cell(row)} (first ${first.cell(row)})`;
  return [
    columnOf('delivered', 'delivered'),
    ...times.map((name) => columnOf(name, OUTCOME[name].heading)),
    columnOf('bytes_per_s', 'bytes/s'),
    columnOf('bytes_per_item', 'bytes/item'),
    { ...duplicates, cell: (row: Row) => (isFirstApart(row) ? both : duplicates.cell)(row) },
    columnOf('mean_error', 'mean error'),
  ].filter(({ name }) => has(name));
}

/** Checks whether the first item has so many more or fewer duplicates that a mean over all items would describe none. */
function isFirstApart({ outcomes }: Row): boolean {
  const [first, later] = [outcomes?.first_duplicates?.mean, outcomes?.later_duplicates?.mean];
  if (typeof first !== 'number' || typeof later !== 'number') return false;
  return Math.abs(first - later) > Math.max(1, Math.min(first, later));
}

/** Explains the columns of outcomes in a table of these rows. */
export function timedCaption(rows: readonly Row[], columns: readonly TimedColumn[]): string[] {
  const has = (name: OutcomeName) => columns.some((column) => column.name === name);
  const times = columns.filter(({ name }) => name.endsWith('_ms') && name !== 'mean_ms');
  const means = rows.flatMap(({ outcomes }) => outcomes?.mean_ms ?? []);
  return [
    [
      'delivered: share of the live nodes that got an item.',
      has('mean_ms') && 'mean time: from publishing an item until a node got it.',
      times.length > 0 &&
        `${times.map(({ head }) => head).join(', ')}: time from publishing until ${times.length === 1 && has('max_ms') ? 'the last' : 'that many'} of the nodes that got the item had it.`,
      'Bytes are what one node sends, without transport headers.',
      has('duplicates') &&
        `duplicates: further copies of an item that a node gets${rows.some(isFirstApart) ? '; with "first", of the later items and of the first one' : ''}.`,
      has('mean_error') && `mean error: ${OUTCOME.mean_error.definition}.`,
    ]
      .filter(Boolean)
      .join(' '),
    [
      'Values are means over items and runs.',
      means.some(({ interval }) => interval !== null) &&
        `±: 95 % confidence interval for further runs${columns.some(({ hasWideOnly }) => hasWideOnly) ? `; values other than times have it only if it exceeds ±${100 * NOTABLE} %` : ''}.`,
      means.some(({ mean, interval }) => mean !== null && interval === null) &&
        'Intervals need at least 5 repetitions.',
      means.some(({ mean }) => mean === null) && 'There is no time (-) if a run delivered nothing.',
    ]
      .filter(Boolean)
      .join(' '),
  ];
}

/** States which row of a table in time is fastest, and which sends the fewest bytes. */
export function timedLead(
  graph: ComparedGraph,
  place: string,
  baseline: string,
  { rowName }: Names,
): string {
  const { rows, fastest, runsForDifference } = graph;
  const timed = rows.filter((row) => outcomeMean(row, OUTCOME.mean_ms).mean !== null);
  if (timed.length === 0) return `On ${place}, there is no mean time: some runs delivered nothing.`;
  const leaders = fastest.length === 0 ? [timed[0]] : fastest.map((index) => rows[index]);
  const [first] = leaders;
  const textOf = (row: ComparedRow, name: OutcomeName) => {
    const { mean, interval } = outcomeMean(row, OUTCOME[name]);
    return measuredText(
      mean!,
      leaders.length === 1 && name === 'mean_ms' ? interval : null,
      OUTCOME[name].unit,
    );
  };
  const time = `a mean time of ${textOf(first, 'mean_ms')}`;
  if (rows.length === 1) {
    return `On ${place}, ${rowName(first)} delivers ${percentText(deliveredOf(first))} in ${time}, with ${textOf(first, 'bytes_per_item')} per node and item.`;
  }
  const runs = Math.min(...leaders.map((row) => row.runs));
  const { contrast } = first;
  const isPart = fastest.length > 0 && rows.some(({ ranks }) => ranks === null);
  const ends = new Set([first, leaders.at(-1)!].map((row) => textOf(row, 'mean_ms')));
  const texts = [
    `On ${place}, ${isPart ? 'among those with a time in each of at least 5 runs, ' : ''}${
      leaders.length > 1
        ? `${listText(leaders.map(rowName))} may each be the fastest: their mean times, ${[...ends].join(' to ')}, do not differ significantly with ${runs} runs`
        : fastest.length === 0
          ? `${rowName(first)} is fastest in these runs, with ${time}, but a test needs at least 5 runs`
          : `${rowName(first)} is fastest, with ${time}${contrast ? `, ${withInterval(contrast.ratio, contrast.interval)} times as fast as ${baseline}` : ''}`
    }.`,
  ];
  if ((runsForDifference ?? 0) > runs)
    texts.push(
      `Detecting a difference of 5 % takes ${aboutRuns(runsForDifference!)} runs of each.`,
    );
  const short = leaders.filter((row) => deliveredOf(row) < 1);
  const most = Math.max(...timed.map(deliveredOf));
  const fullest = timed.find((row) => deliveredOf(row) === most)!;
  if (short.length > 0) {
    const shares = short.map(
      (row) => `${rowName(row)} delivered only ${percentText(deliveredOf(row))}`,
    );
    texts.push(`But ${listText(shares)}, and times leave out what never arrived.`);
    if (!short.includes(fullest))
      texts.push(
        `Of those that delivered ${percentText(most)}, ${rowName(fullest)} has the lowest mean time: ${textOf(fullest, 'mean_ms')}.`,
      );
  }
  // The bytes of an exchange end with its run, so they do not compete with those of a broadcast.
  const broadcasts = timed.filter(({ timedKind }) => timedKind?.isBroadcast);
  const rivals = broadcasts.length > 0 ? broadcasts : timed;
  if (rivals.length > 1) {
    const bytes = (row: ComparedRow) => outcomeMean(row, OUTCOME.bytes_per_item).mean!;
    const cheapest = rivals.reduce((best, row) => (bytes(row) < bytes(best) ? row : best));
    const share = deliveredOf(cheapest);
    texts.push(
      `In these runs, ${rowName(cheapest)} sends the fewest bytes${rivals.length < timed.length ? ' of the broadcast protocols' : ''}: ${textOf(cheapest, 'bytes_per_item')} per node and item${share < 1 ? `, with ${percentText(share)} delivered` : ''}.`,
    );
  }
  return texts.join(' ');
}
