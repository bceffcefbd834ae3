/** Presents live measurements next to their predictions, as an `Answer` and as CSV. */

import type { Message, Spelling } from '../../base/errors/index.ts';
import { formatCount } from '../../base/text/index.ts';
import { MAX_LATENESS } from '../../simulator/engine/events/measurements.ts';
import { OUTCOME, type OutcomeName, preferredOutcome } from '../../simulator/record/outcomes.ts';
import type { Cell as CsvCell } from '../../simulator/results/index.ts';
import {
  type Answer,
  type Cell,
  type ColumnSpec,
  context,
  createAnswer,
  createTable,
  type DraftNote,
  explanations,
  findings,
  type Table,
  warnings,
  withBriefs,
  withPrecedence,
} from '../answer/answer.ts';
import {
  chooseNotation,
  EMPTY_CELL,
  formatValue,
  NOT_REACHED,
  numberCell,
  rangeText,
  rateDigits,
  textCell,
} from '../answer/format.ts';
import { NOT_REACHED_NOTE, PARTIAL_MEANS_NOTE } from '../compare/answers/reading-aids.ts';
import { presentationOf } from '../compare/answers/rows.ts';
import { mainOutcomes } from '../compare/data/kinds/main-outcomes.ts';
import { lateText } from '../compare/data/late-runs.ts';
import { defaultStatistic } from '../compare/data/statistic.ts';
import { withScope } from '../compare/questions/findings/sentences.ts';
import { estimateIn, summarizeSamples } from '../compare/questions/summarize.ts';
import {
  type LiveOutcome,
  type LivePart,
  type LiveRow,
  type LiveSummary,
  MIN_LIVE_RUNS,
} from './summary.ts';

/** A caption sentence for tables and figures that show differences for late runs. */
export const LATE_DIFFERENCE =
  'For late runs, the difference from the prediction includes delays caused by overloaded hosts.';

/** A caption sentence for tables and figures in which some values are no means. */
export const POOLED_EXCEPTION =
  'Quantiles and the maximum of the delivery time, and the share delivered in time, are not means over runs: they cover the deliveries of all runs together.';

/** Returns the title of a row's table, such as "flood: 4 runs" or "flood: 1 late run". */
export function rowTitle({ name, runs, isLate }: LiveRow): string {
  return `${name}: ${formatCount(runs, isLate ? 'late run' : 'run')}`;
}

/** Checks whether the runs of a row have predictions. */
export function isPredicted({ sample }: LivePart): boolean {
  return sample.runs[0].predicted !== null;
}

/** Returns the answer for a set of live runs: one table per `LiveRow`, with a line for each main outcome. */
export function liveAnswer(summary: LiveSummary, spell: Spelling): Answer {
  const { parts } = summary;
  const [late, ...advice] = lateSentences(summary);
  const names = [...new Set(parts.flatMap(({ shown }) => shown))];
  const rows = parts.map(({ sample }) => ({ ...sample, ...summarizeSamples([sample]) }));
  const outcomes = parts
    .filter(({ row }) => !row.isLate)
    .slice(0, 1)
    .flatMap(describeMainOutcome);
  const conclusions = [
    ...withPrecedence('answer', withBriefs(findings('prediction', ...outcomes))),
    ...withPrecedence('caveat', warnings('late', late)),
  ];
  const tables = parts.map((part, index) => createLiveTable(part, rows[index]));
  const notes = [
    ...context('settings', summary.settingsLine),
    ...context('hosts', ...hostSentences(summary, false)),
    ...explanations('settings', ...summary.setting, ...hostSentences(summary)),
    ...explanations('late', advice[0]),
    ...warnings('late', advice[1]),
    ...tableNotes(parts),
    ...presentationOf(rows[0]).notes(
      rows,
      names.map((name) => defaultStatistic(OUTCOME[name])),
    ),
    ...explanations(
      'statistic',
      ...names.map((name) => `${OUTCOME[name].heading}: ${OUTCOME[name].definition}.`),
    ),
  ];
  return createAnswer(conclusions, () => ({ tables, notes }), spell);
}

