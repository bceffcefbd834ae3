import { CsvError, type Parser, parse } from 'csv-parse';
import { inputError } from '../../../base/errors/index.ts';
import { type Separator, trimBlanks } from './cells.ts';

/** Receives the cells of a row. `marked` is true if a cell in quotes has a # or %. */
export type OnRow = (cells: string[], line: number, marked: boolean) => void;

const longestRow = 1 << 28;
/** Limit for rows whose length differs from the first. The parser creates an error with a stack for each of them. */
const mostUneven = 10_000;
const needsQuotes = /[\s",;#%]|^$/;

/**
 * Reads rows with cells in quotes by RFC 4180: within quotes, separators, line ends and doubled quotes are part of the
 * cell. Blanks around a separator belong to the separator.
 *
 * @param line the number of the first line in `first`, which precedes `others`. A row gets the number of its last line
 * @returns a cell with unnecessary quotes if other cells have none, because the quotes may have been part of the label
 */
export async function readQuotedRows(
  file: string,
  first: Uint8Array,
  others: AsyncIterable<Uint8Array>,
  line: number,
  separator: Separator,
  onRow: OnRow,
): Promise<string | null> {
  let marked = false;
  let needless: string | null = null;
  let bare = false;
  let width = 0;
  let uneven = 0;
  const parser = parse({
    delimiter:
      separator === ' '
        ? [' ', '\t']
        : [` ${separator} `, `${separator} `, ` ${separator}`, separator],
    record_delimiter: ['\r\n', '\n', '\r'],
    relax_column_count: true,
    skip_empty_lines: true,
    max_record_size: longestRow,
    cast(cell, { quoting }) {
      if (!quoting) {
        bare ||= /[^\s\d.+-]/.test(cell);
        return trimBlanks(cell);
      }
      if (needless === null && !needsQuotes.test(cell)) needless = cell;
      if (/[#%]/.test(cell)) marked = true;
      // The parser counts a CRLF in quotes as two lines.
      if (cell.includes('\r\n')) line -= cell.split('\r\n').length - 1;
      return cell;
    },
    on_record(cells: string[], { lines }) {
      width ||= cells.length;
      if (cells.length !== width && ++uneven > mostUneven) {
        throw inputError(
          `more than ${mostUneven} lines before this one are empty or comments: remove them`,
          { place: { file, line: line + lines - 1 } },
        );
      }
      const row = separator === ' ' ? cells.filter((cell) => cell !== '') : cells;
      // A line of blanks is not a row.
      if (row.length > 1 || row.join('') !== '') onRow(row, line + lines - 1, marked);
      marked = false;
      return null;
    },
  });
  try {
    await parseAll(texts(file, first, others), parser);
  } catch (cause) {
    if (!(cause instanceof CsvError)) throw cause;
    throw inputError('misplaced quote: write quotes within a label twice, as in "say ""hi"""', {
      place: { file, line: line + Number(cause.lines ?? 1) - 1 },
      cause,
    });
  }
  return bare ? needless : null;
}

/** Writes all texts to the parser, one after the other. Browsers have no `pipeline`. */
async function parseAll(texts: AsyncIterable<string>, parser: Parser): Promise<void> {
  const ended = new Promise<void>((resolve, reject) => {
    parser.on('end', resolve).on('error', reject).resume();
  });
  // The write that fails reports the error first.
  ended.catch(() => {});
  for await (const text of texts) {
    await new Promise<void>((resolve, reject) => {
      parser.write(text, (error) => (error ? reject(error) : resolve()));
    });
  }
  parser.end();
  await ended;
}

async function* texts(
  file: string,
  first: Uint8Array,
  others: AsyncIterable<Uint8Array>,
): AsyncGenerator<string> {
  const utf8 = new TextDecoder('utf-8', { fatal: true });
  try {
    yield utf8.decode(first, { stream: true });
    for await (const chunk of others) yield utf8.decode(chunk, { stream: true });
    yield utf8.decode();
  } catch (cause) {
    if (!(cause instanceof TypeError)) throw cause;
    throw inputError('the file is not valid UTF-8; save the file as UTF-8', { place: file, cause });
  }
}
