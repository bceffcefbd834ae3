import { PLAIN_TEXTS } from '../../../analysis/compare/combination.ts';
import type { OutcomeColumn, SummaryRow } from '../../../analysis/compare/index.ts';
import { stoppedOf } from '../../../analysis/compare/summarize.ts';
import { objectionSentences } from '../../../analysis/compare/support/texts.ts';
import { cutOffCells } from '../../../analysis/compare/texts/ends.ts';
import { withInterval } from '../../../analysis/compare/texts/numbers.ts';
import { outcomeColumns } from '../../../analysis/compare/texts/outcome-columns.ts';
import { REACHED_ALL, unconvergedText } from '../../../analysis/compare/texts/shares.ts';
import type { Interval } from '../../../base/statistics/index.ts';
import { fits, plainTable, wrap } from '../terminal/table.ts';
import {
  type MeasuredGraphs,
  measureColumns,
  measureLine,
  measureMeanings,
  measureTables,
} from './measured-graphs.ts';
import { captionOf } from './summary-caption.ts';

interface Column {
  readonly head: string;
  /** The head for narrow tables, on several lines. */
  readonly narrowHead?: string;
  readonly isNumber?: boolean;
  readonly cell: (row: SummaryRow) => string;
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
    cell: ({ behavior }: SummaryRow) => behavior[head],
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
 * Formats the rows of `gossip run` as a table with a caption.
 *
 * @param baseline the algorithm that the others are compared with
 * @param width the width of the terminal in characters; a wider table is broken into more lines and fewer columns
 * @param measured the measures of the graphs: a sentence for one graph, columns for several, or a separate table if the
 * columns do not fit
 * @param explains whether the caption also defines the columns
 */
export function summaryTable(
  rows: readonly SummaryRow[],
  baseline: string,
  width = Number.POSITIVE_INFINITY,
  measured: MeasuredGraphs = { measures: [], findings: new Map() },
  explains = false,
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
    ...(explains ? measureMeanings(measured) : []),
    ...captionOf(rows, baseline, explains),
  ];
  const tables = [table, ...(isSeveral && !isBeside ? measureTables(measured, width) : [])];
  const disputed = rows.map(({ simulation, objection }) => ({
    name: rows.length > 1 ? simulation : '',
    objection,
  }));
  const lines = (texts: readonly string[]) => texts.map((line) => wrap(line, width)).join('\n');
  const warnings = objectionSentences('Warning', disputed);
  return [...(warnings.length > 0 ? [lines(warnings)] : []), ...tables, lines(caption)].join(
    '\n\n',
  );
}

/** Returns the wide table if it fits, or else the narrowest one. */
function fitted(rows: readonly SummaryRow[], numbers: readonly Column[], width: number) {
  const wide = tableOf(rows, ['graph', 'algorithm', 'schedule', 'runs'], numbers);
  return fits(wide.table, width) ? wide : tableOf(rows, ['algorithm'], numbers.map(narrow));
}

/**
 * Returns the table, and a sentence with the values that all rows share. These have no column unless `always` names it.
 */
function tableOf(
  rows: readonly SummaryRow[],
  always: readonly string[],
  numbers: readonly Column[],
): { readonly table: string; readonly shared: readonly string[] } {
  const isShown = ({ head, cell }: Column) =>
    always.includes(head) || new Set(rows.map(cell)).size > 1;
  const conditions = new Set(rows.flatMap((row) => Object.keys(row.conditions ?? {})));
  const all = IDENTITY.toSpliced(
    -1,
    0,
    ...[...conditions].map(
      (head): Column => ({ head, cell: (row) => row.conditions?.[head] ?? 'default' }),
    ),
  );
  const identity = all.filter(isShown);
  const names = new Set(rows.map((row) => identity.map(({ cell }) => cell(row)).join('\n')));
  const columns = [...(names.size < rows.length ? [SIMULATION] : []), ...identity, ...numbers];
  const isUsual = ({ usual, cell }: Column) => rows.every((row) => cell(row) === usual);
  const shared = all
    .filter((column) => !isShown(column) && !isUsual(column))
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

function numbersOf(rows: readonly SummaryRow[], baseline: string): Column[] {
  const hasIntervals = rows.some(({ interval }) => interval !== null);
  const { time100, messages, max_load, ...others } = outcomeColumns(rows);
  const columns: Column[] = [
    ...connectionColumn(rows, 'nodes left out', 'leftOutNodes'),
    ...connectionColumn(rows, 'edges added', 'addedEdges'),
    { head: hasIntervals ? 'rounds (95 % CI)' : 'rounds', cell: roundsText },
    ...[time100, ...Object.values(others)].flatMap(meanColumn),
    ...(rows.some(({ reachedAll }) => reachedAll !== undefined) ? [REACHED_ALL] : []),
    ...(rows.some(({ size }) => size !== undefined) ? [SIZE] : []),
    ...[messages, max_load].flatMap(meanColumn),
    ...(rows.every(({ isBaseline }) => isBaseline)
      ? []
      : [{ head: `speed-up over ${baseline}`, cell: speedUpText }]),
  ];
  return columns.map((column) => ({ ...column, isNumber: true }));
}

/** Returns a column about graphs in several parts, if a row has something to say in it. */
function connectionColumn(
  rows: readonly SummaryRow[],
  head: string,
  field: 'leftOutNodes' | 'addedEdges',
): Column[] {
  const cell = ({ population, connection }: SummaryRow) =>
    population === 'runs' ? `${connection?.[field] ?? 0}` : '-';
  return rows.some(({ connection }) => connection?.[field]) ? [{ head, cell }] : [];
}

function meanColumn(column: OutcomeColumn | undefined): Column[] {
  return column ? [{ head: column.head, cell: (row) => column.cell(row, row.nodes) }] : [];
}

const SIZE: Column = {
  head: 'size (single nodes)',
  cell({ size }) {
    if (!size) return '-';
    const high = size.high === null ? 'any number' : size.high.toFixed(1);
    return `${size.size.toFixed(1)} (${size.low.toFixed(1)} to ${high})`;
  },
};

function roundsText(row: SummaryRow): string {
  const { meanRounds, medianRounds, lowerBound, interval, ranges } = row;
  if (stoppedOf(row) === 0) {
    return [numberText(meanRounds, interval, ranges?.meanRounds), ...cutOffCells(row)].join('\n');
  }
  const missing = [unconvergedText(row), ...cutOffCells(row)].join('\n');
  if (lowerBound === null) return missing;
  const middle = medianRounds === null ? `> ${row.maxRounds}` : `median ${medianRounds}`;
  return `${middle}\n${missing}\nmean at least ${lowerBound.toFixed(1)}`;
}

function speedUpText({ isBaseline, speedUp, ranges }: SummaryRow): string {
  if (isBaseline) return '1';
  return numberText(speedUp?.ratio ?? null, speedUp?.interval ?? null, ranges?.speedUp);
}

/** Formats a number with its interval, or else the range of the values of several graphs. */
function numberText(
  value: number | null,
  interval: Interval | null,
  range?: Interval | null,
): string {
  if (value !== null) return withInterval(value, interval);
  return range ? `${range.low.toFixed(2)} to ${range.high.toFixed(2)}` : '-';
}

/** Returns a narrower column, with intervals and errors on separate lines below their numbers. */
function narrow({ head, narrowHead, cell, ...column }: Column): Column {
  return {
    ...column,
    head: narrowHead ?? head.replace(/ (?=\(|\S+$)/, '\n'),
    cell: (row) => cell(row).replaceAll(/ (?=[(±])/g, '\n'),
  };
}