/** States a row's main outcome next to its prediction. Returns no wording unless all runs of the row have that outcome. */
function describeMainOutcome({ row, sample }: LivePart): Message[] {
  const statistic = defaultStatistic(
    OUTCOME[preferredOutcome([sample], mainOutcomes([sample]).ranked)],
  );
  const { measured, measuredRuns, predicted, difference } =
    row.outcomes[statistic.name as OutcomeName]!;
  const beside =
    difference === null ? '' : `, against a prediction of ${formatValue(predicted!, statistic)}`;
  const runs = formatCount(row.runs, 'on-time run');
  if (measuredRuns !== row.runs) return [];
  const clause = `In ${runs}, ${row.name} has a ${statistic.label} of ${formatValue(measured!, statistic)}${beside}`;
  return withScope([clause], [sample]);
}

function createLiveTable(part: LivePart, summary: Parameters<typeof estimateIn>[0]): Table {
  const { row, shown } = part;
  const column = (
    id: string,
    cell: (outcome: LiveOutcome, name: OutcomeName) => Cell,
    definition?: string,
  ) =>
    ({
      id,
      label: id,
      type: 'number',
      priority: 1,
      ...(definition && { definition: `${id}: ${definition}.` }),
      cell: (name: OutcomeName) => cell(row.outcomes[name]!, name),
    }) as const;
  function meanCell(mean: number | null, runs: number, name: OutcomeName): Cell {
    if (mean === null) return runs > 0 ? textCell(NOT_REACHED, [], null) : EMPTY_CELL;
    const remarks = runs < row.runs ? [`${runs} of ${row.runs} runs`] : [];
    return numberCell(mean, OUTCOME[name], null, remarks);
  }
  function measuredCell({ measured, measuredRuns }: LiveOutcome, name: OutcomeName): Cell {
    const cell = meanCell(measured, measuredRuns, name);
    if (measured === null || !estimateIn(summary, name)?.isLowerBound) return cell;
    const [number, ...remarks] = cell.lines;
    return textCell(`≥${number}`, remarks, null);
  }
  const columns: ColumnSpec<OutcomeName>[] = [
    {
      id: 'outcome',
      label: 'outcome',
      type: 'name',
      priority: 1,
      cell: (name) => textCell(OUTCOME[name].heading, [], name),
    },
    {
      ...column('measured', measuredCell, 'the mean over the runs'),
      ...(row.isLate && { hint: 'late' }),
    },
    column(
      'predicted',
      (outcome, name) => meanCell(outcome.predicted, outcome.predictedRuns, name),
      'the result of simulating each run with the latencies that were measured in that run',
    ),
    {
      ...column(
        'difference',
        (outcome, name) => differenceCell(outcome, name, row.runs),
        "measured minus predicted. Its 95 % confidence interval (Welch's method) generalizes to further runs on the same hosts",
      ),
      hint: '95 % CI',
    },
    {
      ...column('relative', relativeCell, 'the difference as a share of the prediction'),
      priority: 2,
    },
  ];
  return createTable(rowTitle(row), columns.slice(0, isPredicted(part) ? undefined : 2), shown);
}

/**
 * Returns the cell for measured minus predicted, with its interval, such as "+3.31 ms (+1.20 to +5.42)". Differences
 * between shares are in percentage points.
 */
function differenceCell(
  { difference, interval, isPooled }: LiveOutcome,
  name: OutcomeName,
  runs: number,
): Cell {
  if (difference === null) return EMPTY_CELL;
  const ends = interval === null ? [] : [interval.low, interval.high];
  const { digits, symbol } =
    OUTCOME[name].dimension === 'share'
      ? { digits: (share: number) => rateDigits(100 * share), symbol: ' points' }
      : chooseNotation(Math.max(...[difference, ...ends].map(Math.abs)), OUTCOME[name]);
  const range = ends.map((end) => signed(end, digits)).join(' to ');
  const remarks = range ? [range] : isPooled || runs < MIN_LIVE_RUNS ? [] : ['no variation'];
  return {
    ...textCell(`${signed(difference, digits)}${symbol}`, remarks, difference),
    ...(interval && { interval }),
  };
}

