import { isPlain, PLAIN_TEXTS, type ReportRow } from '../../../analysis/compare/index.ts';
import type { Interval } from '../../../base/statistics/index.ts';
import { fits, plainTable } from '../terminal/table.ts';
import { wrap } from '../terminal/wrap.ts';
import type { MeasuredGraphs } from './measured-graphs.ts';
import { captionOf, hasT99, isReachShown } from './report-caption.ts';
import { measureColumns, measureLine, measureMeanings, measureTables } from './report-measures.ts';

interface Column {
  readonly head: string;
  /** The head for narrow tables, on several lines. */
  readonly narrowHead?: string;
  readonly isNumber?: boolean;
  readonly cell: (row: ReportRow) => string;
  /** The default. If all rows have it, it is not mentioned. */
  readonly usual?: string;
}

/** The columns that identify a row. */
const IDENTITY: readonly Column[] = [
  { head: 'graph', cell: ({ graph }) => graph },
  {
    head: 'algorithm',
    cell: ({ algorithm, parameters }) =>
      [algorithm, ...(parameters === '' ? [] : parameters.split(' '))].join('\n  '),
  },
  ...Object.entries(PLAIN_TEXTS).map(([head, usual]) => ({
    ...{ head, usual },
    cell: ({ behavior }: ReportRow) => behavior[head],
  })),
  { head: 'schedule', cell: ({ schedule }) => schedule },
  { head: 'clock rate', cell: ({ clock }) => clock, usual: '1' },
  { head: 'faults', cell: ({ faults }) => faults, usual: 'none' },
  { head: 'seed', cell: ({ seed }) => `${seed}` },
  { head: 'aggregate', cell: ({ aggregate }) => aggregate },
  { head: 'start', cell: ({ start }) => start },
  { head: 'runs', isNumber: true, cell: ({ runs }) => `${runs}` },
];
const SIMULATION: Column = { head: 'simulation', cell: ({ simulation }) => simulation };

/**
 * Formats a report as a table with a caption that explains its numbers.
 *
 * @param baseline the algorithm that the others are compared with
 * @param width the width of the terminal in characters; a wider table is broken into more lines and fewer columns
 * @param measured the measures of the graphs: a sentence for one graph, columns for several, or a separate table if the
 * columns do not fit
 */
export function reportTable(
  rows: readonly ReportRow[],
  baseline: string,
  width = Number.POSITIVE_INFINITY,
  measured: MeasuredGraphs = { measures: [], findings: new Map() },
): string {
  const numbers = numbersOf(rows, baseline);
  const isSeveral = measured.findings.size > 1;
  const ofGraphs = isSeveral ? measureColumns(measured) : [];
  const whole = fitted(rows, [...numbers, ...ofGraphs], width);
  const isBeside = ofGraphs.length > 0 && fits(whole.table, width);
  const { table, shared } = isBeside ? whole : fitted(rows, numbers, width);
  const caption = [
    ...shared,
    ...(isSeveral ? [] : measureLine(measured)),
    ...measureMeanings(measured),
    ...captionOf(rows, baseline),
  ];
  const tables = [table, ...(isSeveral && !isBeside ? measureTables(measured, width) : [])];
  return [...tables, caption.map((line) => wrap(line, width)).join('\n')].join('\n\n');
}

/** Returns the wide table if it fits, or else the narrowest one. */
function fitted(rows: readonly ReportRow[], numbers: readonly Column[], width: number) {
  const wide = tableOf(rows, ['graph', 'algorithm', 'schedule', 'runs'], numbers);
  return fits(wide.table, width) ? wide : tableOf(rows, ['algorithm'], numbers.map(narrow));
}

/**
 * Returns the table, and a sentence with the values that all rows share. These have no column unless `always` names it.
 */
function tableOf(
  rows: readonly ReportRow[],
  always: readonly string[],
  numbers: readonly Column[],
): { readonly table: string; readonly shared: readonly string[] } {
  const isShown = ({ head, cell }: Column) =>
    always.includes(head) || new Set(rows.map(cell)).size > 1;
  const identity = IDENTITY.filter(isShown);
  const names = new Set(rows.map((row) => identity.map(({ cell }) => cell(row)).join('\n')));
  const columns = [...(names.size < rows.length ? [SIMULATION] : []), ...identity, ...numbers];
  const isUsual = ({ usual, cell }: Column) => rows.every((row) => cell(row) === usual);
  const shared = IDENTITY.filter((column) => !isShown(column) && !isUsual(column))
    .map(({ head, cell }) => `${head} ${cell(rows[0])}`)
    .join('; ');
  return {
    table: plainTable(
      columns.map(({ head }) => head),
      rows.map((row) => columns.map(({ cell }) => cell(row))),
      columns.map(({ isNumber }) => (isNumber ? 'right' : 'left')),
    ),
    shared: shared === '' ? [] : [`${shared[0].toUpperCase()}${shared.slice(1)}.`],
  };
}

