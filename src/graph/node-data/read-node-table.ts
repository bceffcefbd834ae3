/** Reads node tables from the files specified on the command line or in studies. */
import { inputError } from '../../base/errors/index.ts';
import { formatCount, quoted } from '../../base/text/index.ts';
import { isPositionName } from '../formats/position-names.ts';
import {
  ambiguousPointWarning,
  type Columns,
  mixedDecimalMarksMessage,
  quotedList,
  THOUSANDS,
} from '../formats/tables/cells.ts';
import {
  type FileContext,
  readTableColumns,
  type TableKind,
} from '../formats/tables/table-file.ts';
import { NODE_RECORDS } from './node-records.ts';
import { createNodeTable, formatNodeTable, MAX_NODE_TABLE_LENGTH, TOO_LONG } from './node-table.ts';

const NODE_TABLE: TableKind = {
  form: 'write a header such as "node,region,upload" and a row for each node',
  ...NODE_RECORDS,
};

/**
 * Reads the files named in the `nodeTable` setting, which may have one value or a list of values. A value with several
 * lines is an inline table instead of a file name, and is skipped.
 *
 * @returns the CSV text of each table, keyed by the file name as the user wrote it
 * @throws GossipError `input` with the file and the line
 */
export async function readNodeTables(
  values: unknown,
  { pathOf, open, onRead, warn }: FileContext,
): Promise<Map<string, string>> {
  const tables = new Map<string, string>();
  for (const value of [values].flat()) {
    if (typeof value !== 'string' || value.includes('\n')) continue;
    const file = pathOf(value);
    const cells = await readTableColumns(file, NODE_TABLE, warn, open);
    rejectTotalsRow(cells);
    const { columns, lines, countColumn, nodeCount } = createNodeTable(
      withDecimalPoints(cells, warn),
    );
    const groups = countColumn === undefined ? '' : ` in ${formatCount(lines.length, 'group')}`;
    onRead(
      `${file}: node table; ${formatCount(nodeCount, 'node')}${groups}; columns ${quotedList([...columns.keys()])}`,
    );
    const text = formatNodeTable(columns);
    if (text.length > MAX_NODE_TABLE_LENGTH) throw inputError(TOO_LONG, { place: file });
    tables.set(value, text);
  }
  return tables;
}

/** Rejects a final row of totals, which would otherwise be read as additional nodes. */
function rejectTotalsRow({ file, columns, lines }: Columns): void {
  const first = columns.map((cells) => cells.at(-1)!).find((cell) => cell !== '')!;
  if (lines.length < 3 || !/^((grand )?total|sum):?$/i.test(first)) return;
  throw inputError(
    `the row ${quoted(first)} looks like a total of the other rows: remove it, or rename it if it is a node`,
    {
      place: { file, line: lines.at(-1) },
    },
  );
}

/**
 * Converts decimal commas to points: 48,85 becomes 48.85, and 1,5 Mbit becomes 1.5 Mbit. In a value such as 1,500, the
 * comma could be a thousands separator, so it is converted only if the table's cells are separated by semicolons.
 */
function withDecimalPoints(table: Columns, warn: FileContext['warn']): Columns {
  const { file, columns, separator } = table;
  const isAmount = (cell: string) => /^[-\u2212]?\d+[.,]\d+ ?[a-z/]*$/i.test(cell);
  const isDecimal = (cell: string) =>
    cell.includes(',') && isAmount(cell) && (separator === ';' || !THOUSANDS.test(cell));
  // In a column of positions, "10,20" is two coordinates. A "position" between semicolons may also be one number.
  const hasPairs = ([name]: readonly string[]) =>
    isPositionName(name) && !(separator === ';' && /^pos/i.test(name));
  const cells = columns.filter((column) => !hasPairs(column)).flat();
  const withComma = cells.find(isDecimal);
  const withPoint = cells.find(
    (cell) => cell.includes('.') && isAmount(cell) && THOUSANDS.test(cell),
  );
  if (withPoint && withComma)
    throw inputError(mixedDecimalMarksMessage(withPoint, withComma), { place: file });
  if (withPoint && separator === ';') warn(`${file}: ${ambiguousPointWarning(withPoint)}`);
  const convert = (cell: string, _row: number, column: readonly string[]) =>
    (isDecimal(cell) && !hasPairs(column) ? cell.replace(',', '.') : cell).replace(
      /^\u2212(?=\d)/,
      '-',
    );
  return { ...table, columns: columns.map((column) => column.map(convert)) };
}
