/** Predicted beside measured, as tables and sentences. */
import { MOST_LATENESS } from '../../engine/events/measurements.ts';
import { OUTCOME, type OutcomeName } from '../../simulation/record/outcomes.ts';
import type { Cell } from '../../simulation/storage/index.ts';
import { lateText } from '../compare/late-runs.ts';
import { notationOf, rateDigits } from '../compare/texts/amounts.ts';
import type { TextTable } from '../compare/texts/index.ts';
import { rangeText } from '../compare/texts/numbers.ts';
import { caveatsOf, headOf, meaningsOf } from '../compare/texts/timed-columns.ts';
import {
  FEWEST_LIVE_RUNS,
  type LiveOutcome,
  type LivePart,
  type LiveRow,
  type LiveSummary,
} from './summary.ts';

/** For the caption of a table or figure with differences of late runs. */
export const LATE_DIFFERENCE = "The difference of late runs includes the hosts' lateness.";

/** Returns "flood: 4 runs", or "flood: 1 late run". */
export function rowTitle({ name, runs, isLate }: LiveRow): string {
  return `${name}: ${runs} ${isLate ? 'late ' : ''}run${runs === 1 ? '' : 's'}`;
}

/** Returns a table for each row, with a line for each main outcome. */
export function liveTables({ parts }: LiveSummary): TextTable[] {
  return parts.map((part) => {
    const { row, shown } = part;
    const count = isPredicted(part) ? 5 : 2;
    const measured = row.isLate ? 'measured (late)' : 'measured';
    const head = ['outcome', measured, 'predicted', 'difference (95 % CI)', 'relative'];
    const rows = shown.map((name) => {
      const one = row.outcomes[name]!;
      const meanText = (mean: number | null, runs: number) => {
        const part = runs > 0 && runs < row.runs ? ` (${runs} of ${row.runs})` : '';
        return mean === null ? '-' : `${valueText(mean, name)}${part}`;
      };
      return [
        headOf(name),
        meanText(one.measured, one.measuredRuns),
        meanText(one.predicted, one.predictedRuns),
        differenceText(one, name, row.runs),
        one.difference === null || !one.predicted
          ? '-'
          : `${signed((100 * one.difference) / one.predicted, (share) => share.toFixed(1))} %`,
      ].slice(0, count);
    });
    const isNumber = head.slice(0, count).map((_, column) => column > 0);
    return { title: rowTitle(row), head: head.slice(0, count), rows, isNumber };
  });
}

/** Checks whether the runs of a row have predictions. */
export function isPredicted({ sample }: LivePart): boolean {
  return sample.runs[0].predicted !== null;
}

function valueText(value: number, name: OutcomeName): string {
  const { max, unit, summary } = OUTCOME[name];
  if (summary?.kind === 'rate') return rateDigits(value);
  const notation = notationOf(value, max === 1 ? OUTCOME.delivered.unit : unit);
  return notation === null ? value.toFixed(2) : `${notation.digits(value)}${notation.symbol}`;
}

/** Returns "+3.31 ms (+1.20 to +5.42)". Shares differ by percentage points. */
function differenceText({ difference, interval }: LiveOutcome, name: OutcomeName, runs: number) {
  if (difference === null) return '-';
  const { unit } = OUTCOME[name];
  const ends = interval === null ? [] : [interval.low, interval.high];
  const { digits, symbol } = unit.startsWith('share')
    ? { digits: (share: number) => rateDigits(100 * share), symbol: ' points' }
    : (notationOf(Math.max(...[difference, ...ends].map(Math.abs)), unit) ?? {
        digits: (value: number) => value.toFixed(2),
        symbol: '',
      });
  const note = ends.map((end) => signed(end, digits)).join(' to ');
  const why = runs < FEWEST_LIVE_RUNS ? '' : ' (no variation)';
  return `${signed(difference, digits)}${symbol}${note ? ` (${note})` : why}`;
}

function signed(value: number, digits: (value: number) => string): string {
  const text = digits(Math.abs(value));
  return /[1-9]/.test(text) ? `${value < 0 ? '-' : '+'}${text}` : text;
}

/** Says how many runs were late, what follows from that, and what to change. Empty if none was. */
export function lateSentences({ parts }: LiveSummary): string[] {
  const all = parts.map(({ row }) => row);
  const late = all.filter(({ isLate }) => isLate);
  if (late.length === 0) return [];
  const runsOf = (rows: readonly LiveRow[]) => rows.reduce((sum, { runs }) => sum + runs, 0);
  return [
    `${lateText(runsOf(late), runsOf(all))}: hosts were too busy to keep time.`,
    `Late runs describe the hosts as well as the protocol, so they enter no ranking, trend or choice. In them, ${latenessText(late)}; the limits are ${MOST_LATENESS.p99} ms and ${MOST_LATENESS.max} ms.`,
    'To keep time, stop other programs, use more cores or machines, leave each host a core of its own, give it fewer nodes, or send fewer or smaller items.',
  ];
}