function relativeCell({ difference, predicted }: LiveOutcome): Cell {
  if (difference === null || !predicted) return EMPTY_CELL;
  const share = difference / predicted;
  return textCell(`${signed(100 * share, (percent) => percent.toFixed(1))} %`, [], share);
}

function signed(value: number, digits: (value: number) => string): string {
  const text = digits(Math.abs(value));
  return /[1-9]/.test(text) ? `${value < 0 ? '-' : '+'}${text}` : text;
}

/** Returns three sentences: how many runs were late, the consequences, and what to change. Empty if no run was late. */
export function lateSentences({ parts }: LiveSummary): string[] {
  const all = parts.map(({ row }) => row);
  const late = all.filter(({ isLate }) => isLate);
  if (late.length === 0) return [];
  const countRuns = (rows: readonly LiveRow[]) => rows.reduce((sum, { runs }) => sum + runs, 0);
  return [
    `${lateText(countRuns(late), countRuns(all))}: hosts were too busy to keep up with real time.`,
    `Late runs reflect the load on the hosts as well as the protocol, so they are excluded from rankings, trends and choices. In these runs, ${latenessText(late)}; the limits for an on-time run are ${MAX_LATENESS.p99} ms and ${MAX_LATENESS.max} ms, respectively.`,
    'To avoid late runs, stop other programs, use more cores or machines, give each host a dedicated core, use fewer nodes per host, or send fewer or smaller items.',
  ];
}

const msText = (ms: number) => `${Number(ms.toPrecision(3))} ms`;

function formatMaxMs(
  rows: readonly LiveRow[],
  name: `${string}Ms` & Exclude<keyof LiveRow, 'latenciesMs'>,
) {
  return msText(Math.max(...rows.map((row) => row[name])));
}

function latenessText(rows: readonly LiveRow[]): string {
  return `99 % of each host's timers fired at most ${formatMaxMs(rows, 'latenessP99Ms')} late, and no timer fired more than ${formatMaxMs(rows, 'latenessMaxMs')} late`;
}

/** A clock uncertainty above this many milliseconds distorts measured times more than the timer resolution does. */
const NOTABLE_CLOCKS_MS = 1;

/**
 * Describes each measurement: how many hosts it ran on, what was emulated, and how accurate the hosts' clocks and
 * timers were.
 *
 * @param isVerbose whether to mention clock and timer accuracy even if it was good enough
 */
export function hostSentences({ parts }: LiveSummary, isVerbose = true): string[] {
  const all = parts.map(({ row }) => row);
  const measurements = Map.groupBy(all, ({ measurement }) => measurement);
  const described = [...measurements].map(([measurement, rows]) => {
    const processes = rangeText(rows.map((row) => row.processes));
    const onTime = rows.filter(({ isLate }) => !isLate);
    const latencies = [false, true].flatMap((isInside) => {
      const values = (onTime.length > 0 ? onTime : rows)
        .flatMap(({ latenciesMs }) =>
          latenciesMs.flatMap((line, from) => line.filter((_, to) => (from === to) === isInside)),
        )
        .sort((a, b) => a - b);
      if (values.length === 0) return [];
      const range = [...new Set([values[0], values.at(-1)!].map(msText))].join(' to ');
      return `${range.replace(' ms to', ' to')} ${isInside ? 'within a host' : 'between hosts'}`;
    });
    const emulated = [
      ...Map.groupBy(
        rows.flatMap((row) => Object.entries(row.emulated)),
        ([name]) => name,
      ),
    ].map(
      ([name, entries]) =>
        `${name === 'faults' ? '' : `${name} `}${[...new Set(entries.map(([, value]) => value))].join(' or ')}${entries.length < rows.length ? ' (not in all runs)' : ''}`,
    );
    return [
      `${measurements.size > 1 ? `Measurement ${measurement} ran` : 'Measured'} on ${processes} host${processes === '1' ? '' : 's'}, with median one-way latencies of ${latencies.join(' and ')}.`,
      emulated.length > 0 ? `Emulated on top: ${emulated.join('; ')}.` : 'Nothing was emulated.',
      ...(isVerbose || rows.some((row) => row.clockUncertaintyMs > NOTABLE_CLOCKS_MS)
        ? [
            `The hosts' clocks differed by at most ${formatMaxMs(rows, 'clockUncertaintyMs')} after correction.`,
          ]
        : []),
      ...(!isVerbose || onTime.length === 0
        ? []
        : [`In the on-time runs, ${latenessText(onTime)}.`]),
    ].join(' ');
  });
  const hasDatagrams = all.some(({ outcomes }) => outcomes.datagrams_per_s?.measured);
  return [
    ...described,
    ...(hasDatagrams
      ? ['Datagrams traveled over TCP, so the real network neither lost nor reordered them.']
      : []),
  ];
}

