/** Types for table cells, and helpers that classify their contents. */
import { quoted } from '../../../base/text/index.ts';

/** All cells of a table, with its header if it has one. */
export interface Columns {
  readonly file: string;
  /** Cells by column, then by row. */
  readonly columns: readonly (readonly string[])[];
  /** The line number of each row. */
  readonly lines: readonly number[];
  readonly separator: string;
}

/** Maximum number of columns of a table that is read into memory. */
export const MAX_COLUMNS = 1000;

/** Checks for an integer without a sign. */
export const isInteger = (cell: string): boolean => /^\d+$/.test(cell);
/** Checks for a number, with either a decimal point or a decimal comma. */
export const isNumber = (cell: string): boolean =>
  /^[-+]?(\d+([.,]\d*)?|\.\d+)(e[-+]?\d+)?$/i.test(cell);
/** Checks for a number with a nonzero fractional part. Such a number cannot be a node id, whereas 1.0 can. */
export const isFraction = (cell: string): boolean =>
  /^-?\d*[.,]\d+$/.test(cell) && !/[.,]0+$/.test(cell);

/** The strings that R, pandas, spreadsheets and databases write for a missing value. */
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

/**
 * Matches a number such as 1,234 or 1.234, in which the point or comma could be either a thousands separator or a
 * decimal mark.
 */
export const THOUSANDS = /^[-+]?[1-9]\d{0,2}[.,]\d{3}(?!\d)/;

/** Matches the names of summary rows and columns, such as totals and averages, that spreadsheets add to a table. */
export const SUMMARY =
  /^((grand )?total|sum|average|avg|mean|median|min|max)\.?([ _](rtt|latency|delay|ping))?( ?\(?ms\)?)?:?$/i;

/** Returns the error message for a table that mixes decimal points and decimal commas. */
export function mixedDecimalMarksMessage(withPoint: string, withComma: string): string {
  return `${quoted(withPoint)} has a point, but ${quoted(withComma)} has a decimal comma: write all numbers with the same decimal mark, and without thousands separators`;
}

/**
 * Returns the warning for a point that may be a thousands separator. It applies to semicolon-separated tables, which
 * usually come from locales with decimal commas.
 */
export function ambiguousPointWarning(text: string): string {
  return `the point in ${text} is read as a decimal point; if it is a thousands separator, remove it`;
}

/** Formats up to 12 cells as a quoted list for a message. */
export function quotedList(cells: readonly string[], between = ', '): string {
  const shown = cells.slice(0, 12).map((cell) => quoted(cell));
  return shown.join(between) + (cells.length > 12 ? ' …' : '');
}
