/** The cells of tables, and what their texts may be. */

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
