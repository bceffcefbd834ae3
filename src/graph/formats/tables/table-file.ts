/**
 * Reads the tables that accompany a graph: latencies, node tables, communities and start values. They are split into
 * rows and cells in the same way as edge lists, so the reader for each kind of table only has to interpret the columns.
 */
import { formatCount, type Message, msg } from '../../../base/errors/index.ts';
import { readChunks, readChunksFromBytes } from '../read-chunks.ts';
import { joinBytes } from '../read-text.ts';
import { isZip, peek } from '../text.ts';
import type { Columns } from './cells.ts';
import { filledCount, getCellTexts, isQuoted, type Row, SURE_COMMENT, textAt } from './rows.ts';
import { openSample } from './sample.ts';
import { findTable, type HeaderTest, separatorName, type Table } from './table.ts';

/** Tells `withTableFile` how to recognize a kind of table, and how to describe it in error messages. */
export interface TableKind {
  /** A hint about the expected format, for error messages, such as "write rows of from,to,ms". */
  readonly form: string;
  readonly isHeader: HeaderTest;
}

/** Resolves file paths, and receives messages about the files that are read. */
export interface FileContext {
  /** Resolves a file name given in a setting to a path. */
  pathOf(text: string): string;
  /** Returns the bytes of a file that is not on disk. If it is set, no file is read from disk. */
  open?(file: string): AsyncGenerator<Uint8Array>;
  /** Receives a one-line summary of each file that was read. */
  readonly onRead: (line: Message) => void;
  readonly warn: (text: Message) => void;
}

/**
 * Matches the start of a comment or a code fence. A matching row is still treated as data if it has as many cells as
 * the other rows.
 */
const MARKED = /^([#%]|```)/;
const MAX_ROWS = 10_000_000;
const MAX_COLUMNS = 1000;

/**
 * Finds the table in a text file or in the first sheet of a workbook, and passes it to `read` while the file is open.
 *
 * @param warn receives warnings about the file, each prefixed with the file's name
 * @throws GossipError `input` with the file and the line
 */
export async function withTableFile<Result>(
  file: string,
  { form, isHeader }: TableKind,
  warn: (text: Message) => void,
  read: (table: Table) => Promise<Result>,
  open = readChunks,
): Promise<Result> {
  const chunks = open(file);
  try {
    const { first, stream } = await peek(chunks, 4);
    const isSheet = isZip(joinBytes(first));
    const bytes = isSheet
      ? readChunksFromBytes(file, await (await import('./xlsx.ts')).sheetAsCsv(file, stream))
      : stream;
    // Do not treat "#ann" as a comment, because it may be a name.
    const reading = { comments: false, ...(isSheet && { separator: 'comma' }) };
    const origin = { file, reading, warn: (text: Message) => warn(msg`${file}: ${text}`) };
    const sample = await openSample(bytes, origin, `the file is empty: ${form}`);
    if (/^\s*[[{]\s*(["[{]|$)/.test(sample.lines[0]))
      throw sample.error(`this is JSON, but a table is needed: ${form}`);
    const table = findTable(sample, isHeader);
    const width = table.rows[0].cells.length;
    const rows = table.rows.filter(({ cells }) => cells.length === width || !MARKED.test(cells[0]));
    return await read({ ...table, rows });
  } finally {
    await chunks.return(undefined);
  }
}

/**
 * Calls `onRow` for each row of a table that is neither empty nor a comment.
 *
 * @param model a sampled row with the expected number of cells; iteration starts at this row
 * @throws GossipError `input` if a row has a different number of cells
 */
export function forEachFilledRow(
  table: Table,
  model: Table['rows'][number],
  onRow: (row: Row) => void,
): Promise<void> {
  const { length } = model.cells;
  return table.forEachRow({ ...table, firstLine: model.line }, (row) => {
    const isSuspect = row.mayHaveComment || row.count !== length;
    if (filledCount(row) === 0 || (isSuspect && isComment(row, length))) return;
    if (row.count === length) return onRow(row);
    throw table.error(
      `this line has ${formatCount(row.count, 'cell')}, but line ${model.line} has ${length}; put any value that contains the separator (${separatorName(table.separator)}) in quotes`,
      row.line,
    );
  });
}

function isComment(row: Row, width: number): boolean {
  const text = isQuoted(row, 0) ? '' : textAt(row, 0);
  return SURE_COMMENT.test(text) || (MARKED.test(text) && row.count !== width);
}

/**
 * Reads all cells of a table into memory. Throws GossipError `input` if the table has more than 1,000 columns or ten
 * million rows.
 */
export async function readColumns(table: Table, { form }: TableKind): Promise<Columns> {
  const { file, separator, rows } = table;
  if (rows[0].cells.length > MAX_COLUMNS)
    throw table.error(`this line has more than ${MAX_COLUMNS} cells: ${form}`);
  const columns = rows[0].cells.map((): string[] => []);
  const lines: number[] = [];
  await forEachFilledRow(table, rows[0], (row) => {
    if (lines.push(row.line) > MAX_ROWS)
      throw table.error(`the table has more than ${MAX_ROWS} rows`, row.line);
    for (const [column, cell] of getCellTexts(row).entries()) columns[column].push(cell);
  });
  return { file, columns, lines, separator };
}