/**
 * If the predicted mean delivery time is below this many milliseconds, the hosts' processing time makes up a large part
 * of the measured time.
 */
const SHORT_MS = 10;

function tableNotes(parts: readonly LivePart[]): DraftNote[] {
  const rows = parts.filter(isPredicted).map(({ row }) => row);
  const shown = parts.flatMap(({ row, shown: names }) =>
    names.map((name) => ({ name, row, ...row.outcomes[name]! })),
  );
  const isPartial = (share: OutcomeName) =>
    shown.some(
      ({ name, measured, predicted }) =>
        name === share && Math.min(measured ?? 1, predicted ?? 1) < 1,
    );
  return [
    ...warnings(
      'prediction',
      rows.some(({ outcomes }) => (outcomes.mean_ms?.predicted ?? SHORT_MS) < SHORT_MS) &&
        'The prediction leaves out the time that hosts take to handle messages. That time can dominate when delivery takes only a few milliseconds.',
    ),
    ...warnings('late', rows.some(({ isLate }) => isLate) && LATE_DIFFERENCE),
    ...warnings(
      'few-runs',
      rows.some(({ runs }) => runs < MIN_LIVE_RUNS) &&
        `Intervals need at least ${MIN_LIVE_RUNS} runs in a table; without an interval, a difference may be due to chance.`,
    ),
    ...warnings(
      'partial',
      isPartial('delivered') && PARTIAL_MEANS_NOTE,
      shown.some(
        ({ measured, predicted, measuredRuns, predictedRuns }) =>
          (measured === null && measuredRuns > 0) || (predicted === null && predictedRuns > 0),
      ) && NOT_REACHED_NOTE,
      isPartial('detected') &&
        'The time for each detection stage covers only the crashes that reached that stage.',
      shown.some(
        ({ row, measuredRuns, predictedRuns, isPooled }) =>
          !isPooled && [measuredRuns, predictedRuns].some((runs) => runs > 0 && runs < row.runs),
      ) && 'Where only some runs have a value, no difference is computed.',
    ),
    ...explanations(
      'pooled',
      shown.some(({ isPooled }) => isPooled) &&
        `${POOLED_EXCEPTION} Their differences have no interval.`,
    ),
  ];
}

/** Returns the header row and the data rows of a CSV table, with one line for each outcome of each `LiveRow`. */
export function liveCells({ parts }: LiveSummary): CsvCell[][] {
  const head = [
    'folder',
    'graph',
    'execution',
    'protocol',
    'measurement',
    'runs',
    'is_late',
    'outcome',
    'measured',
    'predicted',
    'difference',
    'difference_low',
    'difference_high',
  ];
  const lines = parts.flatMap(({ row }) =>
    Object.entries(row.outcomes).map(([name, { measured, predicted, difference, interval }]) => [
      row.folder,
      row.graph,
      row.execution,
      row.protocol,
      row.measurement,
      row.runs,
      Number(row.isLate),
      name,
      measured,
      predicted,
      difference,
      interval?.low ?? null,
      interval?.high ?? null,
    ]),
  );
  return [head, ...lines];
}