function numbersOf(rows: readonly ReportRow[], baseline: string): Column[] {
  const hasIntervals = rows.some(({ interval }) => interval !== null);
  const columns: Omit<Column, 'isNumber'>[] = [
    { head: hasIntervals ? 'rounds (95 % CI)' : 'rounds', cell: roundsText },
    ...(rows.some(({ time }) => typeof time === 'number')
      ? [{ head: 'time', cell: ({ time }: ReportRow) => numberText(time ?? null, null, 2) }]
      : []),
    ...(rows.every((row) => !hasT99(row))
      ? []
      : [{ head: 't99', cell: ({ t99, ranges }: ReportRow) => numberText(t99, ranges?.t99, 1) }]),
    ...(rows.some(({ rumor }) => rumor !== undefined) ? RUMOR : []),
    ...(rows.some(isReachShown) ? [REACHED] : []),
    ...(rows.some(({ size }) => size !== undefined) ? [SIZE] : []),
    ...(!rows.every(({ behavior }) => isPlain(behavior)) ? [MESSAGES] : []),
    {
      head: 'busiest node',
      cell: ({ maxLoad, ranges }) => numberText(maxLoad, ranges?.maxLoad, 1),
    },
    { head: `speed-up over ${baseline}`, cell: speedUpText },
  ];
  // The last column is the speed-up, which a baseline alone does not have.
  const count = rows.every(({ isBaseline }) => isBaseline) ? -1 : columns.length;
  return columns.slice(0, count).map((column) => ({ ...column, isNumber: true }));
}

/** Columns for rumors in which nodes lose interest. */
const RUMOR: readonly Column[] = [
  { head: 'residue', cell: ({ rumor }) => numberText(rumor?.residue ?? null, null, 4) },
  { head: 'traffic', cell: ({ rumor }) => numberText(rumor?.traffic ?? null, null, 2) },
  { head: 't_last', cell: ({ rumor }) => numberText(rumor?.tLast ?? null, null, 1) },
];

const REACHED: Column = {
  head: 'reached',
  cell: ({ reached }) => (reached === undefined ? '-' : `${(100 * reached).toFixed(1)} %`),
};

const SIZE: Column = {
  head: 'size (single nodes)',
  cell({ size }) {
    if (!size) return '-';
    const high = size.high === null ? 'any number' : size.high.toFixed(1);
    return `${size.size.toFixed(1)} (${size.low.toFixed(1)} to ${high})`;
  },
};

const MESSAGES: Column = {
  head: 'messages per node',
  cell: ({ messages, nodes }) =>
    numberText(messages === null || nodes === null ? null : messages / nodes, null, 1),
};

function roundsText(row: ReportRow): string {
  const { runs, converged, meanRounds, medianRounds, lowerBound, interval, ranges } = row;
  if (converged === runs) {
    return numberText(meanRounds, ranges?.meanRounds, 2) + intervalText(interval);
  }
  const missing = `${runs - converged} of ${runs} not converged`;
  if (lowerBound === null) return missing;
  const middle = medianRounds === null ? `> ${row.maxRounds}` : `median ${medianRounds}`;
  return `${middle}\n${missing}\nmean at least ${lowerBound.toFixed(1)}`;
}

function speedUpText({ isBaseline, speedUp, ranges }: ReportRow): string {
  if (isBaseline) return '1';
  return (
    numberText(speedUp?.ratio ?? null, ranges?.speedUp, 2) + intervalText(speedUp?.interval ?? null)
  );
}

/** Formats a number, or else the range of the values of several graphs. */
function numberText(
  value: number | null,
  range: Interval | null | undefined,
  decimals: number,
): string {
  if (value !== null) return value.toFixed(decimals);
  return range ? `${range.low.toFixed(decimals)} to ${range.high.toFixed(decimals)}` : '-';
}

function intervalText(interval: Interval | null): string {
  return interval === null ? '' : ` (${interval.low.toFixed(2)} to ${interval.high.toFixed(2)})`;
}

/** Returns a narrower column, with intervals and errors on separate lines below their numbers. */
function narrow({ head, narrowHead, cell, ...column }: Column): Column {
  return {
    ...column,
    head: narrowHead ?? head.replace(/ (?=\(|\S+$)/, '\n'),
    cell: (row) => cell(row).replaceAll(/ (?=[(±])/g, '\n'),
  };
}
