import * as z from 'zod';
import { parseDelays } from '../../base/statistics/index.ts';
import {
  COMMON_OUTCOMES,
  isPooled,
  OUTCOMES,
  type OutcomeCells,
  type RunOutcome,
} from '../record/outcomes.ts';
import { HISTOGRAM_COLUMN } from '../record/timed-outcomes.ts';
import { csvField } from './csv-field.ts';
import { pythonFloat } from './python-json.ts';

const count = z.int().min(0);
const parameter = z.number().nullable();

function createOutcomeSchema({ type, min, max, isNullable }: RunOutcome): z.ZodType {
  let number = type === 'integer' ? z.int() : z.number();
  if (min !== undefined) number = number.min(min);
  if (max !== undefined) number = number.max(max);
  return isNullable ? number.nullable() : number;
}

/** The columns that identify a run. */
const identity = {
  simulation: z.string(),
  graph: z.string(),
  algorithm: z.string(),
  /** Parameters of the run; null if the algorithm does not use them. */
  factor: parameter,
  prior_partner_factor: parameter,
  weighting_param_a: parameter,
  /** The 1-based numbers of the execution and of the repetition. */
  execution: z.int().min(1),
  run: z.int().min(1),
  /** Null if the runner did not know the seeds of the nodes. */
  seed: count.nullable(),
};

const end = {
  /**
   * Whether the run converged. For a timed run, this means that all items were delivered, or that all surviving nodes
   * agree.
   */
  converged: z.boolean(),
  /** The final value of all nodes; null if the run did not converge or used a broadcast protocol. */
  value: z.number().nullable(),
};

const histogram = z
  .string()
  .refine((text) => parseDelays(text) !== null, 'it must be TIME=COUNT pairs in ascending order');

/** One run, with the column names of runs.csv. */
export type RunRow = Readonly<z.infer<z.ZodObject<typeof identity & typeof end>>> & OutcomeCells;

/**
 * Returns the schema of a row of runs.csv.
 *
 * @param timedOutcomes the outcomes of a timed simulation; omit for a round-based simulation
 */
export function rowSchema(timedOutcomes?: readonly RunOutcome[]): z.ZodObject {
  if (timedOutcomes !== undefined) {
    const outcomes = timedOutcomes.map((outcome) => [outcome.name, createOutcomeSchema(outcome)]);
    const delays = timedOutcomes.some(isPooled) && { [HISTOGRAM_COLUMN]: histogram };
    return z.strictObject({ ...identity, ...end, ...Object.fromEntries(outcomes), ...delays });
  }
  const { num_rounds, ...outcomes } = Object.fromEntries(
    OUTCOMES.map((outcome) => [
      outcome.name,
      outcome.exists ? createOutcomeSchema(outcome).optional() : createOutcomeSchema(outcome),
    ]),
  );
  // The order of the fields is part of the stored format: `num_rounds` must precede `converged` and `value`.
  return z.strictObject({ ...identity, num_rounds, ...end, ...outcomes });
}

type Counted = 'exchanges' | 'useful' | 'max_load';

/** A row in which some values may be unknown, as in results from the original Python implementation. */
export type PartialRunRow = Omit<RunRow, Counted> & { readonly [Name in Counted]?: number | null };

/** A cell of a table. Null stands for an empty cell. */
export type Cell = string | number | boolean | null;

/** A run's row with further columns that describe its simulation and its graph. */
export type DescribedRow = PartialRunRow & Readonly<Record<string, Cell>>;

/**
 * The names of the columns that all round-based simulations have, in order. The table of a timed simulation begins with
 * a subset of them.
 */
export const RUN_COLUMNS: readonly string[] = [
  ...new Set([
    ...Object.keys(identity),
    'num_rounds',
    ...Object.keys(end),
    ...COMMON_OUTCOMES.map(({ name }) => name),
  ]),
];

const PARAMETERS: readonly string[] = [
  'factor',
  'prior_partner_factor',
  'weighting_param_a',
] satisfies (keyof RunRow)[];

/**
 * Returns the text of runs.csv: the header and one line per run (RFC 4180, but lines end with \n).
 *
 * @param names the names of all columns
 * @param cellsOf returns the cells that a row lacks. If it returns the same object for consecutive rows, those cells
 * are formatted only once.
 * @param textField formats a string as a CSV field
 */
export function runsCsv<Row extends PartialRunRow>(
  rows: Iterable<Row>,
  names = RUN_COLUMNS,
  cellsOf: (row: Row) => Readonly<Record<string, Cell>> = () => NO_CELLS,
  textField = csvField,
): string {
  const lines = [runsCsvHeader(names, textField)];
  // Most cells are the same as in the previous row, so reuse their formatted text.
  const values: unknown[] = names.map(() => null);
  const fields = names.map(() => '');
  const updateField = (from: Readonly<Record<string, unknown>>, index: number) => {
    const value = from[names[index]];
    if (Object.is(value, values[index])) return;
    values[index] = value;
    fields[index] = formatField(from, names[index], textField);
  };
  let shared: ReturnType<typeof cellsOf> | null = null;
  let rowColumns: number[] = [];
  for (const row of rows) {
    const cells = cellsOf(row);
    if (cells !== shared) {
      shared = cells;
      rowColumns = [];
      for (const [index, name] of names.entries()) {
        if (name in cells && !RUN_COLUMNS.includes(name)) updateField(cells, index);
        else rowColumns.push(index);
      }
    }
    for (const index of rowColumns) updateField(row, index);
    lines.push(fields.join(','), '\n');
  }
  return lines.join('');
}

const NO_CELLS: Readonly<Record<string, Cell>> = {};

/** Returns the first line of runs.csv. */
export function runsCsvHeader(names: readonly string[], textField = csvField): string {
  return `${names.map(textField).join(',')}\n`;
}

/**
 * Returns a run's line of runs.csv. Null is written as an empty field. The three parameters that also exist in the
 * original Python implementation are written as Python floats, such as 2.0, to match its results.
 */
export function runsCsvLine(
  row: DescribedRow,
  names: readonly string[],
  textField = csvField,
): string {
  return `${names.map((column) => formatField(row, column, textField)).join(',')}\n`;
}

function formatField(
  row: Readonly<Record<string, unknown>>,
  column: string,
  textField: typeof csvField,
): string {
  const value = row[column] ?? null;
  if (value === null) return '';
  if (typeof value === 'string') return textField(value);
  if (typeof value === 'number' && PARAMETERS.includes(column)) return pythonFloat(value);
  return String(value);
}