const msText = (ms: number) => `${Number(ms.toPrecision(3))} ms`;

function mostOf(
  rows: readonly LiveRow[],
  name: `${string}Ms` & Exclude<keyof LiveRow, 'latenciesMs'>,
) {
  return msText(Math.max(...rows.map((row) => row[name])));
}

function latenessText(rows: readonly LiveRow[]): string {
  return `99 % of a host's timers fired at most ${mostOf(rows, 'latenessP99Ms')} late, and all at most ${mostOf(rows, 'latenessMaxMs')}`;
}

/** Clocks that differ by more, in milliseconds, blur times more than the resolution of timers does. */
const NOTABLE_CLOCKS_MS = 1;

/**
 * Says for each measurement where it ran, what was emulated and how well its hosts kept time.
 *
 * @param explains false: says nothing of clocks and timers that were good enough
 */
export function hostSentences({ parts }: LiveSummary, explains = true): string[] {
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
      return `${range.replace(' ms to', ' to')} ${isInside ? 'within one' : 'between them'}`;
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
      ...(explains || rows.some((row) => row.clockUncertaintyMs > NOTABLE_CLOCKS_MS)
        ? [
            `Clocks differed by at most ${mostOf(rows, 'clockUncertaintyMs')} after their correction.`,
          ]
        : []),
      ...(!explains || onTime.length === 0
        ? []
        : [`In the runs that kept time, ${latenessText(onTime)}.`]),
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

/** Below this predicted mean time, in milliseconds, the work of hosts is a large part of what is measured. */
const SHORT_MS = 10;

/**
 * Says what was played where, and explains the tables.
 *
 * @param above the text before the tables, whose sentences are not repeated
 * @param explains false: only what was played, and what the tables would mislead without
 */
export function liveCaption(summary: LiveSummary, above = '', explains = true): string[] {
  const said = above.replace(/\s+/g, ' ');
  const isNew = (text: string) => !said.includes(text);
  const { parts, setting, shortSetting } = summary;
  const rows = parts.filter(isPredicted).map(({ row }) => row);
  const isPart = parts.some(({ row, shown }) =>
    shown.some((name) => {
      const { measuredRuns, predictedRuns } = row.outcomes[name]!;
      return [measuredRuns, predictedRuns].some((runs) => runs > 0 && runs < row.runs);
    }),
  );
  const columns = [
    explains && 'Values are means over runs.',
    explains &&
      parts.some(isPredicted) &&
      'predicted: the same runs in the event engine, with the latencies that each measured.',
    explains &&
      rows.length > 0 &&
      'difference: measured - predicted; relative: as a share of predicted.',
    rows.some(({ outcomes }) => (outcomes.mean_ms?.predicted ?? SHORT_MS) < SHORT_MS) &&
      'The prediction leaves out the time that hosts take to handle messages, which can be most of a time of a few milliseconds.',
    rows.some(({ isLate }) => isLate) && LATE_DIFFERENCE,
    explains &&
      rows.some(({ runs }) => runs >= FEWEST_LIVE_RUNS) &&
      "Each 95 % confidence interval (Welch's) is for further runs on the same hosts.",
    rows.some(({ runs }) => runs < FEWEST_LIVE_RUNS) &&
      `Intervals need at least ${FEWEST_LIVE_RUNS} runs in a table; without one, a difference may be chance.`,
    isPart && '(n of N): only n runs have a value, so there is no difference.',
  ];
  const names = [...new Set(parts.flatMap(({ shown }) => shown))];
  const isPartial = (share: OutcomeName) =>
    parts.some(
      ({ row: { outcomes } }) =>
        Math.min(outcomes[share]?.measured ?? 1, outcomes[share]?.predicted ?? 1) < 1,
    );
  return [
    ...(explains ? setting : shortSetting).filter(isNew),
    ...hostSentences(summary, explains),
    (explains ? meaningsOf(names) : caveatsOf(names, isPartial)).filter(isNew).join(' '),
    columns.filter(Boolean).join(' '),
  ].filter(Boolean);
}

/** Returns the head and the lines of a CSV table with a line for each outcome of each row. */
export function liveCells({ parts }: LiveSummary): Cell[][] {
  const head = [
    ...['folder', 'graph', 'execution', 'protocol', 'measurement', 'runs', 'is_late', 'outcome'],
    ...['measured', 'predicted', 'difference', 'difference_low', 'difference_high'],
  ];
  const lines = parts.flatMap(({ row }) =>
    Object.entries(row.outcomes).map(([name, { measured, predicted, difference, interval }]) => [
      ...[row.folder, row.graph, row.execution, row.protocol, row.measurement, row.runs],
      ...[Number(row.isLate), name, measured, predicted, difference],
      ...[interval?.low ?? null, interval?.high ?? null],
    ]),
  );
  return [head, ...lines];
}
