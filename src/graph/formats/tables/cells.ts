/** The cells of tables, and what their texts may be. */
import { quoted } from '../../../base/errors/index.ts';

/** All cells of a table, with its header if it has one. */
export interface Columns {
  readonly file: string;
  /** Cells by column, then by row. */
  readonly columns: readonly (readonly string[])[];
  /** The line number of each row. */
  readonly lines: readonly number[];
  readonly separator: string;
}

/** Checks for an integer without a sign. */
export const isInteger = (cell: string): boolean => /^\d+$/.test(cell);
/** Checks for a number, also with a decimal comma. */
export const isNumber = (cell: string): boolean =>
  /^[-+]?(\d+([.,]\d*)?|\.\d+)(e[-+]?\d+)?$/i.test(cell);
/** Checks for a number that cannot be a node; 1.0 can be one. */
export const isFraction = (cell: string): boolean =>
  /^-?\d*[.,]\d+$/.test(cell) && !/[.,]0+$/.test(cell);

/** What R, pandas, spreadsheets and databases write for a missing value. */
export const MISSING = [
  'NA',
  'NaN',
  'nan',
  'NULL',
  'null',
  'None',
  'N/A',
  'n/a',
  '#N/A',
  '-',
  '\\N',
];

/** Matches a number whose point or comma may separate thousands instead of decimals. */
export const THOUSANDS = /^[-+]?[1-9]\d{0,2}[.,]\d{3}(?!\d)/;

/** Matches the names of the rows and columns that spreadsheets add to a table. */
export const SUMMARY =
  /^((grand )?total|sum|average|avg|mean|median|min|max)\.?([ _](rtt|latency|delay|ping))?( ?\(?ms\)?)?:?$/i;

/** Returns the problem of a table that has numbers with both decimal marks. */
export function mixedMarks(withPoint: string, withComma: string): string {
  return `${quoted(withPoint)} has a point, but ${quoted(withComma)} has a decimal comma: write all numbers with the same decimal mark, and without thousands separators`;
}

/** Returns the warning for such a point in a table with semicolons, whose locale mostly has decimal commas. */
export function doubtfulPoint(text: string): string {
  return `the point in ${text} is read as a decimal point; if it separates thousands, remove it`;
}
